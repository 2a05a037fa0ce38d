//! A federation of four keys behind one pretended node, and the real program
//! run against it.

#![allow(
    clippy::unwrap_used,
    reason = "this is test code, outside a test module"
)]

pub(crate) mod history;
mod service;

use std::{
    net::SocketAddr,
    path::Path,
    process::Output,
    sync::{Arc, Mutex},
};

use dctrl_auth::Identity;
use dctrl_consensus::{
    ClusterId, Digest, Ed25519Signer, NodeIndex, PublicKey, Roster, RosterMember, RosterStep,
    Signer, Timestamp,
    certificate::{BlockHeader, Certificate, signing_bytes},
    merkle,
};
use dctrl_proto::{
    action::action_id,
    genesis::cluster_id,
    status::to_status,
    v1::{
        BlockApplied, BusBody, BusFrame, FollowRequest, Genesis, GetVendRequest, MerkleProof, Node,
        Receipt, Refusal, RefusalCode, SignedAction, Stage, Status as NodeStatus, SubmitReply,
        SubmitRequest, Vend, VendChanged, VendState, bus_body::Event, dctrl_server, *,
    },
};
use prost::Message;
use tokio_stream::wrappers::{ReceiverStream, TcpListenerStream};
use tonic::{Request, Response, Status};

/// The federation: its genesis and the keys of its nodes.
pub(crate) struct Federation {
    pub(crate) genesis: Genesis,
    signers: Vec<Ed25519Signer>,
    roster: Roster,
}

impl Federation {
    pub(crate) fn new(descriptor: String) -> Self {
        let signers: Vec<_> = (1..=4)
            .map(|seed| Ed25519Signer::from_seed(&[seed; 32]))
            .collect();
        let names = ["alpha", "bravo", "charlie", "delta"];
        let key = |signer: &Ed25519Signer| signer.public_key();
        let nodes = names.iter().zip(&signers).map(|(name, signer)| Node {
            name: (*name).to_owned(),
            key: key(signer).0.to_vec(),
            ..Node::default()
        });
        let genesis = Genesis {
            name: "test".to_owned(),
            network: "regtest".to_owned(),
            descriptor,
            nodes: nodes.collect(),
            ..Genesis::default()
        };
        let members = names
            .iter()
            .zip(&signers)
            .map(|(name, signer)| RosterMember::new((*name).to_owned(), PublicKey(key(signer).0)));
        let roster = Roster::new(0, members.collect()).unwrap();
        Self {
            genesis,
            signers,
            roster,
        }
    }

    /// The federation after its last node was replaced at `height`, and the
    /// step to it, signed by the first `signed` nodes.
    pub(crate) fn changed(&self, height: u64, signed: usize) -> (Self, Vec<u8>) {
        let mut signers: Vec<_> = (1..=4)
            .map(|seed| Ed25519Signer::from_seed(&[seed; 32]))
            .collect();
        signers[3] = Ed25519Signer::from_seed(&[9; 32]);
        let mut members = self.roster.members.clone();
        members[3] = RosterMember::new("echo".to_owned(), signers[3].public_key());
        let roster = Roster::new(self.roster.number + 1, members).unwrap();
        let header = BlockHeader {
            version: 1,
            cluster: ClusterId(Digest(cluster_id(&self.genesis))),
            epoch: 0,
            index: height,
            round: height,
            time: Timestamp(height),
            previous: Digest([0; 32]),
            payload_root: Digest([0; 32]),
            state_digest: Digest([0; 32]),
            outputs_root: Digest([0; 32]),
            roster: self.roster.hash(),
            next_roster: roster.hash(),
        };
        let step = RosterStep {
            certificate: self.sign(header, signed),
            next: roster.clone(),
        };
        let changed = Self {
            genesis: self.genesis.clone(),
            signers,
            roster,
        };
        (changed, step.encode())
    }

    fn sign(&self, header: BlockHeader, signed: usize) -> Certificate {
        let bytes = signing_bytes(&header.hash());
        let signatures = self.signers.iter().zip(0..).take(signed);
        Certificate {
            standby: None,
            header,
            signatures: signatures
                .map(|(one, index)| (NodeIndex(index), one.sign(&bytes)))
                .collect(),
        }
    }

