//! While a machine is offline, a fob's purchases there stay within one allowance together.

use std::collections::BTreeMap;

use dctrl_ledger::{MemoryState, query};
use dctrl_proto::action::Payload;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{MachineId, MachineReport};
use prost::Message;

use super::{Block, violation};
use crate::insiders::Violation;

/// By machine and fob: what its member has been charged since a list was sent or a sale was undone.
#[derive(Clone, Default)]
pub(super) struct Offline(BTreeMap<(MachineId, Vec<u8>), i64>);

impl Offline {
    pub(super) fn check(&mut self, block: &Block<'_>, state: &MemoryState) -> Option<Violation> {
        let starts_afresh = |event: &Event| match event {
            Event::Sale(sale) => sale.undone,
            other => matches!(other, Event::Allowance(_)),
        };
        if block.events().any(starts_afresh) {
            self.0.clear();
        }
        let act = block
            .acts
            .first()
            .filter(|act| act.action.name == MachineReport::NAME)?;
        let report = MachineReport::decode(act.encoded.as_slice()).ok()?;
        let entry = block.events().find_map(|event| match event {
            Event::SiteEntry(it) if it.change() < 0 && !it.member_id.is_empty() => Some(it),
            _ => None,
        })?;
        let spent = self
            .0
            .entry((report.machine_id, report.sale?.fob_id))
            .or_default();
        *spent -= entry.change();
        let terms = query::account_terms(state, &entry.site_id).unwrap_or_default();
        (*spent > terms.offline_allowance.cast_signed()).then(|| {
            violation(
                "a fob spends more than its offline allowance",
                spent.to_string(),
            )
        })
    }
}
