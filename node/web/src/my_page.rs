//! A member's own page, which collects their balance, dues, purchases and devices.

use axum::{extract::RawQuery, response::Response};
use dctrl_proto::v1::{Member, MemberStatus};
use maud::{Markup, html};

use crate::identity::{data_copy, offers};
use crate::{
    club::{fobs, my_dues},
    common::{current_user::CurrentUser, error::ErrorPage, query::field},
    community::{self, contracts},
    federation::visits,
    identity::{keys, pairing::PairingRequest, recovery, session},
    money::{my_balance, tab},
    vending::purchases,
};

/// `GET /me`
pub(crate) async fn page(
    user: CurrentUser,
    RawQuery(query): RawQuery,
) -> Result<Response, ErrorPage> {
    let (member, pairings, query) = (&user.member, &user.app.pairings, query.unwrap_or_default());
    pairings.forget(&user.key);
    let code = field(query.as_bytes(), "code");
    let pairing = code.as_ref().and_then(|code| {
        pairings
            .find(code)
            .or_else(|| PairingRequest::from_long_code(&member.id, code))
    });
    if let Some(pairing) = pairing.filter(|pairing| pairing.member_id == member.id) {
        let then = field(query.as_bytes(), "here").map_or("/me", |_| "/sign-in/set-up");
        return Ok(user.page("One more key", &keys::admit(&user, &pairing, then)));
    }
    let guest = visits::of_guest(&user).await?;
    let main = html! {
        h1 { (user.name()) }
        p class="quiet" id="who" {
            (member.id)
            @for row in &user.caller.sites { " · " (row.roles.join(", ")) " at " (row.site_id) }
        }
        @if let Some(notice) = &guest { (notice) } @else { (community::navigation("")) }
        (status_notice(member))
        @if user.has_admin_access() { div class="acts" { a class="act second" href="/desk" { (t!("menu-admin-pages")) } } }
        @for open in recovery::recoveries(&user, &member.id).await? { (recovery::objection(&open)) }
        (offers::to_answer(&user).await?)
        (contracts::to_sign(&user).await?)
        (my_dues::summary(&user).await?)
        (my_balance::summary(&user).await?)
        @if user.site().has_wallet() { (tab::section(&user, guest.is_some()).await?) }
        @if guest.is_none() { (visits::summary(&user).await?) }
        (fobs::summary(&user).await?)
        (purchases::section(&user, member).await?)
        (keys::devices(&user))
        (keys::password(&user).await)
        @if !user.is_limited() { (keys::ask_code(code.is_some())) }
        div class="acts" {
            (data_copy::link(&user, &member.id))
            @if user.site().has_wallet() { a class="act third" href="/me/claim" { (t!("common-redeem-claim-code")) } }
            a class="act third" href="/me/actions" { (t!("common-more-actions")) }
        }
        (session::sign_out_button(&user))
    };
    Ok(user.page("My page", &main))
}

fn status_notice(member: &Member) -> Markup {
    let word = match member.status() {
        MemberStatus::Active => return html! {},
        MemberStatus::Suspended => "Your membership is suspended. Your balance stays yours.",
        _ => "You have left. Your balance stays yours.",
    };
    html! { p class="fault" role="status" { (word) " Ask an operator." } }
}
