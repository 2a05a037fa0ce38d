//! The list of a site's members, and adding one.

use std::collections::BTreeMap;

use axum::response::Response;
use dctrl_auth::sealed;
use dctrl_proto::{
    member_key::opaque_member_id,
    site::Permission,
    v1::{MembershipSet, PersonalDetails, Rate, Refusal, Standing},
};
use dctrl_ui::{
    components::form,
    table::{self, Cell},
};
use maud::{Markup, html};
use serde_json::json;

use super::{documents, invite, own_fields};
use crate::{
    admin::{
        Admin,
        listing::{Labels, Listing, SortKey, chips, tally},
        parts::{self, Tone},
        people::{People, Person},
    },
    common::{
        error::{ErrorPage, invalid},
        posted_form::PostedForm,
        response::download,
    },
    forms,
    signing::Plan,
};

/// The switch that adds somebody although they look like a duplicate.
const NAMESAKE: &str = "namesake";

register! {
    member("/desk/members", ANY, get(page)).help("club/members")
        .menu(Group::People, 10, || t!("menu-members"), Admin::may_read);
    member("/desk/do/add-member", ANY, composed(add));
}

/// A filter's value in the query, its name, and whom it shows.
type Filter = (&'static str, String, fn(&Person) -> bool);

fn filters() -> [Filter; 10] {
    [
        ("", t!("common-all"), |one| !one.status().has_ended()),
        ("applied", t!("members-applications"), |one| {
            one.status() == Standing::Applied && !one.is_waiting()
        }),
        ("waiting", t!("status-waiting-list"), Person::is_waiting),
        ("paused", t!("status-on-pause"), Person::is_on_pause),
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

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let (people, rates) = (admin.people().await?, admin.own_status().await?.rates);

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
        return Ok(full_export(&admin, &people));
    }
    let own = own_fields::Filter::of(&admin);
    let lacked = admin.club().and_then(|club| {
        club.agreements()
            .find(|it| it.id == admin.params.text("lacks"))
    });
    let passes = |one: &Person| {
        own.passes(one.view.details.as_ref())
            && lacked.is_none_or(|it| {
                one.view
                    .membership
                    .iter()
                    .any(|one| documents::lacks(one, it))
            })
    };
    let listing = listing(
        &admin,
        people.all().filter(|one| is_shown(one) && passes(one)),
        manages,
        &rates,
    );
    if let Some(file) = listing.export("members") {
        return Ok(file);
    }
    let counts = tally(people.all(), filters.len(), |one, at| filters[at].2(one));
    let counts =
        (filters.iter().zip(counts)).map(|((value, name, _), count)| (*value, name.clone(), count));
    let buttons = html! {
        @if manages { (invite::all(&admin, &people)) a class="act third" href="/desk/people" { (t!("common-roles")) }
            a class="act third" href="/desk/import" { (t!("members-import")) } }
        @if admin.club().is_some() { a class="act third" href="/desk/voters" { (t!("voters-title")) } }
        (listing.export_button())
        @if manages { (add_form(&admin, &people)) } @else if admin.is("operator") { (parts::link(&t!("members-add-member"), "/desk/people")) }
    };
    let content = html! {
        @if let Some(one) = people.all().find(|one| !one.view.withheld.is_empty()) { p class="note" role="status" { (dctrl_ui::text::recorded(&one.view.withheld)) } }
        @if people.is_empty() {
            (parts::empty(&t!("members-there-are-no-members"), &html! { @if manages { (parts::link(&t!("common-import-members"), "/desk/import")) } }))
        } @else {
            (listing.bar(&chips(&admin, &Vec::from_iter(counts)), &t!("members-name-email-or-plan")))
            (own.form(&admin))
            @if let Some(it) = lacked { p class="note" { (it.title) ": " (t!("legal-not-accepted")) } }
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

/// Whether the list shows who is waiting, which is in the order of their applications.
fn is_queue(admin: &Admin) -> bool {
    admin.params.text("show") == "waiting"
}

fn headings(admin: &Admin) -> [String; 8] {
    let has_balances = admin.terms.is_some() || admin.site().has_wallet();
    [
        String::new(),
        t!("common-name"),
        t!("members-email-address"),
        t!("common-plan"),
        t!("common-status"),
        if is_queue(admin) {
            t!("waiting-since")
        } else {
            t!("common-member-since")
        },
        parts::right(&t!("members-owes")),
        if has_balances {
            parts::right(&t!("common-balance"))
        } else {
            String::new()
        },
    ]
}

fn listing<'a, 'p>(
    admin: &'a Admin,
    people: impl Iterator<Item = &'p Person>,
    manages: bool,
    rates: &[Rate],
) -> Listing<'a> {
    let (plans, statuses, roles) = (Labels::new(), Labels::new(), Labels::new());
    let has_word = |one: &&'p Person, word: &str| {
        let (one, membership) = (*one, one.view.membership.as_ref());
        one.words.contains(word)
            || membership.is_some_and(|it| it.joined_on.contains(word))
            || plans.contains(
                membership.map(|it| (it.plan_id(), it.payer_id().is_empty())),
                word,
                || plan(admin, one),
            )
            || statuses.contains(
                (one.status(), one.is_waiting(), one.is_on_pause()),
                word,
                || one.status_tag().1,
            )
            || roles.contains(&one.roles, word, || one.offices().join(" "))
    };
    let mut by_name = Vec::from_iter(admin.club().iter().flat_map(|club| &club.plans));
    by_name.sort_by_cached_key(|plan| table::sort_key(&plan.name));
    let ranks = BTreeMap::from_iter(by_name.into_iter().map(|plan| plan.id.as_str()).zip(0..));
    let sort_key = |one: &&'p Person, column| {
        let (one, membership) = (*one, one.view.membership.as_ref());
        match column {
            2 => SortKey::Prepared(one.email().to_lowercase()),
            3 => SortKey::Number(
                membership
                    .and_then(|it| ranks.get(it.plan_id()))
                    .copied()
                    .unwrap_or(-1),
            ),
            4 => SortKey::Number(one.status() as i64),
            5 if is_queue(admin) => {
                SortKey::Number(membership.map_or(0, |it| it.applied_ms.cast_signed()))
            }
            5 => SortKey::day(membership.map_or("", |it| &it.joined_on)),
            6 => SortKey::Number(one.owes().cast_signed()),
            7 => SortKey::Number(balance(admin, one)),
            _ => SortKey::Text(&one.sort_key),
        }
    };
    Listing::long(
        admin,
        (
            headings(admin),
            (if is_queue(admin) { 5 } else { 1 }, false),
        ),
        people,
        has_word,
        sort_key,
        |one| row(admin, one, manages, rates),
    )
}

/// That of the site's account, or of the tab in sats if the site keeps no accounts.
fn balance(admin: &Admin, one: &Person) -> i64 {
    match admin.terms {
        Some(_) => one.account.balance,
        None => one.tab_sats.0,
    }
}

fn plan(admin: &Admin, one: &Person) -> String {
    let Some(membership) = &one.view.membership else {
        return String::new();
    };
    match admin
        .club()
        .and_then(|club| club.plan(membership.plan_id()))
    {
        Some(plan) => plan.name.clone(),
        None if membership.payer_id().is_empty() => String::new(),
        None => t!("members-family"),
    }
}

fn row(admin: &Admin, one: &Person, manages: bool, rates: &[Rate]) -> [Cell; 8] {
    let (membership, balance) = (
        one.view.membership.clone().unwrap_or_default(),
        balance(admin, one),
    );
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
    [
        Cell::from("").with_html(select),
        one.cell(),
        one.email().into(),
        plan(admin, one).into(),
        Cell::from(words.collect::<Vec<_>>().join(", ")).with_html(html! { span { (tags) } }),
        if is_queue(admin) && membership.applied_ms > 0 {
            admin.time_cell(membership.applied_ms)
        } else {
            Cell::day(&membership.joined_on)
        },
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

fn add_form(admin: &Admin, people: &People) -> Markup {
    let (choices, title) = (admin.choices(), t!("members-add-member"));
    let choices = forms::Choices {
        members: admin.picker(people, &[]),
        ..choices
    };
    let first = choices.plans.first().map(|(id, _)| id);
    let form = admin.composed::<MembershipSet>("add-member", json!({"terms": {"plan_id": first}}));
    form.with(&forms::inputs(
        "PersonalDetails",
        &["name", "mail"],
        &json!({}),
        &choices,
    ))
    .fields(&["terms.plan_id", "terms.payer_id", "joined_on"], &choices)
    .with(&form::switch(&t!("merge-is-namesake"), NAMESAKE, false))
    .note(t!("members-they-get-their-first"))
    .main()
    .dialog(&title, &title, &t!("members-add"))
}

async fn add(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let details = forms::read("PersonalDetails", &posted, &PersonalDetails::default())?;
    let name = details.name.clone();
    if name.is_empty() {
        return Err(invalid(t!("members-fill-in-members-name")));
    }
    details.check_change(&PersonalDetails::default(), dctrl_host::clock::now_ms())?;
    let member_id = opaque_member_id(posted.text(form::STAMP).as_bytes());
    let people = admin.people().await?;
    if let Some(twin) = people
        .twins(&details)
        .find(|it| it.id != member_id)
        .filter(|_| posted.text(NAMESAKE).is_empty())
    {
        return Err(invalid(t!(
            "merge-exists-already",
            name = twin.name,
            status = twin.status_tag().1
        )));
    }
    let custodians = admin.club_reply(&admin.site_id).await?.keepers;
    let mut set = MembershipSet {
        site_id: admin.site_id.clone(),
        details: Some(sealed::seal(&member_id, details, &custodians)?),
        only_new: true,
        member_id,
        ..forms::read("MembershipSet", &posted, &MembershipSet::default())?
    };
    if let Some(terms) = set.terms.as_mut().filter(|it| !it.payer_id.is_empty()) {
        terms.plan_id.clear();
        set.adjusts_household = true;
    }
    Ok(Plan::of(&set)
        .saying(t!("common-added-name", name = name))
        .then(format!("/desk/members/{}", set.member_id)))
}

/// All members with their details, as a file that can be imported again.
fn full_export(admin: &Admin, people: &People) -> Response {
    let views = people
        .all()
        .map(|one| &*one.view)
        .filter(|it| it.membership.is_some());
    let file =
        dctrl_import::members::export(views, admin.club().map_or(&[], |it| &it.fields), b',');
    download("members.csv", "text/csv; charset=utf-8", file)
}
