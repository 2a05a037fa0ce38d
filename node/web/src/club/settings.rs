//! Creates a club, and changes its settings.

use axum::response::Response;
use dctrl_proto::{
    currency::decimals,
    site::Permission,
    v1::{Club, ClubSet, Refusal, Site, SiteRemove, SiteSet},
};
use dctrl_ui::{features::dues, parse};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{Admin, fresh_id, parts},
    common::{
        error::{ErrorPage, changed_meanwhile, invalid},
        posted_form::PostedForm,
    },
    forms::{self, Choices},
    registry::REGISTRY,
    signing::Plan,
};

const BASICS: [&str; 3] = ["club.currency", "club.zone", "club.bank_account"];
const PAYING: [&str; 4] = [
    "club.notice_days",
    "club.grace_days",
    "club.lock_days",
    "club.reminder_days",
];
const PRIVACY: [&str; 3] = ["club.keepers", "club.retention_days", "club.quiet_"];

register! {
    member("/desk/settings", ANY, get(page))
        .menu(Group::More, 20, || t!("common-settings"),
            |it| it.can(Permission::Invite) || it.is("operator"));
    member("/desk/do/create-club", ANY, composed(create));
    member("/desk/do/club", ANY, composed(save));
}

/// The button that creates a site together with its club.
pub(crate) fn new_club(admin: &Admin) -> Markup {
    let (choices, title) = (admin.choices(), t!("settings-create-club"));
    let form = admin.composed::<ClubSet>("create-club", json!({"club": {"currency": "EUR"}}));
    let form = form
        .with(&forms::inputs(
            "SiteSet",
            &["site.name"],
            &json!({}),
            &choices,
        ))
        .fields(&BASICS, &choices)
        .with(&in_sats(admin));
    let form = if admin.site_id.is_empty() {
        form.main()
    } else {
        form
    };
    form.note(t!("settings-you-become-its-operator"))
        .dialog(&title, &title, &t!("settings-create"))
}

fn in_sats(admin: &Admin) -> Markup {
    html! { @if admin.site().has_wallet() { p class="quiet" { (t!("settings-to-count-in-bitcoin")) } } }
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let choices = Choices {
        nodes: admin.node_choices().await?,
        ..admin.choices()
    };
    let manages = admin.can(Permission::Manage);
    let links = links(&admin);
    let content = html! {
        div class="columns" {
            div class="stack" {
                @match admin.current_site().filter(|_| manages) {
                    Some(site) => { (forms_of(&admin, site, &choices)) @if admin.club().is_some() { (super::public_page::card(&admin).await?) } }
                    None => p class="quiet" { (t!("settings-only-sites-operators-can")) },
                }
            }
            (parts::card(&t!("menu-more"), &html! {}, &html! { (links) (parts::folded(&t!("settings-add-or-remove-club"), &rare_steps(&admin))) }))
        }
    };
    Ok(admin.show(
        &t!("common-settings"),
        &html! { @if admin.is("operator") && admin.site_id.is_empty() { (new_club(&admin)) } },
        &content,
    ))
}

/// The ledger keeps a site that has a club, so only others can be removed.
fn rare_steps(admin: &Admin) -> Markup {
    html! {
        @if let Some(site) = admin.current_site() {
            @if admin.is("operator") { (new_club(admin)) }
            @if admin.club().is_none() && admin.can(Permission::Manage) {
                (admin.form::<SiteRemove>(json!({"site_id": site.id})).grave(t!("settings-is-removed-for-good", name = site.name)).titled())
            }
        }
    }
}

/// The list of further settings pages.
fn links(admin: &Admin) -> Markup {
    html! {
        ul class="rows" { @for (path, name, detail, is_shown) in REGISTRY.settings.values() {
            @if is_shown(admin) { li { span class="what" { a href=(path) { (name()) } small { (detail()) } } } }
        } }
    }
}

