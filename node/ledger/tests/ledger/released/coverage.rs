//! What a record covers, and the committed lists that it is held against.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_ledger::query;
use dctrl_proto::action::ACTIONS;

use super::format::{Step, path};
use super::player::{Played, Player};

/// The table of each deadline queue, and the first executed protocol version that has it.
pub(super) const DEADLINES: [(&str, u32); 52] = [
    ("asset-due/", 3),
    ("contract-review/", 3),
    ("deadline/", 3),
    ("decision-due/", 3),
    ("door-deadline/", 3),
    ("dues-review/", 3),
    ("lightning-deadline/", 3),
    ("mail-end/", 3),
    ("partner-deadline/", 3),
    ("partner-look/", 3),
    ("partner-month/", 3),
    ("partner-rest/", 3),
    ("payout-deadline/", 3),
    ("price-list-turn/", 3),
    ("program-more/", 3),
    ("program-turn/", 3),
    ("promise-due/", 3),
    ("release-end/", 3),
    ("report-month/", 3),
    ("revoked-due/", 3),
    ("allowance-deadline/", 3),
    ("door-review-fob/", 3),
    ("door-review-list/", 3),
    ("door-review-member/", 3),
    ("erasure-deadline/", 3),
    ("lightning-unpaid/", 3),
    ("machine-prices/", 3),
    ("mail-news-end/", 3),
    ("offer-deadline/", 3),
    ("passage-expiry/", 3),
    ("payment-recount/", 3),
    ("text-key-deadline/", 3),
    ("api-key-expiry/", 3),
    ("booking-due/", 3),
    ("booking-leaver/", 3),
    ("custody-handover/", 3),
    ("grant-review/", 3),
    ("partner-round-due/", 3),
    ("plan-price/", 3),
    ("provisional-deadline/", 3),
    ("qualification-due/", 3),
    ("space-due/", 3),
    ("tab-cancel/", 3),
    ("tool-claim-due/", 3),
    ("tool-free-due/", 3),
    ("tool-list-due/", 3),
    ("tool-review-member/", 3),
    ("tool-review-pass/", 3),
    ("tool-review-site/", 3),
    ("tool-session-due/", 3),
    ("training-review/", 3),
    ("withheld-deadline/", 3),
];

/// The queues in which only old states have deadlines.
pub(super) const RETIRED: [&str; 1] = ["program-more/"];

/// What the steps of one protocol version have shown.
#[derive(Default)]
pub(super) struct Coverage {
    /// Names of actions that were carried out.
    actions: BTreeSet<String>,
    /// Tables of deadlines that fired.
    deadlines: BTreeSet<&'static str>,
    pub(super) codes: BTreeSet<String>,
}

impl Coverage {
    /// Plays a step, and notes what it shows if it runs under `version`.
    pub(super) fn play(&mut self, player: &mut Player, step: &Step, version: u32) -> Played {
        if !step.start.is_empty() {
            return player.play(step);
        }
        player.rewind(step.height);
        let counts = step.height > 0 && query::meta(&player.state).rules == version;
        let played = player.play(step);
        if !counts {
            return played;
        }
        for receipt in &played.receipts {
            match &receipt.refusal {
                Some(refusal) => self.codes.insert(refusal.rule.clone()),
                None => self.actions.insert(receipt.name.clone()),
            };
        }
        // A deadline has fired if a block removes a row that was there and was due.
        for (key, before) in played.applied.iter().flat_map(|_| player.replaced()) {
            let is_due = |table: &&str| {
                let time = key
                    .strip_prefix(table.as_bytes())
                    .and_then(<[u8]>::first_chunk);
                time.is_some_and(|time| u64::from_be_bytes(*time) <= step.time_ms)
            };
            let tables = DEADLINES.into_iter().map(|(table, _)| table);
            self.deadlines
                .extend(tables.filter(|table| before.is_some() && is_due(table)));
        }
        played
    }

    /// What a complete record of `version` has, and this one lacks.
    pub(super) fn gaps(&self, version: u32) -> Vec<String> {
        let mut gaps = Vec::new();
        for action in ACTIONS.iter().filter(|it| it.since_rules <= version) {
            if !self.actions.contains(action.name) {
                gaps.push(format!("the action {} is never carried out", action.name));
            }
        }
        for (table, since) in DEADLINES {
            if since <= version && !RETIRED.contains(&table) && !self.deadlines.contains(table) {
                gaps.push(format!("no deadline of {table} fires"));
            }
        }
        let listed = codes(version);
        for (code, reason) in &listed {
            if reason.is_empty() != self.codes.contains(code) {
                gaps.push(format!(
                    "the error code {code} must be either reached or given a reason"
                ));
            }
        }
        let unlisted = self.codes.iter().filter(|code| !listed.contains_key(*code));
        gaps.extend(unlisted.map(|code| format!("the error code {code} is not listed")));
        gaps
    }
}

/// The lines of a committed list, without its comments. A missing list is empty.
pub(super) fn list(version: u32, ending: &str) -> Vec<String> {
    let file = path(&format!("rules-{version}.{ending}"));
    let text = std::fs::read_to_string(file).unwrap_or_default();
    let lines = text.lines().filter(|line| !line.starts_with("# "));
    lines.map(str::to_owned).collect()
}

/// The error codes of a version. Those that no history reaches have a reason.
pub(super) fn codes(version: u32) -> BTreeMap<String, String> {
    let entry = |line: &String| {
        let (code, reason) = line.split_once(' ').unwrap_or((line, ""));
        (code.to_owned(), reason.trim().to_owned())
    };
    list(version, "codes").iter().map(entry).collect()
}
