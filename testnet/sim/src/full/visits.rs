//! People who come to a machine, door or tool, ask once, wait for a while and leave.
//!
//! They ask whatever the status says, and their actions are valid for minutes, as a program's might be.

use dctrl_client::follow::Verified;
use dctrl_ledger::{audience::Reader, query};
use dctrl_proto::action::action_id;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    DoorOpen, Receipt, SignedAction, ToolCommand, ToolStart, VendCall, VendQuote,
};

use super::founding::{SLOTS, buyer_id, machine_id};
use super::outages::OPENS_AT;
use super::plan::Planted;
use super::script::script_of;
use super::world::{Happening, World};
use crate::people::Seat;
use crate::scenario::{SECOND, pick};

/// How long people wait: for a product, also after the one before theirs; for a door or a tool; and
/// for a bitcoin payment to count.
const AT_MACHINE: u64 = 30 * SECOND;
const AT_DOOR: u64 = 15 * SECOND;
const FOR_BLOCK: u64 = 180 * SECOND;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Wish {
    /// A can, from the tab.
    Buy,
    /// A bar, which comes out once its payment is in a block.
    PayBitcoin,
    /// The bar of this vend.
    Call(String),
    Open,
    Start,
}

/// Times are nanoseconds of the world.
#[derive(Debug)]
pub(super) struct Visit {
    pub(super) wish: Wish,
    pub(super) machine: usize,
    pub(super) buyer: usize,
    pub(super) came_at: u64,
    pub(super) leaves_at: u64,
    action_id: [u8; 32],
    /// The status said that it would work.
    pub(super) was_promised: bool,
    /// The block that took the action, and the id of its subject.
    pub(super) taken: Option<(u64, String)>,
    pub(super) is_served: bool,
    /// Its vend has been seen to wait for a call.
    has_missed_it: bool,
}

impl World {
    /// Plans all visitors. Some come in groups, so that queues form.
    pub(super) fn plan_visitors(&mut self) {
        let mut at = OPENS_AT;
        while at < self.plan.busy_until {
            let vending = pick(&mut self.chance, self.plan.machines);
            let (wish, machine) = match self.chance.below(100) {
                0..55 => (Wish::Buy, vending),
                55..65 => (Wish::PayBitcoin, vending),
                65..85 => (Wish::Open, self.plan.door()),
                _ => (Wish::Start, self.plan.workshop()),
            };
            let is_group = wish == Wish::Buy && self.chance.chance(100);
            for _ in 0..if is_group { 5 } else { 1 } {
                at += self.chance.below(SECOND);
                let (wish, buyer) = (wish.clone(), pick(&mut self.chance, self.plan.buyers));
                self.agenda.plan(
                    at,
                    Happening::Visit {
                        wish,
                        machine,
                        buyer,
                    },
                );
            }
            at += self.chance.below(7 * SECOND);
        }
    }

    /// Whether a node says that the machine works, and has enough cans if it sells any.
    fn says_that_it_works(&self, seat: Seat, machine: usize) -> bool {
        let node = &self.nodes[seat];
        let (state, now_ms) = (&node.store().state, node.now_ms(self.now));
        let page = query::machines(state, &Reader::Officer, 1, "", &machine_id(machine), now_ms);
        page.rows.iter().any(|view| {
            let mut cans = view.slots.iter().take(1);
            view.not_sellable.is_empty()
                && cans.all(|it| it.trouble(view.machine.as_ref()).is_none() && it.stock > 5)
        })
    }

    fn ask_for(&mut self, wish: &Wish, machine: usize, buyer: usize, now_ms: u64) -> SignedAction {
        let (number, machine_id) = (self.next_request(), machine_id(machine));
        let (who, cluster) = (&self.founding.buyers[buyer], &self.founding.cluster);
        let quote = |slot: usize| VendQuote {
            machine_id: machine_id.clone(),
            slot: SLOTS[slot].0.to_owned(),
            ..VendQuote::default()
        };
        match wish.clone() {
            Wish::Buy => {
                let mut quote = quote(0);
                (quote.member_id, quote.from_tab) = (buyer_id(buyer), true);
                who.sign(cluster, number, now_ms, &quote)
            }
            Wish::PayBitcoin => who.sign(cluster, number, now_ms, &quote(1)),
            Wish::Call(vend_id) => {
                let signature = Vec::new();
                who.sign(cluster, number, now_ms, &VendCall { vend_id, signature })
            }
            Wish::Open => who.sign(cluster, number, now_ms, &DoorOpen { machine_id }),
            Wish::Start => {
                let tool_id = self.club.tool_id.clone();
                who.sign(cluster, number, now_ms, &ToolStart { tool_id })
            }
        }
    }

