//! Collects dues by SEPA direct debit: choose the invoices, announce them, and download the file.

use axum::response::Response;
use dctrl_documents::{Issuer, debit};
use dctrl_proto::{
    site::Permission,
    v1::{DebitCancel, DebitStart, DirectDebit, MembershipView, Refusal},
};
use dctrl_ui::{
    club_reader::ClubReader,
    components::form,
    features::{dues, names::Names},
    format::date,
    table::{Cell, Table},
};
use maud::{Markup, html};
use serde_json::json;

use super::papers;
use crate::{
    admin::{
        Admin,
        parts::{self, Tone},
    },
    common::{
        error::{ErrorPage, invalid, not_found},
        posted_form::PostedForm,
        response::download,
    },
    signing::Plan,
};

register! {
    member("/desk/debits", get(page)).help("treasurers/direct-debit")
        .menu(Group::Money, 30, || t!("menu-direct-debit"),
            |it| it.club().is_some_and(|club| club.currency == "EUR") && it.can(Permission::Cash));
    member("/desk/do/debit", composed(start));
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    admin.require(Permission::Cash)?;
    let issuer = admin.issuer(&admin.require_club()?.site_id).await?;
    let debits = admin.bank_overview(admin.site_id.clone()).await?.debits;
    let members = match debits.is_empty() && !issuer.club.can_debit(&issuer.invoicing) {
        true => Vec::new(),
        false => admin.people().await?.copy_views(),
    };
    if let Ok(number) = admin.params.text("file").parse::<u32>() {
        let debit = debits
            .iter()
            .find(|it| it.number == number)
            .ok_or_else(|| not_found(t!("debits-there-is-no-such")))?;
        let xml = debit::file(&issuer, debit, &members)
            .map_err(|why| ErrorPage::before_payment(invalid(why), "/desk/debits"))?;
        return Ok(download(&debit::file_name(debit), "application/xml", xml));
    }
    let content = html! {
        div class="stack" {
            @if !debits.is_empty() { (started(&admin, &debits, &members)) }
            @if issuer.club.can_debit(&issuer.invoicing) {
                (new_debit(&admin, &issuer, &members))
            } @else {
                section {
                    p { (t!("debits-to-collect-dues-by")) }
                    ul {
                        li { (t!("debits-dues-in-euros-and")) }
                        li { (t!("debits-its-creditor-id-under")) }
                        li { (t!("debits-signed-mandate-of-each")) }
                    }
                }
            }
        }
    };
    Ok(admin.show(
        &t!("menu-direct-debit"),
        &papers::details_form(&admin).await?,
        &content,
    ))
}

fn new_debit(admin: &Admin, issuer: &Issuer, members: &[MembershipView]) -> Markup {
    let (names, all) = (
        Names::of_members(members),
        debit::collectable(members, admin.today()),
    );
    let mut table = Table::new(&[
        t!("common-member"),
        t!("common-period"),
        parts::right(&t!("common-amount")),
        t!("common-details"),
    ]);
    for it in &all {
        let (invoice, name) = (it.invoice, names.of(&it.invoice.member_id));
        let notes = [
            debit::follows_return(invoice).then(|| t!("debits-last-debit-came-back")),
            it.lacks_email.then(|| t!("debits-they-get-no-email")),
        ];
        table.row([
            Cell::from(name).with_html(html! {
                label class="tick" { input type="checkbox" name="invoice" value=(invoice.id) checked[!debit::follows_return(invoice)]; (name) }
            }),
            dues::period(invoice).into(),
            admin.money_cell(invoice.open_amount()),
            Vec::from_iter(notes.into_iter().flatten()).join(" ").into(),
        ]);
    }
    table.sort(0, false);
    let inputs = html! {
        div class="table" { (table.html()) }
        (form::day(&t!("debits-collect-on"), "collect_on", &debit::earliest_day(issuer, admin.today()).to_string()))
    };
    let form = admin
        .composed::<DebitStart>("debit", json!({}))
        .note(t!("debits-each-member-gets-email"));
    let content = html! {
        @if all.is_empty() {
            p class="quiet" { (t!("debits-no-member-with-mandate")) }
        } @else {
            (form.with(&inputs).main().inline(&t!("debits-announce-direct-debit")))
        }
    };
    parts::card(&t!("debits-invoices-to-collect"), &html! {}, &content)
}

fn started(admin: &Admin, debits: &[DirectDebit], members: &[MembershipView]) -> Markup {
    let mut table = Table::new(&[
        t!("debits-collect-on"),
        parts::right(&t!("money-invoices")),
        parts::right(&t!("report-total")),
        t!("common-status"),
        String::new(),
    ]);
    for it in debits {
        let open = members
            .iter()
            .flat_map(|view| &view.open)
            .filter(|one| one.debit_number == it.number)
            .count();
        let status = match open {
            _ if it.is_cancelled => (Tone::Plain, t!("debits-cancelled")),
            0 => (Tone::Good, t!("debits-booked")),
            count => (
                Tone::Warning,
                t!("debits-payments-not-booked-yet", count = count),
            ),
        };
        let cancel =
            admin.form::<DebitCancel>(json!({"site_id": admin.site_id, "number": it.number}));
        let cancel = cancel.grave(t!("debits-do-this-only-if"));
        let buttons = html! {
            @if open == it.items.len() { a class="act" href=(admin.link(&[("file", &it.number.to_string())])) download { (t!("debits-download-file")) } }
            @if open > 0 { (cancel.dialog(&t!("debits-call-off"), &t!("debits-call-off-this-direct"), &t!("debits-call-off"))) }
        };
        table.row([
            Cell::from(t!(
                "debits-no",
                day = date::day(&it.collect_on),
                number = it.number
            )),
            it.items.len().to_string().into(),
            admin.money_cell(it.total()),
            parts::tag_cell(status),
            parts::buttons_cell(&buttons),
        ]);
    }
    let content = html! { (parts::table_or(&table, "")) p class="quiet" { (t!("debits-money-counts-when-you")) } };
    parts::card(&t!("debits-announced"), &html! {}, &content)
}

async fn start(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let ids = posted
        .all("invoice")
        .into_iter()
        .map(str::to_owned)
        .collect();
    let mut plan = Plan::default();
    for action in debit::start(
        &admin.issuer(&admin.site_id).await?,
        posted.text("collect_on"),
        ids,
    ) {
        plan.add(&action);
    }
    Ok(plan)
}
