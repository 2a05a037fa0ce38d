//! Which lots are in a slot. Goods go in at the back and leave at the front, so that a sale need
//! not know of lots.

use std::collections::BTreeMap;

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{Lot, MachineId, Slot, SlotLots};

use crate::StateRead;
use crate::core::keys::text;
use crate::core::scope::Scope;
use crate::core::tables;

pub(super) const LOTS: &[u8] = b"lots/";
/// Of one slot.
pub(super) const LOTS_MAX: usize = 16;

/// The front first.
pub(crate) struct Lots(pub(super) Vec<Lot>);

fn key(slot: &Slot) -> Vec<u8> {
    text(LOTS, &format!("{}/{}", slot.machine_id, slot.slot))
}

pub(super) fn is_past(lot: &Lot, today: Day) -> bool {
    Day::parse(&lot.best_before).is_some_and(|day| day < today)
}

impl Lots {
    pub(super) fn of(state: &dyn StateRead, slot: &Slot) -> Self {
        Self::since(tables::read(state, &key(slot)).unwrap_or_default(), slot)
    }

    /// Like [`Self::of`] for the slots of one machine, whose rows are read together.
    pub(super) fn in_machine(
        state: &dyn StateRead,
        id: &MachineId,
    ) -> impl Fn(&Slot) -> Self + use<> {
        let rows = BTreeMap::from_iter(tables::walk(state, &text(LOTS, &format!("{id}/"))));
        move |slot| {
            let row = rows.get_key_value(&key(slot));
            let kept = row.map(|(key, value)| tables::decode(key, value));
            Self::since(kept.unwrap_or_default(), slot)
        }
    }

    /// What came in without a visit has no date.
    fn since(kept: SlotLots, slot: &Slot) -> Self {
        let (mut lots, inside) = (Self(kept.lots), slot.stock + slot.held);
        let units = u32::try_from(slot.received - kept.received)
            .unwrap_or(inside)
            .min(inside);
        lots.add(Lot {
            units,
            ..Lot::default()
        });
        lots.take(lots.units(|_| true).saturating_sub(inside), |_| true);
        lots
    }

    pub(super) fn save(self, scope: &mut Scope<'_>, slot: &Slot) {
        scope.put(
            key(slot),
            &SlotLots {
                lots: self.0,
                received: slot.received,
            },
        );
    }

    pub(super) fn units(&self, is_meant: impl Fn(&Lot) -> bool) -> u32 {
        self.0
            .iter()
            .filter(|lot| is_meant(lot))
            .map(|lot| lot.units)
            .sum()
    }

    pub(super) fn add(&mut self, lot: Lot) {
        match self.0.last_mut() {
            Some(last) if last.name == lot.name && last.best_before == lot.best_before => {
                last.units += lot.units
            }
            _ if lot.units > 0 => self.0.push(lot),
            _ => {}
        }
    }

    /// The front ones, which are then no longer here.
    pub(super) fn take_out(&mut self, units: u32) -> Vec<Lot> {
        let mut left = units;
        let part = |lot: &Lot| {
            let units = lot.units.min(left);
            left -= units;
            (units > 0).then(|| Lot {
                units,
                ..lot.clone()
            })
        };
        let taken = self.0.iter().map_while(part).collect();
        self.take(units, |_| true);
        taken
    }

    /// Takes from the front, and says how many were not there.
    pub(super) fn take(&mut self, mut units: u32, is_meant: impl Fn(&Lot) -> bool) -> u32 {
        for lot in self.0.iter_mut().filter(|lot| is_meant(lot)) {
            let taken = lot.units.min(units);
            lot.units -= taken;
            units -= taken;
        }
        self.0.retain(|lot| lot.units > 0);
        units
    }
}
