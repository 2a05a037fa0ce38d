//! `dctrl claim`

use clap::{Args, Subcommand};
use dctrl_proto::{
    claim::{redeem_bytes, refund_bytes},
    genesis::cluster_id,
    v1::{ClaimRedeem, MemberId, RefundRequest, Sats},
};
use dctrl_ui::parse::{self, Payee};

use crate::{
    claim::ClaimCode,
    commands::key::own::own_id,
    context::Context,
    failure::Failure,
    submit::{SubmitArgs, submit_and_show},
};

/// What a guest's vend left over.
#[derive(Debug, Subcommand)]
pub enum ClaimCommand {
    /// Move the money left over from a guest's purchase to your tab
    Redeem {
        /// Whose vend it was.
        #[command(flatten)]
        claim: ClaimArgs,
        /// The member who signs, and whose tab receives the money
        #[arg(long, value_name = "ID")]
        member: MemberId,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Request a refund of the leftover money to a bitcoin address
    Refund {
        /// Whose vend it was.
        #[command(flatten)]
        claim: ClaimArgs,
        /// The amount to refund
        #[arg(long, value_parser = parse::sats)]
        sats: Sats,
        /// The bitcoin address to pay
        #[arg(long, value_parser = parse::payee)]
        address: Payee,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
}

/// A claim and the right to it.
#[derive(Args, Debug)]
pub struct ClaimArgs {
    /// The sale's id
    #[arg(value_name = "SALE")]
    vend: String,
    /// The claim code; not needed by the member who asked for the quote
    #[arg(long, value_name = "HEX")]
    code: Option<ClaimCode>,
}

impl ClaimArgs {
    fn sign(&self, bytes: &[u8]) -> Result<Vec<u8>, Failure> {
        match &self.code {
            Some(code) => Ok(code.key()?.sign(bytes)),
            None => Ok(Vec::new()),
        }
    }
}

/// Refuses another one's tab: the federation could only say that the code is wrong.
async fn require_own(context: &Context, member: &MemberId) -> Result<(), Failure> {
    let own = own_id(context).await?;
    if own == member {
        return Ok(());
    }
    let message = format!(
        "the key that signs is that of {own}, onto whose tab it would go: sign with the key of \
         {member}, or say --member {own}"
    );
    Err(Failure::usage("claim.member", message))
}

/// Runs `dctrl claim …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, command: ClaimCommand) -> Result<(), Failure> {
    let cluster = cluster_id(context.genesis()?);
    match command {
        ClaimCommand::Redeem {
            claim,
            member,
            submit,
        } => {
            require_own(context, &member).await?;
            let signature = claim.sign(&redeem_bytes(&cluster, &claim.vend, &member))?;
            let payload = ClaimRedeem {
                vend_id: claim.vend,
                signature,
            };
            submit_and_show(context, &submit, &payload).await
        }
        ClaimCommand::Refund {
            claim,
            sats,
            address,
            submit,
        } => {
            let address = address.paid(sats)?;
            let bytes = refund_bytes(&cluster, &claim.vend, sats, &address);
            let signature = claim.sign(&bytes)?;
            let payload = RefundRequest {
                vend_id: claim.vend,
                sats,
                address,
                signature,
            };
            submit_and_show(context, &submit, &payload).await
        }
    }
}
