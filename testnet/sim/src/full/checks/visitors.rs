//! What visitors can rely on, whatever is away.
//!
//! - Nothing moves for somebody who has left, or who was told that it failed.
//! - Whoever has paid has the goods or the money.
//! - What the status promises works, except just after a failure.
//! - Every lasting failure has become an incident.

use dctrl_proto::v1::{Vend, VendState};

use crate::clock;
use crate::full::club::TAB_SATS;
use crate::full::founding::{HEARTBEAT_MS_MAX, SLOTS, buyer_id};
use crate::full::outages::{Away, Outage};
use crate::full::visits::{Visit, Wish};
use crate::full::world::World;
use crate::scenario::{MILLISECOND, SECOND};

/// By how much the clocks of two sound nodes may differ.
const SKEW: u64 = 2 * clock::HONEST_OFFSET_MAX.unsigned_abs();
/// Within this time, all nodes know what a machine has said.
const NEWS: u64 = SKEW + 2 * SECOND;
/// After these times, a machine that does not accept its order, or does not finish it, takes no more.
const UNANSWERED: u64 = 5 * SECOND;
const UNFINISHED: u64 = 26 * SECOND;
/// After this time, a machine that nobody has asked for anything is known to be silent.
const SILENT: u64 = HEARTBEAT_MS_MAX as u64 * MILLISECOND;
/// Nodes that return have caught up after this time, and a failure that they know has been reported.
const RECOVERY: u64 = 15 * SECOND;
/// An operator has decided an uncertain sale after this time.
const SETTLING: u64 = 75 * SECOND;

/// The time of the world at which a right clock shows this.
fn when(time_ms: u64) -> u64 {
    time_ms.saturating_sub(clock::right(0).as_millis()) * MILLISECOND
}

impl World {
    /// A motor, lock or relay moves for the last visitor whose action has led to that.
    pub(in crate::full) fn moves_for(&mut self, is_it: impl Fn(&Visit, &(u64, String)) -> bool) {
        let mut all = self.visits.iter_mut();
        let Some(visit) = all.rfind(|it| it.taken.iter().any(|taken| is_it(it, taken))) else {
            return self.violation("something moves that nobody has asked for".to_owned());
        };
        visit.is_served = true;
        let vend = visit
            .taken
            .as_ref()
            .and_then(|it| self.checks.books.vends.get(&it.1));
        let problem = if self.now > visit.leaves_at + SKEW {
            "has left"
        } else if vend.is_some_and(|it| it.state() == VendState::Credited) {
            "was told that it failed"
        } else {
            return self.seen.hit(match visit.wish {
                Wish::Buy | Wish::PayBitcoin => "visitors_served",
                Wish::Call(_) => "goods_called",
                Wish::Open => "doors_opened",
                Wish::Start => "tools_started",
            });
        };
        let what = format!("something moves for somebody who {problem}: {visit:?}");
        self.violation(what);
    }

    fn vend_of(&self, visit: &Visit) -> Option<&Vend> {
        self.checks.books.vends.get(&visit.taken.as_ref()?.1)
    }

    fn has_fallen(&self, vend: &Vend) -> bool {
        (self.checks.pulses).fell(&vend.machine_id, vend.incarnation, vend.sequence)
    }

    pub(in crate::full) fn check_visitors(&mut self) {
        let found = (self.check_money())
            .and_then(|()| self.check_promises())
            .and_then(|()| self.check_incidents());
        self.check(found);
    }

    fn check_money(&self) -> Result<(), String> {
        let mut spent = vec![0; self.plan.buyers];
        for visit in &self.visits {
            let Some(vend) = self.vend_of(visit) else {
                continue;
            };
            let is_credited = vend.credited_sats == vend.received_sats;
            let is_right = match vend.state() {
                VendState::Dispensed => self.has_fallen(vend),
                _ if is_credited || vend.awaits_call => true,
                _ => self.working_since(when(last_step_ms(vend))) < SETTLING,
            };
            if !is_right {
                return Err(format!(
                    "a buyer has neither the goods nor the money: {vend:?}"
                ));
            }
            if visit.wish == Wish::Buy && !is_credited {
                spent[visit.buyer] += vend.price_sats.0;
            }
        }
        for (buyer, spent) in spent.into_iter().enumerate() {
            let tab = self.checks.books.tab(&buyer_id(buyer));
            if !self.visits.is_empty() && tab != (TAB_SATS - spent).cast_signed() {
                return Err(format!(
                    "buyer {buyer} has spent {spent} sats, and has {tab} left"
                ));
            }
        }
        Ok(())
    }

