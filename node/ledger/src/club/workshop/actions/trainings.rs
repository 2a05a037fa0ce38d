//! Adds and changes trainings, and records who has had them.

use dctrl_proto::action::Payload;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{
    MemberId, Qualification, Refusal, SiteId, Training, TrainingAppoint, TrainingRecord,
    TrainingSet, TrainingWithdraw,
};

use super::super::records::{Record, Removable, TRAININGS_BY_SITE};
use super::super::{TRAINING_QUOTA, quota_id, trainings};
use super::visits::require_workshop;
use crate::StateRead;
use crate::club::dues;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{denied, ensure, exhausted, exists, invalid, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::{people, rights};
use crate::identity::{club_records, foreign_members, responsibility};

/// The most trainers and maintainers of one training.
const STAFF_MAX: usize = 50;

pub(super) fn known(state: &dyn StateRead, caller: &Caller, id: &str) -> Result<Training, Refusal> {
    let found = Training::find(state, id)
        .filter(|it| rights::known_site(state, caller, &it.site_id).is_ok());
    found.ok_or_else(|| not_found(reason!("training")))
}

pub(super) fn named(state: &dyn StateRead, site_id: &SiteId, name: &str) -> Option<Training> {
    let mut all = TRAININGS_BY_SITE
        .rows::<Training>(state, site_id)
        .into_iter();
    all.find(|it| it.name.eq_ignore_ascii_case(name))
}

/// A training that is not saved yet.
pub(super) fn new(view: &View<'_>, caller: &Caller, site_id: &SiteId) -> Result<Training, Refusal> {
    TRAINING_QUOTA.require(view, &responsibility::for_site(view.state, site_id))?;
    let id = ids::fresh('g', caller);
    ids::require_free(Training::find(view.state, &id).is_none())?;
    Ok(Training {
        id,
        site_id: site_id.clone(),
        ..Training::default()
    })
}

pub(super) fn save(scope: &mut Scope<'_>, it: Training) {
    let operator_id = responsibility::for_site(scope, &it.site_id);
    TRAINING_QUOTA.take(scope, &quota_id(&it.site_id, &it.id), &operator_id);
    it.save(scope);
}

impl Action for TrainingSet {
    type Plan = Training;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id_or_none("training_id", &self.training_id)?;
        if self.remove {
            return ids::id("training_id", &self.training_id);
        }
        ids::name("name", &self.name)?;
        ensure(self.months <= 240, || {
            invalid("months", reason!("training.months"))
        })?;
        ensure(
            self.unused_days == 0 || (30..=3650).contains(&self.unused_days),
            || invalid("unused_days", reason!("training.unused_days")),
        )
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Training, Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        let it = match self.training_id.as_str() {
            "" => require_workshop(view.state, &self.site_id)
                .and_then(|()| new(view, caller, &self.site_id))?,
            id => known(view.state, caller, id)?,
        };
        rights::site(view.state, caller, Self::ACTION, &it.site_id)?;
        let namesake = named(view.state, &it.site_id, &self.name).filter(|_| !self.remove);
        ensure(namesake.is_none_or(|other| other.id == it.id), || {
            exists(reason!("training.name"))
        })?;
        Ok(it)
    }

    fn execute(self, mut it: Training, scope: &mut Scope<'_>, _: &Caller) -> String {
        let id = it.id.clone();
        if self.remove {
            TRAINING_QUOTA.release(scope, &quota_id(&it.site_id, &id));
            it.remove(scope);
        } else {
            if it.unused_days == 0 && self.unused_days > 0 {
                it.counts_use_since_ms = scope.time_ms();
            }
            (it.name, it.months, it.unused_days) = (self.name, self.months, self.unused_days);
            save(scope, it);
        }
        trainings::start_review(scope, &id);
        id
    }
}

fn check_ids(training_id: &str, member_id: &MemberId) -> Result<(), Refusal> {
    ids::id("training_id", training_id)?;
    ids::id("member_id", member_id)
}

