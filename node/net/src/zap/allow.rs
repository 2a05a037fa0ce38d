//! The keys that may connect, shared by everyone who asks or changes them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError, RwLock, RwLockReadGuard, RwLockWriteGuard};

use dctrl_proto::topic::Grants;

use super::Domain;
use crate::error::NetError;
use crate::limits::ALLOWED_KEYS_MAX;

type Keys = BTreeMap<Domain, BTreeMap<[u8; 32], Grants>>;

/// CURVE public keys by domain. Clones share one list.
#[derive(Clone, Default)]
pub struct AllowList(Arc<Shared>);

#[derive(Default)]
struct Shared {
    keys: RwLock<Keys>,
    revocations: [AtomicU64; Domain::ALL.len()],
    counters: Counters,
    connected: Mutex<BTreeSet<[u8; 32]>>,
}

#[derive(Default)]
pub(super) struct Counters {
    pub(super) unknown_key: AtomicU64,
    pub(super) mechanism: AtomicU64,
    pub(super) malformed: AtomicU64,
}

/// Connections that the authenticator refused, by reason.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RefusedConnections {
    /// The key is not in the list of the socket's domain.
    pub unknown_key: u64,
    /// Not CURVE, or not with a key of 32 bytes.
    pub mechanism: u64,
    /// The ZAP request was malformed.
    pub malformed: u64,
}

impl AllowList {
    /// An empty list: nobody may connect.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Lets `key` connect to `domain`, and see everything there.
    ///
    /// # Errors
    /// If the domain already holds [`ALLOWED_KEYS_MAX`] keys.
    pub fn allow(&self, domain: Domain, key: [u8; 32]) -> Result<(), NetError> {
        let mut keys = self.write();
        let set = keys.entry(domain).or_default();
        if set.len() >= ALLOWED_KEYS_MAX && !set.contains_key(&key) {
            return Err(too_many());
        }
        set.insert(key, Arc::from([String::new()]));
        Ok(())
    }

    /// Takes `key` out of `domain`. Open connections of the key are cut or
    /// ignored by the services within a second.
    pub fn revoke(&self, domain: Domain, key: &[u8; 32]) {
        let removed = self.write().entry(domain).or_default().remove(key);
        if removed.is_some() {
            self.note_revocation(domain);
        }
    }

    fn note_revocation(&self, domain: Domain) {
        self.0.revocations[domain as usize].fetch_add(1, Ordering::SeqCst);
    }

    /// Makes `keys` the whole list of `domain`, with the topics that each may have.
    ///
    /// # Errors
    /// If there are more than [`ALLOWED_KEYS_MAX`]; the list then stays.
    pub fn replace(
        &self,
        domain: Domain,
        keys: BTreeMap<[u8; 32], Grants>,
    ) -> Result<(), NetError> {
        if keys.len() > ALLOWED_KEYS_MAX {
            return Err(too_many());
        }
        let old = self.write().insert(domain, keys.clone());
        let stays = |(key, grants): (&[u8; 32], &Grants)| keys.get(key) == Some(grants);
        if old.is_some_and(|old| !old.iter().all(stays)) {
            self.note_revocation(domain);
        }
        Ok(())
    }

    /// Whether `key` may connect to `domain` now.
    #[must_use]
    pub fn contains(&self, domain: Domain, key: &[u8; 32]) -> bool {
        self.read()
            .get(&domain)
            .is_some_and(|set| set.contains_key(key))
    }

    /// The topics of `domain` that `key` may have now.
    #[must_use]
    pub fn grants(&self, domain: Domain, key: &[u8; 32]) -> Option<Grants> {
        self.read().get(&domain)?.get(key).cloned()
    }

    /// The keys that have connected since the last call.
    #[must_use]
    pub fn take_connected(&self) -> BTreeSet<[u8; 32]> {
        std::mem::take(
            &mut self
                .0
                .connected
                .lock()
                .unwrap_or_else(PoisonError::into_inner),
        )
    }

    pub(super) fn note_connection(&self, key: [u8; 32]) {
        let connected = self.0.connected.lock();
        connected
            .unwrap_or_else(PoisonError::into_inner)
            .insert(key);
    }

    /// Refused connections so far, of all domains.
    #[must_use]
    pub fn refused(&self) -> RefusedConnections {
        let of = |counter: &AtomicU64| counter.load(Ordering::Relaxed);
        RefusedConnections {
            unknown_key: of(&self.0.counters.unknown_key),
            mechanism: of(&self.0.counters.mechanism),
            malformed: of(&self.0.counters.malformed),
        }
    }

    /// Grows whenever a key was taken out of `domain`, or may have other topics.
    pub(crate) fn revocations(&self, domain: Domain) -> u64 {
        self.0.revocations[domain as usize].load(Ordering::SeqCst)
    }

    pub(super) fn counters(&self) -> &Counters {
        &self.0.counters
    }

    // A list that a panicking thread left behind is still whole: every change
    // is one insertion or removal.
    fn read(&self) -> RwLockReadGuard<'_, Keys> {
        self.0.keys.read().unwrap_or_else(PoisonError::into_inner)
    }

    fn write(&self) -> RwLockWriteGuard<'_, Keys> {
        self.0.keys.write().unwrap_or_else(PoisonError::into_inner)
    }
}

pub(super) fn count(counter: &AtomicU64) {
    counter.fetch_add(1, Ordering::Relaxed);
}

fn too_many() -> NetError {
    NetError::TooMany {
        what: "allowed CURVE keys of one domain",
        max: ALLOWED_KEYS_MAX,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_replaced_list_counts_as_revocation_only_when_a_key_or_its_topics_are_gone() {
        let list = AllowList::new();
        let replace = |keys: &[(u8, &str)]| {
            let grants = |topic: &str| Grants::from([topic.to_owned()]);
            let keys = keys.iter().map(|(key, topic)| ([*key; 32], grants(topic)));
            list.replace(Domain::Bus, keys.collect()).unwrap();
        };
        replace(&[(1, "")]);
        replace(&[(1, ""), (2, "price.")]);
        assert_eq!(list.revocations(Domain::Bus), 0);
        replace(&[(1, ""), (2, "vend.")]);
        assert_eq!(list.revocations(Domain::Bus), 1);
        replace(&[(2, "vend.")]);
        assert_eq!(list.revocations(Domain::Bus), 2);
        assert!(!list.contains(Domain::Bus, &[1; 32]));
        assert!(!list.contains(Domain::Gossip, &[2; 32]));
    }

    #[test]
    fn the_list_is_bounded() {
        let list = AllowList::new();
        for number in 0..ALLOWED_KEYS_MAX as u32 {
            let mut key = [0; 32];
            key[..4].copy_from_slice(&number.to_be_bytes());
            list.allow(Domain::Bus, key).unwrap();
        }
        assert!(list.allow(Domain::Bus, [255; 32]).is_err());
        assert!(list.allow(Domain::Bus, [0; 32]).is_ok());
    }
}
