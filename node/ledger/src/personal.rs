//! What a data custodian needs to know to encrypt and decrypt texts, and a member's copy of their
//! data. None of this is part of applying a block.

mod actions;
mod export;
pub mod owners;
mod viewer;

pub use crate::core::personal::{ActionTexts, TextUse};
pub use actions::{check, dry_run, is_invitation, of_action, spelling};
pub use export::{RECEIPTS_MAX, personal_data, signed_by};
pub use viewer::Viewer;
