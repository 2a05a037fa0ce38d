//! Signing, with a seed file here, a device, or any other signer.

use std::path::PathBuf;

use bitcoin::{
    Psbt,
    base64::{Engine, engine::general_purpose::STANDARD},
    secp256k1::Secp256k1,
};
use clap::Args;
use dctrl_proto::v1::{Payout, PayoutSign, PayoutState};
use dctrl_wallet::{Wallet, to_version_2};
use serde::Serialize;

use dctrl_import::psbt::parts::{self, PartFormat};

use super::{
    WhichArgs, dossier, handed,
    hwi::{self, SignerArgs},
    next_step, psbt,
    review::{newest, review, spending},
    seed::{self, SeedArgs},
};
use crate::{console::confirm, context::Context, failure::Failure, submit::SubmitArgs};

/// Options of `dctrl payout sign`.
#[derive(Args, Clone, Debug)]
pub struct SignArgs {
    /// Which.
    #[command(flatten)]
    which: WhichArgs,
    /// Whose seed,
    #[command(flatten)]
    seed: Option<SeedArgs>,
    /// or which device.
    #[command(flatten)]
    signer: Option<SignerArgs>,
    /// Write the signed PSBT to this file, or - for standard output, instead of submitting it
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Sign without asking for confirmation; the review is still shown
    #[arg(long)]
    yes: bool,
    /// For a sweep, the new wallet's first address, as given to you by its copayers
    #[arg(long, value_name = "ADDRESS")]
    new_wallet: Option<String>,
    /// How to submit.
    #[command(flatten)]
    submit: SubmitArgs,
}

/// Options of `dctrl payout export`.
#[derive(Args, Clone, Debug)]
pub struct ExportArgs {
    /// The payout's id
    id: String,
    /// Write the PSBT to this file in binary, or use - for base64 on standard output
    #[arg(long, value_name = "FILE", default_value = "-")]
    psbt: PathBuf,
    /// Write the certified payout instead, for use with `--file` on an offline computer
    #[arg(long, value_name = "FILE")]
    certified: Option<PathBuf>,
    /// Draw the PSBT as QR codes, for a signer with a camera
    #[arg(long, value_enum, conflicts_with_all = ["psbt", "certified"])]
    qr: Option<QrFormat>,
    /// With --qr, include each input's full previous transaction, as a file always does. Signers
    /// with a camera do not need these, and they take many more codes
    #[arg(long, requires = "qr")]
    previous: bool,
    /// For a sweep, the new wallet's first address, as given to you by its copayers
    #[arg(long, value_name = "ADDRESS")]
    new_wallet: Option<String>,
    /// With --qr, print the text of each code on its own line
    #[arg(long, requires = "qr")]
    text: bool,
    /// Write PSBT version 2 (BIP-370), for signers that need it
    #[arg(long)]
    version_2: bool,
}

/// Options of `dctrl payout import`.
#[derive(Args, Clone, Debug)]
pub struct ImportArgs {
    /// The payout's id
    id: String,
    /// A file with the signed PSBT, or the text of its QR codes, one per line; - for standard input
    #[arg(value_name = "FILE")]
    psbt: PathBuf,
    /// How to submit.
    #[command(flatten)]
    submit: SubmitArgs,
}

/// The nodes must not be able to name a wallet of their own as the new one.
fn require_named(payout: &dctrl_proto::v1::Payout, named: Option<&str>) -> Result<(), Failure> {
    if dctrl_ui::features::wallet::swept_to(payout).is_none_or(|address| named == Some(&address)) {
        return Ok(());
    }
    let message = "this moves coins into another wallet: get its first address from its copayers, not from a node, and give it with --new-wallet";
    Err(Failure::usage("payout.new_wallet", message))
}

/// Runs `dctrl payout sign`.
///
/// # Errors
/// It is not to be signed, or the seed is no key of the wallet.
pub(super) async fn sign(context: &mut Context, args: SignArgs) -> Result<(), Failure> {
    if args.seed.is_some() == args.signer.is_some() {
        let message = "sign with --seed or with --signer-command";
        return Err(Failure::usage("payout.seed", message));
    }
    let dossier = dossier::open(context, &args.which).await?;
    let review = review(context.genesis()?, &dossier)?;
    may_be_signed(&dossier.payout)?;
    require_named(&dossier.payout, args.new_wallet.as_deref())?;
    eprint!("{}", review.words());
    if !args.yes {
        confirm("payout.sign", "Sign this?")?;
    }
    let wallet = spending(context.genesis()?, &dossier.payout)?;
    let ordered = ordered(&dossier.payout)?;
    let returned = match (&args.seed, &args.signer) {
        (Some(seed), _) => signed(&wallet, &ordered, &seed::open(seed)?)?,
        (None, Some(signer)) => {
            let psbt = handed::complete(context, &wallet, &ordered, &dossier).await?;
            hwi::sign(signer, &wallet, &psbt).await?
        }
        (None, None) => return Ok(()),
    };
    // Checked like anybody's.
    let (_, reduced) = psbt::taken(&ordered, &returned)?;
    match &args.out {
        Some(file) => {
            psbt::write(file, &reduced.serialize())?;
            next_step::import(&dossier.payout);
            Ok(())
        }
        None => hand_in(context, &dossier.payout.id, &reduced, &args.submit).await,
    }
}

/// The PSBT that would be signed now.
fn ordered(payout: &Payout) -> Result<Psbt, Failure> {
    let psbt = Psbt::deserialize(&newest(payout)?.psbt).map_err(anyhow::Error::from)?;
    Ok(psbt)
}

