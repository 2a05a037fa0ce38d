//! The chain of rosters that the command line has once believed, and its file.
//!
//! A member that was removed must not be believed again after a restart, so
//! what was learned is kept next to the genesis. If the folder cannot be
//! written the run goes on with what it has learned, and says so.

use std::{
    fs, io,
    path::{Path, PathBuf},
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use dctrl_consensus::{
    Certificate, ClusterId, Digest, PublicKey, Roster, RosterChain, RosterChainError, RosterStep,
};
use dctrl_host::files::Replacement;
use dctrl_proto::v1::{GetRosterChain, ListNodesRequest};

use crate::{
    failure::Failure,
    nodes::{Client, Nodes, QUERY_TIMEOUT},
};

/// Longest file that is read, bytes.
const FILE_BYTES_MAX: u64 = 32 * 1024 * 1024;

/// Two runs may learn at once.
const REPLACEMENT: Replacement = Replacement {
    shared: true,
    ..Replacement::new([
        "cli.rosters.half_written",
        "cli.rosters.written",
        "cli.rosters.synced",
        "cli.rosters.named",
    ])
};

/// A chain of rosters and where it is kept. Clones share it.
#[derive(Clone, Debug)]
pub(crate) struct Rosters {
    chain: Arc<Mutex<RosterChain>>,
    file: Option<PathBuf>,
}

impl Rosters {
    /// The chain that `file` keeps, or one that begins with `genesis`.
    ///
    /// # Errors
    /// If the file is damaged or of another federation: whoever deletes it
    /// trusts the genesis again.
    pub(crate) fn open(
        cluster: ClusterId,
        genesis: &Roster,
        pinned: Vec<Digest>,
        file: Option<&Path>,
    ) -> Result<Self, Failure> {
        let known = file.map(read).transpose()?.flatten();
        let chain = match (known, file) {
            (Some(chain), Some(file)) => {
                let first = chain.roster(0);
                if chain.cluster() != cluster || first.is_some_and(|first| first != genesis) {
                    return Err(wrong(file, "is of another federation"));
                }
                chain
            }
            _ => RosterChain::new(cluster, genesis.clone()),
        };
        Ok(Self {
            chain: Arc::new(Mutex::new(chain.pinning(pinned))),
            file: file.map(Path::to_owned),
        })
    }

    /// Checks a certificate; returns the size of the roster that signed it.
    ///
    /// # Errors
    /// As [`RosterChain::verify`].
    pub(crate) fn verify(&self, certificate: &Certificate) -> Result<usize, RosterChainError> {
        self.lock().verify(certificate).map(Roster::len)
    }

    pub(crate) fn knows(&self, roster: &Digest) -> bool {
        self.lock().knows(roster)
    }

    /// Asks the nodes for the steps to a roster, one after the other until one
    /// of them has led to it. If none does, the roster stays unknown.
    pub(crate) async fn learn(&self, nodes: &Nodes, roster: Digest) {
        for (url, client) in nodes.iter() {
            if self.knows(&roster) {
                return;
            }
            if let Err(reason) = self.ask(client).await {
                eprintln!("{url}: no changes of membership: {reason}");
            }
        }
    }

    /// Takes the steps of all nodes that answer.
    pub(crate) async fn refresh(&self, nodes: &Nodes) {
        for (_, client) in nodes.iter() {
            // One that does not answer is named by whoever asks it next.
            let _ = self.ask(client).await;
        }
    }

    /// Takes all steps that a node shows.
    async fn ask(&self, mut client: Client) -> Result<(), String> {
        loop {
            let after_number = self.lock().ask_after();
            let asked = client.roster_chain(GetRosterChain { after_number });
            let answer = tokio::time::timeout(QUERY_TIMEOUT, asked).await;
            let answer = answer.map_err(|_| "no answer in time".to_owned())?;
            let answer = answer.map_err(|status| status.message().to_owned())?;
            let chain = answer.into_inner();
            if !self.take(&chain.steps)? || !chain.more {
                self.note_standbys(client).await;
                return Ok(());
            }
        }
    }

    fn standbys_file(&self) -> Option<PathBuf> {
        Some(self.file.as_ref()?.with_added_extension("standbys"))
    }

    fn standbys(&self) -> Vec<PublicKey> {
        let bytes = self
            .standbys_file()
            .and_then(|file| fs::read(file).ok())
            .unwrap_or_default();
        bytes.as_chunks().0.iter().copied().map(PublicKey).collect()
    }

    /// A roster has only a digest of its standbys. Their keys show later whether one may take over.
    async fn note_standbys(&self, mut client: Client) -> Option<()> {
        let newest = self.lock().newest().clone();
        let file = self
            .standbys_file()
            .filter(|_| newest.has_standbys() && !newest.commits_to(&self.standbys()))?;
        let asked = tokio::time::timeout(
            QUERY_TIMEOUT,
            client.list_nodes(ListNodesRequest::default()),
        );
        let keys =
            dctrl_ledger::replay::standby_keys(&asked.await.ok()?.ok()?.into_inner().roster?);
        let bytes = Vec::from_iter(keys.iter().flat_map(|key| key.0));
        newest
            .commits_to(&keys)
            .then(|| drop(REPLACEMENT.write(&file, &bytes)))
    }

    /// Returns whether any step was new.
    fn take(&self, steps: &[Vec<u8>]) -> Result<bool, String> {
        let (mut chain, standbys, mut has_changed) = (self.lock(), self.standbys(), false);
        let taken = steps.iter().try_for_each(|step| {
            let step = RosterStep::decode(step).map_err(|error| error.to_string())?;
            has_changed |= chain
                .follow(&step, &standbys)
                .map_err(|error| error.to_string())?;
            Ok(())
        });
        if let Some(file) = &self.file
            && has_changed
            && let Err(error) = REPLACEMENT.write(file, &chain.encode())
        {
            eprintln!("{}: cannot be kept: {error}", file.display());
        }
        taken.map(|()| has_changed)
    }

    // Each step is taken whole or not, so a chain is good at any time.
    fn lock(&self) -> MutexGuard<'_, RosterChain> {
        self.chain.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn read(file: &Path) -> Result<Option<RosterChain>, Failure> {
    match fs::metadata(file) {
        Ok(meta) if meta.len() > FILE_BYTES_MAX => return Err(wrong(file, "is too long")),
        Ok(_) => {}
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
        Err(error) => return Err(wrong(file, &error.to_string())),
    }
    let bytes = fs::read(file).map_err(|error| wrong(file, &error.to_string()))?;
    RosterChain::decode(&bytes)
        .map(Some)
        .map_err(|error| wrong(file, &format!("is damaged: {error}")))
}

fn wrong(file: &Path, what: &str) -> Failure {
    Failure::usage("config.rosters", format!("{} {what}", file.display()))
}
