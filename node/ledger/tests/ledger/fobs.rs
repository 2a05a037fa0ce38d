//! Fobs at vending machines.

use dctrl_ledger::audience::Reader;
use dctrl_ledger::query;
use dctrl_proto::fob::{PinSecret, Tap, WRONG_PIN};
use dctrl_proto::v1::{FobAdd, FobPay, KeyLimits, ListFobsRequest, Outcome, RefusalCode, Sats};
use serde_json::{Value, json};

use crate::clubs::{HOUR, club, merged};
use crate::common::{Federation, MACHINE, OPERATOR, OTHER_MACHINE, PRICE};
use crate::sites::{BOB, OTTO};

pub(crate) fn tap(number: u128) -> Tap {
    Tap::new(&[7; 32], number)
}

pub(crate) fn id(number: u128) -> Value {
    json!({"fob_id": hex::encode(tap(number).id())})
}

pub(crate) fn give(all: &mut Federation, by: u8, site: &str, member: &str, number: u128) -> String {
    all.says(
        by,
        "fob.add",
        &merged(id(number), json!({"site_id": site, "member_id": member})),
    )
}

/// Bob has fob 1, and money.
pub(crate) fn hall() -> Federation {
    let mut all = club();
    all.fill_tab(20_000);
    assert_eq!(give(&mut all, OPERATOR, "hall", "bob", 1), "");
    all
}

pub(crate) fn sums(cans: u64, with_pin: u64) -> Value {
    merged(
        id(1),
        json!({"day_sats": cans * PRICE, "pin_day_sats": with_pin * PRICE}),
    )
}

/// Nothing, or why not.
fn buy(all: &mut Federation, pin: Option<&str>) -> String {
    buy_with(all, &tap(1), pin, None)
}

pub(crate) fn buy_with(
    all: &mut Federation,
    fob: &Tap,
    pin: Option<&str>,
    secret: Option<&PinSecret>,
) -> String {
    all.heartbeat(true);
    let vend = all.guest_quote();
    match all.submit(MACHINE, &fob.pay(&all.cluster, &vend.id, pin, secret)) {
        Ok(subject) if subject == vend.id => {
            all.finish(&vend, Outcome::Dispensed);
            String::new()
        }
        other => {
            all.does(MACHINE, "vend.cancel", json!({"vend_id": vend.id}));
            other.unwrap_or_else(|refusal| refusal.rule)
        }
    }
}

#[test]
fn a_fob_spends_what_its_member_allows_and_nobody_else_can() {
    let mut all = hall();
    assert_eq!(buy(&mut all, None), "fob.tab");
    assert_eq!(all.says(OPERATOR, "fob.set", &sums(9, 0)), "fob");
    let limits = KeyLimits {
        day_sats_max: Sats(2 * PRICE),
        ..KeyLimits::default()
    };
    crate::member_keys::add(&mut all, BOB, "bob", 77, Some(limits)).unwrap();
    assert_eq!(all.says(77, "fob.set", &sums(1, 0)), "key.limited");
    all.does(BOB, "fob.set", sums(2, 0));
    assert_eq!(
        [None, None, None, Some("1234")].map(|pin| buy(&mut all, pin)),
        ["", "", "fob.day", "fob.day"]
    );
    assert_eq!(all.balance("liability:tab:bob"), -17_000);
    all.wait(24 * HOUR);
    assert_eq!(buy(&mut all, None), "");
    all.lock_bob();
    assert_eq!(buy(&mut all, None), "fob.tab");
    all.does(77, "fob.revoke", id(1));
    assert_eq!(buy(&mut all, None), "fob.revoked");
}

#[test]
fn a_pin_is_chosen_within_the_hour_and_blocked_after_three_wrong_ones() {
    let mut all = hall();
    all.does(BOB, "fob.set", sums(0, 3));
    all.wait(HOUR);
    assert_eq!(buy(&mut all, Some("6666")), "fob.day");
    all.does(BOB, "fob.set", sums(0, 3));
    let (right, wrong) = (Some("1234"), Some("1235"));
    for (pin, end) in [
        (None, "fob.new_pin"),
        (right, ""),
        (None, "fob.pin"),
        (wrong, WRONG_PIN),
        (right, ""),
        (wrong, WRONG_PIN),
        (wrong, WRONG_PIN),
        (wrong, WRONG_PIN),
        (right, "fob.pin_blocked"),
    ] {
        assert_eq!(buy(&mut all, pin), end);
    }
    all.does(BOB, "fob.set", merged(sums(0, 3), json!({"new_pin": true})));
    assert_eq!([wrong; 2].map(|pin| buy(&mut all, pin)), ["", "fob.day"]);
    assert_eq!(all.balance("liability:tab:bob"), -15_500);
}

