//! The same workshop, once its agent encrypts its sessions.

use dctrl_proto::calendar::Zone;
use dctrl_proto::v1::{PhonePass, WorkshopReport};
use prost::Message;

use super::*;
use crate::common::NODES;

impl Shop {
    fn private() -> Self {
        Self::new().encrypting()
    }

    fn encrypting(self) -> Self {
        let mut shop = self;
        let key_id = (shop.all).makes(NODES[0], "text_key.add", crate::doors::sealed_log::key(1));
        shop.tell(json!({"log": {"key_id": key_id, "sealed": "00"}}));
        shop
    }

    fn tell(&mut self, more: Value) {
        let number = self.numbered(ToolReport::default()).number;
        let report =
            json!({"machine_id": "shop", "incarnation": 1, "number": number, "sensor": "tool"});
        self.all.does(AGENT, "machine.report", merged(report, more));
    }

    fn of_today(&self, id: &str, more: Value) -> Value {
        let day = Zone::default().day(self.all.now_ms).to_string();
        merged(json!({"id": id, "site_id": "hall", "day": day}), more)
    }

    fn sum(&mut self, id: &str, more: Value) {
        self.tell(json!({"workshop": self.of_today(id, more)}));
    }

    fn settlement(&self, id: &str, more: Value) -> Value {
        json!({"machine_id": "shop", "report": self.of_today(id, more)})
    }

    fn settle(&mut self, node: usize, id: &str, more: Value) -> String {
        self.all
            .says(NODES[node], "workshop.settle", &self.settlement(id, more))
    }
}

fn charge(member_id: &str, amount: u64) -> Value {
    json!({"charge": {"member_id": member_id, "amount": amount}})
}

#[test]
fn a_days_sum_is_charged_once_and_only_to_those_whom_the_club_may_charge() {
    let mut shop = Shop::private();
    let offline = json!({"charge": {"member_id": "bob", "amount": 30, "offline_fob_id": hex::encode(tap(1).id())}});
    shop.sum("a", charge("bob", 200));
    shop.sum("a", charge("bob", 200));
    shop.sum("b", merged(charge("bob", 1), json!({"site_id": "other"})));
    shop.sum("c", merged(charge("bob", 2), json!({"day": "2001-01-01"})));
    shop.sum("d", charge("alice", 4));
    shop.sum("e", offline.clone());
    shop.all.does(BOB, "fob.revoke", crate::fobs::id(1));
    shop.sum("f", offline);
    assert_eq!(shop.all.bobs().balance, 770);
    assert_eq!(shop.count(OPERATOR, "account"), 1);

    let totals = json!({"totals": {"tool_id": shop.tool_id, "sessions": 2, "seconds": 90}});
    (0..2).for_each(|_| shop.sum("g", totals.clone()));
    assert_eq!(
        (
            shop.tool().used_seconds,
            shop.count(OPERATOR, "tool-session")
        ),
        (90, 0)
    );
}

#[test]
fn only_an_agent_with_tools_charges_and_also_a_guest_who_has_left_since_the_session() {
    let mut shop = Shop::private();
    shop.add_alice();
    shop.does(OPERATOR, "training.record", json!({"member_id": "alice"}));
    grant(&mut shop.all, OPERATOR, "hall", "alice", &[]);
    shop.does(OPERATOR, "tool.connect", json!({}));
    shop.all.wait(HOUR);
    shop.sum("a", charge("alice", 4));
    assert_eq!(shop.alices_balance(), -4);
    (0..49).for_each(|_| shop.all.wait(HOUR));
    shop.sum("b", charge("bob", 4));
    assert_eq!(shop.all.bobs().balance, 1_000);
}

#[test]
fn the_agents_list_follows_prices_and_says_when_a_booking_would_be_released() {
    let mut shop = Shop::private();
    shop.change(json!({}), json!({"per_hour": 7}));
    shop.all.wait(1_000);
    assert_eq!(shop.list().tools[0].prices.unwrap().per_hour, 7);
    for (is_kept, left) in [(true, 1), (false, 0)] {
        let mut shop = Shop::private();
        shop.does(BOB, "booking.make", shop.slot(1, 60));
        shop.all.wait(1_000);
        let listed = shop.list().tools[0].bookings[0];
        assert_eq!(listed.release_ms, listed.from_ms + 20 * MINUTE);
        if is_kept {
            shop.sum(
                "kept",
                json!({"kept": {"tool_id": shop.tool_id, "from_ms": listed.from_ms}}),
            );
        }
        for _ in 0..50 {
            shop.all.wait(MINUTE / 2);
            shop.beat();
        }
        assert_eq!(shop.tool().booked.len(), left);
    }
}

