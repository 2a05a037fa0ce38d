//! The hall as a club in Berlin, from 15 January 2027 on. Bob is its member.

mod any_order;
mod assisting;
pub(crate) mod bank;
mod batches;
mod books;
mod cards;
mod changes;
mod debits;
mod directory;
mod dunning;
pub(crate) mod email;
pub(crate) mod import;
mod invoicing;
mod member_records;
mod mistakes;
mod old_reports;
mod paying;
mod rebilling;
mod records;
mod reports;
mod returns;

use dctrl_ledger::audience::Reader;
use dctrl_ledger::query;
use dctrl_proto::calendar::{Day, Zone};
use dctrl_proto::v1::{
    DuesInvoice, MailKind, MemberMail, Membership, MembershipReply, PaymentObserve, Standing, Vend,
};
use serde_json::{Value, json};

use crate::common::{Federation, Key, NODES, OPERATOR};
use crate::servers::server_key;
use crate::sites::two_sites;

pub(crate) const HOUR: u64 = 3_600_000;

pub(crate) fn rules() -> Value {
    json!({
        "site_id": "hall", "zone": "Europe/Berlin", "zone_rule": "CET-1CEST,M3.5.0,M10.5.0/3",
        "notice_days": 10, "grace_days": 5, "lock_days": 3, "keepers": ["node-0", "node-1"], "biller": "node-0",
        "plans": [
            {"id": "year", "name": "Year", "amount": 12_000, "months": 12, "whole_periods": true},
            {"id": "month", "name": "Month", "amount": 3_100, "months": 1, "family_amount": 1_000},
        ],
    })
}

pub(crate) fn merged(mut all: Value, more: Value) -> Value {
    all.as_object_mut()
        .unwrap()
        .extend(more.as_object().unwrap().clone());
    all
}

/// The ledger cannot tell it from what is really sealed.
pub(crate) fn sealed(nodes: &[u8]) -> Value {
    let wrap = |node: &u8| json!({"node": format!("node-{node}"), "key": hex::encode([*node; 32]), "wrapped": "00".repeat(80)});
    json!({"sealed": "5ea1ed", "has_mail": true, "wraps": nodes.iter().map(wrap).collect::<Vec<_>>()})
}

/// With these changes to its rules, and these terms for Bob, who has been there for years.
pub(crate) fn club_with(changes: Value, terms: Value) -> Federation {
    let mut club = two_sites();
    club.announce();
    club.prices();
    club.set_club(changes);
    club.enrol(
        "bob",
        json!({"terms": terms, "joined_on": "2020-02-29", "details": sealed(&[0, 1])}),
    );
    club
}

/// Bob owes 12,000 sats by 25 January.
pub(crate) fn club() -> Federation {
    club_with(json!({}), json!({"plan_id": "year"}))
}

impl Federation {
    /// Carries out an action that has to succeed. For `club.set`, the custodians agree.
    #[track_caller]
    pub(crate) fn does(&mut self, seed: u8, name: &str, json: Value) {
        let mut rule = self.says(seed, name, &json);
        if rule.starts_with("custody.") && name == "club.set" {
            let names = json["club"]["keepers"].as_array().unwrap().iter();
            self.give_nodes(seed, &Vec::from_iter(names.flat_map(Value::as_str)));
            rule = self.says(seed, name, &json);
        }
        assert_eq!(rule, "", "{name} {json}");
        if name == "club.set" {
            self.accept_offers();
        }
    }

    /// Has these nodes name somebody as their operator, who can then make them custodians unasked.
    pub(crate) fn give_nodes(&mut self, operator: u8, names: &[&str]) {
        let roster = self.roster();
        for node in roster.all().filter(|it| names.contains(&it.name())) {
            let key = &node.node.as_ref().unwrap().key;
            let seed = (0..=u8::MAX)
                .find(|seed| Key::new(*seed).public() == *key)
                .unwrap();
            self.does(seed, "server_key.set", server_key(self, seed, operator));
        }
    }

