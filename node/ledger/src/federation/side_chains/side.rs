//! The ledger of a side chain: which machines speak there, and what they have read.
//!
//! It cannot see the main chain, so its nodes tell it the machines' keys. Taking the same readings
//! twice changes nothing.

use std::collections::BTreeMap;

use dctrl_proto::action::signing_bytes;
use dctrl_proto::side::{KEPT_MS, LIFE_MS, MACHINE, READINGS, READINGS_MAX};
use dctrl_proto::v1::{
    ActionBody, KeptReading, MachineId, Readings, Refusal, SideChain, SideMachine, SideReading,
    SignedAction,
};
use prost::Message;

use super::quota::DailyQuota;
use crate::core::keys::text;
use crate::core::protocol_version::{SIDE_CHAIN_LIMITS, SILENT_MACHINES};
use crate::core::refuse::{denied, ensure, invalid, precond, unauth};
use crate::core::votes::Federation;
use crate::core::{budget, digest, ids, signatures, tables};
use crate::identity::nodes;
use crate::{Applied, BlockInput, Overlay, StateRead};

const VOTES: &[u8] = b"vote/";
const ROWS: &[u8] = b"reading/";
/// The key behind which the next machine's readings begin, whose turn it is to lose its old ones.
const TURN: &[u8] = b"turn";

/// What one node has said last of a machine's key.
#[derive(Clone, Message)]
struct Vote {
    #[prost(bytes = "vec", tag = "1")]
    key: Vec<u8>,
    /// Tells a vote that is ordered again from a newer one.
    #[prost(uint64, tag = "2")]
    expires_at_ms: u64,
}

enum Said {
    Machine(Vec<u8>, Vote),
    Readings(Readings),
}

fn votes_of(machine_id: &MachineId) -> Vec<u8> {
    text(VOTES, &format!("{machine_id}/"))
}

fn rows_of(machine_id: &MachineId) -> Vec<u8> {
    text(ROWS, &format!("{machine_id}/"))
}

/// The newest stands first.
fn row(machine_id: &MachineId, time_ms: u64, sensor: &str) -> Vec<u8> {
    [
        &rows_of(machine_id),
        &(!time_ms).to_be_bytes()[..],
        sensor.as_bytes(),
    ]
    .concat()
}

fn check_reading(reading: &SideReading, time_ms: u64) -> Result<(), Refusal> {
    ids::id("readings.sensor", &reading.sensor)?;
    ids::text("readings.words", &reading.words)?;
    ensure(reading.time_ms <= time_ms + LIFE_MS, || {
        invalid("readings.time_ms", reason!("chain.time"))
    })
}

fn read(
    chain: &SideChain,
    state: &dyn StateRead,
    time_ms: u64,
    signed: &SignedAction,
) -> Result<Said, Refusal> {
    let unfit = || invalid("signed.body", reason!("chain.body"));
    let body = ActionBody::decode(signed.body.as_slice()).map_err(|_| unfit())?;
    let is_genuine = body.cluster == chain.id
        && signatures::holds(&signed.key, &signing_bytes(&signed.body), &signed.signature);
    ensure(is_genuine, || {
        unauth(reason!("action.signature/side_chain"))
    })?;
    ensure(
        (time_ms..=time_ms + 2 * LIFE_MS).contains(&body.expires_at_ms),
        || precond(reason!("action.expired/clock")),
    )?;
    if body.name == MACHINE {
        let SideMachine { machine_id, key } =
            SideMachine::decode(body.payload.as_slice()).map_err(|_| unfit())?;
        ids::id("machine_id", &machine_id)?;
        nodes::position(&chain.nodes, &signed.key)?;
        let at = [votes_of(&machine_id), signed.key.clone()].concat();
        let is_newer = tables::read(state, &at)
            .is_none_or(|last: Vote| last.expires_at_ms < body.expires_at_ms);
        ensure(is_newer && key.len() <= ids::DIGEST_BYTES, unfit)?;
        DailyQuota::votes(chain, &signed.key).require(state, time_ms)?;
        let expires_at_ms = body.expires_at_ms;
        return Ok(Said::Machine(at, Vote { key, expires_at_ms }));
    }
    let said = Readings::decode(body.payload.as_slice()).map_err(|_| unfit())?;
    ensure(
        body.name == READINGS && (1..=READINGS_MAX).contains(&said.readings.len()),
        unfit,
    )?;
    ids::id("machine_id", &said.machine_id)?;
    said.readings
        .iter()
        .try_for_each(|one| check_reading(one, time_ms))?;
    let votes = tables::rows(state, &votes_of(&said.machine_id))
        .filter(|one: &Vote| one.key == signed.key)
        .count();
    let needed = Federation::of(chain.nodes.iter().map(|one| one.seat).collect()).one_honest();
    ensure(votes >= needed, || denied(reason!("chain.machine/key")))?;
    let is_new = |one| is_news(state, &said.machine_id, one, time_ms);
    if said.readings.iter().any(is_new) {
        DailyQuota::readings(chain, &said.machine_id).require(state, time_ms)?;
    }
    Ok(Said::Readings(said))
}

/// Whether a machine's signed readings are already in the state.
///
/// # Errors
/// The reason why they would be refused at `now_ms`.
pub fn has(
    chain: &SideChain,
    state: &dyn StateRead,
    now_ms: u64,
    signed: &SignedAction,
) -> Result<bool, Refusal> {
    let Said::Readings(said) = read(chain, state, now_ms, signed)? else {
        return Err(denied(reason!("chain.machine/not_a_reading")));
    };
    Ok(said
        .readings
        .iter()
        .all(|one| !is_news(state, &said.machine_id, one, now_ms)))
}

