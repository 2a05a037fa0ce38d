//! The admin page of one member: their membership, money, details and access.

pub(super) mod access;
pub(super) mod membership;
pub(super) mod money;

use axum::{extract::Path, response::Response};
use dctrl_proto::{
    protocol_version::Change,
    site::Permission,
    v1::{
        Fob, GetTabRequest, ListFobsRequest, Member, MemberId, MembershipReply, MembershipView,
        PersonErase, Rate, Refusal, TabView, dctrl_server::Dctrl,
    },
};
use dctrl_ui::{features::names::Names, text};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{
        Admin,
        parts::{self, Tone},
        people::Person,
    },
    common::{error::ErrorPage, service::or_empty},
    identity::{data_copy, personal_data},
    registry::REGISTRY,
};

register! {
    member("/desk/members/{member}", get(page));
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
    protocol_version: u32,
    pub(crate) fobs: Vec<Fob>,
    /// The names of everybody whom their membership and invoices name.
    pub(crate) names: Names,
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
        let membership = view.membership.clone().unwrap_or_default();
        // Those who may have signed something in the member's history are the site's staff.
        let staff = people.all().filter(|row| {
            row.roles
                .iter()
                .any(|role| dctrl_proto::site::is_admin_role(role))
        });
        let named = staff
            .map(|row| &row.id)
            .chain(&membership.family)
            .chain([&id, membership.payer_id()]);
        let names = admin.full_names(named.cloned().collect()).await?;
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
                },
                ..Person::default()
            },
            reply,
            member: member.unwrap_or_default(),
            tab: or_empty(admin.call(tab, |api, it| api.get_tab(it)).await)?
                .tab
                .unwrap_or_default(),
            rates: status.rates,
            protocol_version: status.rules,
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
        div class="columns" {
            div class="stack" {
                @if admin.club().is_some() { (membership::card(admin, &profile).await?) (money::invoices(admin, &profile)) }
                @for card in REGISTRY.member_cards.values() { (card(admin, person).await?) }
                @if admin.site().has_wallet() { (money::balance(admin, &profile)) }
                (money::history(admin, &profile).await?)
            }
            div class="stack" {
                (details(admin, &profile))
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

fn details(
    admin: &Admin,
    Profile {
        person,
        reply,
        protocol_version,
        ..
    }: &Profile,
) -> Markup {
    let (view, name) = (&person.view, &person.name);
    let assists = Change::StaffAssist.is_in(*protocol_version)
        && admin.can(Permission::Resolve)
        && person.offices().is_empty();
    let may_edit = (assists || admin.can(Permission::People))
        && view.withheld.is_empty()
        && !reply.keepers.is_empty();
    let edit = html! {
        @if may_edit { (personal_data::form(reply, &admin.here()).dialog(&t!("member-change-details"), &t!("member-details-of", name = name), &t!("common-save"))) }
    };
    let erase = admin
        .form::<PersonErase>(json!({"member_id": person.id}))
        .grave(t!("member-this-erases-details-name", name = name));
    let content = html! {
        @if !view.withheld.is_empty() { p role="status" { (text::recorded(&view.withheld)) } }
        @if view.person.iter().any(|it| it.bounced) { p class="fault" { (t!("common-email-to-this-address-has")) } }
        @if view.is_mail_unconfirmed { p class="fault" { (t!("member-check-their-address")) } }
        (personal_data::facts(view))
        @if admin.can(Permission::People) {
            div class="acts" {
                (data_copy::link(admin, &person.id))
                @if !person.status().runs() { (erase.titled()) }
            }
        }
    };
    parts::card(&t!("common-details"), &edit, &content)
}
