//! What a node does when it finds its data damaged.
//!
//! Usually it exits with [`exit::DAMAGED`]. The only server of a club instead starts again without
//! its store, and offers on its pages to restore a backup.

use std::path::PathBuf;

use dctrl_recovery::db;
use dctrl_settings::{Config, home};
use dctrl_telemetry::Journal;

use crate::{RunError, exit};

fn marker(config: &Config) -> PathBuf {
    config.log.dir.join("damage-found")
}

/// Whether this start follows such a find. The next one tries the store again.
pub fn was_found(config: &Config) -> bool {
    std::fs::remove_file(marker(config)).is_ok()
}

fn end(config: &Config, code: u8) -> ! {
    if code == exit::DAMAGED {
        tracing::error!("The data is damaged. {}", db::advice(&config.data));
        let has_page = db::was_sole_voter(&config.data) && config.https.listen.is_some();
        if has_page && home::write(&marker(config), "").is_ok() {
            tracing::error!(error = %dctrl_host::process::restart(), "cannot start again");
        }
    }
    exit::now(code)
}

/// Handles damage that any thread of this process meets while it reads the state.
pub fn watch(config: Config) {
    dctrl_store::when_unreadable(move |error| end(&config, exit::of_store(error)));
}

/// Handles the error that has ended a node, if it is damage.
pub fn review(config: &Config, error: &RunError) {
    if exit::code(error) == exit::DAMAGED {
        tracing::error!("{error}");
        Journal::global().flush();
        end(config, exit::DAMAGED);
    }
}
