//! What a provider reads. Nothing here checks who is asking.

use dctrl_proto::sso::address_digest;
use dctrl_proto::v1::{MemberId, SiteId, SsoApp, SsoConsent};

use super::{APPS, access, app_key, consent_key};
use crate::StateRead;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::persons::custodians;
use crate::identity::{club_records, members, persons};

/// An application, unless it was removed.
#[must_use]
pub fn sso_app(state: &dyn StateRead, site_id: &SiteId, id: &str) -> Option<SsoApp> {
    tables::read(state, &app_key(site_id, id)).filter(|it: &SsoApp| !it.removed)
}

/// A club's applications, including removed ones that still have members to log out.
#[must_use]
pub fn sso_apps(state: &dyn StateRead, site_id: &SiteId) -> Vec<SsoApp> {
    tables::rows(state, &app_key(site_id, "")).collect()
}

/// The same for all clubs whose data custodian this node is.
#[must_use]
pub fn sso_apps_of(state: &dyn StateRead, node: &str) -> Vec<SsoApp> {
    let is_ours = |app: &SsoApp| is_custodian_of(state, node, &app.site_id);
    tables::rows(state, APPS).filter(is_ours).collect()
}

/// Whether a club has named this node as a data custodian.
#[must_use]
pub fn is_custodian_of(state: &dyn StateRead, node: &str, site_id: &SiteId) -> bool {
    club_records::find(state, site_id).is_some_and(|club| club.keepers.iter().any(|it| it == node))
}

/// The addresses of the pages of a club's data custodians.
#[must_use]
pub fn custodian_urls(state: &dyn StateRead, site_id: &SiteId) -> Vec<String> {
    let all = custodians::of_club(state, club_records::find(state, site_id).as_ref());
    all.into_iter().map(|it| it.pages_url).collect()
}

/// A member's consent to an application, also if it was withdrawn.
#[must_use]
pub fn sso_consent(state: &dyn StateRead, app: &SsoApp, id: &MemberId) -> Option<SsoConsent> {
    tables::read(state, &consent_key(&app.site_id, &app.id, id))
}

/// All consents to an application.
#[must_use]
pub fn sso_consents(state: &dyn StateRead, app: &SsoApp) -> Vec<SsoConsent> {
    tables::rows(state, &consent_key(&app.site_id, &app.id, &MemberId::NONE)).collect()
}

/// Whether a member has confirmed their present email address to their present club.
#[must_use]
pub fn is_address_confirmed(state: &dyn StateRead, id: &MemberId) -> bool {
    address_digest(
        &club_records::member_club(state, id),
        &persons::person(state, id),
    ) == Some(members::sign_in_state(state, id).confirmed_address)
}

/// Logouts that an application has yet to be sent.
#[derive(Clone, Debug, PartialEq)]
pub struct DueLogout {
    /// It has only the sessions that are over.
    pub consent: SsoConsent,
    /// The member may not use the application on any device, or no longer wants to.
    pub ends_consent: bool,
}

/// The logouts that are due at an application. This reads all its consents.
#[must_use]
pub fn due_logouts(state: &dyn StateRead, app: &SsoApp, now_ms: u64) -> Vec<DueLogout> {
    let scope = Scope::open(state, 0, now_ms);
    let due = |mut consent: SsoConsent| {
        let id = &consent.member_id;
        let ends_consent = consent.is_withdrawn() || access::of_member(state, app, id).is_err();
        consent.sessions.retain(|it| {
            ends_consent
                || it.has_ended()
                || access::of_session(&scope.view(), app, id, it).is_err()
        });
        (ends_consent || !consent.sessions.is_empty()).then_some(DueLogout {
            consent,
            ends_consent,
        })
    };
    sso_consents(state, app)
        .into_iter()
        .filter_map(due)
        .collect()
}
