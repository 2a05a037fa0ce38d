//! A machine's past stays with its site. The cashier is staff in the south, and Bob in the hall.

use dctrl_ledger::audience::{self, Reader};
use dctrl_ledger::inbox::Owner;
use dctrl_ledger::{circles, records};
use dctrl_proto::protocol_version::OLDEST;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{ApiKey, GetFacts, ListPassagesRequest, Outcome};

use super::bounds::site;
use super::*;
use crate::common::{ALICE, MACHINE};
use crate::sites::{machine, reader_of};

fn with_staff(version: u32) -> Federation {
    let mut all = founded(|genesis| genesis.rules = version);
    all.does(OPERATOR, "site.grant", roles("hall", "bob", &["staff"]));
    all
}

fn move_to_hall(all: &mut Federation) {
    all.overrule(
        json!({"site": {"site_id": "hall", "operator_id": "olga", "machine_ids": ["m1"]}}),
    );
    all.does(OPERATOR, "site.grant", roles("hall", "bob", &["staff"]));
}

fn api_key(site_id: &str) -> Reader {
    Reader::Program(Box::new(ApiKey {
        site_id: site_id.into(),
        topics: vec!["vend.".into()],
        ..ApiKey::default()
    }))
}

/// Whether a reader sees a sale, which has to be the same on every path.
#[track_caller]
fn sees(all: &Federation, reader: &Reader, vend: &Vend) -> bool {
    let is_it = |event: &Option<Event>| matches!(event, Some(Event::Vend(it)) if it.vend.as_ref().unwrap().id == vend.id);
    let (state, is_found) = (
        &all.state,
        query::found_vend(&all.state, reader, &vend.id).is_ok(),
    );
    let listed = query::vends(state, reader, 10, "", &"".into())
        .unwrap()
        .rows;
    assert_eq!(listed.iter().any(|it| it.id == vend.id), is_found);
    let wanted = GetFacts {
        topics: vec!["vend.".into()],
        ..GetFacts::default()
    };
    let page = records::page_within(state, reader, &wanted, &|_| true).unwrap();
    assert_eq!(page.events.iter().any(|it| is_it(&it.event)), is_found);
    for body in all.emitted.iter().filter(|it| is_it(&it.event)) {
        assert_eq!(audience::sees_event(state, reader, body), is_found);
        if let Reader::Program(key) = reader {
            assert_eq!(
                Owner::Site(key.site_id.clone()).is_concerned(state, body),
                is_found
            );
        } else if is_found {
            let filed = circles::of_record(state, &body.topic, body.event.as_ref().unwrap());
            assert!(
                circles::of_reader(state, reader)
                    .iter()
                    .any(|it| filed.contains(it))
            );
        }
    }
    is_found
}

#[test]
fn a_sale_stays_with_the_club_at_which_it_was_made() {
    for version in [OLDEST, NEWEST] {
        let mut all = with_staff(version);
        let before = all.quote();
        move_to_hall(&mut all);
        let after = all.quote();
        if version == OLDEST {
            all.upgrade_to(NEWEST);
        }
        all.does(ALICE, "vend.cancel", json!({"vend_id": before.id}));
        let seen = |reader| [&before, &after].map(|vend| sees(&all, &reader, vend));
        assert_eq!(
            [reader_of(&all, CASHIER), api_key("south")].map(seen),
            [[true, false]; 2]
        );
        let new = [
            reader_of(&all, BOB),
            api_key("hall"),
            reader_of(&all, MACHINE),
        ];
        assert_eq!(new.map(seen), [[false, true]; 3]);
    }
}

#[test]
fn the_sales_of_a_removed_site_go_to_its_parent_and_not_to_a_namesake() {
    let mut all = with_staff(NEWEST);
    all.does(MALLORY, "site.set", site("room", "south"));
    all.does(MALLORY, "machine.set", machine("m1", MACHINE, "room"));
    let vend = all.quote();
    move_to_hall(&mut all);
    all.does(MALLORY, "site.remove", json!({"site_id": "room"}));
    all.does(OPERATOR, "site.set", site("room", "hall"));
    assert_eq!(
        [CASHIER, BOB].map(|by| sees(&all, &reader_of(&all, by), &vend)),
        [true, false]
    );
}

#[test]
fn the_club_that_has_made_a_sale_resolves_it() {
    let mut all = with_staff(NEWEST);
    let vend = all.dispatched();
    all.finish(&vend, Outcome::Unknown);
    move_to_hall(&mut all);
    let resolve = json!({"vend_id": vend.id, "outcome": "Credited", "reason": "Nothing came out."});
    assert_eq!(
        [OPERATOR, MALLORY].map(|by| all.says(by, "vend.resolve", &resolve)),
        ["site.permission", ""]
    );
}

#[test]
fn a_machine_does_not_show_its_new_club_who_came_to_it_before() {
    let mut all = with_staff(NEWEST);
    let report = |all: &mut Federation, number: u64| {
        let passage = crate::clubs::merged(
            crate::fobs::id(number.into()),
            json!({"verdict": "Unknown"}),
        );
        let report = json!({"machine_id": "m1", "incarnation": 1, "number": number, "sensor": "fob", "observed_at_ms": all.now_ms, "passage": passage});
        all.does(MACHINE, "machine.report", report);
    };
    report(&mut all, 1);
    move_to_hall(&mut all);
    report(&mut all, 2);
    let request = ListPassagesRequest {
        machine_id: "m1".into(),
        ..ListPassagesRequest::default()
    };
    let count = |by| {
        query::access_log(&all.state, &reader_of(&all, by), &request)
            .unwrap()
            .passages
            .len()
    };
    assert_eq!([BOB, OPERATOR].map(count), [1, 2]);
}
