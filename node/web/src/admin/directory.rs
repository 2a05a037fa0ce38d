//! Keeps the people that an admin's pages list, so that each page reads only what has changed.
//!
//! A directory holds decrypted personal data, so it belongs to one key with one set of roles. It is
//! forgotten when the vault is sealed, and after an hour. So the vault's audit log names each reader
//! at least once for every hour in which they look.

use std::{
    sync::{Arc, Mutex, MutexGuard, PoisonError, Weak},
    time::Duration,
};

use dctrl_api::DirectoryRequest;
use dctrl_auth::text_cipher::Keyring;
use dctrl_proto::{
    site::Permission,
    v1::{Refusal, SiteId, SiteMember},
};
use dctrl_vault::VaultHandle;
use tokio::{sync::watch, task::AbortHandle};

use super::{Admin, people::People};

const LIFETIME: Duration = Duration::from_secs(60 * 60);
/// Over all directories, at about 7 kB each. The one that was used last stays in any case.
const PEOPLE_MAX: usize = 15_000;
const DIRECTORIES_MAX: usize = 64;

/// Everything that decides what a directory shows.
#[derive(PartialEq)]
struct Owner {
    key: [u8; 32],
    roles: Vec<String>,
    sites: Vec<SiteMember>,
    site_id: SiteId,
    with_memberships: bool,
    is_unsealed: bool,
}

#[derive(Default)]
struct Directory {
    people: Arc<People>,
    has_names: bool,
    height: Option<u64>,
    /// If something could not be decrypted: the vault's keys at that time.
    lacks_keys: Option<Weak<Keyring>>,
}

type Shared = Arc<tokio::sync::Mutex<Directory>>;
type VaultState = Option<watch::Receiver<Option<Arc<Keyring>>>>;

struct Slot {
    owner: Owner,
    directory: Shared,
    size: usize,
    /// The task that forgets it in time.
    timer: AbortHandle,
}

impl Drop for Slot {
    fn drop(&mut self) {
        self.timer.abort();
    }
}

/// The directories of all admins. The one that was used last comes last.
#[derive(Clone, Default)]
pub(crate) struct Directories(Arc<Mutex<Vec<Slot>>>);

impl Directories {
    fn lock(&self) -> MutexGuard<'_, Vec<Slot>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The owner's directory, which may be new and empty.
    fn of(&self, owner: Owner, vault: VaultState) -> Shared {
        let mut slots = self.lock();
        let slot = match slots.iter().position(|slot| slot.owner == owner) {
            Some(at) => slots.remove(at),
            None => {
                let directory = Shared::default();
                let timer = self.forget_later(&directory, vault.filter(|_| owner.is_unsealed));
                Slot {
                    owner,
                    directory,
                    size: 0,
                    timer,
                }
            }
        };
        let directory = Arc::clone(&slot.directory);
        slots.push(slot);
        if slots.len() > DIRECTORIES_MAX {
            slots.remove(0);
        }
        directory
    }

    fn forget_later(&self, directory: &Shared, vault: VaultState) -> AbortHandle {
        let (all, directory) = (Arc::downgrade(&self.0), Arc::downgrade(directory));
        tokio::spawn(async move {
            match vault {
                Some(mut vault) => {
                    drop(tokio::time::timeout(LIFETIME, vault.wait_for(Option::is_none)).await)
                }
                None => tokio::time::sleep(LIFETIME).await,
            }
            if let Some(all) = all.upgrade().map(Self) {
                all.lock()
                    .retain(|slot| Arc::as_ptr(&slot.directory) != directory.as_ptr());
            }
        })
        .abort_handle()
    }

    /// Notes a directory's size, and forgets older ones if all together are too large.
    fn weigh(&self, directory: &Shared, size: usize) {
        let mut slots = self.lock();
        for slot in slots
            .iter_mut()
            .filter(|slot| Arc::ptr_eq(&slot.directory, directory))
        {
            slot.size = size;
        }
        while slots.len() > 1 && slots.iter().map(|slot| slot.size).sum::<usize>() > PEOPLE_MAX {
            slots.remove(0);
        }
    }
}

