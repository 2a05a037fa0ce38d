//! The protocol versions, and the changes of behaviour that each has brought.
//!
//! All nodes must get the same result from a block, and an old block must give that result for ever.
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
    1 Sites: "Sites have members, roles and invitations, and a role at a site decides who may manage its machines."
    1 Decisions: "Operators decide together on policies, roles and keys, and can pause the federation."
    1 CheckedMemberChanges: "An operator alone can no longer change who is an operator, or edit another site's members."
    1 MoreKeys: "Members can have several keys, including RSA and secp256k1 keys."
    1 StrictKeys: "Weak keys and signatures that are not canonical are refused."
    1 Clubs: "Clubs have dues, encrypted contact details, email, reports, doors and fobs."
    1 Contracts: "Members can sign contracts, and the revenue shares of the genesis become contracts."
    1 Lightning: "Members and guests can pay by Lightning."
    1 ServedSlots: "Machines report which slots they serve, and no other slot is sold."
    1 PriceLists: "Prices state their decimals, and sites can have price lists."
    1 PricingScripts: "Scripts can set prices and raise alerts."
    1 CatalogueVersions: "Slots have version numbers, and earlier versions of products are kept."
    1 DatedAllowList: "The list of allowed payout addresses records when each was added."
    1 StateProofs: "The state's digest includes a tree, so that single records can be proven."

    2 WorkLimits: "The cost of each action, deadline, signer and block is limited."
    2 Indexes: "The state has indexes, and older records are migrated in the blocks after an upgrade."
    2 DeferredWork: "Door lists, slot prices and recounts of payments can take several blocks."
    2 ContractLimits: "A contract's signatures and a member's open contracts are limited."
    2 MachineQueueLimit: "The number of purchases that wait for one machine is limited."
    2 PlainDecodingErrors: "Every damaged message is refused with the same sentence."
    2 PromptDecisions: "Decisions are reviewed only after a change, and pass in the block that gives them a majority."
    2 ResponsibleOperators: "Each site and member has a responsible operator, and others need consent to change them."
    2 OperatorQuotas: "Each operator has their own quota of doors, fobs, webhooks, side chains and other records."
    2 OperatorDebts: "Recorded cash and credit count towards an operator's debt, which has a limit."
    2 PayoutCover: "A payout has to leave enough bitcoin to cover members' balances."
    2 LocalSuspensions: "A lock or suspension applies only at the sites of one operator."
    2 WayOut: "Suspended members can still take their money out and leave."
    2 ContractsBindBelow: "A signed revenue share also binds the sites below its own."
    2 RolesEndWithMembership: "A member's admin roles at a club end with their membership."
    2 StaffAssist: "Treasurers and staff can do some jobs that used to need an operator."
    2 EncryptedTexts: "Members' names and personal texts are encrypted."
    2 Retention: "Access logs, newsletters and receipts that trace a member are deleted after a time."
    2 Erasure: "Erasing a member also removes their texts and records, and open business prevents it."
    2 CustodyHandover: "A club's last data custodian has to hand over its keys before it leaves."
    2 FobSecrets: "A club can have its own fob key, and PINs are protected by a separate secret."
    2 FobsNeedPlan: "A club that charges dues gives fobs only to guests and to members with a plan."
    2 OpeningHours: "Doors can have opening hours."
    2 EverydayKeys: "Members can sign in with an email link or the help of staff, and then get limited rights."
    2 Standbys: "A new node begins as a standby, without a vote."
    2 Leases: "A machine's heartbeat holds for a lease, so that an idle federation makes few blocks."
    2 HeartbeatUpdates: "A machine whose heartbeat shows outdated data, such as an old wallet, is sent an update."
    2 CoinChangers: "A machine can report sales that its own coin changer has made."
    2 OptionalWallet: "A federation can start without a bitcoin wallet, and add or replace one by decision."
    2 ClubAccounts: "A club keeps books and members' balances in its own currency."
    2 Fridge: "Members can buy from a fridge, and from a machine that is offline."
    2 BankBookings: "Dues are booked with the day of payment, and bank bookings can be split and undone."
    2 DirectDebits: "A club can collect dues by SEPA direct debit."
    2 InvoiceNumbers: "Invoices have consecutive numbers, tax and the club's details."
    2 SharedInvoiceAddress: "Invoices that a member gets together share one bitcoin address."
    2 ImportUndo: "An import of members can be undone."
    2 JoiningDay: "Reports count imported members from the day they joined."
    2 MoreEmails: "Members get more kinds of email, such as about a low balance or their notice."
    2 EmailResend: "An email that could not be delivered is kept, so that it can be sent again."
    2 CheckedPlaceholders: "An email template with a wrong placeholder is refused."
    2 LongerTopUps: "A Lightning top-up can be paid for two hours."
    2 WebhookSecretOverlap: "A webhook's replaced secret also signs for a day, so that the receiver has time to switch."

    3 CustodyEnds: "A node's custody and other duties end when it is removed, and do not pass to a node of the same name."
    3 AuthorityEnds: "Keys, invitations, offers, approvals and roles end with the right that they rest on."
    3 KeysStayWithOwner: "A key that has belonged to one participant cannot be registered for another."
    3 PasskeyChecks: "Passkeys are verified by the steps of the WebAuthn specification."
    3 SpendingFreeze: "Any of a member's devices can freeze their spending, and a request for recovery does so too."
    3 ClubMandates: "Only a member's club can record their direct debit mandate and their member number."
    3 OwnPurchases: "A member who was only named as a buyer, or has redeemed a claim, does not owe the price if its payment vanishes."
    3 Reversals: "What was derived from a vanished or returned payment is taken back, or becomes the debt of whoever took the risk."
    3 FinalMoney: "Only money from final payments can be paid out or leave for a partner federation."
    3 OfflineAllowance: "The offline allowance limits all of a fob's purchases at a machine together."
    3 PayoutLimits: "Raising a payout's fee checks the cover again, and consolidations are limited."
    3 NoBlocking: "One participant's records cannot make the ledger refuse another's."
    3 BoundedWork: "The work that a participant, partner or side chain causes for others is limited."
    3 ClockLeaps: "Billing waits after a leap of a sole voter's clock, until that node confirms the time."
    3 Succession: "A standby's operator can run the club after a takeover, and a server's own key is protected."
    3 CatchingUp: "After a recovery, partners and doors bring back what they know of the lost blocks."
    3 WholeBooks: "A club's books hold every line of its statements, and a year can be closed."
    3 InvoicesAsIssued: "An invoice keeps its plan's name, and a change of plan bills no month twice."
    3 DatedChanges: "Prices, plans, pauses and notices take effect on a chosen day, and members are told."
    3 MemberRecords: "A club keeps each member's history, has a waiting list, and can merge duplicates."
    3 Workshop: "A club controls who uses its tools, takes bookings for them, and charges for their use."
    3 Cards: "Members and guests pay by card, and a saved card is charged when an invoice is due."
    3 BillingKeys: "An outside biller gets the same idempotency key for an invoice that a restore has issued again."
    3 Connections: "Members sign in to a club's applications, and the club has a public status, calendar feeds and chat notices."
    3 HouseholdEnds: "A household is dissolved when its payer leaves, even if leaving lifts a suspension."
    3 ImportBatches: "One action can add or change many members of a club."
    3 LeafDigests: "From the next epoch on, nodes hash each transaction once instead of twice."

    4 CodedRefusals: "A receipt holds a refusal's code, field and arguments, and its words are looked up when it is shown."
    4 DeclaredCosts: "An action costs what it declares, plus the rows that it writes and scans."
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
