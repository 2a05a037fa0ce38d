//! The admin page for partner federations: contracts, open sites and amounts due.

use axum::response::Response;
use dctrl_host::clock::now_ms;
use dctrl_proto::{
    site::Permission,
    v1::{Partner, PartnerAsk, PartnerEnd, PartnerOpen, PartnerPay, PartnerSettle, Sats},
};
use dctrl_ui::features::partner;
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{Admin, parts},
    common::error::ErrorPage,
};

register! {
    member("/desk/partners", ANY, get(page)).help("operators/partners").under("/desk/federation");
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let partners = admin.records_with_sites(&["partner"]).await?.partners;
    let content = html! {
        @if partners.is_empty() {
            (parts::empty(&t!("partners-there-are-no-partners"), &html! {}))
        }
        @for it in &partners { (card(&admin, it)) }
    };
    Ok(admin.show(&t!("common-partners"), &html! {}, &content))
}

fn card(admin: &Admin, it: &Partner) -> Markup {
    let (body, is_operator) = (json!({"partner_id": it.id}), admin.is("operator"));
    let facts = partner::rows(it);
    let end = admin
        .form::<PartnerEnd>(body.clone())
        .grave(t!("partners-guests-are-shut-out"));
    let content = html! {
        div id={"partner-" (it.id)} {
            (parts::facts(&facts))
            @for need in partner::needs(it, now_ms()) { p class="fault" { (need) } }
            @for site in admin.sites(Permission::Manage) {
                @let close = it.site_ids.iter().any(|id| id == site);
                @let form = admin.form::<PartnerOpen>(json!({"partner_id": it.id, "site_id": site, "close": close}));
                (parts::row(admin.own.name_of(site), "", &form.inline(&if close { t!("partners-close-to-its-members") } else { t!("partners-open-to-its-members") })))
            }
            div class="acts" {
                @if it.due_to_them_sats > Sats::ZERO && (is_operator || admin.is("copayer")) {
                    (admin.form::<PartnerPay>(body.clone()).inline(&t!("partners-propose-payout")))
                }
                (admin.form::<PartnerAsk>(body.clone()).inline(&t!("partners-ask-for-its-figures")))
                @if is_operator { (admin.form::<PartnerSettle>(body.clone()).inline(&t!("partners-make-statement-now"))) }
                @if is_operator && it.ended_by.is_empty() { (end.fields(&["reason"], &admin.choices()).titled()) }
            }
        }
    };
    parts::card(it.name(), &html! {}, &content)
}
