//! Who runs each node, and so for whom it works without being asked.

use std::collections::BTreeMap;

use dctrl_proto::action::Role;
use dctrl_proto::v1::{MemberId, Person, RosterNode};

use crate::StateRead;
use crate::core::caller::has_role;
use crate::core::scope::{Scope, View};
use crate::identity::nodes::{self, server_keys};
use crate::identity::{club_records, members, persons, responsibility};

/// The operators of the nodes.
pub(crate) struct Consent {
    /// By the node's name. A node whose operator is not known is missing.
    operators: BTreeMap<String, MemberId>,
    is_enforced: bool,
}

/// The member whom a node has named, or who has asked to run it. Failing that, a federation's only
/// operator runs all its nodes, and its only founder those that it began with.
fn operator_of(view: &View<'_>, node: &RosterNode, is_enforced: bool) -> Option<MemberId> {
    let state = view.state;
    let invited = || server_keys::full_key_holder(state, &node.operator.as_ref()?.key);
    let only = || (!is_enforced).then(|| members::operators(state).pop())?;
    let founder = || {
        let mut founders = view
            .genesis
            .members
            .iter()
            .filter(|it| members::is_operator(it));
        let founder = founders.next().filter(|_| founders.next().is_none())?;
        let is_original = (node.seat as usize) < view.genesis.nodes.len();
        members::find(state, &founder.id).filter(|it| is_original && members::is_operator(it))
    };
    let found = server_keys::operator(state, node).or_else(invited);
    found.or_else(only).or_else(founder).map(|it| it.id)
}

impl Consent {
    pub(crate) fn of(view: &View<'_>) -> Self {
        let (roster, is_enforced) = (
            nodes::present(view.state),
            responsibility::is_enforced(view),
        );
        let named = |node: &RosterNode| {
            Some((
                node.name().to_owned(),
                operator_of(view, node, is_enforced)?,
            ))
        };
        Self {
            operators: roster.all().filter_map(named).collect(),
            is_enforced,
        }
    }

    pub(crate) fn operator(&self, node: &str) -> Option<&MemberId> {
        self.operators.get(node)
    }

    /// The names of the nodes that somebody runs.
    pub(crate) fn nodes_of(&self, id: &MemberId) -> Vec<String> {
        let own = self
            .operators
            .iter()
            .filter(|(_, operator_id)| *operator_id == id);
        own.map(|(name, _)| name.clone()).collect()
    }

    /// The nodes that send a person's email; `None` for all. Somebody without a club is served by the
    /// operator who is responsible for them.
    pub(crate) fn nodes_for(&self, state: &dyn StateRead, person: &Person) -> Option<Vec<String>> {
        let id = &person.member_id;
        if let Some(club) = club_records::find(state, &club_records::site_of(state, id)) {
            return Some(club.keepers);
        }
        let (operator_id, member) = (
            responsibility::for_member(state, id),
            members::find(state, id)?,
        );
        let decides = has_role(&member, Role::Operator) || has_role(&member, Role::Copayer);
        (self.is_enforced && person.saved_ms > 0 && !operator_id.is_empty() && !decides)
            .then(|| self.nodes_of(&operator_id))
    }

    /// Whether a member has reason to trust a node with a choice in their name. Every node keeps the
    /// details of somebody who has no club, also that of the club that they have left.
    pub(crate) fn speaks_for(&self, state: &dyn StateRead, node: &str, id: &MemberId) -> bool {
        !self.is_enforced
            || club_records::find(state, &club_records::site_of(state, id)).is_some()
            || (self.operator(node))
                .is_some_and(|it| it == id || *it == responsibility::for_member(state, id))
    }
}

/// Whether a member's address gets email, and the named node has agreed to send it.
#[must_use]
pub fn sends_email_to(state: &dyn StateRead, node: &str, member_id: &MemberId) -> bool {
    let consent = Consent::of(&Scope::present(state).view());
    let person = persons::person(state, member_id);
    !person.is_mail_stopped
        && (consent.nodes_for(state, &person)).is_none_or(|all| all.iter().any(|it| it == node))
}
