//! Hosting for unit tests: a node without members, peers, engine or hypervisor.

use std::sync::Arc;

use dctrl_api::{Access, Gateway, LiveStatus, NodeIdentity, Progress, Service, Who};
use dctrl_ledger::audience::Reader;
use dctrl_proto::v1::{CallerReply, Genesis, LedgerMeta, NodeRoster, Refusal, RefusalCode};
use dctrl_store::{Options, Store};
use prost::Message;
use tempfile::TempDir;
use tokio::sync::watch;

use crate::{
    Fetch, Hosting, Parts,
    blobs::Shelf,
    runtimes::{Runtimes, Settings},
};

pub(crate) const NODE: &str = "alpha";
pub(crate) const CLUSTER: [u8; 32] = [7; 32];

/// No other node gives it a file.
pub(crate) fn hosting() -> (TempDir, Arc<Hosting>) {
    hosting_with(Arc::new(|_, _, _| None))
}

pub(crate) fn hosting_with(fetch: Fetch) -> (TempDir, Arc<Hosting>) {
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name);
    std::fs::create_dir(path("store")).unwrap();
    let store = Store::open(&path("store"), &Options::default()).unwrap();
    let settings = Settings {
        firecracker: Some(path("absent")),
        qemu: Some(path("absent")),
        kvm: false,
        ..Settings::default()
    };
    let hosting = Hosting::new(Parts {
        service: Service::new(gateway(store), Access::Public, watch::channel(false).1),
        key: [1; 32],
        shelf: Shelf::open(&path("files")).unwrap(),
        shelf_bytes_max: 1 << 30,
        is_full: Arc::new(|| false),
        fetch,
        runtimes: Runtimes::start(settings, path("addons"), NODE.to_owned()),
    });
    (folder, hosting)
}

/// It orders no action.
fn gateway(store: Store) -> Gateway {
    let rows = [
        (
            b"meta".to_vec(),
            Some(LedgerMeta::default().encode_to_vec()),
        ),
        (
            [&b"roster/"[..], &[0; 8]].concat(),
            Some(NodeRoster::default().encode_to_vec()),
        ),
    ];
    let mut batch = store.begin();
    batch.state(&rows.into());
    store.commit(batch).unwrap();
    Gateway {
        store,
        identity: Arc::new(NodeIdentity {
            url: String::new(),
            key: Vec::new(),
            name: NODE.to_owned(),
            index: 0,
            cluster: CLUSTER,
            genesis: Genesis::default(),
            version: String::new(),
        }),
        submit: Arc::new(|_| Err(alone())),
        waiting: Arc::new(|_| false),
        expire: Arc::new(|_| {}),
        progress: watch::channel(Progress::default()).1,
        live: Arc::new(LiveStatus::default),
        window: Arc::new(|_| Err(alone())),
        transactions: Arc::new(|_| Err(alone())),
        seen: Arc::default(),
        presence: Arc::default(),
        indexes: Arc::default(),
        details: None,
        text_keys: None,
    }
}

fn alone() -> Refusal {
    crate::refused(RefusalCode::Unavailable, "node.unavailable", "It is alone.")
}

/// Somebody without roles.
pub(crate) fn who(reader: Reader, principal: &str) -> Who {
    Who {
        key: None,
        session: String::new(),
        reader,
        caller: CallerReply {
            principal: principal.to_owned(),
            ..CallerReply::default()
        },
    }
}
