//! One operator cannot take what belongs to the others.
//!
//! Olga runs the hall with m2, and Otto the yard. Mallory runs the south with m1, her cashier and her
//! account `pupa`. Bob is at home in the hall, and Alice has no home.

mod authority;
mod bounds;
mod consent;
mod contracts;
mod debts;
mod moves;
mod offices;
mod quotas;
mod reversals;
mod shares;

use dctrl_ledger::query;
use dctrl_proto::consent::Pending;
use dctrl_proto::protocol_version::NEWEST;
use dctrl_proto::v1::{
    Genesis, Member, MoneyPolicy, OperatorDebt, Sats, SignedAction, SiteId, Vend,
};
use serde_json::{Value, json};

use crate::common::payouts::{stranger, with_payouts};
use crate::common::{Federation, Key, NODES, OPERATOR, payment};
use crate::sites::{BOB, OTTO, owner};

const MALLORY: u8 = 70;
const CASHIER: u8 = 71;
const PUPA: u8 = 72;
/// What an operator may owe, and what one person may record in a day.
const LIMIT: u64 = 100_000;
const DAY_MS: u64 = 86_400_000;

fn three_operators(genesis: &mut Genesis) {
    with_payouts(genesis);
    for (id, seed) in [("otto", OTTO), ("mallory", MALLORY)] {
        let olga = genesis.members[0].clone();
        genesis.members.push(Member {
            id: id.into(),
            key: Key::new(seed).public(),
            ..olga
        });
    }
    genesis.sites = vec![
        owner("hall", "olga"),
        owner("south", "mallory"),
        owner("yard", "otto"),
    ];
    (genesis.machines[0].site, genesis.machines[1].site) = ("south".into(), "hall".into());
    let money = MoneyPolicy {
        cash_day_sats_max: Some(Sats(LIMIT)),
        ..MoneyPolicy::default()
    };
    genesis.policy.as_mut().unwrap().money = Some(money);
}

fn member(id: &str, seed: u8, role: &str) -> Value {
    let key = hex::encode(Key::new(seed).public());
    json!({"member": {"id": id, "name": id, "key": key, "roles": [role], "status": "Active"}})
}

fn roles(site: &str, member: &str, roles: &[&str]) -> Value {
    json!({"site_id": site, "member_id": member, "roles": roles})
}

fn cash(member: &str, sats: u64) -> Value {
    json!({"member_id": member, "sats": sats, "reason": "counter"})
}

fn refund(sats: u64) -> Value {
    json!({"sats": sats, "address": stranger(1)})
}

fn club(site: &str, amount: u64) -> Value {
    json!({"club": {
        "site_id": site, "zone": "UTC", "zone_rule": "UTC0", "keepers": ["node-0"],
        "notice_days": 1, "grace_days": 1, "lock_days": 1,
        "plans": [{"id": "full", "name": "Full", "amount": amount, "months": 1}],
    }})
}

fn enrol(site: &str, member: &str) -> Value {
    json!({"member_id": member, "site_id": site, "terms": {"plan_id": "full"}})
}

fn federation() -> Federation {
    founded(|genesis| genesis.rules = NEWEST)
}

fn founded(change: impl FnOnce(&mut Genesis)) -> Federation {
    let mut all = Federation::with(|genesis| {
        three_operators(genesis);
        change(genesis);
    });
    all.does(OPERATOR, "member.set", member("bob", BOB, "member"));
    all.does(MALLORY, "member.set", member("pupa", PUPA, "member"));
    all.does(MALLORY, "member.set", member("cashier", CASHIER, "member"));
    all.does(MALLORY, "site.grant", roles("south", "cashier", &["staff"]));
    all
}

