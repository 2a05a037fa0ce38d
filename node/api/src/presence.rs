//! Tracks who follows an inbox at this node, in memory only.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use tokio::sync::Semaphore;
use tonic::Status;

use crate::{
    limits::{INBOX_READS_MAX, INBOXES_EACH_MAX, INBOXES_MAX},
    refusal,
};

/// The open inboxes of all transports.
pub struct Presence {
    /// How many each principal has.
    open: Mutex<BTreeMap<String, usize>>,
    pub(crate) reads: Arc<Semaphore>,
}

/// One of them, until this is dropped.
pub(crate) struct Attendance(Arc<Presence>, String);

impl Default for Presence {
    fn default() -> Self {
        Self {
            open: Mutex::default(),
            reads: Arc::new(Semaphore::new(INBOX_READS_MAX)),
        }
    }
}

impl Presence {
    pub(crate) fn enter(self: &Arc<Self>, principal: &str) -> Result<Attendance, Status> {
        let mut open = self.lock();
        let own = open.get(principal).copied().unwrap_or_default();
        if own >= INBOXES_EACH_MAX || open.values().sum::<usize>() >= INBOXES_MAX {
            let message = format!(
                "A node has room for {INBOXES_MAX} open inboxes, {INBOXES_EACH_MAX} of each reader; end one, or ask another node."
            );
            return Err(refusal::exhausted("inbox.streams", message));
        }
        open.insert(principal.to_owned(), own + 1);
        Ok(Attendance(Arc::clone(self), principal.to_owned()))
    }

    /// By their ids.
    pub(crate) fn members(&self) -> Vec<String> {
        self.lock()
            .keys()
            .filter_map(|one| one.strip_prefix("member/"))
            .map(str::to_owned)
            .collect()
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<String, usize>> {
        self.open.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Attendance {
    fn drop(&mut self) {
        let mut open = self.0.lock();
        if let Some(own) = open.get_mut(&self.1) {
            *own -= 1;
            if *own == 0 {
                open.remove(&self.1);
            }
        }
    }
}
