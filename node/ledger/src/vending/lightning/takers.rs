//! The nodes that take payments: on which terms, and whether one can now.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{
    LightningInvoice, LightningNode, LightningTerms, MemberId, Refusal, Sats, SiteId,
};

use super::{debt, invoices, keys, records};
use crate::StateRead;
use crate::core::migration::Migration;
use crate::core::money::SATS_MAX;
use crate::core::refuse::{ensure, invalid, not_found, precond};
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::{members, nodes, sites};
use crate::money::debts;

/// Sites that the terms of one node name.
const SITES_MAX: usize = 100;

pub(super) const AT_LIMIT: &str = "The operator owes the federation as much as is allowed.";
const DRY: &str = "No channel takes that much now.";

/// What an operator was allowed to owe for Lightning before the upgrade, they may still owe.
pub(super) static DECIDED_LIMITS: Migration = Migration {
    name: "lightning-limits",
    table: keys::NODES,
    visit: |scope, key, value| {
        let node: LightningNode = tables::decode(key, value);
        debts::raise_limit(scope, &node.operator_id, node.debt_sats_max);
    },
};

pub(super) fn all(state: &dyn StateRead) -> impl Iterator<Item = LightningNode> {
    tables::rows(state, keys::NODES)
}

pub(super) fn in_seat(state: &dyn StateRead, seat: u32) -> Option<LightningNode> {
    all(state).find(|node| node.seat == seat)
}

/// Whether it is switched on for a site.
pub(super) fn serves(state: &dyn StateRead, node: &LightningNode, site: &SiteId) -> bool {
    let mut above = sites::lineage(state, site);
    node.debt_sats_max > Sats::ZERO
        && (node.sites.contains(site) || above.any(|one| node.sites.contains(&one.id)))
}

/// How much more its operator may come to owe through it.
pub(super) fn room_sats(view: &View<'_>, node: &LightningNode) -> Sats {
    node.room_sats()
        .min(debts::room_sats(view, &node.operator_id))
}

/// Why it cannot take a payment now.
pub(super) fn hindrance(view: &View<'_>, node: &LightningNode, sats: Sats) -> Option<&'static str> {
    if sats > room_sats(view, node) {
        Some(AT_LIMIT)
    } else {
        (sats > node.inbound_sats).then_some(DRY)
    }
}

/// Whether the node of an invoice still has its terms, and room in them for it.
pub(super) fn has_room(view: &View<'_>, invoice: &LightningInvoice) -> bool {
    in_seat(view.state, invoice.seat).is_some_and(|node| {
        node.operator_id == invoice.operator_id && invoice.sats <= room_sats(view, &node)
    })
}

/// Saves the row, with what the books say of its operator, and emits it if that is news.
pub(super) fn save(scope: &mut Scope<'_>, mut node: LightningNode) {
    node.debt_sats = debt::owed_sats(scope, &node.operator_id);
    node.held_sats = debt::held_sats(scope, &node.operator_id);
    let key = keys::node(&node.id);
    if tables::read(scope, &key).as_ref() != Some(&node) {
        scope.put(key, &node);
        scope.emit_record(records::node(node));
    }
}

/// Changes the row of the node in a seat, if it has one.
pub(super) fn change(scope: &mut Scope<'_>, seat: u32, edit: impl FnOnce(&mut LightningNode)) {
    if let Some(mut node) = in_seat(scope, seat) {
        edit(&mut node);
        save(scope, node);
    }
}

/// The books have changed for an operator.
pub(super) fn refresh(scope: &mut Scope<'_>, operator_id: &MemberId) {
    let own: Vec<_> = all(scope)
        .filter(|node| node.operator_id == operator_id)
        .collect();
    for node in own {
        save(scope, node);
    }
}

/// The seat of the node that the terms name; refuses those that cannot hold.
pub(crate) fn check(state: &dyn StateRead, terms: &LightningTerms) -> Result<u32, Refusal> {
    let at = "decision.kind.lightning";
    ids::text(at, &terms.node)?;
    ids::id(at, &terms.operator_id)?;
    ensure(
        terms.sites.len() <= SITES_MAX && terms.debt_sats_max <= SATS_MAX,
        || invalid(at, reason!("lightning.terms/limits", max = SITES_MAX)),
    )?;
    for site in &terms.sites {
        ids::text(at, site)?;
        let is_there =
            sites::find(state, site).is_some() || !sites::machines_at(state, site).is_empty();
        ensure(is_there, || not_found(reason!("site/unknown", id = site)))?;
    }
    let operator = members::require(state, &terms.operator_id)?;
    ensure(
        terms.debt_sats_max == Sats::ZERO || members::is_operator(&operator),
        || precond(reason!("lightning.operator", id = operator.id)),
    )?;
    let roster = nodes::present(state).nodes;
    let named = roster.iter().find(|one| nodes::row(one).name == terms.node);
    named
        .map(|one| one.seat)
        .ok_or_else(|| not_found(reason!("node/unknown", node = terms.node)))
}

/// Puts terms in force that [`check`] let pass.
pub(crate) fn carry_out(scope: &mut Scope<'_>, terms: &LightningTerms) {
    let seat = check(scope, terms).expect("it was checked");
    if terms.debt_sats_max == Sats::ZERO {
        invoices::withdraw_all(scope, seat);
    }
    debts::raise_limit(scope, &terms.operator_id, terms.debt_sats_max);
    let node = LightningNode {
        id: terms.node.clone(),
        seat,
        operator_id: terms.operator_id.clone(),
        sites: terms.sites.clone(),
        debt_sats_max: terms.debt_sats_max,
        inbound_sats: in_seat(scope, seat).map_or(Sats::ZERO, |before| before.inbound_sats),
        ..LightningNode::default()
    };
    save(scope, node);
}

/// A node that has lost its seat takes nothing more. Its operator's debt stays.
pub(super) fn realign(scope: &mut Scope<'_>) {
    let gone: Vec<_> = all(scope)
        .filter(|node| !scope.federation().has(node.seat))
        .collect();
    for node in gone {
        if scope.has(Change::LightningFollowsKey)
            && let Some(seat) = nodes::former::heir(scope, node.seat)
        {
            invoices::move_all(scope, node.seat, seat);
            save(scope, LightningNode { seat, ..node });
            continue;
        }
        invoices::withdraw_all(scope, node.seat);
        save(
            scope,
            LightningNode {
                inbound_sats: Sats::ZERO,
                ..node
            },
        );
    }
}

/// Takes a site's id out of all terms, which were decided for another site than the next with that id.
pub(crate) fn forget_site(scope: &mut Scope<'_>, site_id: &SiteId) {
    let naming: Vec<_> = all(scope)
        .filter(|node| node.sites.contains(site_id))
        .collect();
    for mut node in naming {
        node.sites.retain(|id| id != site_id);
        save(scope, node);
    }
}
