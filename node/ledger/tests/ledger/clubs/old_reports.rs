//! Reports of a club with years of history, most of which the node has added up in advance.

use dctrl_ledger::{Cache, StateRead, query};
use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{Outcome, Report};
use serde_json::json;

use super::{club_with, merged};
use crate::common::cached::Cached;
use crate::common::{Federation, OPERATOR};

const KINDS: [&str; 9] = [
    "income",
    "members",
    "balances",
    "aging",
    "groups",
    "stock",
    "chores",
    "settlement",
    "books",
];

fn month(number: u32) -> Day {
    Day::parse("2027-01-01").unwrap().first(number)
}

/// Issues what is due by this day. An invoice that lacks a fresh price is tried again each full hour.
pub(super) fn bill(club: &mut Federation, day: &str) {
    club.sleep_to(day, 9);
    club.wait(super::HOUR - 10_000);
    club.prices();
    club.wait(20_000);
}

/// Bob pays late, in parts, and sometimes has a payment returned or the rest of an invoice waived.
/// Every month he buys something. A price that is not round makes the invoices' parts round.
pub(super) fn club_after(months: u32) -> Federation {
    let changes = json!({"currency": "EUR", "decimals": 2});
    let mut club = club_with(changes, json!({"plan_id": "month", "groups": ["wood"]}));
    club.set_terms(json!({}));
    for number in 1..=months {
        bill(&mut club, &month(number).plus(24).to_string());
        match number % 6 {
            0 => club.transfer(1_001, true),
            1 => club.transfer(4_100, false),
            2 => club.transfer(777, false),
            3 => {
                if let Some(id) = club.record("bob").open.first() {
                    club.does(
                        OPERATOR,
                        "dues.decide",
                        json!({"invoice_id": id, "waive": true}),
                    );
                }
            }
            _ => {
                let open = club
                    .file("bob")
                    .invoices
                    .iter()
                    .map(|one| one.open_amount())
                    .sum();
                club.transfer(u64::max(open, 1), false);
            }
        }
        if number % 6 == 5 {
            club.pay_in(500);
            club.does(
                OPERATOR,
                "slot.restock",
                json!({"machine_id": "m1", "slot": "A2", "added": 1}),
            );
            club.buy_bar(Outcome::Dispensed);
        }
    }
    assert!(club.record("bob").invoices > months);
    club
}

fn report(state: &dyn StateRead, kind: &str, site: &str, from: Day, to: Day) -> Report {
    let request = merged(
        json!({"kind": kind, "site_id": site}),
        json!({"from": from.month(), "to": to.month()}),
    );
    query::report(state, serde_json::from_value(request).unwrap()).unwrap()
}

/// What does not depend on a report's first month: the rows of one month, or what stands at the end.
fn lasting(report: &Report, last: Day) -> Vec<(Vec<String>, Vec<i64>)> {
    let of_span = [
        "opening",
        "change",
        "shares_earned",
        "put_in",
        "sold",
        "missing",
        "dues_billed",
        "dues_paid",
    ];
    let is_monthly = report.labels[0] == "month";
    let lasts = |name: &String| is_monthly || !of_span.iter().any(|one| name.starts_with(one));
    let rows = report
        .rows
        .iter()
        .filter(|row| !is_monthly || row.labels[0] == last.month());
    rows.map(|row| {
        let numbers = row
            .numbers
            .iter()
            .zip(&report.numbers)
            .filter(|(_, name)| lasts(name));
        (
            row.labels.clone(),
            Vec::from_iter(numbers.map(|(number, _)| *number)),
        )
    })
    .filter(|(_, numbers)| numbers.iter().any(|number| *number != 0))
    .collect()
}

#[test]
fn a_report_of_one_month_agrees_with_one_that_reads_the_whole_history() {
    let (club, cache) = (club_after(20), Cache::default());
    let cached = Cached::new(&club.state, &cache);
    // Out of order, so that what was added up is sometimes too new.
    for last in (0..20).map(|step| month(step * 7 % 20 + 1)) {
        for (kind, site) in KINDS.iter().flat_map(|kind| [(kind, ""), (kind, "hall")]) {
            if (*kind, site) == ("settlement", "hall") {
                continue;
            }
            let whole = report(&club.state, kind, site, month(0).first(-1), last);
            let short = report(&cached, kind, site, last, last);
            assert_eq!(
                lasting(&short, last),
                lasting(&whole, last),
                "{kind} {site} {last}"
            );
            assert_eq!(short, report(&club.state, kind, site, last, last));
        }
    }
}

