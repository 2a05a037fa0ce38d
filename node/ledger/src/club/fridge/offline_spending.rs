//! Adds up what a fob has bought at a machine that was offline.
//!
//! The allowance starts afresh once the machine has a newer list, provided that the member has
//! something to spend. So a machine can overdraw an account by one allowance per fob at most.

use dctrl_proto::v1::{AccountTerms, Machine, MemberId, SaleCharge};
use prost::Message;

use super::allowances;
use crate::core::feature::Feature;
use crate::core::keys::text;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::money::accounts::spending;

/// By machine and fob: an [`Outage`].
const OUTAGES: &[u8] = b"offline-spent/";
/// The most purchases that one allowance pays for.
const OFFLINE_SALES_MAX: usize = 200;

pub(crate) static FEATURE: Feature = Feature {
    name: "offline-spending",
    tables: &[&[OUTAGES]],
    ..Feature::NONE
};

#[derive(Clone, PartialEq, Message)]
struct Outage {
    /// Identifies the machine's newest list when the last sale was booked.
    #[prost(uint64, tag = "1")]
    list: u64,
    #[prost(string, repeated, tag = "2")]
    sale_ids: Vec<String>,
}

/// Counts a sale of `total` against its fob's allowance, or returns false if too little is left.
pub(super) fn take(
    scope: &mut Scope<'_>,
    terms: &AccountTerms,
    machine: &Machine,
    member_id: &MemberId,
    charge: &SaleCharge,
    total: i64,
) -> bool {
    if total <= 0 {
        return true;
    }
    let key = text(
        OUTAGES,
        &format!("{}/{}", machine.id, hex::encode(&charge.fob_id)),
    );
    let list = allowances::newest(scope, &machine.id);
    let has_funds = spending::available(&scope.view(), terms, &machine.site, member_id)
        .is_ok_and(|amount| amount > 0);
    let outage = tables::read::<Outage>(scope, &key).filter(|it| it.list == list || !has_funds);
    let earlier = outage.unwrap_or_default().sale_ids;
    let sales = earlier
        .iter()
        .filter_map(|id| super::find(scope, &machine.id, id));
    let (mut sale_ids, totals): (Vec<_>, Vec<_>) = sales
        .filter(|it| !it.undone)
        .map(|it| (it.id, it.total))
        .unzip();
    let fits = sale_ids.len() < OFFLINE_SALES_MAX
        && totals.iter().sum::<i64>() + total <= terms.offline_allowance.cast_signed();
    if fits {
        sale_ids.push(charge.sale_id.clone());
        scope.put(key, &Outage { list, sale_ids });
        allowances::renew(scope, &machine.site);
    }
    fits
}
