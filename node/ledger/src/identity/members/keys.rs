//! Keys of members.

use dctrl_proto::v1::MemberId;

use crate::core::keys::text;
pub(crate) use crate::core::keys::{MEMBERS, member};

const SPENT: &[u8] = b"key-spent/";
const RECOVERING: &[u8] = b"recovering/";

/// Where all of its rows are.
pub(crate) const TABLES: &[&[u8]] = &[MEMBERS, SPENT, RECOVERING];

/// What a key with limits has taken from the tab lately.
pub(crate) fn spent(key: &[u8]) -> Vec<u8> {
    [SPENT, key].concat()
}

/// There is one while another key is about to take the place of the member's.
pub(crate) fn recovering(member_id: &MemberId) -> Vec<u8> {
    text(RECOVERING, member_id)
}