fn is_news(
    state: &dyn StateRead,
    machine_id: &MachineId,
    reading: &SideReading,
    time_ms: u64,
) -> bool {
    reading.time_ms + KEPT_MS > time_ms
        && state
            .get(&row(machine_id, reading.time_ms, &reading.sensor))
            .is_none()
}

/// Applies one block. Each output is an encoded [`Readings`].
#[must_use]
pub fn apply(chain: &SideChain, state: &dyn StateRead, block: &BlockInput<'_>) -> Applied {
    let (mut state, mut outputs) = (Overlay::new(state), Vec::new());
    // Machines and nodes submit again what a block has left out.
    let examined = if SIDE_CHAIN_LIMITS.is_in(chain.rules) {
        budget::examined(block.transactions)
    } else {
        block.transactions.len()
    };
    for signed in block.transactions[..examined]
        .iter()
        .filter_map(|bytes| SignedAction::decode(*bytes).ok())
    {
        match read(chain, &state, block.time_ms, &signed) {
            Ok(Said::Machine(at, vote)) => {
                state.put(at, vote.encode_to_vec());
                DailyQuota::votes(chain, &signed.key).count(&mut state, block.time_ms, 1);
            }
            Ok(Said::Readings(said)) => {
                let sub_index = u32::try_from(outputs.len()).expect("a block has few outputs");
                outputs.extend(keep(chain, &mut state, said, block, sub_index));
            }
            Err(_) => {}
        }
    }
    let (changes, state_digest) = digest::close(state);
    Applied {
        changes,
        outputs,
        receipts: Vec::new(),
        deferred: Vec::new(),
        work: 0,
        underdeclared: Vec::new(),
        next_roster: None,
        state_digest,
        next_deadline_ms: None,
    }
}

/// Keeps what is new, which is returned as an output, and forgets some more that are old.
fn keep(
    chain: &SideChain,
    state: &mut Overlay<'_>,
    mut said: Readings,
    block: &BlockInput<'_>,
    sub_index: u32,
) -> Option<Vec<u8>> {
    let id = &said.machine_id;
    said.readings.retain(|one| {
        let is_new = is_news(state, id, one, block.time_ms);
        if is_new {
            let kept = KeptReading {
                reading: Some(one.clone()),
                height: block.height,
                sub_index,
            };
            state.put(row(id, one.time_ms, &one.sensor), kept.encode_to_vec());
        }
        is_new
    });
    if !said.readings.is_empty() {
        DailyQuota::readings(chain, id).count(state, block.time_ms, said.readings.len());
    }
    let count = 2 * said.readings.len();
    forget(state, id, block.time_ms, count);
    if SILENT_MACHINES.is_in(chain.rules) && count > 0 {
        forget_in_turn(state, block.time_ms, count);
    }
    (!said.readings.is_empty()).then(|| said.encode_to_vec())
}

/// Deletes up to `count` of a machine's old readings, and returns whether that was the last of them.
fn forget(state: &mut Overlay<'_>, id: &MachineId, time_ms: u64, count: usize) -> bool {
    let oldest = row(id, time_ms.saturating_sub(KEPT_MS), "");
    let old = state.scan(&rows_of(id), Some(&oldest), count);
    let is_done = old.len() < count;
    for (key, _) in old {
        state.delete(key);
    }
    is_done
}

/// Does that for one machine after another, since some may have gone silent.
fn forget_in_turn(state: &mut Overlay<'_>, time_ms: u64, count: usize) {
    let Some((key, _)) = state.scan(ROWS, state.get(TURN).as_deref(), 1).pop() else {
        return state.delete(TURN.to_vec());
    };
    let id = key[ROWS.len()..].split(|byte| *byte == b'/').next();
    let id = MachineId::from(String::from_utf8_lossy(id.unwrap_or_default()).into_owned());
    if forget(state, &id, time_ms, count) {
        state.put(TURN.to_vec(), row(&id, 0, ""));
    }
}

/// The votes that a node still has to submit for the side chain to list exactly these machines.
#[must_use]
pub fn unsaid(
    state: &dyn StateRead,
    node_key: &[u8],
    machines: &BTreeMap<MachineId, Vec<u8>>,
) -> Vec<SideMachine> {
    let own = tables::walk(state, VOTES).filter_map(|(at, value)| {
        let id = at[VOTES.len()..]
            .strip_suffix(node_key)?
            .strip_suffix(b"/")?;
        Some((
            MachineId::from(String::from_utf8_lossy(id).into_owned()),
            tables::decode::<Vote>(&at, &value).key,
        ))
    });
    let said: BTreeMap<MachineId, Vec<u8>> = own.filter(|(_, key)| !key.is_empty()).collect();
    let gone = said.keys().filter(|id| !machines.contains_key(*id));
    let news = machines
        .keys()
        .filter(|id| said.get(*id) != machines.get(*id));
    let vote = |id: &MachineId| SideMachine {
        machine_id: id.clone(),
        key: machines.get(id).cloned().unwrap_or_default(),
    };
    gone.chain(news).map(vote).collect()
}

/// A machine's readings before `before_ms`, newest first. Pass 0 for the latest.
#[must_use]
pub fn readings(
    state: &dyn StateRead,
    machine_id: &MachineId,
    before_ms: u64,
    limit: usize,
) -> Vec<KeptReading> {
    let after = before_ms
        .checked_sub(1)
        .map(|time_ms| row(machine_id, time_ms, ""));
    let rows = state.scan(&rows_of(machine_id), after.as_deref(), limit);
    rows.iter()
        .map(|(key, value)| tables::decode(key, value))
        .collect()
}
