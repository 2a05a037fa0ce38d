//! `dctrl decisions propose-wallet`

use std::path::PathBuf;

use bitcoin::{Network, bip32::Fingerprint};
use dctrl_proto::v1::{Copayer, MemberId, decision::Kind};
use dctrl_ui::features::{decisions::present, wallet as words};

use super::ProposeArgs;
use crate::{commands::wallet, context::Context, failure::Failure};

/// The new wallet, and who holds its keys.
#[derive(clap::Args, Clone, Debug)]
pub struct WalletArgs {
    /// A file with the output of `dctrl wallet gather`, or a wallet exported by another program
    file: PathBuf,
    /// Who holds a key, as in `alice=05ec7c5f`; once for each key
    #[arg(long, value_name = "ID=FINGERPRINT", value_parser = copayer, required = true)]
    copayer: Vec<Copayer>,
    /// The bitcoin network [default: that of the current wallet, or bitcoin]
    #[arg(long)]
    network: Option<Network>,
    /// How to propose.
    #[command(flatten)]
    propose: ProposeArgs,
}

fn copayer(text: &str) -> Result<Copayer, String> {
    let form = "write a member's id, = and the 8 hexadecimal digits of their key's fingerprint";
    let (member, fingerprint) = text.split_once('=').ok_or(form)?;
    let fingerprint: Fingerprint = fingerprint
        .trim()
        .to_lowercase()
        .parse()
        .map_err(|_| form)?;
    Ok(Copayer {
        member_id: MemberId::from(member.trim()),
        fingerprint: fingerprint.to_bytes().to_vec(),
    })
}

pub(super) async fn propose(context: &mut Context, args: WalletArgs) -> Result<(), Failure> {
    let rules = super::known(context).await?.rules;
    let genesis = context.genesis()?;
    let current = genesis.wallets(rules.wallets.as_ref()).network.parse().ok();
    let network = args.network.or(current).unwrap_or(Network::Bitcoin);
    let wallet = wallet::read_wallet(&args.file, network)?;
    eprintln!(
        "first address {}: every copayer should see the same one",
        words::first_address(&wallet)
    );
    let change = words::change(&wallet, args.copayer, present(&rules, genesis).1);
    super::propose(
        context,
        Kind::Wallet(change),
        rules.payouts_since_height,
        args.propose,
    )
    .await
}
