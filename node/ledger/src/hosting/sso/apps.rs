//! `sso.app`: adds, changes or removes an application.

use dctrl_proto::action::Payload;
use dctrl_proto::credential::APPLICATION;
use dctrl_proto::site::Permission;
use dctrl_proto::sso::is_safe_redirect;
use dctrl_proto::v1::{Credential, CredentialOrigin, Refusal, SsoApp, SsoAppSet, SsoSettings};
use dctrl_proto::webhook::check_url;

use super::{APPS, app_key, app_record, require_app, store_app};
use crate::core::caller::Caller;
use crate::core::credential::{Fate, Kind};
use crate::core::keys::text;
use crate::core::refuse::{ensure, exhausted, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, recovery, tables};
use crate::identity::club_records;
use crate::identity::credentials::{self, Maker};
use crate::identity::sites::rights;

const APPS_MAX: usize = 20;
const URLS_MAX: usize = 10;
/// Of groups, of trainings and of members, each.
const CHOSEN_MAX: usize = 100;

fn check_settings(it: &SsoSettings) -> Result<(), Refusal> {
    ids::name("settings.name", &it.name)?;
    for (field, urls, count_min) in [
        ("settings.redirect_urls", &it.redirect_urls, 1),
        ("settings.logout_urls", &it.logout_urls, 0),
    ] {
        ensure((count_min..=URLS_MAX).contains(&urls.len()), || {
            invalid(field, reason!("sso.url_count"))
        })?;
        ensure(urls.iter().all(|url| is_safe_redirect(url)), || {
            invalid(field, reason!("sso.url"))
        })?;
    }
    ensure(
        it.back_channel_url.is_empty() || check_url(&it.back_channel_url).is_ok(),
        || invalid("settings.back_channel_url", reason!("sso.back_channel")),
    )?;
    let counts = [it.groups.len(), it.training_ids.len(), it.member_ids.len()];
    ensure(counts.iter().all(|count| *count <= CHOSEN_MAX), || {
        invalid("settings", reason!("sso.chosen_count"))
    })?;
    (it.groups.iter()).try_for_each(|id| ids::id("settings.groups", id))?;
    (it.training_ids.iter()).try_for_each(|id| ids::id("settings.training_ids", id))?;
    (it.member_ids.iter()).try_for_each(|id| ids::id("settings.member_ids", id))
}

impl Action for SsoAppSet {
    type Plan = SsoApp;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        let is_new = self.app_id.is_empty() && !self.remove;
        if !is_new {
            ids::id("app_id", &self.app_id)?;
        }
        if is_new || !self.secret_digest.is_empty() {
            ids::bytes32("secret_digest", &self.secret_digest)?;
        }
        match &self.settings {
            None if !is_new => Ok(()),
            settings => check_settings(&settings.clone().unwrap_or_default()),
        }
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<SsoApp, Refusal> {
        let (state, site_id) = (view.state, &self.site_id);
        rights::site(state, caller, Self::ACTION, site_id)?;
        club_records::require(state, site_id)?;
        if !self.app_id.is_empty() {
            return require_app(state, site_id, &self.app_id);
        }
        let others = state.scan(&app_key(site_id, ""), None, APPS_MAX);
        ensure(others.len() < APPS_MAX, || exhausted(reason!("sso.count")))?;
        let id = ids::fresh('a', caller);
        ids::require_free(state.get(&app_key(site_id, &id)).is_none())?;
        Ok(SsoApp {
            site_id: site_id.clone(),
            id,
            ..SsoApp::default()
        })
    }

    fn execute(self, mut app: SsoApp, scope: &mut Scope<'_>, caller: &Caller) -> String {
        if self.remove || !(self.secret_digest.is_empty() || self.app_id.is_empty()) {
            recovery::note_revocation(scope);
        }
        let urls = |it: &Option<SsoSettings>| it.as_ref().map(|it| it.redirect_urls.clone());
        let has_moved = self.settings.is_some() && urls(&self.settings) != urls(&app.settings);
        let has_secret = !self.secret_digest.is_empty();
        if has_secret {
            app.secret_digest = self.secret_digest;
        }
        (app.settings, app.removed) = (self.settings.or(app.settings), self.remove);
        let id = format!("{}/{}", app.site_id, app.id);
        if app.removed {
            credentials::forget(scope, APPLICATION, &id);
        } else if has_secret || has_moved {
            let maker = Maker::of(caller);
            let it = Credential {
                origin: CredentialOrigin::Program.into(),
                label: app.name().to_owned(),
                ..credentials::by_role(&app.site_id, &maker.id, Permission::Manage)
            };
            credentials::record(scope, APPLICATION, &id, &maker, it);
            app.is_stopped = false;
        }
        save(scope, app)
    }
}

fn save(scope: &mut Scope<'_>, app: SsoApp) -> String {
    store_app(scope, &app);
    let id = app.id.clone();
    scope.emit_record(app_record(app));
    id
}

fn change(scope: &mut Scope<'_>, it: &Credential, change: impl FnOnce(&mut SsoApp)) {
    if let Some(mut app) = tables::read(scope, &text(APPS, &it.id)) {
        change(&mut app);
        save(scope, app);
    }
}

/// Whoever has its secret and its address learns about each member who signs in.
pub(super) static KIND: Kind = Kind {
    name: APPLICATION,
    fate: Fate::Lingers(|scope, it, is_on| change(scope, it, |app| app.is_stopped = !is_on)),
    end: |scope, it| change(scope, it, |app| app.removed = true),
    ..Kind::DEFAULT
};