/// Checks that the caller is a trainer or on the staff, and returns whether they are on the staff.
fn require_trainer(state: &dyn StateRead, caller: &Caller, it: &Training) -> Result<bool, Refusal> {
    let is_staff =
        rights::require_admin_key(state, caller, &it.site_id, Permission::Invite).is_ok();
    ensure(
        is_staff || trainings::is_trainer(state, it, caller.member_id()?),
        || denied(reason!("training.trainer")),
    )?;
    Ok(is_staff)
}

/// A club trains only its own people.
fn require_member(state: &dyn StateRead, it: &Training, id: &MemberId) -> Result<(), Refusal> {
    let has_role = !people::find(state, &it.site_id, id).roles.is_empty();
    ensure(has_role && !foreign_members::is_foreign(state, id), || {
        precond(reason!("training.member"))
    })
}

impl Action for TrainingRecord {
    type Plan = (Training, Qualification);

    fn check(&self) -> Result<(), Refusal> {
        check_ids(&self.training_id, &self.member_id)?;
        ids::day_or_none("trained_on", &self.trained_on)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let (state, own) = (view.state, caller.member_id()?);
        let training = known(state, caller, &self.training_id)?;
        let is_staff = require_trainer(state, caller, &training)?;
        ensure(is_staff || self.member_id != own, || {
            denied(reason!("training.own"))
        })?;
        require_member(state, &training, &self.member_id)?;
        let zone = club_records::zone(state, &training.site_id);
        let trained_ms = match self.trained_on.as_str() {
            "" => view.time_ms,
            day => zone.at_ms(dues::day(day), 0),
        };
        ensure((1..=view.time_ms).contains(&trained_ms), || {
            invalid("trained_on", reason!("training.day"))
        })?;
        let it = trainings::renewed(state, &training, &self.member_id, own, trained_ms);
        Ok((training, it))
    }

    fn execute(self, (training, it): Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        trainings::save(scope, &training, it);
        self.member_id.into()
    }
}

impl Action for TrainingWithdraw {
    type Plan = (Training, Qualification);

    fn check(&self) -> Result<(), Refusal> {
        check_ids(&self.training_id, &self.member_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let training = known(view.state, caller, &self.training_id)?;
        require_trainer(view.state, caller, &training)?;
        let it = trainings::held(view.state, &training.id, &self.member_id)
            .ok_or_else(|| not_found(reason!("training.held")))?;
        if it.is_trainer || it.is_maintainer {
            rights::require_admin_key(view.state, caller, &it.site_id, Permission::Machines)?;
        }
        Ok((training, it))
    }

    fn execute(self, (training, it): Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        if rights::belongs(scope, &it.member_id, &it.site_id) {
            let words = format!("Your training “{}” has been withdrawn.", training.name);
            super::super::tell(scope, &it.member_id, &it.site_id, &words);
        }
        trainings::withdraw(scope, it);
        self.member_id.into()
    }
}

impl Action for TrainingAppoint {
    type Plan = (Training, Qualification);

    fn check(&self) -> Result<(), Refusal> {
        check_ids(&self.training_id, &self.member_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let (state, id) = (view.state, &self.member_id);
        let training = known(state, caller, &self.training_id)?;
        rights::site(state, caller, Self::ACTION, &training.site_id)?;
        let held = trainings::held(state, &training.id, id);
        if !self.is_trainer && !self.is_maintainer {
            let missing = || not_found(reason!("training.held"));
            return Ok((training, held.ok_or_else(missing)?));
        }
        require_member(state, &training, id)?;
        let staff = trainings::staff(state, &training.id).into_iter();
        ensure(
            staff.filter(|it| it.member_id != id).count() < STAFF_MAX,
            || exhausted(reason!("training.staff")),
        )?;
        let own = caller.member_id()?;
        let it = held.filter(|it| !it.has_lapsed);
        let it = it.unwrap_or_else(|| trainings::renewed(state, &training, id, own, view.time_ms));
        Ok((training, it))
    }

    fn execute(self, (training, mut it): Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        (it.is_trainer, it.is_maintainer) = (self.is_trainer, self.is_maintainer);
        trainings::save(scope, &training, it);
        self.member_id.into()
    }
}
