//! The final height, repeated on the bus.

use std::{sync::Arc, time::Duration};

use dctrl_api::Progress;
use dctrl_ledger::query;
use dctrl_net::bus::Bus;
use dctrl_store::Store;
use tokio::sync::watch;

/// How soon the bus says a new final height, so that a subscriber that lost the
/// last frames notices.
const EVERY: Duration = Duration::from_secs(1);

/// How often it repeats one that stays: a hint wakes every subscriber.
const EVERY_MAX: Duration = Duration::from_secs(4);

/// Publishes the final height periodically until the pipeline ends.
pub async fn repeat(bus: Arc<Bus>, store: Store, mut progress: watch::Receiver<Progress>) {
    let mut pause = EVERY;
    loop {
        let announced = progress.borrow_and_update().final_height;
        let roster = dctrl_pipeline::roster_of(&query::roster(&store.snapshot()));
        bus.tip_hint(announced, roster.as_ref());
        let moved = async {
            progress
                .wait_for(|now| now.final_height != announced)
                .await
                .is_ok()
        };
        match tokio::time::timeout(pause, moved).await {
            Err(_) => pause = (2 * pause).min(EVERY_MAX),
            Ok(true) => {
                pause = EVERY;
                tokio::time::sleep(EVERY).await;
            }
            // The pipeline has ended.
            Ok(false) => return,
        }
    }
}
