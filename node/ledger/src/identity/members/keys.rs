//! Keys of members.

use dctrl_proto::v1::MemberId;

pub(crate) use crate::core::keys::{MEMBERS, member};
use crate::core::keys::{SUSPENDED_BY, text};

const SPENT: &[u8] = b"key-spent/";
pub(crate) const SIGN_INS: &[u8] = b"sign-in/";
const MAIN_KEY_SINCE: &[u8] = b"main-key-since/";
const COUNTED: &[u8] = b"member-counted/";
const RECOVERING: &[u8] = b"recovering/";
const SUSPENSIONS_DECIDED: &[u8] = b"suspension-decided/";

/// Where all of its rows are.
pub(crate) const TABLES: &[&[u8]] = &[
    MEMBERS,
    SPENT,
    MAIN_KEY_SINCE,
    SIGN_INS,
    COUNTED,
    RECOVERING,
    SUSPENDED_BY,
    SUSPENSIONS_DECIDED,
];

/// There is one while a decision keeps the member from being active.
pub(super) fn suspension_decided(member_id: &MemberId) -> Vec<u8> {
    text(SUSPENSIONS_DECIDED, member_id)
}

/// What a key with limits has taken from the tab lately.
pub(crate) fn spent(key: &[u8]) -> Vec<u8> {
    [SPENT, key].concat()
}

/// There is one while another key is about to take the place of the member's.
pub(crate) fn recovering(member_id: &MemberId) -> Vec<u8> {
    text(RECOVERING, member_id)
}

/// From when on a main key that has earlier receipts has been its member's.
pub(crate) fn main_key_since(key: &[u8]) -> Vec<u8> {
    [MAIN_KEY_SINCE, key].concat()
}

/// The member's `SignInState`.
pub(crate) fn sign_in(member_id: &MemberId) -> Vec<u8> {
    text(SIGN_INS, member_id)
}

/// How much of `what` the member has used lately, whichever key has signed.
pub(crate) fn counted(member_id: &MemberId, what: &str) -> Vec<u8> {
    text(COUNTED, &format!("{member_id}/{what}"))
}
