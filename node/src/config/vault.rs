//! Secrets, and who needs them: the keys of `[vault]`, `[mail]` and `[biller]`.

use std::path::PathBuf;

use dctrl_host::settings::{Key, Kind};
use dctrl_vault::Files;
use serde::Deserialize;

/// Where this node keeps secrets.
#[derive(Debug, Clone, Default, Deserialize)]
pub struct Vault {
    /// Without it there is no vault.
    pub file: Option<PathBuf>,
    /// The audit log.
    pub audit: Option<PathBuf>,
    /// What unseals it at the start.
    pub key_file: Option<PathBuf>,
}

impl Vault {
    /// Where it is, if there is to be one.
    #[must_use]
    pub fn files(&self) -> Option<Files> {
        let vault = self.file.clone()?;
        let audit = self
            .audit
            .clone()
            .unwrap_or_else(|| vault.with_added_extension("audit"));
        Some(Files { vault, audit })
    }
}

/// The keys of all three.
pub(super) const KEYS: [Key; 13] = [
    Key::optional(
        "vault.file",
        Kind::Path,
        "The sealed file of secrets; without it nobody has a password here.",
    ),
    Key::optional(
        "vault.audit",
        Kind::Path,
        "Its audit log; beside it where it is not named.",
    ),
    Key::optional(
        "vault.key_file",
        Kind::Path,
        "A key that unseals the vault at each start; both are made if they are not there. Without \
         it, people unseal.",
    ),
    Key::optional(
        "mail.host",
        Kind::Text,
        "The SMTP server; without it no mail is sent.",
    ),
    Key::optional(
        "mail.port",
        Kind::Integer {
            min: 1,
            max: 65_535,
        },
        "Its port, if it is not 587, 465 or 25, by its security.",
    ),
    Key::with_default(
        "mail.security",
        Kind::Choice(&["starttls", "tls", "none"]),
        "starttls",
        "How the way to it is protected; none only on this computer.",
    ),
    Key::optional(
        "mail.authority",
        Kind::Path,
        "PEM file of the authority behind its certificate, if that is no public one.",
    ),
    Key::optional(
        "mail.user",
        Kind::Text,
        "The node's name there. The password is `mail/password` in the vault.",
    ),
    Key::optional(
        "mail.from",
        Kind::Text,
        "The sender, such as \"Mate <mate@example.org>\".",
    ),
    Key::optional(
        "mail.daily_limit",
        Kind::Integer {
            min: 0,
            max: 100_000,
        },
        "How many emails the provider accepts in 24 hours: 500 for smtp.gmail.com, else 0 for any number. News leaves room for the rest.",
    ),
    Key::optional(
        "mail.sites",
        Kind::TextList,
        "The only clubs whose mail this node sends; else all that name it as a keeper.",
    ),
    Key::optional(
        "biller.url",
        Kind::Text,
        "An outside biller that collects dues. Its token is `biller/token` in the vault.",
    ),
    Key::optional(
        "biller.sites",
        Kind::TextList,
        "The clubs for which it is asked.",
    ),
];
