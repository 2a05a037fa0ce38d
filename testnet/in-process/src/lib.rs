//! Test pages, commands and REST against a federation in the test's own process.
//!
//! A [`Federation`] runs real nodes, wired as in production, on loopback ports, with a simulated
//! bitcoin chain and a mail server. A [`User`] runs commands, calls REST and opens a [`Browser`].
//! [`snapshot!`] compares a page or a command's output with a reviewed file.
//!
//! Everything blocks, and anything unexpected panics with what was seen, so tests need neither
//! `async` nor `?`. Several federations can run in one process at the same time.
//!
//! Not available here: scripts, layout, standard input, signals, another time than now, and the
//! node's searchable log, which exists once per process. Use `testnet/local` for those.

mod browser;
mod email;
mod federation;
mod machine;
mod node;
mod receiver;
mod redact;
mod rest;
mod user;
mod wait;

pub use browser::{Browser, Form};
pub use email::{Email, Mailbox};
pub use federation::{Federation, Options};
#[doc(hidden)]
pub use insta;
pub use machine::Machine;
pub use receiver::{Received, Receiver};
pub use redact::redact;
pub use rest::{Response, Rest};
pub use user::{Output, PASSWORD, User};
pub use wait::{TIMEOUT, wait_until};

/// Compares a page, a command's output or any other text with the snapshot of this name, after
/// [`redact`] has replaced the values that differ from run to run.
#[macro_export]
macro_rules! snapshot {
    ($name:expr, $value:expr) => {{
        let text = $crate::redact(&$value.to_string());
        $crate::insta::with_settings!(
            {omit_expression => true, prepend_module_to_snapshot => false},
            { $crate::insta::assert_snapshot!($name, text) }
        );
    }};
}
