//! `fob.allow`: a member lets their fob work at a site that has another fob key.
//!
//! Only that site's readers can compute the id by which they know the fob. So the member holds it
//! to one of them, and the ledger takes the id from that machine's access log.

use std::collections::BTreeSet;

use dctrl_proto::credential::FOB_ELSEWHERE;
use dctrl_proto::v1::{Fob, FobAllow, MemberId, Refusal, Verdict};

use crate::club::doors::access_log;
use crate::club::fobs;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::credentials::{self, Maker};
use crate::identity::sites::{self, rights};
use crate::identity::{machine_records, responsibility};

/// How long ago the fob may have been read.
const RECENT_MS: u64 = 2 * 60 * 1000;
/// More entries than a reader makes in that time.
const ENTRIES_MAX: usize = 100;

pub(crate) struct Plan {
    fob: Fob,
    gone: Vec<Fob>,
    /// The operator of the site that gave the fob out, whose quota it counts for.
    operator_id: MemberId,
}

/// The id of the one fob that the machine has just read and turned away. Fobs that have an owner
/// by now count too: otherwise somebody could take the member's fob and leave them another.
fn just_read(view: &View<'_>, allow: &FobAllow) -> Result<Vec<u8>, Refusal> {
    let is_free = |id: &Vec<u8>| {
        fobs::find(view.state, id)
            .ok()
            .is_none_or(|one| one.revoked && one.origin == allow.fob_id)
    };
    let recent = access_log::newest(view.state, &allow.machine_id, ENTRIES_MAX).into_iter();
    let recent = recent.filter(|one| one.time_ms + RECENT_MS >= view.time_ms);
    let turned_away = recent.filter(|one| one.verdict() != Verdict::Open && !one.fob_id.is_empty());
    let mut ids: BTreeSet<Vec<u8>> = turned_away.map(|one| one.fob_id).collect();
    ensure(ids.len() <= 1, || precond(reason!("fob.ambiguous")))?;
    ids.pop_first()
        .filter(is_free)
        .ok_or_else(|| precond(reason!("fob.unread")))
}

impl Action for FobAllow {
    type Plan = Plan;

    fn check(&self) -> Result<(), Refusal> {
        ids::bytes32("fob_id", &self.fob_id)?;
        ids::id("machine_id", &self.machine_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Plan, Refusal> {
        let state = view.state;
        let origin = fobs::find(state, &self.fob_id)?;
        ensure(
            origin.member_id == caller.member_id()? && origin.origin.is_empty(),
            fobs::unknown,
        )?;
        fobs::require_valid(&origin)?;
        caller.require_full()?;
        rights::known_machine(state, caller, &self.machine_id)?;
        let location = machine_records::find(state, &self.machine_id)?.site;
        let site = sites::lineage(state, &location).last();
        let site = site.ok_or_else(|| precond(reason!("fob.site")))?;
        let id = just_read(view, self)?;
        let mut gone = Vec::from_iter(fobs::find(state, &id));
        gone.extend(fobs::make_room(view, &origin.member_id, &site.id, &id)?);
        let operator_id = responsibility::for_site(state, &origin.site_id);
        fobs::QUOTA.require(view, &operator_id)?;
        let fob = Fob {
            id,
            member_id: origin.member_id,
            site_id: site.id,
            label: origin.label,
            added_ms: view.time_ms,
            confirmed: true,
            day_sats: self.day_sats,
            is_local: true,
            origin: origin.id,
            ..Fob::default()
        };
        Ok(Plan {
            fob,
            gone,
            operator_id,
        })
    }

    fn execute(self, plan: Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        for fob in &plan.gone {
            fobs::remove(scope, fob);
        }
        fobs::insert(scope, &plan.fob);
        let id = hex::encode(plan.fob.id);
        fobs::QUOTA.take(scope, &id, &plan.operator_id);
        credentials::derive(scope, &Maker::of(caller), FOB_ELSEWHERE, &id);
        id
    }
}
