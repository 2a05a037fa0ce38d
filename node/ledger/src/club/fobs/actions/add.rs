//! `fob.add`: a site gives out a fob.

use dctrl_proto::action::Payload;
use dctrl_proto::credential::FOB;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{Credential, CredentialOrigin, Fob, FobAdd, Refusal};

use crate::StateRead;
use crate::club::fobs::{self, keys};
use crate::core::caller::Caller;
use crate::core::refuse::{ensure, exists, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, public_key};
use crate::identity::credentials::{self, Maker};
use crate::identity::sites::rights;
use crate::identity::{club_records, responsibility};

/// Refuses a fob for somebody who would come and go as a club's member without ever being billed.
/// Its guests and its staff need no plan.
fn require_plan(view: &View<'_>, add: &FobAdd) -> Result<(), Refusal> {
    let (state, id) = (view.state, &add.member_id);
    let charges =
        || club_records::nearest(state, &add.site_id).is_some_and(|club| !club.plans.is_empty());
    let is_unbilled = || {
        rights::roles(state, id, &add.site_id)
            .iter()
            .map(String::as_str)
            .eq(["member"])
            && !club_records::membership(state, id).is_ok_and(|one| one.standing().runs())
    };
    ensure(!(charges() && is_unbilled()), || {
        precond(reason!("fob.plan"))
    })
}

impl Action for FobAdd {
    type Plan = Vec<Fob>;
    const ALSO_WITH: Option<Permission> = Some(Permission::Invite);

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id("member_id", &self.member_id)?;
        ids::text("label", &self.label)?;
        public_key::check("fob_id", &self.fob_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let state = view.state;
        // Staff may not unblock a fob, because an operator may have blocked it.
        if fobs::find(state, &self.fob_id).is_ok()
            || !rights::may_assist(
                view,
                caller,
                &self.site_id,
                Permission::Invite,
                &self.member_id,
            )
        {
            rights::site(state, caller, Self::ACTION, &self.site_id)?;
        }
        ensure(
            !rights::roles(state, &self.member_id, &self.site_id).is_empty(),
            || {
                precond(reason!(
                    "fob.member",
                    member_id = self.member_id,
                    site_id = self.site_id
                ))
            },
        )?;
        require_plan(view, self)?;
        let mut gone = Vec::from_iter(fobs::find(state, &self.fob_id));
        ensure(
            gone.iter()
                .all(|before| before.revoked && before.site_id == self.site_id),
            || exists(reason!("fob.taken/given_out")).at("fob_id"),
        )?;
        gone.extend(fobs::make_room(
            view,
            &self.member_id,
            &self.site_id,
            &self.fob_id,
        )?);
        fobs::QUOTA.require(view, &responsibility::for_site(state, &self.site_id))?;
        // Protocol version 3 counts this read towards the action's cost.
        if gone.is_empty() {
            fobs::count(state);
        }
        Ok(gone)
    }

    fn execute(self, gone: Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        for fob in &gone {
            fobs::remove(scope, fob);
        }
        let fob = Fob {
            is_local: scope.get(&keys::rekeyed(&self.site_id)).is_some(),
            id: self.fob_id,
            member_id: self.member_id,
            site_id: self.site_id,
            label: self.label,
            added_ms: scope.time_ms(),
            ..Fob::default()
        };
        fobs::insert(scope, &fob);
        fobs::QUOTA.take(
            scope,
            &hex::encode(&fob.id),
            &responsibility::for_site(scope, &fob.site_id),
        );
        record(scope, &fob, &Maker::of(caller));
        hex::encode(fob.id)
    }
}

fn record(scope: &mut Scope<'_>, fob: &Fob, maker: &Maker) {
    if !scope.has(Change::Credentials) {
        return;
    }
    let (permission, is_sensitive) =
        match rights::has(scope, &maker.id, &fob.site_id, Permission::People) {
            true => (Permission::People, false),
            false => (Permission::Invite, true),
        };
    let it = Credential {
        member_id: fob.member_id.clone(),
        origin: CredentialOrigin::Staff.into(),
        is_sensitive,
        ..credentials::by_role(&fob.site_id, &maker.id, permission)
    };
    credentials::record(scope, FOB, &hex::encode(&fob.id), maker, it);
}
