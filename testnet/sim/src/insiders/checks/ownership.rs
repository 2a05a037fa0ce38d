//! The hostile side changes no row of the state that is not its own.
//!
//! This covers balances, rights, homes and debts, and whatever a later feature stores: a change is
//! a fault unless one of the lists below says why it is not.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_ledger::{MemoryState, StateRead};
use dctrl_proto::v1::Machine;
use prost::Message;

use super::money::balance;
use super::{Block, violation};
use crate::insiders::Violation;
use crate::insiders::cast::{self, Side};

/// Tables that every block or every action writes, counters, and what only mirrors other tables.
const BOOKKEEPING: &str = "meta receipt request forgotten cursor index index-total quota-count debt \
    unbacked unbacked-by-age unbacked-in-payout unbacked-carried cash-box-filled persons-changed \
    report-last report-day membership-number fob-count message-count club-count payout-meta \
    mail-number mail-lane mail-waiting mail-end door-pass allowance-changed text-custody-changed text-key-count \
    erasure-round dispatch provisional provisional-by-payment provisional-sum provisional-carried \
    provisional-counted withheld-link \
    payout-consolidation partner-visitors mail-news-end fob-site api-keys-changed last-revocation \
    tool-pass tool-review-member tool-review-pass tool-review-site site-former-machine";

/// How the names of tables end that say when something is looked at next. Their keys often name
/// nobody, so only a change of a row that names the honest side alone is a fault.
const QUEUES: [&str; 5] = ["-deadline", "-due", "-expiry", "-review", "-at"];

/// Tables whose keys are their owner and then any name, which may happen to be an honest id.
const FREELY_NAMED: &str = "dues-transfer bank-booking book-line book-day book-attachment book-moved \
    sale api-key calendar-feed member-counted";

/// Tables whose rows say inside whom they concern. The checks of money watch a contract's shares.
const NAMED_INSIDE: &str = "contract fob mail";

/// By the start of an action's name: the tables to which it may add a row about the honest side.
const MAY_ADD: &[(&str, &str)] = &[
    // Asking somebody binds them to nothing.
    ("", "offer"),
    ("contract.propose", "contract-by"),
    ("membership.apply", "club-member club-former"),
    ("tab.", "cash-payable"),
    // A refund that a payout lets go of is withdrawn if its member has frozen their spending.
    ("payout.", "tab-cancel"),
    // A site owes others their shares of its sales.
    ("machine.receipt", SITE_ACCOUNTS),
    ("machine.report", SITE_ACCOUNTS),
    ("sale.", SITE_ACCOUNTS),
    // A member writes to their club, enters it, and shares a list with others, who can leave it.
    ("message.post", "message"),
    ("door.open", "passage"),
    ("list.set", "list-by"),
    // A custodian makes a key for whoever writes at its own club, from its own allowance.
    ("text_key.add", "text-key text-key-owner"),
    // A node counts the invoices that it has asked for itself, for each member's address.
    ("lightning.receive", "lightning-received"),
];

const TOOL_USE: &[(&str, &str)] = &[("booking.", "tool"), ("tool.lock", "tool")];
const SITE_ACCOUNTS: &str = "site-account site-account-of site-balance";
const SITE_BOOKS: &str =
    "site-entry site-entry-last site-balance site-account site-account-of site-statement";
const PAID_DUES: &str = "dues dues-review dues-review-at membership";

