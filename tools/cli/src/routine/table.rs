//! The commands that only fill in one action. Their names and flags are released.

use dctrl_proto::v1;

use super::{Routine, routine};

/// An argument is written as `field`, `[field]` if it may be left out, `--field`, or
/// `--flag=field`.
pub(super) const ROUTINES: &[Routine] = &[
    routine::<v1::SaleUndo>("balances undo", "machine_id sale_id"),
    routine::<v1::BarcodeDismiss>("stock dismiss-barcode", "machine_id barcode"),
    routine::<v1::AddonRemove>("addons remove", "site_id id"),
    routine::<v1::ChainsClose>("side-chains close", "name"),
    routine::<v1::CustodyEnd>("club end-custody", "site_id node"),
    routine::<v1::ContractNotice>("contracts notice", "contract_id"),
    routine::<v1::DebtSettle>("debts settle", "--sats").about("Pay what you owe from your tab"),
    routine::<v1::DecisionWithdraw>("decisions withdraw", "decision_id")
        .about("Withdraw a proposal or your approval, or object to the recovery of your key"),
    routine::<v1::DoorOpen>("doors open", "machine_id"),
    routine::<v1::DebitCancel>("dues cancel-debit", "site_id number"),
    routine::<v1::DuesDispute>("dues dispute", "invoice_id"),
    routine::<v1::DuesDecide>("dues waive", "invoice_id")
        .switching("waive")
        .about("Waive the unpaid part of an invoice"),
    routine::<v1::DuesDecide>("dues extend", "invoice_id --until=pay_by")
        .about("Allow more time to pay an invoice, which ends any lockout or dispute over it"),
    routine::<v1::AssetLend>("equipment lend", "asset_id member_id --until=until_on"),
    routine::<v1::AssetLend>("equipment back", "asset_id").about("Record that equipment is back"),
    routine::<v1::AssetReserve>("equipment reserve", "asset_id from_on [until_on] --cancel"),
    routine::<v1::AssetMove>("equipment move", "asset_id site_id --arrived"),
    routine::<v1::FileRemove>("files remove", "site_id name"),
    routine::<v1::InvitationCancel>("invitations cancel", "invitation_id"),
    routine::<v1::TokenRevoke>("key revoke-token", "id"),
    routine::<v1::LightningSettle>("lightning settle", "--sats"),
    routine::<v1::LightningDismiss>("lightning dismiss", "invoice_id"),
    routine::<v1::BudgetMove>("lists budget", "site_id sats --out"),
    routine::<v1::MemberFreeze>("members freeze", "")
        .about("Stop all your other keys from spending, such as that of a lost phone"),
    routine::<v1::MemberUnfreeze>("members unfreeze", "")
        .about("Let all your keys spend again; a frozen key waits 14 days for that"),
    routine::<v1::MembershipMerge>("members merge", "member_id --into=into_member_id"),
    routine::<v1::MembershipWait>("members wait", "member_id"),
    routine::<v1::MembershipPause>(
        "members pause",
        "member_id --from=pause.from_on --until=pause.to_on",
    ),
    routine::<v1::MembershipPause>("members resume", "member_id")
        .about("End or withdraw a member's pause"),
    routine::<v1::MemberSuspend>("members suspend", "member_id --lift"),
    routine::<v1::OfferAccept>("offers accept", "offer_id"),
    routine::<v1::OfferDecline>("offers decline", "offer_id --member=member_id"),
    routine::<v1::PartnerOpen>("partners open", "partner_id site_id"),
    routine::<v1::PartnerOpen>("partners close", "partner_id site_id")
        .switching("close")
        .about("Close a site to a partner's members"),
    routine::<v1::PartnerSettle>("partners settle", "partner_id"),
    routine::<v1::PartnerPay>("partners pay", "partner_id")
        .about("Propose paying a partner the amount on the latest statement"),
    routine::<v1::PartnerEnd>("partners end", "partner_id --reason"),
    routine::<v1::PayoutReject>("payout reject", "payout_id --reason")
        .about("Reject a payout, as a copayer"),
    routine::<v1::PayoutCancel>("payout cancel", "payout_id --reason")
        .about("Cancel a payout; an approved one needs a transaction back to the wallet"),
    routine::<v1::PayoutAllow>("payout allow", "address --name --remove")
        .about("Add an address to the list of allowed recipients"),
    routine::<v1::PresenceSet>("present hide", "")
        .switching("hidden")
        .about("Hide that you are online"),
    routine::<v1::PresenceSet>("present show", "").about("Show that you are online"),
    routine::<v1::ReleaseUndo>("releases undo", "addon_id number"),
    routine::<v1::SiteLeave>("sites leave", "site_id").about("Give up your own roles at a site"),
    routine::<v1::SiteRemove>("sites remove", "site_id").about("Remove a site that is empty"),
    routine::<v1::SlotRestock>(
        "slots restock",
        "--machine=machine_id --slot --added --shrinkage --reason",
    ),
    routine::<v1::StockSend>("stock send", "machine_id slot units to_site_id"),
    routine::<v1::StockReceive>("stock receive", "machine_id slot shipment_id [units]"),
    routine::<v1::SlotVisit>(
        "stock visit",
        "machine_id slot --counted --discarded --added --lot --best-before=best_before --reason",
    ),
    routine::<v1::TabTransfer>("tab transfer", "--to=to_member_id --sats --text"),
    routine::<v1::TabCash>("tab cash", "member_id --sats --paid-out=paid_out --reason")
        .about("Record cash that a member has paid in, or was paid"),
    routine::<v1::TabLimit>(
        "tab limit",
        "member_id --credit=credit_limit_sats --zero-conf=zero_conf_sats_max --reason",
    ),
    routine::<v1::RefundWithdraw>("tab withdraw", "refund_id"),
    routine::<v1::VisitEnd>("visits end", "partner_id"),
];
