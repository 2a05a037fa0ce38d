//! The two threads that talk to the federation.
//!
//! One follows the machine's topics and delivers certified frames, the other
//! submits actions to a node's RPC socket. Both are joined by bounded queues: frames
//! wait for the machine (the bus replays them), actions that find the queue
//! full are dropped (the machine says them again). If a quorum of nodes has
//! forgotten what comes next, the follower goes on behind it, and notifies the machine.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use dctrl_client::follow::{
    FollowError, Follower, FollowerConfig, NodeEndpoint, Position, RpcClient, RpcError, discovery,
};
use dctrl_proto::action::{Payload, Tag, has_tag};
use dctrl_proto::v1::{DoorEntries, MachineHeartbeat};

use crate::agent::Event;
use crate::machine::{LogPosition, Sending};
use crate::screen;

/// How long a node may take to take an action.
const SUBMIT_TIMEOUT: Duration = Duration::from_secs(4);
/// A stop lets a receipt and an acceptance go out for so long. A receipt is said
/// again after the next start anyway.
const FAREWELL: Duration = Duration::from_secs(3);
/// How often the thread checks whether the follower has caught up.
const CATCH_UP_POLL: Duration = Duration::from_millis(50);
/// The same, once it has come: it only serves to record the position.
const AT_REST: Duration = Duration::from_secs(2);

/// By then, the follower has dialled a node that was found.
const SEARCH_PAUSE: Duration = Duration::from_secs(10);

/// What is said if nothing can come any more.
const TOO_FEW: &str = "the nodes that are followed have forgotten what comes next, but are too \
                       few to be believed: name more of them";

/// Connects to the bus and the RPC sockets, to go on behind what the journal has dealt with.
pub(crate) fn connect(
    screen_context: &screen::ScreenContext<'_>,
    after: LogPosition,
) -> Result<(Follower, RpcClient), FollowError> {
    let follower = Follower::start(FollowerConfig {
        context: screen_context.context.clone(),
        federation: screen_context.federation.clone(),
        rosters: screen_context.rosters.clone(),
        nodes: screen_context.nodes.clone(),
        curve_secret: screen_context.identity.curve_secret(),
        topics: vec![format!("machine.{}.", screen_context.config.machine)],
        after: Position {
            height: after.height,
            sub_index: after.sub_index,
        },
    })?;
    Ok((follower, rpc_client(screen_context)))
}

pub(crate) fn rpc_client(screen_context: &screen::ScreenContext<'_>) -> RpcClient {
    let curve_secret = screen_context.identity.curve_secret();
    RpcClient::connect(
        screen_context.context.clone(),
        &screen_context.federation,
        &screen_context.nodes,
        curve_secret,
    )
    .among(screen_context.rosters.clone())
}

/// Starts the thread that looks for silent nodes. It ends when the sender is dropped.
pub(crate) fn searcher(
    screen_context: &screen::ScreenContext<'_>,
) -> SyncSender<Vec<NodeEndpoint>> {
    let (context, secret) = (
        screen_context.context.clone(),
        screen_context.identity.curve_secret(),
    );
    let pair_with = screen_context.config.pair_with.clone().unwrap_or_default();
    let (sender, silent) = sync_channel::<Vec<NodeEndpoint>>(0);
    thread::spawn(move || {
        for nodes in silent {
            let hints = crate::pairing::addresses(&pair_with);
            for node in nodes {
                if let Some(address) = discovery::search(&context, &node, &secret, &hints) {
                    tracing::warn!(node = node.name, %address, "the server has a new address");
                }
            }
            thread::sleep(SEARCH_PAUSE);
        }
    });
    sender
}

/// Starts the thread that shows a door's entries to the nodes with these CURVE keys. It ends when the
/// sender is dropped.
pub(crate) fn entry_shower(
    screen_context: &screen::ScreenContext<'_>,
    events: SyncSender<Event>,
) -> SyncSender<(Vec<Vec<u8>>, DoorEntries)> {
    let (rpc, (sender, waiting)) = (rpc_client(screen_context), sync_channel(4));
    thread::spawn(move || {
        while let Ok(first) = waiting.recv() {
            // Each has all that the one before had.
            let (custodians, entries): (Vec<_>, _) = waiting.try_iter().last().unwrap_or(first);
            let answered = |answer| drop(events.try_send(Event::Explained(answer)));
            if let Err(error) = rpc.show_entries(&custodians, entries, answered) {
                tracing::warn!(%error, "the access log was not shown to a data custodian");
            }
        }
    });
    sender
}

