//! Who gets through to what. It follows from nothing on purpose: what the contract says of an
//! action is compared with it, and an action without a row does not build.

use super::cast::Who::{self, *};

/// Some groups together.
pub(crate) type Those = &'static [&'static [Who]];

const OPERATORS: &[Who] = &[Operator, AdminKey];
const MEMBERS: &[Who] = &[
    Operator,
    AdminKey,
    LimitedKey,
    EverydayKey,
    Copayer,
    Staff,
    Auditor,
    Member,
    SiteOperator,
    SiteTreasurer,
    SiteStaff,
    SiteRestocker,
    SiteMember,
    SiteGuest,
];
pub(super) const KNOWN: Those = &[MEMBERS, &[Suspended, Node, Machine]];
const ALL: Those = &[Who::ALL];
const OFFICERS: Those = &[OPERATORS, &[Copayer, Staff, Auditor, Node]];
const RUN_A_SITE: Those = &[OPERATORS, &[SiteOperator]];
const INVITE: Those = &[OPERATORS, &[SiteOperator, SiteStaff]];
const SELL: Those = &[OPERATORS, &[Staff, SiteOperator, SiteStaff]];
const FILL: Those = &[OPERATORS, &[Staff, SiteOperator, SiteStaff, SiteRestocker]];
const CASH: Those = &[OPERATORS, &[Staff, SiteOperator, SiteStaff, SiteTreasurer]];
const BUY: Those = &[MEMBERS, &[Node, Machine]];
const RESOLVE: Those = &[OPERATORS, &[SiteOperator, SiteTreasurer]];
const AT_A_SITE: Those = &[OPERATORS, &[SiteOperator, SiteTreasurer, SiteStaff]];
const READ_A_SITE: Those = &[OFFICERS[0], OFFICERS[1], AT_A_SITE[1]];
const READ_A_MEMBER: Those = &[OFFICERS[0], OFFICERS[1], AT_A_SITE[1], &[SiteMember]];
const BELONG: Those = &[
    OFFICERS[0],
    OFFICERS[1],
    AT_A_SITE[1],
    &[LimitedKey, SiteRestocker, SiteMember],
];
const PAY_OUT: Those = &[OPERATORS, &[Copayer]];
/// What a suspended member needs to take their money out and leave.
const WAY_OUT: Those = &[MEMBERS, &[Suspended]];

