//! The list of a site's members, and adding one.

use std::collections::BTreeMap;

use axum::response::Response;
use dctrl_auth::sealed;
use dctrl_proto::{
    member_key::opaque_member_id,
    site::Permission,
    v1::{MemberId, MembershipSet, PersonalDetails, Rate, Refusal, Standing, dctrl_server::Dctrl},
};
use dctrl_ui::{
    components::form,
    table::{Cell, Table},
};
use maud::{Markup, html};
use serde_json::json;

use super::invite;
use crate::{
    admin::{
        Admin,
        listing::{Listing, chips},
        parts::{self, Tone},
        people::Person,
    },
    common::{
        error::{ErrorPage, invalid},
        posted_form::PostedForm,
        response::download,
        service::all_pages,
    },
    forms,
    signing::Plan,
};

/// A filter's value in the query, its name, and whom it shows.
type Filter = (&'static str, String, fn(&Person) -> bool);

fn filters() -> [Filter; 8] {
    [
        ("", t!("common-all"), |one| !one.status().has_ended()),
        ("applied", t!("members-applications"), |one| {
            one.status() == Standing::Applied
        }),
        ("owing", t!("members-owe-money"), |one| one.owes() > 0),
        ("late", t!("dues-past-due"), |one| {
            matches!(one.status(), Standing::Grace | Standing::Overdue)
        }),
        ("locked", t!("common-locked"), |one| {
            matches!(one.status(), Standing::Locked | Standing::Suspended)
        }),
        ("new", t!("members-never-signed-in"), |one| {
            one.status().runs() && !one.view.has_key
        }),
        ("no-plan", t!("members-no-plan"), |one| {
            one.view.membership.is_none()
        }),
        ("former", t!("members-former"), |one| {
            one.status().has_ended()
        }),
    ]
}

/// `GET /desk/members`
pub(super) async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let (people, rates) = (admin.people().await?, admin.own_status().await?.rates);
    let balances = balances(&admin).await?;
    let mut filters = Vec::from(filters());
    filters.truncate(if admin.club().is_some() {
        filters.len()
    } else {
        1
    });
    let chosen = filters
        .iter()
        .find(|(value, ..)| *value == admin.params.text("show"));
    let is_shown = chosen.unwrap_or(&filters[0]).2;
    let manages = admin.club().is_some() && admin.can(Permission::People);
    if admin.params.text("format") == "import" {
        return Ok(full_export(people.all));
    }
    let (owes, balance) = (
        parts::right(&t!("members-owes")),
        if admin.terms.is_some() || admin.site().has_wallet() {
            parts::right(&t!("common-balance"))
        } else {
            String::new()
        },
    );
    let mut table = Table::new(&[
        String::new(),
        t!("common-name"),
        t!("members-email-address"),
        t!("common-plan"),
        t!("common-status"),
        t!("common-member-since"),
        owes,
        balance,
    ]);
    for one in people.all.iter().filter(|one| is_shown(one)) {
        let balance = balances.get(&one.id).copied().unwrap_or_default();
        table.row(row(&admin, one, manages, balance, &rates));
    }
    let listing = Listing::new(&admin, table, (1, false));
    if let Some(file) = listing.export("members") {
        return Ok(file);
    }
    let counts = filters.iter().map(|(value, name, is_shown)| {
        (
            *value,
            name.clone(),
            people.all.iter().filter(|one| is_shown(one)).count(),
        )
    });
    let buttons = html! {
        @if manages { (invite::all(&admin, &people.all)) (parts::link(&t!("common-roles"), "/desk/people"))
            (parts::link(&t!("members-import"), "/desk/import")) }
        (listing.export_button())
        @if manages { (add_form(&admin)) } @else if admin.is("operator") { (parts::link(&t!("members-add-member"), "/desk/people")) }
    };
    let content = html! {
        @if let Some(one) = people.all.iter().find(|one| !one.view.withheld.is_empty()) { p class="note" role="status" { (dctrl_ui::text::recorded(&one.view.withheld)) } }
        @if people.all.is_empty() {
            (parts::empty(&t!("members-there-are-no-members"), &html! { @if manages { (parts::link(&t!("common-import-members"), "/desk/import")) } }))
        } @else {
            (listing.bar(&chips(&admin, &Vec::from_iter(counts)), &t!("members-name-email-or-plan")))
            form class="members" method="get" action="/desk/selected" { @if manages { (selection(&admin)) } (listing.render()) }
            @if admin.club().is_some() {
                p { a href="/desk/members?format=import" { (t!("members-download-all-members-with")) } }
            }
        }
    };
    Ok(admin.show(&t!("menu-members"), &buttons, &content))
}