impl Admin {
    /// The people of the current site, or of the whole federation if the user has no site.
    pub(crate) async fn people(&self) -> Result<Arc<People>, Refusal> {
        self.directory(&self.site_id, true).await
    }

    /// The same for a page that only counts them, so that nobody's personal details are opened for it.
    pub(crate) async fn unnamed_people(&self) -> Result<Arc<People>, Refusal> {
        self.directory(&self.site_id, false).await
    }

    /// The members of the federation who can sign, with their roles in it.
    pub(crate) async fn federation_people(&self) -> Result<Arc<People>, Refusal> {
        self.directory(&SiteId::NONE, true).await
    }

    async fn directory(&self, site_id: &SiteId, needs_names: bool) -> Result<Arc<People>, Refusal> {
        let with_memberships =
            !site_id.is_empty() && self.club().is_some() && self.can(Permission::Read);
        let vault = self.site().vault.as_ref().map(VaultHandle::keyring);
        let keyring = vault
            .as_ref()
            .and_then(|it| it.borrow().as_ref().map(Arc::downgrade));
        let owner = Owner {
            key: self.key,
            roles: self.caller.roles.clone(),
            sites: self.caller.sites.clone(),
            site_id: site_id.clone(),
            with_memberships,
            is_unsealed: keyring.is_some(),
        };
        let shared = self.app.directories.of(owner, vault);
        let mut directory = shared.lock().await;
        let with_names = needs_names || directory.has_names;
        let keyring = keyring.unwrap_or_default();
        // The vault takes in a new member's key a moment after the block.
        let has_new_keys = directory
            .lacks_keys
            .as_ref()
            .is_some_and(|before| !before.ptr_eq(&keyring));
        let request = DirectoryRequest {
            site_id: site_id.clone(),
            with_memberships,
            with_names,
            since: directory
                .height
                .filter(|_| directory.has_names == with_names && !has_new_keys),
        };
        let changes = self.call(request, |api, it| api.directory(it)).await?;
        (directory.has_names, directory.height) = (with_names, changes.height);
        directory.lacks_keys.take_if(|_| changes.replaced.is_none());
        if changes.lacks_keys {
            directory.lacks_keys = Some(keyring);
        }
        People::update(&mut directory.people, changes);
        self.app.directories.weigh(&shared, directory.people.size());
        Ok(Arc::clone(&directory.people))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn owner(key: u8) -> Owner {
        Owner {
            key: [key; 32],
            roles: Vec::new(),
            sites: Vec::new(),
            site_id: SiteId::NONE,
            with_memberships: true,
            is_unsealed: true,
        }
    }

    #[tokio::test]
    async fn sealing_the_vault_forgets_what_was_decrypted() {
        let (all, (vault, state)) = (Directories::default(), watch::channel(Some(Arc::default())));
        let directory = Arc::downgrade(&all.of(owner(1), Some(state)));
        vault.send_replace(Some(Arc::default()));
        tokio::task::yield_now().await;
        assert!(directory.upgrade().is_some(), "new keys change nothing");
        vault.send_replace(None);
        tokio::task::yield_now().await;
        assert!(directory.upgrade().is_none());
    }

    #[tokio::test]
    async fn the_directories_that_were_used_longest_ago_make_room() {
        let all = Directories::default();
        let kept = |key, size| {
            all.weigh(&all.of(owner(key), None), size);
            Vec::from_iter(all.lock().iter().map(|slot| slot.owner.key[0]))
        };
        for key in [1, 2, 1] {
            kept(key, PEOPLE_MAX / 2);
        }
        assert_eq!(kept(3, 1), [1, 3]);
        assert_eq!(kept(4, 2 * PEOPLE_MAX), [4]);
    }
}
