//! The form for personal data, which the node encrypts before the action is signed.

use axum::{body::Bytes, response::Response};
use dctrl_auth::sealed;
use dctrl_proto::v1::{
    MemberFieldAccess, MemberId, MembershipReply, PersonErase, PersonSet, PersonalDetails, Refusal,
};
use dctrl_ui::{components::form, features::membership, format::date, text};
use maud::{Markup, html};
use serde::Deserialize;
use serde_json::json;

use super::data_copy;
use crate::{
    admin::parts,
    club::{leaving, own_fields},
    common::{
        current_user::CurrentUser,
        error::{ErrorPage, changed_meanwhile},
        json::{self, Problem},
        posted_form::PostedForm,
    },
    forms::{self, Choices, Form},
    signing::Plan,
};

const PATH: &str = "/me/details";

register! {
    public("/me/seal", ANY, post(seal_for_program));
    member(PATH, ANY, get(page).post(submit)).help("members/your-data").under("/me/account");
    member("/me/do/details", ANY, composed(save));
}

/// `GET /me/details`. It has no live updates, because every read is audited.
async fn page(user: CurrentUser) -> Result<Response, ErrorPage> {
    let (reply, title) = (
        user.membership(&user.member.id, true).await?,
        t!("personal-data-my-details"),
    );
    let main = html! {
        h1 data-still { (title) }
        (sections(&user, &reply))
        div class="acts" { (data_copy::link(&user, &user.member.id)) }
    };
    Ok(user.page(&title, &main))
}

/// The form with a member's present details. It leads to the page `then`.
pub(crate) fn form(reply: &MembershipReply, then: &str) -> Form {
    let view = reply.view.clone().unwrap_or_default();
    let person = view.person.unwrap_or_default();
    // The club gives the number and keeps the signed mandate, and the vault takes no member's word for them.
    let paths = [
        "name",
        "mail",
        "phone",
        "address",
        "born_on",
        "iban",
        "notes",
        "number",
        "mandate_",
        "account_holder",
    ];
    let paths = &paths[..paths.len() - if then == PATH { 3 } else { 0 }];
    let details = view.details.clone().unwrap_or_default();
    let guardian = guardian_inputs(&json!(details));
    let own = html! { @for field in reply.club.iter().flat_map(|club| &club.fields) {
        @let value = details.value(&field.id);
        @if then != PATH || field.access() == MemberFieldAccess::Change { (own_fields::input(field, value, false)) }
        @else if !value.is_empty() { (parts::facts(&[(field.label.clone(), membership::value(field, value))])) }
    } };
    let inputs = forms::inputs(
        "PersonalDetails",
        paths,
        &json!(view.details),
        &Choices::default(),
    );
    let form = Form::new::<PersonSet>(then, json!({})).to("/me/do/details".to_owned());
    form.hidden("member", &person.member_id)
        .hidden("seen", person.version)
        .with(&inputs)
        .with(&own)
        .with(&guardian)
}

/// The inputs for a guardian, which are folded away unless there is one.
pub(crate) fn guardian_inputs(present: &serde_json::Value) -> Markup {
    html! {
        details open[present["guardian_name"].as_str().is_some_and(|it| !it.is_empty())] {
            summary { (t!("guardian-under-18")) }
            (forms::inputs("PersonalDetails", &["guardian_"], present, &Choices::default()))
        }
    }
}

/// A member's details, only for reading.
pub(crate) fn facts(reply: &MembershipReply) -> Markup {
    let all = reply
        .view
        .clone()
        .and_then(|it| it.details)
        .unwrap_or_default();
    let details = json!(all);
    let facts = dctrl_proto::field::of("PersonalDetails")
        .iter()
        .map(|field| {
            let value = details[field.path].as_str().unwrap_or_default();
            let day = Some(date::day(value)).filter(|day| !day.is_empty());
            (text::label(field), day.unwrap_or_else(|| value.to_owned()))
        });
    let own = reply
        .club
        .iter()
        .flat_map(|club| &club.fields)
        .map(|it| (it.label.clone(), membership::value(it, all.value(&it.id))));
    parts::facts(&Vec::from_iter(facts.chain(own)))
}

