//! Keys of tabs, top-ups and refunds.

use dctrl_proto::v1::MemberId;

use crate::core::keys::text;

pub(crate) const TABS: &[u8] = b"tab/";
pub(crate) const TOP_UPS: &[u8] = b"top-up/";
pub(crate) const REFUNDS: &[u8] = b"refund/";

/// Refunds that wait for a payout, the oldest first.
pub(crate) const REFUNDS_OPEN: &[u8] = b"refund-open/";
const CASH_DAYS: &[u8] = b"cash-day/";
const PAYABLE: &[u8] = b"cash-payable/";

/// By recovery: the id of the account that has its skipped addresses.
pub(crate) const UNCLAIMED: &[u8] = b"unclaimed-account/";

/// Where all of its rows are.
pub(crate) const TABLES: &[&[u8]] = &[
    TABS,
    TOP_UPS,
    REFUNDS,
    REFUNDS_OPEN,
    CASH_DAYS,
    PAYABLE,
    UNCLAIMED,
];

/// A member's tab.
pub(crate) fn tab(member_id: &MemberId) -> Vec<u8> {
    text(TABS, member_id)
}

/// Whose tab the payments to an address go to.
pub(crate) fn top_up(address_index: u32) -> Vec<u8> {
    [TOP_UPS, &address_index.to_be_bytes()].concat()
}

pub(crate) fn refund_open(height: u64, id: &str) -> Vec<u8> {
    [REFUNDS_OPEN, &height.to_be_bytes(), id.as_bytes()].concat()
}

pub(crate) fn refund(id: &str) -> Vec<u8> {
    text(REFUNDS, id)
}

/// Cash that a member or a site recorded lately.
pub(crate) fn cash_day(who: &str) -> Vec<u8> {
    text(CASH_DAYS, who)
}

/// What somebody may pay out of a member's tab.
pub(crate) fn payable(member_id: &MemberId, by: &MemberId) -> Vec<u8> {
    text(PAYABLE, &format!("{member_id}/{by}"))
}
