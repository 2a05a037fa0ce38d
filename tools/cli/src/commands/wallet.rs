//! `dctrl wallet`: the federation's wallet in other programs' formats, and
//! how copayers put one together (BIP-129).
//!
//! The wallet itself is defined in the genesis. What is exported comes from there; what another
//! program holds is compared with it, key by key and address by address. No node is asked.

mod account;
mod bsms;
mod caravan;
mod coldcard;
mod compare;
mod current;
mod descriptors;
mod electrum;
mod foreign;
mod formats;
mod json;
mod setup;

use std::{
    fs,
    io::{self, Read},
    path::{Path, PathBuf},
};

use bitcoin::{Network, bip32::Fingerprint};
use clap::{Args, Subcommand};
use dctrl_host::settings::spelling;
use dctrl_wallet::{Chain, Key, Wallet};
use serde::Serialize;

pub(crate) use self::current::with_current_wallet;
use self::{
    bsms::Token,
    compare::{differences, without_origin},
    formats::Format,
};
pub(crate) use self::{formats::network, setup::account_path};
use super::payout::{wallet, write_new};
use crate::{context::Context, failure::Failure, options::Global, output::Output};

/// Longest file that is read, bytes: a wallet of 20 keys has about 5 KiB, but
/// Electrum keeps all transactions with it.
const FILE_BYTES_MAX: u64 = 32 << 20;

/// The federation's wallet for other programs.
#[derive(Debug, Subcommand)]
pub enum WalletCommand {
    /// Write the wallet in another program's format
    Export(ExportArgs),
    /// Check that another program's file describes the same wallet, and show any differences
    #[command(visible_alias = "import")]
    Check(CheckArgs),
    /// Create a copayer's seed, and print its public key
    Seed(super::payout::NewSeedArgs),
    /// Write a copayer's key record: round 1 of BIP-129
    Key(setup::KeyArgs),
    /// Check all key records and write the descriptor: round 2 of BIP-129
    Gather(setup::GatherArgs),
}

/// Options of `dctrl wallet export`.
#[derive(Args, Clone, Debug)]
pub struct ExportArgs {
    /// The format to write
    #[arg(long, value_enum)]
    format: Format,
    /// The wallet's name in the other program [default: the federation's name]
    #[arg(long, value_name = "TEXT")]
    name: Option<String>,
    /// Encrypt with the BIP-129 token in this file; for `bsms` only
    #[arg(long, value_name = "FILE")]
    token_file: Option<PathBuf>,
    /// The file to write, or - for standard output; an existing file is never overwritten
    #[arg(long, value_name = "FILE", default_value = "-")]
    out: PathBuf,
}

/// Options of `dctrl wallet check`.
#[derive(Args, Clone, Debug)]
pub struct CheckArgs {
    /// The file, or - for standard input
    #[arg(value_name = "FILE")]
    file: PathBuf,
    /// Decrypt with the BIP-129 token in this file
    #[arg(long, value_name = "FILE")]
    token_file: Option<PathBuf>,
}

/// Runs `dctrl wallet …`.
///
/// # Errors
/// If a file does not describe a wallet, or describes a different one.
pub async fn run(global: &Global, command: WalletCommand) -> Result<(), Failure> {
    let mut out = Output::stdout(global.json);
    match command {
        WalletCommand::Export(args) => export(&mut Context::new(global)?, &args).await,
        WalletCommand::Check(args) => check(&mut Context::new(global)?, &args).await,
        WalletCommand::Seed(args) => super::payout::create_seed(&mut out, &args),
        WalletCommand::Key(args) => setup::key(&mut out, &args),
        WalletCommand::Gather(args) => setup::gather(&mut out, &args),
    }
}

#[derive(Serialize)]
struct Exported {
    format: Format,
    text: String,
}

async fn export(context: &mut Context, args: &ExportArgs) -> Result<(), Failure> {
    let genesis = &with_current_wallet(context).await?;
    let wallet = wallet(genesis)?;
    let name = args.name.as_deref().unwrap_or(&genesis.name);
    let since_s = genesis.created_at_ms / 1000;
    let mut text = formats::write(args.format, &wallet, name, since_s)?;
    if let Some(file) = &args.token_file {
        if args.format != Format::Bsms {
            return Err(Failure::usage("wallet.token", "only `bsms` is encrypted"));
        }
        text = token(file)?.seal(&text) + "\n";
    }
    if args.out != Path::new("-") {
        return write_new(&args.out, text.as_bytes());
    }
    let format = args.format;
    let exported = Exported { format, text };
    context
        .out
        .show(&exported, |exported| exported.text.clone())
}