/// Refuses what nobody should sign yet or any more.
fn may_be_signed(payout: &Payout) -> Result<(), Failure> {
    let why = match payout.state() {
        _ if payout.sign_from_ms == 0 => "it is not approved",
        PayoutState::Confirmed | PayoutState::Invalidated | PayoutState::Cancelled => {
            "its inputs are spent"
        }
        _ if payout.frozen => "people must look at it first",
        _ if !newest(payout)?.transaction.is_empty() => "it has all its signatures",
        _ => return Ok(()),
    };
    Err(Failure::usage(
        "payout.sign",
        format!("nothing is signed: {why}"),
    ))
}

/// The ordered PSBT with the seed's signatures.
fn signed(wallet: &Wallet, ordered: &Psbt, seed: &seed::Seed) -> Result<Vec<u8>, Failure> {
    let curve = Secp256k1::new();
    let fingerprint = seed.master.fingerprint(&curve);
    let mut keys = wallet.keys().iter();
    if !keys.any(|key| key.fingerprint == fingerprint) {
        let message = format!("{fingerprint} is no key of the wallet");
        return Err(Failure::usage("payout.seed", message));
    }
    let mut psbt = ordered.clone();
    psbt.sign(&seed.master, &curve)
        .map_err(|(_, errors)| anyhow::anyhow!("the seed signs nothing: {errors:?}"))?;
    Ok(psbt.serialize())
}

async fn hand_in(
    context: &mut Context,
    id: &str,
    signed: &Psbt,
    submit: &SubmitArgs,
) -> Result<(), Failure> {
    let sign = PayoutSign {
        payout_id: id.to_owned(),
        psbt: signed.serialize(),
    };
    next_step::submit_and_advise(context, submit, &sign).await
}

#[derive(Serialize)]
struct Exported {
    payout: String,
    txid: String,
    psbt_base64: String,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    parts: Vec<String>,
}

/// Runs `dctrl payout export`.
///
/// # Errors
/// What the nodes show does not verify, or the file is there already.
pub(super) async fn export(context: &mut Context, args: ExportArgs) -> Result<(), Failure> {
    let which = WhichArgs {
        id: Some(args.id),
        file: None,
    };
    let dossier = dossier::open(context, &which).await?;
    let review = review(context.genesis()?, &dossier)?;
    require_named(&dossier.payout, args.new_wallet.as_deref())?;
    eprint!("{}", review.words());
    let wallet = spending(context.genesis()?, &dossier.payout)?;
    let ordered = ordered(&dossier.payout)?;
    let complete = if args.qr.is_some() && !args.previous {
        wallet.for_signers(&ordered)
    } else {
        handed::complete(context, &wallet, &ordered, &dossier).await?
    };
    if let Some(file) = &args.certified {
        let stored = dossier.to_json(handed::inputs(&complete))?;
        psbt::write_new(file, stored.as_bytes())?;
        eprintln!(
            "Next, on the offline computer: dctrl payout sign --file FILE --seed SEED --out SIGNED"
        );
        return Ok(());
    }
    next_step::import(&dossier.payout);
    let bytes = if args.version_2 {
        to_version_2(&complete)
    } else {
        complete.serialize()
    };
    let parts = match args.qr {
        Some(QrFormat::Ur) => parts::split(PartFormat::Ur, &bytes)?,
        Some(QrFormat::Bbqr) => parts::split(PartFormat::Bbqr, &bytes)?,
        None => Vec::new(),
    };
    let exported = Exported {
        payout: dossier.payout.id.clone(),
        txid: hex::encode(&newest(&dossier.payout)?.txid),
        psbt_base64: STANDARD.encode(&bytes),
        parts,
    };
    if args.qr.is_some() && !args.text && !context.out.is_json() {
        return draw(&exported.parts);
    }
    if args.qr.is_some() || context.out.is_json() {
        let lines = |exported: &Exported| exported.parts.join("\n") + "\n";
        return context.out.show(&exported, lines);
    }
    psbt::write(&args.psbt, &bytes)
}

/// Runs `dctrl payout import`.
///
/// # Errors
/// The PSBT deviates from what was ordered, or the federation refuses it.
pub(super) async fn import(context: &mut Context, args: ImportArgs) -> Result<(), Failure> {
    let returned = psbt::read(&args.psbt)?;
    let which = WhichArgs {
        id: Some(args.id),
        file: None,
    };
    let dossier = dossier::open(context, &which).await?;
    review(context.genesis()?, &dossier)?;
    let ordered = ordered(&dossier.payout)?;
    let (signatures, reduced) = psbt::taken(&ordered, &returned)?;
    let mut signers: Vec<String> = signatures
        .iter()
        .map(|one| one.fingerprint.to_string())
        .collect();
    signers.sort_unstable();
    signers.dedup();
    eprintln!("valid signatures of {}", signers.join(", "));
    hand_in(context, &dossier.payout.id, &reduced, &args.submit).await
}

/// How a PSBT is cut into QR codes.
#[derive(Clone, Copy, Debug, clap::ValueEnum)]
enum QrFormat {
    /// Blockchain Commons' Uniform Resources (UR), of type `crypto-psbt`
    Ur,
    /// Coldcard's BBQr
    Bbqr,
}

/// Draws the parts one below the other on standard output.
fn draw(parts: &[String]) -> Result<(), Failure> {
    use std::io::Write;
    let mut out = crate::console::Stdout;
    for (position, part) in parts.iter().enumerate() {
        let drawing = dctrl_ui::components::qr::blocks(part).map_err(anyhow::Error::from)?;
        writeln!(out, "{drawing}part {} of {}\n", position + 1, parts.len())?;
    }
    Ok(())
}
