//! The handles that the node passes to its API.

use std::{fmt, sync::Arc};

use dctrl_auth::{Identity, seen::Seen, text_cipher::Keyring};
use dctrl_consensus::explain::Window;
use dctrl_proto::v1::{
    ActorLag, Genesis, PayoutOrigin, PeerStatus, Person, PersonalDetails, Refusal, SignedAction,
    Submitted,
};
use dctrl_store::Store;
use tokio::sync::watch;

use crate::Presence;

/// Hands an action to the pipeline, or says at once why not. Called on a
/// blocking thread: it may read the store, but must not wait for consensus.
pub type Submit = Arc<dyn Fn(SignedAction) -> Result<Submitted, Refusal> + Send + Sync>;

/// Whether the action with this id was taken by this node and is not ordered.
pub type Waiting = Arc<dyn Fn(&[u8; 32]) -> bool + Send + Sync>;

/// Requests a block later than this consensus time, which this node's clock has already passed, so
/// that an expiry becomes visible.
pub type Expire = Arc<dyn Fn(u64) + Send + Sync>;

/// Reports what the pipeline is doing at this moment.
pub type Live = Arc<dyn Fn() -> LiveStatus + Send + Sync>;

/// Returns this many of the latest events of the graph. Called on a blocking thread; answers within
/// seconds.
pub type ShowWindow = Arc<dyn Fn(usize) -> Result<Window, Refusal> + Send + Sync>;

/// Gives these transactions, raw, from the node's bitcoin backend, or says that it
/// does not have all of them. Called on a blocking thread, a few at a time.
pub type Transactions = Arc<dyn Fn(&[PayoutOrigin]) -> Result<Vec<Vec<u8>>, Refusal> + Send + Sync>;

/// Decrypts personal data and records who read it. Returns `None` if the node has no key to it.
/// Called on a blocking thread.
pub type Details =
    Arc<dyn Fn(String, Vec<Person>) -> Result<Vec<Option<PersonalDetails>>, Refusal> + Send + Sync>;

/// What a node with a vault encrypts and decrypts personal texts with.
#[derive(Clone)]
pub struct TextKeys {
    /// `None` while the vault is sealed.
    pub keyring: watch::Receiver<Option<Arc<Keyring>>>,
    /// The node's key, which signs for new text keys.
    pub signer: Arc<Identity>,
}

/// The handles through which the API sees its node.
#[derive(Clone)]
pub struct Gateway {
    /// All state is read from its snapshots.
    pub store: Store,
    /// What never changes while the node runs.
    pub identity: Arc<NodeIdentity>,
    /// Submits actions.
    pub submit: Submit,
    /// Tells whether an action was admitted here and is not ordered yet.
    pub waiting: Waiting,
    /// Lets consensus time move on.
    pub expire: Expire,
    /// Raised after a block's batch is durable, and after its certificate is.
    /// When the sender is dropped, waiting calls answer UNAVAILABLE.
    pub progress: watch::Receiver<Progress>,
    /// The pipeline's present condition.
    pub live: Live,
    /// The pipeline's graph.
    pub window: ShowWindow,
    /// The node's bitcoin backend.
    pub transactions: Transactions,
    /// The single-use tokens that have been used, over any transport.
    pub seen: Arc<Seen>,
    /// Who follows an inbox, over whichever transport.
    pub presence: Arc<Presence>,
    /// What makes searches, reports and members' data quick.
    pub indexes: Arc<crate::Indexes>,
    /// The node's vault, if it has one.
    pub details: Option<Details>,
    /// The same vault's keys to personal texts.
    pub text_keys: Option<TextKeys>,
}

impl Gateway {
    /// The keys to personal texts, if the node has an unsealed vault.
    #[must_use]
    pub fn keyring(&self) -> Option<Arc<Keyring>> {
        self.text_keys.as_ref()?.keyring.borrow().clone()
    }
}

impl fmt::Debug for Gateway {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Gateway")
            .field("node", &self.identity.name)
            .field("progress", &*self.progress.borrow())
            .finish_non_exhaustive()
    }
}

/// Who this node is.
#[derive(Clone, Debug)]
pub struct NodeIdentity {
    /// Its name at the start. [`Gateway::node_name`] has the present one.
    pub name: String,
    /// Its public key.
    pub key: Vec<u8>,
    /// Position in the roster.
    pub index: u16,
    /// Identity of the federation.
    pub cluster: [u8; 32],
    /// What all nodes agreed on before the first block.
    pub genesis: Genesis,
    /// Version of the program, for people.
    pub version: String,
    /// Where it serves REST; empty if it has no pages.
    pub url: String,
}

