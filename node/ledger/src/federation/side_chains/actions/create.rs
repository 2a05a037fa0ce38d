//! `chains.create`

use dctrl_proto::action::Payload;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::side;
use dctrl_proto::v1::{ChainsCreate, Refusal, SideChain};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::federation::side_chains;
use crate::federation::side_chains::{FOUNDED, RUNNING};
use crate::identity::sites::rights;
use crate::identity::{nodes, responsibility};

impl Action for ChainsCreate {
    type Plan = SideChain;

    const COST: u64 = 20_000;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("name", &self.name)?;
        ids::id("site_id", &self.site_id)?;
        ensure((3..100).contains(&self.port_offset), || {
            invalid("port_offset", reason!("chain.port/range"))
        })?;
        ensure(self.anchor_s <= 3_600, || {
            invalid("anchor_s", reason!("chain.anchor/interval"))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<SideChain, Refusal> {
        let state = view.state;
        rights::site(state, caller, Self::ACTION, &self.site_id)?;
        ensure(
            self.name != "main" && side_chains::find(state, &self.name).is_err(),
            || invalid("name", reason!("chain.name")),
        )?;
        self.nodes
            .iter()
            .try_for_each(|name| nodes::require_voter(state, name))?;
        let mut own = nodes::present(state).nodes;
        own.retain(|one| self.nodes.is_empty() || self.nodes.contains(&nodes::row(one).name));
        let running: Vec<_> = side_chains::running(state).collect();
        for quota in [&RUNNING, &FOUNDED] {
            quota.require(view, &responsibility::for_site(state, &self.site_id))?;
        }
        let shares = |other: &SideChain| {
            own.iter()
                .any(|one| other.names().contains(&nodes::row(one).name.as_str()))
        };
        if let Some(other) = running
            .iter()
            .find(|one| one.port_offset == self.port_offset && shares(one))
        {
            return Err(invalid(
                "port_offset",
                reason!("chain.port/taken", name = other.name),
            ));
        }
        Ok(SideChain {
            name: self.name.clone(),
            site_id: self.site_id.clone(),
            id: side::id(&tables::meta(state).cluster, &self.name).to_vec(),
            nodes: own,
            port_offset: self.port_offset,
            anchor_s: if self.anchor_s == 0 {
                60
            } else {
                self.anchor_s
            },
            rules: view.protocol_version,
            has_chosen_nodes: !self.nodes.is_empty() && view.has(Change::SideChainsFollowNodes),
            ..SideChain::default()
        })
    }

    fn execute(self, chain: SideChain, scope: &mut Scope<'_>, _: &Caller) -> String {
        for quota in [&RUNNING, &FOUNDED] {
            quota.take(
                scope,
                &chain.name,
                &responsibility::for_site(scope, &chain.site_id),
            );
        }
        side_chains::save(scope, chain)
    }
}
