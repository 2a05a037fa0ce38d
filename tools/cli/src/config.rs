//! Where the nodes, the key and the genesis are: `dctrl.toml`.

use std::fs::File;
use std::path::{Path, PathBuf};

use dctrl_host::settings::{Key, Kind};
use serde::Deserialize;

use crate::failure::Failure;

/// Prefix of environment variables that override the file.
const ENV_PREFIX: &str = "DCTRL_CLI";

/// Looked for in this order if neither `--config` nor its variable names a file.
pub const FILES: [&str; 4] = [
    "dctrl.toml",
    "testnet-data/dctrl.toml",
    "/etc/dctrl/dctrl.toml",
    "/var/lib/dctrl/dctrl.toml",
];

/// The settings of the command line.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct Config {
    /// URLs of node APIs, tried in order.
    #[serde(default)]
    pub nodes: Vec<String>,
    /// The key that signs actions.
    pub key: Option<PathBuf>,
    /// The genesis file, against which everything is verified.
    pub genesis: Option<PathBuf>,
    /// The file that remembers changes of membership. By default it is next to the genesis file.
    pub rosters: Option<PathBuf>,
    /// URL of the simulated chain.
    pub chain_url: Option<String>,
    /// URLs of nodes' pages for browsers.
    #[serde(default)]
    pub pages: Vec<String>,
    /// PEM file of the authority that issued the nodes' TLS certificates.
    pub tls_authority: Option<PathBuf>,
    /// The file that these settings are from; none if there was none.
    #[serde(skip)]
    pub file: Option<PathBuf>,
}

/// The table behind `dctrl.toml`.
pub const SCHEMA: &[Key] = &[
    Key::optional(
        "nodes",
        Kind::TextList,
        "URLs of node APIs, tried in order.",
    ),
    Key::optional("key", Kind::Path, "Key file that signs actions."),
    Key::optional("genesis", Kind::Path, "Genesis file of the federation."),
    Key::optional(
        "rosters",
        Kind::Path,
        "File that remembers changes of membership; beside the genesis by default.",
    ),
    Key::optional("chain_url", Kind::Text, "URL of the simulated chain."),
    Key::optional(
        "pages",
        Kind::TextList,
        "URLs of nodes' pages for browsers; stickers lead to the first.",
    ),
    Key::optional(
        "tls_authority",
        Kind::Path,
        "PEM file of the authority behind the nodes' TLS certificates.",
    ),
];

impl Config {
    /// Reads the file that was named, or else the first of [`FILES`] that can be
    /// read. Without any file everything must come from flags and the environment.
    ///
    /// # Errors
    /// If a named file is missing, or a file has problems: all at once.
    pub fn load(named: Option<&Path>) -> Result<Self, Failure> {
        let file = named.or_else(|| first(&FILES)).map(Path::to_owned);
        let loaded: Result<Self, _> = match &file {
            Some(file) => dctrl_host::settings::load(SCHEMA, file, ENV_PREFIX, std::env::vars()),
            None => dctrl_host::settings::load_environment(SCHEMA, ENV_PREFIX, std::env::vars()),
        };
        let loaded = loaded.map_err(|error| Failure::usage("config", error.to_string()))?;
        Ok(Self { file, ..loaded })
    }

    /// Says where to add a missing setting, as the end of an error message.
    #[must_use]
    pub fn location_of(&self, setting: &str) -> String {
        match &self.file {
            Some(file) => format!("set `{setting}` in {}", file.display()),
            None => format!(
                "set `{setting}` in a settings file and name it with --config; there is none at {}",
                FILES.join(", ")
            ),
        }
    }

    /// Adds the name of the settings file to an error about something that it refers to.
    #[must_use]
    pub fn blame(&self, failure: Failure) -> Failure {
        match (failure, &self.file) {
            (Failure::Usage { rule, message }, Some(file)) => {
                Failure::usage(rule, format!("{message} (named in {})", file.display()))
            }
            (failure, _) => failure,
        }
    }
}

/// The first file that is there and that this user may read.
fn first<'a>(files: &[&'a str]) -> Option<&'a Path> {
    let mut files = files.iter().map(|file| Path::new(*file));
    files.find(|file| file.is_file() && File::open(file).is_ok())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_count_from_the_file_and_unknown_keys_are_refused() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("dctrl.toml");
        std::fs::write(
            &file,
            "nodes = [\"http://127.0.0.1:1\"]\nkey = \"keys/a.key\"\n",
        )
        .unwrap();
        let config = Config::load(Some(&file)).unwrap();
        assert_eq!(config.nodes, ["http://127.0.0.1:1"]);
        assert_eq!(config.key, Some(folder.path().join("keys/a.key")));

        std::fs::write(&file, "node = []\n").unwrap();
        let refused = Config::load(Some(&file)).unwrap_err().to_string();
        assert!(refused.contains("did you mean `nodes`"), "{refused}");
        assert!(refused.contains(file.to_str().unwrap()), "{refused}");
    }

    #[test]
    fn the_first_file_that_is_there_is_taken() {
        let folder = tempfile::tempdir().unwrap();
        let at = |name: &str| folder.path().join(name).to_str().unwrap().to_owned();
        let (own, common) = (at("dctrl.toml"), at("common.toml"));
        let files = [own.as_str(), common.as_str()];
        assert_eq!(first(&files), None);
        std::fs::write(&common, "").unwrap();
        assert_eq!(first(&files), Some(Path::new(&common)));
        // A folder of that name is no file.
        std::fs::create_dir(&own).unwrap();
        assert_eq!(first(&files), Some(Path::new(&common)));
        std::fs::remove_dir(&own).unwrap();
        std::fs::write(&own, "").unwrap();
        assert_eq!(first(&files), Some(Path::new(&own)));
    }

    #[test]
    fn what_is_missing_belongs_into_the_file_that_was_taken() {
        let mut config = Config::default();
        let said = config.location_of("nodes");
        assert!(said.contains("/etc/dctrl/dctrl.toml"), "{said}");
        config.file = Some("hall.toml".into());
        assert_eq!(config.location_of("nodes"), "set `nodes` in hall.toml");
        let failure = config.blame(Failure::usage("config.key", "no such file"));
        let expected = "USAGE (config.key): no such file (named in hall.toml)";
        assert_eq!(failure.to_string(), expected);
    }
}
