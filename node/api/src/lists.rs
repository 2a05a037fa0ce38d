//! Lists of state, a page at a time.

use dctrl_host::clock::now_ms;
use dctrl_ledger::{audience::Reader, query};
use dctrl_proto::v1::{
    Balances, MachineList, MemberList, NodeList, PaymentList, PayoutList, ProductList, RosterList,
    SignedSats, VendList,
};
use dctrl_store::Snapshot;

use crate::{page::Page, read::ReadError, refusal};

pub(crate) fn members(
    snapshot: &Snapshot<'_>,
    reader: &Reader,
    page: &Page,
) -> Result<MemberList, ReadError> {
    let found = query::members(snapshot, reader, page.limit, &page.after);
    Ok(MemberList {
        height: snapshot.height()?,
        members: found.rows,
        next: found.next,
    })
}

pub(crate) fn nodes(snapshot: &Snapshot<'_>) -> Result<NodeList, ReadError> {
    Ok(NodeList {
        height: snapshot.height()?,
        roster: Some(query::roster(snapshot)),
        quorum: u32::try_from(query::quorum(snapshot)).unwrap_or(u32::MAX),
        proposals: query::proposals(snapshot),
        rules: query::meta(snapshot).rules,
        upgrades: query::upgrades(snapshot),
        reports: query::standby_reports(snapshot),
    })
}

pub(crate) fn rosters(snapshot: &Snapshot<'_>, page: &Page) -> Result<RosterList, ReadError> {
    let found = query::rosters(snapshot, page.limit, &page.after)?;
    Ok(RosterList {
        height: snapshot.height()?,
        rosters: found.rows,
        next: found.next,
    })
}

pub(crate) fn products(snapshot: &Snapshot<'_>, page: &Page) -> Result<ProductList, ReadError> {
    let found = query::products(snapshot, page.limit, &page.after);
    Ok(ProductList {
        height: snapshot.height()?,
        products: found.rows,
        next: found.next,
    })
}

/// A heartbeat's age is measured by this node's clock, so that a federation that
/// stands still does not show machines as alive.
pub(crate) fn machines(
    snapshot: &Snapshot<'_>,
    reader: &Reader,
    page: &Page,
) -> Result<MachineList, ReadError> {
    let (after, id) = (&page.after, &page.machine_id);
    let found = query::machines(snapshot, reader, page.limit, after, id, now_ms());
    Ok(MachineList {
        height: snapshot.height()?,
        machines: found.rows,
        next: found.next,
    })
}

pub(crate) fn vends(
    snapshot: &Snapshot<'_>,
    reader: &Reader,
    page: &Page,
) -> Result<VendList, ReadError> {
    let found = query::vends(snapshot, reader, page.limit, &page.after, &page.machine_id)?;
    Ok(VendList {
        height: snapshot.height()?,
        vends: found.rows,
        next: found.next,
    })
}

pub(crate) fn payments(
    snapshot: &Snapshot<'_>,
    reader: &Reader,
    page: &Page,
) -> Result<PaymentList, ReadError> {
    let found = query::payments(snapshot, reader, page.limit, &page.after, &page.machine_id)?;
    Ok(PaymentList {
        height: snapshot.height()?,
        payments: found.rows,
        next: found.next,
    })
}

pub(crate) fn payouts(snapshot: &Snapshot<'_>, page: &Page) -> Result<PayoutList, ReadError> {
    let found = query::payouts(snapshot, page.limit, &page.after)?;
    Ok(PayoutList {
        height: snapshot.height()?,
        payouts: found.rows,
        next: found.next,
    })
}

pub(crate) fn balances(snapshot: &Snapshot<'_>, prefix: &str) -> Result<Balances, ReadError> {
    let accounts = query::balances(snapshot, prefix);
    let sum: i128 = accounts
        .iter()
        .map(|account| i128::from(account.balance_sats))
        .sum();
    let sum_sats = i64::try_from(sum).map(SignedSats).map_err(|_| {
        refusal::out_of_range(
            "balances.sum",
            "The sum of these accounts has more than 64 bits.",
        )
    })?;
    Ok(Balances {
        cover: Some(dctrl_proto::v1::Cover {
            unswept_sats: query::unswept_sats(snapshot),
            ..query::cover(snapshot)
        }),
        height: snapshot.height()?,
        accounts,
        sum_sats,
    })
}
