//! The admin pages for sites: roles, invitations, suspensions and cash.

use axum::{
    extract::RawQuery,
    http::{HeaderMap, header},
    response::Response,
};
use dctrl_auth::{fresh_request_id, invitation};
use dctrl_host::clock::now_ms;
use dctrl_proto::{
    action::Payload,
    site::{Permission, ROLES, is_admin_role, permits},
    v1::{Invitation, InvitationMake, IssuedInvitation, Site, SiteGrant, SiteId},
};
use dctrl_ui::{
    components::{form, qr},
    features::names::Names,
};
use maud::{Markup, html};
use serde_json::json;

use super::join::granted_role;
use super::offers;
use crate::{
    admin::{navigation, require_admin},
    common::{
        current_user::CurrentUser, error::ErrorPage, query::field, records::Records,
        response::redirect, service::reply_or_refusal, time,
    },
};

const PATH: &str = "/desk/people";
const DONE_PATH: &str = "/desk/people?done";
/// How many people of one site are listed. Staff come first.
const LISTED_MAX: usize = 100;

/// `GET /desk/people`
pub(crate) async fn page(user: CurrentUser) -> Result<Response, ErrorPage> {
    require_admin(&user)?;
    let mut records = user.records_with_sites(&["invitation", "offer"]).await?;
    let listed = user
        .sites(InvitationMake::ACTION.permission)
        .map(|id| format!("{id}/"))
        .collect();
    records.roles = user.records_by_id("role", listed).await?.roles;
    let names = user
        .names(records.roles.iter().map(|row| &row.member_id))
        .await?;
    let may_invite = |site_id: &SiteId| user.may(InvitationMake::ACTION, site_id, &records);
    let own: Vec<&Site> = records
        .sites
        .iter()
        .filter(|site| may_invite(&site.id))
        .collect();
    let has = |permission| {
        user.is("operator")
            || user
                .caller
                .sites
                .iter()
                .any(|row| permits(&row.roles, permission))
    };
    let main = html! {
        h1 { "Sites and people" }
        (navigation(&user, PATH))
        @if own.is_empty() { p { "You give roles at no site." } }
        (form::members(&names))
        @for site in own { (of_site(&user, site, &records, &names)) }
        @if has(Permission::Cash) || user.is("staff") { (cash()) }
        @if has(Permission::People) { (suspensions()) }
        @if may_invite(&SiteId::NONE) {
            section { h2 { "At no site" } (invitations(&SiteId::NONE, &[], &records)) }
            details {
                summary id="new-site" { "A new site" }
                (form::signed("site.set", &json!({}), &html! {
                    (form::id("Id, such as cellar: a-z, 0-9 and -", "site.id"))
                    (form::text("Name", "site.name"))
                    div class="acts" { button class="act second" id="make-site" { "Make it" } }
                }))
            }
        }
    };
    Ok(user.page("Sites and people", &main))
}

fn cash() -> Markup {
    html! {
        section id="cash" {
            h2 { "Cash" }
            @for (title, paid_out) in [("A member pays in", false), ("A member has asked for some", true)] {
                details {
                    summary { (title) }
                    (form::signed_then("tab.cash", &json!({"paid_out": paid_out}), DONE_PATH, &html! {
                        (form::member("Member", "member_id", ""))
                        (form::number("How many sats", "sats"))
                        (form::text("What changed hands, such as 20 euros", "reason"))
                        div class="acts" { button class="act second" { "Record it" } }
                    }))
                }
            }
        }
    }
}

fn suspensions() -> Markup {
    html! {
        section id="suspensions" {
            h2 { "Suspensions" }
            @for (title, lift) in [("Suspend a member", false), ("End a suspension", true)] {
                details {
                    summary { (title) }
                    (form::signed_then("member.suspend", &json!({"lift": lift}), DONE_PATH, &html! {
                        (form::member("Member", "member_id", ""))
                        div class="acts" { button class="act second" { (title) } }
                    }))
                }
            }
        }
    }
}

fn of_site(user: &CurrentUser, site: &Site, records: &Records, names: &Names) -> Markup {
    let grants = user.may(SiteGrant::ACTION, &site.id, records);
    let roles = ROLES
        .iter()
        .rev()
        .filter(|(role, _)| grants || !is_admin_role(role));
    let mut roles: Vec<(&str, &str)> = roles.map(|(role, _)| (*role, *role)).collect();
    roles.sort_by_key(|(role, _)| *role != "member");
    let mut people: Vec<_> = records
        .roles
        .iter()
        .filter(|row| row.site_id == site.id)
        .collect();
    people.sort_by_cached_key(|row| {
        let is_staff = row.roles.iter().any(|role| is_admin_role(role));
        (!is_staff, names.of(&row.member_id).to_lowercase())
    });
    html! {
        section id={"site-" (site.id)} {
            h2 { (site.name) @if site.private { " (private)" } }
            dl { @for row in people.iter().take(LISTED_MAX) { dt { (names.with_id(&row.member_id)) } dd { (row.roles.join(", ")) } } }
            @if people.len() > LISTED_MAX {
                p class="quiet" { "All " (people.len()) ": " code { "dctrl sites list" } }
            }
            (invitations(&site.id, &roles, records))
            @if grants {
                details class="grant" {
                    summary { "Change a role" }
                    (form::signed("site.grant", &json!({"site_id": site.id, "roles": []}), &html! {
                        (form::member("Member", "member_id", ""))
                        (form::choice("Is from now on", "roles", &[&roles[..], &[("", "nothing here")]].concat()))
                        div class="acts" { button class="act second" { "Change it" } }
                    }))
                }
            }
        }
    }
}