/// Who may sign each action somewhere. At which site, the ledger's own tests say.
pub(super) const ACTIONS: [(&str, Those); dctrl_proto::action::ACTIONS.len()] = [
    ("account.convert", &[MEMBERS]),
    ("account.correct", AT_A_SITE),
    ("account.deposit", &[MEMBERS]),
    ("account.limit", AT_A_SITE),
    ("account.open", AT_A_SITE),
    ("account.pay_dues", WAY_OUT),
    ("account.pay_share", AT_A_SITE),
    ("account.terms", RUN_A_SITE),
    ("addon.remove", RUN_A_SITE),
    ("addon.report", &[&[Node]]),
    ("addon.set", RUN_A_SITE),
    ("api_key.create", RUN_A_SITE),
    ("api_key.report", &[&[Node]]),
    ("api_key.revoke", RUN_A_SITE),
    ("asset.lend", FILL),
    ("asset.move", FILL),
    ("asset.reserve", &[MEMBERS]),
    ("asset.set", FILL),
    ("bank.book", AT_A_SITE),
    ("bank.columns", AT_A_SITE),
    ("bank.undo", AT_A_SITE),
    ("barcode.dismiss", FILL),
    ("budget.move", &[MEMBERS]),
    ("cash.count", CASH),
    ("chain.observe", &[&[Node]]),
    ("chain.sight", &[&[Node]]),
    ("chains.anchor", &[&[Node]]),
    ("chains.close", RUN_A_SITE),
    ("chains.create", RUN_A_SITE),
    ("claim.redeem", &[MEMBERS]),
    ("clock.confirm", &[&[Node]]),
    ("club.invoicing", AT_A_SITE),
    ("club.page", RUN_A_SITE),
    ("club.set", RUN_A_SITE),
    ("contract.decline", &[MEMBERS]),
    ("contract.notice", &[MEMBERS, &[Suspended]]),
    ("contract.propose", &[MEMBERS]),
    ("contract.sign", &[MEMBERS]),
    ("debit.cancel", AT_A_SITE),
    ("debit.start", AT_A_SITE),
    ("debt.settle", WAY_OUT),
    ("decision.approve", &[OPERATORS]),
    ("decision.propose", &[OPERATORS]),
    ("decision.withdraw", &[MEMBERS, &[Suspended]]),
    ("door.hours", RUN_A_SITE),
    ("door.knock", &[&[Machine]]),
    ("door.open", &[MEMBERS]),
    ("door.set", RUN_A_SITE),
    ("door.unlock", SELL),
    ("dues.billed", &[&[Node]]),
    ("dues.decide", RESOLVE),
    ("dues.dispute", &[MEMBERS]),
    ("dues.pay", WAY_OUT),
    ("dues.statement", AT_A_SITE),
    ("dues.transfer", AT_A_SITE),
    ("everyday.set", &[MEMBERS, &[Suspended]]),
    ("federation.pause", &[OPERATORS]),
    ("fee.observe", &[&[Node]]),
    ("file.put", INVITE),
    ("file.remove", INVITE),
    ("fob.add", INVITE),
    ("fob.allow", &[MEMBERS]),
    ("fob.pay", &[&[Machine]]),
    ("fob.rekey", RUN_A_SITE),
    ("fob.revoke", &[MEMBERS, &[Suspended]]),
    ("fob.set", &[MEMBERS]),
    ("invitation.accept", &[&[Invited]]),
    ("invitation.cancel", INVITE),
    ("invitation.make", INVITE),
    ("keeper.announce", &[&[Node]]),
    ("key.add", &[MEMBERS]),
    ("key.issue", &[MEMBERS, &[Node]]),
    ("key.revoke", &[MEMBERS, &[Suspended]]),
    ("lightning.address", &[MEMBERS]),
    ("lightning.dismiss", RESOLVE),
    ("lightning.end", &[&[Node]]),
    ("lightning.hash", &[&[Machine]]),
    ("lightning.hold", &[&[Node]]),
    ("lightning.issue", &[&[Node]]),
    ("lightning.liquidity", &[&[Node]]),
    ("lightning.prove", &[MEMBERS]),
    ("lightning.receive", &[&[Node]]),
    ("lightning.settle", &[MEMBERS]),
    ("lightning.top_up", &[MEMBERS]),
    ("list.leave", &[MEMBERS]),
    ("list.set", &[MEMBERS]),
    ("machine.accept", &[&[Machine]]),
    ("machine.doubt", &[&[Node]]),
    ("machine.heartbeat", &[&[Machine]]),
    ("machine.receipt", &[&[Machine]]),
    ("machine.report", &[&[Machine]]),
    ("machine.reset", RUN_A_SITE),
    ("machine.set", RUN_A_SITE),
    ("mail.bounce", RUN_A_SITE),
    ("mail.choose", &[MEMBERS, &[Node]]),
    ("mail.news", RUN_A_SITE),
    ("mail.report", &[&[Node]]),
    ("mail.resend", RUN_A_SITE),
    ("mail.take", &[&[Node]]),
    ("mail.template", RUN_A_SITE),
    ("member.freeze", WAY_OUT),
    ("member.leave", WAY_OUT),
    ("member.set", &[OPERATORS]),
    ("member.suspend", RUN_A_SITE),
    ("member.unfreeze", WAY_OUT),
    ("membership.apply", &[MEMBERS]),
    ("membership.end", WAY_OUT),
    ("membership.import", RUN_A_SITE),
    ("membership.request", &[&[Node]]),
    ("membership.set", RUN_A_SITE),
    ("message.edit", &[MEMBERS]),
    ("message.post", &[MEMBERS]),
    ("node.approve", &[&[Node]]),
    ("node.leave", &[&[Node]]),
    ("node.propose", &[OPERATORS, &[Node]]),
    ("node.ready", &[&[Node]]),
    ("node.renew", &[&[Node]]),
    ("node.upgrade", &[&[Node]]),
    ("node.withdraw", &[OPERATORS, &[Node]]),
    ("offer.accept", &[MEMBERS]),
    ("offer.decline", &[MEMBERS]),
    ("partner.ask", &[OPERATORS, &[Copayer, Auditor]]),
    ("partner.deliver", &[&[Node]]),
    ("partner.end", &[OPERATORS]),
    ("partner.open", RUN_A_SITE),
    ("partner.pay", PAY_OUT),
    ("partner.settle", &[OPERATORS]),
    ("passkey.add", &[MEMBERS]),
    ("passkey.sign_in", &[&[Node]]),
    ("payment.observe", &[&[Node]]),
    ("payout.allow", PAY_OUT),
    ("payout.approve", &[&[Copayer]]),
    ("payout.bump", PAY_OUT),
    ("payout.cancel", PAY_OUT),
    ("payout.lift", PAY_OUT),
    ("payout.observe", &[&[Node]]),
    ("payout.propose", PAY_OUT),
    ("payout.reject", &[&[Copayer]]),
    ("payout.sign", PAY_OUT),
    ("person.erase", WAY_OUT),
    ("person.set", &[MEMBERS]),
    ("person.share", &[&[Node]]),
    ("presence.set", &[MEMBERS]),
    ("price.observe", &[&[Node]]),
    ("prices.set", SELL),
    ("product.packaging", SELL),
    ("product.set", SELL),
    ("program.report", &[&[Node]]),
    ("program.switch", RUN_A_SITE),
    ("promise.edit", &[MEMBERS]),
    ("promise.make", &[MEMBERS]),
    ("promise.step", &[MEMBERS]),
    ("recovery.request", &[MEMBERS, &[Suspended]]),
    ("refund.request", KNOWN),
    ("refund.withdraw", KNOWN),
    ("release.publish", &[MEMBERS]),
    ("release.undo", &[MEMBERS]),
    ("route.set", FILL),
    ("sale.charge", &[&[Machine]]),
    ("sale.take", &[MEMBERS]),
    ("sale.undo", &[MEMBERS]),
    ("secrets.share", &[&[Node]]),
    ("server_key.set", &[&[Node]]),
    ("site.grant", RUN_A_SITE),
    ("site.leave", WAY_OUT),
    ("site.remove", RUN_A_SITE),
    ("site.set", RUN_A_SITE),
    ("slot.restock", FILL),
    ("slot.set", SELL),
    ("slot.visit", FILL),
    ("stock.receive", FILL),
    ("stock.send", FILL),
    ("storage_box.give", INVITE),
    ("storage_box.remove", INVITE),
    ("storage_box.set", INVITE),
    ("storage_box.take_back", INVITE),
    ("tab.cash", CASH),
    ("tab.limit", RUN_A_SITE),
    ("tab.request_cash", WAY_OUT),
    ("tab.top_up", WAY_OUT),
    ("tab.transfer", WAY_OUT),
    ("text.encrypt", &[&[Node]]),
    ("text_key.add", &[&[Node]]),
    ("text_key.share", &[&[Node]]),
    ("time.tick", &[&[Node]]),
    ("token.revoke", KNOWN),
    ("vend.cancel", BUY),
    ("vend.quote", BUY),
    ("vend.resolve", RESOLVE),
    ("visit.begin", &[MEMBERS]),
    ("visit.end", &[MEMBERS, &[Suspended]]),
    ("webhook.report", &[&[Node]]),
    ("webhook.set", RUN_A_SITE),
    ("webhook.switch", RUN_A_SITE),
    ("webhook.take", &[&[Node]]),
];

