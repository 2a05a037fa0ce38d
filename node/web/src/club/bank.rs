//! Books a bank statement: upload it, decide the unclear transfers, and record the payments.

mod tables;

use std::collections::BTreeMap;

use axum::{extract::Path, response::Response};
use dctrl_import::{
    Options,
    bank::{self, Statement},
    matching::{
        Effect,
        transfers::{self, Assignment, Matcher, Review, Step},
    },
};
use dctrl_proto::{
    protocol_version::Change,
    site::Permission,
    v1::{
        BankBook, BankColumns, BankColumnsSet, BankImport, BankReply, BankUndo, DirectDebit,
        DuesStatement, Refusal,
    },
};
use dctrl_ui::{
    club_reader::ClubReader,
    features::dues,
    format::date,
    table::{Cell, Table},
};
use maud::{Markup, html};
use serde_json::json;

use super::upload;
use crate::{
    admin::{Admin, parts, people::People},
    common::{
        current_user::CurrentUser,
        error::{ErrorPage, changed_meanwhile, invalid},
        posted_form::PostedForm,
        query::QueryParams,
    },
    forms::Form,
    signing::Plan,
};

const FORMATS: &str =
    ".csv,.txt,.xml,.zip,.sta,.mt940,.940,.swi,.ofx,.qfx,.xlsx,.xls,.ods,text/csv,text/xml";

register! {
    member("/desk/bank", with_file(get(page).post(upload::receive)))
        .help("treasurers/bank-statement")
        .menu(Group::Money, 20, || t!("menu-bank"), |it| {
            it.club().is_some_and(|club| !club.currency.is_empty()) && it.can(Permission::Cash)
        });
    member("/desk/bank/{upload}", get(review));
    member("/desk/do/book", composed(book));
    member("/desk/do/undo-statement", composed(undo));
}

/// A statement, matched to the club's members.
struct Matched {
    people: std::sync::Arc<People>,
    /// What each open invoice is for, by its id.
    periods: BTreeMap<String, String>,
    statement: Statement,
    review: Review,
    debits: Vec<DirectDebit>,
    has_accounts: bool,
    protocol_version: u32,
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let club = admin.require_club()?;
    let until = date::day(&club.statement_until);
    let complete = admin.form::<DuesStatement>(
        json!({"site_id": club.site_id, "until": admin.today().plus(-1).to_string()}),
    );
    let complete = complete
        .note(t!("bank-use-this-if-you"))
        .fields(&["until"], &admin.choices());
    let state = html! {
        p { @if until.is_empty() { (t!("bank-no-statement-has-been")) } @else { (t!("bank-all-payments-up-to", until = until)) } }
        @if club.bank_account.is_empty() {
            p { (t!("bank-invoices-do-not-name")) }
        } @else {
            p class="quiet" { (t!("bank-nobody-is-locked-out")) }
        }
    };
    let upload = html! {
        p { (t!("bank-download-statement-from-your")) }
        (upload::form(&admin, &t!("bank-bank-statement"), FORMATS))
    };
    let known = admin.bank_overview(admin.site_id.clone()).await?;
    let content = html! {
        div class="columns" {
            (parts::card(&t!("bank-upload-statement"), &html! {}, &upload))
            (parts::card(&t!("bank-booked-so-far"), &html! {}, &html! { (state) div class="acts" { (complete.titled()) } }))
        }
        (imports(&admin, &known.imports))
        (remembered(&admin, &known.columns))
    };
    Ok(admin.show(&t!("menu-bank"), &html! {}, &content))
}

