//! Warns of two entries for one person, and merges them.

use axum::response::Response;
use dctrl_auth::sealed;
use dctrl_proto::{
    site::Permission,
    v1::{MembershipMerge, PersonSet, PersonalDetails, Refusal},
};
use dctrl_ui::{components::form, features::membership, format::date, table::Table};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{
        Admin, parts,
        people::{People, Person},
    },
    club::preview::{self, Draft},
    common::{
        error::{ErrorPage, not_found},
        posted_form::PostedForm,
    },
    signing::Plan,
};

const PATH: &str = "/desk/merge";

register! {
    member(PATH, ANY, get(page)).help("club/members").under("/desk/members");
    member("/desk/do/merge", ANY, composed(merge));
}

pub(super) fn link(person: &Person) -> Markup {
    parts::link(
        &t!("merge-with-duplicate"),
        &format!("{PATH}?keep={}", person.id),
    )
}

/// Points to the entries that may be the same person. The older membership is suggested to stay.
pub(super) fn warnings(person: &Person, people: &People) -> Markup {
    let rank = |it: &&Person| {
        let one = it.view.membership.clone().unwrap_or_default();
        (
            !one.standing().runs(),
            it.offices().is_empty(),
            one.joined_on,
            one.number,
        )
    };
    let details = person.view.details.clone().unwrap_or_default();
    html! {
        @for twin in people.twins(&details).filter(|it| it.id != person.id).take(3) {
            @let [kept, other] = { let mut both = [person, twin]; both.sort_by_key(rank); both };
            p class="note" {
                (t!("merge-may-be-same")) " " a href=(twin.path()) { (twin.name) } " (" (twin.status_tag().1) "). "
                @if kept.status().runs() {
                    a href={(PATH) "?check=yes&keep=" (kept.id) "&duplicate=" (other.id)} { (t!("merge-compare")) }
                }
            }
        }
    }
}

fn find<'p>(people: &'p People, id: &str) -> Result<&'p Person, Refusal> {
    people
        .get(&id.into())
        .ok_or_else(|| not_found(t!("books-name-the-member")))
}

/// The details that stay, with their gaps filled from the duplicate's.
fn filled(kept: &PersonalDetails, other: &PersonalDetails) -> PersonalDetails {
    let (mut now, is_same_account) = (
        kept.clone(),
        kept.iban.is_empty() || kept.iban == other.iban,
    );
    for ((name, value), (_, offered)) in now.fields_mut().into_iter().zip(other.fields()) {
        let is_of_mandate = name.starts_with("mandate_") || name == "account_holder";
        if value.is_empty() && (!is_of_mandate || (is_same_account && !kept.has_mandate())) {
            offered.clone_into(value);
        }
    }
    for it in other
        .values
        .iter()
        .filter(|it| kept.value(&it.field_id).is_empty())
    {
        now.set_value(&it.field_id, it.value.clone());
    }
    now
}

fn comparison(admin: &Admin, both: [&Person; 2]) -> Markup {
    let club = admin.club().cloned().unwrap_or_default();
    let mut table = Table::new(&[
        t!("common-details"),
        t!("merge-stays"),
        t!("merge-duplicate"),
    ]);
    let mut row = |name: String, [one, other]: [String; 2]| {
        if !one.is_empty() || !other.is_empty() {
            table.row([name, one, other]);
        }
    };
    let details = both.map(|it| it.view.details.clone().unwrap_or_default());
    for ((name, one), (_, other)) in details[0].fields().into_iter().zip(details[1].fields()) {
        let shown = |value: &str| {
            if name.ends_with("_on") {
                date::day(value)
            } else {
                value.to_owned()
            }
        };
        row(
            membership::label(&club, name).unwrap_or_default(),
            [one, other].map(shown),
        );
    }
    for field in &club.fields {
        row(
            field.label.clone(),
            details
                .each_ref()
                .map(|it| membership::value(field, it.value(&field.id))),
        );
    }
    let memberships = both.map(|it| it.view.membership.clone().unwrap_or_default());
    row(
        t!("common-plan"),
        memberships
            .each_ref()
            .map(|it| club.plan(it.plan_id()).cloned().unwrap_or_default().name),
    );
    row(
        t!("common-member-since"),
        memberships.map(|it| date::day(&it.joined_on)),
    );
    row(
        t!("common-balance"),
        both.map(|it| admin.money(it.account.balance)),
    );
    row(t!("menu-fobs"), both.map(|it| it.fobs.len().to_string()));
    html! { div class="table inner" { (table.html()) } }
}

async fn checked(admin: &Admin, kept: &Person, other: &Person) -> Result<Markup, Refusal> {
    let action = MembershipMerge {
        member_id: other.id.clone(),
        into_member_id: kept.id.clone(),
    };
    let effect = admin.effect(&Draft::of(&action), &kept.id).await;
    let content = html! {
        (comparison(admin, [kept, other]))
        p { a href=(admin.link(&[("keep", &other.id), ("duplicate", &kept.id)])) { (t!("merge-swap")) } }
        @match &effect {
            Ok(effect) => (preview::invoices(admin, admin.require_club()?, effect).await?),
            Err(refusal) => (parts::fault(refusal)),
        }
        @if other.view.has_key { p { (t!("merge-sign-in-again")) } }
    };
    let form = admin
        .composed::<MembershipMerge>("merge", json!({}))
        .hidden("keep", &kept.id)
        .hidden("duplicate", &other.id);
    let confirm = html! { @if effect.is_ok() { (form.note(t!("merge-consequences")).main().inline(&t!("merge-confirm"))) } };
    Ok(preview::check(PATH, &admin.params, &content, &confirm))
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    admin.require(Permission::People)?;
    let (people, chosen) = (admin.people().await?, admin.params.text("duplicate"));
    let kept = find(&people, admin.params.text("keep"))?;
    let content = if preview::is_asked(&admin.params) {
        checked(&admin, kept, find(&people, chosen)?).await?
    } else {
        let others = admin.picker(&people, &[chosen]).without(&kept.id);
        preview::ask(
            None,
            &html! {
                (form::hidden("keep", &kept.id))
                label { (t!("merge-duplicate")) (others.select("duplicate", chosen, true, true)) }
            },
        )
    };
    Ok(admin.show_below(
        &t!("action-membership-merge"),
        &html! { (kept.name) },
        &parts::link(&t!("common-cancel"), &kept.path()),
        &content,
    ))
}

async fn merge(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let people = admin.people().await?;
    let (kept, other) = (
        find(&people, posted.text("keep"))?,
        find(&people, posted.text("duplicate"))?,
    );
    let mut plan = Plan::of(&MembershipMerge {
        member_id: other.id.clone(),
        into_member_id: kept.id.clone(),
    });
    let [before, offered] = [kept, other].map(|it| it.view.details.clone().unwrap_or_default());
    let now = filled(&before, &offered);
    if now != before && kept.view.withheld.is_empty() {
        let custodians = admin.club_reply(&admin.site_id).await?.keepers;
        plan.add(&PersonSet {
            member_id: kept.id.clone(),
            changed: now.changed_from(&before),
            details: Some(sealed::seal(&kept.id, now, &custodians)?),
        });
    }
    Ok(plan
        .saying(t!("action-membership-merge.done"))
        .then(kept.path()))
}
