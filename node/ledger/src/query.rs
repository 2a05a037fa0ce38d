//! Typed reads for people and programs. Lists come in pages.

pub use crate::core::page::{PAGE_ROWS_DEFAULT, PAGE_ROWS_MAX, Page};
pub use crate::core::query::*;
pub use crate::core::reader::caller;

pub use crate::addons::query::*;
pub use crate::assets::query::*;
pub use crate::books::query::*;
pub use crate::catalogue::query::*;
pub use crate::clubs::query::*;
pub use crate::contracts::query::*;
pub use crate::decisions::query::*;
pub use crate::doors::passages::passages;
pub use crate::dues::invoices::{invoice_to_bill, invoices_to_bill};
pub use crate::files::query::*;
pub use crate::fobs::query::fobs;
pub use crate::invitations::issue::open_invitation;
pub use crate::lightning::top_up::{last_top_up, top_up_sats_max};
pub use crate::machines::query::*;
pub use crate::mail::query::*;
pub use crate::members::query::*;
pub use crate::messages::query::*;
pub use crate::nodes::query::*;
pub use crate::payments::query::*;
pub use crate::payouts::query::*;
pub use crate::persons::query::*;
pub use crate::presence::present;
pub use crate::price_lists::query::*;
pub use crate::prices::query::*;
pub use crate::programs::query::*;
pub use crate::promises::query::*;
pub use crate::reports::report;
pub use crate::restocking::query::*;
pub use crate::tabs::query::*;
pub use crate::tokens::is_revoked;
pub use crate::vends::query::*;
pub use crate::webhooks::query::*;
