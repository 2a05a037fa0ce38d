//! The form for personal data, which the node encrypts before the action is signed.

use axum::{body::Bytes, response::Response};
use dctrl_auth::sealed;
use dctrl_proto::v1::{MembershipReply, Refusal};
use dctrl_ui::components::form;
use maud::{Markup, html};
use serde_json::{Value, json};

use super::data_copy;
use crate::common::{
    confirm,
    current_user::CurrentUser,
    error::ErrorPage,
    json::{self, Problem},
};

/// The form field that holds the data to encrypt.
pub(crate) const PLAIN: &str = "plain";

/// `GET /me/details`
pub(crate) async fn page(user: CurrentUser) -> Result<Response, ErrorPage> {
    let reply = user.membership(&user.member.id, true).await?;
    let main = html! { h1 { "My details" } (section(&reply, "/me/details?done")) (data_copy::link(&user, &user.member.id)) };
    Ok(user.page("My details", &main))
}

fn input(name: &str, value: &str) -> Markup {
    let (label, kind) = match name {
        "number" => return form::hidden("plain.number", value),
        "name" => ("Full name", "text"),
        "mail" => ("Mail address", "email"),
        "phone" => ("Telephone", "tel"),
        "address" => ("Postal address", "text"),
        "born_on" => ("Date of birth", "date"),
        "iban" => ("IBAN from which dues are paid", "text"),
        _ => ("Notes, for the member and the club", "text"),
    };
    html! { label { (label) input name={(PLAIN) "." (name)} type=(kind) value=(value); } }
}

/// The form for personal data. It turns off live updates, because every read is audited.
pub(crate) fn section(reply: &MembershipReply, then: &str) -> Markup {
    let view = reply.view.clone().unwrap_or_default();
    let (person, details) = (
        view.person.unwrap_or_default(),
        view.details.unwrap_or_default(),
    );
    let custodians: Vec<&str> = reply.keepers.iter().map(|one| one.node.as_str()).collect();
    let (id, is_member) = (
        &person.member_id,
        view.membership.is_some_and(|one| one.standing().runs()),
    );
    html! {
        section id="details" data-still {
            h2 { "Personal data" }
            @if !view.withheld.is_empty() { p role="status" { (view.withheld) } }
            @else if custodians.is_empty() { p { "No node keeps personal data yet." } }
            @else {
                p class="quiet" {
                    "All of it is optional, and kept sealed. The club's staff can read it, and whoever runs "
                    (custodians.join(" or ")) "."
                }
                @if person.bounced { p class="fault" { "Mail to this address has come back. Check it, and save." } }
                (form::signed_then("person.set", &json!({"member_id": id, PLAIN: {}}), then, &html! {
                    @for (name, value) in details.fields() { (input(name, value)) }
                    div class="acts" { button class="act" id="save" { "Save" } }
                }))
            }
        }
        @if person.details.is_some() {
            section {
                h2 { "Mail" }
                p { "Invoices and warnings always come. News, reminders and receipts " @if person.only_essential { "do not." } @else { "do, too." } }
                (form::button(
                    "mail.choose",
                    &json!({"member_id": id, "only_essential": !person.only_essential}),
                    if person.only_essential { "Get all mail" } else { "Get only essential mail" },
                ))
            }
            }
        @if !is_member {
            (confirm::button_with_warning(
                "Erase personal data",
                "This erases the details, the name, messages and other texts, fobs and door entries, and a password. Nobody can bring them back. The id and the amounts in the books stay.",
                "person.erase",
                &json!({"member_id": id}),
            ))
        }
    }
}

/// Encrypts the form's data, and returns the payload of `person.set`.
pub(crate) async fn seal(user: &CurrentUser, body: &Value) -> Result<Value, Refusal> {
    let member_id = body["member_id"].as_str().unwrap_or_default();
    let details = json::read(body[PLAIN].to_string().as_bytes())?;
    let custodians = user.membership(&member_id.into(), false).await?.keepers;
    Ok(json!({"member_id": member_id, "details": sealed::seal(member_id, details, &custodians)?}))
}

/// `POST /me/seal`, for a browser that signs with its own key.
pub(crate) async fn seal_for_script(user: CurrentUser, body: Bytes) -> Result<Response, Problem> {
    json::answer(seal(&user, &json::read(&body)?).await)
}
