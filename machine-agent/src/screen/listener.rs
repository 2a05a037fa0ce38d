//! Receives what the screen shows: first a node's current records, then what a quorum has signed.

use std::sync::Arc;
use std::time::{Duration, Instant};

use dctrl_client::follow::{Follower, Position};
use dctrl_client::subscriber::Common;
use dctrl_client::subscriber::frames::{Feed, Update};
use dctrl_client::worker::{Health, IDLE_MAX, Running, StartError, Stop};
use dctrl_proto::v1::MachineId;

use super::screen_state::ScreenState;

/// What happened to the purchase at hand while the agent was away comes within this.
const CATCH_UP_MAX: Duration = Duration::from_secs(30);
/// How long it waits at once.
const CATCH_UP_POLL: Duration = Duration::from_millis(200);

/// Starts to hear.
pub(super) fn start(
    running: &mut Running,
    common: &Common,
    machine_id: &MachineId,
    screen_state: &Arc<ScreenState>,
    health: &Health,
) -> Result<(), StartError> {
    let stop = running.stop_flag();
    let sale = format!("vend.{machine_id}");
    let (slots, machine) = (
        format!("slot.{machine_id}"),
        format!("machine.{machine_id}."),
    );
    let goods = ["product", "price.", "rules", &slots, &machine];
    let all = [goods.as_slice(), &[sale.as_str()]].concat();
    let follower = common.follow(&all, Position::default())?;
    stop.wakes_follower(&follower);
    // Of past sales there may be very many, and none is asked for.
    let record_topics = goods.iter().map(|topic| (*topic).to_owned()).collect();
    let feed = Feed::new(
        record_topics,
        common.rpc(),
        follower,
        health.clone(),
        stop.clone(),
    );
    let (common, screen_state) = (common.clone(), Arc::clone(screen_state));
    // Of the purchase at hand all is heard that happened while the agent was away.
    let missed = screen_state.after();
    let missed = move || common.follow(&[&sale], missed?).ok();
    running.spawn(move || hear(feed, missed, &screen_state, &stop))
}

/// Hears what became of the purchase at hand since it was last shown.
fn catch_up(mut follower: Follower, screen_state: &ScreenState, stop: &Stop) {
    let deadline = Instant::now() + CATCH_UP_MAX;
    while !stop.is_set() && !follower.caught_up() && Instant::now() < deadline {
        match follower.next(CATCH_UP_POLL) {
            Ok(Some(frame)) => screen_state.hear(frame.body, true),
            Ok(None) if follower.forgotten().is_some() => return,
            Ok(None) => {}
            Err(_) => return,
        }
    }
}

/// Hears all. What the feed left out is asked for when it has begun, so that nothing is
/// missed between the two.
fn hear(
    mut feed: Feed,
    missed: impl Fn() -> Option<Follower>,
    screen_state: &ScreenState,
    stop: &Stop,
) {
    let mut begun = false;
    while !stop.is_set() {
        if feed.is_caught_up() && !begun {
            begun = true;
            if let Some(follower) = missed() {
                catch_up(follower, screen_state, stop);
            }
        }
        match feed.next(IDLE_MAX) {
            Ok(Some(Update::Record(body))) => screen_state.hear(body, false),
            Ok(Some(Update::Frame(frame))) => screen_state.hear(frame.body, true),
            Ok(None) => {}
            // The health says why.
            Err(_) => return,
        }
    }
}
