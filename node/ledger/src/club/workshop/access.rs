//! Decides what a member may do at a tool. Actions and the agents' lists both ask here.

use dctrl_proto::site::{Permission, is_admin_role, permits};
use dctrl_proto::v1::{MemberId, Qualification, Refusal, SiteId, Tool, WorkshopVisitor};

use super::records::Record;
use super::trainings;
use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::refuse::{denied, ensure, precond};
use crate::identity::sites::{people, rights};
use crate::identity::{club_records, foreign_members, members};
use crate::money::accounts;

/// Somebody who is welcome in a club's workshop.
pub(super) struct User {
    id: MemberId,
    /// At the club itself. A visitor has none.
    roles: Vec<String>,
    is_in_debt: bool,
}

/// What a user is for one tool.
#[derive(Clone, Copy, Default)]
pub(super) struct Skills {
    pub(super) is_trained: bool,
    pub(super) is_trainer: bool,
    pub(super) is_maintainer: bool,
    /// They are that even without an office.
    pub(super) is_appointed: bool,
}

pub(super) fn visit(
    state: &dyn StateRead,
    site_id: &SiteId,
    id: &MemberId,
) -> Option<WorkshopVisitor> {
    WorkshopVisitor::find(state, &format!("{site_id}/{id}"))
}

/// The qualifications that a tool accepts from a member. Each counts only while they are a member of
/// the club that gave it. Any role would not do, because former and banned members stay on as guests.
pub(super) fn qualifications(
    state: &dyn StateRead,
    tool: &Tool,
    id: &MemberId,
) -> Vec<Qualification> {
    let held = tool.training_ids.iter();
    let held = held.filter_map(|training_id| trainings::held(state, training_id, id));
    let is_member =
        |site_id: &SiteId| permits(&people::find(state, site_id, id).roles, Permission::Tab);
    held.filter(|it| !it.has_lapsed && is_member(&it.site_id))
        .collect()
}

/// Whether somebody is neither a member of a club, nor its trained guest or visitor. Debts, pauses and
/// suspensions are temporary, so they do not count as leaving.
pub(super) fn has_left(state: &dyn StateRead, site_id: &SiteId, id: &MemberId) -> bool {
    if permits(&rights::roles(state, id, site_id), Permission::Tab) {
        return false;
    }
    let is_guest = !people::find(state, site_id, id).roles.is_empty();
    let is_visitor = visit(state, site_id, id).is_some_and(|it| it.ended_ms == 0 && !it.is_banned);
    let is_trained = |tool: &Tool| !qualifications(state, tool, id).is_empty();
    !((is_guest || is_visitor) && super::tools_at(state, site_id).iter().any(is_trained))
}

impl User {
    pub(super) fn at(
        state: &dyn StateRead,
        site_id: &SiteId,
        id: &MemberId,
    ) -> Result<Self, Refusal> {
        let roles = people::find(state, site_id, id).roles;
        if roles.is_empty() {
            let visit = visit(state, site_id, id).filter(|it| it.ended_ms == 0 || it.is_banned);
            let visit = visit.ok_or_else(|| denied(reason!("workshop.visitor")))?;
            ensure(
                !visit.is_banned && !rights::is_private(state, site_id),
                unwelcome,
            )?;
        }
        let member = members::find(state, id).filter(|_| !foreign_members::is_foreign(state, id));
        ensure(
            member.is_some_and(|it| members::suspension::is_active_at(state, &it, site_id)),
            unwelcome,
        )?;
        if !roles.iter().any(|role| is_admin_role(role)) {
            club_records::require_unlocked(state, id, site_id)?;
            let membership = club_records::membership(state, id);
            let is_paused = membership.is_ok_and(|it| it.is_on_pause && it.site_id == site_id);
            ensure(!is_paused, unwelcome)?;
        }
        let is_in_debt = accounts::terms_at(state, site_id).is_some_and(|terms| {
            let account = accounts::account(state, &terms, id);
            let credit = u64::from(permits(&roles, Permission::Tab)) * account.limit(&terms);
            account.balance < -credit.cast_signed()
        });
        Ok(Self {
            id: id.clone(),
            roles,
            is_in_debt,
        })
    }

    pub(super) fn is_visitor(&self) -> bool {
        self.roles.is_empty()
    }

    /// Offices count only at the club that has given them. The board can maintain every tool, but
    /// needs the training like anybody else to start it.
    pub(super) fn skills(&self, state: &dyn StateRead, tool: &Tool) -> Skills {
        let held = qualifications(state, tool, &self.id);
        let is_member = permits(&self.roles, Permission::Tab);
        let own = || {
            held.iter()
                .filter(|it| is_member && it.site_id == tool.site_id)
        };
        Skills {
            is_trained: !held.is_empty() || (is_member && !tool.rules().needs_training),
            is_trainer: own().any(|it| it.is_trainer),
            is_appointed: own().any(|it| it.is_maintainer),
            is_maintainer: own().any(|it| it.is_maintainer)
                || permits(&self.roles, Permission::Machines),
        }
    }

    /// Checks that they may book and start a tool. A session's cost is unknown at its start, so only
    /// a debt that exists already stops them.
    pub(super) fn require_use(
        &self,
        state: &dyn StateRead,
        tool: &Tool,
    ) -> Result<Skills, Refusal> {
        let skills = self.skills(state, tool);
        ensure(skills.is_trained, untrained)?;
        ensure(
            !self.is_in_debt || tool.prices.unwrap_or_default().is_free(),
            || precond(reason!("tool.debt")),
        )?;
        Ok(skills)
    }
}

fn unwelcome() -> Refusal {
    denied(reason!("workshop.member"))
}

pub(super) fn untrained() -> Refusal {
    denied(reason!("tool.training"))
}

pub(super) fn require_maintainer(
    state: &dyn StateRead,
    caller: &Caller,
    tool: &Tool,
) -> Result<(), Refusal> {
    let id = caller.member_id()?;
    let is_appointed = |it: &Qualification| it.is_maintainer && it.site_id == tool.site_id;
    let may = (qualifications(state, tool, id).iter().any(is_appointed)
        && rights::belongs(state, id, &tool.site_id))
        || rights::require_admin_key(state, caller, &tool.site_id, Permission::Machines).is_ok();
    ensure(may, || denied(reason!("tool.maintainer")))
}