#[test]
fn a_start_and_a_stop_are_relayed_and_erasure_hides_the_sessions_before_it() {
    let mut shop = Shop::private();
    shop.beat();
    assert_eq!(shop.says(BOB, "tool.start", json!({})), query::NEEDS_RELAY);
    assert_eq!(
        shop.says(BOB, "tool.stop", json!({"session_id": "s1"})),
        query::NEEDS_RELAY
    );
    let start = shop
        .all
        .written(BOB, "tool.start", &shop.payload("tool.start", json!({})));
    let relay = query::relay(&shop.all.state, shop.all.now_ms, &start).unwrap();
    let digest = dctrl_proto::phone::pass_digest(&relay.request.pass);
    assert!(shop.list().users.iter().any(|it| it.phones == digest));

    let used_ms = shop.all.now_ms;
    shop.add_alice();
    grant(&mut shop.all, OPERATOR, "hall", "alice", &["guest"]);
    shop.all
        .does(ALICE, "person.erase", json!({"member_id": "alice"}));
    shop.all.wait(1_000);
    let is_shown = |time_ms| {
        query::is_still_shown(
            &shop.all.state,
            &"hall".into(),
            shop.all.now_ms,
            (&"alice".into(), time_ms),
        )
    };
    assert_eq!([used_ms, shop.all.now_ms].map(is_shown), [false, true]);
}

#[test]
fn a_custodian_reports_for_an_agent_that_is_offline_and_that_adds_only_the_rest() {
    let mut shop = Shop::private();
    let tool_id = shop.tool_id.clone();
    let totals = |seconds| json!({"totals": {"tool_id": tool_id, "seconds": seconds}});
    shop.beat();
    assert_eq!(shop.settle(0, "a", charge("bob", 200)), "workshop.settle");
    shop.all.wait(DAY + HOUR);
    assert_eq!(shop.settle(3, "a", charge("bob", 200)), "workshop.settle");
    for amount in [200, 200, 150] {
        assert_eq!(shop.settle(0, "a", charge("bob", amount)), "");
        assert_eq!(shop.all.bobs().balance, 800);
    }
    assert_eq!(shop.settle(0, "b", totals(60)), "");
    for _ in 0..2 {
        shop.sum("a", charge("bob", 230));
        shop.sum("b", totals(90));
        assert_eq!(
            (shop.all.bobs().balance, shop.tool().used_seconds),
            (770, 90)
        );
    }
}

#[test]
fn a_custodian_has_a_week_to_report_the_last_day_of_an_agent_that_was_replaced_or_moved() {
    let changes: [Change; 2] = [
        |shop| {
            shop.all
                .does(OPERATOR, "machine.reset", json!({"machine_id": "shop"}))
        },
        |shop| {
            shop.all
                .does(OPERATOR, "machine.set", machine("shop", AGENT, "street"))
        },
    ];
    for change in changes {
        let mut shop = Shop::private();
        let sum: WorkshopReport =
            serde_json::from_value(shop.of_today("a", charge("bob", 200))).unwrap();
        let due = |shop: &Shop| {
            let sums = |_: &_, _: &_| [(String::new(), sum.clone())].into();
            query::unsettled(&shop.all.state, shop.all.now_ms, "node-0", sums)
        };
        change(&mut shop);
        assert_eq!(due(&shop), [], "it would tell when Bob came");
        shop.all.wait(DAY + HOUR);
        shop.beat();
        for it in due(&shop) {
            shop.all.submit(NODES[0], &it).unwrap();
        }
        assert_eq!((shop.all.bobs().balance, due(&shop)), (800, vec![]));
        (0..6).for_each(|_| shop.all.wait(DAY));
        shop.beat();
        assert_eq!(shop.settle(0, "b", charge("bob", 1)), "workshop.settle");
    }
}

#[test]
fn a_day_is_charged_although_the_agents_clock_ran_ahead() {
    let mut shop = Shop::private();
    let day = Zone::default().day(shop.all.now_ms).plus(3).to_string();
    shop.sum("a", merged(charge("bob", 200), json!({"day": day})));
    assert_eq!(shop.all.bobs().balance, 800);
}

