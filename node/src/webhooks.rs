//! Looks after the webhooks that name this node. What is owed stands in the state and the log, so a
//! restart is one more look.

mod turn;

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use dctrl_api::NodeClient;
use dctrl_engine::{admission::wall_clock_ms, stopping};
use dctrl_ledger::query;
use dctrl_proto::position::Cursor;
use dctrl_workers::webhook::Courier;
use tokio::{
    sync::watch,
    task::{JoinHandle, JoinSet},
    time::{sleep, timeout},
};

use turn::Turn;

/// Between two looks.
const PAUSE: Duration = Duration::from_millis(100);

struct Sender {
    client: NodeClient,
    courier: Courier,
    stopped: watch::Receiver<bool>,
}

/// A sender at work.
pub(crate) struct Sending {
    stop: watch::Sender<bool>,
    task: JoinHandle<()>,
}

/// Up to where a webhook, by its site, id and topics, has nothing to send. It is missing while a
/// turn of it goes on.
type Looked = BTreeMap<(String, String, Vec<String>), Option<Cursor>>;

pub(crate) fn start(client: NodeClient, courier: Courier) -> Sending {
    let (stop, stopped) = watch::channel(false);
    let task = tokio::spawn(run(Arc::new(Sender {
        client,
        courier,
        stopped,
    })));
    Sending { stop, task }
}

async fn run(sender: Arc<Sender>) {
    let (mut progress, mut stopped) = (
        sender.client.service.gateway().progress.clone(),
        sender.stopped.clone(),
    );
    let (mut looked, mut turns) = (Looked::new(), JoinSet::new());
    while !*stopped.borrow() {
        while let Some(ended) = turns.try_join_next() {
            looked.extend(ended.ok());
        }
        let end = Cursor::end_of(progress.borrow_and_update().final_height);
        let mut before = std::mem::take(&mut looked);
        let mut is_idle = true;
        for (hook, wait_ms) in sender.client.read(query::webhooks_of).await {
            let name = (hook.site_id.clone(), hook.id.clone(), hook.topics.clone());
            let mut place = before.remove(&name).unwrap_or(Some(hook.cursor()));
            is_idle &= place.is_some_and(|place| place >= end);
            if let Some(after) =
                place.take_if(|place| *place < end && hook.due_ms + wait_ms <= wall_clock_ms())
            {
                let (turn, name) = (
                    Turn {
                        sender: Arc::clone(&sender),
                        after: after.max(hook.cursor()),
                        hook,
                    },
                    name.clone(),
                );
                turns.spawn(async move { (name, Some(turn.run(wait_ms).await)) });
            }
            looked.insert(name, place);
        }
        looked.extend(before.into_iter().filter(|(_, place)| place.is_none()));
        let next = async {
            sleep(PAUSE).await;
            if is_idle && progress.changed().await.is_err() {
                std::future::pending::<()>().await;
            }
        };
        tokio::select! {
            () = next => {}
            changed = stopped.changed() => if changed.is_err() { return },
        }
    }
    while turns.join_next().await.is_some() {}
}

impl Sending {
    /// An event that is on its way gets a moment to be reported, so that no successor sends it again.
    pub(crate) async fn stop(mut self) {
        let _ = self.stop.send(true);
        if timeout(stopping::IN_FLIGHT, &mut self.task).await.is_err() {
            self.task.abort();
        }
    }
}