/// A state, and one of each action about debts, offers, Lightning addresses and doubts that it
/// would accept.
fn debt_and_offer_actions() -> (Federation, Vec<SignedAction>) {
    let mut all = federation();
    all.does(MALLORY, "tab.cash", cash("bob", 1_000));
    all.deposit(MALLORY, 2_000);
    let offer = all.offers(MALLORY, "site.grant", roles("south", "bob", &["staff"]));
    let terms = json!({"node": "node-0", "operator_id": "olga", "sites": ["hall"], "debt_sats_max": 10_000});
    all.overrule(json!({"lightning": terms}));
    all.does(
        NODES[0],
        "lightning.liquidity",
        json!({"inbound_sats": 10_000}),
    );
    all.does(BOB, "lightning.address", json!({"enabled": true}));
    let receive = json!({"member_id": "bob", "sats": 1_000, "description_hash": "07".repeat(32)});
    let actions = [
        all.written(MALLORY, "debt.settle", &json!({"sats": 1_000})),
        all.written(BOB, "lightning.address", &json!({"enabled": false})),
        all.written(NODES[0], "lightning.receive", &receive),
        all.written(BOB, "offer.accept", &offer),
        all.written(BOB, "offer.decline", &offer),
        all.written(NODES[0], "machine.doubt", &json!({"machine_ids": ["m1"]})),
    ];
    (all, actions.into())
}

inventory::submit!(crate::released::growth::Samples(debt_and_offer_actions));

impl Federation {
    /// A member pays bitcoin into the wallet, and it becomes final.
    fn deposit(&mut self, seed: u8, sats: u64) {
        self.does(seed, "tab.top_up", json!({}));
        let caller = query::caller(&self.state, &Key::new(seed).public()).unwrap();
        let tab = query::tab(&self.state, &caller.member.unwrap().id)
            .unwrap()
            .tab
            .unwrap();
        let to = Vend {
            address_index: tab.address_index,
            ..Vend::default()
        };
        let height = query::chain_tip(&self.state).height.max(100) + 1;
        self.confirm(
            &payment(&to, u8::try_from(tab.address_index).unwrap() + 1, sats),
            height,
        );
        self.tip(height + 10);
    }

    /// Olga and Otto decide it.
    #[track_caller]
    fn overrule(&mut self, kind: Value) {
        let decision = json!({"decision": {"kind": kind, "expires_at_ms": self.now_ms + 60_000}});
        let id = self.makes(OPERATOR, "decision.propose", decision);
        self.does(OTTO, "decision.approve", json!({"decision_id": id}));
    }

    /// The action only makes an offer. Returns the payload that answers it.
    #[track_caller]
    fn offers(&mut self, seed: u8, name: &str, json: Value) -> Value {
        let subject = self.makes(seed, name, json);
        let Some(Pending::Offer(id)) = Pending::of(&subject) else {
            panic!("{name} made {subject}")
        };
        json!({"offer_id": id})
    }

    /// The same for a proposal.
    #[track_caller]
    fn proposes(&mut self, seed: u8, name: &str, json: Value) -> Value {
        let subject = self.makes(seed, name, json);
        let Some(Pending::Decision(id)) = Pending::of(&subject) else {
            panic!("{name} made {subject}")
        };
        json!({"decision_id": id})
    }

    fn debt_of(&self, operator_id: &str) -> OperatorDebt {
        let debts = query::cover(&self.state).debts;
        debts
            .into_iter()
            .find(|debt| debt.operator_id == operator_id)
            .unwrap()
    }

    fn unbacked(&self, id: &str) -> u64 {
        query::unbacked_sats(&self.state, &id.into()).0
    }

    fn home_of(&self, seed: u8) -> SiteId {
        let sites = query::caller(&self.state, &Key::new(seed).public())
            .unwrap()
            .sites;
        sites
            .into_iter()
            .find(|row| row.home)
            .unwrap_or_default()
            .site_id
    }

    fn reads_details(&self, seed: u8, id: &str) -> bool {
        let caller = query::caller(&self.state, &Key::new(seed).public()).unwrap();
        query::require_details(&self.state, &caller, &id.into()).is_ok()
    }

    /// Whether a member could buy from their tab at m1.
    fn buys(&mut self, seed: u8, id: &str) -> Result<(), String> {
        self.heartbeat(true);
        let quote = json!({"machine_id": "m1", "slot": "A1", "member_id": id, "from_tab": true});
        self.admits(seed, "vend.quote", &quote)
            .map_err(|refusal| refusal.rule)
    }
}
