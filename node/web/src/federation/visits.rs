//! The page on which a member becomes a guest of another federation.

use axum::{extract::RawQuery, response::Response};
use dctrl_auth::{fresh_request_id, invitation};
use dctrl_proto::v1::{PartnerVisit, Reciprocal, Refusal};
use dctrl_ui::{components::form, format::money};
use maud::{Markup, html};
use serde_json::json;

use crate::common::{confirm, current_user::Holder, error::Fault, query::field, response::see};

pub(crate) const HERE: &str = "/me/visits";
/// What is suggested.
const PURSE_SATS: u64 = 5_000;
const DAY_SATS: u64 = 15_000;

/// What a guest is told on their page; nothing for a member of ours.
pub(crate) async fn of_guest(holder: &Holder) -> Result<Option<Markup>, Refusal> {
    let member_id = holder.member.id.clone();
    let Some(guest) = holder.ask(member_id, |to, it| to.guest(it)).await? else {
        return Ok(None);
    };
    let home = holder
        .records("reciprocal", [guest.partner_id].into())
        .await?;
    Ok(Some(html! { p id="guest" {
        "You are a guest from " (home.reciprocal.first().map_or("", |it| &it.name)) ". Your tab here is filled from the one at home."
        @if holder.caller.sites.is_empty() { " No site is open to you at the moment." }
    } }))
}

/// On the member's page.
pub(crate) async fn summary(holder: &Holder) -> Result<Markup, Refusal> {
    let facts = holder.facts(&["reciprocal"]).await?;
    Ok(
        html! { @if facts.reciprocal.iter().any(|one| one.in_force) {
            section {
                h2 { "Other federations" }
                div class="acts" { a class="act second" id="visits" href=(HERE) { "Be a guest there" } }
            }
        } },
    )
}

/// `GET /me/visits`. The address has what makes the code of the link, so that it is the same when
/// the form has been sent.
pub(crate) async fn page(holder: Holder, RawQuery(query): RawQuery) -> Result<Response, Fault> {
    let query = query.unwrap_or_default();
    let Some(occasion) = field(query.as_bytes(), "occasion")
        .filter(|it| it.bytes().all(|byte| byte.is_ascii_hexdigit()))
    else {
        return Ok(see(&format!(
            "{HERE}?occasion={}",
            hex::encode(fresh_request_id())
        )));
    };
    let (facts, begun) = (
        holder.facts(&["reciprocal"]).await?,
        field(query.as_bytes(), "begun"),
    );
    let ids = (facts.reciprocal.iter())
        .map(|one| format!("{}/{}", one.partner_id, holder.member.id))
        .collect();
    let visits = holder.records("visit", ids).await?.visits;
    let mut sections = Vec::new();
    for partner in facts.reciprocal.iter().filter(|one| one.in_force) {
        let id = &partner.partner_id;
        let code = invitation::code(
            &holder.site().identity,
            format!("{} {id} {occasion}", holder.member.id).as_bytes(),
        );
        let own = |one: &&PartnerVisit| one.partner_id == *id && one.member_id == holder.member.id;
        let visit = visits
            .iter()
            .find(own)
            .filter(|it| it.told.as_ref().is_some_and(|told| !told.ended));
        let body = json!({"partner_id": id, "invitation_key": hex::encode(invitation::key(&code)?.public_key())});
        sections.push(html! { section id={"visit-" (id)} {
            h2 { (partner.name) }
            @if let Some(visit) = visit { (standing(visit)) }
            @if visit.is_some() && begun.as_ref() == Some(id) { (link(partner, &code)) }
            @else if holder.is_limited() { p class="quiet" { "To be a guest there, use a key without limits." } }
            @else { (form::signed_then("visit.begin", &body, &format!("{HERE}?occasion={occasion}&begun={id}"), &sums(visit))) }
            @if visit.is_some() { (confirm::weighty("End the visit", "What you have taken along comes back, and your devices are signed out there.", "visit.end", &json!({"partner_id": id}))) }
        } });
    }
    let main = html! {
        h1 data-still { "Other federations" }
        @if sections.is_empty() { p { "This federation has no contract with another one." } }
        @for section in sections { (section) }
    };
    Ok(holder.page("Other federations", &main))
}

fn standing(visit: &PartnerVisit) -> Markup {
    html! { p {
        "You are a guest there. " (money::sats(visit.taken_sats)) " have left your tab for it, and "
        (money::sats(visit.returned_sats)) " came back."
    } }
}

fn link(partner: &Reciprocal, code: &str) -> Markup {
    html! {
        p { "Let this device in there, within a day. For your fob, ask at their desk." }
        @if partner.pages_url.is_empty() { code class="code" { "dctrl invitations accept " (code) } }
        @else { div class="acts" { a class="act" id="there" href={(partner.pages_url) "/join/" (code)} { "Go to " (partner.name) } } }
    }
}

fn sums(visit: Option<&PartnerVisit>) -> Markup {
    let purse = visit
        .and_then(|it| it.told.as_ref())
        .map_or(PURSE_SATS, |told| told.purse_sats);
    html! {
        p class="quiet" { "You take some of your tab along, and it is filled up after each purchase. Their operators learn your id and name, and could take the sum for a day." }
        (form::count("Sats to take along, or 0 for doors alone", "purse_sats", purse))
        (form::count("Sats a day at most", "day_sats", visit.map_or(DAY_SATS, |it| it.day_sats)))
        div class="acts" { button class="act begin" { @if visit.is_some() { "Change, or let a device in" } @else { "Be a guest" } } }
    }
}