#[test]
fn what_stands_in_the_ledger_pays_for_nothing_else_and_a_jam_goes_back_to_the_tab() {
    let mut all = hall();
    all.does(BOB, "fob.set", sums(0, 9));
    let [first, second] = [(); 2].map(|()| all.guest_quote());
    let (seen, own) = (
        tap(1).pay(&all.cluster, &first.id, Some("1234"), None),
        tap(1).pay(&all.cluster, &second.id, Some("1234"), None),
    );
    assert!(all.submit(OTHER_MACHINE, &seen).is_err());
    all.submit(MACHINE, &seen).unwrap();
    assert_eq!(all.submit(MACHINE, &seen).unwrap_err().rule, "vend.state");
    for copied in [
        FobPay {
            proof: seen.proof,
            ..own.clone()
        },
        FobPay {
            pin_proof: seen.pin_proof,
            ..own
        },
    ] {
        assert_eq!(all.submit(MACHINE, &copied).unwrap_err().rule, "fob.proof");
    }
    let of_a_phone = all.quote();
    assert_eq!(
        all.submit(
            MACHINE,
            &tap(1).pay(&all.cluster, &of_a_phone.id, None, None)
        )
        .unwrap_err()
        .rule,
        "vend.state"
    );
    all.finish(&first, Outcome::Failed);
    assert_eq!(all.balance("liability:tab:bob"), -20_000);
}

#[test]
fn a_fob_has_one_member_and_is_given_out_again_without_its_sums() {
    let mut all = hall();
    all.does(BOB, "fob.set", sums(9, 0));
    let twins = [(OPERATOR, "hall", "olga"), (OTTO, "yard", "otto")].map(|(by, site, member)| {
        all.action(
            by,
            &FobAdd {
                site_id: site.into(),
                member_id: member.into(),
                fob_id: tap(99).id(),
                label: String::new(),
            },
        )
    });
    let refused: Vec<_> = all
        .block(&twins)
        .into_iter()
        .filter_map(|receipt| receipt.refusal)
        .map(|it| (it.code(), it.field))
        .collect();
    assert_eq!(refused, [(RefusalCode::Exists, "fob_id".into())]);
    assert_eq!(give(&mut all, OTTO, "yard", "bob", 2), "fob.member");
    assert_eq!(all.says(OTTO, "fob.revoke", &id(1)), "fob");
    all.does(OPERATOR, "fob.revoke", id(1));
    crate::sites::grant(&mut all, OTTO, "yard", "bob", &["guest"]);
    assert_eq!(
        [1, 20].map(|number| give(&mut all, OTTO, "yard", "bob", number)),
        ["fob.taken", ""]
    );
    for number in 1..=8 {
        assert_eq!(give(&mut all, OPERATOR, "hall", "bob", number), "");
    }
    assert_eq!(buy(&mut all, None), "fob.tab");
    assert_eq!(give(&mut all, OPERATOR, "hall", "bob", 9), "fob.count");
    all.does(BOB, "fob.revoke", id(2));
    assert_eq!(give(&mut all, OPERATOR, "hall", "bob", 9), "");
    let of_hall = ListFobsRequest {
        site_id: "hall".into(),
        ..ListFobsRequest::default()
    };
    assert_eq!(
        query::fobs(&all.state, &Reader::Officer, &of_hall)
            .unwrap()
            .fobs
            .len(),
        9
    );
    assert!(query::fobs(&all.state, &Reader::Staff("otto".into()), &of_hall).is_err());
}

#[test]
fn another_operators_machine_takes_nothing_unless_the_member_allows_it() {
    let mut all = hall();
    all.does(BOB, "fob.set", sums(9, 0));
    all.does(
        OPERATOR,
        "machine.set",
        crate::sites::machine("m1", MACHINE, "street"),
    );
    assert_eq!(buy(&mut all, None), "fob.tab");
    all.does(
        BOB,
        "fob.set",
        merged(sums(9, 0), json!({"everywhere": true})),
    );
    assert_eq!(buy(&mut all, None), "");
}
