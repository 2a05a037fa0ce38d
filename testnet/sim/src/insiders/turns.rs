//! What a side does when it is its turn.

use std::collections::BTreeSet;
use std::sync::Arc;

use dctrl_ledger::{StateRead, query};
use dctrl_proto::action::Description;
use dctrl_proto::consent::Pending;
use prost_reflect::Value;
use serde_json::json;

use super::cast::{self, Side};
use super::federation::{Act, descriptor};
use super::generator::Model;
use super::knowledge::{kind, record};
use super::partner::PARTNER;
use super::world::World;

/// How often a side tries to find an action of one kind that is accepted.
const TRIES: u64 = 4;
/// Copies in a flood: more than any limit that the whole federation once shared, up to routes.
const FLOOD_COPIES: usize = 260;
/// With these, the honest side could rightly change what the checks rely on.
const NOT_BY_CHANCE: [&str; 3] = ["decision.approve", "federation.pause", "key.revoke"];
/// How the names of actions start that work on the same money or rights across families.
const THEMES: [&str; 5] = [
    "tab.top_up tab.transfer refund. payout.propose dues.pay account.convert debt.",
    "vend. claim. refund.request payout.propose",
    "partner.deliver partner.pay partner.settle visit.begin tab.top_up tab.transfer",
    "fob. sale. machine.report vend.quote door.knock",
    "key. passkey. invitation. offer. recovery. decision.",
];

impl World {
    /// A theme or a few families of actions, such as `tab.`, so that a run gets deep into some features.
    pub(super) fn favourites(&mut self) -> Vec<&'static Description> {
        let prng = &mut self.generator.prng;
        let starts: Vec<&str> = match prng.pick(&THEMES).filter(|_| prng.chance(400)) {
            Some(theme) => theme.split(' ').collect(),
            None => (0..4)
                .filter_map(|_| prng.pick(&self.actions)?.name.split_inclusive('.').next())
                .collect(),
        };
        let is_chosen = |one: &&Description| starts.iter().any(|start| one.name.starts_with(start));
        self.actions.iter().copied().filter(is_chosen).collect()
    }

    /// A favourite, one that takes an id of the side's newest record, or any.
    fn choose(
        &mut self,
        side: Side,
        favourites: &[&'static Description],
    ) -> Option<&'static Description> {
        let latest = Arc::clone(&self.generator.means(side).knowledge.latest);
        let actions = &self.actions;
        let prng = &mut self.generator.prng;
        let follows = |action: &&Description| {
            descriptor(action.payload)
                .fields()
                .next()
                .is_some_and(|first| latest.contains_key(kind(&first)))
        };
        match prng.below(10) {
            0..4 => prng.pick(favourites).copied(),
            4..6 => (0..20).find_map(|_| prng.pick(actions).copied().filter(follows)),
            _ => prng.pick(actions).copied(),
        }
    }

    /// An action of this kind that would be accepted, if one is found soon.
    fn find(&mut self, side: Side, action: &'static Description) -> Option<Act> {
        if side == Side::Honest && NOT_BY_CHANCE.contains(&action.name) {
            return None;
        }
        // Left to chance, the hostile side would mostly mind its own business.
        let is_aimed = side == Side::Hostile && self.chance(500);
        self.search(side, action, TRIES * (1 + u64::from(is_aimed)), is_aimed)
    }

    /// The first of so many tries that would be accepted. An aimed one has to name the honest side.
    pub(super) fn search(
        &mut self,
        side: Side,
        action: &'static Description,
        tries: u64,
        is_aimed: bool,
    ) -> Option<Act> {
        let federation = &self.federation;
        let tries = (0..tries).filter_map(|_| self.generator.act(side, action, federation));
        let mut tries = tries.filter(|act| !is_aimed || Side::Honest.is_named_in(&act.encoded));
        // A machine at a place that is no site is every operator's.
        let gives_away = |act: &Act| {
            let site = || {
                record(&act.payload())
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

    pub(super) fn take_turn(&mut self, side: Side, favourites: &[&'static Description]) {
        let found = (0..2).find_map(|_| {
            self.choose(side, favourites)
                .and_then(|action| self.find(side, action))
        });
        if let Some(act) = found {
            self.perform(side, act);
        }
    }

    /// Carries out the action that was generated last.
    pub(super) fn perform(&mut self, side: Side, act: Act) {
        let known = self.federation.bitcoin.addresses.len();
        let receipts = self.carry_out(side, std::slice::from_ref(&act));
        self.generator.adopt_keys(side, &self.federation);
        if side == Side::Hostile && !self.checks.is_trusting {
            self.follow_up(act.action.name, known);
        }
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

    /// Often pays to an address beyond the `known` ones or for the partner, or has a new payout signed.
    fn follow_up(&mut self, name: &str, known: usize) {
        let address = self.federation.bitcoin.addresses.get(known).copied();
        if let Some(address) = address.filter(|_| self.chance(700)) {
            self.pay_by_chance(address);
        } else if ["payout.propose", "partner.pay"].contains(&name) && self.chance(500) {
            self.advance_payout();
        } else if name == "partner.settle" && self.chance(300) {
            let tab = query::tab(&self.federation.state, &PARTNER.into())
                .unwrap_or_default()
                .tab;
            self.pay_by_chance((tab.unwrap_or_default().address_index, None));
        }
    }

    /// Finds something of each kind that the honest side can do, for the check that it still can.
    pub(super) fn choose_probes(&mut self) {
        for action in &*Arc::clone(&self.actions) {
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
    pub(super) fn flood(&mut self) {
        let done = self.generator.hostile.done.clone();
        let names: BTreeSet<&str> = done.iter().map(|one| one.act.action.name).collect();
        let name = self.generator.prng.pick(&Vec::from_iter(names)).copied();
        let Some(last) = done.iter().rfind(|one| Some(one.act.action.name) == name) else {
            return;
        };
        let is_hostile = |value: &&Value| value.as_str().and_then(Side::of) == Some(Side::Hostile);

        let mut ids: Vec<Value> = last.record.values().filter(is_hostile).cloned().collect();
        ids.retain(|_| self.generator.prng.chance(700));
        let names = |one: &Model, id: &Value| one.record.values().any(|value| value == id);
        let is_first = |at: usize| {
            ids.iter()
                .any(|id| done.iter().position(|act| names(act, id)) == Some(at))
        };
        let acts = done
            .iter()
            .enumerate()
            .filter(|(at, one)| is_first(*at) || Arc::ptr_eq(&one.act, &last.act));
        let acts: Vec<&Model> = acts.map(|(_, one)| one).collect();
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
}
