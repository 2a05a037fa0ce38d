//! What a node keeps for the admin pages is what it would read afresh, and is cheap to keep so.

use std::collections::BTreeMap;

use dctrl_ledger::audience::Reader;
use dctrl_ledger::query::{self, DirectoryEntry};
use dctrl_ledger::{BlockInput, Cache, MemoryState, StateRead, apply};
use dctrl_proto::v1::{ClubReply, GetClubRequest, MemberId, Report};
use serde_json::json;

use super::old_reports::{bill, club_after};
use super::{club, sealed};
use crate::common::cached::Cached;
use crate::common::{Federation, OPERATOR};
use crate::fobs;
use crate::sites::BOB;

/// Applies a federation's blocks again, and shows the state after each with a node's cache.
fn replay(all: &Federation, mut look: impl FnMut(&MemoryState, &Cached<'_>)) {
    let (mut state, cache) = (MemoryState::default(), Cache::default());
    state.apply(
        &dctrl_ledger::genesis(&query::genesis(&all.state))
            .unwrap()
            .changes,
    );
    for (height, (time_ms, transactions)) in (1..).zip(&all.log) {
        let transactions = Vec::from_iter(transactions.iter().map(Vec::as_slice));
        let block = BlockInput {
            height,
            time_ms: *time_ms,
            transactions: &transactions,
        };
        let changes = apply(&state, &block).changes;
        cache.note(height - 1, height, Cache::watched(&changes).collect());
        state.apply(&changes);
        look(&state, &Cached::new(&state, &cache));
    }
    assert_eq!(state, all.state);
}

fn entries(state: &dyn StateRead, site: &str) -> BTreeMap<MemberId, DirectoryEntry> {
    let all = query::directory(state, &Reader::Officer, &site.into(), None);
    all.into_iter().map(|one| (one.id.clone(), one)).collect()
}

fn club_reply(state: &dyn StateRead) -> Option<ClubReply> {
    let request = GetClubRequest {
        site_id: "hall".into(),
        ..GetClubRequest::default()
    };
    query::club(state, &Reader::Officer, &request).ok()
}

fn income(state: &dyn StateRead, site: &str) -> Option<Report> {
    let request = json!({"kind": "income", "site_id": site, "from": "2027-03", "to": "2027-09"});
    query::report(state, serde_json::from_value(request).unwrap()).ok()
}

/// Dues that are paid in parts, returned and waived, purchases, a fob that changes hands, and roles.
fn busy_club() -> Federation {
    let mut club = club_after(9);
    club.enrol(
        "zoe",
        json!({"terms": {"plan_id": "month"}, "details": sealed(&[0])}),
    );
    assert_eq!(fobs::give(&mut club, OPERATOR, "hall", "bob", 1), "");
    club.does(OPERATOR, "fob.revoke", fobs::id(1));
    assert_eq!(fobs::give(&mut club, OPERATOR, "hall", "zoe", 1), "");
    club.does(
        OPERATOR,
        "site.grant",
        json!({"site_id": "hall", "member_id": "bob", "roles": ["member", "staff"]}),
    );
    bill(&mut club, "2027-11-25");
    let invoice_id = club.record("bob").open.pop().unwrap();
    club.does(BOB, "dues.dispute", json!({"invoice_id": invoice_id}));
    club.does(
        OPERATOR,
        "dues.decide",
        json!({"invoice_id": invoice_id, "waive": true}),
    );
    club.set_club(json!({"currency": "EUR", "decimals": 2, "zone": "UTC", "zone_rule": "UTC0", "keepers": ["node-2"]}));
    club.wait(super::HOUR);
    club
}

#[test]
fn reading_only_the_changed_members_gives_the_whole_directory() {
    let mut on_tabs = club();
    on_tabs.fill_tab(20_000);
    on_tabs.does(BOB, "dues.dispute", json!({"invoice_id": "bob.0001"}));
    for (club, site) in [(&busy_club(), "hall"), (&on_tabs, "hall"), (&on_tabs, "")] {
        let (mut kept, mut partial) = (BTreeMap::new(), 0);
        replay(club, |state, cached| {
            let Some(ids) = query::members_changed(cached, query::meta(state).height - 1)
                .filter(|_| !kept.is_empty())
            else {
                kept = entries(state, site);
                return;
            };
            kept.retain(|id, _| !ids.contains(id));
            let changed = query::directory(state, &Reader::Officer, &site.into(), Some(&ids));
            partial += changed.len();
            kept.extend(changed.into_iter().map(|one| (one.id.clone(), one)));
            assert_eq!(
                kept,
                entries(state, site),
                "at {}",
                query::meta(state).height
            );
        });
        assert!(partial > 1 && kept.contains_key("bob"));
    }
}

#[test]
fn the_kept_needs_and_income_are_those_that_are_read_afresh() {
    let (mut needs, mut incomes) = (Vec::new(), Vec::new());
    replay(&busy_club(), |state, cached| {
        assert_eq!(club_reply(cached), club_reply(state));
        for site in ["hall", ""] {
            assert_eq!(income(cached, site), income(state, site));
        }
        needs.extend(club_reply(state).map(|it| it.needs));
        incomes.extend(income(state, "hall").map(|it| it.totals));
    });
    needs.dedup();
    incomes.dedup();
    assert!(
        needs.len() > 3 && incomes.len() > 10,
        "{needs:?} {incomes:?}"
    );
}

#[test]
fn the_start_page_reads_no_more_in_a_large_club_than_in_a_small_one() {
    let [small, large] = [2, 20].map(|members| {
        let mut club = club();
        club.sleep_to("2027-03-05", 9);
        for number in 0..members {
            club.enrol(
                &format!("m{number}"),
                json!({"terms": {"plan_id": "month"}}),
            );
        }
        club.transfer(100, false);
        let mut rows = 0;
        replay(&club, |_, cached| {
            let _ = (club_reply(cached), income(cached, "hall"));
            rows = cached.rows.get();
        });
        rows
    });
    // Finding the last entry takes a few more steps of a binary search.
    assert!(large < small + 10, "{small} rows, then {large}");
}

#[test]
fn a_member_without_a_role_at_the_site_gets_nobody_elses_entry() {
    let club = busy_club();
    let seen = query::directory(
        &club.state,
        &Reader::Member("zoe".into()),
        &"hall".into(),
        None,
    );
    assert!(
        seen.iter()
            .all(|one| one.view.is_none() && one.fobs.is_empty() && one.account.is_none())
    );
    assert_eq!(entries(&club.state, "hall")["zoe"].fobs.len(), 1);
}

#[test]
fn the_pages_of_a_years_lines_follow_each_change_and_read_only_their_days() {
    let mut club = super::club_with(super::bank::in_euros(), json!({"plan_id": "month"}));
    let line = |id: usize| json!({"id": format!("l{id:02}"), "account_id": "main", "amount": -100, "booked_on": format!("2027-01-{:02}", 1 + id * 7 % 12)});
    for some in Vec::from_iter((0..60).map(line)).chunks(20) {
        club.does(
            OPERATOR,
            "books.add",
            json!({"site_id": "hall", "lines": some}),
        );
    }
    let removed = json!({"site_id": "hall", "booked_on": "2027-01-08", "line_id": "l01"});
    club.does(OPERATOR, "books.remove", removed);
    let page = |state: &dyn StateRead, reader: &Reader, shown: std::ops::Range<usize>| {
        query::newest_book_lines(state, reader, (&"hall".into(), 2027), |_| shown)
    };
    let mut most = 0;
    replay(&club, |state, cached| {
        let Ok((total, all)) = page(state, &Reader::Officer, 0..100) else {
            return;
        };
        assert!(all.len() == total && all.is_sorted_by(|a, b| a.booked_on >= b.booked_on));
        for first in (0..total).step_by(7) {
            cached.rows.set(0);
            let found = page(cached, &Reader::Officer, first..first + 7).unwrap();
            assert_eq!(found, (total, all[first..total.min(first + 7)].to_vec()));
            assert!(first == 0 || cached.rows.get() < 25, "{:?}", cached.rows);
        }
        most = most.max(total);
    });
    assert_eq!(
        (most, page(&club.state, &Reader::Officer, 0..0).unwrap().0),
        (60, 59)
    );
    assert!(page(&club.state, &Reader::Member("bob".into()), 0..1).is_err());
}
