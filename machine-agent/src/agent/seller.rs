//! Performs what the screen leaves to the loop: offline sales, undoing, and unknown barcodes.
//!
//! An offline sale is in the journal before any motor turns, so it is booked exactly once.

use dctrl_client::follow::{Rosters, Verified};
use dctrl_proto::account::total;
use dctrl_proto::fob::Tap;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{BasketLine, OfflineAllowance, Outcome};
use dctrl_ui::t;

use super::{Agent, AgentError};
use crate::config::{Config, ScreenKind};
use crate::door::memory::Memory;
use crate::machine::Report;
use crate::screen::Request;
use crate::{clock, offline};

pub(super) struct Seller {
    memory: Memory,
    allowance: Option<OfflineAllowance>,
    /// When that was issued; 0 without one.
    issued_ms: u64,
}

impl Seller {
    /// For a machine with a screen.
    pub(super) fn open(config: &Config, rosters: &Rosters) -> Result<Option<Self>, AgentError> {
        if config.is_door() || config.screen == ScreenKind::None {
            return Ok(None);
        }
        let topic = format!("machine.{}.allowance", config.machine);
        let (memory, kept) =
            Memory::of_topic(&config.journal, &config.door.clock, &topic, rosters.clone())
                .map_err(AgentError::Memory)?;
        let (issued_ms, allowance) = match kept.map(|body| (body.time_ms, body.event)) {
            Some((issued_ms, Some(Event::Allowance(allowance)))) => (issued_ms, Some(allowance)),
            _ => (0, None),
        };
        Ok(Some(Self {
            memory,
            allowance,
            issued_ms,
        }))
    }
}

impl Agent {
    /// Lets an agent that starts without a network show its goods, less what it has sold since.
    pub(super) fn resume_selling(&mut self) {
        self.announce_allowance();
        let (Some(screen), Some(allowance)) = (
            &self.screen,
            self.seller.as_ref().and_then(|it| it.allowance.as_ref()),
        ) else {
            return;
        };
        screen.screen_state.stock_up(allowance);
        for (_, lines) in offline::waiting(self.machine.durable().reports.iter()) {
            screen.screen_state.count_sold(lines);
        }
        for report in &self.machine.durable().reports {
            screen.screen_state.count_failure(&report.jammed_slot);
        }
    }

    fn announce_allowance(&mut self) {
        let Some(seller) = &self.seller else { return };
        // A site that keeps no accounts sends an empty one, once.
        let allowance = seller
            .allowance
            .as_ref()
            .filter(|it| !it.currency.is_empty());
        self.machine
            .has_allowance(allowance.map_or(0, |_| seller.issued_ms));
        if let Some(screen) = &self.screen {
            screen.screen_state.set_allowance(allowance);
        }
    }

    pub(super) fn seller_hears(&mut self, frame: &Verified) -> Result<(), AgentError> {
        match (&frame.body.event, &mut self.seller, &self.screen) {
            (Some(Event::Allowance(allowance)), Some(seller), _) => {
                let is_newer = seller.memory.keep(frame).map_err(AgentError::Memory)?;
                if is_newer {
                    (seller.allowance, seller.issued_ms) =
                        (Some(allowance.clone()), frame.body.time_ms);
                    self.announce_allowance();
                }
            }
            (Some(Event::Rules(changed)), _, Some(screen)) => {
                screen.screen_state.set_rules(changed)
            }
            _ => {}
        }
        Ok(())
    }

    /// Takes up the screen's requests, and keeps the time for a start without a network.
    pub(super) fn sell(&mut self) -> Result<(), AgentError> {
        let (Some(seller), Some(screen), now) = (&mut self.seller, &self.screen, clock::now())
        else {
            return Ok(());
        };
        let time_ms = match seller.allowance.as_ref().filter(|it| it.amount > 0) {
            Some(_) => seller
                .memory
                .time_ms(now, self.machine.time_ms(now))
                .map_err(AgentError::Memory)?,
            None => None,
        };
        let screen_state = std::sync::Arc::clone(&screen.screen_state);
        for request in screen_state.take_requests() {
            let report = Report {
                sensor: "sale".to_owned(),
                observed_at_ms: time_ms.unwrap_or_default(),
                ..Report::default()
            };
            match request {
                Request::Undo { sale_id } => self.report([Report {
                    undone_sale_id: sale_id,
                    ..report
                }])?,
                Request::UnknownBarcode(unknown_barcode) => self.report([Report {
                    unknown_barcode,
                    ..report
                }])?,
                Request::SellOffline {
                    tap,
                    sale_id,
                    lines,
                } => {
                    let sell = || self.sell_offline(&tap, &sale_id, &lines, time_ms, report);
                    let end = screen_state.language().apply(sell)?;
                    screen_state.sold_offline(&sale_id, end);
                }
            }
        }
        Ok(())
    }

    /// Returns what the sale costs, or a sentence for the buyer that says why there was none.
    fn sell_offline(
        &mut self,
        tap: &Tap,
        sale_id: &str,
        lines: &[BasketLine],
        time_ms: Option<u64>,
        report: Report,
    ) -> Result<Result<i64, String>, AgentError> {
        let allowance = self.seller.as_ref().and_then(|it| it.allowance.as_ref());
        let lines = match offline::allow(
            allowance,
            time_ms,
            self.machine.durable().reports.iter(),
            &tap.id(),
            lines,
        ) {
            Ok(lines) => lines,
            Err(why) => return Ok(Err(why)),
        };
        let Some(pulse) = self.machine.offline_pulse(clock::now(), &lines, sale_id) else {
            return Ok(Err(t!("seller-machine-cannot-sell-this")));
        };
        let (amount, sale) = (
            total(&lines),
            Some(Box::new(self.machine.charge(tap, sale_id, lines))),
        );
        self.report([Report {
            sale,
            ..report.clone()
        }])?;
        let end = self.actuator.pulse(&pulse, self.phase.cut());
        self.machine.pulsed_offline(clock::now());
        tracing::info!(sale_id, outcome = end.outcome.as_str_name(), "sold offline");
        if end.outcome == Outcome::Dispensed {
            return Ok(Ok(amount));
        }
        let jammed_slot = if end.pulses > 0 {
            pulse.slot
        } else {
            String::new()
        };
        if let Some(screen) = &self.screen {
            screen.screen_state.count_failure(&jammed_slot);
        }
        self.report([Report {
            undone_sale_id: sale_id.to_owned(),
            jammed_slot,
            ..report
        }])?;
        Ok(Err(t!("seller-it-did-not-come")))
    }
}
