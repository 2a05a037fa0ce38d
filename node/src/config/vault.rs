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
        "The encrypted file for secrets. Without it, nobody can use a password on this node.",
    ),
    Key::optional(
        "vault.audit",
        Kind::Path,
        "The vault's audit log. By default, it is next to the vault.",
    ),
    Key::optional(
        "vault.key_file",
        Kind::Path,
        "A key file that unseals the vault at every start. The node creates the key and the vault \
         if they are missing. If unset, you unseal the vault by hand.",
    ),
    Key::optional(
        "mail.host",
        Kind::Text,
        "The SMTP server. If unset, the node sends no email.",
    ),
    Key::optional(
        "mail.port",
        Kind::Integer {
            min: 1,
            max: 65_535,
        },
        "The SMTP port. Defaults to 587 for `starttls`, 465 for `tls` and 25 for `none`.",
    ),
    Key::with_default(
        "mail.security",
        Kind::Choice(&["starttls", "tls", "none"]),
        "starttls",
        "How the connection is encrypted. `none` is allowed only for a mail server on this \
         computer.",
    ),
    Key::optional(
        "mail.authority",
        Kind::Path,
        "The CA certificate (PEM) for verifying the mail server, if it uses a private CA.",
    ),
    Key::optional(
        "mail.user",
        Kind::Text,
        "The SMTP user name. Store the password in the vault as `mail/password`.",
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
        "How many emails your provider accepts in 24 hours. Defaults to 500 for smtp.gmail.com, \
         and otherwise to 0 (no limit). Newsletters are held back first.",
    ),
    Key::optional(
        "mail.sites",
        Kind::TextList,
        "The clubs whose email this node sends. Defaults to all for which it is a data custodian.",
    ),
    Key::optional(
        "biller.url",
        Kind::Text,
        "The URL of an outside biller that collects dues. Store its token in the vault as \
         `biller/token`.",
    ),
    Key::optional(
        "biller.sites",
        Kind::TextList,
        "The clubs whose invoices this node sends to the biller.",
    ),
];
