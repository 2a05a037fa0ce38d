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
    /// Of those emails.
    pub language: String,
    /// For how long an incident lasts before it is sent.
    pub alert_after_s: u64,
}

/// Scheduled backups.
#[derive(Debug, Clone, Deserialize)]
pub struct Backup {
    /// Their folder.
    pub dir: Option<PathBuf>,
    /// Hours between two; 0 for none.
    pub every_h: u64,
    /// How many are kept.
    pub keep: usize,
}

/// Pages with a certificate that the node looks after.
#[derive(Debug, Clone, Deserialize)]
pub struct Https {
    /// Address and port.
    pub listen: Option<SocketAddr>,
    /// The name to get a public certificate for.
    pub domain: Option<String>,
    /// The certificate authority.
    pub acme_directory: String,
    /// Who vouches for that authority's own server.
    pub acme_authority: Option<PathBuf>,
}

pub(super) const KEYS: [Key; 12] = [
    Key::optional(
        "operator.key",
        Kind::Path,
        "Key file of the person who runs this node. Only they open the page \"This server\", and `dctrl-node sign-in` signs them in.",
    ),
    Key::optional(
        "operator.member",
        Kind::Text,
        "Their member id, unless they are one of the founders.",
    ),
    Key::optional(
        "operator.email",
        Kind::Text,
        "Who is told about incidents; mail.from where it is not named.",
    ),
    Key::with_default(
        "operator.language",
        Kind::Text,
        "en",
        "The language of those emails, such as de.",
    ),
    Key::with_default(
        "operator.alert_after_s",
        Kind::Integer {
            min: 0,
            max: 86_400,
        },
        "120",
        "Seconds for which an incident lasts before it is sent.",
    ),
    Key::optional(
        "backup.dir",
        Kind::Path,
        "Folder of the encrypted backups; `backups` beside the data where it is not named.",
    ),
    Key::with_default(
        "backup.every_h",
        Kind::Integer { min: 0, max: 8760 },
        "24",
        "Hours between two backups; 0 for none.",
    ),
    Key::with_default(
        "backup.keep",
        Kind::Integer { min: 1, max: 1000 },
        "3",
        "How many backups are kept.",
    ),
    Key::optional(
        "https.listen",
        Kind::SocketAddress,
        "A further address of the pages, with a certificate that the node looks after. It needs web.listen.",
    ),
    Key::optional(
        "https.domain",
        Kind::Text,
        "The name to get a public certificate for; its port 443 must lead to https.listen. Without it the node signs its own.",
    ),
    Key::with_default(
        "https.acme_directory",
        Kind::Text,
        "https://acme-v02.api.letsencrypt.org/directory",
        "The certificate authority, whose terms you accept by naming a domain.",
    ),
    Key::optional(
        "https.acme_authority",
        Kind::Path,
        "PEM file of who has signed that authority's own server, if that is no public one.",
    ),
];
