//! Limits what a side chain stores per day, since it runs on other operators' nodes too.
//!
//! The counters are in the side chain's own state. It cannot see an upgrade of the main chain, so
//! one that was founded before [`SIDE_CHAIN_LIMITS`] has none.

use dctrl_proto::v1::{MachineId, Refusal, SideChain};
use prost::Message;

use crate::core::keys::text;
use crate::core::money::DAY_MS;
use crate::core::protocol_version::SIDE_CHAIN_LIMITS;
use crate::core::refuse::{ensure, exhausted};
use crate::core::tables;
use crate::{Overlay, StateRead};

const COUNTS: &[u8] = b"count/";
/// A little more than one reading a second.
const MACHINE_READINGS_MAX: u64 = 100_000;
const CHAIN_READINGS_MAX: u64 = 500_000;
/// A node votes once for each machine, and again when its key changes.
const NODE_VOTES_MAX: u64 = 10_000;

#[derive(Clone, Message)]
struct Count {
    /// Days since the Unix epoch.
    #[prost(uint64, tag = "1")]
    day: u64,
    #[prost(uint64, tag = "2")]
    rows: u64,
}

/// The counters that one action adds to, each with its key and its limit.
pub(super) struct DailyQuota(Vec<(Vec<u8>, u64)>);

impl DailyQuota {
    pub(super) fn readings(chain: &SideChain, machine_id: &MachineId) -> Self {
        let own = format!("machine/{machine_id}");
        Self::new(
            chain,
            &[
                (&own, MACHINE_READINGS_MAX),
                ("readings", CHAIN_READINGS_MAX),
            ],
        )
    }

    pub(super) fn votes(chain: &SideChain, node_key: &[u8]) -> Self {
        let own = format!("node/{}", hex::encode(node_key));
        Self::new(chain, &[(&own, NODE_VOTES_MAX)])
    }

    fn new(chain: &SideChain, limits: &[(&str, u64)]) -> Self {
        let limits = limits
            .iter()
            .filter(|_| SIDE_CHAIN_LIMITS.is_in(chain.rules));
        Self(limits.map(|(id, max)| (text(COUNTS, id), *max)).collect())
    }

    /// Checks that no limit is reached yet. The last action of a day may overrun it.
    pub(super) fn require(&self, state: &dyn StateRead, time_ms: u64) -> Result<(), Refusal> {
        let has_room = self
            .0
            .iter()
            .all(|(key, max)| today(state, key, time_ms).rows < *max);
        ensure(has_room, || exhausted(reason!("chain.quota")))
    }

    pub(super) fn count(self, state: &mut Overlay<'_>, time_ms: u64, rows: usize) {
        for (key, _) in self.0 {
            let mut count = today(state, &key, time_ms);
            count.rows += rows as u64;
            state.put(key, count.encode_to_vec());
        }
    }
}

fn today(state: &dyn StateRead, key: &[u8], time_ms: u64) -> Count {
    let day = time_ms / DAY_MS;
    let stored = tables::read(state, key).filter(|it: &Count| it.day == day);
    stored.unwrap_or(Count { day, rows: 0 })
}
