//! The pages between a form and its result: the second factor, and the progress of a long batch.

use axum::{
    extract::Path,
    http::{HeaderValue, header},
    response::Response,
};
use dctrl_proto::{action::Description, field, v1::Refusal};
use dctrl_ui::{
    features::{actions, names},
    table::Table,
    text,
};
use maud::{Markup, html};

use super::{Batch, CODE, PATH, find};
use crate::{
    admin::menu,
    common::{current_user::CurrentUser, error::ErrorPage, response::redirect},
    identity::sign_in,
};

/// Of how many actions the fields are listed before signing.
const LISTED_MAX: usize = 5;
/// A longer value is encrypted data or a transaction, which nobody could check by eye.
const VALUE_BYTES_MAX: usize = 200;

pub(super) fn second_factor(
    user: &CurrentUser,
    id: &str,
    batch: &Batch,
    refusal: &Refusal,
) -> Response {
    let steps = &batch.plan.steps;
    let main = html! {
        @if refusal.rule == sign_in::CODE_NEEDED { p { (text::refusal(refusal)) } }
        @for step in steps.iter().take(LISTED_MAX) {
            section {
                h2 { (actions::title(step.action)) }
                @if !step.label.is_empty() { p { (step.label) } }
                dl {
                    @for (name, value) in actions::values(&step.action.payload_to_json(&step.payload)) {
                        @if !["", "0", "false"].contains(&value.as_str()) && value.len() <= VALUE_BYTES_MAX {
                            (signed_value(step.action, &name, &value))
                        }
                    }
                }
            }
        }
        @if steps.len() > LISTED_MAX { p { (t!("pages-and-more", count = steps.len() - LISTED_MAX)) } }
        form method="post" action={(PATH) "/" (id)} {
            (sign_in::code_field(&t!("pages-code-or-recovery-code"), CODE))
            div class="acts" {
                button class="act" id="confirm" { (t!("pages-sign")) }
                a class="act third" href=(batch.back) { (t!("common-cancel")) }
            }
        }
    };
    sign_in::page(user.site(), &t!("pages-is-it-you"), Some(refusal), &main)
}

/// One value of a payload, under its field's label. A field without one has only its English name.
fn signed_value(action: &Description, name: &str, value: &str) -> Markup {
    let described = field::of(action.payload)
        .iter()
        .find(|one| one.path.replace('.', "_") == name);
    let value = match described {
        Some(one) if one.choices.contains(&value) => text::name_of("choice", value),
        _ if value == "true" => t!("blocks-yes"),
        _ => value.to_owned(),
    };
    html! {
        @if let Some(one) = described { dt { (text::label(one)) } } @else { dt lang="en" { (names::from_id(name)) } }
        dd { (value) }
    }
}

/// `GET /me/sign/{batch}`. It reloads until the batch has ended, and then lists what has failed.
pub(super) async fn progress(
    user: CurrentUser,
    Path(id): Path<String>,
) -> Result<Response, ErrorPage> {
    let batch = find(&user, &id)?;
    let (progress, steps) = (batch.progress().clone(), &batch.plan.steps);
    let (tried, total) = (progress.outcomes.len(), steps.len());
    let mut failed = Table::new(&[t!("pages-what"), t!("pages-why-it-has-failed")]);
    for (step, outcome) in steps.iter().zip(&progress.outcomes) {
        if let Err(refusal) = outcome {
            let label = Some(step.label.clone()).filter(|label| !label.is_empty());
            failed.row([
                label.unwrap_or_else(|| actions::title(step.action)),
                text::refusal(refusal),
            ]);
        }
    }
    let done = tried - failed.count();
    if progress.has_ended && failed.count() == 0 {
        return Ok(redirect(&batch.next_page()));
    }
    let title = batch
        .plan
        .progress
        .clone()
        .unwrap_or_else(|| t!("pages-only-part-was-saved"));
    let main = html! {
        h1 data-still { (title) }
        section {
            label { (t!("pages-of-done", done = done, total = total)) progress value=(tried) max=(total) {} }
            @if !progress.has_ended {
                p class="quiet" { (t!("pages-you-can-leave-this")) }
            } @else {
                p class="fault" role="alert" { (t!("pages-not-everything-could-be")) }
                div class="acts" { a class="act" href=(batch.then) { (t!("common-continue")) } }
            }
        }
        @if failed.count() > 0 { div class="table" { (failed.html()) } }
    };
    let side_bar = user.has_admin_access().then(|| menu::plain(&user));
    let mut response = user.page_without_notices(&title, side_bar.as_ref(), &main);
    if !progress.has_ended {
        response
            .headers_mut()
            .insert(header::REFRESH, HeaderValue::from_static("1"));
    }
    Ok(response)
}
