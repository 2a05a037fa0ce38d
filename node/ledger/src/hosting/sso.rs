//! Single sign-on: a club's applications, and its members' consents and sessions.
//!
//! Whether somebody may use an application is worked out each time, in [`access`], so a ban writes
//! nothing here. The provider then sends the logouts, and deletes what has ended. Nothing here has a
//! deadline or a counter, so neither a restore nor a wrong clock needs any care.

pub(crate) mod access;
mod apps;
pub(crate) mod query;
mod sessions;

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{MemberId, Refusal, SiteId, SsoApp, SsoConsent};
use prost::Message;

use crate::StateRead;
use crate::core::audience::{Audience, Circle, Whose};
use crate::core::feature::Feature;
use crate::core::keys::text;
use crate::core::personal::{ErasedAt, PersonalTable, TextUse, VisitText};
use crate::core::records::{DataCopy, RecordEvent, Source};
use crate::core::refuse::not_found;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::sites::groups;

/// By club and id.
pub(crate) const APPS: &[u8] = b"sso-app/";
/// By club, application and member.
const CONSENTS: &[u8] = b"sso-consent/";

pub(crate) static FEATURE: Feature = Feature {
    name: "sso",
    tables: &[&[APPS, CONSENTS]],
    actions: actions![SsoAppSet, SsoConfirm, SsoEnd, SsoIssue, SsoWithdraw],
    records: &[
        Source {
            number: 59,
            topic: "sso-app",
            audience: Audience::Member(readers),
            table: APPS,
            record: |_, key, value| {
                let app: SsoApp = tables::decode(key, value);
                (!app.removed).then(|| app_record(app))
            },
            search: None,
            data_copy: DataCopy::IfNamed,
        },
        Source {
            number: 60,
            topic: "sso-consent",
            audience: Audience::Member(readers),
            table: CONSENTS,
            record: |_, key, value| Some(consent_record(tables::decode(key, value))),
            search: None,
            data_copy: DataCopy::IfNamed,
        },
    ],
    credentials: &[&apps::KIND],
    personal: &[
        PersonalTable::of_texts(APPS, group_names),
        PersonalTable {
            table: CONSENTS,
            texts: |_, _, value, _| value.to_vec(),
            erase,
        },
    ],
    ..Feature::NONE
};

fn readers(_: &dyn StateRead, event: &Event) -> Whose {
    Whose::Circle(match event {
        Event::SsoApp(it) => Circle::staff(&it.site_id),
        Event::SsoConsent(it) => Circle {
            members: vec![it.member_id.clone()],
            ..Circle::default()
        },
        _ => Circle::default(),
    })
}

fn group_names(_: &dyn StateRead, key: &[u8], value: &[u8], visit: &mut VisitText<'_>) -> Vec<u8> {
    let mut app: SsoApp = tables::decode(key, value);
    let names = app.settings.iter_mut().flat_map(|it| &mut it.groups);
    for name in names.filter(|it| !groups::is_role(it)) {
        visit(&TextUse::group(&app.site_id), name);
    }
    app.encode_to_vec()
}

/// The consent is only withdrawn, because the application still has to be sent the logout.
fn erase(scope: &mut Scope<'_>, key: &[u8], value: &[u8], erased_at: ErasedAt) {
    let it: SsoConsent = tables::decode(key, value);
    let erased_ms = erased_at(scope, &it.member_id, &it.site_id);
    if !it.is_withdrawn() && erased_ms.is_some_and(|at_ms| it.changed_ms <= at_ms) {
        withdraw(scope, it);
    }
}

fn app_record(it: SsoApp) -> RecordEvent {
    RecordEvent::new("sso-app", Event::SsoApp(it))
}

fn consent_record(it: SsoConsent) -> RecordEvent {
    RecordEvent::new("sso-consent", Event::SsoConsent(it))
}

fn app_key(site_id: &SiteId, id: &str) -> Vec<u8> {
    text(APPS, &format!("{site_id}/{id}"))
}

/// Without a member, what the keys of all consents to the application begin with.
fn consent_key(site_id: &SiteId, app_id: &str, member_id: &MemberId) -> Vec<u8> {
    text(CONSENTS, &format!("{site_id}/{app_id}/{member_id}"))
}

fn require_app(state: &dyn StateRead, site_id: &SiteId, id: &str) -> Result<SsoApp, Refusal> {
    query::sso_app(state, site_id, id).ok_or_else(|| not_found(reason!("sso.app")))
}

/// Stores an application. One that was removed is kept only while it has members to log out.
fn store_app(scope: &mut Scope<'_>, app: &SsoApp) {
    let consents = consent_key(&app.site_id, &app.id, &MemberId::NONE);
    if app.removed && scope.scan(&consents, None, 1).is_empty() {
        scope.delete(app_key(&app.site_id, &app.id));
    } else {
        scope.put(app_key(&app.site_id, &app.id), app);
    }
}

fn save_consent(scope: &mut Scope<'_>, it: SsoConsent) {
    let key = consent_key(&it.site_id, &it.app_id, &it.member_id);
    if it.removed {
        scope.delete(key);
        let app = tables::read::<SsoApp>(scope, &app_key(&it.site_id, &it.app_id));
        if let Some(app) = app.filter(|app| app.removed) {
            store_app(scope, &app);
        }
    } else {
        scope.put(key, &it);
    }
    scope.emit_record(consent_record(it));
}

fn withdraw(scope: &mut Scope<'_>, mut it: SsoConsent) {
    (it.scopes, it.changed_ms) = (Vec::new(), scope.time_ms());
    for session in &mut it.sessions {
        session.refresh_digest.clear();
    }
    save_consent(scope, it);
}
