//! All emails are worded, composed and sent here. Other crates only say which one is due.
//!
//! | what is due | who says so | wording | sent by |
//! | --- | --- | --- | --- |
//! | dues, alerts, reports, news | the ledger's outbox | `templates/`, `compose` | [`OutboxSender`] |
//! | codes and warnings about signing in | the vault | `account` | [`AccountMailer`] |
//! | incidents | the node itself | `incidents` | [`IncidentMailer`](crate::incidents::IncidentMailer) |
//!
//! Each of them has its own connection to the [`Server`], so no code waits behind a newsletter.

mod account;
mod account_mailer;
mod compose;
mod delivery;
mod dues;
mod outbox;
mod queue;
mod server;

pub use account_mailer::AccountMailer;
pub use compose::Links;
pub use outbox::OutboxSender;
pub use server::{MailConfig, MailError, Security, SendError, Server, is_address};