#[test]
fn a_report_reads_hardly_more_after_five_years_than_after_two() {
    let [young, old] = [24, 60].map(|months| {
        let (club, cache) = (club_after(months), Cache::default());
        let cached = Cached::new(&club.state, &cache);
        while query::prepare_reports(&cached) {}
        cached.rows.set(0);
        for kind in KINDS {
            report(&cached, kind, "", month(months - 11), month(months));
        }
        cached.rows.get()
    });
    // Invoices that were waived in part are read again.
    assert!(old < young * 3 / 2, "{young} rows, then {old}");
}

#[test]
fn a_report_reads_a_members_invoices_together() {
    let (club, cache) = (club_after(12), Cache::default());
    let cached = Cached::new(&club.state, &cache);
    report(&cached, "groups", "", month(0), month(12));
    assert!(
        (1..=3).contains(&cached.invoices.get()),
        "{:?}",
        cached.invoices
    );
}

#[test]
fn a_report_without_members_in_it_does_not_read_their_history() {
    let [before, after] = [0, 20].map(|changes| {
        let (mut club, cache) = (club_after(1), Cache::default());
        for number in 0..changes {
            let terms = json!({"plan_id": "month", "groups": [format!("g{number}")]});
            club.does(
                OPERATOR,
                "membership.set",
                json!({"member_id": "bob", "site_id": "hall", "terms": terms}),
            );
        }
        let cached = Cached::new(&club.state, &cache);
        // The first one adds up what came before its months.
        report(&cached, "books", "hall", month(0), month(1));
        cached.rows.set(0);
        report(&cached, "books", "hall", month(0), month(1));
        cached.rows.get()
    });
    assert!(after < before + 10, "{before} rows, then {after}");
}

#[test]
fn saved_sums_give_the_same_reports_after_a_restart_without_reading_the_years() {
    let (mut club, cache) = (club_after(30), Cache::default());
    let before = Cached::new(&club.state, &cache);
    while query::prepare_reports(&before) {}
    let saved = query::saved_sums(&before);
    bill(&mut club, &month(31).plus(24).to_string());
    club.transfer(777, false);

    let [restored, forgotten] = [&saved[..], &[]].map(|saved| {
        let cache = Cache::default();
        let cached = Cached::new(&club.state, &cache);
        query::restore_sums(&cached, saved);
        let asked = KINDS.iter().filter(|kind| **kind != "settlement");
        asked.fold(Vec::new(), |mut rows, kind| {
            let [from, to] = [month(20), month(31)];
            let made = report(&cached, kind, "hall", from, to);
            assert_eq!(made, report(&club.state, kind, "hall", from, to), "{kind}");
            rows.push(cached.rows.take());
            rows
        })
    });
    assert!(restored[0] < forgotten[0] / 3, "{restored:?} {forgotten:?}");
}

#[test]
fn any_months_of_the_kept_income_are_those_that_are_read_afresh() {
    let (club, cache) = (club_after(14), Cache::default());
    let cached = Cached::new(&club.state, &cache);
    for (from, to) in [(0, 14), (3, 3), (2, 7), (13, 20), (16, 17)] {
        for site in ["hall", ""] {
            let [kept, afresh] = [&cached as &dyn StateRead, &club.state]
                .map(|state| report(state, "income", site, month(from), month(to)));
            assert_eq!(kept, afresh, "{site} {from} {to}");
        }
    }
}

#[test]
fn a_members_data_does_not_read_the_years_of_others() {
    let club = club_after(12);
    let (bobs, _) = club.indexed_data("bob");
    assert!(bobs.journal.len() > 12 && !bobs.membership_history.is_empty());
    for topic in ["dues", "site-entry", "vend.m1", "topup"] {
        assert!(bobs.records.iter().any(|it| it.topic == topic), "{topic}");
    }
    let [young, old] = [club, club_after(24)].map(|club| {
        // Emails last for a month, but longer here because the club sleeps between its blocks.
        let emails = club.indexed_data("bob").0.emails.len();
        club.indexed_data("alice").1.map(|rows| rows - emails)
    });
    assert!(
        old[0] == young[0] && old[1] > young[1] + 50,
        "{young:?} {old:?}"
    );
}
