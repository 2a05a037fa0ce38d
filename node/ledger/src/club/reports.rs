//! Builds reports from the journal and from a [`log`] of additional data. Both are append-only, so
//! a report up to a given height is the same on every node and at any later time.

mod cash;
mod counts;
mod currencies;
mod groups;
mod invoices;
pub(crate) mod log;
mod money;
mod opening;
mod period;
mod running;
pub(crate) mod sums;

use std::collections::BTreeMap;

use dctrl_proto::site::Permission;
use dctrl_proto::v1::{
    Club, GetReportRequest, MailKind, Refusal, Report, ReportKind, ReportRow, SiteId,
};

use crate::StateRead;
use crate::club::dues;
use crate::core::deadlines::Queue;
use crate::core::feature::Feature;
use crate::core::keys::text;
use crate::core::refuse::invalid;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::responsibility::shares;
use crate::identity::sites::rights;
use crate::identity::{club_records, members};
use crate::jobs::email;
use period::Period;

const MONTHS: &[u8] = b"report-month/";
const MONTH_TIMES: &[u8] = b"report-month-at/";
/// By club: the first day of the earliest month whose report has not been emailed yet.
const UNSENT: &[u8] = b"report-unmailed/";

pub(crate) static FEATURE: Feature = Feature {
    name: "reports",
    tables: &[log::TABLES, &[MONTHS, MONTH_TIMES, UNSENT]],
    deadlines: &[&MONTH_ENDS],
    personal: &[log::PERSONAL],
    conclude: log::conclude,
    condition_changed: log::cash,
    waits_after_leap: true,
    ..Feature::NONE
};

static MONTH_ENDS: Queue = Queue {
    table: MONTHS,
    times: Some(MONTH_TIMES),
    operator_of: Some(shares::of_site),
    fire: |scope, id| email_monthly_reports(scope, &id.into()),
};

pub(crate) fn club_changed(scope: &mut Scope<'_>, before: &Club, club: &Club) {
    log::club(scope, before, club);
    email_monthly_reports(scope, &club.site_id);
}

/// Emails the reports of each month that has ended, once and in order.
fn email_monthly_reports(scope: &mut Scope<'_>, site_id: &SiteId) {
    let club = tables::must(club_records::require(scope, site_id));
    let (zone, key) = (club.clocks(), text(UNSENT, site_id));
    let present = zone.day(scope.time_ms()).first(0);
    let mut month = tables::read(scope, &key).map_or(present, |day: String| dues::day(&day));
    while month < present {
        log::time(scope);
        for id in &club.report_to {
            let is_active = members::find(scope, id)
                .is_some_and(|one| members::suspension::may_act(scope, &one));
            if is_active && rights::has(scope, id, site_id, Permission::Read) {
                email::enqueue(scope, id, site_id, MailKind::Report, &month.month());
            }
        }
        month = month.first(1);
    }
    scope.put(key, &month.to_string());
    let at_ms = zone.at_ms(month.first(1), 0).max(scope.time_ms() + 60_000);
    MONTH_ENDS.set(scope, site_id, Some(at_ms));
}

fn add_up(sums: &mut [i64], more: &[i64]) {
    for (sum, more) in sums.iter_mut().zip(more) {
        *sum = sum.saturating_add(*more);
    }
}

/// Rows of `N` numbers, keyed by their labels.
struct Table<const N: usize>(BTreeMap<Vec<String>, [i64; N]>);

impl<const N: usize> Table<N> {
    fn new() -> Self {
        Self(BTreeMap::new())
    }

    fn row(&mut self, labels: &[&str]) -> &mut [i64; N] {
        self.0
            .entry(labels.iter().map(ToString::to_string).collect())
            .or_insert([0; N])
    }

    fn add(&mut self, labels: &[&str], more: [i64; N]) {
        add_up(self.row(labels), &more);
    }

    fn without_zeros(mut self) -> Self {
        self.0.retain(|_, row| *row != [0; N]);
        self
    }

