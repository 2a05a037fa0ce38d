//! `dctrl offers`

use clap::Subcommand;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{MemberId, Offer, OfferAccept, OfferDecline};
use dctrl_ui::features::offer;
use dctrl_ui::terminal::{
    table::printable,
    text::{plain, time},
};

use super::records;
use crate::context::Context;
use crate::failure::Failure;
use crate::submit::{SubmitArgs, submit_and_show};

/// Roles, memberships, credit and moves of machines that wait for a member's consent.
#[derive(Debug, Subcommand)]
pub enum OffersCommand {
    /// The offers to you, and those that your sites have made
    List,
    /// Agree to an offer
    Accept {
        /// The offer's id
        offer: String,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Turn an offer down, or take back one that your site has made
    Decline {
        /// The offer's id
        offer: String,
        /// Whom your site has made it to [default: yourself]
        #[arg(long, value_name = "ID")]
        member: Option<MemberId>,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
}

/// Runs `dctrl offers …`.
///
/// # Errors
/// A refusal, or no node.
pub async fn run(context: &mut Context, command: OffersCommand) -> Result<(), Failure> {
    match command {
        OffersCommand::List => {
            let offers = all(context).await?;
            context.out.show(&offers, |offers| match offers.is_empty() {
                true => "No offer is open.\n".to_owned(),
                false => offers
                    .iter()
                    .map(|one| printable(&line(one)) + "\n")
                    .collect(),
            })
        }
        OffersCommand::Accept { offer, submit } => {
            submit_and_show(context, &submit, &OfferAccept { offer_id: offer }).await
        }
        OffersCommand::Decline {
            offer,
            member,
            submit,
        } => {
            let decline = OfferDecline {
                offer_id: offer,
                member_id: member.unwrap_or_default(),
            };
            submit_and_show(context, &submit, &decline).await
        }
    }
}

/// The open offers that the user may see.
pub(super) async fn all(context: &Context) -> Result<Vec<Offer>, Failure> {
    let events = records::all(context, &["offer"]).await?.into_iter();
    let offers = events.filter_map(|event| match event {
        Event::Offer(it) => Some(it),
        _ => None,
    });
    Ok(offers.collect())
}

/// An offer in one line.
pub(super) fn line(it: &Offer) -> String {
    let state = match (it.ended, it.accepted) {
        (true, _) => "ended".to_owned(),
        (_, true) => "accepted, waits for the other parties".to_owned(),
        _ => format!("open until {}", time(it.expires_at_ms)),
    };
    format!(
        "{} by {}, {state}: {}",
        it.id,
        it.offered_by,
        plain(&offer::terms(it))
    )
}
