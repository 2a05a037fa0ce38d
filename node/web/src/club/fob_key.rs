//! A site's fob key in this node's vault, from which paired readers get it.

use dctrl_auth::{Identity, random};
use dctrl_proto::{
    site::Permission,
    v1::{Refusal, RefusalCode},
};
use dctrl_vault::{Asker, Secret};

use super::admin_fobs;
use crate::{admin::Admin, common::error::invalid};

register! { rare_action::<v1::FobRekey>(100); }

fn path(admin: &Admin) -> String {
    format!("fob-keys/{}", admin.site_id)
}

/// The secret is the key's seed in hexadecimal, or a whole key file.
fn identity(secret: &Secret) -> Option<Identity> {
    let file: serde_json::Value = serde_json::from_str(secret.expose()).unwrap_or_default();
    let seed = hex::decode(file["seed"].as_str().unwrap_or(secret.expose()).trim()).ok()?;
    Some(Identity::from_seed(&seed.try_into().ok()?))
}

/// The current site's key, for somebody who gives out its fobs.
pub(super) async fn find(admin: &Admin) -> Option<Identity> {
    let (path, vault) = (
        path(admin),
        admin
            .site()
            .vault
            .as_ref()
            .filter(|_| admin.can(Permission::Invite))?,
    );
    let secret =
        vault.ask(move |kept, now| kept.vault.unsealed()?.get(&Asker::Node, &path, None, now));
    identity(&secret.await.ok()?.value)
}

/// The key for a reader that is being paired. A site's first reader gets a new one.
pub(crate) async fn for_new_reader(admin: &Admin) -> Result<Identity, Refusal> {
    admin.require(Permission::Machines)?;
    // Whoever has the key can work out the numbers of fobs, which is as personal as the rest.
    if !admin
        .site()
        .service
        .custodians_elsewhere(admin.site_id.clone())
        .await?
        .is_empty()
    {
        return Err(invalid(t!("fob-key-pair-reader-at-one")));
    }
    let (path, has_fobs) = (path(admin), !admin_fobs::issued(admin).await?.is_empty());
    // The vault's thread does not know the reader's language.
    let lost = t!("fob-key-this-sites-fobs-were", path = path);
    let secret = admin.site().vault()?.ask(move |kept, now| {
        let vault = kept.vault.unsealed()?;
        match vault.get(&Asker::Node, &path, None, now) {
            Err(refusal) if refusal.code() == RefusalCode::Notfound && has_fobs => {
                Err(invalid(lost))
            }
            Err(refusal) if refusal.code() == RefusalCode::Notfound => {
                let seed = Secret::from(hex::encode(random::<32>()));
                vault
                    .put(&Asker::Node, &path, seed.clone(), now)
                    .map(|_| seed)
            }
            found => found.map(|version| version.value),
        }
    });
    identity(&secret.await?).ok_or_else(|| invalid(t!("fob-key-fob-key-in-this")))
}

/// Keeps the key that a club has brought along, unless fobs were given out here with another one.
pub(super) async fn adopt(admin: &Admin, seed: &str) -> Result<(), Refusal> {
    let (path, seed) = (path(admin), Secret::from(seed));
    let brought = identity(&seed).ok_or_else(|| invalid(t!("fob-key-fob-key-in-this")))?;
    match find(admin).await {
        Some(own) if own.seed() == brought.seed() => Ok(()),
        Some(_) => Err(invalid(t!("fob-key-reader-is-paired-here"))),
        None => {
            admin
                .site()
                .vault()?
                .ask(move |kept, now| {
                    kept.vault
                        .unsealed()?
                        .put(&Asker::Node, &path, seed, now)
                        .map(drop)
                })
                .await
        }
    }
}
