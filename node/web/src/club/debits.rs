//! Collects dues by SEPA direct debit: choose the invoices, announce them, and download the file.

use axum::response::Response;
use dctrl_documents::{Issuer, debit};
use dctrl_proto::{
    calendar::Day,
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
    member("/desk/debits", ANY, get(page)).help("treasurers/direct-debit")
        .menu(Group::Money, 30, || t!("menu-direct-debit"),
            |it| it.club().is_some_and(|club| club.currency == "EUR") && it.can(Permission::Cash));
    member("/desk/do/debit", ANY, composed(start));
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
                (new_debit(&admin, &issuer, &members, &debits))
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

fn new_debit(
    admin: &Admin,
    issuer: &Issuer,
    members: &[MembershipView],
    debits: &[DirectDebit],
) -> Markup {
    let (names, today) = (Names::of_members(members), admin.today());
    let earliest = debit::earliest_day(issuer, today);
    let all = debit::collectable(issuer, members, debits, today, earliest);
    let mut table = Table::new(&[
        t!("common-member"),
        t!("common-period"),
        parts::right(&t!("common-amount")),
        t!("common-details"),
    ]);
    for it in &all {
        let (invoice, name) = (it.invoice, names.of(&it.invoice.member_id));
        let is_possible = it.obstacle.is_none();
        let notes = [
            it.warning(),
            debit::follows_return(invoice).then(|| t!("debits-last-debit-came-back")),
            (is_possible && it.lacks_email).then(|| t!("debits-they-get-no-email")),
        ];
        table.row([
            Cell::from(name).with_html(html! {
                label class="tick" { input type="checkbox" name="invoice" value=(invoice.id) checked[is_possible && !debit::follows_return(invoice)] disabled[!is_possible]; (name) }
            }),
            dues::period(invoice).into(),
            admin.money_cell(invoice.open_amount()),
            Vec::from_iter(notes.into_iter().flatten()).join(" ").into(),
        ]);
    }
    table.sort(0, false);
    let inputs = html! {
        div class="table" { (table.html()) }
        (form::day(&t!("debits-collect-on"), "collect_on", &earliest.to_string()))
        p class="quiet" { (t!("papers-debit-file-is-due")) }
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
        t!("papers-debit-upload-by"),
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
        let upload_by = Day::parse(&it.collect_on)
            .filter(|_| open == it.items.len())
            .map(|day| date::day(&debit::upload_by(day).to_string()));
        table.row([
            Cell::from(t!(
                "debits-no",
                day = date::day(&it.collect_on),
                number = it.number
            )),
            upload_by.unwrap_or_default().into(),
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
    admin.require(Permission::Cash)?;
    let ids = posted
        .all("invoice")
        .into_iter()
        .map(str::to_owned)
        .collect();
    let issuer = admin.issuer(&admin.site_id).await?;
    let members = admin.people().await?.copy_views();
    let day = posted.text("collect_on");
    let mut plan = Plan::default();
    for action in debit::start(&issuer, &members, admin.today(), day, ids).map_err(invalid)? {
        plan.add(&action);
    }
    Ok(plan)
}