    /// The frames of one block with these events, signed by the first `signed` nodes.
    pub(crate) fn frames(
        &self,
        height: u64,
        events: Vec<(&str, Event)>,
        signed: usize,
    ) -> Vec<BusFrame> {
        let cluster = cluster_id(&self.genesis);
        let block = Event::Block(BlockApplied {
            actions: 1,
            ..BlockApplied::default()
        });
        let bodies: Vec<Vec<u8>> = events
            .into_iter()
            .chain([("block", block)])
            .zip(0..)
            .map(|((topic, event), sub_index)| {
                let body = BusBody {
                    topic: topic.to_owned(),
                    cluster: cluster.to_vec(),
                    height,
                    sub_index,
                    time_ms: 1_750_000_000_000,
                    event: Some(event),
                    ..BusBody::default()
                };
                body.encode_to_vec()
            })
            .collect();
        let header = BlockHeader {
            version: 1,
            cluster: ClusterId(Digest(cluster)),
            epoch: 0,
            index: height,
            round: height * 2,
            time: Timestamp::from_millis(1_750_000_000_000),
            previous: Digest([0; 32]),
            payload_root: Digest([1; 32]),
            state_digest: Digest([2; 32]),
            outputs_root: merkle::root(&bodies),
            roster: self.roster.hash(),
            next_roster: Digest([0; 32]),
        };
        let certificate = self.sign(header, signed).encode();
        let frame = |(index, body): (usize, &Vec<u8>)| BusFrame {
            body: body.clone(),
            proof: Some(MerkleProof {
                leaf_count: u32::try_from(bodies.len()).unwrap(),
                path: merkle::proof(&bodies, index)
                    .iter()
                    .map(|node| node.0.to_vec())
                    .collect(),
            }),
            certificate: certificate.clone(),
        };
        bodies.iter().enumerate().map(frame).collect()
    }
}

/// The height at which everything of the tests happens.
pub(crate) const HEIGHT: u64 = 5;

/// A quote as the ledger would make it.
pub(crate) fn quoted(address: &str) -> Event {
    Event::Vend(VendChanged {
        vend: Some(Vend {
            id: "vend-1".to_owned(),
            machine_id: "m1".into(),
            slot: "A1".to_owned(),
            product_id: "club-mate".to_owned(),
            state: VendState::Reserved.into(),
            price_sats: Sats(1500),
            address: address.to_owned(),
            expires_at_ms: 1_750_000_900_000,
            ..Vend::default()
        }),
    })
}

/// What a node's books hold.
#[derive(Clone, Default)]
pub(crate) struct Books {
    pub(crate) accounts: Vec<Account>,
    pub(crate) journal: Vec<JournalEntry>,
    pub(crate) payments: Vec<Payment>,
    pub(crate) payouts: Vec<Payout>,
}

/// The one row that a request asks for, and the next cursor: a position.
fn page<T: Clone>(rows: &[T], request: Request<ListRequest>) -> (Vec<T>, String) {
    let at: usize = request.into_inner().after.parse().unwrap_or_default();
    let next = at + 1;
    let more = next < rows.len();
    let next = if more {
        next.to_string()
    } else {
        String::new()
    };
    (rows.get(at).cloned().into_iter().collect(), next)
}

/// What the pretended node says.
#[derive(Clone, Default)]
pub(crate) struct Script {
    pub(crate) frames: Vec<BusFrame>,
    /// Changes of membership.
    pub(crate) steps: Vec<Vec<u8>>,
    /// All records that there are.
    pub(crate) records: Vec<BusBody>,
    /// Instead of any answer to Submit.
    pub(crate) refusal: Option<Refusal>,
    /// The present nodes, and proposals.
    pub(crate) nodes: NodeList,
    /// The node's graph.
    pub(crate) dag: DagReply,
    /// The books; lists show one row a page.
    pub(crate) books: Books,
    /// What made the inputs of each payout.
    pub(crate) inputs: Option<PayoutInputs>,
    /// The whole inbox; without any item, the node is unavailable.
    pub(crate) inbox: Vec<InboxItem>,
    /// The node's blocks and state.
    pub(crate) history: history::History,
    /// The token that came with the last action.
    pub(crate) token: Arc<Mutex<String>>,
    /// Every action that was handed in.
    pub(crate) submitted: Arc<Mutex<Vec<SignedAction>>>,
}

/// Serves the script on a free port until the test's process ends.
pub(crate) fn serve(script: Script) -> SocketAddr {
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    listener.set_nonblocking(true).unwrap();
    let address = listener.local_addr().unwrap();
    std::thread::spawn(move || {
        let runtime = tokio::runtime::Builder::new_current_thread()
            .enable_all()
            .build()
            .unwrap();
        runtime.block_on(async {
            let listener = tokio::net::TcpListener::from_std(listener).unwrap();
            tonic::transport::Server::builder()
                .add_service(history_server::HistoryServer::new(script.history.clone()))
                .add_service(dctrl_server::DctrlServer::new(script))
                .serve_with_incoming(TcpListenerStream::new(listener))
                .await
                .unwrap();
        });
    });
    address
}

/// A folder with a genesis, a key and settings for these nodes.
pub(crate) fn folder(genesis: &Genesis, nodes: &[String]) -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    let at = |name: &str| folder.path().join(name);
    std::fs::write(at("genesis.json"), serde_json::to_vec(genesis).unwrap()).unwrap();
    Identity::generate().unwrap().save(&at("me.key")).unwrap();
    let settings = format!("nodes = {nodes:?}\nkey = \"me.key\"\ngenesis = \"genesis.json\"\n");
    std::fs::write(at("dctrl.toml"), settings).unwrap();
    folder
}

/// Runs `dctrl` with the settings in `folder`.
pub(crate) fn dctrl(folder: &Path, arguments: &[&str]) -> Output {
    std::process::Command::new(env!("CARGO_BIN_EXE_dctrl"))
        .env("DCTRL_CONFIG", folder.join("dctrl.toml"))
        .args(arguments)
        .output()
        .unwrap()
}
