//! Who gets through to what. It follows from nothing on purpose: what the contract says of an
//! action is compared with it, and an action without a row does not build.

use super::cast::Who::{self, *};

/// Some groups together.
pub(super) type Those = &'static [&'static [Who]];

const OPERATORS: &[Who] = &[Operator, DeskKey];
const MEMBERS: &[Who] = &[
    Operator,
    DeskKey,
    LimitedKey,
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

/// Who may sign each action somewhere. At which site, the ledger's own tests say.
pub(super) const ACTIONS: [(&str, Those); dctrl_proto::action::ACTIONS.len()] = [
    ("asset.lend", FILL),
    ("asset.move", FILL),
    ("asset.reserve", &[MEMBERS]),
    ("asset.set", FILL),
    ("budget.move", &[MEMBERS]),
    ("cash.count", CASH),
    ("chain.observe", &[&[Node]]),
    ("claim.redeem", &[MEMBERS]),
    ("club.set", RUN_A_SITE),
    ("contract.decline", &[MEMBERS]),
    ("contract.notice", &[MEMBERS, &[Suspended]]),
    ("contract.propose", &[MEMBERS]),
    ("contract.sign", &[MEMBERS]),
    ("decision.approve", &[OPERATORS]),
    ("decision.propose", &[OPERATORS]),
    ("decision.withdraw", &[MEMBERS, &[Suspended]]),
    ("door.knock", &[&[Machine]]),
    ("door.open", &[MEMBERS]),
    ("door.set", RUN_A_SITE),
    ("dues.billed", &[&[Node]]),
    ("dues.decide", RESOLVE),
    ("dues.dispute", &[MEMBERS]),
    ("dues.pay", &[MEMBERS]),
    ("dues.statement", AT_A_SITE),
    ("dues.transfer", AT_A_SITE),
    ("federation.pause", &[OPERATORS]),
    ("fee.observe", &[&[Node]]),
    ("fob.add", RUN_A_SITE),
    ("fob.pay", &[&[Machine]]),
    ("fob.revoke", &[MEMBERS, &[Suspended]]),
    ("fob.set", &[MEMBERS]),
    ("invitation.accept", &[&[Invited]]),
    ("invitation.cancel", INVITE),
    ("invitation.make", INVITE),
    ("keeper.announce", &[&[Node]]),
    ("key.add", &[MEMBERS]),
    ("key.revoke", &[MEMBERS, &[Suspended]]),
    ("lightning.dismiss", RESOLVE),
    ("lightning.end", &[&[Node]]),
    ("lightning.hash", &[&[Machine]]),
    ("lightning.hold", &[&[Node]]),
    ("lightning.issue", &[&[Node]]),
    ("lightning.liquidity", &[&[Node]]),
    ("lightning.prove", &[MEMBERS]),
    ("lightning.settle", &[MEMBERS]),
    ("lightning.top_up", &[MEMBERS]),
    ("list.leave", &[MEMBERS]),
    ("list.set", &[MEMBERS]),
    ("machine.accept", &[&[Machine]]),
    ("machine.heartbeat", &[&[Machine]]),
    ("machine.receipt", &[&[Machine]]),
    ("machine.report", &[&[Machine]]),
    ("machine.reset", RUN_A_SITE),
    ("machine.set", RUN_A_SITE),
    ("mail.bounce", RUN_A_SITE),
    ("mail.choose", &[MEMBERS, &[Node]]),
    ("mail.news", RUN_A_SITE),
    ("mail.report", &[&[Node]]),
    ("mail.take", &[&[Node]]),
    ("mail.template", RUN_A_SITE),
    ("member.leave", &[MEMBERS]),
    ("member.set", &[OPERATORS]),
    ("member.suspend", RUN_A_SITE),
    ("membership.apply", &[MEMBERS]),
    ("membership.end", &[MEMBERS]),
    ("membership.set", RUN_A_SITE),
    ("message.edit", &[MEMBERS]),
    ("message.post", &[MEMBERS]),
    ("node.approve", &[&[Node]]),
    ("node.leave", &[&[Node]]),
    ("node.propose", &[OPERATORS, &[Node]]),
    ("node.renew", &[&[Node]]),
    ("node.upgrade", &[&[Node]]),
    ("node.withdraw", &[OPERATORS, &[Node]]),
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
    ("person.erase", &[MEMBERS]),
    ("person.set", &[MEMBERS]),
    ("person.share", &[&[Node]]),
    ("price.observe", &[&[Node]]),
    ("prices.set", SELL),
    ("product.set", SELL),
    ("promise.edit", &[MEMBERS]),
    ("promise.make", &[MEMBERS]),
    ("promise.step", &[MEMBERS]),
    ("refund.request", BUY),
    ("refund.withdraw", BUY),
    ("route.set", FILL),
    ("site.grant", RUN_A_SITE),
    ("site.leave", &[MEMBERS]),
    ("site.remove", RUN_A_SITE),
    ("site.set", RUN_A_SITE),
    ("slot.restock", FILL),
    ("slot.set", SELL),
    ("slot.visit", FILL),
    ("stock.receive", FILL),
    ("stock.send", FILL),
    ("tab.cash", CASH),
    ("tab.limit", RUN_A_SITE),
    ("tab.request_cash", &[MEMBERS]),
    ("tab.top_up", &[MEMBERS]),
    ("tab.transfer", &[MEMBERS]),
    ("time.tick", &[&[Node]]),
    ("token.revoke", KNOWN),
    ("vend.cancel", BUY),
    ("vend.quote", BUY),
    ("vend.resolve", RESOLVE),
];

/// Each query with its path, and who is answered; nobody is named where no token is looked at.
/// A path asks for what `ways::question` asks over gRPC.
pub(super) const QUERIES: &[(&str, &str, Option<Those>)] = &[
    ("Follow", "events?topics=payout", Some(OFFICERS)),
    (
        "GetAction",
        "actions/0000000000000000000000000000000000000000000000000000000000000000?timeout_ms=1",
        None,
    ),
    ("GetBalances", "balances", Some(OFFICERS)),
    ("GetBlock", "blocks/1", Some(ALL)),
    ("GetCaller", "caller", Some(KNOWN)),
    ("GetClub", "clubs/alpha", Some(KNOWN)),
    ("GetContract", "contracts/none", Some(KNOWN)),
    ("GetDag", "graph", Some(OFFICERS)),
    (
        "GetFacts",
        "facts?topics=tab",
        Some(&[MEMBERS, &[Suspended, Node]]),
    ),
    ("GetGenesis", "genesis", None),
    ("GetInventory", "inventory", Some(KNOWN)),
    (
        "GetMembership",
        "memberships/sitemember",
        Some(READ_A_MEMBER),
    ),
    ("GetPayout", "payouts/none", Some(OFFICERS)),
    ("GetPayoutInputs", "payouts/none/inputs", Some(OFFICERS)),
    ("GetPickList", "pick-list", Some(KNOWN)),
    ("GetPrices", "sites/alpha/prices", Some(KNOWN)),
    ("GetProduct", "products/none", None),
    ("GetPromises", "lists/none", Some(KNOWN)),
    (
        "GetReport",
        "reports/income?site_id=alpha",
        Some(READ_A_SITE),
    ),
    ("GetStatus", "status", Some(ALL)),
    ("GetTab", "tabs/sitemember", Some(READ_A_MEMBER)),
    ("GetVend", "vends/none", Some(ALL)),
    ("ListContracts", "contracts", Some(KNOWN)),
    ("ListFobs", "fobs?member_id=sitemember", Some(READ_A_MEMBER)),
    ("ListJournal", "journal", Some(OFFICERS)),
    ("ListMachines", "machines", Some(ALL)),
    ("ListMembers", "members", Some(KNOWN)),
    (
        "ListMemberships",
        "clubs/alpha/memberships",
        Some(READ_A_SITE),
    ),
    ("ListMessages", "sites/alpha/messages", Some(BELONG)),
    ("ListNodes", "nodes", None),
    ("ListPassages", "machines/m1/passages", Some(READ_A_SITE)),
    ("ListPayments", "payments", Some(KNOWN)),
    ("ListPayouts", "payouts", Some(OFFICERS)),
    ("ListProducts", "products", None),
    (
        "ListPromiseLists",
        "lists?member_id=sitemember",
        Some(&[OFFICERS[0], OFFICERS[1], &[SiteMember]]),
    ),
    ("ListRefunds", "refunds", Some(KNOWN)),
    ("ListRosters", "rosters", None),
    ("ListTabs", "tabs", Some(KNOWN)),
    ("ListUncertain", "vends/uncertain", Some(KNOWN)),
    ("ListVends", "vends", Some(KNOWN)),
    ("RosterChain", "roster-chain", None),
    ("Search", "search", Some(KNOWN)),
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
