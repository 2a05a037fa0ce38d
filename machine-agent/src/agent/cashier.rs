//! Coins and notes. The agent reports what went in and out; what it pays for, and what goes back,
//! the federation says.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use dctrl_client::follow::Verified;
use dctrl_driver::Driver;
use dctrl_proto::v1::CashMoved;
use dctrl_proto::v1::bus_body::Event;

use super::{Agent, AgentError};
use crate::clock;
use crate::config::Config;
use crate::machine::Report;

/// Behind more reports than this, a coin would wait too long.
const BACKLOG_MAX: usize = 16;

pub(super) struct Cashier {
    driver: Arc<Driver>,
    currency: String,
    /// What was last sent to the driver; it counts down from there.
    due: Option<u32>,
}

impl Cashier {
    pub(super) fn of(config: &Config, drivers: &[Arc<Driver>]) -> Option<Self> {
        let at = config
            .driver
            .iter()
            .position(|row| row.currency.is_some())?;
        Some(Self {
            driver: Arc::clone(&drivers[at]),
            currency: config.currency()?,
            due: None,
        })
    }
}

impl Agent {
    /// Takes cash while a price is on the screen, and at no other time.
    pub(super) fn offer_cash(&mut self) {
        let (Some(cashier), Some(screen)) = (&mut self.cashier, &self.screen) else {
            return;
        };
        let can = cashier.driver.health().is_ok()
            && self.machine.not_ready().is_none()
            && self.machine.durable().stage == crate::machine::Stage::Idle
            && self.machine.durable().reports.len() <= BACKLOG_MAX
            && !self.stop.load(Ordering::Relaxed);
        let due = screen
            .screen_state
            .offer_cash(can.then_some(&cashier.currency));
        if cashier.due.replace(due) != Some(due) {
            cashier.driver.accept(due);
        }
    }

    pub(super) fn on_cash(&mut self, taken: u32, given: u32) -> Result<(), AgentError> {
        let Some(cashier) = &self.cashier else {
            tracing::error!(taken, given, "a driver without a `currency` reports cash");
            return Ok(());
        };
        let vend_id = self
            .screen
            .as_ref()
            .and_then(|screen| screen.screen_state.vend_id())
            .unwrap_or_default();
        let cash = Some(CashMoved {
            currency: cashier.currency.clone(),
            taken,
            given,
            vend_id,
        });
        self.report([Report {
            sensor: "cash".to_owned(),
            value: i64::from(taken) - i64::from(given),
            cash,
            ..Report::default()
        }])
    }

    pub(super) fn cashier_hears(&mut self, frame: &Verified) {
        let Some(cashier) = &mut self.cashier else {
            return;
        };
        if let Some(Event::Change(order)) = &frame.body.event
            && order.currency == cashier.currency
            && self.machine.is_fresh(clock::now(), frame)
        {
            cashier
                .driver
                .pay_out(u32::try_from(order.amount).unwrap_or_default());
            cashier.due = None;
        }
    }
}
