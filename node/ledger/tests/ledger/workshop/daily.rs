//! The same workshop, once its agent encrypts its sessions.

use dctrl_proto::calendar::Zone;

use super::*;
use crate::common::NODES;

impl Shop {
    fn private() -> Self {
        let mut shop = Self::new();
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

    fn sum(&mut self, id: &str, more: Value) {
        let day = Zone::default().day(self.all.now_ms).to_string();
        self.tell(
            json!({"workshop": merged(json!({"id": id, "site_id": "hall", "day": day}), more)}),
        );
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