    pub(crate) fn announce(&mut self) {
        for (node, seed) in (0..).zip(NODES) {
            self.does(
                seed,
                "keeper.announce",
                json!({"key": hex::encode([node; 32]), "sends_mail": true}),
            );
        }
    }

    pub(crate) fn prices(&mut self) {
        for node in &NODES[..3] {
            self.does(
                *node,
                "price.observe",
                json!({"currency": "EUR", "minor_per_bitcoin": 61_234_567, "sources": 1}),
            );
        }
    }

    pub(crate) fn set_club(&mut self, changes: Value) {
        self.does(
            OPERATOR,
            "club.set",
            json!({"club": merged(rules(), changes)}),
        );
    }

    #[track_caller]
    pub(crate) fn enrol(&mut self, id: &str, more: Value) {
        self.does(
            OPERATOR,
            "membership.set",
            merged(json!({"member_id": id, "site_id": "hall"}), more),
        );
    }

    /// Nothing happens until this time, in UTC.
    pub(crate) fn sleep_to(&mut self, day: &str, hour: u32) {
        self.wait(Zone::default().at_ms(Day::parse(day).unwrap(), hour) - self.now_ms);
    }

    /// The chain has been well for some hours on that day's afternoon.
    pub(crate) fn live_to(&mut self, day: &str) {
        self.sleep_to(day, 11);
        for _ in 0..3 {
            self.tip(u32::try_from(self.height).unwrap());
            self.wait(HOUR * 3 / 4);
        }
    }

    pub(crate) fn lock_bob(&mut self) {
        self.sleep_to("2027-01-31", 9);
        self.live_to("2027-02-03");
    }

    pub(crate) fn file(&self, id: &str) -> MembershipReply {
        query::membership(&self.state, &Reader::Officer, &id.into()).unwrap()
    }

    pub(crate) fn record(&self, id: &str) -> Membership {
        self.file(id).view.unwrap().membership.unwrap()
    }

    pub(crate) fn stands(&self, id: &str) -> Standing {
        self.record(id).standing()
    }

    /// Bob's first invoice.
    fn first(&self) -> DuesInvoice {
        self.file("bob").invoices.pop().unwrap()
    }

    /// To the address of that one, seen by all.
    fn send(&mut self, number: u8, sats: u64) -> PaymentObserve {
        let payment = crate::common::payment(&Vend::default(), number, sats);
        self.see(&NODES, &payment);
        payment
    }

    pub(crate) fn transfer(&mut self, amount: u64, returned: bool) {
        self.does(OPERATOR, "dues.transfer", json!({"member_id": "bob", "amount": amount, "id": self.height.to_string(), "returned": returned}));
    }

    /// All that a node could send within a day.
    pub(crate) fn outbox(&self) -> Vec<MemberMail> {
        let ids = Vec::from_iter(
            query::emails_due(&self.state, "node-0", self.now_ms + 24 * HOUR)
                .iter()
                .map(|it| it.id),
        );
        ids.into_iter()
            .map(|id| query::email_context(&self.state, id).unwrap().mail)
            .collect()
    }

    /// Sends that, and says what it was.
    pub(crate) fn post(&mut self) -> Vec<MailKind> {
        self.wait(60_000);
        let all = self.outbox();
        for mail in &all {
            self.does(NODES[0], "mail.take", json!({"mail_ids": [mail.id]}));
            self.does(
                NODES[0],
                "mail.report",
                json!({"mail_id": mail.id, "state": "Sent"}),
            );
        }
        all.iter().map(MemberMail::kind).collect()
    }

    pub(crate) fn fill_tab(&mut self, sats: u64) {
        self.does(
            OPERATOR,
            "tab.cash",
            json!({"member_id": "bob", "sats": sats, "reason": "cash"}),
        );
    }
}
