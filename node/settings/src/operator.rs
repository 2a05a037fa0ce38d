//! Who runs the node, its backups and its own certificate: the keys of `[operator]`, `[backup]` and `[https]`.

use std::{net::SocketAddr, path::PathBuf};

use dctrl_host::settings::{Key, Kind};
use serde::Deserialize;

/// The person who runs this node.
#[derive(Debug, Clone, Deserialize)]
pub struct Operator {
    /// Their key file.
    pub key: Option<PathBuf>,
    /// Their member id.
    pub member: Option<String>,
    /// Where incidents are sent.
    pub email: Option<String>,
    /// The language of incident emails.
    pub language: String,
    /// For how long an incident lasts before it is sent.
    pub alert_after_s: u64,
    /// The address to call while all is well.
    pub heartbeat_url: Option<String>,
    /// Whether the club's other data custodians get this server's passwords.
    pub share_secrets: bool,
    /// What to do after a leap of the clock: `check`, `ask` or `accept`.
    pub clock_leaps: String,
}

/// Scheduled backups.
#[derive(Debug, Clone, Deserialize)]
pub struct Backup {
    /// Their folder.
    pub dir: Option<PathBuf>,
    /// Hours between backups, or 0 to switch them off.
    pub every_h: u64,
    /// How many of the newest are kept.
    pub keep: usize,
    /// For how many days the last one of the day is kept.
    pub keep_daily: usize,
    /// The same for weeks.
    pub keep_weekly: usize,
    /// The same for months.
    pub keep_monthly: usize,
    /// The kind of off-site storage.
    pub storage: String,
    /// Its address.
    pub url: Option<String>,
    /// Its user name or access key.
    pub user: Option<String>,
    /// Its S3 region.
    pub region: Option<String>,
}

/// The listener whose certificate the node manages.
#[derive(Debug, Clone, Deserialize)]
pub struct Https {
    /// Address and port.
    pub listen: Option<SocketAddr>,
    /// The name to get a public certificate for.
    pub domain: Option<String>,
    /// The certificate authority.
    pub acme_directory: String,
    /// The CA certificate for verifying the ACME server.
    pub acme_authority: Option<PathBuf>,
}

pub(super) const KEYS: [Key; 22] = [
    Key::optional(
        "operator.key",
        Kind::Path,
        "The key file of the operator, who runs this node. Only they can open the page \"This \
         server\", and `dctrl-node sign-in` signs them in.",
    ),
    Key::optional(
        "operator.member",
        Kind::Text,
        "The operator's member id. Founders do not need it.",
    ),
    Key::optional(
        "operator.email",
        Kind::Text,
        "The address that receives incident emails. Defaults to `mail.from`.",
    ),
    Key::with_default(
        "operator.language",
        Kind::Text,
        "en",
        "The language of incident emails, such as `de`.",
    ),
    Key::with_default(
        "operator.alert_after_s",
        Kind::Integer {
            min: 0,
            max: 86_400,
        },
        "120",
        "How many seconds an incident must last before the node sends an email.",
    ),
    Key::optional(
        "operator.heartbeat_url",
        Kind::Text,
        "An address that the node calls every minute while all is well, so that a service such as \
         Healthchecks or Uptime Kuma notices its silence.",
    ),
    Key::with_default(
        "operator.share_secrets",
        Kind::Bool,
        "false",
        "Share the mail and backup settings, and the secrets below `mail/`, `backup/`, `biller/` \
         and `club/`, with the other data custodians of the operator's clubs.",
    ),
    Key::with_default(
        "operator.clock_leaps",
        Kind::Choice(&["check", "ask", "accept"]),
        "check",
        "What a sole voter does when its clock is days ahead of its last block: bill if the clock \
         has just been synchronised and otherwise ask, always ask, or always bill.",
    ),
    Key::optional(
        "backup.dir",
        Kind::Path,
        "The folder for encrypted backups. Defaults to `backups` next to the data folder.",
    ),
    Key::with_default(
        "backup.every_h",
        Kind::Integer { min: 0, max: 8760 },
        "24",
        "Hours between automatic backups, or 0 to switch them off.",
    ),
    Key::with_default(
        "backup.keep",
        Kind::Integer { min: 1, max: 1000 },
        "3",
        "How many of the newest backups to keep.",
    ),
    Key::with_default(
        "backup.keep_daily",
        Kind::Integer { min: 0, max: 1000 },
        "7",
        "Also keep the last backup of each of this many days.",
    ),
    Key::with_default(
        "backup.keep_weekly",
        Kind::Integer { min: 0, max: 1000 },
        "4",
        "Also keep the last backup of each of this many weeks.",
    ),
    Key::with_default(
        "backup.keep_monthly",
        Kind::Integer { min: 0, max: 1000 },
        "12",
        "Also keep the last backup of each of this many months.",
    ),
    Key::with_default(
        "backup.storage",
        Kind::Choice(&["webdav", "s3", "folder"]),
        "webdav",
        "The kind of storage that `backup.url` names.",
    ),
    Key::optional(
        "backup.url",
        Kind::Text,
        "Where each backup is copied: a WebDAV folder, an S3 bucket as `https://HOST/BUCKET`, or \
         the full path of a folder.",
    ),
    Key::optional(
        "backup.user",
        Kind::Text,
        "The storage's user name or access key. The password or secret key is `backup/password` in \
         the vault.",
    ),
    Key::optional(
        "backup.region",
        Kind::Text,
        "The S3 region. By default, it is taken from the address, or is `us-east-1`.",
    ),
    Key::optional(
        "https.listen",
        Kind::SocketAddress,
        "A second address for the web pages, with a certificate that the node manages. Requires \
         `web.listen`.",
    ),
    Key::optional(
        "https.domain",
        Kind::Text,
        "The domain to get a public certificate for. Its port 443 must lead to `https.listen`. If \
         unset, the node uses a self-signed certificate.",
    ),
    Key::with_default(
        "https.acme_directory",
        Kind::Text,
        "https://acme-v02.api.letsencrypt.org/directory",
        "The certificate authority's ACME directory. By setting a domain, you accept the \
         authority's terms.",
    ),
    Key::optional(
        "https.acme_authority",
        Kind::Path,
        "The CA certificate (PEM) for verifying the ACME server, if it uses a private CA.",
    ),
];
