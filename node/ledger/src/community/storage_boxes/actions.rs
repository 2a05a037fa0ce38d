//! Adds, changes, gives out, takes back and removes storage boxes.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{
    MemberId, Refusal, SiteId, StorageBox, StorageBoxGive, StorageBoxRemove, StorageBoxSet,
    StorageBoxTakeBack,
};

use super::{BY_LABEL, is_member, key, label_key, record, save};
use crate::core::caller::Caller;
use crate::core::refuse::{aborted, ensure, exists, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::club_records;
use crate::identity::responsibility::{self, quota::Quota};
use crate::identity::sites::rights;

/// The pages read all boxes of a site at once.
pub(crate) static QUOTA: Quota = Quota {
    things: "storage boxes",
    reason: |max| reason!("storage_box.count", max),
    max: 5_000,
    binds_sole_operator: true,
};

fn quota_id(it: &StorageBox) -> String {
    format!("{}/{}", it.site_id, it.id)
}

fn find(view: &View<'_>, site_id: &SiteId, id: &str) -> Result<StorageBox, Refusal> {
    tables::read(view.state, &key(site_id, id)).ok_or_else(|| not_found(reason!("storage_box")))
}

fn find_free(view: &View<'_>, site_id: &SiteId, id: &str) -> Result<StorageBox, Refusal> {
    let found = find(view, site_id, id)?;
    ensure(found.given_at_ms == 0, || {
        precond(reason!("storage_box.taken"))
    })?;
    Ok(found)
}

impl Action for StorageBoxSet {
    type Plan = StorageBox;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id_or_none("box_id", &self.box_id)?;
        ids::name("label", &self.label)?;
        ids::text("place", &self.place)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<StorageBox, Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        let mut it = if self.box_id.is_empty() {
            // A role below a club outlasts the membership, so nobody would count as a former member.
            let club = club_records::nearest(view.state, &self.site_id);
            ensure(club.is_none_or(|club| club.site_id == self.site_id), || {
                precond(reason!("storage_box.site"))
            })?;
            QUOTA.require(view, &responsibility::for_site(view.state, &self.site_id))?;
            let id = ids::fresh('b', caller);
            ids::require_free(find(view, &self.site_id, &id).is_err())?;
            StorageBox {
                id,
                site_id: self.site_id.clone(),
                ..StorageBox::default()
            }
        } else {
            find(view, &self.site_id, &self.box_id)?
        };
        it.label.clone_from(&self.label);
        it.place.clone_from(&self.place);
        let namesakes: Vec<StorageBox> = BY_LABEL.rows(view.state, &label_key(&it));
        ensure(namesakes.iter().all(|other| other.id == it.id), || {
            exists(reason!("storage_box.label"))
        })?;
        Ok(it)
    }

    fn execute(self, it: StorageBox, scope: &mut Scope<'_>, _: &Caller) -> String {
        let operator_id = responsibility::for_site(scope, &it.site_id);
        QUOTA.take(scope, &quota_id(&it), &operator_id);
        save(scope, it)
    }
}

impl Action for StorageBoxGive {
    type Plan = StorageBox;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id("box_id", &self.box_id)?;
        ids::id("member_id", &self.member_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<StorageBox, Refusal> {
        let (state, site_id) = (view.state, &self.site_id);
        rights::site(state, caller, Self::ACTION, site_id)?;
        ensure(is_member(state, site_id, &self.member_id), || {
            precond(reason!("storage_box.member"))
        })?;
        find_free(view, site_id, &self.box_id)
    }

    fn execute(self, mut it: StorageBox, scope: &mut Scope<'_>, _: &Caller) -> String {
        (it.member_id, it.given_at_ms) = (self.member_id, scope.time_ms());
        save(scope, it)
    }
}

impl Action for StorageBoxTakeBack {
    type Plan = StorageBox;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id("box_id", &self.box_id)?;
        ids::id_or_none("member_id", &self.member_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<StorageBox, Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        let it = find(view, &self.site_id, &self.box_id)?;
        ensure(it.given_at_ms > 0 && it.member_id == self.member_id, || {
            aborted(reason!("storage_box.holder"))
        })?;
        Ok(it)
    }

    fn execute(self, mut it: StorageBox, scope: &mut Scope<'_>, _: &Caller) -> String {
        (it.member_id, it.given_at_ms) = (MemberId::NONE, 0);
        save(scope, it)
    }
}

impl Action for StorageBoxRemove {
    type Plan = StorageBox;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id("box_id", &self.box_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<StorageBox, Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        find_free(view, &self.site_id, &self.box_id)
    }

    fn execute(self, mut it: StorageBox, scope: &mut Scope<'_>, _: &Caller) -> String {
        QUOTA.release(scope, &quota_id(&it));
        scope.delete(key(&it.site_id, &it.id));
        it.removed = true;
        scope.emit_record(record(it));
        self.box_id
    }
}
