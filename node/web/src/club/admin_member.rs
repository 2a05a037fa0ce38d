//! The admin page of one member.

use axum::{extract::Path, response::Response};
use dctrl_proto::{
    action::Payload,
    v1::{
        Club, DuesDecide, DuesInvoice, DuesTransfer, MemberId, Membership, MembershipSet, Standing,
    },
};
use dctrl_ui::{components::form, features::dues};
use maud::{Markup, html};
use serde_json::json;

use super::{admin_members, membership};
use crate::{
    admin::{navigation, require_admin},
    common::{confirm, current_user::CurrentUser, error::ErrorPage},
    identity::{data_copy, personal_data},
};

/// `GET /desk/members/{member}`
pub(crate) async fn page(
    user: CurrentUser,
    Path(id): Path<MemberId>,
) -> Result<Response, ErrorPage> {
    require_admin(&user)?;
    let reply = user.membership(&id, true).await?;
    let (view, club) = (
        reply.view.clone().unwrap_or_default(),
        reply.club.clone().unwrap_or_default(),
    );
    let records = user
        .records_by_id("site", [club.site_id.to_string()].into())
        .await?;
    let may = |action| user.may(action, &club.site_id, &records);
    let number = view.membership.as_ref().map_or(0, |one| one.number);
    let actions = |one: &DuesInvoice| {
        html! {
            details {
                summary { "Settle it" }
                div class="acts" {
                    @if may(DuesTransfer::ACTION) && view.payable().next().is_some_and(|first| first.id == one.id) {
                        (cash(&club, number, one))
                    }
                    @if may(DuesDecide::ACTION) {
                        (form::button("dues.decide", &json!({"invoice_id": one.id}), "Give more time"))
                        (form::button("dues.decide", &json!({"invoice_id": one.id, "waive": true}), "Waive"))
                    }
                }
            }
        }
    };
    let main = html! {
        h1 data-still { (admin_members::display_name(&view, &id)) }
        (navigation(&user, admin_members::PATH))
        @if let Some(one) = &view.membership {
            (membership::status(one))
            (membership::terms(&club, one, &reply))
            @if may(MembershipSet::ACTION) { (terms(&club, one)) (endings(one)) }
            (membership::invoices(&reply, actions))
        }
        @if may(MembershipSet::ACTION) {
            @if !view.has_key {
                p { a class="act second" id="first-key" href={"/desk/invite?role=member&days=30&site=" (club.site_id) "&member=" (id)} { "Invite them to sign in" } }
            }
            (personal_data::section(&reply, &format!("{}/{id}?done", admin_members::PATH)))
            (data_copy::link(&user, &id))
        } @else if let Some(details) = &view.details {
            dl { @for (name, value) in details.fields() { @if !value.is_empty() { dt { (name.replace('_', " ")) } dd { (value) } } } }
        }
    };
    Ok(user.page(&id, &main))
}

/// The button for a cash payment. Its id is derived from the invoice, so two people who press it on
/// the same page record only one payment.
fn cash(club: &Club, number: u32, invoice: &DuesInvoice) -> Markup {
    let count = invoice.id.rsplit('.').next().unwrap_or_default();
    let id = format!(
        "cash-{number}-{count}-{}",
        invoice.history.last().map_or(0, |last| last.height)
    );
    let body = json!({"member_id": invoice.member_id, "amount": invoice.open_amount(), "id": id});
    form::button(
        "dues.transfer",
        &body,
        &format!("{} came in cash", dues::amount(club, invoice.open_amount())),
    )
}

fn terms(club: &Club, one: &Membership) -> Markup {
    let terms = one.terms.clone().unwrap_or_default();
    let body = json!({"member_id": one.member_id, "site_id": one.site_id, "terms": {"groups": terms.groups, "by_biller": terms.by_biller}});
    let word = if one.standing().runs() {
        "Change the terms"
    } else {
        "Take them in"
    };
    html! {
        details open[one.standing() == Standing::Applied] {
            summary { (word) }
            (form::signed("membership.set", &body, &html! {
                label {
                    "Plan"
                    select name="terms.plan_id" {
                        option value="" { "None: another member pays" }
                        @for plan in &club.plans { option value=(plan.id) selected[plan.id == terms.plan_id] { (dues::plan(club, plan)) } }
                    }
                }
                label { "Or the id of the member who pays" input name="terms.payer_id" autocapitalize="none" value=(terms.payer_id); }
                (form::percent("Reduction in percent", "terms.reduction_percent", terms.reduction_percent))
                div class="acts" { button class="act" id="take-in" { (word) } }
            }))
        }
    }
}

fn endings(one: &Membership) -> Markup {
    let end = |title, warning, ban, withdraw| {
        confirm::button_with_warning(
            title,
            warning,
            "membership.end",
            &json!({"member_id": one.member_id, "ban": ban, "withdraw": withdraw}),
        )
    };
    html! {
        @if one.standing() == Standing::Applied { (end("Turn them down", "They can apply again.", false, false)) }
        @else if one.standing().runs() && !one.club_notice {
            (end("Give notice", "It ends with the period that runs, or the last that is paid.", false, false))
        } @else if one.standing().runs() {
            (end("Take the notice back", "It goes on as before.", false, true))
        }
        @if one.standing() != Standing::Banned { (end("Ban", "It ends today, and they cannot apply again.", true, false)) }
    }
}
