//! All emails are worded, composed and sent here. Other crates only say which one is due.
//!
//! | what is due | who says so | wording | sent by |
//! | --- | --- | --- | --- |
//! | dues, alerts, reports, news | the ledger's outbox | `templates/`, `compose` | [`OutboxSender`] |
//! | invitations, codes and warnings | the vault's outbox | `account` | [`VaultSender`] |
//! | incidents | the node itself | `incidents` | [`IncidentMailer`](crate::incidents::IncidentMailer) |
//!
//! The first two go through the [`Dispatch`] to the [`mailer`], which follows the bus. Incidents go
//! straight to the [`Server`], because the bus or the mailer may be what has failed.
//! All share the [`Allowance`], so no newsletter uses up the day's last emails.

pub mod account;
mod allowance;
mod compose;
mod delivery;
mod dispatch;
mod dues;
mod failure;
pub mod mailer;
mod membership;
mod outbox;
mod queue;
mod security;
mod server;
mod vault_outbox;

pub use allowance::Allowance;
pub use compose::Links;
pub use dispatch::{Dispatch, Job, Outcome, Reply};
pub use failure::Unsent;
pub use outbox::OutboxSender;
pub use server::{MailConfig, MailError, Security, SendError, Server, is_address};
pub use vault_outbox::VaultSender;
