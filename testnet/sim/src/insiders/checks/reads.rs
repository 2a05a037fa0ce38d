//! The hostile side's keys are nobody else's, and read nothing that they should not.
//!
//! Mallory, her node and the copayer see all records, but no personal data. Everybody else on her
//! side sees no more of the honest side than any member of its club does.

use std::collections::BTreeSet;

use dctrl_ledger::audience::{Reader, reader, sees};
use dctrl_ledger::{MemoryState, query};
use dctrl_proto::action::Role;
use dctrl_proto::v1::{BusBody, KeyOrigin, MemberId, MemberKey};
use prost::Message;

use super::{Block, violation};
use crate::insiders::Violation;
use crate::insiders::cast::{BYSTANDER, Side};

/// Tables whose rows give somebody a right to read.
const RIGHTS: [&[u8]; 7] = [
    b"principal/",
    b"club/",
    b"roster",
    b"member/",
    b"site-role/",
    b"membership/",
    b"site/",
];

#[derive(Clone, Default)]
pub(super) struct Reads {
    honest_members: BTreeSet<MemberId>,
    /// How many hostile keys have been checked since a right last changed.
    keys: usize,
}

impl Reads {
    pub(super) fn note(&mut self, block: &Block<'_>) {
        let changed = || block.applied.changes.keys();
        let members =
            changed().filter_map(|key| std::str::from_utf8(key.strip_prefix(b"member/")?).ok());
        self.honest_members.extend(
            members
                .filter(|id| Side::of(id) == Some(Side::Honest))
                .map(MemberId::from),
        );
        if changed().any(|key| RIGHTS.iter().any(|table| key.starts_with(table))) {
            self.keys = 0;
        }
    }

    /// What is wrong with the rights that a hostile key has.
    fn check_rights(&self, state: &MemoryState, key: &[u8]) -> Option<Violation> {
        let caller = query::caller(state, key).ok()?;
        let who = &caller.principal;
        if Side::Honest.is_named_in(who.as_bytes()) {
            let keys = caller.member.iter().flat_map(|member| &member.keys);
            let origin = keys
                .filter(|one| one.key == key)
                .map(MemberKey::origin)
                .next();
            let issuer = match origin {
                Some(KeyOrigin::Staff) => "former staff",
                Some(KeyOrigin::Email) => "a node that is no custodian",
                _ => "the hostile side",
            };
            return Some(violation(
                format!("{issuer} can sign in as somebody else"),
                who,
            ));
        }
        let is_officer = ["member/mallory", "member/copayer2"].contains(&who.as_str())
            || who.starts_with("node/");
        if !is_officer && reader(state, key) == Reader::Officer {
            return Some(violation(
                "one operator lets somebody read all records",
                who,
            ));
        }
        let reads_details = |id: &&MemberId| query::require_details(state, &caller, id).is_ok();
        let id = self.honest_members.iter().find(reads_details)?;
        let kind = if who == "member/eve" {
            "a member"
        } else {
            "an operator's side"
        };
        Some(violation(
            format!("{kind} reads somebody else's personal data"),
            format!("{who} reads {id}"),
        ))
    }

    pub(super) fn check(
        &mut self,
        block: &Block<'_>,
        state: &MemoryState,
        keys: &[(Role, Vec<u8>)],
    ) -> Vec<Violation> {
        let distinct = |from: usize| {
            keys[from..]
                .iter()
                .map(|(_, key)| key)
                .collect::<BTreeSet<_>>()
        };
        let unchecked = distinct(std::mem::replace(&mut self.keys, keys.len())).into_iter();
        let mut found: Vec<_> = unchecked
            .filter_map(|key| self.check_rights(state, key))
            .collect();
        let is_honest = |body: &&BusBody| {
            // A release is for the sites that name its publisher.
            block.side == Side::Honest
                && body.topic != "release"
                && !Side::Hostile.is_named_in(&body.encode_to_vec())
        };
        let is_seen_by = |body: &BusBody, reader: &Reader| {
            body.event
                .iter()
                .any(|event| sees(state, reader, &body.topic, event))
        };
        let is_private = |body: &&BusBody| !is_seen_by(body, &Reader::Member(BYSTANDER.into()));
        let events: Vec<&BusBody> = block
            .bodies
            .iter()
            .filter(is_honest)
            .filter(is_private)
            .collect();
        if events.is_empty() {
            return found;
        }
        let readers = distinct(0).into_iter().map(|key| reader(state, key));
        for reader in readers.filter(|one| !matches!(one, Reader::Officer | Reader::Anybody)) {
            let leaks = events.iter().filter(|body| is_seen_by(body, &reader));
            found.extend(leaks.map(|body| {
                violation(
                    "a member reads somebody else's records",
                    format!("{reader:?} reads {}", body.topic),
                )
            }));
        }
        found
    }
}
