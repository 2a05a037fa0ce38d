//! The chain of rosters that a process trusts, and the file that keeps it.
//!
//! Clones share one chain, and what is known of where the present nodes listen ([`NodeEndpoints`]).
//! If it has a file, a step is on disk before it is trusted, so a process never falls back to an
//! earlier roster, whatever nodes show it after a restart.
//!
//! This module fetches nothing. [`Follower`](crate::follow::Follower) asks for steps when a
//! certificate names a roster that the chain does not know.

use std::collections::VecDeque;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use dctrl_consensus::crypto::sha256;
use dctrl_consensus::{
    Certificate, ClusterId, DecodeError, Digest, NodeIndex, PublicKey, RosterChain,
    RosterChainError, RosterStep,
};
use dctrl_host::files::Replacement;
use dctrl_proto::v1::NodeRoster;

use crate::follow::federation::Federation;
use crate::follow::node_endpoints::NodeEndpoints;

/// Longest file that is read, bytes: the longest chain that consensus encodes.
const FILE_BYTES_MAX: u64 = 32 * 1024 * 1024;
/// Longest step, bytes: a certificate and a roster of the most members.
const STEP_BYTES_MAX: usize = 64 * 1024;
const REPLACEMENT: Replacement = Replacement::new([
    "follow.rosters.half_written",
    "follow.rosters.written",
    "follow.rosters.synced",
    "follow.rosters.named",
]);
/// Most steps that one answer may hold.
const STEPS_MAX: usize = 1024;
/// How many certificates are remembered as checked.
const CHECKED_MAX: usize = 1024;

/// Why the file of a chain cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum RostersError {
    /// The file cannot be read or written.
    #[error("{}: {source}", path.display())]
    File {
        /// The file.
        path: PathBuf,
        /// The operating system's error.
        source: io::Error,
    },
    /// The file is damaged. Deleting it resets the trust to the genesis.
    #[error("{} is damaged, restore it from a backup: {source}", path.display())]
    Damaged {
        /// The file.
        path: PathBuf,
        /// What is wrong with it.
        source: DecodeError,
    },
    /// The file belongs to another federation.
    #[error("{} is of another federation", path.display())]
    Foreign {
        /// The file.
        path: PathBuf,
    },
}

