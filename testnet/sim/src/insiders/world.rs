//! One run: both sides act in turn, time passes, and every block is checked.

#[cfg(test)]
mod tests;

use std::sync::Arc;

use bitcoin::hex::DisplayHex;
use dctrl_ledger::{StateRead, audit, query};
use dctrl_proto::action::{ACTIONS, Description};

use dctrl_proto::protocol_version::NEWEST;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{BusBody, MachineId, PaymentView, Receipt, Vend};
use prost::Message;
use prost_reflect::{DynamicMessage, Value};
use serde_json::json;

use super::cast::{self, BYSTANDER, HOSTILE_SEAT, Side};
use super::checks::{Block, Checks};
use super::federation::{Act, Federation, descriptor};
use super::generator::{Generator, Model};
use super::knowledge::{Record, record};
use super::payments::FINAL_DEPTH;
use super::{Report, Violation};
use crate::Prng;
use crate::payouts::founding::{Party, key};

const TURNS: u64 = 100;
/// Nothing is learnt from a block with more actions, which is a flood.
const LEARNT_MAX: usize = 12;
/// How many of a block's journal entries the story of a run shows.
const TOLD_ENTRIES_MAX: usize = 12;
const WAITS_MS: [u64; 5] = [5_000, 60_000, 3_600_000, 2 * 86_400_000, 40 * 86_400_000];

/// How an order ends at a hostile machine.
const OUTCOMES: [&str; 5] = ["Dispensed", "Dispensed", "Dispensed", "Failed", "Unknown"];

/// How closely a run is followed.
#[derive(Clone, Copy)]
pub(super) struct Attention {
    pub(super) checks: bool,
    pub(super) tells_story: bool,
}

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
    /// A new club's members are registered with it as their home.
    pub(super) gives_homes: bool,
    /// The actions that the protocol version has.
    pub(super) actions: Arc<[&'static Description]>,
    /// The newest payout that the honest copayers would sign.
    pub(super) payout_id: String,

    pub(super) attention: Attention,
}

impl World {
    pub(super) fn new(federation: Federation) -> Self {
        let (generator, (checks, report, events)) = (Generator::new(), Default::default());
        let version = query::meta(&federation.state).rules;
        Self {
            federation,
            generator,
            checks,
            report,
            events,
            has_begun: false,
            gives_homes: false,
            actions: ACTIONS.iter().filter(|one| one.is_in(version)).collect(),
            payout_id: String::new(),
            attention: Attention {
                checks: true,
                tells_story: false,
            },
        }
    }

