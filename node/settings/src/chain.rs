//! The bitcoin backends: one in the keys of `[chain]`, or several as rows of
//! `[[chain.backend]]` in order of preference.

use std::{path::PathBuf, time::Duration};

use dctrl_bitcoin::{
    BACKENDS_MAX, Backend, Backends, BitcoindConfig, ChainError, Credentials, ElectrumConfig,
    EsploraConfig,
};
use dctrl_host::settings::{Key, Kind};
use serde::Deserialize;

/// The kinds, as the file names them.
const KINDS: &[&str] = &["simulated", "bitcoind", "electrum", "esplora"];

/// The address and credentials of a bitcoin backend.
#[derive(Debug, Clone, Default, Deserialize)]
pub struct ChainBackend {
    /// The type of backend. It is empty in [`Chain::only`], whose type is in `chain.backend`.
    #[serde(default)]
    pub kind: String,
    /// URL of its service.
    pub url: Option<String>,
    /// The certificate that an `ssl://` Electrum server must show.
    pub certificate: Option<PathBuf>,
    /// Cookie file of the RPC.
    pub cookie: Option<PathBuf>,
    /// User, with `password`.
    pub user: Option<String>,
    /// Password.
    pub password: Option<String>,
    /// `-zmqpubrawtx` endpoint.
    pub zmq_rawtx: Option<String>,
    /// `-zmqpubhashblock` endpoint.
    pub zmq_hashblock: Option<String>,
    /// `-zmqpubsequence` endpoint.
    pub zmq_sequence: Option<String>,
}

/// The two forms of `chain.backend`.
#[derive(Debug, Clone, Deserialize)]
#[serde(untagged)]
pub enum BackendSetting {
    /// The kind of the only backend, whose location the other keys of `[chain]` give.
    Only(String),
    /// All backends, the preferred one first.
    Rows(Vec<ChainBackend>),
}

/// The bitcoin backends.
#[derive(Debug, Clone, Deserialize)]
pub struct Chain {
    /// The type of a single backend, or a list of backends.
    pub backend: Option<BackendSetting>,
    /// Seconds for which two backends may differ before payouts are held.
    pub disagree_grace_s: u64,
    /// The settings of a single backend.
    #[serde(flatten)]
    pub only: ChainBackend,
}

impl Chain {
    /// The configured backends.
    ///
    /// # Errors
    /// Names the setting that is missing or invalid.
    pub fn backends(&self) -> Result<Backends, ChainError> {
        let grace = Duration::from_secs(self.disagree_grace_s);
        Ok(Backends::new(self.list()?)?.with_grace(grace))
    }

    /// Each backend with the name of its setting, in order of preference.
    pub fn list(&self) -> Result<Vec<(String, Backend)>, ChainError> {
        Ok(match &self.backend {
            None => {
                return Err(invalid(
                    "chain.backend",
                    "is required, because the federation has a bitcoin wallet",
                ));
            }
            Some(BackendSetting::Only(kind)) => vec![("chain.backend".to_owned(), {
                let mut only = self.only.clone();
                only.kind.clone_from(kind);
                only.backend("chain")?
            })],
            Some(BackendSetting::Rows(_)) if self.only.url.is_some() => {
                return Err(invalid("chain.url", "belongs into a row of chain.backend"));
            }
            Some(BackendSetting::Rows(rows)) => {
                let keyed = rows.iter().enumerate().map(|(index, row)| {
                    let key = format!("chain.backend[{index}]");
                    row.backend(&key).map(|backend| (key, backend))
                });
                keyed.collect::<Result<_, _>>()?
            }
        })
    }

    /// URL of the simulated chain, if that is the preferred backend.
    #[must_use]
    pub fn simulated(&self) -> Option<&str> {
        let (kind, url) = match self.backend.as_ref()? {
            BackendSetting::Only(kind) => (kind, &self.only.url),
            BackendSetting::Rows(rows) => rows.first().map(|row| (&row.kind, &row.url))?,
        };
        url.as_deref().filter(|_| kind == "simulated")
    }
}