/// Why steps were rejected. Any steps accepted before them are kept.
#[derive(Debug, thiserror::Error)]
pub enum StepError {
    /// Too many steps, or one that is too long.
    #[error("the answer is larger than any chain of rosters")]
    TooLarge,
    /// A step is malformed.
    #[error("a step cannot be read: {0}")]
    Malformed(#[from] DecodeError),
    /// A step does not follow.
    #[error("a step is not believed: {0}")]
    Refused(#[from] RosterChainError),
    /// The chain could not be kept.
    #[error(transparent)]
    File(#[from] RostersError),
}

/// A shared chain of rosters. Clones share it.
#[derive(Debug, Clone)]
pub struct Rosters(Arc<Mutex<Inner>>);

#[derive(Debug)]
struct Inner {
    chain: RosterChain,
    file: Option<PathBuf>,
    /// Where the present nodes are, once the federation has announced it.
    node_endpoints: Option<NodeEndpoints>,
    /// Its followers stay with the nodes that they were given.
    is_unmoving: bool,
    /// The height of the earliest recovery that nobody has dealt with yet.
    recovery: Option<u64>,
    /// Digests of the certificates that hold under this chain, with their roster's number. The
    /// newest comes first.
    checked: VecDeque<(Digest, u64)>,
}

impl Rosters {
    /// An in-memory chain that begins with the genesis.
    #[must_use]
    pub fn of(federation: &Federation) -> Self {
        let cluster = ClusterId(Digest(federation.cluster));
        let chain = RosterChain::new(cluster, federation.roster.clone());
        Self::with(chain.pinning(federation.pinned.clone()), None)
    }

    /// The chain that `file` keeps; it begins with the genesis if there is
    /// no file yet.
    ///
    /// # Errors
    /// A file that cannot be read, is damaged or of another federation.
    pub fn open(federation: &Federation, file: &Path) -> Result<Self, RostersError> {
        let cluster = ClusterId(Digest(federation.cluster));
        let chain = match read(file)? {
            None => RosterChain::new(cluster, federation.roster.clone()),
            Some(bytes) => {
                let chain = RosterChain::decode(&bytes).map_err(|source| {
                    let path = file.to_owned();
                    RostersError::Damaged { path, source }
                })?;
                let ours = chain.cluster() == cluster
                    && chain
                        .roster(0)
                        .is_none_or(|first| *first == federation.roster);
                if !ours {
                    let path = file.to_owned();
                    return Err(RostersError::Foreign { path });
                }
                chain
            }
        };
        Ok(Self::with(
            chain.pinning(federation.pinned.clone()),
            Some(file.to_owned()),
        ))
    }

    fn with(chain: RosterChain, file: Option<PathBuf>) -> Self {
        let node_endpoints = file
            .as_ref()
            .and_then(|file| NodeEndpoints::read(&endpoints_file(file)));
        let recovery = file
            .as_ref()
            .and_then(|file| fs::read_to_string(recovery_file(file)).ok()?.parse().ok());
        Self(Arc::new(Mutex::new(Inner {
            chain,
            file,
            node_endpoints,
            is_unmoving: false,
            recovery,
            checked: VecDeque::new(),
        })))
    }

    /// Ignores changes of endpoints. This is for a node's own workers, which always follow that
    /// node.
    #[must_use]
    pub fn unmoving(self) -> Self {
        self.lock().is_unmoving = true;
        self
    }

    /// The height of a recovery block that the chain has passed. Whatever was read from that height
    /// on may have been abandoned. It is reported, even after a restart, until
    /// [`Self::forget_recovery`].
    #[must_use]
    pub fn recovery(&self) -> Option<u64> {
        self.lock().recovery
    }

    /// The recovery has been dealt with.
    ///
    /// # Errors
    /// Its file cannot be removed.
    pub fn forget_recovery(&self) -> Result<(), RostersError> {
        let mut inner = self.lock();
        match inner
            .recovery
            .take()
            .and(inner.file.as_deref())
            .map(recovery_file)
        {
            Some(path) => {
                fs::remove_file(&path).map_err(|source| RostersError::File { path, source })
            }
            None => Ok(()),
        }
    }

    /// Where the present nodes are; `None` before the federation has announced a
    /// change.
    #[must_use]
    pub fn node_endpoints(&self) -> Option<NodeEndpoints> {
        let inner = self.lock();
        inner.node_endpoints.clone().filter(|_| !inner.is_unmoving)
    }

    /// Records the endpoints of a trusted roster, and returns true if it is newer than the known
    /// one. If saving fails, they are still kept in memory.
    pub fn learn(&self, roster: &NodeRoster) -> bool {
        let mut inner = self.lock();
        let known = inner
            .node_endpoints
            .as_ref()
            .map_or(0, |node_endpoints| node_endpoints.number);
        let Some(node_endpoints) =
            NodeEndpoints::of(roster).filter(|node_endpoints| node_endpoints.number > known)
        else {
            return false;
        };
        if let Some(file) = &inner.file
            && let Err(error) = write(&endpoints_file(file), &NodeEndpoints::encode(roster))
        {
            tracing::error!(%error, "the present nodes' endpoints cannot be saved");
        }
        inner.node_endpoints = Some(node_endpoints);
        true
    }

    /// The federation.
    #[must_use]
    pub fn cluster(&self) -> [u8; 32] {
        self.lock().chain.cluster().0.0
    }

    /// The number of the newest roster that is known.
    #[must_use]
    pub fn newest(&self) -> u64 {
        self.lock().chain.newest().number
    }

    /// The hash of the newest roster, and the number after which to ask for steps.
    pub(crate) fn frontier(&self) -> (Digest, u64) {
        let inner = self.lock();
        (inner.chain.newest().hash(), inner.chain.ask_after())
    }

    /// Whether this is the hash of a roster that is not in the chain.
    pub(crate) fn lacks(&self, hash: &[u8]) -> bool {
        hash.try_into()
            .is_ok_and(|hash| !self.lock().chain.knows(&Digest(hash)))
    }

    /// The position of a key in the newest roster that is known.
    #[must_use]
    pub fn index_of(&self, key: &PublicKey) -> Option<NodeIndex> {
        self.lock().chain.newest().index_of(key)
    }

    /// Checks a certificate under the roster that it names; returns that
    /// roster's number. The signatures are checked once for all followers in a process.
    ///
    /// # Errors
    /// See [`RosterChain::verify`].
    pub fn verify(&self, certificate: &Certificate) -> Result<u64, RosterChainError> {
        // It covers the signatures, because a damaged copy of a good certificate is not good.
        let digest = sha256(b"dctrl/follow/checked/1\0", &[&certificate.encode()]);
        let mut inner = self.lock();
        if let Some((_, roster)) = inner.checked.iter().find(|(one, _)| *one == digest) {
            return Ok(*roster);
        }
        let roster = inner.chain.verify(certificate)?.number;
        inner.checked.truncate(CHECKED_MAX - 1);
        inner.checked.push_front((digest, roster));
        Ok(roster)
    }

    #[cfg(test)]
    pub(super) fn checked(&self) -> usize {
        self.lock().checked.len()
    }

    /// Takes encoded steps, oldest first; those that were taken before are
    /// passed over. Returns how many were new.
    ///
    /// # Errors
    /// The first step that cannot be taken; those before it are kept.
    pub fn take(&self, steps: &[Vec<u8>]) -> Result<usize, StepError> {
        self.take_from(None, steps)
    }

    /// Like [`Self::take`], from the node with this name. Only the node that has made a recovery can
    /// have it replace later steps, because others may show one that was abandoned.
    pub(crate) fn take_from(
        &self,
        node: Option<&str>,
        steps: &[Vec<u8>],
    ) -> Result<usize, StepError> {
        if steps.len() > STEPS_MAX || steps.iter().any(|step| step.len() > STEP_BYTES_MAX) {
            return Err(StepError::TooLarge);
        }
        let mut inner = self.lock();
        let mut chain = inner.chain.clone();
        let standbys = inner
            .node_endpoints
            .as_ref()
            .map(|it| it.standbys.clone())
            .unwrap_or_default();
        let (mut count, mut recovery, mut parted) = (0, inner.recovery, None);
        let taken = steps.iter().try_for_each(|step| {
            let step = RosterStep::decode(step)?;
            let is_earlier = step.next.number <= chain.newest().number;
            let is_own = step.next.members.first().map(|it| it.label()) == node;
            if (is_own || !is_earlier) && chain.follow(&step, &standbys)? {
                let header = &step.certificate.header;
                if is_earlier {
                    parted = Some(step.next.number - 1);
                }
                recovery = recovery
                    .into_iter()
                    .chain(header.is_recovery().then_some(header.index))
                    .min();
                count += 1;
            }
            Ok::<(), StepError>(())
        });
        if let Some((known, number)) = inner.node_endpoints.as_mut().zip(parted) {
            known.number = number;
        }
        if count > 0 {
            if let Some(file) = &inner.file {
                if let Some(bytes) = parted
                    .and_then(|number| NodeEndpoints::renumbered(&endpoints_file(file), number))
                {
                    write(&endpoints_file(file), &bytes)?;
                }
                if let Some(height) = recovery.filter(|_| !inner.is_unmoving) {
                    write(&recovery_file(file), height.to_string().as_bytes())?;
                }
                write(file, &chain.encode())?;
            }
            (inner.chain, inner.recovery) = (chain, recovery);
            // Where a roster ends, some of its certificates may be void.
            inner.checked.clear();
        }
        taken?;
        Ok(count)
    }

    // A chain is replaced whole, so one that a panicking thread left is good.
    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Next to the file of the roster chain.
fn endpoints_file(file: &Path) -> PathBuf {
    file.with_extension("places")
}

fn recovery_file(file: &Path) -> PathBuf {
    file.with_extension("recovery")
}

fn read(path: &Path) -> Result<Option<Vec<u8>>, RostersError> {
    let failed = |source| RostersError::File {
        path: path.to_owned(),
        source,
    };
    match fs::metadata(path) {
        Ok(meta) if meta.len() > FILE_BYTES_MAX => Err(RostersError::Damaged {
            path: path.to_owned(),
            source: DecodeError::Trailing(usize::try_from(meta.len()).unwrap_or(usize::MAX)),
        }),
        Ok(_) => fs::read(path).map(Some).map_err(failed),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(failed(error)),
    }
}

/// Replaces the file whole.
fn write(path: &Path, bytes: &[u8]) -> Result<(), RostersError> {
    REPLACEMENT
        .write(path, bytes)
        .map_err(|source| RostersError::File {
            path: path.to_owned(),
            source,
        })
}
