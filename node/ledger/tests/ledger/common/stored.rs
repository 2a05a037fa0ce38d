//! Federations that go on from a stored state, and their switch blocks.

use dctrl_ledger::{Applied, MemoryState, query};
use dctrl_proto::order::NO_RECEIPT;
use dctrl_proto::protocol_version::NEWEST;
use dctrl_proto::v1::Recovery;

use super::{Federation, tape};

impl Federation {
    /// A federation that goes on from a stored state.
    pub(crate) fn from_state(state: MemoryState) -> Self {
        let meta = query::meta(&state);
        let last_receipt = query::machine(&state, &"m1".into())
            .unwrap_or_default()
            .last_receipt_hash;
        Self {
            state,
            cluster: meta.cluster.try_into().unwrap(),
            height: meta.height,
            now_ms: meta.time_ms,
            is_audited: true,
            last: None,
            emitted: Vec::new(),
            receipt_hash: last_receipt.try_into().unwrap_or(NO_RECEIPT),
            log: Vec::new(),
            requests: 1 << 64,
            tape: tape::Tape::default(),
        }
    }

    /// The federation with this name in `tests/released/old-states`, before its switch block.
    pub(crate) fn old(name: &str) -> Self {
        Self::from_state(crate::released::states::OLD.named(name))
    }

    /// The same after a switch to the newest version, and one more block.
    pub(crate) fn switched(name: &str) -> Self {
        let mut all = Self::old(name);
        all.switch_to(NEWEST, None);
        all.block(&[]);
        all
    }

    pub(crate) fn switch_to(&mut self, version: u32, recovery: Option<&Recovery>) -> Applied {
        let transactions = dctrl_ledger::switch::transactions(version, recovery);
        self.raw_block(&Vec::from_iter(transactions.iter().map(Vec::as_slice)))
    }
}
