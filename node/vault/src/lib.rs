//! Keep secrets sealed, and open sessions for who knows a password.
//!
//! A [`Vault`] is one file under AES-256-GCM and an audit log next to it. It holds secrets by
//! path, the leases by which programs read them, the keys to personal data, and the accounts of
//! members who sign in at this node ([`sign_in`]). Nothing is answered before the log has it on
//! disk. One thread touches all of that, and the others ask its [`VaultHandle`].
//!
//! Times are seconds since the Unix epoch, and an argument.
//!
//! Deliberately absent: any right. A password opens a key whose limits the ledger enforces.

mod audit;
mod cipher;
mod data_keys;
mod handle;
mod leases;
mod lock;
mod secret;
mod secrets;
pub mod sign_in;
mod unsealed;
mod vault;

pub use data_keys::{Contact, Custody, CustodyWork};
pub use handle::{Kept, VaultHandle};
pub use leases::{Granted, LeaseTerms, LeaseView};
pub use lock::Locking;
pub use secret::Secret;
pub use secrets::{Asker, Version};
pub use unsealed::{Files, Unsealed};
pub use vault::Vault;
