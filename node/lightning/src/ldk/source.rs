//! The bitcoin backend of the built-in Lightning node, which is the one that its node uses.

use std::{fs, path::PathBuf};

use serde::{Deserialize, Serialize};

use crate::{LightningError, backend::refused};

/// A server of the chain, by its URL.
#[derive(Clone, Serialize, Deserialize)]
pub enum Source {
    /// A bitcoind's RPC interface.
    Bitcoind(String, Login),
    /// An Electrum server, and the only certificate that it may show.
    Electrum(String, Option<PathBuf>),
    /// An Esplora server.
    Esplora(String, Option<Login>),
}

/// The credentials for a backend.
#[derive(Clone, Serialize, Deserialize)]
pub enum Login {
    /// The file that bitcoind writes anew at each start.
    Cookie(PathBuf),
    /// `USER:PASSWORD`
    Password(String),
}

impl Source {
    /// `USER:PASSWORD` as it is now; empty if there is none.
    ///
    /// # Errors
    /// If the cookie cannot be read.
    pub fn login(&self) -> Result<String, LightningError> {
        let (Self::Bitcoind(_, login) | Self::Esplora(_, Some(login))) = self else {
            return Ok(String::new());
        };
        match login {
            Login::Password(both) => Ok(both.clone()),
            Login::Cookie(file) => fs::read_to_string(file)
                .map(|both| both.trim().to_owned())
                .map_err(|error| refused(format!("{}: {error}", file.display()))),
        }
    }
}
