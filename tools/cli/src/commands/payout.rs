//! `dctrl payout`: money that leaves the federation's wallet.
//!
//! Nothing is approved or signed on a node's word: what is shown comes from a
//! frame that a quorum of nodes has signed, and its PSBT is made anew here from
//! the genesis's descriptor and compared byte for byte.

mod dossier;
mod handed;
mod hwi;
mod next_step;
mod psbt;
mod refunds;
mod review;
mod seed;
mod show;
mod sign;

pub(crate) use seed::{NewSeedArgs, create as create_seed};
use std::path::PathBuf;

use clap::{Args, Subcommand};
use dctrl_proto::v1::{
    GetPayoutRequest, Payout, PayoutApprove, PayoutBump, PayoutLift, PayoutPropose,
    PayoutRecipient, PayoutReply, Sats,
};
use dctrl_ui::{features::cover, parse, terminal::text::plain};

use crate::{context::Context, failure::Failure, pages::PageArgs, submit::SubmitArgs};
use next_step::submit_and_advise;
pub(crate) use psbt::write_new;
pub(crate) use review::wallet;
pub(crate) use seed::{SeedArgs, open_master as open_seed};
pub(crate) use show::{kind, line, state};

/// Money that leaves the federation's wallet.
#[derive(Debug, Subcommand)]
pub enum PayoutCommand {
    /// Propose a payout; the federation builds the transaction
    Propose {
        /// A recipient's address and the amount to pay; may be repeated
        #[arg(long = "to", value_name = "ADDRESS=SATS", value_parser = recipient)]
        #[arg(required_unless_present_any = ["refunds", "split", "consolidate", "sweep"])]
        recipients: Vec<PayoutRecipient>,
        /// Pay the oldest waiting refunds, to the addresses in the payers' signed requests
        #[arg(long, conflicts_with_all = ["recipients", "split"])]
        refunds: bool,
        /// Pay accrued revenue shares, to the addresses in their contracts
        #[arg(long, conflicts_with = "recipients")]
        split: bool,
        /// Merge the smallest coins, as many as fit in one transaction, without paying anyone
        #[arg(long, conflicts_with_all = ["recipients", "refunds", "split", "most"])]
        consolidate: bool,
        /// Move the coins of a replaced wallet into the current one, without paying anyone
        #[arg(long, conflicts_with_all = ["recipients", "refunds", "split", "most", "consolidate"])]
        sweep: bool,
        /// The maximum total of refunds or shares to pay, in sats
        #[arg(
            long,
            default_value = "0",
            hide_default_value = true,
            conflicts_with = "recipients",
            value_parser = parse::sats
        )]
        most: Sats,
        /// What the payout is for
        #[arg(long, default_value = "", hide_default_value = true)]
        purpose: String,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// List payouts, newest first
    List(PageArgs),
    /// List the on-chain refunds that payers have requested, sorted by id
    Refunds(PageArgs),
    /// Show a payout, who has decided on it and who has yet to decide
    Show {
        /// The payout's id
        id: String,
    },
    /// Check a payout in full, and explain what you would be signing
    Review(WhichArgs),
    /// Approve a payout with a copayer's member key
    Approve {
        /// Which.
        #[command(flatten)]
        which: WhichArgs,
        /// Approve without asking at a terminal; the review is still shown
        #[arg(long)]
        yes: bool,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Sign with a seed file or a device, and submit the signatures or save them
    Sign(sign::SignArgs),
    /// Export the PSBT for another signer, or the certified payout for an offline computer
    Export(sign::ExportArgs),
    /// Check a signed PSBT, and submit its signatures
    Import(sign::ImportArgs),
    /// Raise a payout's fee, which needs new signatures
    Bump {
        /// The payout's id
        id: String,
        /// The fee rate in sats per 1000 virtual bytes; 0 lets the nodes choose
        #[arg(long, default_value = "0")]
        fee_rate: u64,
        /// Speed up the payout with a child transaction that spends its change back to the wallet
        #[arg(long)]
        child: bool,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Encrypt a copayer's seed file with a passphrase
    Seal(seed::SealArgs),
    /// Print the descriptor for receiving and change addresses (BIP-389), for wallet apps
    Wallet,
}

/// Which payout, and where it is read.
#[derive(Args, Clone, Debug)]
pub struct WhichArgs {
    /// The payout's id
    #[arg(required_unless_present = "file")]
    pub(crate) id: Option<String>,
    /// Read the payout from a file written by `export --certified`, without contacting a node
    #[arg(long, value_name = "FILE")]
    pub(crate) file: Option<PathBuf>,
}

fn recipient(text: &str) -> Result<PayoutRecipient, String> {
    let (address, amount_sats) = parse::recipient(text)?;
    Ok(PayoutRecipient {
        address,
        amount_sats,
    })
}

/// Runs `dctrl payout …`.
///
/// # Errors
/// A refusal, no node, or what is shown is not what the federation certified.
pub async fn run(context: &mut Context, command: PayoutCommand) -> Result<(), Failure> {
    match command {
        PayoutCommand::Propose {
            recipients,
            refunds,
            split,
            consolidate,
            sweep,
            most,
            purpose,
            submit,
        } => {
            let propose = PayoutPropose {
                recipients,
                purpose,
                refunds,
                split,
                sats_max: most,
                consolidate,
                sweep,
            };
            submit_and_advise(context, &submit, &propose).await
        }
        PayoutCommand::List(page) => {
            let answer = context
                .nodes
                .query(async |mut client| client.list_payouts(page.request()).await)
                .await?;
            context.out.answer(&answer, show::list)
        }
        PayoutCommand::Refunds(page) => {
            let answer = context
                .nodes
                .query(async |mut client| client.list_refunds(page.request()).await)
                .await?;
            context.out.answer(&answer, refunds::list)
        }
        PayoutCommand::Show { id } => {
            let request = GetPayoutRequest { id };
            let answer = context
                .nodes
                .query(async |mut client| client.get_payout(request.clone()).await)
                .await?;
            context.out.answer(&answer, with_doubts)
        }
        PayoutCommand::Review(which) => {
            let dossier = dossier::open(context, &which).await?;
            let review = review::review(context.genesis()?, &dossier)?;
            context
                .out
                .show(&review, |it| it.words() + &next_step::of(&dossier.payout))
        }
        PayoutCommand::Sign(args) => sign::sign(context, args).await,
        PayoutCommand::Export(args) => sign::export(context, args).await,
        PayoutCommand::Import(args) => sign::import(context, args).await,
        PayoutCommand::Seal(args) => seed::seal(context, &args),
        PayoutCommand::Wallet => {
            let descriptor =
                review::wallet(&super::wallet::with_current_wallet(context).await?)?.multipath();
            context.out.show(&descriptor, |descriptor| {
                format!(
                    "{}\n",
                    descriptor.as_deref().unwrap_or("no chain for change")
                )
            })
        }
        decision => decide(context, decision).await,
    }
}

fn with_doubts(reply: &dctrl_proto::v1::PayoutReply) -> String {
    let shown = reply.payout.as_ref().map_or_else(String::new, show::one);
    doubts(reply)
        .iter()
        .fold(shown, |text, it| format!("{text}  UNUSUAL  {it}\n"))
        + &reply.payout.as_ref().map(next_step::of).unwrap_or_default()
}

/// The commands that are one action.
async fn decide(context: &mut Context, command: PayoutCommand) -> Result<(), Failure> {
    match command {
        PayoutCommand::Approve { which, yes, submit } => {
            let dossier = dossier::open(context, &which).await?;
            let review = review::review(context.genesis()?, &dossier)?;
            eprint!("{}", review.words());
            let question = "Approve this? You cannot take it back.";
            crate::console::confirm_approval(&context.out, yes, "payout.approve", question)?;
            let approve = PayoutApprove {
                payout_id: dossier.payout.id.clone(),
                txid: review::newest(&dossier.payout)?.txid.clone(),
            };
            submit_and_advise(context, &submit, &approve).await
        }
        PayoutCommand::Bump {
            id,
            fee_rate,
            child,
            submit,
        } => {
            let payout_id = id;
            if child {
                let lift = PayoutLift {
                    payout_id,
                    fee_rate,
                };
                return submit_and_advise(context, &submit, &lift).await;
            }
            let bump = PayoutBump {
                payout_id,
                fee_rate,
            };
            submit_and_advise(context, &submit, &bump).await
        }
        _ => Ok(()),
    }
}

fn doubts(reply: &PayoutReply) -> Vec<String> {
    cover::doubts(reply).iter().map(|it| plain(it)).collect()
}

/// The payout as a node shows it, not yet certified, and that node's warnings about its money.
async fn ask(context: &Context, id: &str) -> Result<(Payout, Vec<String>), Failure> {
    let request = GetPayoutRequest { id: id.to_owned() };
    let answer = context
        .nodes
        .query(async |mut client| client.get_payout(request.clone()).await)
        .await?;
    let doubts = doubts(&answer.reply);
    answer
        .reply
        .payout
        .map(|payout| (payout, doubts))
        .ok_or_else(|| Failure::not_found("payout.id", format!("there is no payout {id}")))
}