/// All that somebody may sign whom an email link or the staff have let in.
pub(super) const EVERYDAY: &str = "account.convert account.deposit account.pay_dues asset.reserve \
    decision.withdraw door.open dues.dispute dues.pay fob.revoke key.revoke \
    lightning.top_up list.set mail.choose member.freeze member.unfreeze \
    membership.end message.edit message.post person.set \
    presence.set promise.edit promise.make promise.step recovery.request sale.take sale.undo \
    tab.top_up vend.cancel vend.quote";

/// Each query with its request, and who is answered; nobody is named if no token is looked at.
pub(crate) const QUERIES: &[(&str, &str, Option<Those>)] = &[
    ("DecryptTexts", "{}", Some(KNOWN)),
    (
        "EncryptTexts",
        // The body of a `time.tick`.
        r#"{"body": "120974696d652e7469636b"}"#,
        Some(&[KNOWN[0], KNOWN[1], &[Invited]]),
    ),
    ("Follow", r#"{"topics": ["payout"]}"#, Some(OFFICERS)),
    (
        "GetAction",
        r#"{"action_id": "0000000000000000000000000000000000000000000000000000000000000000", "timeout_ms": 1}"#,
        None,
    ),
    ("GetBalances", "{}", Some(OFFICERS)),
    ("GetBank", r#"{"site_id": "alpha"}"#, Some(READ_A_SITE)),
    ("GetBlock", r#"{"height": 1}"#, Some(ALL)),
    ("GetCaller", "{}", Some(KNOWN)),
    ("GetClub", r#"{"site_id": "alpha"}"#, Some(KNOWN)),
    ("GetContract", r#"{"id": "none"}"#, Some(KNOWN)),
    ("GetDag", "{}", Some(OFFICERS)),
    (
        "GetFacts",
        r#"{"topics": ["tab"]}"#,
        Some(&[MEMBERS, &[Suspended, Node]]),
    ),
    ("GetGenesis", "{}", None),
    ("GetInventory", "{}", Some(KNOWN)),
    (
        "GetMembership",
        r#"{"member_id": "sitemember"}"#,
        Some(READ_A_MEMBER),
    ),
    ("GetPayout", r#"{"id": "none"}"#, Some(OFFICERS)),
    ("GetPayoutInputs", r#"{"id": "none"}"#, Some(OFFICERS)),
    (
        "GetPersonalData",
        r#"{"member_id": "sitemember"}"#,
        Some(&[AT_A_SITE[0], AT_A_SITE[1], &[SiteMember]]),
    ),
    ("GetPickList", "{}", Some(KNOWN)),
    ("GetPrices", r#"{"site_id": "alpha"}"#, Some(KNOWN)),
    ("GetProduct", r#"{"id": "none"}"#, None),
    ("GetPromises", r#"{"list_id": "none"}"#, Some(KNOWN)),
    (
        "GetProof",
        r#"{"key": "account/income:sales"}"#,
        Some(OFFICERS),
    ),
    (
        "GetReport",
        r#"{"kind": "Income", "site_id": "alpha"}"#,
        Some(READ_A_SITE),
    ),
    ("GetStatus", "{}", Some(ALL)),
    (
        "GetTab",
        r#"{"member_id": "sitemember"}"#,
        Some(READ_A_MEMBER),
    ),
    ("GetVend", r#"{"id": "none"}"#, Some(ALL)),
    (
        "Inbox",
        r#"{"site_id": "alpha", "after": "now", "until_caught_up": true}"#,
        Some(READ_A_SITE),
    ),
    (
        "ListAccounts",
        r#"{"member_id": "sitemember"}"#,
        Some(&[OFFICERS[0], OFFICERS[1], &[SiteMember]]),
    ),
    (
        "ListApiKeys",
        r#"{"site_id": "alpha"}"#,
        Some(&[OFFICERS[0], OFFICERS[1], &[SiteOperator]]),
    ),
    ("ListContracts", "{}", Some(KNOWN)),
    (
        "ListFobs",
        r#"{"member_id": "sitemember"}"#,
        Some(READ_A_MEMBER),
    ),
    ("ListJournal", "{}", Some(OFFICERS)),
    ("ListMachines", "{}", Some(ALL)),
    ("ListMembers", "{}", Some(KNOWN)),
    (
        "ListMemberships",
        r#"{"site_id": "alpha"}"#,
        Some(READ_A_SITE),
    ),
    ("ListMessages", r#"{"site_id": "alpha"}"#, Some(BELONG)),
    ("ListNodes", "{}", None),
    ("ListPassages", r#"{"machine_id": "m1"}"#, Some(READ_A_SITE)),
    ("ListPayments", "{}", Some(KNOWN)),
    ("ListPayouts", "{}", Some(OFFICERS)),
    ("ListPresent", r#"{"site_id": "alpha"}"#, Some(BELONG)),
    ("ListProducts", "{}", None),
    (
        "ListPromiseLists",
        r#"{"member_id": "sitemember"}"#,
        Some(&[OFFICERS[0], OFFICERS[1], &[SiteMember]]),
    ),
    ("ListRefunds", "{}", Some(KNOWN)),
    ("ListRosters", "{}", None),
    ("ListTabs", "{}", Some(KNOWN)),
    ("ListUncertain", "{}", Some(KNOWN)),
    ("ListVends", "{}", Some(KNOWN)),
    (
        "ListWebhooks",
        r#"{"site_id": "alpha"}"#,
        Some(&[OFFICERS[0], OFFICERS[1], &[SiteOperator]]),
    ),
    ("RosterChain", "{}", None),
    ("Search", "{}", Some(KNOWN)),
];

#[test]
fn every_action_and_every_method_has_its_row() {
    assert_eq!(
        ACTIONS.map(|(name, _)| name),
        dctrl_proto::action::ACTIONS.each_ref().map(|one| one.name)
    );
    let rows: Vec<&str> = QUERIES
        .iter()
        .map(|(name, ..)| *name)
        .chain(["Submit"])
        .collect();
    assert_eq!(
        dctrl_proto::reference::methods()
            .into_keys()
            .collect::<Vec<_>>(),
        rows
    );
}
