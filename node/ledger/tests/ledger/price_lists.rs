//! The hall's own prices, where a Mate costs 1,500 sats by the catalogue.

use dctrl_ledger::query;
use dctrl_proto::v1::{GetPricesRequest, Outcome, RefusalCode, Sats, Vend};
use serde_json::{Value, json};

use crate::clubs::{club, merged};
use crate::common::{ALICE, Federation, MACHINE, OPERATOR, PRICE};
use crate::fobs::{give, id, tap};
use crate::sites::{BOB, OTTO, machine, reader_of};

fn list(id: &str, sats: u64, more: Value) -> Value {
    json!({"list": merged(json!({"site_id": "hall", "id": id, "prices": [{"product_id": "mate", "price": {"sats": sats}}]}), more)})
}

/// What somebody is asked for, who then gives up.
pub(crate) fn asked(all: &mut Federation, seed: u8, member_id: &str, slot: &str) -> Vend {
    all.heartbeat(true);
    let id = all.makes(
        seed,
        "vend.quote",
        json!({"machine_id": "m1", "slot": slot, "member_id": member_id}),
    );
    all.does(seed, "vend.cancel", json!({"vend_id": id}));
    all.vend(&id)
}

/// What a guest pays, which the machine shows, too.
pub(crate) fn guests(all: &mut Federation) -> u64 {
    let sats = asked(all, MACHINE, "", "A1").price_sats;
    assert_eq!(
        query::slots(&all.state, &"m1".into())[0]
            .price
            .as_ref()
            .map_or(PRICE, |cost| cost.sats.0),
        sats.0
    );
    sats.0
}

#[test]
fn a_price_holds_from_its_day_and_an_open_quote_keeps_its_own() {
    let mut all = club();
    all.does(
        OPERATOR,
        "prices.set",
        list("spring", 1_800, json!({"from_on": "2027-02-01"})),
    );
    all.does(
        OPERATOR,
        "prices.set",
        list(
            "party",
            900,
            json!({"from_on": "2027-02-05", "until_on": "2027-02-06"}),
        ),
    );
    // Five minutes before midnight in Berlin.
    all.sleep_to("2027-01-31", 22);
    all.wait(55 * 60_000);
    assert_eq!(guests(&mut all), PRICE);
    let open = all.guest_quote();
    all.wait(5 * 60_000);
    assert_eq!(guests(&mut all), 1_800);
    all.pay(&open, 1, PRICE);
    all.call(MACHINE, &open);
    all.finish(&open, Outcome::Dispensed);
    assert_eq!(all.balance("income:sales"), -1_500);
    for (day, sats) in [("2027-02-06", 900), ("2027-02-07", 1_800)] {
        all.sleep_to(day, 12);
        assert_eq!(guests(&mut all), sats);
    }

    // It holds below, in a slot that is new, and not where the machine is taken from there.
    all.does(
        OPERATOR,
        "site.set",
        json!({"site": {"id": "loft", "name": "Loft", "parent": "hall"}}),
    );
    all.does(
        OPERATOR,
        "site.set",
        json!({"site": {"id": "shed", "name": "Shed"}}),
    );
    all.does(OPERATOR, "machine.set", machine("m1", MACHINE, "loft"));
    all.does(
        OPERATOR,
        "slot.set",
        json!({"machine_id": "m1", "slot": "A4", "product_id": "mate", "capacity": 1}),
    );
    assert_eq!(
        (
            guests(&mut all),
            query::slots(&all.state, &"m1".into())[3]
                .price
                .clone()
                .unwrap()
                .sats
        ),
        (1_800, Sats(1_800))
    );
    all.does(OPERATOR, "machine.set", machine("m1", MACHINE, "shed"));
    assert_eq!(guests(&mut all), PRICE);
}

