//! The admin page of one member: their membership, money, details and access.

pub(super) mod access;
mod change;
pub(super) mod membership;
mod merge;
pub(super) mod money;
mod notes;

use std::collections::BTreeSet;

use axum::{extract::Path, response::Response};
use dctrl_proto::{
    site::{Permission, is_admin_role},
    v1::{
        Fob, GetTabRequest, ListFobsRequest, Member, MemberId, MembershipReply, MembershipView,
        PersonErase, Rate, Refusal, Standing, TabView, dctrl_server::Dctrl,
    },
};
use dctrl_ui::{features::names::Names, format::date, text};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{
        Admin,
        parts::{self, Tone},
        people::{People, Person},
    },
    common::{error::ErrorPage, service::or_empty},
    identity::review,
    identity::{data_copy, personal_data},
    registry::REGISTRY,
};

register! {
    member("/desk/members/{member}", ANY, get(page));
    search_link("member", |user, hit| {
        user.has_admin_access().then(|| format!("/desk/members/{}", hit.id))
    });
}

/// All that the page shows.
pub(crate) struct Profile {
    pub(crate) person: Person,
    pub(crate) reply: MembershipReply,
    /// Includes their keys, if the user may see those.
    member: Member,
    tab: TabView,
    rates: Vec<Rate>,
    pub(crate) fobs: Vec<Fob>,
    /// The names of everybody whom their membership and invoices name.
    pub(crate) names: Names,
}

/// Everybody whom the page may name. The club's staff may have signed a step of an invoice.
fn named(id: &MemberId, reply: &MembershipReply, people: &People) -> BTreeSet<MemberId> {
    let staff = people
        .all()
        .filter(|it| it.roles.iter().any(|role| is_admin_role(role)));
    let mut all = Vec::from_iter(staff.map(|it| &it.id).chain([id]));
    for it in reply.history.iter().chain(&reply.notes) {
        all.extend([&it.by_id, &it.other_member_id]);
    }
    if let Some(one) = reply.view.as_ref().and_then(|it| it.membership.as_ref()) {
        all.extend(one.family.iter().chain([one.payer_id()]));
        all.extend(one.accepted.iter().map(|it| &it.by_id));
    }
    all.into_iter().cloned().collect()
}

impl Profile {
    async fn load(admin: &mut Admin, id: MemberId) -> Result<Self, Refusal> {
        let reply = admin.membership(&id, true).await;
        let club = reply.iter().flat_map(|it| &it.club).next();
        admin
            .move_to(&club.map(|club| club.site_id.clone()).unwrap_or_default())
            .await?;

        // Without a site, the directory would be that of the federation, with its roles.
        let people = match admin.site_id.is_empty() {
            true => Default::default(),
            false => admin.unnamed_people().await?,
        };
        let roles = people
            .get(&id)
            .map(|one| one.roles.clone())
            .unwrap_or_default();
        // Somebody who has a role here may belong to another club, which keeps their details.
        let has_role = !roles.is_empty();
        let reply = if has_role { or_empty(reply)? } else { reply? };
        let view = reply.view.clone().unwrap_or_default();
        let names = admin.full_names(named(&id, &reply, &people)).await?;
        let (tab, fobs) = (
            GetTabRequest {
                member_id: id.clone(),
                ..Default::default()
            },
            ListFobsRequest {
                member_id: id.clone(),
                ..ListFobsRequest::default()
            },
        );
        let member = admin
            .records_by_id("member", [id.to_string()].into())
            .await?
            .members
            .pop();
        let status = admin.own_status().await?;
        Ok(Self {
            person: Person {
                name: names.of(&id).to_owned(),
                roles,
                id,
                view: MembershipView {
                    has_key: view.has_key || (has_role && view.membership.is_none()),
                    ..view
                }
                .into(),
                ..Person::default()
            },
            reply,
            member: member.unwrap_or_default(),
            tab: or_empty(admin.call(tab, |api, it| api.get_tab(it)).await)?
                .tab
                .unwrap_or_default(),
            rates: status.rates,
            fobs: or_empty(admin.call(fobs, |api, it| api.list_fobs(it)).await)?.fobs,
            names,
        })
    }
}

