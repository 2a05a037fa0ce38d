//! The report of members and dues by plan and group.

use dctrl_proto::v1::{Membership, Report};

use super::currencies::{self, Movement, Reports};
use super::period::OF_DUES;
use super::{Period, Table};

/// Adds to the rows of a member's plan and groups.
fn add<const N: usize>(table: &mut Table<N>, one: &Membership, more: [i64; N]) {
    let plan = Some(one.plan_id()).filter(|id| !id.is_empty());
    table.add(&["plan", plan.unwrap_or("(family)")], more);
    for group in one.groups() {
        table.add(&["group", group], more);
    }
}

/// The columns in sats and those in each currency, from one pass over the journal.
pub(super) fn report(period: &Period<'_>) -> (Report, Reports) {
    let debtor = |it: &Movement<'_>| period.member(&it.invoice.debtor.member_id);
    let columns = |it: &Movement<'_>, (billed, paid): (i64, i64)| {
        let within = i64::from(period.span_ms.contains(&it.time_ms));
        [billed * within, paid * within, billed - paid]
    };
    let of_site = |table: &mut Table<3>, it: &Movement<'_>| {
        if let Some(one) = debtor(it) {
            add(table, one, columns(it, (it.billed, it.paid)));
        }
    };
    let mut in_currency = currencies::of_sites(period, OF_DUES, &|_, _| {}, Some(&of_site));
    let mut in_sats = Table::new();
    let ids = period.memberships().keys();
    for one in ids.filter_map(|id| period.member(id)) {
        add(&mut in_sats, one, [one.standing().runs().into(), 0, 0, 0]);
    }
    currencies::movements_in_sats(period, |sats, it| {
        let Some(one) = debtor(&it) else { return };
        let [billed, paid, open] = columns(&it, sats);
        add(&mut in_sats, one, [0, billed, paid, open]);
        if let Some(table) = in_currency.get_mut(&it.invoice.debtor.currency) {
            add(table, one, columns(&it, (it.billed, it.paid)));
        }
    });
    let note = format!(
        "Dues in sats, by the plans and groups that members had on {}.",
        period.last
    );
    let numbers @ [_, dues @ ..] = ["members", "dues_billed", "dues_paid", "dues_open"];
    let in_sats = Report {
        totals: Vec::new(),
        ..(in_sats.without_zeros()).report(&["kind", "name"], numbers, &note)
    };
    (in_sats, currencies::reports(in_currency, dues))
}