fn forms_of(admin: &Admin, site: &Site, choices: &Choices) -> Markup {
    let rename = admin
        .form::<SiteSet>(json!({"site": site}))
        .fields(&["site."], choices)
        .inline(&t!("common-save"));

    let club = admin
        .club()
        .cloned()
        .unwrap_or_else(|| dues::new_club(site.id.clone()));
    let section = |title: String, fields: &[&str], button: String| {
        let form = admin
            .composed::<ClubSet>("club", json!({"club": club}))
            .hidden("seen", seen(admin.club()));
        parts::card(
            &title,
            &html! {},
            &form
                .fields(fields, choices)
                .with(&html! { @if admin.club().is_none() { (in_sats(admin)) } })
                .inline(&button),
        )
    };
    html! {
        (parts::card(&t!("common-site"), &html! {}, &rename))
        @if admin.club().is_some() {
            (section(t!("settings-currency-time-zone-and"), &BASICS, t!("common-save")))
            (section(t!("settings-paying-dues"), &PAYING, t!("common-save")))
            @let is_settled = matches!(&choices.nodes[..], [(only, _)] if club.keepers.contains(only));
            (section(t!("settings-personal-data-and-email"), &PRIVACY[usize::from(is_settled)..], t!("common-save")))
        } @else {
            (section(t!("settings-take-dues-at-this"), &BASICS, t!("settings-make-it-club")))
        }
    }
}

/// The version of the settings, without what changes elsewhere.
fn seen(club: Option<&Club>) -> String {
    forms::version(&club.map(|club| Club {
        plans: Vec::new(),
        statement_until: String::new(),
        ..club.clone()
    }))
}

/// The club with the form's values, and with what follows from them.
fn read(admin: &Admin, posted: &PostedForm, before: &Club) -> Result<ClubSet, Refusal> {
    let mut club = forms::read(
        "ClubSet",
        posted,
        &ClubSet {
            club: Some(before.clone()),
        },
    )?
    .club
    .unwrap_or_default();
    if club.zone != before.zone {
        (club.zone, club.zone_rule) = parse::zone(&club.zone).map_err(invalid)?;
    }
    club.currency = match club.currency.to_uppercase().as_str() {
        "SAT" | "SATS" | "BTC" => String::new(),
        "€" => "EUR".to_owned(),
        code => code.to_owned(),
    };
    if club.currency != before.currency {
        if !club.plans.is_empty() {
            return Err(invalid(t!("settings-plans-have-their-prices")));
        }
        club.decimals = if club.currency.is_empty() {
            0
        } else {
            decimals(&club.currency)
        };
    }
    if admin.club().is_none() {
        club.keepers = vec![admin.site().service.gateway().node_name()];
    }
    Ok(ClubSet { club: Some(club) })
}

async fn save(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    if seen(admin.club()) != posted.text("seen") {
        return Err(changed_meanwhile());
    }
    let before = admin
        .club()
        .cloned()
        .unwrap_or_else(|| dues::new_club(admin.site_id.clone()));
    Ok(Plan::of(&read(&admin, &posted, &before)?))
}

async fn create(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let mut site = forms::read("SiteSet", &posted, &SiteSet::default())?
        .site
        .unwrap_or_default();
    let (sites, machines) = (
        admin.records(&["site"]).await?.sites,
        admin.machines("").await?,
    );
    let used = sites.iter().map(|site| &site.id).chain(
        machines
            .iter()
            .flat_map(|view| &view.machine)
            .map(|it| &it.site),
    );
    site.id = fresh_id(&site.name, |id| used.clone().any(|used| used == id)).into();
    let club = read(&admin, &posted, &dues::new_club(site.id.clone()))?;
    let (done, then) = (
        t!("settings-created-club-now-add", name = site.name),
        format!("/desk/dues?site={}", site.id),
    );
    let mut plan = Plan::of(&SiteSet { site: Some(site) });
    plan.add(&club);
    Ok(plan.saying(done).then(then))
}