/// Follows the bus until `stop` is set or nobody listens.
pub(crate) fn follow(
    mut follower: Follower,
    searcher: SyncSender<Vec<NodeEndpoint>>,
    events: SyncSender<Event>,
    stop: Arc<AtomicBool>,
) -> JoinHandle<Result<(), FollowError>> {
    thread::spawn(move || {
        let mut reported: Option<Position> = None;
        let mut warned = false;
        while !stop.load(Ordering::Relaxed) {
            let settled = reported == Some(follower.settled());
            let wait = if settled { AT_REST } else { CATCH_UP_POLL };
            if let Some(frame) = follower.next(wait)? {
                if events.send(Event::Frame(Box::new(frame))).is_err() {
                    break;
                }
                continue;
            }
            let silent = follower.silent_nodes();
            if !silent.is_empty() {
                // This fails while the last search is still going on.
                drop(searcher.try_send(silent));
            }
            match follower.forgotten() {
                Some(forgotten) if forgotten.by_quorum => {
                    follower.skip_to(forgotten.go_on);
                    if events.send(Event::Skipped(forgotten.go_on)).is_err() {
                        break;
                    }
                    reported = None;
                    continue;
                }
                Some(forgotten) if !warned => {
                    warned = true;
                    let height = forgotten.height;
                    tracing::error!(height, "{TOO_FEW}");
                }
                _ => {}
            }
            let settled = follower.settled();
            if follower.caught_up() && reported != Some(settled) {
                reported = Some(settled);
                if events.send(Event::CaughtUp(settled)).is_err() {
                    break;
                }
            }
        }
        Ok(())
    })
}

/// Where a heartbeat is submitted after it was sent as a sign of life.
#[derive(Debug, PartialEq, Eq)]
enum Route {
    Nowhere,
    SameNode,
    NextNode,
}

#[derive(Default)]
struct Heartbeats {
    was_submitted: bool,
}

impl Heartbeats {
    /// If the one before had to be submitted too, its node may not have passed it on.
    fn next(&mut self, is_noted: bool) -> Route {
        match (
            is_noted,
            std::mem::replace(&mut self.was_submitted, !is_noted),
        ) {
            (true, _) => Route::Nowhere,
            (false, false) => Route::SameNode,
            (false, true) => Route::NextNode,
        }
    }
}

/// Submits actions to an RPC socket until nobody can send any more. Behind a stop only
/// the goodbye and what the last vend had to say go out, and not for long.
pub(crate) fn submit(
    rpc: RpcClient,
    actions: Receiver<Sending>,
    events: SyncSender<Event>,
    stop: Arc<AtomicBool>,
) -> JoinHandle<()> {
    thread::spawn(move || {
        let (mut farewell, mut heartbeats) = (None, Heartbeats::default());
        for sending in actions {
            let mut timeout = SUBMIT_TIMEOUT;
            if stop.load(Ordering::Relaxed) {
                let until = *farewell.get_or_insert_with(|| Instant::now() + FAREWELL);
                timeout = until.saturating_duration_since(Instant::now());
                let is_goodbye =
                    sending.name == MachineHeartbeat::NAME && sending.sign_of_life.is_none();
                if timeout.is_zero() || !(is_goodbye || has_tag(sending.name, Tag::AnswersOrder)) {
                    continue;
                }
            }
            let mut another = sending.another;
            if let Some(beat) = sending.sign_of_life.clone() {
                match heartbeats.next(rpc.sign_of_life(beat).unwrap_or(false)) {
                    Route::Nowhere => continue,
                    Route::SameNode => {}
                    Route::NextNode => another = true,
                }
                drop(events.try_send(Event::Submitted));
            }
            if another {
                rpc.prefer_next();
            }
            hand_in(&rpc, &sending, &events, timeout);
        }
    })
}

/// A refusal is one node's word, and one that is behind the others does not know
/// the order yet that is answered: each node is asked then until one takes it. With
/// anything else the next node is asked the next time.
fn hand_in(rpc: &RpcClient, sending: &Sending, events: &SyncSender<Event>, timeout: Duration) {
    let name = sending.name;
    let deadline = Instant::now() + timeout;
    let nodes = if has_tag(name, Tag::AnswersOrder) {
        // If there is no node, the RPC client reports that.
        rpc.nodes().max(1)
    } else {
        1
    };
    for _ in 0..nodes {
        let left = deadline.saturating_duration_since(Instant::now());
        match rpc.submit(&sending.action, left) {
            Ok(submitted) => {
                let refusal = submitted.receipt.and_then(|receipt| receipt.refusal);
                if let Some(refusal) = refusal {
                    tracing::warn!(name, %refusal, "the federation refused an action");
                } else {
                    tracing::debug!(name, "a node took an action");
                }
                return;
            }
            Err(RpcError::Refused(refusal)) => {
                tracing::warn!(name, %refusal, "a node refused an action");
                if refusal.rule == "door.key" && rpc.is_refused_everywhere() {
                    drop(events.try_send(Event::Refused));
                }
                if refusal.rule == "action.expired"
                    && let Some(time_ms) = rpc.clock_ms(left)
                {
                    drop(events.try_send(Event::NodeClock(time_ms)));
                }
                rpc.prefer_next();
            }
            Err(error) => {
                tracing::warn!(name, %error, "an action was not handed in");
                return;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{Heartbeats, Route::*};

    #[test]
    fn a_node_that_drops_heartbeats_is_left_and_one_that_orders_them_is_kept() {
        let mut heartbeats = Heartbeats::default();
        let routes =
            [false, false, false, true, false, true].map(|is_noted| heartbeats.next(is_noted));
        assert_eq!(
            routes,
            [SameNode, NextNode, NextNode, Nowhere, SameNode, Nowhere]
        );
    }
}
