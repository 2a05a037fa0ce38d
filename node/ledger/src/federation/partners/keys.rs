//! Keys of partners.

use dctrl_proto::v1::MemberId;

use crate::core::keys::text;
use crate::identity::foreign_members;

pub(super) const PARTNERS: &[u8] = crate::identity::foreign_members::PARTNERS;
pub(super) const DISPATCHES: &[u8] = b"dispatch/";
pub(super) const CALLS: &[u8] = b"partner-call/";
pub(super) const VISITS: &[u8] = b"partner-visit/";
pub(super) const GUESTS: &[u8] = b"partner-guest/";
const MESSAGES: &[u8] = b"partner-letter/";
const SPENT: &[u8] = b"partner-spent/";
pub(super) const CALL_DEADLINES: &[u8] = b"partner-deadline/";
pub(super) const CALL_TIMES: &[u8] = b"partner-deadline-at/";
pub(super) const RESTS: &[u8] = b"partner-rest/";
pub(super) const REST_TIMES: &[u8] = b"partner-rest-at/";
pub(super) const MONTHS: &[u8] = b"partner-month/";
pub(super) const MONTH_TIMES: &[u8] = b"partner-month-at/";
pub(super) const CHECKS: &[u8] = b"partner-look/";
pub(super) const CHECK_TIMES: &[u8] = b"partner-look-at/";

pub(super) const TABLES: &[&[u8]] = &[
    PARTNERS,
    DISPATCHES,
    CALLS,
    VISITS,
    GUESTS,
    MESSAGES,
    foreign_members::FOREIGN,
    SPENT,
    CALL_DEADLINES,
    CALL_TIMES,
    RESTS,
    REST_TIMES,
    MONTHS,
    MONTH_TIMES,
    CHECKS,
    CHECK_TIMES,
];

pub(super) fn partner(id: &str) -> Vec<u8> {
    text(PARTNERS, id)
}

pub(super) fn messages(partner_id: &str) -> Vec<u8> {
    text(MESSAGES, &format!("{partner_id}/"))
}

/// One that is not acknowledged.
pub(super) fn message(partner_id: &str, number: u64) -> Vec<u8> {
    [messages(partner_id), number.to_be_bytes().to_vec()].concat()
}

pub(super) fn call_id(partner_id: &str, number: u64) -> String {
    format!("{partner_id}/{number}")
}

pub(super) fn visit(partner_id: &str, member_id: &MemberId) -> Vec<u8> {
    text(VISITS, &format!("{partner_id}/{member_id}"))
}

/// By their id at home.
pub(super) fn guest(partner_id: &str, home_id: &MemberId) -> Vec<u8> {
    text(GUESTS, &format!("{partner_id}/{home_id}"))
}

pub(super) fn spent(partner_id: &str, member_id: &MemberId) -> Vec<u8> {
    text(SPENT, &format!("{partner_id}/{member_id}"))
}