/// How far the node has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// Height of the last block applied and synced here.
    pub applied_height: u64,
    /// Height of the last block with a certificate here.
    pub final_height: u64,
}

/// The pipeline's present condition, for [`Status`](dctrl_proto::v1::Status).
#[derive(Clone, Debug, Default)]
pub struct LiveStatus {
    /// Highest consensus round known here.
    pub round: u64,
    /// Transactions waiting to enter an event.
    pub pool: u32,
    /// Events not yet ordered.
    pub undecided_events: u32,
    /// The other nodes, as this one sees them.
    pub peers: Vec<PeerStatus>,
    /// Alerts that need a person's attention.
    pub alerts: Vec<String>,
    /// The status of each of the node's bitcoin backends, one sentence each.
    pub chain_backends: Vec<String>,
    /// How far each of the node's block followers lags behind.
    pub actors: Vec<ActorLag>,

    /// Whether it votes in the present epoch, from this disk.
    pub has_seat: bool,
    /// The time of its last event.
    pub own_time_ms: u64,
    /// By key: what each peer has said last, whether it votes or not.
    pub contacts: std::collections::BTreeMap<Vec<u8>, PeerStatus>,
    /// The same for the peers that only other nodes hear.
    pub heard_of: std::collections::BTreeMap<Vec<u8>, PeerStatus>,
    /// Whether blocks are made, and whether this node keeps up.
    pub standing: dctrl_consensus::Standing,
    /// Why this node has lost its place for good, if it has.
    pub ousted: Option<Ousted>,
    /// The side chains that do not work here, by name.
    pub side_chains: Vec<(String, SideTrouble)>,
    /// What is wrong with the federation or this server.
    pub incidents: Vec<dctrl_proto::v1::Incident>,
    /// Why no block can be made, in words for anybody.
    pub halt: Option<String>,
    /// The machines whose incidents would reach nobody.
    pub unheard_machines: Vec<String>,
}

/// Why a node no longer takes part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ousted {
    /// A copy of it on another disk has taken its seat.
    ByCopy,
    /// It has left the federation, or was removed or replaced.
    Retired,
}

/// Why a side chain stores nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SideTrouble {
    /// It does not run on this node, for this reason.
    Failed(String),
    /// It makes no blocks, and these of its nodes are not heard.
    Stalled(Vec<String>),
}

impl LiveStatus {
    /// What is known of the peer with this key, first-hand or through other nodes.
    #[must_use]
    pub fn peer(&self, key: &[u8]) -> Option<&PeerStatus> {
        let both = self
            .contacts
            .get(key)
            .into_iter()
            .chain(self.heard_of.get(key));
        both.min_by_key(|peer| peer.last_heard_ms_ago)
    }

    /// Adds to the ledger's view of machines what only the node knows: during a halt none of them
    /// takes orders, and each looks silent although it is not at fault.
    pub fn complete(&self, machines: &mut [dctrl_proto::v1::MachineView]) {
        if let Some(why) = &self.halt {
            for view in machines {
                view.not_sellable.clone_from(why);
            }
        }
    }
}

impl Gateway {
    /// The node's status, with all alerts.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub fn status(&self) -> Result<dctrl_proto::v1::Status, crate::ReadError> {
        crate::status::status(&self.store.snapshot(), &self.identity, (self.live)())
    }

    /// What the roster calls this node now.
    #[must_use]
    pub fn node_name(&self) -> String {
        let roster = dctrl_ledger::query::roster(&self.store.snapshot());
        roster
            .with_key(&self.identity.key)
            .map_or(self.identity.name.as_str(), |own| own.name())
            .to_owned()
    }

    /// Whether the present protocol version has a change.
    #[must_use]
    pub fn has(&self, change: dctrl_proto::protocol_version::Change) -> bool {
        change.is_in(dctrl_ledger::query::meta(&self.store.snapshot()).rules)
    }

    /// The federation's wallets as of now. They are public, like the genesis.
    #[must_use]
    pub fn wallets(&self) -> dctrl_proto::v1::WalletHistory {
        dctrl_ledger::query::wallets(&self.store.snapshot())
    }
}
