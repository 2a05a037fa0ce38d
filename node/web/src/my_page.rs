//! A member's own page, which collects their balance, dues, purchases and devices.

use axum::{extract::RawQuery, response::Response};
use dctrl_proto::v1::{Member, MemberStatus};
use maud::{Markup, html};

use crate::{
    club::{fobs, my_dues},
    common::{current_user::Holder, error::Fault, query::field},
    community::{self, contracts},
    federation::visits,
    identity::{keys, recovery, session},
    money::tab,
    vending::purchases,
};

/// `GET /me`
pub(crate) async fn page(holder: Holder, RawQuery(query): RawQuery) -> Result<Response, Fault> {
    let (member, knocks, query) = (
        &holder.member,
        &holder.shared.knocks,
        query.unwrap_or_default(),
    );
    knocks.forget(&holder.key);
    let code = field(query.as_bytes(), "code");
    let knock = code.as_ref().and_then(|code| knocks.find(code));
    if let Some(knock) = knock.filter(|knock| knock.member_id == member.id) {
        let then = field(query.as_bytes(), "here").map_or("/me", |_| "/sign-in/set-up");
        return Ok(holder.page("One more key", &keys::admit(&holder, &knock, then)));
    }
    let guest = visits::of_guest(&holder).await?;
    let main = html! {
        h1 { @if member.name.is_empty() { (member.id) } @else { (member.name) } }
        p class="quiet" id="who" {
            (member.id)
            @for row in &holder.caller.sites { " · " (row.roles.join(", ")) " at " (row.site_id) }
        }
                @if let Some(words) = &guest { (words) } @else { (community::navigation("")) }
        (standing(member))
        @if holder.has_desk() { div class="acts" { a class="act second" href="/desk" { "The desk" } } }
        @for open in recovery::recoveries(&holder, &member.id).await? { (recovery::objection(&open)) }
        (contracts::to_sign(&holder).await?)
        (my_dues::summary(&holder).await?)
                (tab::tab(&holder, guest.is_some()).await?)
        @if guest.is_none() { (visits::summary(&holder).await?) }
        (fobs::summary(&holder).await?)
        (purchases::bought(&holder, member).await?)
        (keys::devices(&holder))
        (keys::password(&holder).await)
        @if !holder.is_limited() { (keys::ask_code(code.is_some())) }
        (session::sign_out_button(&holder))
    };
    Ok(holder.page("My page", &main))
}

fn standing(member: &Member) -> Markup {
    let word = match member.status() {
        MemberStatus::Active => return html! {},
        MemberStatus::Suspended => "Your membership is suspended. What is on your tab stays yours.",
        _ => "You have left. What is on your tab stays yours.",
    };
    html! { p class="fault" role="status" { (word) " Ask an operator." } }
}
