//! The pages on which a club adds its applications, and chooses who may use them.

use axum::{extract::Path, response::Response};
use dctrl_proto::{
    site::Permission,
    sso::{SCOPES, secret_digest},
    v1::{Refusal, SsoApp, SsoAppSet, SsoSettings, Training},
};
use dctrl_ui::text;
use dctrl_vault::Secret;
use dctrl_workers::sso::Provider;
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{Admin, parts, people::People},
    common::{
        custodians,
        error::{ErrorPage, changed_meanwhile, invalid, not_found},
        posted_form::PostedForm,
        response::redirect,
    },
    forms::{self, Form, Members, ticks},
    identity::review,
    signing::{self, Plan, SUBJECT},
};

const PATH: &str = "/desk/sso";
const ROLES: [&str; 4] = ["operator", "treasurer", "staff", "restocker"];

register! {
    member(PATH, ANY, get(list)).help("club/single-sign-on").under("/desk/settings")
        .setting(26, || t!("sso"), || t!("sso-purpose"), |it| it.can(Permission::Manage) && it.club().is_some());
    member("/desk/sso/{application}", ANY, get(page));
    member("/desk/do/sso-app", ANY, composed(save));
    member("/desk/do/sso-secret", ANY, composed(replace_secret));
    member("/desk/do/sso-keys", OWN, post(replace_keys));
}

/// The provider, or else why this node cannot be one.
async fn provider(admin: &Admin) -> Result<Result<&Provider, Markup>, Refusal> {
    admin.require(Permission::Manage)?;
    let (site, site_id) = (admin.site(), &admin.require_club()?.site_id);
    let elsewhere = site.service.custodians_elsewhere(site_id.clone()).await?;
    Ok(if !elsewhere.is_empty() {
        Err(html! { (t!("sso-set-up-at")) " " (custodians::links(&elsewhere, PATH)) })
    } else {
        let provider = site.sso.as_deref().filter(|it| it.can_serve(site_id));
        provider.ok_or_else(|| html! { (t!("sso-needs-address")) })
    })
}

async fn apps(admin: &Admin) -> Result<Vec<SsoApp>, Refusal> {
    let ids = [format!("{}/", admin.site_id)].into();
    let mut all = admin.records_by_id("sso-app", ids).await?.sso_apps;
    all.sort_by_cached_key(|it| dctrl_ui::table::sort_key(it.name()));
    Ok(all)
}

async fn find(admin: &Admin, id: &str) -> Result<SsoApp, Refusal> {
    let found = apps(admin).await?.into_iter().find(|it| it.id == id);
    found.ok_or_else(|| not_found(t!("sso-no-such-application")))
}

/// Those whom an application can be opened to.
struct Audience {
    people: std::sync::Arc<People>,
    trainings: Vec<Training>,
}

impl Audience {
    async fn of(admin: &Admin) -> Result<Self, Refusal> {
        let mut trainings: Vec<Training> = crate::workshop::all(admin).await?;
        trainings.retain(|it| it.site_id == admin.site_id);
        let people = admin.people().await?;
        Ok(Self { people, trainings })
    }

    fn groups(&self, it: &SsoSettings) -> Vec<(String, String)> {
        let roles = ROLES.map(|role| (role.to_owned(), text::name_of("role", role)));
        let mut groups = self.people.groups();
        groups.extend(&it.groups);
        let groups = groups
            .into_iter()
            .filter(|it| !ROLES.contains(&it.as_str()));
        roles
            .into_iter()
            .chain(groups.map(|it| (it.clone(), it.clone())))
            .collect()
    }

    /// A training that was removed stays on the list, or saving would open the application to all.
    fn trainings(&self, it: &SsoSettings) -> Vec<(String, String)> {
        let is_gone = |id: &&String| self.trainings.iter().all(|it| it.id != **id);
        let gone = it
            .training_ids
            .iter()
            .filter(is_gone)
            .map(|id| (id.clone(), t!("sso-removed-training")));
        self.trainings
            .iter()
            .map(|it| (it.id.clone(), it.name.clone()))
            .chain(gone)
            .collect()
    }

    fn members(&self, it: &SsoSettings) -> Vec<(String, String)> {
        Vec::from_iter(
            it.member_ids
                .iter()
                .map(|id| (id.to_string(), self.people.names.of(id).to_owned())),
        )
    }

    fn describe(&self, it: &SsoSettings) -> String {
        if it.is_for_all() {
            return t!("sso-every-member");
        }
        let groups = self
            .groups(it)
            .into_iter()
            .filter(|one| it.groups.contains(&one.0));
        let trainings = self
            .trainings(it)
            .into_iter()
            .filter(|one| it.training_ids.contains(&one.0));
        Vec::from_iter(
            groups
                .chain(trainings)
                .chain(self.members(it))
                .map(|one| one.1),
        )
        .join(", ")
    }

