//! The hostile side reads nothing that it should not.
//!
//! Mallory and her node see all records, like every operator, but no personal data. Everybody else on
//! her side sees no more of the honest side than any member of its club does.

use std::collections::BTreeSet;

use dctrl_ledger::audience::{Reader, reader, sees};
use dctrl_ledger::{MemoryState, query};
use dctrl_proto::action::Role;
use dctrl_proto::v1::{BusBody, MemberId};
use prost::Message;

use super::{Block, violation};
use crate::insiders::Violation;
use crate::insiders::cast::{BYSTANDER, Side};

/// Tables whose rows give somebody a right to read.
const RIGHTS: [&[u8]; 4] = [b"member/", b"site-role/", b"membership/", b"site/"];

#[derive(Clone, Default)]
pub(super) struct Reads {
    honest_members: BTreeSet<MemberId>,
    /// The hostile keys that were checked before.
    keys: usize,
}

impl Reads {
    pub(super) fn check(
        &mut self,
        block: &Block<'_>,
        state: &MemoryState,
        keys: &[(Role, Vec<u8>)],
    ) -> Vec<Violation> {
        let changed = || block.applied.changes.keys();
        let members =
            changed().filter_map(|key| std::str::from_utf8(key.strip_prefix(b"member/")?).ok());
        self.honest_members.extend(
            members
                .filter(|id| Side::of(id) == Some(Side::Honest))
                .map(MemberId::from),
        );
        let has_new_rights = std::mem::replace(&mut self.keys, keys.len()) != keys.len()
            || changed().any(|key| RIGHTS.iter().any(|table| key.starts_with(table)));
        let is_honest = |body: &&BusBody| {
            // A release is for the sites that name its publisher.
            block.side == Side::Honest
                && body.topic != "release"
                && !Side::Hostile.is_named_in(&body.encode_to_vec())
        };
        let events: Vec<&BusBody> = block.bodies.iter().filter(is_honest).collect();
        let keys: BTreeSet<&Vec<u8>> = keys
            .iter()
            .map(|(_, key)| key)
            .filter(|_| has_new_rights || !events.is_empty())
            .collect();
        let mut found = Vec::new();
        for key in keys {
            let (Ok(caller), reader) = (query::caller(state, key), reader(state, key)) else {
                continue;
            };
            let who = caller.principal.clone();
            let reads_details = |id: &&MemberId| query::require_details(state, &caller, id).is_ok();
            if let Some(id) = self.honest_members.iter().find(reads_details) {
                let kind = if who == "member/eve" {
                    "a member"
                } else {
                    "an operator's side"
                };
                found.push(violation(
                    format!("{kind} reads somebody else's personal data"),
                    format!("{who} reads {id}"),
                ));
            }
            if reader != Reader::Officer {
                let is_seen_by = |body: &BusBody, reader: &Reader| {
                    body.event
                        .iter()
                        .any(|event| sees(state, reader, &body.topic, event))
                };
                let leaks = events.iter().filter(|body| {
                    is_seen_by(body, &reader)
                        && !is_seen_by(body, &Reader::Member(BYSTANDER.into()))
                });
                found.extend(leaks.map(|body| {
                    violation(
                        "a member reads somebody else's records",
                        format!("{who} reads {}", body.topic),
                    )
                }));
            } else if who != "member/mallory" && !who.starts_with("node/") {
                found.push(violation(
                    "one operator lets somebody read all records",
                    who,
                ));
            }
        }
        found
    }
}