    fn report(self, labels: &[&str], numbers: [&str; N], note: &str) -> Report {
        Report {
            labels: labels.iter().map(ToString::to_string).collect(),
            numbers: numbers.map(str::to_owned).into(),
            totals: (0..N)
                .map(|at| self.0.values().map(|row| row[at]).sum())
                .collect(),
            rows: self
                .0
                .into_iter()
                .map(|(labels, row)| ReportRow {
                    labels,
                    numbers: row.into(),
                })
                .collect(),
            notes: vec![note.to_owned()],
            decimals: vec![0; N],
            ..Report::default()
        }
    }
}

/// Builds a report, reading the entries since the start of its first month.
///
/// # Errors
/// INVALID for a future height or invalid months; NOTFOUND for an unknown site or group.
pub fn report(state: &dyn StateRead, request: GetReportRequest) -> Result<Report, Refusal> {
    if running::is_kept(state, &request) {
        return running::report(state, request);
    }
    // Report an invalid kind before any other error.
    columns(&request, true)?;
    make(&Period::read(state, request, None)?)
}

/// Builds a report's columns of sats or counts, and those in each currency if it has any.
type Columns = fn(&Period<'_>) -> (Report, Option<currencies::Reports>);

fn columns(request: &GetReportRequest, has_bitcoin: bool) -> Result<Columns, Refusal> {
    let (has_group, is_whole) = (!request.group.is_empty(), is_whole(request));
    let refuse = |reason| Err(invalid("kind", reason));
    Ok(match request.kind() {
        ReportKind::Income => |it| (money::income(it), Some(currencies::income(it))),
        ReportKind::Members => |it| (counts::members(it), None),
        ReportKind::Balances if is_whole && has_bitcoin => |it| (money::accounts(it), None),
        ReportKind::Balances => |it| (money::balances(it), Some(currencies::balances(it))),
        ReportKind::Aging => |it| (money::aging(it), Some(currencies::aging(it))),
        ReportKind::Groups => |it| {
            let (in_sats, in_currency) = groups::report(it);
            (in_sats, Some(in_currency))
        },
        ReportKind::Stock if !has_group => |it| (counts::stock(it), None),
        ReportKind::Stock => return refuse(reason!("report.kind/stock")),
        ReportKind::Cash if !has_group => |it| (cash::of_machines(it), None),
        ReportKind::Cash => return refuse(reason!("report.kind/cash")),
        ReportKind::Chores => |it| (money::chores(it), None),
        ReportKind::Books => |it| {
            let note = "What a site has is positive, and what it owes or has earned is negative.";
            let in_sats = Table::<0>::new().report(&["account"], [], note);
            (in_sats, Some(currencies::books(it)))
        },
        ReportKind::Settlement if is_whole => {
            |it| (money::settlement(it), Some(currencies::settlement(it)))
        }
        ReportKind::Settlement => return refuse(reason!("report.kind/settlement")),
        ReportKind::Unspecified => {
            return refuse(reason!("report.kind/unknown"));
        }
    })
}

fn is_whole(request: &GetReportRequest) -> bool {
    request.site_id.is_empty() && request.group.is_empty()
}

fn make(period: &Period<'_>) -> Result<Report, Refusal> {
    let kind = period.request.kind();
    let (mut made, in_currency) = columns(&period.request, period.has_bitcoin)?(period);
    if let Some(in_currency) = in_currency {
        let width = made.numbers.len();
        currencies::extend(period, &mut made, in_currency);
        if !period.has_bitcoin && width > 0 {
            // Keep the first column of the groups report, which counts members.
            currencies::without_sats(&mut made, usize::from(kind == ReportKind::Groups), width);
            made.notes = vec![format!("As of {}.", period.last)];
        }
    }
    Ok(Report {
        request: Some(period.request.clone()),
        zone: period
            .club
            .as_ref()
            .map_or("UTC", |club| &club.zone)
            .to_owned(),
        ..made
    })
}