    fn form(&self, admin: &Admin, app: &SsoApp) -> Form {
        let (it, choices) = (app.settings(), admin.choices());
        let addresses = |label: String,
                         help: String,
                         name: &str,
                         urls: &[String],
                         is_required: bool| {
            html! {
                label { (label) " " small { (help) }
                    textarea name=(name) rows="2" autocapitalize="none" spellcheck="false" required[is_required] { (urls.join("\n")) } }
            }
        };
        let member_ids = Vec::from_iter(it.member_ids.iter().map(ToString::to_string));
        let picker: Members = admin.picker(&self.people, &[]);
        let who = html! {
            (addresses(t!("sso-redirect-urls"), t!("sso-redirect-urls-help"), "_redirect", &it.redirect_urls, true))
            details open[!it.is_for_all()] {
                summary { (t!("sso-only-some")) }
                p class="quiet" { (t!("sso-only-some-help")) }
                (ticks(&t!("sso-roles-and-groups"), "_group", &self.groups(&it), &it.groups))
                (ticks(&t!("sso-trainings"), "_training", &self.trainings(&it), &it.training_ids))
                (ticks(&t!("sso-members"), "_member", &self.members(&it), &member_ids))
                label { (t!("sso-add-member")) (picker.select("_member", "", true, false)) }
            }
        };
        let body = json!({"settings": it});
        let rare = html! {
            label { (t!("sso-back-channel")) " " small { (t!("sso-back-channel-help")) }
                input name="_back_channel" value=(it.back_channel_url) inputmode="url" autocapitalize="none" autocomplete="off"; }
            (addresses(t!("sso-logout-urls"), t!("sso-logout-urls-help"), "_logout", &it.logout_urls, false))
        };
        (admin.composed::<SsoAppSet>("sso-app", body))
            .hidden("_app", &app.id)
            .hidden("_version", forms::version(&app.settings))
            .fields(&["settings.name"], &choices)
            .with(&who)
            .with(&rare)
            .fields(
                &[
                    "settings.excludes_arrears",
                    "settings.gets_unconfirmed_email",
                ],
                &choices,
            )
    }
}

fn warnings(admin: &Admin, provider: &Provider, app: &SsoApp) -> Markup {
    let it = app.settings();
    html! {
        @if let Some(why) = provider.failure(app) { p class="fault" role="alert" { (text::recorded(&why)) } }
        @if it.back_channel_url.is_empty() { p class="quiet" { (t!("sso-no-back-channel")) } }
        @else if !provider.may_call(&it.back_channel_url) { p class="notice" { (t!("sso-back-channel-blocked")) } }
        @if !admin.site().has_mail && !it.gets_unconfirmed_email { p class="notice" { (t!("sso-needs-mail")) } }
    }
}

async fn list(admin: Admin) -> Result<Response, ErrorPage> {
    let title = t!("sso");
    let provider = match provider(&admin).await? {
        Ok(provider) => provider,
        Err(why) => {
            return Ok(admin.show(&title, &html! {}, &html! { p class="notice" { (why) } }));
        }
    };
    let (all, audience) = (apps(&admin).await?, Audience::of(&admin).await?);
    let word = t!("sso-add");
    let add = audience
        .form(&admin, &SsoApp::default())
        .main()
        .dialog(&word, &word, &word);
    if all.is_empty() {
        return Ok(admin.show(&title, &html! {}, &parts::empty(&t!("sso-intro"), &add)));
    }
    let word = t!("sso-replace-keys");
    let replace = forms::dialog(&word, "second", &word, &word, |cancel| {
        html! {
            form method="post" action={"/desk/do/sso-keys?site=" (admin.site_id)} {
                p { (t!("sso-replace-keys-warning")) }
                div class="acts" { (cancel) button class="act danger" { (word) } }
            }
        }
    });
    let content = html! {
        div class="stack" {
            @for app in &all {
                @let content = html! {
                    (parts::facts(&[(t!("sso-who"), audience.describe(&app.settings())), (t!("sso-users"), provider.user_count(app).to_string())]))
                    (warnings(&admin, provider, app))
                };
                (parts::card(app.name(), &parts::link(&t!("sso-settings"), &format!("{PATH}/{}", app.id)), &content))
            }
        }
        (parts::more(&replace))
    };
    Ok(admin.show(&title, &add, &content))
}

fn copyable(label: &str, id: &str, value: &str) -> Markup {
    html! { label { (label) input id=(id) readonly value=(value); } }
}

