//! Decide who holds which right.
//!
//! This crate holds the keys of one party ([`Identity`]): an Ed25519 seed
//! that signs actions, events and blocks, and a CurveZMQ secret that opens the
//! wire. By [`token`]s the holder of a key shows who asks, and by a [`key_code`] people say which
//! key they mean. Nodes, agents and tools all keep theirs in the same kind of file
//! ([`key_file`]). What a key may do is decided by the ledger, never here.
//!
//! [`scopes`] narrow a token, [`proxy`] binds one to each message, and [`seen`] knows what has
//! come before. An [`invitation`] is a key that follows from a code. Personal data is [`sealed`].
//!
//! Deliberately absent: verification of action signatures (the ledger does it
//! under ZIP-215 rules, so that every node has one verdict), and any secret in
//! a `Debug` text.

mod identity;
pub mod invitation;
pub mod key_code;
pub mod key_file;
pub mod machine_pairing;
pub mod proxy;
pub mod scopes;
pub mod sealed;
pub mod seen;
pub mod sign_in_link;
pub mod text_cipher;
pub mod token;
pub mod webhook;

pub use identity::{Identity, IdentityError, curve_public_of, fresh_request_id, random};
pub use key_file::KeyFileError;