/// By the start of an action's name: the tables in which it may change rows that are not its own.
const MAY_CHANGE: &[(&str, &str)] = &[
    // Anybody is a customer at any machine.
    (
        "vend.quote",
        "machine slot order open-quote slot-quote slot-gone slot-gone-due",
    ),
    ("vend.call", "machine order"),
    ("vend.cancel", "machine slot open-quote slot-quote"),
    // A site's member spends from her account there, and tops it up.
    ("vend.quote", SITE_BOOKS),
    ("account.deposit", SITE_BOOKS),
    ("account.convert", SITE_BOOKS),
    ("account.pay_share", SITE_ACCOUNTS),
    // Members join and leave, and the custodian notes that their data is to be destroyed.
    ("membership.apply", "club-member"),
    ("membership.end", "keeper"),
    ("site.leave", "site-role site-of keeper"),
    ("member.leave", "site-role site-of"),
    ("person.erase", "site-role site-of"),
    ("person.", "keeper"),
    ("key.revoke", "principal"),
    // An applicant draws the club's next number. The probes check that this blocks no import.
    ("membership.apply", "club-reference"),
    // The last invoice of a member who leaves draws the club's next invoice number.
    ("membership.end", "club-invoice-number"),
    // A club's members share its lists and its equipment.
    ("promise.", "promise promise-change list-clock"),
    ("asset.reserve", "asset"),
    // Removing one's list removes the index of its tasks, whoever has changed them last.
    ("list.leave", "promise-change"),
    // A release goes with the last add-on that it was for.
    ("addon.", "release release-end release-end-at release-log"),
    // A node has one vote on what happens outside and on the roster, and may leave.
    ("chain.observe", "tip"),
    ("payment.observe", "payment"),
    ("payout.observe", "payout"),
    ("node.propose", "node-proposal"),
    ("node.approve", "node-proposal"),
    ("node.leave", "principal node-proposal"),
    // A side chain follows the keys, disks and departures of its nodes.
    ("node.", "side-chain"),
    // The emails that ask a node's operator for custody are counted.
    ("club.set", "member-counted"),
    // The ledger checks what a node reports of a machine.
    ("machine.alert", "condition"),
    // Any node may have served a program.
    ("api_key.report", "api-key-used"),
    // The operators have decided that this node serves invoices.
    ("lightning.", "lightning-invoice"),
    // A member has chosen to pay dues through it.
    ("lightning.end", PAID_DUES),
    ("lightning.prove", PAID_DUES),
    // Any operator proposes to pay what is due, to the addresses that its owners have signed.
    ("payout.propose", "account refund refund-open"),
    ("payout.cancel", "refund refund-open"),
    ("payout.allow", "payout"),
    // Any operator has one vote on a member's request for full rights, which takes two.
    ("decision.approve", "decision"),
    // A copayer has one vote and one signature, and the checks of money watch that it stays one.
    ("payout.", "payout"),
    ("price.observe", "price-votes rate"),
    // Any operator pulls the brake.
    ("federation.pause", "decided"),
];

#[derive(Clone, Default)]
pub(super) struct Ownership {
    /// The rows that the hostile side has made, and that the honest side has not signed for since.
    hostile_rows: BTreeSet<Vec<u8>>,
    /// By honest account: what the hostile side has put into it.
    gifts: BTreeMap<Vec<u8>, i64>,
}

pub(super) fn table(key: &[u8]) -> &str {
    let name = key.split(|byte| *byte == b'/').next().unwrap_or_default();
    std::str::from_utf8(name).unwrap_or_default()
}

/// Whether a key names one of a side's ids. A time at its start is skipped, since it could spell one.
fn names(side: Side, key: &[u8]) -> bool {
    let rest = key.get(table(key).len() + 1..).unwrap_or_default();
    // A club names its own bank accounts, and its categories of income and expense.
    let has = |word: &[u8]| key.windows(word.len()).any(|part| part == word);
    let is_own_name = table(key) == "site-balance" && (has(b":other:") || has(b":bank:"));
    if is_own_name || lists(FREELY_NAMED, key) {
        return rest
            .split(|byte| *byte == b'/')
            .take(1)
            .any(|owner| side.is_named_in(owner));
    }
    let time_bytes = if rest.starts_with(&[0, 0]) {
        size_of::<u64>()
    } else {
        0
    };
    side.is_named_in(rest.get(time_bytes..).unwrap_or_default())
}

pub(super) fn lists(tables: &str, key: &[u8]) -> bool {
    let table = table(key);
    tables.contains(table) && tables.split(' ').any(|one| one == table)
}

fn allows(list: &[(&str, &str)], block: &Block<'_>, key: &[u8]) -> bool {
    list.iter()
        .any(|(start, tables)| block.has(start) && lists(tables, key))
}

impl Ownership {
    pub(super) fn check(&mut self, block: &Block<'_>, state: &MemoryState) -> Vec<Violation> {
        let mut found = Vec::new();
        for (key, after) in &block.applied.changes {
            if key.starts_with(b"#") || lists(BOOKKEEPING, key) {
                continue;
            }
            let (before, after) = (state.get(key), after.as_deref());
            let (is_fault, whose) = match block.side {
                _ if before.as_deref() == after => continue,
                Side::Neutral => continue,
                Side::Hostile => (
                    self.takes(block, key, before.as_deref(), after),
                    "a hostile",
                ),
                Side::Honest => {
                    let id = String::from_utf8_lossy(
                        key.rsplit(|byte| *byte == b'/').next().unwrap_or_default(),
                    );
                    if self.hostile_rows.contains(key)
                        && block.acts.iter().any(|act| act.to_string().contains(&*id))
                    {
                        self.hostile_rows.remove(key);
                    }
                    (before.is_none() && is_misled(block, key), "an honest")
                }
            };
            if is_fault {
                let kind = format!(
                    "{whose} {} changes somebody else's {}",
                    block.name(),
                    table(key)
                );
                found.push(violation(kind, key.escape_ascii().to_string()));
            }
        }
        found
    }

