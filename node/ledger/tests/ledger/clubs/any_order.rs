//! Whatever members, two clubs and the chain do, in whichever order: no block stops a node, and the
//! audit after each finds nothing.

use dctrl_proto::calendar::{Day, Zone};
use dctrl_proto::v1::{Sats, Vend};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::json;

use super::{HOUR, club_with, merged, rules};
use crate::common::{ALICE, Federation, NODES, OPERATOR, absent, in_block};
use crate::sites::{BOB, OTTO};

type Operation = (u8, usize, usize, bool, u64);

fn pass(club: &mut Federation, hours: u64) {
    club.wait(hours * HOUR);
    club.tip(u32::try_from(club.height).unwrap());
    club.wait(HOUR);
    club.tip(u32::try_from(club.height).unwrap());
    club.prices();
}

fn happen(club: &mut Federation, (what, who, other, flag, amount): Operation) {
    let people = [
        ("bob", BOB),
        ("bob", BOB),
        ("alice", ALICE),
        ("kid", OPERATOR),
    ];
    let ((id, own), plan) = (people[who], ["month", "year"][other / 3]);
    let (site, staff) = [("hall", OPERATOR), ("yard", OTTO)][usize::from(amount % 4 == 0)];
    let invoice = format!("{id}.{:04}", other + 1);
    let payment = crate::common::payment(
        &Vend::default(),
        u8::try_from(other).unwrap(),
        [1, 700, 3_000, 40_000][other],
    );
    let enrol = |terms| json!({"member_id": id, "site_id": site, "terms": terms});
    let (by, name, body) = match what {
        0 | 1 => (
            staff,
            "membership.set",
            enrol(json!({"plan_id": plan, "by_biller": flag})),
        ),
        2 => (
            staff,
            "membership.set",
            enrol(json!({"payer_id": people[other].0})),
        ),
        3 => (
            own,
            "membership.apply",
            json!({"site_id": site, "plan_id": plan}),
        ),
        4 => (
            staff,
            "membership.end",
            json!({"member_id": id, "ban": other == 0, "withdraw": other == 1}),
        ),
        5 | 6 => (
            staff,
            "dues.transfer",
            json!({"member_id": id, "amount": amount, "id": amount.to_string(), "returned": flag}),
        ),
        7 => (own, "dues.pay", json!({"sats": amount, "back": flag})),
        8 => (own, "dues.dispute", json!({"invoice_id": invoice})),
        9 => (
            staff,
            "dues.decide",
            json!({"invoice_id": invoice, "waive": flag}),
        ),
        10 => (
            NODES[0],
            "dues.billed",
            json!({"invoice_id": invoice, "paid": flag}),
        ),
        11 => (
            staff,
            "member.suspend",
            json!({"member_id": id, "lift": other > 0}),
        ),
        12 => (own, "person.erase", json!({"member_id": id})),
        13 => return club.see(&NODES[..3], &in_block(&payment, 1)),
        14 => {
            let view = if flag { absent(&payment) } else { payment };
            let all = NODES.map(|node| club.action(node, &view));
            return drop(club.block(&all));
        }
        _ => return pass(club, amount % 700),
    };
    club.says(by, name, &body);
}

/// The board changes a membership of any status from some day, or merges it with another.
fn correct(club: &mut Federation, (what, who, other, flag, amount): Operation) {
    let people = ["bob", "alice", "kid", "twin"];
    let today = Zone::default().day(club.now_ms);
    let day = |days: u64| {
        today
            .plus(i64::try_from(days % 120).unwrap() - 30)
            .to_string()
    };
    let plan = ["month", "year"][usize::from(flag)];
    let (name, body) = match what {
        0 | 1 => ("membership.merge", json!({"into_member_id": people[other]})),
        2 => (
            "membership.change",
            json!({"change": {"plan_id": plan, "from_on": day(amount)}}),
        ),
        3 => (
            "membership.change",
            json!({"change": {"payer_id": people[other]}}),
        ),
        4 => (
            "membership.pause",
            json!({"pause": flag.then(|| json!({"from_on": day(amount % 60), "to_on": day(60 + amount % 60)}))}),
        ),
        5 => ("membership.end", json!({"last_on": day(amount)})),
        6 => ("membership.end", json!({"mistake": true})),
        _ => (
            "membership.set",
            json!({"site_id": "hall", "terms": {"plan_id": plan}, "import_ms": amount}),
        ),
    };
    club.says(
        OPERATOR,
        name,
        &merged(body, json!({"member_id": people[who]})),
    );
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 24, rng_seed: RngSeed::Fixed(19), failure_persistence: None, ..Default::default()
    })]

    #[test]
    #[ignore = "simulation"]
    fn the_books_hold_and_no_day_is_billed_twice(
        decimals in 2..=4,
        operations in prop::collection::vec((0..17_u8, 0..4_usize, 0..4_usize, any::<bool>(), 1..4_000_u64), 0..120),
    ) {
        let mut club = club_with(json!({"currency": "EUR", "decimals": decimals}), json!({"plan_id": "month"}));
        club.does(OTTO, "club.set", json!({"club": merged(rules(), json!({"site_id": "yard"}))}));
        club.fill_tab(20_000);
        club.tip(1);
        operations.into_iter().for_each(|operation| happen(&mut club, operation));
        let mut all = club.file("bob").invoices;
        all.retain(|it| it.waived_sats == Sats::ZERO);
        prop_assert!(all.windows(2).all(|two| two[0].site_id != two[1].site_id || two[0].from_on > two[1].to_on), "{all:?}");
    }

    #[test]
    #[ignore = "simulation"]
    fn no_dated_change_and_no_merge_stops_a_node(
        operations in prop::collection::vec((0..25_u8, 0..4_usize, 0..4_usize, any::<bool>(), 1..4_000_u64), 0..80),
    ) {
        let mut club = club_with(json!({"currency": "EUR", "decimals": 2}), json!({"plan_id": "month"}));
        club.does(OTTO, "club.set", json!({"club": merged(rules(), json!({"site_id": "yard"}))}));
        club.tip(1);
        for (what, who, other, flag, amount) in operations {
            match what.checked_sub(17) {
                Some(what) => correct(&mut club, (what, who, other, flag, amount)),
                None => happen(&mut club, (what, who, other, flag, amount)),
            }
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 3_000, rng_seed: RngSeed::Fixed(19), failure_persistence: None, ..Default::default()
    })]

    /// Any site's operator can name one.
    #[test]
    fn no_rule_of_a_zone_stops_a_node(
        offsets in "AAA-?(0|1|24|24:59:59)BBB(-?(0|13|24:59:59))?",
        changes in r"(,(J1|J60|J365|0|365|M(1|2|12)\.[15]\.[06])(/-?(0|24|167:59:59))?){2}",
    ) {
        let zone = Zone::parse(&(offsets + &changes)).unwrap_or_default();
        for near in ["1900-01-01", "2027-12-31", "2028-02-29", "2028-12-31", "3999-12-31"] {
            for day in (-9..9).map(|days| Day::parse(near).unwrap().plus(days)) {
                prop_assert!(Day::parse(&zone.day(zone.at_ms(day, 0)).to_string()).is_some());
            }
        }
    }
}
