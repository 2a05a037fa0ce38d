//! A vendor's board that moves the goods, behind its driver.

use dctrl_driver::Vended;
use std::sync::Arc;
use std::time::Duration;

use super::{failed, pulsed, unknown};
use crate::machine::{Pulse, PulseEnd};
use dctrl_driver::Driver;

/// A driver, and how long a vend may take.
pub struct DriverActuator {
    pub(crate) driver: Arc<Driver>,
    pub(crate) timeout: Duration,
}

impl DriverActuator {
    pub(super) fn pulse(&self, pulse: &Pulse) -> PulseEnd {
        match self.driver.vend(&pulse.slot, self.timeout) {
            Vended::Dispensed => pulsed(None),
            Vended::Failed(why) => failed(why),
            Vended::Jammed(why) => PulseEnd {
                pulses: 1,
                ..failed(why)
            },
            Vended::Unknown(why) => unknown(why),
        }
    }
}
