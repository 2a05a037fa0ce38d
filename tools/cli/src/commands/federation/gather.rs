//! `dctrl federation gather`: the genesis that follows from all cards.

use std::path::{Path, PathBuf};

use clap::Args;
use dctrl_host::{clock::now_ms, settings::read_genesis};
use dctrl_proto::{genesis::cluster_id, v1::Genesis};
use dctrl_wallet::Wallet;
use serde::Serialize;

use super::{
    card::{Card, Content, Hex},
    digest::{BITS, Spoken},
    faults::{self, Fault, Held},
    files, found,
    network::Network,
    rules::Rules,
    words,
};
use crate::{commands::wallet, failure::Failure, output::Output};

/// Options of `dctrl federation gather`.
#[derive(Args, Clone, Debug)]
pub struct GatherArgs {
    /// The cards of all operators and copayers, in any order
    #[arg(value_name = "CARD", required = true)]
    cards: Vec<PathBuf>,
    /// The shared wallet: the output of `dctrl wallet gather`, or another program's export. Without
    /// it, the federation does not use bitcoin
    #[arg(long, value_name = "FILE")]
    wallet: Option<PathBuf>,
    /// A file with changes to the default policy, and the initial products and slots. All operators
    /// must use the same file
    #[arg(long = "policy", value_name = "FILE")]
    rules: Option<PathBuf>,
    /// The genesis file to write. A different genesis at this path is never overwritten
    #[arg(long, value_name = "FILE", default_value = "genesis.json")]
    out: PathBuf,
}

/// What came of it.
#[derive(Debug, Serialize)]
struct Gathered {
    ok: bool,
    faults: Vec<Fault>,
    warnings: Vec<String>,
    /// None if there are faults.
    #[serde(flatten)]
    made: Option<Made>,
}

#[derive(Debug, Serialize)]
struct Made {
    genesis: PathBuf,
    federation: String,
    nodes: usize,
    nodes_must_agree: usize,
    nodes_may_fail: usize,
    signatures_needed: usize,
    copayers: usize,
    cluster: String,
    /// To read aloud.
    digest: String,
    digest_bits: u32,
    #[serde(skip)]
    words: String,
}

/// Runs `dctrl federation gather`.
///
/// # Errors
/// [`Failure::AlreadyPrinted`] if cards, wallet or rules have faults, which it prints.
pub(super) fn gather(out: &mut Output, args: &GatherArgs) -> Result<(), Failure> {
    let mut faults = Vec::new();
    let cards = read(&args.cards, &mut faults);
    faults.extend(faults::faults(&cards, now_ms()));
    let warnings = faults::warnings(&cards);
    let genesis = founded(args, &cards, &mut faults);
    let made = match genesis {
        Some((genesis, wallet)) if faults.is_empty() => {
            keep(args, &genesis, wallet.as_ref(), &mut faults)?
        }
        _ => None,
    };
    let gathered = Gathered {
        ok: faults.is_empty(),
        faults,
        warnings,
        made,
    };
    out.show(&gathered, human)?;
    if gathered.ok {
        Ok(())
    } else {
        Err(Failure::AlreadyPrinted)
    }
}

fn read(files: &[PathBuf], faults: &mut Vec<Fault>) -> Vec<Held> {
    let mut cards = Vec::new();
    for file in files {
        match Card::read(file) {
            Ok(card) => cards.push(Held {
                file: file.clone(),
                card,
            }),
            Err(fault) => faults.push(Fault::new(file, fault)),
        }
    }
    cards
}

