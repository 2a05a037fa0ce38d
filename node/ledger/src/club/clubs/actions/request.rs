//! `membership.request`: a stranger applies on a club's public page.

use dctrl_proto::v1::{
    Acceptance, FederationPart, Member, MemberStatus, Membership, MembershipRequest, Refusal, Sats,
    SealedDetails,
};

use super::apply;
use crate::StateRead;
use crate::club::clubs;
use crate::club::member_records::documents;
use crate::core::caller::{Caller, Principal};
use crate::core::keys::text;
use crate::core::personal::{ActionTexts, TextUse};
use crate::core::refuse::{ensure, exhausted, exists, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::spent::Cap;
use crate::core::{decided, former_keys, ids, public_key};
use crate::identity::credentials::Maker;
use crate::identity::persons::Writer;
use crate::identity::persons::{self, custodians};
use crate::identity::sites::rights;
use crate::identity::{club_records, members, responsibility};
use crate::jobs::email::officers;

/// Limits the applications to one club in 24 hours. The `Sats` value is a plain count here.
fn cap() -> Cap {
    members::limits::cap(Sats(50))
}

impl Action for MembershipRequest {
    type Plan = (Membership, SealedDetails);

    fn check(&self) -> Result<(), Refusal> {
        ids::id("member_id", &self.member_id)?;
        ids::id("site_id", &self.site_id)?;
        ids::id("plan_id", &self.plan_id)?;
        ids::name("name", &self.name)?;
        if self.key.is_empty() {
            Ok(())
        } else {
            public_key::check("key", &self.key)
        }
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let (state, site_id) = (view.state, &self.site_id);
        let club = club_records::require(state, site_id)?;
        custodians::require_named(state, caller, Some(&club))?;
        decided::require_running(view, FederationPart::SignIns)?;
        ensure(members::find(state, &self.member_id).is_none(), || {
            exists(reason!("membership.requested"))
        })?;
        ensure(
            !clubs::page(state, site_id).closed && !rights::is_private(state, site_id),
            || precond(reason!("club.closed")),
        )?;
        ensure(
            cap().allows(
                state,
                &text(clubs::REQUESTS, site_id),
                view.time_ms,
                Sats(1),
            ),
            || exhausted(reason!("club.applications")),
        )?;
        members::require_unheld(state, &self.key)?;
        former_keys::require_own(view, &self.key, &Principal::Member(self.member_id.clone()))?;
        members::QUOTA.require(view, &responsibility::for_site(state, site_id))?;
        let details = persons::require_sealed(
            &self.details.clone().unwrap_or_default(),
            &custodians::of_club(state, Some(&club)),
        )?;
        let mut membership = apply::plan(
            view,
            &club,
            &self.member_id,
            (&self.plan_id, self.chosen_amount),
        )?;
        let how = Acceptance {
            time_ms: view.time_ms,
            by_email: true,
            ..Acceptance::default()
        };
        documents::accept(&club, &mut membership, &self.documents, &how)?;
        Ok((membership, details))
    }

    fn execute(
        self,
        (membership, details): Self::Plan,
        scope: &mut Scope<'_>,
        _: &Caller,
    ) -> String {
        let (id, operator_id) = (
            self.member_id,
            responsibility::for_site(scope, &self.site_id),
        );
        cap().add(scope, text(clubs::REQUESTS, &self.site_id), Sats(1));
        members::QUOTA.take(scope, &id, &operator_id);
        responsibility::assign_member(scope, &id, &operator_id);
        let member = Member {
            id: id.clone(),
            name: self.name,
            key: self.key,
            roles: vec!["member".to_owned()],
            status: MemberStatus::Active.into(),
            keys: Vec::new(),
        };
        members::save(scope, member);
        apply::carry_out(scope, membership);
        let applicant = Writer {
            maker: &Maker::default(),
            club: None,
            changed: None,
        };
        persons::keep_sealed(scope, &id, details, &applicant);
        // Only the club's custodian has signed for this address.
        persons::addresses::record(scope, &id, Some(&self.site_id));
        apply::tell_if_waiting(scope, &id);
        officers::application(scope, &self.site_id, &id);
        id.into()
    }

    fn readers(self, _: &dyn StateRead, _: &Principal) -> Option<ActionTexts> {
        let usage = TextUse::profile(&self.site_id, &self.member_id, true);
        Some(ActionTexts::new(usage))
    }
}
