//! Keeps secrets encrypted, and opens sessions for people who sign in with a password.
//!
//! A [`Vault`] is one file under AES-256-GCM and an audit log next to it. It holds secrets by path,
//! the leases by which programs read them, the keys to personal data, and the accounts of members
//! who sign in at this node ([`sign_in`]). A request is answered only after its audit entry is on
//! disk. One thread owns the vault, and other threads use a [`VaultHandle`].
//!
//! Times are in seconds since the Unix epoch, and the caller passes them in.
//!
//! The vault grants no permissions. A password unlocks a key, whose limits the ledger enforces.

mod audit;
mod cipher;
mod data_keys;
mod handle;
mod leases;
mod lock;
pub mod outbox;
mod secret;
mod secrets;
pub mod sign_in;
mod unsealed;
mod vault;

pub use data_keys::{Contact, Custody, CustodyWork, Versions};
pub use handle::{Kept, VaultHandle};
pub use leases::{Granted, LeaseTerms, LeaseView};
pub use lock::Locking;
pub use secret::Secret;
pub use secrets::{Asker, Version};
pub use unsealed::{Files, Unsealed};
pub use vault::Vault;
