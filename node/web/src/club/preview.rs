//! The two steps of a dated change: a form that only asks, and its effect on invoices.

use dctrl_api::BillingEffect;
use dctrl_auth::fresh_request_id;
use dctrl_host::clock::now_ms;
use dctrl_proto::{
    action::{self, Description, Payload},
    v1::{Club, DuesInvoice, MemberId, Refusal},
};
use dctrl_ui::{
    components::form,
    features::{dues, membership},
    format::date,
};
use maud::{Markup, html};
use prost::Message;

use crate::{
    admin::parts,
    common::{current_user::CurrentUser, query::QueryParams},
    forms::Form,
};

/// The parameter that asks for the second step.
const CHECK: &str = "check";

/// An action that has not been signed yet.
pub(super) struct Draft(&'static Description, Vec<u8>);

impl Draft {
    pub(super) fn of<P: Payload>(payload: &P) -> Self {
        Self(P::ACTION, payload.encode_to_vec())
    }

    /// The form that signs it.
    pub(super) fn form(&self, then: &str) -> Form {
        Form::of(self.0, then, self.0.payload_to_json(&self.1)).main()
    }
}

impl CurrentUser {
    pub(super) async fn effect(
        &self,
        draft: &Draft,
        id: &MemberId,
    ) -> Result<BillingEffect, Refusal> {
        let body = action::encoded_body(
            self.site().cluster(),
            fresh_request_id(),
            now_ms() + 60_000,
            draft.0,
            draft.1.clone(),
        );
        self.site()
            .service
            .preview_billing(self.key, body.encode_to_vec(), id.clone())
            .await
    }
}

/// Whether the form of the first step has been sent.
pub(super) fn is_asked(params: &QueryParams) -> bool {
    !params.text(CHECK).is_empty()
}

/// The first step, with the reason if its values were refused.
pub(super) fn ask(refusal: Option<&Refusal>, fields: &Markup) -> Markup {
    html! {
        section {
            @if let Some(refusal) = refusal { (parts::fault(refusal)) }
            form method="get" {
                (fields) (form::hidden(CHECK, "yes"))
                div class="acts" { button class="act" { (t!("change-show-effect")) } }
            }
        }
    }
}

/// The second step, whose form confirms what `content` describes.
pub(super) fn check(
    path: &str,
    params: &QueryParams,
    content: &Markup,
    confirm: &Markup,
) -> Markup {
    html! {
        section {
            p class="quiet" { (t!("change-nothing-yet")) }
            (content) (confirm)
            p { a href={(path) "?" (params.with(&[(CHECK, "")]))} { (t!("common-back")) } }
        }
    }
}

fn outcome(club: &Club, before: &DuesInvoice, after: &DuesInvoice) -> String {
    let amount = |units| dues::amount(club, units);
    let mut all = Vec::new();
    if after.cut_on != before.cut_on && !after.covered().is_empty() {
        all.push(t!(
            "change-ends-early",
            day = date::day(&after.covered().end.plus(-1).to_string())
        ));
    }
    if after.transferred_amount < before.transferred_amount {
        all.push(t!(
            "change-payment-moves",
            amount = amount(before.transferred_amount - after.transferred_amount)
        ));
    }
    if after.open_amount() != before.open_amount() {
        all.push(t!(
            "change-open",
            now = amount(after.open_amount()),
            before = amount(before.open_amount())
        ));
    }
    if after.carried_amount > before.carried_amount {
        all.push(t!(
            "change-credited",
            amount = amount(after.carried_amount - before.carried_amount)
        ));
    }
    all.join(" ")
}

/// Lists the invoices that change, and the next ones.
pub(super) async fn invoices(
    user: &CurrentUser,
    club: &Club,
    effect: &BillingEffect,
) -> Result<Markup, Refusal> {
    let changed = effect.changed.iter().map(|(before, after)| match before {
        Some(before) => (after, outcome(club, before, after)),
        None => (after, t!("change-issued-now")),
    });
    let coming = effect
        .coming
        .iter()
        .map(|it| (it, t!("change-issued-later")));
    let rows = Vec::from_iter(changed.chain(coming).filter(|(_, what)| !what.is_empty()));
    let names = user
        .full_names(rows.iter().map(|(it, _)| it.member_id.clone()).collect())
        .await?;
    Ok(html! {
        @for line in membership::ahead(club, &effect.membership) { p { (line) } }
        h2 { (t!("change-effect")) }
        @if rows.is_empty() { p { (t!("change-no-effect")) } }
        ul class="rows" { @for (it, what) in rows {
            li {
                span class="what" {
                    (dues::period(it))
                    @if it.member_id != effect.membership.member_id { ", " (names.of(&it.member_id)) }
                    small {
                        (what)
                        @if it.rebate_amount > 0 { " " (t!("change-less", amount = dues::amount(club, it.rebate_amount))) }
                    }
                }
                b { (dues::amount(club, it.asked_amount())) }
            }
        } }
    })
}