#[test]
fn a_member_pays_the_least_with_their_own_key_or_fob_and_nobody_else_does() {
    let mut all = club();
    all.does(
        OPERATOR,
        "prices.set",
        list(
            "members",
            1_200,
            json!({"class": "member", "percent_off": 10}),
        ),
    );
    all.does(
        OPERATOR,
        "prices.set",
        list("students", 1_000, json!({"class": "student"})),
    );
    let prices = [(BOB, "bob"), (ALICE, "alice"), (MACHINE, "bob"), (BOB, "")]
        .map(|(by, whose)| asked(&mut all, by, whose, "A1").price_sats);
    assert_eq!(prices, [1_200, PRICE, PRICE, PRICE].map(Sats));
    assert_eq!(
        [(BOB, "bob"), (ALICE, "alice")]
            .map(|(by, whose)| asked(&mut all, by, whose, "A2").price_sats.0),
        [372, 414],
        "2.25 and 2.50 EUR"
    );
    all.does(OPERATOR, "membership.set", json!({"member_id": "bob", "site_id": "hall", "terms": {"plan_id": "year", "groups": ["student"]}}));

    all.fill_tab(1_000);
    give(&mut all, OPERATOR, "hall", "bob", 1);
    all.does(BOB, "fob.set", merged(id(1), json!({"day_sats": 1_000})));
    let vend = all.guest_quote();
    all.submit(MACHINE, &tap(1).pay(&all.cluster, &vend.id, None, None))
        .unwrap();
    all.finish(&vend, Outcome::Dispensed);
    assert_eq!(
        (
            all.balance("income:sales"),
            all.balance("liability:tab:bob")
        ),
        (-1_000, 0)
    );

    let of = |seed, member_id: &str| {
        let asked = GetPricesRequest {
            site_id: "hall".into(),
            member_id: member_id.into(),
        };
        query::prices(&all.state, &reader_of(&all, seed), &asked, all.now_ms)
            .map(|it| (it.lists.len(), it.own.len()))
            .ok()
    };
    assert_eq!(
        [of(BOB, "bob"), of(ALICE, "alice"), of(ALICE, "bob")],
        [Some((2, 2)), Some((0, 0)), None]
    );
}

#[test]
fn a_list_that_cannot_hold_is_invalid_and_says_where() {
    let mut all = club();
    let days = json!({"from_on": "2027-02-05", "until_on": "2027-02-09"});
    all.does(OPERATOR, "prices.set", list("party", 900, days));
    let priced = |price: Value| {
        list(
            "x",
            1,
            json!({"prices": [{"product_id": "mate", "price": price}]}),
        )
    };
    let twice = json!({"product_id": "mate", "price": {"sats": 1}});
    for (payload, field) in [
        (
            list(
                "x",
                1,
                json!({"from_on": "2027-02-09", "until_on": "2027-02-10"}),
            ),
            "list.from_on",
        ),
        (
            list("x", 1, json!({"from_on": "2027-02-05"})),
            "list.from_on",
        ),
        (
            list("x", 1, json!({"from_on": "2027-01-14"})),
            "list.from_on",
        ),
        (
            list("x", 1, json!({"until_on": "2027-01-14"})),
            "list.until_on",
        ),
        (list("x", 1, json!({"percent_off": 5})), "list.percent_off"),
        (
            list("x", 1, json!({"prices": [twice, twice]})),
            "list.prices[1].product_id",
        ),
        (
            list(
                "x",
                1,
                json!({"prices": [{"product_id": "tea", "price": {"sats": 1}}]}),
            ),
            "list.prices[0].product_id",
        ),
        (priced(json!({"sats": 0})), "list.prices[0].price.sats"),
        (
            priced(json!({"sats": (-5_i64).cast_unsigned()})),
            "list.prices[0].price.sats",
        ),
        (
            priced(json!({"fiat": {"currency": "XXQ", "minor_units": 1}})),
            "list.prices[0].price.fiat.currency",
        ),
    ] {
        let refusal = all.admits(OPERATOR, "prices.set", &payload).unwrap_err();
        assert_eq!(
            (refusal.code(), refusal.field.as_str()),
            (RefusalCode::Invalid, field),
            "{payload}"
        );
    }
    assert_eq!(
        all.says(OTTO, "prices.set", &list("x", 1, json!({}))),
        "site.permission"
    );
}

#[test]
fn the_second_of_two_editors_is_told_the_present_version_and_earlier_ones_are_kept() {
    let mut all = club();
    let slot = json!({"machine_id": "m1", "slot": "A3", "product_id": "bar", "capacity": 5, "expected_version": 0});
    for (name, payload, version) in [
        ("prices.set", list("x", 7, json!({})), 1),
        ("slot.set", slot, 1),
        ("product.set", crate::sites::price(), 2),
    ] {
        all.does(OPERATOR, name, payload.clone());
        let refusal = all.admits(OPERATOR, name, &payload).unwrap_err();
        assert!(
            refusal.code() == RefusalCode::Aborted
                && refusal.message.contains(&format!("at version {version}")),
            "{refusal}"
        );
    }
    let earlier = query::product(&all.state, "mate").unwrap().earlier;
    assert!(
        earlier
            .iter()
            .map(|one| one.product.as_ref().unwrap().name.as_str())
            .eq(["Mate"])
    );
    all.does(
        OPERATOR,
        "prices.set",
        merged(
            list("x", 7, json!({"removed": true})),
            json!({"expected_version": 1}),
        ),
    );
    assert_eq!(asked(&mut all, MACHINE, "", "A1").price_sats, Sats(1));
}