#[test]
fn erasure_waits_until_the_last_sessions_have_been_charged() {
    for (amount, later) in [(0, ""), (4, "person.debt")] {
        let mut shop = Shop::private();
        let erase = |shop: &mut Shop| {
            shop.all
                .says(ALICE, "person.erase", &json!({"member_id": "alice"}))
        };
        shop.add_alice();
        shop.does(OPERATOR, "training.record", json!({"member_id": "alice"}));
        assert_eq!(erase(&mut shop), "person.unbilled");
        grant(&mut shop.all, OPERATOR, "hall", "alice", &["guest"]);
        assert_eq!(erase(&mut shop), "person.unbilled");
        // An agent without a network still takes her fob for a day.
        shop.all.wait(2 * DAY + HOUR);
        assert_eq!(erase(&mut shop), "person.unbilled");
        shop.sum("a", charge("alice", amount));
        (0..24).for_each(|_| shop.all.wait(HOUR));
        assert_eq!(erase(&mut shop), later);
    }
}

#[test]
fn the_agent_hears_that_a_phone_is_frozen() {
    const PHONE: u8 = 77;
    let mut shop = Shop::private();
    assert_eq!(shop.all.issue(NODES[0], "bob", PHONE), "");
    let frozen = |shop: &mut Shop| {
        shop.all.wait(1_000);
        shop.beat();
        let stop = shop.payload("tool.stop", json!({"session_id": "s1"}));
        let stop = shop.all.written(BOB, "tool.stop", &stop);
        let pass = query::relay(&shop.all.state, shop.all.now_ms, &stop)
            .unwrap()
            .request
            .pass;
        assert_eq!(
            shop.list().users[0].phones,
            dctrl_proto::phone::pass_digest(&pass)
        );
        let keys = PhonePass::decode(&*pass).unwrap().keys;
        Vec::from_iter(keys.iter().map(|it| it.frozen_until_ms > shop.all.now_ms))
    };
    shop.all.does(BOB, "member.freeze", json!({}));
    assert_eq!(frozen(&mut shop), [false, true]);
    shop.all.does(BOB, "member.unfreeze", json!({}));
    assert_eq!(frozen(&mut shop), [false, false]);
}

#[test]
fn sessions_in_clear_and_encrypted_ones_share_the_free_hours() {
    let mut shop = Shop::private();
    shop.change(json!({}), json!({"per_session": 0}));
    shop.does(
        OPERATOR,
        "tool.offer",
        json!({"free": {"plan_id": "year", "hours": 1}}),
    );
    shop.all.wait(1_000);
    shop.report(ToolReport {
        other_free_minutes: 50,
        ..shop.ended("s1", 1, 30)
    });
    shop.all.wait(1_000);
    assert_eq!(shop.all.bobs().balance, 800);
    assert_eq!(shop.list().tools[0].free_minutes_used[0].minutes, 10);
}

#[test]
fn a_list_that_runs_out_of_room_has_those_with_a_fob() {
    let mut shop = Shop::private();
    grant(&mut shop.all, OPERATOR, "hall", "alice", &["member"]);
    shop.does(OPERATOR, "training.record", json!({"member_id": "alice"}));
    shop.all.wait(1_000);
    let users = shop.list().users;
    assert_eq!(
        Vec::from_iter(users.iter().map(|it| it.member_id.as_str())),
        ["bob", "alice", "olga"]
    );
}

#[test]
fn after_the_upgrade_the_list_has_the_phones_of_those_who_were_trained_before() {
    let mut all = crate::sites::two_sites_with(|it| it.rules = 3);
    all.announce();
    all.prices();
    all.set_club(json!({}));
    all.enrol("bob", json!({"terms": {"plan_id": "year"}}));
    let mut shop = Shop::open(all);
    shop.all.upgrade_to(4);
    (0..5).for_each(|_| shop.all.wait(1_000));
    let mut shop = shop.encrypting();
    shop.beat();
    assert_eq!(shop.says(BOB, "tool.start", json!({})), query::NEEDS_RELAY);
    let start = shop
        .all
        .written(BOB, "tool.start", &shop.payload("tool.start", json!({})));
    let relay = query::relay(&shop.all.state, shop.all.now_ms, &start).unwrap();
    let digest = dctrl_proto::phone::pass_digest(&relay.request.pass);
    let permit = shop
        .list()
        .permit(&shop.tool_id, |it| it.phones == digest, shop.all.now_ms);
    assert_eq!(permit.unwrap().user.member_id, "bob");
}

inventory::submit!(crate::released::growth::Samples(|| {
    let mut shop = Shop::private();
    shop.beat_as(false);
    let sum = shop.settlement("a", charge("bob", 200));
    let signed = vec![shop.all.written(NODES[0], "workshop.settle", &sum)];
    (shop.all, signed)
}));
