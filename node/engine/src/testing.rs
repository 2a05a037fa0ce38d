//! What the engine's tests share: a federation of one node, and its store.

use dctrl_auth::Identity;
use dctrl_net::zap::{AllowList, Zap};
use dctrl_proto::v1::{DepthRule, Genesis, Member, MemberStatus, Node, Policy, Sats};
use dctrl_store::{Options, Store};
use tempfile::TempDir;

const DESCRIPTOR: &str = include_str!("../../api/tests/api/support/descriptor.txt");

/// A free port on this computer.
pub(crate) const ANY_PORT: &str = "tcp://127.0.0.1:*";

/// A store that holds the genesis.
pub(crate) struct Founded {
    pub(crate) store: Store,
    pub(crate) genesis: Genesis,
    pub(crate) node: Identity,
    pub(crate) operator: Identity,
    _folder: TempDir,
}

pub(crate) fn genesis(nodes: &[Identity], operator: &Identity) -> Genesis {
    let node = |(at, node): (usize, &Identity)| Node {
        name: ["alpha", "bravo", "charlie", "delta"][at].to_owned(),
        key: node.public_key().to_vec(),
        curve_key: node.curve_public().to_vec(),
        gossip_endpoint: format!("tcp://192.0.2.{}:7000", at + 1),
        bus_endpoint: format!("tcp://192.0.2.{}:7001", at + 1),
        door_endpoint: format!("tcp://192.0.2.{}:7002", at + 1),
    };
    Genesis {
        name: "test".to_owned(),
        network: "regtest".to_owned(),
        chain_genesis_hash: vec![9; 32],
        descriptor: DESCRIPTOR.trim().to_owned(),
        nodes: (0..).zip(nodes).map(node).collect(),
        members: vec![Member {
            id: "olga".into(),
            name: "Olga".to_owned(),
            key: operator.public_key().to_vec(),
            roles: vec!["operator".to_owned()],
            status: MemberStatus::Active.into(),
            keys: Vec::new(),
        }],
        policy: Some(Policy {
            quote_ms: 600_000,
            order_ms: 30_000,
            heartbeat_ms_max: 120_000,
            price_age_ms_max: 60_000,
            depths: vec![DepthRule {
                sats_max: Sats(1_000_000),
                confirmations: 1,
            }],
            final_depth: 6,
            ..Policy::default()
        }),
        rules: dctrl_proto::protocol_version::NEWEST,
        ..Genesis::default()
    }
}

pub(crate) fn founded() -> Founded {
    let [node, operator] = [(); 2].map(|()| Identity::generate().unwrap());
    let genesis = genesis(std::slice::from_ref(&node), &operator);
    let folder = tempfile::tempdir().unwrap();
    let store = Store::open(folder.path(), &Options::default()).unwrap();
    let mut batch = store.begin();
    batch
        .state(&dctrl_ledger::genesis(&genesis).unwrap().changes)
        .executed(0);
    store.commit(batch).unwrap();
    Founded {
        store,
        genesis,
        node,
        operator,
        _folder: folder,
    }
}

/// An authenticator that lets nobody in yet.
pub(crate) fn zap() -> Zap {
    Zap::start(&zmq::Context::new(), AllowList::new()).unwrap()
}