/// Lists the open invitations, with a form for a new one.
fn invitations(site_id: &SiteId, roles: &[(&str, &str)], records: &Records) -> Markup {
    let open = |issued: &IssuedInvitation| {
        let is_open = |it: &Invitation| {
            !issued.cancelled && issued.used < it.uses && now_ms() < it.expires_at_ms
        };
        issued
            .invitation
            .clone()
            .filter(|it| it.site_id == site_id && is_open(it))
    };
    html! {
        ul class="rows" {
            (offers::waiting(records.offers.iter().filter(|one| one.site_id == site_id)))
            @for issued in &records.invitations {
                @if let Some(it) = open(issued) {
                    li {
                        span class="what" {
                            "Invitation as " (granted_role(&it))
                            small { (issued.used) " of " (it.uses) " used. End: " (time::relative(it.expires_at_ms)) }
                        }
                        (form::button("invitation.cancel", &json!({"invitation_id": issued.id}), "Take back"))
                    }
                }
            }
        }
        details class="invite" {
            summary { "Invite somebody" }
            form method="get" action="/desk/invite" {
                (form::hidden("site", site_id))
                @if !roles.is_empty() { (form::choice("As", "role", roles)) }
                label { "How many people" input name="uses" type="number" min="1" max="1000" value="1" required; }
                (form::choice("Good for", "days", &[("7", "a week"), ("1", "a day"), ("30", "a month"), ("365", "a year")]))
                div class="acts" { button class="act" { "Go on" } }
            }
        }
    }
}

/// `GET /desk/invite`. It shows the invitation to sign, and afterwards its link. The code is
/// derived from the node's key and the user, so that nobody can plant their own code in the URL.
pub(crate) async fn invite(
    user: CurrentUser,
    RawQuery(query): RawQuery,
    headers: HeaderMap,
) -> Result<Response, ErrorPage> {
    require_admin(&user)?;
    let (site, query) = (user.site(), query.unwrap_or_default());
    let named = |name| field(query.as_bytes(), name);
    let number = |name| {
        named(name)
            .and_then(|text| text.parse::<u32>().ok())
            .unwrap_or(1)
    };
    let Some(occasion) = named("occasion") else {
        return Ok(redirect(&format!(
            "/desk/invite?{query}&occasion={}",
            hex::encode(fresh_request_id())
        )));
    };
    let code = invitation::code(
        &site.identity,
        format!("{} {occasion}", user.member.id).as_bytes(),
    );
    let key = invitation::key(&code)?.public_key();
    let main = match reply_or_refusal(site.service.invitation(key, now_ms()).await) {
        Ok(made) => {
            let link = format!(
                "{}/join/{code}",
                site.url.clone().unwrap_or_else(|| origin(&headers))
            );
            html! {
                (terms(&made))
                (qr::code(&link, "The invitation as a QR code"))
                code class="code" id="link" { (link) }
                div class="acts" { a class="act second" href=(PATH) { "Done" } }
            }
        }
        Err(refusal) if refusal.rule == "invitation" => {
            let wanted = Invitation {
                key: key.to_vec(),
                site_id: named("site").unwrap_or_default().into(),
                roles: named("role").into_iter().collect(),
                member_id: named("member").unwrap_or_default().into(),
                uses: number("uses"),
                expires_at_ms: time::in_days(number("days").into()),
                ..Invitation::default()
            };
            let button =
                html! { div class="acts" { button class="act" id="invite" { "Make the link" } } };
            let here = format!("/desk/invite?{query}");
            html! { (terms(&wanted)) (form::signed_then("invitation.make", &json!({"invitation": wanted}), &here, &button)) }
        }
        Err(refusal) => html! {
            p role="status" { (refusal.message) }
            div class="acts" { a class="act" href=(PATH) { "Back" } }
        },
    };
    Ok(user.page("An invitation", &html! { h1 { "An invitation" } (main) }))
}

fn terms(invitation: &Invitation) -> Markup {
    html! {
        p {
            @if !invitation.member_id.is_empty() { (invitation.member_id) }
            @else if invitation.uses == 1 { "One person" } @else { (invitation.uses) " people" }
            " can join with its link, as " strong { (granted_role(invitation)) } ". It ends "
            (time::relative(invitation.expires_at_ms)) "."
        }
    }
}

/// The origin that the browser used, for when the settings give no URL.
fn origin(headers: &HeaderMap) -> String {
    let host = headers
        .get(header::HOST)
        .and_then(|host| host.to_str().ok())
        .unwrap_or_default();
    let is_here = ["127.", "localhost", "[::1]"]
        .iter()
        .any(|here| host.starts_with(here));
    format!("{}://{host}", if is_here { "http" } else { "https" })
}
