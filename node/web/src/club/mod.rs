//! Pages for members, dues, the bank, email, doors, key fobs, reports and the club's settings.

mod admin_fobs;
mod application;
mod bank;
mod debits;
mod door_hours;
mod doors;
mod dues;
mod email;
pub(crate) mod fob_key;
pub(crate) mod fobs;
mod import;
mod import_fobs;
mod invite;
pub(crate) mod member;
mod members;
mod membership;
mod moving;
pub(crate) mod my_dues;
pub(crate) mod opt_out;
mod outbox;
mod papers;
mod public_page;
mod reports;
mod selected;
pub(crate) mod settings;
mod undo_import;
mod upload;