impl ChainBackend {
    /// `at` is the prefix of this backend's keys, for error messages.
    fn backend(&self, at: &str) -> Result<Backend, ChainError> {
        let needed = || invalid(format!("{at}.url"), "is required");
        let url = self.url.clone().ok_or_else(needed)?;
        if self.certificate.is_some() && self.kind != "electrum" {
            return Err(invalid(
                format!("{at}.certificate"),
                "is only for an Electrum server",
            ));
        }
        match self.kind.as_str() {
            "simulated" => Ok(Backend::Simulated { url }),
            "electrum" => Ok(Backend::Electrum(ElectrumConfig {
                key: at.to_owned(),
                url,
                certificate: self.certificate.clone(),
            })),
            "esplora" => Ok(Backend::Esplora(EsploraConfig {
                key: at.to_owned(),
                url,
                login: self.user.clone().zip(self.password.clone()),
            })),
            _ => Ok(Backend::Bitcoind(BitcoindConfig {
                key: at.to_owned(),
                url,
                credentials: self.credentials(at)?,
                zmq_rawtx: self.zmq_rawtx.clone(),
                zmq_hashblock: self.zmq_hashblock.clone(),
                zmq_sequence: self.zmq_sequence.clone(),
            })),
        }
    }

    fn credentials(&self, at: &str) -> Result<Credentials, ChainError> {
        match (&self.cookie, &self.user, &self.password) {
            (Some(cookie), _, _) => Ok(Credentials::Cookie(cookie.clone())),
            (None, Some(user), Some(password)) => Ok(Credentials::Password {
                user: user.clone(),
                password: password.clone(),
            }),
            _ => Err(invalid(
                format!("{at}.cookie"),
                "or user and password must be set for bitcoind",
            )),
        }
    }
}

fn invalid(field: impl Into<String>, problem: &str) -> ChainError {
    ChainError::Config {
        field: field.into(),
        problem: problem.to_owned(),
    }
}

const _: () = assert!(BACKENDS_MAX >= 2, "one backend cannot replace another");

const URL: &str = "The backend's URL. For Electrum, use ssl://HOST:PORT or tcp://HOST:PORT.";
const CERTIFICATE: &str = "The self-signed certificate (PEM) of an ssl:// Electrum server. If set, \
                           no other certificate is accepted.";
const COOKIE: &str = "The cookie file for bitcoind's RPC.";
const USER: &str = "The user name for Esplora, or for bitcoind if `cookie` is unset.";
const PASSWORD: &str = "The password for `user`.";
const RAWTX: &str = "bitcoind's -zmqpubrawtx endpoint, such as tcp://127.0.0.1:28332. It reports \
                     payments and their replacements immediately.";
const HASHBLOCK: &str = "bitcoind's -zmqpubhashblock endpoint, which reports new blocks \
                         immediately. It may be the same as `zmq_rawtx`.";
const SEQUENCE: &str = "bitcoind's -zmqpubsequence endpoint, which reports payments that leave the \
                        mempool. It may be the same as `zmq_rawtx`.";

const ROW: &[Key] = &[
    Key::required("kind", Kind::Choice(KINDS), "The type of backend."),
    Key::required("url", Kind::Text, URL),
    Key::optional("certificate", Kind::Path, CERTIFICATE),
    Key::optional("cookie", Kind::Path, COOKIE),
    Key::optional("user", Kind::Text, USER),
    Key::optional("password", Kind::Text, PASSWORD),
    Key::optional("zmq_rawtx", Kind::Text, RAWTX),
    Key::optional("zmq_hashblock", Kind::Text, HASHBLOCK),
    Key::optional("zmq_sequence", Kind::Text, SEQUENCE),
];

/// The keys of `[chain]`.
pub(super) const KEYS: [Key; 10] = [
    Key::optional(
        "chain.backend",
        Kind::ChoiceOrTables(KINDS, ROW),
        "The bitcoin backend, required if the federation has a wallet. Set one in [chain], or list \
         several as [[chain.backend]] in order of preference, each with its own settings.",
    ),
    Key::optional("chain.url", Kind::Text, URL),
    Key::optional("chain.certificate", Kind::Path, CERTIFICATE),
    Key::optional("chain.cookie", Kind::Path, COOKIE),
    Key::optional("chain.user", Kind::Text, USER),
    Key::optional("chain.password", Kind::Text, PASSWORD),
    Key::optional("chain.zmq_rawtx", Kind::Text, RAWTX),
    Key::optional("chain.zmq_hashblock", Kind::Text, HASHBLOCK),
    Key::optional("chain.zmq_sequence", Kind::Text, SEQUENCE),
    Key::with_default(
        "chain.disagree_grace_s",
        Kind::Integer { min: 0, max: 3_600 },
        "60",
        "How many seconds two backends may disagree before payouts are put on hold.",
    ),
];
