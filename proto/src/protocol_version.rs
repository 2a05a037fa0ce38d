//! The protocol versions.
//!
//! What an action does is part of the protocol: all nodes must carry it out alike, and a block of
//! the past must give the same result for ever. So each change of that has a number, which stands
//! in the federation's state, and a program carries out every number up to its newest. A federation
//! takes up a higher one when a quorum of its nodes has approved.
//!
//! | number | what came with it |
//! | --- | --- |
//! | 0 | the first release |
//! | 1 | prices say their decimals; machines say which slots they serve, and no other is sold; `vend.cancel`, `node.upgrade`; operators decide together on rules, roles and keys, and can pause; members have several keys, also of RSA and secp256k1; sites with roles; Lightning; invitations; clubs with dues, personal data, mail and reports; doors and fobs; alarms and cash of machines; routes, lots, counts and shipments; contracts, which the shares become; promises and budgets; assets; price lists; versions of products and slots; messages; a tree in the state's digest; executors' faults; partners and guests; further chains; `member.leave`, `member.suspend`, `tab.request_cash`, `token.revoke`; weak keys and signatures that are not canonical are refused |
//! | 2 | limits on records, actions, deadlines, signers and blocks; indexes; limits on a contract's signatures and a machine's queue; door lists, slot prices and payments catch up over several blocks; one debt and limit for each operator, `debt.settle`, and cover for payouts; offers; locks and suspensions hold at one operator's sites; quotas by operator; contracts hold below their site; roles end with the membership; standbys, `node.ready`, `chain.sight` and `membership.import`; opening hours and `door.unlock`; sales by a machine's own coin changer; leases and `machine.doubt` |

use crate::action::REQUEST_ID_BYTES;

/// The highest number that this program can carry out.
pub const NEWEST: u32 = 2;

/// What the request id of an approval begins with.
const APPROVAL: &[u8; 12] = b"dctrl rules ";

/// The request id of a node's approval of this protocol version: the approval can be
/// found by it, even if it was ordered under a version that has no such action.
#[must_use]
pub fn approval(version: u32) -> [u8; REQUEST_ID_BYTES] {
    let mut id = [0; REQUEST_ID_BYTES];
    let (text, number) = id.split_at_mut(APPROVAL.len());
    text.copy_from_slice(APPROVAL);
    number.copy_from_slice(&version.to_be_bytes());
    id
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::ACTIONS;

    #[test]
    fn what_is_released_gets_no_other_action() {
        let of = |version| {
            ACTIONS
                .iter()
                .filter(|one| one.since_rules == version)
                .count()
        };
        assert_eq!(
            of(0),
            38,
            "a new action has a new number, see `since_rules`"
        );
        assert!(ACTIONS.iter().all(|one| one.since_rules <= NEWEST));
    }

    #[test]
    fn each_number_has_its_own_request_id() {
        assert_eq!(approval(1), *b"dctrl rules \0\0\0\x01");
    }
}