fn sections(user: &CurrentUser, reply: &MembershipReply) -> Markup {
    let view = reply.view.clone().unwrap_or_default();
    let person = view.person.clone().unwrap_or_default();
    let custodians: Vec<&str> = reply.keepers.iter().map(|one| one.node.as_str()).collect();
    let (id, is_member) = (
        &person.member_id,
        view.membership.iter().any(|one| one.standing().runs()),
    );
    let choose = json!({"member_id": id, "only_essential": !person.only_essential});
    let erase = Form::new::<PersonErase>("/me", json!({"member_id": id}));
    let erase = erase.grave(t!("personal-data-this-erases-your-details"));
    html! {
        section id="details" {
            h2 { (t!("personal-data-personal-data")) }
            @if !view.withheld.is_empty() {
                p role="status" { (text::recorded(&view.withheld)) }
            } @else if custodians.is_empty() {
                p { (t!("personal-data-no-node-keeps-personal")) }
            } @else if user.is_from_staff() && person.has_mail() {
                (facts(reply))
                p { (t!("personal-data-not-on-this-device")) }
            } @else {
                p class="quiet" { (t!("personal-data-all-of-it-is", nodes = custodians.join(", "))) }
                @if person.bounced { p class="fault" { (t!("common-email-to-this-address-has")) } }
                @if view.is_mail_unconfirmed { p class="fault" { (t!("personal-data-check-your-address")) } }
                (form(reply, PATH).main().inline(&t!("common-save")))
            }
        }
        @if person.details.is_some() {
            section {
                h2 { (t!("menu-email")) }
                @if person.only_essential {
                    p { (t!("personal-data-you-get-invoices-and")) }
                    (form::button("mail.choose", &choose, &t!("personal-data-get-all-email")))
                } @else {
                    p { (t!("personal-data-you-get-invoices-and-warnings")) }
                    (form::button("mail.choose", &choose, &t!("personal-data-get-only-essential-email")))
                }
            }
        }
        @if !is_member && user.everyday_key.is_none() { div class="acts" { (erase.titled()) } }
        @else if let Some(one) = view.membership.as_ref().filter(|_| !user.is_from_staff()) { (leaving::erasure(one, PATH)) }
    }
}

async fn save(user: CurrentUser, posted: PostedForm) -> Result<Plan, Refusal> {
    let member_id = posted.text("member").into();
    let reply = user.membership(&member_id, true).await?;
    let view = reply.view.unwrap_or_default();
    if view.person.unwrap_or_default().version.to_string() != posted.text("seen") {
        return Err(changed_meanwhile());
    }
    let before = view.details.unwrap_or_default();
    let mut details = forms::read("PersonalDetails", &posted, &before)?;
    own_fields::read(
        &reply.club.unwrap_or_default().fields,
        &posted,
        &mut details,
    )?;
    details.check_change(&before, dctrl_host::clock::now_ms())?;
    let details = details.replacing(&before, dctrl_host::clock::now_ms());
    let changed = details.changed_from(&before);
    let details = Some(sealed::seal(&member_id, details, &reply.keepers)?);
    Ok(Plan::of(&PersonSet {
        member_id,
        details,
        changed,
    }))
}

#[derive(Deserialize)]
struct Unsealed {
    member_id: MemberId,
    plain: PersonalDetails,
}

/// `POST /me/seal` encrypts details for a program that signs `person.set` itself.
async fn seal_for_program(user: CurrentUser, body: Bytes) -> Result<Response, Problem> {
    let Unsealed {
        member_id,
        mut plain,
    } = json::read(&body)?;
    let reply = user
        .membership(&member_id, member_id == user.member.id)
        .await?;
    let before = reply.view.and_then(|it| it.details).unwrap_or_default();
    // Whoever may not read another member's details is taken to write them for the first time.
    let present = user.membership(&member_id, true).await.ok();
    let present = present.and_then(|it| it.view?.details).unwrap_or_default();
    plain.check_change(&present, dctrl_host::clock::now_ms())?;
    plain.remember_address(&before, dctrl_host::clock::now_ms());
    (plain.club_key, plain.mail_salt) = (before.club_key, before.mail_salt);
    let details = sealed::seal(&member_id, plain, &reply.keepers)?;
    json::answer(Ok(json!({"member_id": member_id, "details": details})))
}
