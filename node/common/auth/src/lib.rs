//! Stores keys, and creates and verifies tokens and signed messages.
//!
//! This crate holds the keys of one party ([`Identity`]): an Ed25519 seed that signs actions,
//! events and blocks, and a CurveZMQ secret for connections. A [`token`] authenticates a request,
//! and a [`key_code`] lets people identify a key. Nodes, agents and tools all keep their keys in
//! the same kind of file ([`key_file`]). What a key may do is decided by the ledger, never here.
//!
//! [`scopes`] restrict a token, [`proxy`] binds one to each message, and [`seen`] detects replays.
//! An [`invitation`] is a key derived from a code. [`sealed`] encrypts personal data.
//!
//! Action signatures are verified by the ledger, under ZIP-215 rules so that all nodes agree.
//! `Debug` output never contains a secret.

pub mod api_key;
pub mod door_log;
pub mod file_key;
mod identity;
pub mod invitation;
pub mod key_code;
pub mod key_file;
pub mod machine_pairing;
pub mod padded_box;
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
