//! The report of members and dues by plan and group.

use std::cell::RefCell;
use std::rc::Rc;

use dctrl_proto::v1::{Membership, Report};

use super::currencies::{self, Movement, Reports};
use super::invoices::Debtor;
use super::period::OF_DUES;
use super::{Period, Table, add_up};

/// What a debtor was billed, has paid and still owes.
struct Dues {
    debtor: Rc<Debtor>,
    in_sats: [i64; 3],
    in_currency: [i64; 3],
}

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
    // By the debtor's number. Finding a member's rows for each movement would take much longer.
    let all = RefCell::new(Vec::<Option<Dues>>::new());
    let take = |sats: (i64, i64), it: &Movement<'_>| {
        let (mut all, debtor) = (all.borrow_mut(), &it.invoice.debtor);
        if all.len() <= debtor.number {
            all.resize_with(debtor.number + 1, || None);
        }
        let dues = all[debtor.number].get_or_insert_with(|| Dues {
            debtor: Rc::clone(debtor),
            in_sats: [0; 3],
            in_currency: [0; 3],
        });
        let within = i64::from(period.span_ms.contains(&it.time_ms));
        for (sums, (billed, paid)) in [
            (&mut dues.in_sats, sats),
            (&mut dues.in_currency, (it.billed, it.paid)),
        ] {
            add_up(sums, &[billed * within, paid * within, billed - paid]);
        }
    };
    let of_site = |_: &mut Table<3>, it: &Movement<'_>| take((0, 0), it);
    let mut in_currency = currencies::of_sites(period, OF_DUES, &|_, _| {}, Some(&of_site));
    currencies::movements_in_sats(period, |sats, it| take(sats, &it));
    let mut in_sats = Table::new();
    let ids = period.memberships().keys();
    for one in ids.filter_map(|id| period.member(id)) {
        add(&mut in_sats, one, [one.standing().runs().into(), 0, 0, 0]);
    }
    for dues in all.into_inner().into_iter().flatten() {
        let Some(one) = period.member(&dues.debtor.member_id) else {
            continue;
        };
        let [billed, paid, open] = dues.in_sats;
        add(&mut in_sats, one, [0, billed, paid, open]);
        if let Some(table) = in_currency.get_mut(&dues.debtor.currency) {
            add(table, one, dues.in_currency);
        }
    }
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
