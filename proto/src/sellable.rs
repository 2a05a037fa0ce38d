//! Whether a machine or a slot can sell, and why not. The ledger decides by this, and the machine's
//! screen, the pages, the commands and the incidents show it.

use crate::v1::{Machine, Slot, Vend, VendState};

/// Paid vends that wait for one machine before it takes no more purchases. The whole queue is part
/// of every event about the machine.
pub const QUEUE_MAX: usize = 100;

/// An agent that has not accepted its order after this time is taken to be away.
pub const ANSWER_MS: u64 = 5_000;

/// After so many failures in a row, a slot is off sale.
pub const FAILURES_MAX: u32 = 2;

/// Why a machine would not carry out an order now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outage {
    /// An operator has switched it off.
    Disabled,
    /// It has contradicted itself, and needs a reset.
    Quarantined,
    /// Its agent has not reported since it was registered or reset.
    NeverHeard,
    /// Its heartbeats have stopped.
    Silent,
    /// Its agent says why, in the machine's `detail`.
    NotReady,
    /// It has not accepted its last order.
    Unanswered,
    /// Its last order has timed out without a receipt.
    LostReceipt,
}

/// Why a slot does not sell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SlotTrouble {
    /// The machine's agent cannot serve it.
    NoMotor,
    /// It has failed too often.
    Jammed,
    /// It is empty.
    SoldOut,
}

impl Machine {
    /// The first reason why it would not carry out an order. `outstanding` looks up the vend of its
    /// last order, and is called only if nothing else is wrong.
    pub fn outage(
        &self,
        now_ms: u64,
        is_silent: bool,
        outstanding: impl FnOnce() -> Option<Vend>,
    ) -> Option<Outage> {
        let own = [
            (!self.enabled, Outage::Disabled),
            (self.quarantined, Outage::Quarantined),
            (self.heartbeat_at_ms == 0, Outage::NeverHeard),
            (is_silent, Outage::Silent),
            (!self.ready, Outage::NotReady),
        ];
        let own = own.into_iter().find_map(|(is, why)| is.then_some(why));
        own.or_else(|| {
            let vend = outstanding()?;
            match vend.state() {
                VendState::Accepted => None,
                VendState::Dispatched => {
                    (now_ms >= vend.ordered_at_ms()? + ANSWER_MS).then_some(Outage::Unanswered)
                }
                _ => Some(Outage::LostReceipt),
            }
        })
    }

    /// Whether its agent can serve this slot. One that has not said is believed to have them all.
    #[must_use]
    pub fn serves(&self, slot: &str) -> bool {
        (self.served.iter()).all(|served| served.slots.iter().any(|one| one == slot))
    }
}

impl Slot {
    /// Whether it is off sale until staff have counted or refilled it.
    #[must_use]
    pub fn is_jammed(&self) -> bool {
        self.failures >= FAILURES_MAX
    }

    /// Why it does not sell, even if its machine works.
    #[must_use]
    pub fn trouble(&self, machine: Option<&Machine>) -> Option<SlotTrouble> {
        if machine.is_some_and(|it| !it.serves(&self.slot)) {
            Some(SlotTrouble::NoMotor)
        } else if self.is_jammed() {
            Some(SlotTrouble::Jammed)
        } else {
            (self.stock == 0).then_some(SlotTrouble::SoldOut)
        }
    }
}

impl Vend {
    /// When its order was issued.
    #[must_use]
    pub fn ordered_at_ms(&self) -> Option<u64> {
        let mut steps = self.history.iter();
        let step = steps.rfind(|step| step.state() == VendState::Dispatched)?;
        Some(step.time_ms)
    }
}
