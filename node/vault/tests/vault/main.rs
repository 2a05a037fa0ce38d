//! A vault in a folder, at times of the test's choice.

#![allow(
    clippy::unwrap_used,
    reason = "this is test code, outside a test module"
)]

mod data_keys;
mod leases;
mod member;
mod sealed;
mod sign_in;

use dctrl_proto::v1::Refusal;
use dctrl_vault::{Files, Vault};
use tempfile::TempDir;

const NOW: u64 = 1_800_000_000;

fn files(folder: &TempDir) -> Files {
    Files {
        vault: folder.path().join("vault"),
        audit: folder.path().join("audit"),
    }
}

/// As a node with a key file starts it.
fn boot(folder: &TempDir) -> Result<Vault, Refusal> {
    let mut vault = Vault::new(files(folder));
    vault.boot(&folder.path().join("key"), NOW).map(|()| vault)
}

/// Empty for a success.
fn rule<T>(result: Result<T, Refusal>) -> String {
    result.err().map(|refusal| refusal.rule).unwrap_or_default()
}

/// Both files as text.
fn on_disk(folder: &TempDir) -> String {
    let Files { vault, audit } = files(folder);
    let emails = std::fs::read_dir(vault.with_added_extension("outbox"))
        .into_iter()
        .flatten();
    let all = emails.map(|it| it.unwrap().path()).chain([vault, audit]);
    let bytes = Vec::from_iter(all.flat_map(|file| std::fs::read(file).unwrap()));
    String::from_utf8_lossy(&bytes).into_owned()
}
