//! The protocol versions, and the changes of behaviour that each has brought.
//!
//! All nodes must get the same result from a block, whichever release they run.
//! The federation's state therefore names a protocol version, which rises when a quorum of nodes has
//! approved. Code never compares that number: it asks whether the version has a [`Change`].

use crate::action::REQUEST_ID_BYTES;

/// The highest protocol version that this program supports.
pub const NEWEST: u32 = 4;

/// The oldest version that this program executes. Older data crosses over in a switch block.
pub const OLDEST: u32 = NEWEST - 1;

/// Whether this program executes blocks of this version.
#[must_use]
pub const fn is_executable(version: u32) -> bool {
    OLDEST <= version && version <= NEWEST
}

macro_rules! changes {
    ($($version:literal $name:ident: $sentence:literal)*) => {
        /// A change of the ledger's behaviour. A new action needs none, because it has `since_rules`.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Change {
            $(#[doc = $sentence] $name,)*
        }

        /// The version and the description of each [`Change`], in the order of the variants.
        pub const CHANGES: &[(u32, &str)] = &[$(($version, $sentence),)*];
    };
}

changes! {
    4 CodedRefusals: "A receipt holds a refusal's code, field and arguments, and its words are looked up when it is shown."
    4 DeclaredCosts: "An action costs what it declares, plus the rows that it writes and scans."
    4 NothingMovesLate: "A motor, lock or relay moves only while the person can be expected to wait. Otherwise the action is refused, the buyer is credited, or the product waits to be called."
    4 OnlyWhatCanBeDelivered: "A machine that leaves an order unanswered takes no more, and a slot that fails twice in a row goes off sale."
    4 QuotesHoldNothing: "A unit is held only once its price is paid or on its way, and unpaid quotes give way when it is gone."
    4 MachineIncidents: "The people in charge of a machine are told when something stops working, and when it works again."
    4 SideChainsFollowNodes: "A side chain goes on with the new keys, disks and successors of its nodes."
    4 LightningFollowsKey: "A node that gives itself a new key keeps its Lightning terms and invoices."
    4 Credentials: "Every credential records who made it, with which key and role, and ends or waits for the club's review when they go. Changes that an impostor would make are announced."
    4 AgreedCustody: "A node keeps a club's data and sends its email only once its operator has accepted that."
    4 PasskeysKnowTheirPort: "A passkey works only at the port where it was added, or where the member's own node now serves its pages."
    4 SigningInAgain: "A device that is signed in already can use a passkey again."
    4 TroubleIsReported: "The board hears of a disputed invoice or card payment, and at once of a chat that refuses its token."
    4 KnownCategories: "An expense claim is approved only for one of the club's categories of expenses."
    4 MergeKeepsErasure: "A duplicate's request for erasure passes to the entry that is kept."
    4 FreezeReachesPayouts: "A freeze takes the member's refunds out of payouts that are not fully signed, and staff can still take back a wrong cash entry."
    4 CoverIsRechecked: "An expense gets no more approvals or signatures once its income has left the chain, and the cover counts every payment that is not final."
    4 ReversalsKeepApart: "A vanished payment reopens an overdraft at once, and the cash that made good an earlier one does not make its earnings unbacked."
    4 GiftsDelayNothing: "Small payments that are not final delay no purchase or refund, and a member can leave with money on their tab."
    4 FormerMembersOweReturns: "Dues that go back after their member was released or has moved are booked as owed to the club."
    4 StandardDayLimit: "A balance has a standard daily limit, unless its site sets another or none."
    4 SharesByOperator: "When a block or a queue of deadlines is full, each operator still gets a share of it."
    4 PastStaysAtSite: "What a machine has sold and reported stays with the site at which it stood."
    4 ReleasesHold: "A release ends all of an operator's offers, outlasts the site that it names, and finds room for the roles that it returns."
    4 ClosingIsImmediate: "A club that closes to a partner refuses its guests' fobs at once."
    4 NoHoldOnOthers: "A club changes the price of a shared product for itself, goods in transit do not keep a site, and a handover moves all quotas."
    4 PartnerHistoryEnds: "Only the newest messages exchanged with a partner are kept, and a former partner can send few."
    4 TextsStayInPlace: "An encrypted text is accepted only in the club and the field for which it was encrypted."
    4 DataStaysWithClub: "A club's records about a member and its files are under the club's keys. Erasure waits for a debt, and keeps a ban."
    4 DoorsDecideAlone: "A door decides about every fob from its list, and reports who came encrypted for its club."
    4 UseStaysPrivate: "A request by phone reaches a club's machine encrypted. A workshop's agent encrypts its sessions, and reports each member's cost once a day."
}

impl Change {
    /// The first protocol version that has it.
    #[must_use]
    pub const fn version(self) -> u32 {
        CHANGES[self as usize].0
    }

    /// Whether a protocol version has it. In the ledger, prefer `view.has` or `scope.has`.
    #[must_use]
    pub const fn is_in(self, protocol_version: u32) -> bool {
        protocol_version >= self.version()
    }
}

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
    fn nothing_belongs_to_a_version_after_the_newest() {
        assert!(CHANGES.iter().all(|(version, _)| *version <= NEWEST));
        assert!(ACTIONS.iter().all(|one| one.since_rules <= NEWEST));
    }

    #[test]
    fn each_number_has_its_own_request_id() {
        assert_eq!(approval(1), *b"dctrl rules \0\0\0\x01");
    }
}
