//! When the worker changes what runs.

use dctrl_auth::Identity;
use dctrl_client::worker::{self, Running};
use dctrl_proto::v1::{Manifest, MicroVm};
use tokio::sync::mpsc;

use super::*;
use crate::{blobs::digest_of, fixture};

fn addon_worker(hosting: &Arc<Hosting>) -> AddonWorker {
    let gateway = hosting.parts.service.gateway().clone();
    let client = NodeClient::new(gateway, Arc::new(Identity::from_seed(&[3; 32])));
    AddonWorker::new(client, Arc::clone(hosting), vec!["hall".into()])
}

fn micro_vm(revision: u64, kernel: &[u8]) -> [(Addon, Release); 1] {
    let addon = Addon {
        site_id: "hall".into(),
        id: "camera".to_owned(),
        ..Addon::default()
    };
    let machine = MicroVm {
        kernel: digest_of(kernel).to_vec(),
        initrd: digest_of(kernel).to_vec(),
        ..MicroVm::default()
    };
    let release = Release {
        time_ms: revision,
        manifest: Some(Manifest {
            cage: Some(manifest::Cage::MicroVm(machine)),
            memory_mib: 128,
            cpu_percent: 50,
        }),
        ..Release::default()
    };
    [(addon, release)]
}

#[tokio::test]
async fn the_old_release_runs_on_until_the_files_of_the_new_one_are_here() {
    let (_folder, hosting) = fixture::hosting();
    let (shelf, runtimes) = (&hosting.parts.shelf, &hosting.parts.runtimes);
    let revision = || Some(runtimes.conditions().get("hall/camera")?.revision);
    let mut worker = addon_worker(&hosting);
    shelf.put(&digest_of(b"old"), b"old").unwrap();
    worker.reconcile(&micro_vm(1, b"old"));

    let reports = worker.reconcile(&micro_vm(2, b"new"));
    assert_eq!(reports[0].health(), AddonHealth::Unavailable);
    assert_eq!(revision(), Some(1));

    shelf.put(&digest_of(b"new"), b"new").unwrap();
    worker.reconcile(&micro_vm(2, b"new"));
    assert_eq!(revision(), Some(2));
}

/// Sends after each step what the runtimes were asked to run.
struct Watched(AddonWorker, mpsc::UnboundedSender<Option<Vec<Spec>>>);

impl Worker for Watched {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        let next = self.0.step(context);
        let _ = self.1.send(self.0.wanted.clone());
        next
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 1)]
async fn a_node_that_has_not_caught_up_neither_starts_nor_stops_addons() {
    let (_folder, hosting) = fixture::hosting();
    let (step, mut steps) = mpsc::unbounded_channel();
    let mut running = Running::new("addons", worker::Health::default());
    let watched = Watched(addon_worker(&hosting), step);
    let _waker = running.start(watched).unwrap();
    let wanted = steps.recv().await.unwrap();
    running.join();
    assert_eq!(wanted, None);
}
