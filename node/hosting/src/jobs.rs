//! The background jobs of hosting. No sale waits for them, and all their pending work is in the
//! ledger's state, so they need no files of their own to continue after a restart.

pub mod addons;
mod clear_files;
pub mod off_chain;
pub mod replication;
