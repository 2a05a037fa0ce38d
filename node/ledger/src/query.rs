//! Typed reads for people and programs. Lists come in pages.

pub use crate::core::clock::{confirmed_time_ms, is_after_leap};
pub use crate::core::former_keys::is_used as is_used_key;
pub use crate::core::page::{PAGE_ROWS_DEFAULT, PAGE_ROWS_MAX, Page};
pub use crate::core::protocol_version::at as protocol_version_at;
pub use crate::core::query::*;
pub use crate::core::tree::prove;
pub use crate::identity::visibility::reader::caller;

pub use crate::club::bank::bank;
pub use crate::club::cards::query::*;
pub use crate::club::changes::preview::{Effect as BillingEffect, preview as preview_billing};
pub use crate::club::club_data::{
    SplitContext, club_record, club_record_uses, club_records_of, split_context,
};
pub use crate::club::clubs::email::*;
pub use crate::club::clubs::query::*;
pub use crate::club::contracts::query::*;
pub use crate::club::directory::{DirectoryEntry, directory, members_changed};
pub use crate::club::doors::access_log::{ENTRIES_MAX, access_log, fob_readers_at};
pub use crate::club::doors::sealed_log::{
    encrypts, is_still_shown, log_batches, log_key, loggers_of_clubs, next_log_keys, settle_entry,
};
pub use crate::club::doors::shown::{
    note_door_entries, restore_batches, shown_entries, shown_sessions,
};
pub use crate::club::dues::invoices::{invoice_to_bill, invoices_to_bill};
pub use crate::club::fobs::lost_blocks::fobs_missing_at_doors;
pub use crate::club::fobs::query::fobs;
pub use crate::club::member_records::query::*;
pub use crate::club::phones::relay::*;
pub use crate::club::reports::report;
pub use crate::club::reports::sums::{prepare_reports, restore_sums, saved_sums};
pub use crate::club::space::public_space;
pub use crate::club::treasury::newest::newest_book_lines;
pub use crate::club::treasury::query::{books as club_books, donations};
pub use crate::club::workshop::query::*;
pub use crate::club::workshop::settling::{SETTLING_MS, unsettled};
pub use crate::community::calendars::{Calendar, calendar};
pub use crate::community::equipment::query::*;
pub use crate::community::messages::query::*;
pub use crate::community::presence::present;
pub use crate::community::tasks::query::*;
pub use crate::federation::decisions::query::*;
pub use crate::federation::partners::catch_up::{can_catch_up, partner_claims};
pub use crate::federation::partners::query::*;
pub use crate::federation::servers::credentials::{Credential, credentials};
pub use crate::federation::servers::secrets::{operators_clubs, secret_recipients, shared_secrets};
pub use crate::federation::servers::succession::{SuccessionGap, succession_gaps};
pub use crate::federation::side_chains::query::*;
pub use crate::federation::surroundings::*;
pub use crate::hosting::addons::query::*;
pub use crate::hosting::api_keys::query::*;
pub use crate::hosting::files::query::*;
pub use crate::hosting::sso::access::{SsoAccess, sso_access};
pub use crate::hosting::sso::query::*;
pub use crate::hosting::webhooks::query::*;
pub use crate::identity::club_records::member_club;
pub use crate::identity::invitations::issue::open_invitation;
pub use crate::identity::members::query::*;
pub use crate::identity::nodes::former::reused_node_names;
pub use crate::identity::nodes::query::*;
pub use crate::identity::nodes::readiness::{UpgradeReadiness, upgrade_readiness};
pub use crate::identity::nodes::server_keys::{full_key_holder, server_key};
pub use crate::identity::persons::query::*;
pub use crate::identity::texts::query::*;
pub use crate::identity::tokens::is_revoked;
pub use crate::jobs::email::officers::emails_incidents;
pub use crate::jobs::email::query::*;
pub use crate::money::accounts::query::*;
pub use crate::money::books::query::*;
pub use crate::money::debts::query::unbacked_sats;
pub use crate::money::exchange_rates::query::*;
pub use crate::money::payments::query::*;
pub use crate::money::payouts::cover::cover;
pub use crate::money::payouts::finality::{PayoutDoubts, payout_doubts};
pub use crate::money::payouts::query::*;
pub use crate::money::tabs::query::*;
pub use crate::money::tabs::statement::tab_statement;
pub use crate::money::tabs::unclaimed::unclaimed;
pub use crate::vending::catalogue::query::*;
pub use crate::vending::incidents::troubles::{Trouble, troubles, untold};
pub use crate::vending::lightning::top_up::{
    has_address as has_lightning_address, last_top_up, lightning_invoice, top_up_sats_max,
};
pub use crate::vending::machines::lease::{doubts, note_sign_of_life};
pub use crate::vending::machines::query::*;
pub use crate::vending::prices::query::*;
pub use crate::vending::programs::query::*;
pub use crate::vending::restocking::query::*;
pub use crate::vending::vends::query::*;