fn imports(admin: &Admin, all: &[BankImport]) -> Markup {
    let mut table = Table::new(&[
        t!("bank-booked-at"),
        t!("common-period"),
        parts::right(&t!("bank-transfers")),
        parts::right(&t!("report-total")),
        String::new(),
    ]);
    for it in all {
        let undo = admin
            .composed::<BankUndo>("undo-statement", json!({}))
            .hidden("import", it.import_ms);
        let undo = undo.grave(t!("bank-invoices-that-it-has"));
        table.row([
            admin.time_cell(it.import_ms),
            Cell::from(t!(
                "dues-to",
                from = date::day(&it.from_on),
                to = date::day(&it.to_on)
            )),
            it.count.to_string().into(),
            admin.money_cell(it.total),
            parts::buttons_cell(&undo.dialog(
                &t!("basket-page-undo"),
                &t!("bank-undo-these-bookings"),
                &t!("basket-page-undo"),
            )),
        ]);
    }
    html! { @if !all.is_empty() { (parts::card(&t!("bank-last-statements"), &html! {}, &parts::table_or(&table, ""))) } }
}

/// The columns that somebody has chosen, each with a button to have them guessed again.
fn remembered(admin: &Admin, all: &[BankColumns]) -> Markup {
    let rows = html! {
        @for it in all.iter().filter(|it| !it.columns.is_empty() || !it.dates.is_empty()) {
            @let headers = Vec::from_iter(it.columns.iter().map(|column| column.header.as_str()).filter(|header| !header.is_empty()));
            @let forget = admin.form::<BankColumnsSet>(json!({"site_id": admin.site_id, "columns": {"layout": it.layout}}));
            (parts::row(&headers.join(", "), "", &forget.inline(&t!("bank-forget"))))
        }
    };
    html! { @if !rows.0.is_empty() { (parts::card(&t!("bank-remembered-columns"), &html! {}, &rows)) } }
}

async fn undo(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let (reader, people): (&CurrentUser, _) = (&admin, admin.people().await?);
    let imports = admin.bank_overview(admin.site_id.clone()).await?.imports;
    let import = imports
        .into_iter()
        .find(|it| it.import_ms.to_string() == posted.text("import"));
    let mut plan = Plan::default();
    for (it, action) in transfers::undo(
        reader,
        &admin.site_id,
        &import.ok_or_else(changed_meanwhile)?,
    )
    .await?
    {
        let name = it
            .parts
            .first()
            .map_or("", |part| people.names.of(&part.member_id));
        plan.add(&action).label = format!("{name}, {}", admin.money(it.total()));
    }
    plan.progress = Some(t!("bank-undoing-bookings"));
    Ok(plan.saying(t!("bank-undid-bookings-of-this")))
}

/// How to read a file: as chosen on the review page, or else as this bank's files were read before.
async fn options(
    admin: &Admin,
    bytes: &[u8],
    params: &QueryParams,
) -> Result<(Options, BankReply), Refusal> {
    admin.require(Permission::Cash)?;
    let known = admin.bank_overview(admin.site_id.clone()).await?;
    let chosen = upload::options(admin, params, &bank::fields());
    let remembered =
        transfers::remembered_options(admin.require_club()?, bytes, &chosen, &known.columns);
    Ok((remembered.unwrap_or(chosen), known))
}

async fn matched(
    admin: &Admin,
    bytes: &[u8],
    options: &Options,
    debits: Vec<DirectDebit>,
    decisions: &[(String, String)],
) -> Result<Matched, Refusal> {
    let (club, people, reader): (_, _, &CurrentUser) =
        (admin.require_club()?, admin.people().await?, admin);
    let statement =
        bank::read(bytes, club.decimals, options).map_err(|error| upload::explain(&error))?;
    let matcher = Matcher {
        club,
        members: people.all().map(|one| one.view.clone()).collect(),
        has_accounts: admin
            .terms
            .iter()
            .any(|it| it.site_id == club.site_id && it.currency == club.currency),
        debits,
        protocol_version: admin.own_status().await?.rules,
        now_ms: dctrl_host::clock::now_ms(),
    };
    let assigned = Assignment::parse(club, decisions).map_err(invalid)?;
    let review = matcher
        .review(reader, &statement, &assigned)
        .await?
        .map_err(invalid)?;
    let Matcher {
        debits,
        has_accounts,
        protocol_version,
        ..
    } = matcher;
    let open = people.all().flat_map(|one| &one.view.open);
    Ok(Matched {
        periods: open.map(|it| (it.id.clone(), dues::period(it))).collect(),
        people,
        statement,
        review,
        debits,
        has_accounts,
        protocol_version,
    })
}