fn selection(admin: &Admin) -> Markup {
    html! {
        div class="note row selection" {
            span { (t!("members-with-selected-members")) }
            (form::hidden("site", &admin.site_id))
            button class="act second" name="do" value="invite" { (t!("common-invite-to-sign-in")) }
            button class="act second" name="do" value="plan" { (t!("common-change-plan")) }
            button class="act second" name="do" value="group" { (t!("common-add-to-group")) }
        }
    }
}

/// Those of the site's accounts, or of the tabs in sats if it keeps none.
async fn balances(admin: &Admin) -> Result<BTreeMap<MemberId, i64>, Refusal> {
    if admin.terms.is_some() {
        let accounts = admin
            .accounts(&admin.site_id, &MemberId::NONE)
            .await?
            .accounts
            .into_iter();
        return Ok(accounts.map(|it| (it.member_id, it.balance)).collect());
    }
    let tabs = all_pages!(admin, list_tabs, tabs).into_iter();
    Ok(tabs
        .filter_map(|it| Some((it.tab?.member_id, it.balance_sats.0)))
        .collect())
}

fn row(admin: &Admin, one: &Person, manages: bool, balance: i64, rates: &[Rate]) -> [Cell; 8] {
    let membership = one.view.membership.clone().unwrap_or_default();
    let plan = admin
        .club()
        .and_then(|club| club.plan(membership.plan_id()))
        .map(|plan| plan.name.clone());
    let plan = plan
        .or((!membership.payer_id().is_empty()).then(|| t!("members-family")))
        .unwrap_or_default();
    let (status, offices) = (admin.club().map(|_| one.status_tag()), one.offices());
    let words = status
        .iter()
        .map(|(_, word)| word.clone())
        .chain(offices.clone())
        .chain(membership.groups().to_vec());
    let tags = html! {
        @if let Some((tone, word)) = &status { (parts::tag(*tone, word)) }
        @for office in &offices { " " (parts::tag(Tone::Plain, office)) }
        @if !membership.groups().is_empty() { small { (membership.groups().join(", ")) } }
    };
    let select = html! {
        @if manages && one.status().runs() {
            input type="checkbox" name="member" value=(one.id) aria-label=(t!("members-select", name = one.name));
        }
    };
    // The search also finds what the table does not show.
    let number = one
        .view
        .details
        .as_ref()
        .map_or("", |details| &details.number);
    let hidden = format!("{} {number} {}", one.id, membership.reference());
    [
        Cell::from(hidden).with_html(select),
        parts::link_cell(&one.name, &one.path()),
        one.email().into(),
        plan.into(),
        Cell::from(words.collect::<Vec<_>>().join(", ")).with_html(html! { span { (tags) } }),
        Cell::day(&membership.joined_on),
        match one.owes() {
            0 => admin
                .money_cell(0)
                .with_html(html! { span class="quiet" { "–" } }),
            owes => admin.money_cell(owes),
        },
        match admin.terms {
            Some(_) => admin.money_cell(balance),
            None if admin.site().has_wallet() => admin.worth_cell(balance, rates),
            None => Cell::from(""),
        },
    ]
}

fn add_form(admin: &Admin) -> Markup {
    let (choices, title) = (admin.choices(), t!("members-add-member"));
    let first = choices.plans.first().map(|(id, _)| id);
    let form = admin.composed::<MembershipSet>("add-member", json!({"terms": {"plan_id": first}}));
    form.with(&forms::inputs(
        "PersonalDetails",
        &["name", "mail"],
        &json!({}),
        &choices,
    ))
    .fields(&["terms.plan_id", "joined_on"], &choices)
    .note(t!("members-they-get-their-first"))
    .main()
    .dialog(&title, &title, &t!("members-add"))
}

/// `POST /desk/do/add-member`
pub(super) async fn add(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let details = forms::read("PersonalDetails", &posted, &PersonalDetails::default())?;
    let name = details.name.clone();
    if name.is_empty() {
        return Err(invalid(t!("members-fill-in-members-name")));
    }
    let member_id = opaque_member_id(posted.text(form::STAMP).as_bytes());
    let custodians = admin.club_reply(&admin.site_id).await?.keepers;
    let set = MembershipSet {
        site_id: admin.site_id.clone(),
        details: Some(sealed::seal(&member_id, details, &custodians)?),
        only_new: true,
        member_id,
        ..forms::read("MembershipSet", &posted, &MembershipSet::default())?
    };
    Ok(Plan::of(&set)
        .saying(t!("common-added-name", name = name))
        .then(format!("/desk/members/{}", set.member_id)))
}

/// All members with their details, as a file that can be imported again.
fn full_export(people: Vec<Person>) -> Response {
    let views: Vec<_> = people
        .into_iter()
        .map(|one| one.view)
        .filter(|it| it.membership.is_some())
        .collect();
    let file = dctrl_import::members::export(&views, b',');
    download("members.csv", "text/csv; charset=utf-8", file)
}