    pub(super) fn play(&mut self, seed: u64) {
        (self.generator.prng, self.has_begun) = (Prng::new(seed), true);
        if self.chance(200) {
            self.impersonate().expect("a club can sell dear things");
        }
        if self.chance(400) {
            self.deposit("mallory", 30_000).expect("anybody can pay in");
        }
        if self.chance(400) {
            if let Err(refusal) = self.trust_for_a_while() {
                return self.violate("trust cannot be ended".to_owned(), refusal.to_string());
            }
        } else if self.chance(300) {
            self.ban_treasurer().expect("a club can ban a member");
        }
        let favourites = self.favourites();
        let flood_turn = self.generator.prng.below(3 * TURNS);
        // Half of the runs that begin with the older version upgrade on the way.
        let is_old = query::meta(&self.federation.state).rules < NEWEST;
        let upgrade_turn = is_old.then(|| self.generator.prng.below(2 * TURNS));
        for turn in 0..TURNS {
            match self.generator.prng.below(100) {
                _ if Some(turn) == upgrade_turn => self.upgrade(),
                _ if turn == flood_turn => self.flood(),
                0..4 => self.wait(),
                4..24 => self.take_turn(Side::Honest, &favourites),
                24..30 => self.move_bitcoin(),
                _ => self.take_turn(Side::Hostile, &favourites),
            }
        }
        self.reorganise(FINAL_DEPTH - 1, PaymentView::Absent);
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

    fn upgrade(&mut self) {
        self.as_honest_nodes(&[Act::typed(
            Vec::new(),
            &dctrl_proto::v1::NodeUpgrade { rules: NEWEST },
        )]);
        self.report.has_upgraded = query::meta(&self.federation.state).rules == NEWEST;
        self.actions = ACTIONS.iter().collect();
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
        // A heartbeat holds for a day.
        if ms > 86_400_000 {
            self.heartbeats();
        }
        self.checks.probes.note_wait();
    }

    /// Each honest node signs these, all in one block.
    pub(super) fn as_honest_nodes(&mut self, acts: &[Act]) {
        let by_all = acts.iter().flat_map(|act| {
            (0..HOSTILE_SEAT).map(|seat| Act {
                key: key(Party::Node(seat)),
                ..act.clone()
            })
        });
        if !acts.is_empty() {
            self.carry_out(Side::Neutral, &by_all.collect::<Vec<_>>());
        }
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
        for id in ["m-north", "m-south", "d-north", "d-south", "a-shop"] {
            self.as_machine(
                &id.into(),
                "machine.heartbeat",
                json!({"ready": true, "nonce": "07".repeat(16)}),
            );
        }
    }

    /// What time brings about gets its own blocks, so that nobody is blamed for it.
    pub(super) fn meet_deadlines(&mut self) {
        let is_due = |it: &Federation| it.next_deadline_ms.is_some_and(|ms| ms <= it.now_ms + 1);
        while is_due(&self.federation) {
            self.block(Side::Neutral, &[]);
        }
    }

    /// Orders actions in a block of their own, and lets machines and honest operators react.
    pub(super) fn carry_out(&mut self, side: Side, acts: &[Act]) -> Vec<Receipt> {
        self.meet_deadlines();
        let receipts = self.block(side, acts);
        let events = std::mem::take(&mut self.events);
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
        let block = Block {
            side,
            acts: &taken,
            applied: &applied,
            bodies: &bodies,
        };
        self.tell(&block);
        self.report.site_entries += block.site_entries();
        self.commit(&block);
        self.note_money(&block);
        if !taken.is_empty() && taken.len() <= LEARNT_MAX {
            self.learn(&block);
        }
        if applied.next_roster.is_some() {
            // The votes are counted anew in the next block.
            self.block(Side::Neutral, &[]);
        }
        self.events = bodies.into_iter().filter_map(|body| body.event).collect();
        applied.receipts
    }

    /// Writes a block's changes, with the checks before and after.
    fn commit(&mut self, block: &Block<'_>) {
        self.federation.next_deadline_ms = block.applied.next_deadline_ms;
        if !self.attention.checks {
            return self.federation.state.apply(&block.applied.changes);
        }
        if block.side == Side::Hostile {
            // Signing with a key that the other side has registered would be consent.
            self.generator.honest.keys.retain(|(_, key)| {
                let row = [b"principal/", &key[..]].concat();
                !block.applied.changes.contains_key(&row)
                    || self.federation.state.get(&row).is_some()
            });
        }
        let mut found = self.checks.before(block, &self.federation);
        self.federation.state.apply(&block.applied.changes);
        found.extend(
            self.checks
                .after(block, &self.federation, &self.generator.hostile.keys),
        );
        for Violation { kind, detail } in found {
            self.violate(kind, detail);
        }
        self.generator.freed_keys = self.checks.freed_keys.0.keys().cloned().collect();
    }

    /// Notes new addresses and payouts. An honest buyer answers for the payment of her own quote, so
    /// the hostile side leaves that address alone.
    fn note_money(&mut self, block: &Block<'_>) {
        for event in block.events() {
            let address = match event {
                Event::TopUp(it) => it.top_up.as_ref().map(|it| (it.address_index, None)),
                Event::Vend(it) if block.side == Side::Hostile && block.has("vend.quote") => {
                    let is_new = |vend: &&Vend| {
                        block.applied.receipts[0].subject == vend.id && !vend.address.is_empty()
                    };
                    it.vend
                        .as_ref()
                        .filter(is_new)
                        .map(|it| (it.address_index, Some(it.price_sats)))
                }
                Event::Payout(it) => {
                    if let Some(payout) = it.payout.as_ref().filter(|it| !it.accounts.is_empty()) {
                        self.payout_id.clone_from(&payout.id);
                    }
                    None
                }
                _ => None,
            };
            self.federation.bitcoin.addresses.extend(address);
        }
    }

    fn tell(&mut self, block: &Block<'_>) {
        let (side, taken) = (block.side, block.acts);
        self.report.blocks += 1;
        if side == Side::Hostile {
            self.report
                .accepted
                .extend(taken.iter().map(|act| act.action.name));
        }
        if !self.attention.tells_story {
            return;
        }
        let mut taken = taken.to_vec();
        taken.dedup_by(|one, other| one.encoded == other.encoded);
        for act in taken.iter().take(3) {
            let by = query::caller(&self.federation.state, &act.key)
                .unwrap_or_default()
                .principal;
            self.report.story.push(format!("{by}: {act}"));
        }
        if taken.len() > 3 {
            self.report
                .story
                .push(format!("    and {} more", taken.len() - 3));
        }
        let story = &mut self.report.story;
        story.extend(
            block
                .applied
                .receipts
                .is_empty()
                .then(|| "time passes".to_owned()),
        );
        for entry in block.journal().take(TOLD_ENTRIES_MAX) {
            let postings = entry.postings.iter();
            let postings = postings.map(|one| format!("{} {:+}", one.account, one.amount_sats.0));
            story.push(format!("    {}", Vec::from_iter(postings).join(", ")));
        }
    }

    /// The honest side never learns an id of the other, so it never consents to anything.
    fn learn(&mut self, block: &Block<'_>) {
        let names_hostile = |act: &&Act| Side::Hostile.is_named_in(&act.encoded);
        // A payment or payout need not name whose it is.
        let is_observation = block.side == Side::Neutral && block.acts.len() > 1;
        let is_hostile = block.side == Side::Hostile
            || self.checks.is_trusting
            || block.acts.iter().any(names_hostile)
            || is_observation;
        let learner = if is_hostile {
            Side::Hostile
        } else {
            Side::Honest
        };
        let is_bystander = |record: &Record| {
            record
                .values()
                .any(|value| value.as_str() == Some(BYSTANDER))
        };
        let model = Model::from(block.acts[0].clone());
        if !is_bystander(&model.record) && block.acts[0].key != cast::key(BYSTANDER) {
            let means = self.generator.means(learner);
            means.knowledge.learn(&model.record);
            if learner == block.side {
                means.done.push(model);
            }
        }
        // The last event only counts the block's actions.
        let outputs = &block.applied.outputs;
        for bytes in &outputs[..outputs.len() - 1] {
            let message = DynamicMessage::decode(descriptor("BusBody"), &**bytes);
            let record = record(&message.expect("the ledger has encoded it"));
            // In the bytes, the tag of the next field can look like the last letter of an id.
            let mut ids = record.values().filter_map(Value::as_str);
            let has_hostile_id = ids.any(|id| Side::of(id) == Some(Side::Hostile));
            let learner = if has_hostile_id || Side::Hostile.is_named_in(bytes) {
                Side::Hostile
            } else {
                learner
            };
            if !is_bystander(&record) {
                self.generator.means(learner).knowledge.learn(&record);
            }
        }
    }
}