    /// Whether a hostile block's change of a row is a fault.
    fn takes(
        &mut self,
        block: &Block<'_>,
        key: &[u8],
        before: Option<&[u8]>,
        after: Option<&[u8]>,
    ) -> bool {
        // The record of who has made an offer follows that offer, whose own row is checked.
        if key.starts_with(b"grant/offer/") {
            return false;
        }
        let is_own_calendar = key.starts_with(b"grant/calendar/") && names(Side::Hostile, key);
        let names_honest = names(Side::Honest, key) && !is_own_calendar;
        let is_party =
            lists(NAMED_INSIDE, key) && before.is_some_and(|row| Side::Hostile.is_named_in(row));
        if before.is_none() && !names_honest {
            self.hostile_rows.insert(key.to_vec());
        }
        // Whoever has approved a proposal can take that back, which leaves the proposal open.
        let votes = [
            ("decision.withdraw", "decision"),
            ("node.withdraw", "node-proposal"),
        ];
        let is_own_vote = (after.is_some() && allows(&votes, block, key))
            || (allows(&[("machine.doubt", "machine")], block, key)
                && without_doubts(before) == without_doubts(after));
        // Any copayer can take an address off the list of those that may be paid.
        let is_veto = block.has("payout.allow")
            && after.is_none()
            && block.acts[0].key == cast::key("copayer2");
        // A club gives its own blocked fob to somebody else. The fob's row says whose it is.
        let is_reissued = block.has("fob.") && after.is_none() && table(key) == "fob-member";
        // A proposal to bring a node back keeps its key for nodes, as it was kept before.
        let is_for_nodes = |row: Option<&[u8]>| row.is_some_and(|it| it.starts_with(b"node/"));
        let is_kept = allows(&[("node.propose", "former-key")], block, key)
            && is_for_nodes(before)
            && is_for_nodes(after);
        // A member's history at a club is written by either of them, and has both in its key.
        let is_history =
            table(key) == "member-history" && before.is_none() && names(Side::Hostile, key);
        // Eve books and locks the tools of her own club, if they need no training.
        let is_tool_user = block.acts.iter().all(|act| act.key == cast::key("eve"))
            && allows(TOOL_USE, block, key);
        let is_excused = is_party
            || is_own_logout(block, key)
            || is_tool_user
            || is_veto
            || is_own_vote
            || is_reissued
            || is_kept
            || is_history;
        if is_excused || allows(MAY_CHANGE, block, key) {
            return false;
        }
        // The accounts that are nobody's are left to the checks of money.
        if table(key) == "account" {
            let given = self.gifts.entry(key.to_vec()).or_default();
            *given += balance(before) - balance(after);
            return names_honest && *given < 0;
        }
        let is_queue = QUEUES.iter().any(|end| table(key).ends_with(end));
        let is_own = match before {
            _ if is_queue && (before.is_none() || !names_honest || names(Side::Hostile, key)) => {
                true
            }
            None => !names_honest || allows(MAY_ADD, block, key),
            // A payment moves a sale's deadline, in a block that is nobody's.
            Some(_) if table(key) == "deadline" => {
                let vend_id = &key[b"deadline/".len() + size_of::<u64>()..];
                self.hostile_rows.contains(&[b"vend/", vend_id].concat())
            }
            Some(_) => {
                self.hostile_rows.contains(key) || (!names_honest && names(Side::Hostile, key))
            }
        };
        if is_own {
            self.hostile_rows.insert(key.to_vec());
        }
        !is_own
    }
}

/// Whether a club logs somebody out of its own application, as it must when they have left it.
fn is_own_logout(block: &Block<'_>, key: &[u8]) -> bool {
    let site_id = key.split(|byte| *byte == b'/').nth(1).unwrap_or_default();
    allows(&[("sso.end", "sso-consent")], block, key) && Side::Hostile.is_named_in(site_id)
}

/// A machine's row, without the nodes' votes on whether it is still there.
fn without_doubts(row: Option<&[u8]>) -> Option<Machine> {
    let mut machine = Machine::decode(row?).ok()?;
    machine.doubted_by.clear();
    Some(machine)
}

/// Whether an honest action puts somebody at a hostile site that it has not named.
fn is_misled(block: &Block<'_>, key: &[u8]) -> bool {
    let is_meant = block
        .acts
        .iter()
        .any(|act| Side::Hostile.is_named_in(&act.encoded));
    table(key) == "site-role" && names(Side::Hostile, key) && !is_meant
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_members_daily_count_at_an_honest_club_is_her_own() {
        let key = b"member-counted/eve/tool-lock/north";
        assert!(names(Side::Hostile, key) && !names(Side::Honest, key));
    }
}
