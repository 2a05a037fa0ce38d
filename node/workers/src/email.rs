//! All emails are worded, composed and sent here. Other crates only say which one is due.
//!
//! | what is due | who says so | wording | sent by |
//! | --- | --- | --- | --- |
//! | dues, alerts, reports, news | the ledger's outbox | `templates/`, `compose` | [`OutboxSender`] |
//! | codes and warnings about signing in | the vault | `account` | [`AccountMailer`] |
//! | incidents | the node itself | `incidents` | [`IncidentMailer`](crate::incidents::IncidentMailer) |
//!
//! Each of them has its own connection to the [`Server`], so no code waits behind a newsletter.
//! They share the [`Allowance`], so no newsletter uses up the day's last emails.

mod account;
mod account_mailer;
mod allowance;
mod compose;
mod delivery;
mod dues;
mod failure;
mod outbox;
mod queue;
mod server;

pub use account_mailer::AccountMailer;
pub use allowance::Allowance;
pub use compose::Links;
use failure::Unsent;
pub use outbox::OutboxSender;
pub use server::{MailConfig, MailError, Security, SendError, Server, is_address};
