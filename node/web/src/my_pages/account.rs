//! The page with a member's language, ways to sign in and data.

use axum::response::Response;
use dctrl_auth::sealed;
use dctrl_proto::v1::{PersonSet, Refusal};
use dctrl_ui::text::{self, Language};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    common::{
        current_user::CurrentUser,
        error::{ErrorPage, invalid},
        language,
        posted_form::PostedForm,
        query::QueryParams,
    },
    forms::{self, Form},
    identity::{
        data_copy, keys,
        pairing::{self, PairingRequest},
    },
    registry::MyPage,
    signing::Plan,
};

pub(crate) const PATH: &str = "/me/account";

register! {
    member(PATH, ANY, get(page).post(submit)).help("members/sign-in").tab(50, || t!("account-account"));
    member("/me/do/language", ANY, composed(save_language));
    rare_action::<v1::MemberLeave>(50);
}

/// `GET /me/account`. With the `code` that a new device shows, it asks whether to let that in.
async fn page(user: CurrentUser, params: QueryParams) -> Result<Response, ErrorPage> {
    let (member, code, title) = (&user.member, params.text("code"), t!("account-account"));
    let request = user
        .app
        .pairings
        .find(code)
        .or_else(|| PairingRequest::from_long_code(&member.id, code));
    if let Some(request) = request.filter(|it| it.member_id == member.id) {
        let then = if params.text("here").is_empty() {
            PATH
        } else {
            "/sign-in/set-up"
        };
        return Ok(pairing::admit(&user, &request, then));
    }
    let sites = user.own_sites([].into()).await?;
    let roles = |roles: &[String]| {
        Vec::from_iter(roles.iter().map(|role| text::name_of("role", role))).join(", ")
    };
    let main = html! {
        h1 data-still { (title) }
        dl id="who" {
            dt { (t!("set-up-member-id")) } dd id="member-id" { (member.id) }
            @for row in &user.caller.sites { dt { (sites.name_of(&row.site_id)) } dd { (roles(&row.roles)) } }
        }
        div class="acts" {
            a class="act second" id="my-details" href="/me/details" { (t!("personal-data-my-details")) }
            (keys::sign_out(&user))
        }
        (language_section(&user).await?)
        (keys::devices(&user, &user.zone().await?))
        (super::sections(MyPage::Account, &user).await?)
        @if !user.is_limited() { (pairing::enter_code(!code.is_empty())) }
        div class="acts" {
            (data_copy::link(&user, &member.id))
            @if user.site().has_wallet() { a class="act third" href="/me/claim" { (t!("common-redeem-claim-code")) } }
            a class="act third" href="/me/actions" { (t!("common-more-actions")) }
        }
    };
    Ok(user.page(&title, &main))
}

/// The choice is saved with the member's details if there are any, so that emails follow it.
async fn language_section(user: &CurrentUser) -> Result<Markup, Refusal> {
    let view = user
        .membership(&user.member.id, false)
        .await?
        .view
        .unwrap_or_default();
    let is_saved = view.person.is_some_and(|it| it.details.is_some())
        && user.caller.custodians_elsewhere.is_empty()
        && !user.is_from_staff();
    let list = html! { label { (t!("account-for-these-pages-and")) (forms::select("chosen", &language::options(), Language::current().code(), false, false)) } };
    let form = Form::new::<PersonSet>(PATH, json!({}))
        .to("/me/do/language".to_owned())
        .with(&list);
    Ok(html! {
        section {
            h2 { (t!("language-language")) }
            @if is_saved { (form.inline(&t!("common-save"))) } @else { (language::links(PATH)) }
        }
    })
}

async fn save_language(user: CurrentUser, posted: PostedForm) -> Result<Plan, Refusal> {
    let (member_id, chosen) = (
        user.member.id.clone(),
        Language::find(posted.text("chosen")).unwrap_or_default(),
    );
    let reply = user.membership(&member_id, true).await?;
    let view = reply.view.unwrap_or_default();
    let mut details = view
        .details
        .ok_or_else(|| invalid(text::recorded(&view.withheld)))?;
    chosen.code().clone_into(&mut details.language);
    let details = Some(sealed::seal(&member_id, details, &reply.keepers)?);
    let plan = Plan::of(&PersonSet {
        member_id,
        details,
        changed: Vec::new(),
    })
    .saying(chosen.apply(|| t!("account-saved-your-language")));
    Ok(plan.then(format!("{PATH}?language={}", chosen.code())))
}
