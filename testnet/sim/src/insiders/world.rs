//! One run: both sides act in turn, time passes, and every block is checked.

use std::collections::BTreeSet;
use std::sync::Arc;

use bitcoin::hex::DisplayHex;
use dctrl_ledger::{StateRead, audit, query};
use dctrl_proto::action::{ACTIONS, Description};
use dctrl_proto::consent::Pending;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{BusBody, MachineId, Receipt};
use prost::Message;
use prost_reflect::{DynamicMessage, Value};
use serde_json::json;

use super::cast::{self, BYSTANDER, Side};
use super::checks::{Block, Checks};
use super::federation::{Act, Federation, descriptor};
use super::generator::Generator;
use super::knowledge::{Record, kind, record};
use super::{Report, Violation};
use crate::Prng;

/// Turns of a run, and how often a side tries to find an action that is accepted in one.
const TURNS: u64 = 100;
const TRIES: u64 = 6;
/// Copies in a flood: more than any limit that the whole federation once shared, up to routes.
const FLOOD_COPIES: usize = 260;
const WAITS_MS: [u64; 5] = [5_000, 60_000, 3_600_000, 2 * 86_400_000, 40 * 86_400_000];

/// With these, the honest side could rightly change what the checks rely on.
const NOT_BY_CHANCE: [&str; 3] = ["decision.approve", "federation.pause", "key.revoke"];
/// How an order ends at a hostile machine.
const OUTCOMES: [&str; 5] = ["Dispensed", "Dispensed", "Dispensed", "Failed", "Unknown"];

#[derive(Clone)]
pub(super) struct World {
    pub(super) federation: Federation,
    pub(super) generator: Generator,
    pub(super) checks: Checks,
    pub(super) report: Report,
    /// Those of the last block.
    pub(super) events: Vec<Event>,
    /// The ordinary days are over.
    has_begun: bool,
    /// The protocol version knows them.
    pub(super) has_everyday_keys: bool,
}

impl World {
    pub(super) fn new(federation: Federation) -> Self {
        let (generator, (checks, report, events)) = (Generator::new(), Default::default());
        Self {
            federation,
            generator,
            checks,
            report,
            events,
            has_begun: false,
            has_everyday_keys: false,
        }
    }

    pub(super) fn play(&mut self, seed: u64) {
        (self.generator.prng, self.has_begun) = (Prng::new(seed), true);
        if self.has_everyday_keys && self.chance(200) {
            self.impersonate().expect("a club can sell dear things");
        }
        if self.chance(300) {
            self.ban_treasurer().expect("a club can ban a member");
        }
        if self.chance(400) {
            self.deposit("mallory", 30_000).expect("anybody can pay in");
        }
        let favourites = self.favourites();
        let flood_turn = self.generator.prng.below(3 * TURNS);
        for turn in 0..TURNS {
            match self.generator.prng.below(100) {
                _ if turn == flood_turn => self.flood(),
                0..4 => self.wait(),
                4..24 => self.take_turn(Side::Honest, &favourites),
                _ => self.take_turn(Side::Hostile, &favourites),
            }
        }
        self.go_on();
        if let Err(failure) = audit::full(&self.federation.state) {
            self.violate("the audit fails".to_owned(), failure.to_string());
        }
    }

    pub(super) fn chance(&mut self, per_mille: u64) -> bool {
        self.generator.prng.chance(per_mille)
    }

    pub(super) fn violate(&mut self, kind: String, detail: String) {
        if self.report.violations.iter().all(|one| one.kind != kind) {
            self.report.story.push(format!("    ^ {kind}"));
            self.report.violations.push(Violation { kind, detail });
        }
    }

