//! The page on which a member becomes a guest of another federation.

use axum::{extract::RawQuery, response::Response};
use dctrl_auth::{fresh_request_id, invitation};
use dctrl_proto::v1::{PartnerVisit, Reciprocal, Refusal, Sats};
use dctrl_ui::{components::form, format::money};
use maud::{Markup, html};
use serde_json::json;

use crate::common::{
    confirm, current_user::CurrentUser, error::ErrorPage, query::field, response::redirect,
};

pub(crate) const PATH: &str = "/me/visits";
/// The amounts that the form suggests.
const BALANCE_SATS: Sats = Sats(5_000);
const DAY_SATS: Sats = Sats(15_000);

register! {
    member(PATH, ANY, get(page).post(submit)).help("members/guest");
    section(MyPage::Club, 20, |user| Box::pin(summary(user)));
}

/// The notice on a guest's own page. `None` for a member of this federation.
pub(crate) async fn of_guest(user: &CurrentUser) -> Result<Option<Markup>, Refusal> {
    let member_id = user.member.id.clone();
    let Some(guest) = user.call(member_id, |api, it| api.guest(it)).await? else {
        return Ok(None);
    };
    let home = user
        .records_by_id("reciprocal", [guest.partner_id].into())
        .await?;
    Ok(Some(html! { p id="guest" {
        (t!("visits-you-are-guest-from", home = home.reciprocal.first().map_or("", |it| &it.name)))
        @if user.caller.sites.is_empty() { " " (t!("visits-no-site-is-open")) }
    } }))
}

/// The section on the member's own page.
async fn summary(user: &CurrentUser) -> Result<Markup, Refusal> {
    let records = user.records(&["reciprocal"]).await?;
    Ok(
        html! { @if records.reciprocal.iter().any(|one| one.in_force) {
            section {
                h2 { (t!("visits-other-federations")) }
                div class="acts" { a class="act second" id="visits" href=(PATH) { (t!("visits-be-guest-there")) } }
            }
        } },
    )
}

/// `GET /me/visits`. The invitation code is derived from a value in the URL, so that it is still
/// the same after the form has been sent.
async fn page(user: CurrentUser, RawQuery(query): RawQuery) -> Result<Response, ErrorPage> {
    let query = query.unwrap_or_default();
    let Some(occasion) = field(query.as_bytes(), "occasion")
        .filter(|it| it.bytes().all(|byte| byte.is_ascii_hexdigit()))
    else {
        return Ok(redirect(&format!(
            "{PATH}?occasion={}",
            hex::encode(fresh_request_id())
        )));
    };
    let (records, begun) = (
        user.records(&["reciprocal"]).await?,
        field(query.as_bytes(), "begun"),
    );
    let ids = (records.reciprocal.iter())
        .map(|one| format!("{}/{}", one.partner_id, user.member.id))
        .collect();
    let visits = user.records_by_id("visit", ids).await?.visits;
    let mut sections = Vec::new();
    for partner in records.reciprocal.iter().filter(|one| one.in_force) {
        let id = &partner.partner_id;
        let code = invitation::code(
            &user.site().identity,
            format!("{} {id} {occasion}", user.member.id).as_bytes(),
        );
        let own = |one: &&PartnerVisit| one.partner_id == *id && one.member_id == user.member.id;
        let visit = visits
            .iter()
            .find(own)
            .filter(|it| it.told.as_ref().is_some_and(|sent_terms| !sent_terms.ended));
        let body = json!({"partner_id": id, "invitation_key": hex::encode(invitation::key(&code)?.public_key())});
        sections.push(html! { section id={"visit-" (id)} {
            h2 { (partner.name) }
            @if let Some(visit) = visit { (totals(visit)) }
            @if visit.is_some() && begun.as_ref() == Some(id) { (link(partner, &code)) }
            @else if user.is_limited() { p class="quiet" { (t!("visits-to-be-guest-there")) } }
            @else { (form::signed_then("visit.begin", &body, &format!("{PATH}?occasion={occasion}&begun={id}"), &sums(visit))) }
            @if visit.is_some() { (confirm::button_with_warning(&t!("visits-end-visit"), &t!("visits-what-you-have-taken"), "visit.end", &json!({"partner_id": id}))) }
        } });
    }
    let main = html! {
        h1 data-still { (t!("visits-other-federations")) }
        @if sections.is_empty() { p { (t!("visits-this-federation-has-no")) } }
        @for section in sections { (section) }
    };
    Ok(user.page(&t!("visits-other-federations"), &main))
}

fn totals(visit: &PartnerVisit) -> Markup {
    html! { p {
        (t!("visits-you-are-guest-there", taken = money::sats(visit.taken_sats), returned = money::sats(visit.returned_sats)))
    } }
}

fn link(partner: &Reciprocal, code: &str) -> Markup {
    html! {
        p { (t!("visits-sign-in-there-with")) }
        @if partner.pages_url.is_empty() { code class="code" { "dctrl invitations accept " (code) } }
        @else { div class="acts" { a class="act" id="there" href={(partner.pages_url) "/join/" (code)} { (t!("visits-go-to", name = partner.name)) } } }
    }
}

fn sums(visit: Option<&PartnerVisit>) -> Markup {
    let balance = visit
        .and_then(|it| it.told.as_ref())
        .map_or(BALANCE_SATS, |sent_terms| sent_terms.purse_sats);
    html! {
        p class="quiet" { (t!("visits-part-of-your-tab")) }
        (form::count(&t!("visits-sats-to-take-along"), "purse_sats", balance.0))
        (form::count(&t!("visits-sats-day-at-most"), "day_sats", visit.map_or(DAY_SATS, |it| it.day_sats).0))
        div class="acts" { button class="act begin" { @if visit.is_some() { (t!("visits-change-amounts-or-add")) } @else { (t!("visits-be-guest")) } } }
    }
}
