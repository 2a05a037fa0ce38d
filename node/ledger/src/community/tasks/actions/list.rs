//! `list.set`: creates or changes a task list, including its name and who shares it.

use std::collections::BTreeSet;

use dctrl_proto::v1::{ListSet, MemberId, PromiseList, Refusal, SiteId};

use crate::StateRead;
use crate::community::tasks;
use crate::community::tasks::{keys, lists};
use crate::core::caller::{Caller, Principal};
use crate::core::ids;
use crate::core::personal::ActionTexts;
use crate::core::refuse::{aborted, ensure, exhausted, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::members;
use crate::identity::sites::rights;

/// The maximum number of lists per member or site.
const LISTS_MAX: usize = 100;
const MEMBERS_MAX: usize = 100;

fn fresh(state: &dyn StateRead, caller: &Caller, site_id: &SiteId) -> Result<PromiseList, Refusal> {
    let mut list = PromiseList {
        id: ids::fresh('l', caller),
        site_id: site_id.to_owned(),
        ..PromiseList::default()
    };
    if site_id.is_empty() {
        caller.member_id()?.clone_into(&mut list.owner_id);
    } else {
        rights::known_site(state, caller, site_id)?;
    }
    lists::require_custodian(state, caller, &list)?;
    ids::require_free(lists::find(state, &list.id).is_none())?;
    ensure(
        state.scan(&keys::siblings(&list), None, LISTS_MAX).len() < LISTS_MAX,
        || exhausted(reason!("list.count", max = LISTS_MAX)),
    )?;
    Ok(list)
}

impl Action for ListSet {
    type Plan = PromiseList;

    fn check(&self) -> Result<(), Refusal> {
        ids::id_or_none("list_id", &self.list_id)?;
        ids::id_or_none("site_id", &self.site_id)?;
        ids::name("name", &self.name)?;
        ensure(self.member_ids.len() <= MEMBERS_MAX, || {
            invalid("member_ids", reason!("list.members", max = MEMBERS_MAX))
        })?;
        self.member_ids
            .iter()
            .try_for_each(|id| ids::id("member_ids", id))
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<PromiseList, Refusal> {
        let mut list = match self.list_id.as_str() {
            "" => fresh(view.state, caller, &self.site_id)?,
            id => lists::own(view.state, caller, id)?,
        };
        lists::require_custodian(view.state, caller, &list)?;
        ensure(
            self.site_id.is_empty() || self.site_id == list.site_id,
            || invalid("site_id", reason!("list.site")),
        )?;
        ensure(self.expected_version == list.version, || {
            aborted(reason!(
                "list.version",
                version = list.version,
                expected_version = self.expected_version
            ))
        })?;
        for id in self
            .member_ids
            .iter()
            .filter(|id| !list.member_ids.contains(id))
        {
            members::require(view.state, id)?;
        }
        let others = self.member_ids.iter().filter(|id| **id != list.owner_id);
        list.member_ids = BTreeSet::from_iter(others.cloned()).into_iter().collect();
        list.name.clone_from(&self.name);
        Ok(list)
    }

    fn execute(self, list: PromiseList, scope: &mut Scope<'_>, _: &Caller) -> String {
        let id = list.id.clone();
        lists::save(scope, list);
        id
    }

    fn readers(self, state: &dyn StateRead, signer: &Principal) -> Option<ActionTexts> {
        let own = signer.member_id()?;
        let list = tasks::texts::find_list(state, &self.list_id).unwrap_or_else(|| PromiseList {
            owner_id: if self.site_id.is_empty() {
                own.clone()
            } else {
                MemberId::NONE
            },
            site_id: self.site_id,
            ..PromiseList::default()
        });
        let usage = tasks::texts::name_usage(state, &list);
        Some(ActionTexts::changing(usage, Some(list)))
    }
}