async fn review(admin: Admin, Path(id): Path<String>) -> Result<Response, ErrorPage> {
    let (file, params) = (upload::find(&admin, &id)?, &admin.params);
    let (options, known) = options(&admin, &file.bytes, params).await?;
    let read = matched(&admin, &file.bytes, &options, known.debits, &[]).await;
    let content = html! {
        @match &read {
            Err(refusal) => p class="fault" role="alert" { (dctrl_ui::text::refusal(refusal)) },
            Ok(matched) => {
                @for fault in &matched.statement.faults { p class="fault" { (t!("bank-this-row-cannot-be", fault = upload::for_pages(fault))) } }
                @if let (Err(why), true) = (&matched.review.covered, matched.statement.faults.is_empty()) {
                    p class="fault" id="incomplete" { (why) " " (t!("bank-you-can-book-its")) }
                }
                @let form = Form::new::<BankBook>("/desk/bank", json!({})).to(format!("/desk/do/book?site={}", admin.site_id));
                @let form = form.hidden("upload", &id).hidden("query", params.with(&[])).with(&tables::render(&admin, matched));
                (form.main().inline(&t!("bank-book-payments")))
            }
        }
        (upload::columns(&admin, &bank::columns(&file.bytes, &options), read.is_err(), &html! {}))
    };
    let days = || {
        read.iter()
            .flat_map(|it| &it.statement.transfers)
            .map(|transfer| transfer.booked_on.to_string())
    };
    let span = days()
        .min()
        .zip(days().max())
        .map(|(first, last)| format!(" · {} – {}", date::day(&first), date::day(&last)));
    let subtitle = html! { (t!("bank-nothing-is-booked-yet", file = file.name.clone() + &span.unwrap_or_default())) };
    Ok(admin.show_below(
        &t!("bank-check-this-statement"),
        &subtitle,
        &parts::link(&t!("common-cancel"), "/desk/bank"),
        &content,
    ))
}

async fn book(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let file = upload::find(&admin, posted.text("upload"))?;
    let (options, known) = options(
        &admin,
        &file.bytes,
        &QueryParams::parse(posted.text("query")),
    )
    .await?;
    let matched = matched(
        &admin,
        &file.bytes,
        &options,
        known.debits,
        &tables::decisions(&posted)?,
    )
    .await?;
    let (mut plan, mut count) = (Plan::default(), 0);
    for row in &matched.review.rows {
        let label = format!(
            "{}, {}",
            row.transfer.name,
            admin.money(row.transfer.amount)
        );
        match &row.step {
            Some(Step::Book(action)) => plan.add(action).label = label,
            Some(Step::Record(action)) => plan.add(action).label = label,
            None if row.outcome.effect == Effect::Cannot => {
                let why = tables::reason(&matched, &row.outcome);
                return Err(invalid(t!(
                    "bank-nothing-was-booked",
                    why = why,
                    transfer = label.trim_start_matches([',', ' '])
                )));
            }
            None => continue,
        }
        count += 1;
    }
    let club = admin.require_club()?;
    let remember = transfers::to_remember(club, &matched.statement, &options, &known.columns);
    let can_remember = Change::BankBookings.is_in(matched.protocol_version);
    if let Some(action) = remember.filter(|_| can_remember) {
        plan.add(&action);
    }
    let rest = match matched.review.complete_until() {
        Ok(day) => {
            let until = day.to_string();
            let said = t!("bank-all-payments-up-to", until = date::day(&until));
            plan.add(&DuesStatement {
                site_id: admin.site_id.clone(),
                until,
            })
            .needs_all = true;
            said
        }
        Err(_) => matched
            .review
            .covered
            .err()
            .unwrap_or_else(|| t!("bank-some-rows-are-still")),
    };
    plan.progress = Some(t!("bank-booking-payments"));
    Ok(plan.saying(format!(
        "{} {rest}",
        t!("bank-booked-payments", count = count)
    )))
}