/// The genesis, as far as there are a wallet and rules.
fn founded(
    args: &GatherArgs,
    cards: &[Held],
    faults: &mut Vec<Fault>,
) -> Option<(Genesis, Option<Wallet>)> {
    let network = faults::most(cards)?;
    let contents: Vec<&Content> = cards.iter().map(|held| &held.card.card).collect();
    let wallet = args
        .wallet
        .as_ref()
        .map(|file| wallet_in(file, network).map_err(|fault| faults.push(Fault::new(file, fault))))
        .transpose();
    let rules = Rules::standard(
        contents
            .iter()
            .filter(|one| one.member.copayer.is_some())
            .count(),
    );
    let rules = match &args.rules {
        None => Some(rules),
        Some(file) => rules
            .with(file)
            .map_err(|found| faults.extend(found.into_iter().map(|one| Fault::new(file, one))))
            .ok(),
    };
    let (wallet, rules) = (wallet.ok()?, rules?);
    let before = faults.len();
    match args.wallet.as_ref().zip(wallet.as_ref()) {
        Some((file, wallet)) => signers(file, cards, wallet, faults),
        None => faults.extend(
            cards
                .iter()
                .filter(|held| held.card.card.member.copayer.is_some())
                .map(|held| {
                    Fault::new(
                        &held.file,
                        "names a copayer's key: give the wallet with --wallet".to_owned(),
                    )
                }),
        ),
    }
    let genesis = found::genesis(&contents, network, wallet.as_ref(), rules);
    // What is wrong with a card has been said of the card.
    if faults.len() == before && before == 0 {
        let refused = dctrl_ledger::genesis(&genesis).err().unwrap_or_default();
        let blamed = args.rules.as_ref().unwrap_or(&args.out);
        faults.extend(
            refused
                .iter()
                .map(|refusal| Fault::new(blamed, format!("makes no federation: {refusal}"))),
        );
    }
    Some((genesis, wallet))
}

fn wallet_in(file: &Path, network: Network) -> Result<Wallet, String> {
    let read = wallet::read_wallet(file, network.parameters());
    let wallet = read.map_err(|failure| format!("is no wallet for {network}: {failure}"))?;
    if wallet.has_change() {
        return Ok(wallet);
    }
    Err("has no chain for change: export it with both chains".to_owned())
}

/// Every key of the wallet has its copayer, and the other way round.
fn signers(file: &Path, cards: &[Held], wallet: &Wallet, faults: &mut Vec<Fault>) {
    let keys = wallet.keys().iter();
    let keys: Vec<Hex<4>> = keys.map(|key| Hex(key.fingerprint.to_bytes())).collect();
    let on_card = |held: &Held| held.card.card.member.copayer;
    for print in &keys {
        if !cards.iter().any(|held| on_card(held) == Some(*print)) {
            let fault = format!(
                "has the key {print}, which is on no card: its holder makes the card with \
                 --copayer {print}"
            );
            faults.push(Fault::new(file, fault));
        }
    }
    for held in cards {
        if let Some(print) = on_card(held).filter(|print| !keys.contains(print)) {
            let wallet = file.display();
            let fault = format!("names the wallet's key {print}, which {wallet} does not have");
            faults.push(Fault::new(&held.file, fault));
        }
    }
}

/// Writes the genesis, if none or the same is there.
fn keep(
    args: &GatherArgs,
    genesis: &Genesis,
    wallet: Option<&Wallet>,
    faults: &mut Vec<Fault>,
) -> Result<Option<Made>, Failure> {
    let cluster = cluster_id(genesis);
    if args.out.exists() {
        let before = read_genesis::<Genesis>(&args.out).map(|before| cluster_id(&before));
        if before.ok() != Some(cluster) {
            let fault = format!(
                "is there already and says something else. If no node has run with it, remove it; \
                 the new one would have the digest {}",
                Spoken::of(&cluster)
            );
            faults.push(Fault::new(&args.out, fault));
            return Ok(None);
        }
    }
    let text = serde_json::to_string_pretty(genesis).map_err(anyhow::Error::from)? + "\n";
    files::write(&args.out, &text)?;
    let (nodes_must_agree, nodes_may_fail) = words::agreement(genesis);
    Ok(Some(Made {
        genesis: args.out.clone(),
        federation: genesis.name.clone(),
        nodes: genesis.nodes.len(),
        nodes_must_agree,
        nodes_may_fail,
        signatures_needed: wallet.map_or(0, Wallet::threshold),
        copayers: wallet.map_or(0, |it| it.keys().len()),
        cluster: hex::encode(cluster),
        digest: Spoken::of(&cluster).to_string(),
        digest_bits: BITS,
        words: words::genesis(genesis, wallet),
    }))
}

fn human(gathered: &Gathered) -> String {
    let mut text = String::new();
    if let Some(made) = &gathered.made {
        text += &format!("{}Wrote {}\n", made.words, made.genesis.display());
    }
    for warning in &gathered.warnings {
        text += &format!("warning: {warning}\n");
    }
    for Fault { file, fault } in &gathered.faults {
        text += &format!("fault: {} {fault}\n", file.display());
    }
    if !gathered.ok {
        text += "There is no new genesis.\n";
    }
    text
}

#[cfg(test)]
mod tests;
