//! `site.remove`: a site that is empty goes.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{Refusal, Site, SiteRemove};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::restocking::shipments;
use crate::sites::{self, facts, keys, people, rights};
use crate::{
    StateRead, addons, assets, books, chains, clubs, contracts, files, messages, partners,
    price_lists, programs, promises, webhooks,
};

/// Things that a refusal names.
const NAMED_MAX: usize = 10;

/// What the next site of this name would come into.
fn records(state: &dyn StateRead, id: &str) -> impl Iterator<Item = String> + use<> {
    let all = [
        (books::budget_sats(state, id) > 0, "a budget"),
        (contracts::exist_at(state, id), "contracts"),
        (assets::retired_at(state, id), "retired assets"),
        (shipments::exist_at(state, id), "goods on their way"),
        (promises::lists::exist_at(state, id), "lists"),
        (!price_lists::of(state, id).is_empty(), "price lists"),
        (messages::newest(state, id).is_some(), "messages"),
        (!webhooks::at(state, id).is_empty(), "webhooks"),
        (!programs::at(state, id).is_empty(), "programs"),
        (!addons::at(state, id).is_empty(), "add-ons"),
        (files::exist_at(state, id), "files"),
        (
            chains::running(state).any(|one| one.site_id == id),
            "a chain",
        ),
        (
            partners::all(state)
                .iter()
                .any(|one| one.site_ids.iter().any(|site| site == id)),
            "partners to which it is open",
        ),
    ];
    all.into_iter()
        .filter(|(has, _)| *has)
        .map(|(_, what)| what.to_owned())
}

impl Action for SiteRemove {
    type Plan = Site;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Site, Refusal> {
        let (state, own) = (view.state, caller.member_id()?);
        let site = rights::site(state, caller, Self::ACTION, &self.site_id)?;
        let machines = sites::machines_at(state, &site.id).into_iter();
        let below = sites::BY_PARENT.rows::<Site>(state, &site.id).into_iter();
        let others = people::at(state, &site.id)
            .into_iter()
            .filter(|row| row.member_id != own);
        let left: Vec<String> = machines
            .map(|id| format!("machine {id}"))
            .chain(clubs::find(state, &site.id).map(|_| "the records of its club".to_owned()))
            .chain(
                assets::at(state, &site.id)
                    .into_iter()
                    .map(|one| format!("asset {}", one.id)),
            )
            .chain(records(state, &site.id))
            .chain(below.map(|one| format!("site {}", one.id)))
            .chain(others.map(|row| format!("member {}", row.member_id)))
            .collect();
        ensure(left.is_empty(), || {
            let named = left[..left.len().min(NAMED_MAX)].join(", ");
            precond(
                "site.empty",
                format!("It still has {named} ({} in all).", left.len()),
            )
        })?;
        Ok(site)
    }

    fn execute(self, site: Site, scope: &mut Scope<'_>, _: &Caller) -> String {
        for mut row in people::at(scope, &site.id) {
            row.roles.clear();
            people::save(scope, row);
        }
        scope.delete(keys::site(&site.id));
        scope.tell(facts::site(site, true));
        self.site_id
    }
}
