//! `dctrl offers`

use clap::Subcommand;
use dctrl_proto::v1::Offer;
use dctrl_proto::v1::bus_body::Event;
use dctrl_ui::features::{names::Names, offer};
use dctrl_ui::terminal::{
    safe::printable,
    text::{plain, time},
};

use super::records;
use crate::context::Context;
use crate::failure::Failure;

/// Roles, memberships, credit, custody and moves of machines that wait for a member's consent.
#[derive(Debug, Subcommand)]
pub enum OffersCommand {
    /// List offers made to you or by your sites
    List,
}

/// Runs `dctrl offers …`.
///
/// # Errors
/// If the request is refused, or no node answers.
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
        plain(&offer::terms(&Names::default(), it))
    )
}