    pub(super) fn visit(&mut self, wish: Wish, machine: usize, buyer: usize) {
        let Some(seat) = self.answering_node() else {
            return;
        };
        let action = self.ask_for(&wish, machine, buyer, self.nodes[seat].now_ms(self.now));
        let (timeout, is_prompt) = match wish {
            Wish::Buy => (AT_MACHINE, true),
            Wish::PayBitcoin | Wish::Call(_) => (AT_MACHINE, false),
            Wish::Open | Wish::Start => (AT_DOOR, true),
        };
        let visit = Visit {
            was_promised: is_prompt && self.says_that_it_works(seat, machine),
            action_id: action_id(&action),
            came_at: self.now,
            leaves_at: self.now + timeout,
            taken: None,
            is_served: false,
            has_missed_it: false,
            wish,
            machine,
            buyer,
        };
        self.visits.push(visit);
        if self.submit(seat, &action).is_err() {
            self.seen.hit("visitors_refused");
        }
    }

    /// Visitors learn what has become of their actions, and of their vends.
    pub(super) fn visitors_hear(&mut self, receipts: &[Receipt]) {
        for receipt in receipts {
            self.club_hears(receipt);
            let mut all = self.visits.iter_mut();
            let Some(visit) = all.rfind(|it| it.action_id[..] == receipt.action_id) else {
                continue;
            };
            match &receipt.refusal {
                Some(refusal) if refusal.rule == "action.late" => self.seen.hit("refused_as_late"),
                Some(_) => {}
                None => visit.taken = Some((receipt.height, receipt.subject.clone())),
            }
            let vend = self.checks.books.vends.get(&receipt.subject);
            if let Some(vend) = vend.filter(|_| visit.wish == Wish::PayBitcoin)
                && self.now < visit.leaves_at
            {
                visit.leaves_at = self.now + FOR_BLOCK + AT_MACHINE;
                self.pay_to(script_of(&vend.address), vend.price_sats.0);
            }
        }
        for visit in self.visits.iter_mut().filter(|it| !it.has_missed_it) {
            let vend = visit
                .taken
                .as_ref()
                .and_then(|it| self.checks.books.vends.get(&it.1));
            let Some(vend) = vend.filter(|it| it.awaits_call) else {
                continue;
            };
            (visit.has_missed_it, visit.leaves_at) = (true, self.now.min(visit.leaves_at));
            self.seen.hit("goods_awaited_call");
            if self.chance.chance(800) {
                let (wish, machine, buyer) =
                    (Wish::Call(vend.id.clone()), visit.machine, visit.buyer);
                let at = self.now + self.chance.below(40 * SECOND);
                self.agenda.plan(
                    at,
                    Happening::Visit {
                        wish,
                        machine,
                        buyer,
                    },
                );
            }
        }
    }

    /// A motor turns, so those who queue behind it wait on.
    pub(super) fn queue_moves(&mut self, machine: usize) {
        let now = self.now;
        let here = self.visits.iter_mut().filter(|it| it.machine == machine);
        for visit in here.filter(|it| it.leaves_at + 5 * SECOND > now && !it.is_served) {
            visit.leaves_at = visit.leaves_at.max(now + AT_MACHINE);
        }
    }

    /// A door or a tool carries out an order if its agent finds it fresh.
    pub(super) fn obey(&mut self, machine: usize, frame: &Verified) {
        let agent = &self.agents[machine];
        let is_fresh =
            |it: &dctrl_agent::machine::Machine| it.is_fresh(agent.clock(self.now), frame);
        let obeys = self.plan.planted == Some(Planted::ObeyOldOrders)
            || agent.machine.as_ref().is_some_and(is_fresh);
        match &frame.body.event {
            Some(Event::Door(_)) if obeys => self.moves_for(|visit, (height, _)| {
                visit.wish == Wish::Open && !visit.is_served && *height == frame.body.height
            }),
            Some(Event::ToolOrder(order)) if obeys => match order.command() {
                ToolCommand::Test => self.pass_test(&order.session_id),
                _ => self.moves_for(|_, (_, id)| *id == order.session_id),
            },
            Some(Event::Door(_) | Event::ToolOrder(_)) => self.seen.hit("old_orders_ignored"),
            _ => {}
        }
    }
}
