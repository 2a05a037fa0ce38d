//! `secrets.share`: a server's passwords, encrypted for the servers that may have to replace it.

use std::collections::BTreeSet;

use dctrl_proto::v1::{DataKeeper, Refusal, RosterNode, SecretsShare, SiteId};

use super::succession;
use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::refuse::{ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::nodes;
use crate::identity::persons::custodians;

/// By the node's key, which unlike its name is never given to another.
pub(super) const SHARED: &[u8] = b"shared-secrets/";
const SEALED_BYTES_MAX: usize = 8 << 10;

/// What the node with this key has shared.
#[must_use]
pub fn shared_secrets(state: &dyn StateRead, node_key: &[u8]) -> SecretsShare {
    tables::read(state, &[SHARED, node_key].concat()).unwrap_or_default()
}

/// The clubs that a node's operator is responsible for.
#[must_use]
pub fn operators_clubs(state: &dyn StateRead, node: &RosterNode) -> Vec<SiteId> {
    Vec::from_iter(
        succession::clubs_of(state, node)
            .into_iter()
            .map(|club| club.site_id),
    )
}

/// The other data custodians of the clubs that a node's operator is responsible for.
#[must_use]
pub fn secret_recipients(state: &dyn StateRead, node: &RosterNode) -> Vec<DataKeeper> {
    let clubs = succession::clubs_of(state, node).into_iter();
    let named = BTreeSet::from_iter(clubs.flat_map(|club| club.keepers));
    let mut all = custodians::of_club(state, None);
    all.retain(|one| named.contains(&one.node) && one.node != node.name());
    all
}

impl Action for SecretsShare {
    type Plan = Self;

    fn check(&self) -> Result<(), Refusal> {
        let fits = self.sealed.len() <= SEALED_BYTES_MAX
            && self.digest.len() <= 32
            && self.wraps.len() <= 32;
        ensure(fits, || invalid("sealed", reason!("secrets.size")))
    }

    // The node could tell anybody its secrets, so the ledger does not check whom it has chosen.
    fn guard(&self, view: &View<'_>, _: &Caller) -> Result<Self, Refusal> {
        let all = custodians::of_club(view.state, None);
        Ok(Self {
            wraps: custodians::require_fitted(&self.wraps, &all)?,
            ..self.clone()
        })
    }

    fn execute(self, share: Self, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let key = [SHARED, &caller.key].concat();
        if share.wraps.is_empty() {
            scope.delete_if_present(key);
        } else {
            scope.put(key, &share);
        }
        nodes::name(scope, caller)
    }
}
