//! Reads the passwords and tokens that workers need from the vault.

use dctrl_proto::v1::{Refusal, RefusalCode};
use dctrl_vault::{Asker, Secret, VaultHandle};

/// The secret at `path`, or `None` if the operator has stored none.
///
/// # Errors
/// If the vault is sealed.
pub async fn optional(vault: &VaultHandle, path: &'static str) -> Result<Option<Secret>, Refusal> {
    let found =
        vault.ask(move |kept, now| kept.vault.unsealed()?.get(&Asker::Node, path, None, now));
    match found.await {
        Err(refusal) if refusal.code() == RefusalCode::Notfound => Ok(None),
        found => Ok(Some(found?.value)),
    }
}