async fn page(admin: Admin, Path(id): Path<String>) -> Result<Response, ErrorPage> {
    let Ok(provider) = provider(&admin).await? else {
        return Ok(redirect(PATH));
    };
    let (app, audience) = (find(&admin, &id).await?, Audience::of(&admin).await?);
    let (issuer, ids) = (
        provider.issuer(&app.site_id),
        json!({"site_id": app.site_id, "app_id": app.id}),
    );
    let values = html! {
        p { (t!("sso-copy-these", name = app.name())) }
        (copyable(&t!("sso-client-id"), "client-id", &app.id))
        (copyable(&t!("sso-discovery"), "discovery", &format!("{issuer}/.well-known/openid-configuration")))
        (copyable(&t!("sso-issuer"), "issuer", &issuer))
        (copyable(&t!("sso-scopes"), "scopes", &SCOPES.join(" ")))
        @if admin.site().server.is_self_signed() { p class="notice" { (t!("sso-self-signed")) } }
        @if app.is_stopped { (review::stopped()) }
        (warnings(&admin, provider, &app))
    };
    let (secret, remove) = (t!("sso-new-secret"), t!("common-remove"));
    let mut removal = ids.clone();
    removal["remove"] = json!(true);
    let buttons = html! {
        (admin.composed::<SsoAppSet>("sso-secret", ids).hidden("_app", &app.id).grave(t!("sso-new-secret-warning")).dialog(&secret, &secret, &secret))
        (admin.composed::<SsoAppSet>("sso-app", removal).hidden("_app", &app.id).hidden("_remove", "yes").grave(t!("sso-remove-warning"))
            .dialog(&remove, &t!("common-remove-name-question", name = app.name()), &remove))
    };
    let content = html! {
        div class="stack" {
            (parts::card(&t!("sso-connection"), &html! {}, &values))
            (parts::card(&t!("sso-settings"), &html! {}, &audience.form(&admin, &app).main().inline(&t!("common-save"))))
        }
        (parts::more(&buttons))
    };
    Ok(admin.show(
        app.name(),
        &parts::link(&t!("sso-all-applications"), PATH),
        &content,
    ))
}

/// Addresses as they were pasted, without the quotes and invisible marks around them.
fn urls(typed: &str) -> Vec<String> {
    let is_extra = |it: char| it.is_whitespace() || "\u{200b}\u{feff}\"'`<>,“”".contains(it);
    let all = typed.split_whitespace().map(|it| it.trim_matches(is_extra));
    all.filter(|it| !it.is_empty()).map(str::to_owned).collect()
}

/// Makes a new client secret, which the next page shows once.
fn with_new_secret(mut set: SsoAppSet) -> Plan {
    let secret = Secret::fresh();
    set.secret_digest = secret_digest(secret.expose());
    let content = html! { p { (t!("sso-secret-shown-once")) } (copyable(&t!("sso-client-secret"), "client-secret", secret.expose())) };
    let mut plan = Plan::of(&set).then(format!("{PATH}/{SUBJECT}"));
    plan.result = parts::card(&t!("sso-your-secret"), &html! {}, &content);
    plan
}

async fn save(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let mut set = SsoAppSet {
        site_id: admin.site_id.clone(),
        app_id: posted.text("_app").to_owned(),
        remove: !posted.text("_remove").is_empty(),
        ..SsoAppSet::default()
    };
    if set.remove {
        return Ok(Plan::of(&set)
            .then(PATH.to_owned())
            .saying(t!("sso-removed")));
    }
    let ticked = |name| {
        let all = posted.all(name).into_iter().filter(|it| !it.is_empty());
        std::collections::BTreeSet::from_iter(all)
            .into_iter()
            .map(str::to_owned)
    };
    let back_channel = urls(posted.text("_back_channel"));
    if back_channel.len() > 1 {
        return Err(invalid(t!("sso-one-back-channel")));
    }
    set.settings = Some(SsoSettings {
        redirect_urls: urls(posted.text("_redirect")),
        logout_urls: urls(posted.text("_logout")),
        back_channel_url: back_channel.concat(),
        groups: ticked("_group").collect(),
        training_ids: ticked("_training").collect(),
        member_ids: ticked("_member").map(Into::into).collect(),
        ..forms::read("SsoAppSet", &posted, &set)?
            .settings
            .unwrap_or_default()
    });
    if set.app_id.is_empty() {
        return Ok(with_new_secret(set));
    }
    if forms::version(&find(&admin, &set.app_id).await?.settings) != posted.text("_version") {
        return Err(changed_meanwhile());
    }
    Ok(Plan::of(&set))
}

async fn replace_secret(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    Ok(with_new_secret(SsoAppSet {
        site_id: admin.site_id.clone(),
        app_id: posted.text("_app").to_owned(),
        ..SsoAppSet::default()
    }))
}

async fn replace_keys(admin: Admin, _: PostedForm) -> Result<Response, ErrorPage> {
    admin.require(Permission::Manage)?;
    let provider = admin.site().provider(&admin.site_id)?;
    admin.count_setup_step()?;
    provider.replace_keys(&admin.site_id).await?;
    signing::say(&admin, t!("sso-keys-replaced"));
    Ok(redirect(PATH))
}