async fn page(mut admin: Admin, Path(id): Path<MemberId>) -> Result<Response, ErrorPage> {
    let profile = Profile::load(&mut admin, id).await?;
    let (admin, person) = (&admin, &profile.person);
    let tags = html! {
        @if admin.club().is_some() { @let (tone, word) = person.status_tag(); (parts::tag(tone, &word)) }
        @for office in person.offices() { " " (parts::tag(Tone::Plain, &office)) }
    };
    let content = html! {
        (notices(admin, &profile).await?)
        div class="columns" {
            div class="stack" {
                @if admin.club().is_some() { (membership::card(admin, &profile).await?) (money::invoices(admin, &profile)) }
                @for card in REGISTRY.member_cards.values() { (card(admin, person).await?) }
                @if admin.site().has_wallet() { (money::balance(admin, &profile)) }
                (money::history(admin, &profile).await?)
            }
            div class="stack" {
                (details(admin, &profile))
                (notes::card(admin, &profile))
                (super::documents::card(admin, &profile))
                (access::fobs(admin, &profile))
                (access::roles(admin, &profile))
                (access::keys(admin, &profile))
            }
        }
    };
    Ok(admin.show_below(
        &person.name,
        &tags,
        &parts::link(
            &t!("common-all-members"),
            &format!("/desk/members?site={}", admin.site_id),
        ),
        &content,
    ))
}

/// What the board should know before anything else.
async fn notices(admin: &Admin, profile: &Profile) -> Result<Markup, Refusal> {
    let (person, manages) = (&profile.person, admin.can(Permission::People));
    let one = person.view.membership.clone().unwrap_or_default();
    let minor = person
        .view
        .details
        .as_ref()
        .filter(|it| it.is_minor(admin.today()));
    Ok(html! {
        @if one.is_merged() {
            p class="note" { a href={"/desk/members/" (one.into_member_id)} { (t!("merge-was-merged")) } }
        } @else if manages && one.number > 0 {
            (merge::warnings(person, &*admin.people().await?))
        }
        @if !one.erasure_asked_on.is_empty() {
            div class="note row" {
                span { (t!("leave-erasure-wanted", day = date::day(&one.erasure_asked_on))) }
                @if manages && !one.standing().runs() { (erase(admin, person)) }
            }
        }
        @if minor.is_some_and(|it| it.guardian_name.is_empty() || one.standing() == Standing::Applied) {
            p class="note" { (t!("guardian-needed")) }
        }
    })
}

fn erase(admin: &Admin, person: &Person) -> Markup {
    let one = person.view.membership.clone().unwrap_or_default();
    let mut warning = vec![t!("member-this-erases-details-name", name = person.name)];
    warning.extend((one.invoices > 0).then(|| t!("member-erase-save-invoices")));
    let owed = one.rebate_amount + one.credit_amount;
    warning.extend((owed > 0).then(|| t!("member-erase-is-owed", amount = admin.money(owed))));
    admin
        .form::<PersonErase>(json!({"member_id": person.id}))
        .grave(warning.join(" "))
        .titled()
}

fn details(admin: &Admin, Profile { person, reply, .. }: &Profile) -> Markup {
    let (view, name) = (&person.view, &person.name);
    let assists = admin.can(Permission::Resolve) && person.offices().is_empty();
    let may_edit = (assists || admin.can(Permission::People))
        && view.withheld.is_empty()
        && !reply.keepers.is_empty();
    let edit = html! {
        @if may_edit { (personal_data::form(reply, &admin.here()).dialog(&t!("member-change-details"), &t!("member-details-of", name = name), &t!("common-save"))) }
    };
    let is_asked = view
        .membership
        .iter()
        .any(|it| !it.erasure_asked_on.is_empty());
    let content = html! {
        @if !view.withheld.is_empty() { p role="status" { (text::recorded(&view.withheld)) } }
        @if view.person.iter().any(|it| it.bounced) { p class="fault" { (t!("common-email-to-this-address-has")) } }
        @if view.is_mail_unconfirmed { p class="fault" { (t!("member-check-their-address")) } }
        @else if view.is_mail_in_doubt { (review::changed_address()) }
        (personal_data::facts(reply))
        @if admin.can(Permission::People) {
            (parts::more(&html! {
                (data_copy::link(admin, &person.id))
                @if !person.status().runs() && !is_asked { (erase(admin, person)) }
            }))
        }
    };
    parts::card(&t!("common-details"), &edit, &content)
}
