//! The state machine's part in offline sales, which no order stands behind.

use dctrl_proto::fob::Tap;
use dctrl_proto::v1::{BasketLine, SaleCharge};

use super::{Machine, Pulse, SlotLine, Stage};
use crate::clock::Now;

impl Machine {
    /// Lets heartbeats say when the agent's allowance was issued, or 0 if it has none.
    pub fn has_allowance(&mut self, issued_ms: u64) {
        self.allowance_ms = Some(issued_ms);
    }

    /// The line that moves a slot's goods. A fridge has every slot, and nothing to move.
    pub(super) fn slot_line(&self, slot: &str) -> Option<SlotLine> {
        let none = SlotLine {
            line: 0,
            pulse_ms: 0,
        };
        self.settings
            .slots
            .get(slot)
            .copied()
            .or(self.settings.is_fridge.then_some(none))
    }

    /// The pulse for an offline sale, unless the machine is busy or not ready. A motor moves one unit.
    #[must_use]
    pub fn offline_pulse(&self, now: Now, lines: &[BasketLine], sale_id: &str) -> Option<Pulse> {
        let is_one = matches!(lines, [line] if line.count == 1 && !line.returned);
        let is_spaced = self
            .pulse_end_ms
            .is_none_or(|end| now.boot_ms >= end + self.settings.spacing_ms);
        let is_free =
            matches!(self.durable.stage, Stage::Idle) && self.readiness.is_ok() && is_spaced;
        let slot = &lines.first()?.slot;
        let line = self
            .slot_line(slot)
            .filter(|_| self.settings.is_fridge || (is_one && is_free))?;
        Some(Pulse {
            slot: slot.clone(),
            line: line.line,
            pulse_ms: line.pulse_ms,
            // No order gets this far, so a driver cannot take it for one that it has carried out.
            sequence: u64::from_str_radix(sale_id, 16).unwrap_or_default() >> 1 | 1 << 62,
            incarnation: self.durable.life.as_ref()?.incarnation,
        })
    }

    /// Records that the pulse of an offline sale has ended.
    pub fn pulsed_offline(&mut self, now: Now) {
        self.pulse_end_ms = Some(now.boot_ms);
    }

    /// A fob's consent to a sale of this machine.
    #[must_use]
    pub fn charge(&self, tap: &Tap, sale_id: &str, lines: Vec<BasketLine>) -> SaleCharge {
        tap.charge(
            &self.settings.cluster,
            &self.settings.machine_id,
            sale_id,
            lines,
        )
    }
}
