//! Bytes that this node lacks, from the others: one file at a time.

use std::{
    collections::BTreeMap,
    sync::Arc,
    time::{Duration, Instant},
};

use crate::blobs::Digest;
use dctrl_proto::v1::{Refusal, RefusalCode, SiteFile};
use tokio::sync::oneshot;

use crate::{Hosting, disk, refused};

/// After the first failure; it doubles.
const PAUSE_MIN: Duration = Duration::from_secs(5);
const PAUSE_MAX: Duration = Duration::from_secs(3_600);
const FAILURES_MAX: usize = 100_000;

/// By digest and size: when it failed last, and how long nobody is asked again. A record can name
/// bytes that there never were.
pub(crate) type Failures = BTreeMap<(Digest, u64), (Instant, Duration)>;

impl Hosting {
    /// Makes sure that this node has the file's content, fetching it if needed.
    ///
    /// # Errors
    /// UNAVAILABLE where no node gives them, or there is no space.
    pub async fn have(&self, file: &SiteFile) -> Result<Digest, Refusal> {
        let digest: Digest = file.digest.as_slice().try_into().map_err(disk)?;
        // A record that lies about the size would get round the quota.
        let is_here = || self.parts.shelf.size(&digest) == Some(file.bytes);
        if is_here() {
            return Ok(digest);
        }
        let mut failures = Arc::clone(&self.fetching).lock_owned().await;
        if is_here() {
            return Ok(digest);
        }
        let away = refused(
            RefusalCode::Unavailable,
            "file.away",
            format!("No node that answers has the bytes of {}.", file.name),
        );
        let (name, first) = ((digest, file.bytes), file.node.clone());
        let before = failures.get(&name).copied();
        if before.is_some_and(|(at, pause)| at.elapsed() < pause) {
            return Err(away);
        }
        self.require_space(file.bytes).await?;
        let (fetch, shelf, (answer, answered)) = (
            self.parts.fetch.clone(),
            self.parts.shelf.clone(),
            oneshot::channel(),
        );
        // It keeps the lock if whoever asks hangs up, and keeps no node from stopping.
        let work = move || {
            let fetched = fetch(&digest, name.1, &first).ok_or(away);
            failures.remove(&name);
            if fetched.is_err() && failures.len() < FAILURES_MAX {
                failures.insert(
                    name,
                    (
                        Instant::now(),
                        before.map_or(PAUSE_MIN, |(_, pause)| PAUSE_MAX.min(2 * pause)),
                    ),
                );
            }
            let _ = answer.send(fetched.and_then(|bytes| shelf.put(&digest, &bytes).map_err(disk)));
        };
        std::thread::Builder::new().spawn(work).map_err(disk)?;
        answered.await.map_err(disk)?.map(|()| digest)
    }
}

#[cfg(test)]
mod tests;
