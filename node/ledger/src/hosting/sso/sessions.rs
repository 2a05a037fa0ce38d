//! Opens, refreshes and ends sessions, and records consents and confirmed email addresses.

use dctrl_proto::sso::{SCOPES, address_digest};
use dctrl_proto::v1::{
    MemberId, Refusal, SiteId, SsoConfirm, SsoConsent, SsoEnd, SsoIssue, SsoSession, SsoWithdraw,
};
use dctrl_proto::webhook::check_url;

use super::query::sso_consent;
use super::{access, consent_key, require_app, save_consent, withdraw};
use crate::core::caller::Caller;
use crate::core::refuse::{aborted, ensure, invalid, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, recovery, tables};
use crate::identity::persons::{self, custodians};
use crate::identity::{club_records, members};

/// Of one member at one application. The one that was used longest ago makes room.
const SESSIONS_MAX: usize = 10;

fn check_ids(site_id: &SiteId, app_id: &str, member_id: &MemberId) -> Result<(), Refusal> {
    ids::id("site_id", site_id)?;
    ids::id("app_id", app_id)?;
    ids::id("member_id", member_id)
}

fn require_provider(view: &View<'_>, caller: &Caller, site_id: &SiteId) -> Result<(), Refusal> {
    let club = club_records::find(view.state, site_id);
    custodians::require_named(view.state, caller, club.as_ref())
}

fn no_consent() -> Refusal {
    not_found(reason!("sso.consent"))
}

impl Action for SsoIssue {
    /// The consent, with this session as its last.
    type Plan = SsoConsent;

    fn check(&self) -> Result<(), Refusal> {
        check_ids(&self.site_id, &self.app_id, &self.member_id)?;
        check_url(&self.issuer)?;
        let session = self.session.clone().unwrap_or_default();
        ids::id("session.id", &session.id)?;
        ids::id_or_none("session.password_session_id", &session.password_session_id)?;
        ids::bytes32("session.key", &session.key)?;
        ids::bytes32("session.refresh_digest", &session.refresh_digest)?;
        let known = SCOPES
            .iter()
            .filter(|it| session.scopes.iter().any(|one| one == *it));
        ensure(
            !session.scopes.is_empty() && known.count() == session.scopes.len(),
            || invalid("session.scopes", reason!("sso.scopes")),
        )
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<SsoConsent, Refusal> {
        let (site_id, member_id) = (&self.site_id, &self.member_id);
        require_provider(view, caller, site_id)?;
        let app = require_app(view.state, site_id, &self.app_id)?;
        let mut consent = sso_consent(view.state, &app, member_id).unwrap_or(SsoConsent {
            site_id: site_id.clone(),
            app_id: app.id.clone(),
            member_id: member_id.clone(),
            ..SsoConsent::default()
        });
        let mut session = self.session.clone().unwrap_or_default();
        if self.used_digest.is_empty() {
            ids::require_free(consent.sessions.iter().all(|it| it.id != session.id))?;
        } else {
            let before = consent.session(&session.id);
            let before = before.filter(|it| it.refresh_digest == self.used_digest);
            let before = before.ok_or_else(|| aborted(reason!("sso.refresh_token")))?;
            session = SsoSession {
                refresh_digest: session.refresh_digest,
                ..before.clone()
            };
        }
        access::of_session(view, &app, member_id, &session)?;
        if !consent.covers(&session.scopes) {
            ensure(self.consents, no_consent)?;
            let is_agreed =
                |it: &String| consent.scopes.contains(it) || session.scopes.contains(it);
            consent.scopes =
                Vec::from_iter(SCOPES.map(str::to_owned).into_iter().filter(is_agreed));
            consent.changed_ms = view.time_ms;
        }
        consent.sessions.retain(|it| it.id != session.id);
        if consent.sessions.len() == SESSIONS_MAX {
            consent.sessions.remove(0);
            consent.has_forgotten_sessions = true;
        }
        session.used_ms = view.time_ms;
        consent.sessions.push(session);
        Ok(consent)
    }

    fn execute(self, consent: SsoConsent, scope: &mut Scope<'_>, _: &Caller) -> String {
        let issuer = self.issuer;
        save_consent(scope, SsoConsent { issuer, ..consent });
        self.app_id
    }
}

impl Action for SsoEnd {
    type Plan = SsoConsent;

    fn check(&self) -> Result<(), Refusal> {
        check_ids(&self.site_id, &self.app_id, &self.member_id)?;
        ensure(self.session_ids.len() <= SESSIONS_MAX, || {
            invalid("session_ids", reason!("sso.sessions"))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<SsoConsent, Refusal> {
        require_provider(view, caller, &self.site_id)?;
        let key = consent_key(&self.site_id, &self.app_id, &self.member_id);
        tables::read(view.state, &key).ok_or_else(no_consent)
    }

    fn execute(self, mut consent: SsoConsent, scope: &mut Scope<'_>, _: &Caller) -> String {
        consent.sessions.retain_mut(|it| {
            let ends = self.session_ids.contains(&it.id);
            if ends {
                it.refresh_digest.clear();
            }
            !(ends && self.is_logged_out)
        });
        consent.has_forgotten_sessions &= !self.covers_forgotten;
        consent.removed = self.ends_consent && consent.sessions.is_empty();
        save_consent(scope, consent);
        self.app_id
    }
}

impl Action for SsoWithdraw {
    type Plan = SsoConsent;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id("app_id", &self.app_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<SsoConsent, Refusal> {
        let key = consent_key(&self.site_id, &self.app_id, caller.member_id()?);
        let consent = tables::read::<SsoConsent>(view.state, &key);
        consent
            .filter(|it| !it.is_withdrawn())
            .ok_or_else(no_consent)
    }

    fn execute(self, consent: SsoConsent, scope: &mut Scope<'_>, _: &Caller) -> String {
        recovery::note_revocation(scope);
        withdraw(scope, consent);
        self.app_id
    }
}

impl Action for SsoConfirm {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        ids::id("member_id", &self.member_id)?;
        ids::bytes32("address_digest", &self.address_digest)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        let site_id = club_records::member_club(view.state, &self.member_id);
        require_provider(view, caller, &site_id)?;
        let present = address_digest(&site_id, &persons::person(view.state, &self.member_id));
        ensure(present.as_ref() == Some(&self.address_digest), || {
            precond(reason!("sso.address"))
        })
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, _: &Caller) -> String {
        let mut state = members::sign_in_state(scope, &self.member_id);
        state.confirmed_address = self.address_digest;
        scope.put(members::keys::sign_in(&self.member_id), &state);
        self.member_id.into()
    }
}