    /// The loss of the quorum that holds up what a machine says at this time.
    fn halt_at(&self, time: u64) -> Option<&Outage> {
        let mut halts = self
            .plan
            .outages
            .iter()
            .filter(|it| it.away == Away::Quorum);
        halts.find(|it| (it.from - NEWS..it.until + RECOVERY).contains(&time))
    }

    /// When the status has to show that a machine's agent is gone, although it has not said so.
    fn is_missed_at(&self, machine: usize, since: u64) -> u64 {
        // What it has said last may have waited for the quorum.
        let heard = self.halt_at(since).map_or(since, |it| it.until + RECOVERY);
        let vends = self.visits.iter().filter(|it| it.machine == machine);
        let unfinished = vends.filter_map(|it| self.vend_of(it)).filter_map(|vend| {
            let has = |state| vend.history.iter().any(|it| it.state() == state);
            let wait = if has(VendState::Accepted) {
                UNFINISHED
            } else {
                UNANSWERED
            };
            let ordered = when(vend.ordered_at_ms()?);
            let is_finished = vend.history.iter().any(|it| {
                let is_receipt = matches!(it.state(), VendState::Dispensed | VendState::Failed);
                is_receipt && when(it.time_ms) < heard + NEWS
            });
            (ordered + SKEW > since && !is_finished).then_some(ordered + wait)
        });
        unfinished.fold(heard + SILENT, u64::min)
    }

    /// Whether an outage has begun too recently for the status to show it, or has hit the visit itself.
    fn excuses(&self, outage: &Outage, visit: &Visit) -> bool {
        let shown_at = match outage.away {
            // The node says that by itself, in a part that is not simulated.
            Away::Quorum => u64::MAX,
            Away::Stopped(it) | Away::Killed(it) | Away::Jammed(it) if it != visit.machine => {
                return false;
            }
            Away::Stopped(_) if self.halt_at(outage.from).is_none() => outage.from + NEWS,
            Away::Stopped(it) | Away::Killed(it) => self.is_missed_at(it, outage.from) + NEWS,
            Away::Jammed(_) => outage.failures.get(1).map_or(u64::MAX, |at| at + NEWS),
        };
        visit.leaves_at > outage.from && visit.came_at < shown_at.min(outage.until + RECOVERY)
    }

    fn check_promises(&self) -> Result<(), String> {
        let gone = self
            .visits
            .iter()
            .filter(|it| self.now > it.leaves_at + SKEW);
        for visit in gone.filter(|it| it.was_promised) {
            let has_it =
                visit.is_served && self.vend_of(visit).is_none_or(|it| self.has_fallen(it));
            if !has_it && !self.plan.outages.iter().any(|it| self.excuses(it, visit)) {
                let (vend, outages) = (self.vend_of(visit), &self.plan.outages);
                return Err(format!(
                    "the status said that it works, and it did not: {visit:?}, {vend:?}, {outages:?}"
                ));
            }
        }
        Ok(())
    }

    fn check_incidents(&self) -> Result<(), String> {
        let lasting = self.plan.outages.iter().filter(|it| it.lasts_at(self.now));
        let failures = lasting.filter_map(|it| match it.away {
            Away::Quorum => None,
            Away::Stopped(machine) | Away::Killed(machine) => Some((
                machine,
                "down".to_owned(),
                self.is_missed_at(machine, it.from),
            )),
            Away::Jammed(machine) => Some((
                machine,
                format!("slot/{}", SLOTS[0].0),
                *it.failures.get(1)?,
            )),
        });
        let sales = self.visits.iter().filter_map(|visit| {
            let vend = self
                .vend_of(visit)
                .filter(|it| it.state() == VendState::Uncertain)?;
            Some((
                visit.machine,
                format!("sale/{}", vend.id),
                when(last_step_ms(vend)),
            ))
        });
        for (machine, id, since) in failures.chain(sales) {
            let machine_id = &self.agents[machine].id;
            let mut open = self.checks.books.open_incidents();
            if self.working_since(since) > RECOVERY && !open.any(|it| it == (machine_id, &id)) {
                let outages = &self.plan.outages;
                return Err(format!(
                    "{id} of {machine_id} lasts, and is no incident: {outages:?}"
                ));
            }
        }
        Ok(())
    }
}

fn last_step_ms(vend: &Vend) -> u64 {
    vend.history.last().map_or(0, |it| it.time_ms)
}