#[derive(Serialize)]
struct Checked {
    format: Format,
    same: bool,
    threshold: usize,
    fingerprints: Vec<String>,
    /// The keys whose fingerprint or path the file does not give.
    without_origin: Vec<String>,
    /// Descriptors of single keys that the file has besides the wallet's.
    besides: usize,
    addresses_compared: u32,
    first_address: String,
}

impl Checked {
    /// For people.
    fn words(&self) -> String {
        let (needed, all) = (self.threshold, self.fingerprints.len());
        let mut words = format!(
            "the same wallet: {needed} of {all} ({}), {} addresses compared, the first is {}\n",
            self.fingerprints.join(", "),
            self.addresses_compared,
            self.first_address
        );
        if !self.without_origin.is_empty() {
            words += &format!(
                "The path of {} is unknown there; keys and addresses are the same.\n",
                self.without_origin.join(", ")
            );
        }
        if self.besides > 0 {
            words += &format!(
                "It also has {} descriptors of single keys, whose money is not the federation's.\n",
                self.besides
            );
        }
        words
    }
}

async fn check(context: &mut Context, args: &CheckArgs) -> Result<(), Failure> {
    let ours = wallet(&with_current_wallet(context).await?)?;
    let mut text = formats::text(&read(&args.file)?)?;
    if let Some(file) = &args.token_file {
        text = token(file)?.open(&text)?;
    }
    let found = formats::read(&text, ours.network())?;
    let differences = differences(&ours, &found);
    if !differences.is_empty() {
        return Err(Failure::Unverified {
            rule: "wallet.differs",
            message: differences.join("; "),
        });
    }
    let names = |key: &Key| key.fingerprint.to_string();
    let checked = Checked {
        format: found.format,
        same: true,
        threshold: ours.threshold(),
        fingerprints: ours.keys().iter().map(names).collect(),
        without_origin: without_origin(&ours, &found)
            .into_iter()
            .map(names)
            .collect(),
        besides: found.besides,
        addresses_compared: 2 * compare::ADDRESSES,
        first_address: ours.address(Chain::Payments, 0).to_string(),
    };
    context.out.show(&checked, Checked::words)
}

/// The wallet that a file of any format describes.
///
/// # Errors
/// It describes none of ours, or is of another network.
pub(crate) fn read_wallet(file: &Path, network: Network) -> Result<Wallet, Failure> {
    let found = formats::read(&formats::text(&read(file)?)?, network)?;
    Ok(found.wallet)
}

/// Whose record this is: the fingerprint of a copayer's master key.
///
/// # Errors
/// It is no key record, or is encrypted.
pub(crate) fn fingerprint_in(file: &Path, network: Network) -> Result<Fingerprint, Failure> {
    Ok(setup::record(file, &[], network)?.key.fingerprint)
}

fn token(file: &Path) -> Result<Token, Failure> {
    let text = spelling::text(&read(file)?);
    let text = text.map_err(|error| Failure::usage("wallet.token", error.to_string()))?;
    Token::parse(text.trim())
}

fn read(file: &Path) -> Result<Vec<u8>, Failure> {
    let wrong =
        |message: String| Failure::usage("wallet.file", format!("{}: {message}", file.display()));
    let too_long = || {
        let most = FILE_BYTES_MAX >> 20;
        wrong(format!(
            "it has more than {most} MiB, the most that is read; a wallet's descriptor is enough"
        ))
    };
    let mut bytes = Vec::new();
    let limit = FILE_BYTES_MAX + 1;
    let read = if file == Path::new("-") {
        io::stdin().lock().take(limit).read_to_end(&mut bytes)
    } else {
        let open = fs::File::open(file).map_err(|error| wrong(error.to_string()))?;
        if open
            .metadata()
            .is_ok_and(|meta| meta.len() > FILE_BYTES_MAX)
        {
            return Err(too_long());
        }
        open.take(limit).read_to_end(&mut bytes)
    };
    read.map_err(|error| wrong(error.to_string()))?;
    if bytes.len() as u64 > FILE_BYTES_MAX {
        return Err(too_long());
    }
    Ok(bytes)
}