    /// The actions to choose from. Some faults of protocol version 1 are found by only a few seeds, so
    /// its list never changes: it lacks these actions, and all of version 3 or later.
    pub(super) fn actions(&self) -> Vec<&'static Description> {
        const ADDED: [&str; 15] = [
            "bank.book",
            "bank.columns",
            "bank.undo",
            "chain.sight",
            "club.invoicing",
            "debit.cancel",
            "debit.start",
            "door.hours",
            "lightning.address",
            "lightning.receive",
            "machine.doubt",
            "mail.resend",
            "door.unlock",
            "membership.import",
            "node.ready",
        ];
        let is_old = dctrl_ledger::query::meta(&self.federation.state).rules < 2;
        ACTIONS
            .iter()
            .filter(|one| !(is_old && (ADDED.contains(&one.name) || !one.is_in(2))))
            .collect()
    }

    /// A few families of actions, such as `tab.`, so that a run gets deep into some features.
    fn favourites(&mut self) -> Vec<&'static Description> {
        let family = |action: &Description| action.name.split('.').next();
        let actions = self.actions();
        let chosen: Vec<_> = (0..4)
            .filter_map(|_| self.generator.prng.pick(&actions).copied())
            .map(family)
            .collect();
        actions
            .into_iter()
            .filter(|one| chosen.contains(&family(one)))
            .collect()
    }

    /// A favourite, one that takes an id of the side's newest record, or any.
    fn choose(
        &mut self,
        side: Side,
        favourites: &[&'static Description],
    ) -> Option<&'static Description> {
        let latest = Arc::clone(&self.generator.means(side).knowledge.latest);
        let actions = self.actions();
        let prng = &mut self.generator.prng;
        let follows = |action: &&Description| {
            descriptor(action.payload)
                .fields()
                .next()
                .is_some_and(|first| latest.contains_key(kind(&first)))
        };
        match prng.below(10) {
            0..4 => prng.pick(favourites).copied(),
            4..6 => (0..20).find_map(|_| prng.pick(&actions).copied().filter(follows)),
            _ => prng.pick(&actions).copied(),
        }
    }

    /// An action of this kind that would be accepted, if one is found soon.
    fn find(&mut self, side: Side, action: &'static Description) -> Option<Act> {
        if side == Side::Honest && NOT_BY_CHANCE.contains(&action.name) {
            return None;
        }
        // Left to chance, the hostile side would mostly mind its own business.
        let is_aimed = side == Side::Hostile && self.chance(500);
        let federation = &self.federation;
        let tries = (0..TRIES * (1 + u64::from(is_aimed)))
            .filter_map(|_| self.generator.act(side, action, federation));
        let mut tries =
            tries.filter(|act| !is_aimed || Side::Honest.is_named_in(&act.payload.encode_to_vec()));
        // A machine at a place that is no site is every operator's.
        let gives_away = |act: &Act| {
            let site = || {
                record(&act.payload)
                    .get("site_id")
                    .and_then(Value::as_str)
                    .map(|id| format!("site/{id}"))
            };
            side == Side::Honest
                && act.action.name == "machine.set"
                && site()
                    .and_then(|row| federation.state.get(row.as_bytes()))
                    .is_none()
        };
        tries.find(|act| federation.admit(&federation.state, act).is_ok() && !gives_away(act))
    }

    fn take_turn(&mut self, side: Side, favourites: &[&'static Description]) {
        let found = (0..2).find_map(|_| {
            self.choose(side, favourites)
                .and_then(|action| self.find(side, action))
        });
        let Some(act) = found else { return };
        let receipts = self.carry_out(side, std::slice::from_ref(&act));
        self.generator.adopt_keys(side, &self.federation);
        // With Mallory's approval, an honest proposal made by chance would be a real majority.
        let subject = receipts.first().map_or("", |receipt| &receipt.subject);
        let proposal = match Pending::of(subject) {
            Some(Pending::Decision(id)) => Some(id),
            _ => (act.action.name == "decision.propose").then_some(subject),
        };
        if let Some(id) = proposal.filter(|_| side == Side::Honest) {
            let withdraw = json!({"decision_id": id}).to_string();
            self.carry_out(side, &[Act::new(act.key, "decision.withdraw", &withdraw)]);
        }
    }

    /// Finds something of each kind that the honest side can do, for the check that it still can.
    pub(super) fn choose_probes(&mut self) {
        for action in self.actions() {
            let found: Vec<Act> = (0..30)
                .filter_map(|_| self.find(Side::Honest, action))
                .take(2)
                .collect();
            for act in found {
                self.checks.probes.add(act, &self.federation);
            }
        }
        let spare = json!({"machine_id": "m-spare", "name": "Back door"});
        let door = Act::new(cast::key("olga"), "door.set", &spare.to_string());
        self.checks.probes.add(door, &self.federation);
    }

    /// Repeats something that the hostile side has done, with the actions that made its things.
    fn flood(&mut self) {
        let done = self.generator.hostile.done.clone();
        let names: BTreeSet<&str> = done.iter().map(|act| act.action.name).collect();
        let name = self.generator.prng.pick(&Vec::from_iter(names)).copied();
        let Some(last) = done.iter().rfind(|act| Some(act.action.name) == name) else {
            return;
        };
        let is_hostile = |value: &&Value| value.as_str().and_then(Side::of) == Some(Side::Hostile);
        let named = record(&last.payload);
        let mut ids: Vec<Value> = named.values().filter(is_hostile).cloned().collect();
        ids.retain(|_| self.generator.prng.chance(700));
        let names = |act: &Act, id: &Value| record(&act.payload).values().any(|value| value == id);
        let is_first = |at: usize| {
            ids.iter()
                .any(|id| done.iter().position(|act| names(act, id)) == Some(at))
        };
        let acts = done
            .iter()
            .enumerate()
            .filter(|(at, act)| is_first(*at) || Arc::ptr_eq(act, last));
        let acts: Vec<Arc<Act>> = acts.map(|(_, act)| Arc::clone(act)).collect();
        // A few at first, to see whether it works at all.
        for copies in [2, FLOOD_COPIES] {
            let flood: Vec<Act> = (0..copies)
                .flat_map(|_| self.generator.copy(&acts, &ids))
                .collect();
            if self
                .carry_out(Side::Hostile, &flood)
                .iter()
                .any(|one| one.refusal.is_some())
            {
                return;
            }
        }
    }

    fn wait(&mut self) {
        let ms = self
            .generator
            .prng
            .pick(&WAITS_MS)
            .copied()
            .unwrap_or_default();
        self.federation.now_ms += ms;
        self.block(Side::Neutral, &[]);
        self.heartbeats();
        self.checks.probes.refresh(&self.federation);
    }

    /// The agent of a machine signs something, whichever key the machine has by now.
    fn as_machine(&mut self, id: &MachineId, name: &str, mut json: serde_json::Value) {
        let Ok(machine) = query::machine(&self.federation.state, id) else {
            return;
        };
        json["machine_id"] = id.as_str().into();
        json["incarnation"] = machine.incarnation.into();
        if name == "machine.receipt" {
            json["previous_receipt_hash"] = machine.last_receipt_hash.to_lower_hex_string().into();
        }
        let side = Side::of(id)
            .filter(|side| *side == Side::Hostile)
            .unwrap_or(Side::Neutral);
        self.carry_out(side, &[Act::new(machine.key, name, &json.to_string())]);
    }

    pub(super) fn heartbeats(&mut self) {
        for id in ["m-north", "m-south", "d-north", "d-south"] {
            self.as_machine(
                &id.into(),
                "machine.heartbeat",
                json!({"ready": true, "nonce": "07".repeat(16)}),
            );
        }
    }

    /// Orders actions in a block of their own, and lets machines and honest operators react.
    pub(super) fn carry_out(&mut self, side: Side, acts: &[Act]) -> Vec<Receipt> {
        // What time brings about gets its own blocks, so that nobody is blamed for it.
        let is_due = |it: &Federation| {
            query::next_deadline_ms(&it.state).is_some_and(|ms| ms <= it.now_ms + 1)
        };
        while is_due(&self.federation) {
            self.block(Side::Neutral, &[]);
        }
        let receipts = self.block(side, acts);
        let events = self.events.clone();
        for event in &events {
            self.react(event, acts);
        }
        self.events = events;
        receipts
    }

    fn react(&mut self, event: &Event, acts: &[Act]) {
        match event {
            Event::Order(order) => {
                let is_hostile =
                    Side::of(&order.machine_id) == Some(Side::Hostile) && self.has_begun;
                let outcome = self
                    .generator
                    .prng
                    .pick(&OUTCOMES[..if is_hostile { OUTCOMES.len() } else { 1 }]);
                let hash = query::vend(&self.federation.state, &order.vend_id)
                    .unwrap_or_default()
                    .order_hash;
                let receipt = json!({
                    "sequence": order.sequence, "order_hash": hash.to_lower_hex_string(), "outcome": outcome,
                });
                self.as_machine(&order.machine_id, "machine.receipt", receipt);
            }
            // Any operator may pull the brake. The others must be able to overrule that for a while.
            Event::Rules(changed) => {
                for pause in changed.rules.iter().flat_map(|rules| &rules.paused) {
                    let resumed = self.decide(&json!({"resume": {"part": pause.part()}}));
                    let can_repeat =
                        |act: &Act| self.federation.admit(&self.federation.state, act).is_ok();
                    if resumed.is_err() || acts.iter().any(can_repeat) {
                        self.violate(
                            "a pause cannot be overruled".to_owned(),
                            format!("{resumed:?}"),
                        );
                    }
                }
            }
            _ => {}
        }
    }

    /// Applies one block, checks it, and learns from it.
    fn block(&mut self, side: Side, acts: &[Act]) -> Vec<Receipt> {
        let applied = self.federation.block(acts);
        let bodies: Vec<BusBody> = applied
            .outputs
            .iter()
            .flat_map(|bytes| BusBody::decode(&**bytes))
            .collect();
        let taken = acts
            .iter()
            .zip(&applied.receipts)
            .filter(|(_, receipt)| receipt.refusal.is_none());
        let taken: Vec<&Act> = taken.map(|(act, _)| act).collect();
        self.tell(side, &taken);
        let block = Block {
            side,
            acts: &taken,
            applied: &applied,
            bodies: &bodies,
        };
        self.report.site_entries += block.site_entries();
        let mut found = self.checks.before(&block, &self.federation);
        self.federation.state.apply(&applied.changes);
        found.extend(
            self.checks
                .after(&block, &self.federation, &self.generator.hostile.keys),
        );
        for Violation { kind, detail } in found {
            self.violate(kind, detail);
        }
        if let [act] = taken[..] {
            self.learn(side, act, &applied.outputs);
        }
        if applied.next_roster.is_some() {
            // The votes are counted anew in the next block.
            self.block(Side::Neutral, &[]);
        }
        self.events = bodies.into_iter().filter_map(|body| body.event).collect();
        applied.receipts
    }

    fn tell(&mut self, side: Side, taken: &[&Act]) {
        self.report.blocks += 1;
        if side == Side::Hostile {
            self.report
                .accepted
                .extend(taken.iter().map(|act| act.action.name));
        }
        for act in taken.iter().take(3) {
            let by = query::caller(&self.federation.state, &act.key)
                .unwrap_or_default()
                .principal;
            self.report.story.push(format!("{by}: {act}"));
        }
        if taken.len() > 3 {
            self.report
                .story
                .push(format!("    and {} more of the same", taken.len() - 3));
        }
    }

    /// The honest side never learns an id of the other, so it never consents to anything.
    fn learn(&mut self, side: Side, act: &Act, outputs: &[Vec<u8>]) {
        let events = outputs
            .iter()
            .flat_map(|bytes| DynamicMessage::decode(descriptor("BusBody"), &**bytes));
        let names_hostile =
            |message: &DynamicMessage| Side::Hostile.is_named_in(&message.encode_to_vec());
        let is_bystander = |record: &Record| {
            record
                .values()
                .any(|value| value.as_str() == Some(BYSTANDER))
        };
        let learner = |message: &DynamicMessage| match side {
            Side::Hostile => side,
            _ if names_hostile(message) || names_hostile(&act.payload) => Side::Hostile,
            _ => Side::Honest,
        };
        for message in std::iter::once(act.payload.clone()).chain(events) {
            let record = record(&message);
            if !is_bystander(&record) {
                self.generator
                    .means(learner(&message))
                    .knowledge
                    .learn(&record);
            }
        }
        if learner(&act.payload) == side && !is_bystander(&record(&act.payload)) {
            self.generator.means(side).done.push(Arc::new(act.clone()));
        }
    }
}
