//! What is remembered of a micro-VM, so that a restart of the node gives it no second life.

use std::{io, path::Path, time::SystemTime};

use serde::{Deserialize, Serialize};
use tokio::fs;

use crate::runtimes::addon::Addon;

const RECORD: &str = "record.json";
const CONSOLE: &str = "console.log";

#[derive(Default, Deserialize, Serialize)]
pub(super) struct Record {
    fingerprint: String,
    /// Its first start.
    pub(super) began: Option<SystemTime>,
    /// Why it is over.
    pub(super) ended: Option<String>,
}

impl Record {
    /// That of this revision, with its console; else a new one.
    pub(super) async fn open(home: &Path, addon: &Addon) -> Self {
        let bytes = fs::read(home.join(RECORD)).await.unwrap_or_default();
        match serde_json::from_slice::<Self>(&bytes) {
            Ok(record) if record.fingerprint == addon.fingerprint => {
                let console = fs::read(home.join(CONSOLE)).await;
                addon.tape.write(&console.unwrap_or_default());
                record
            }
            _ => Self {
                fingerprint: addon.fingerprint.clone(),
                ..Self::default()
            },
        }
    }

    pub(super) async fn save(&self, home: &Path, addon: &Addon) {
        let saved: io::Result<()> = async {
            let draft = home.join("draft");
            let mut folder = fs::DirBuilder::new();
            folder.recursive(true).mode(0o700).create(home).await?;
            fs::write(home.join(CONSOLE), addon.tape.all()).await?;
            fs::write(&draft, serde_json::to_vec(self)?).await?;
            fs::rename(draft, home.join(RECORD)).await
        }
        .await;
        if let Err(error) = saved {
            tracing::warn!(addon = addon.spec.name, %error, "a micro-VM's record is not saved");
        }
    }
}
