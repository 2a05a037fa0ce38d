//! Books a bank statement: upload it, decide the unclear transfers, and record the payments.

mod tables;

use axum::{extract::Path, response::Response};
use dctrl_import::{
    Options,
    bank::{self, Statement},
    matching::{
        Effect,
        transfers::{self, Assignment, Books, Matcher, Review, Step, Undone},
    },
};
use dctrl_proto::{
    books::CASH,
    site::Permission,
    v1::{
        BankBook, BankColumns, BankColumnsSet, BankImport, BankReply, BankUndo, BooksList,
        DirectDebit, DuesStatement, Refusal,
    },
};
use dctrl_ui::{
    club_reader::ClubReader,
    features::books,
    format::date,
    table::{Cell, Table},
};
use maud::{Markup, html};
use serde_json::json;

use super::{
    books::{
        add_step,
        decision::{self, Fields},
    },
    upload,
};
use crate::{
    admin::{Admin, parts, people::People},
    common::{
        current_user::CurrentUser,
        error::{ErrorPage, changed_meanwhile, invalid},
        posted_form::PostedForm,
        query::QueryParams,
    },
    forms::{self, Form},
    signing::Plan,
};

const FORMATS: &str =
    ".csv,.txt,.xml,.zip,.sta,.mt940,.940,.swi,.ofx,.qfx,.xlsx,.xls,.ods,text/csv,text/xml";
/// The parameter with the account that somebody has chosen for a statement.
const ACCOUNT: &str = "account";

register! {
    member("/desk/bank", ANY, with_file(get(page).post(upload::receive)))
        .help("treasurers/bank-statement")
        .menu(Group::Money, 20, || t!("menu-bank"), |it| {
            it.club().is_some_and(|club| !club.currency.is_empty()) && it.can(Permission::Cash)
        });
    member("/desk/bank/{upload}", ANY, get(review));
    member("/desk/do/book", ANY, composed(book));
    member("/desk/do/undo-statement", ANY, composed(undo));
}

/// A statement, matched to the club's members and to its books.
struct Matched<'a> {
    people: std::sync::Arc<People>,
    matcher: Matcher<'a>,
    books: Books,
    statement: Statement,
    review: Review,
}

impl Matched<'_> {
    fn fields(&self) -> Fields<'_> {
        Fields {
            matcher: &self.matcher,
            books: &self.books,
            people: &self.people,
        }
    }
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
    let club = admin.require_club()?;
    let (all, last) = transfers::undo(reader, club, &import.ok_or_else(changed_meanwhile)?).await?;
    let closed = admin
        .books(&admin.site_id, BooksList::Unspecified)
        .await?
        .closed_year;
    let is_closed = |it: &Undone| {
        matches!(it.step, Step::Remove(_)) && it.booked_on < format!("{:04}", closed + 1)
    };
    if all.iter().any(is_closed) {
        return Err(invalid(t!("bank-statement-is-closed")));
    }
    let mut plan = Plan::default();
    for it in &all {
        let name = it
            .member_ids
            .first()
            .map(|id| people.names.of(id).to_owned());
        let name = name.unwrap_or_else(|| date::day(&it.booked_on));
        add_step(&mut plan, &it.step).label = format!("{name}, {}", admin.money(it.amount));
    }
    for step in &last {
        add_step(&mut plan, step).needs_all = true;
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

/// Names a transfer for somebody who sees no line numbers.
fn label(admin: &Admin, it: &bank::Transfer) -> String {
    let name = if it.name.is_empty() {
        &it.text
    } else {
        &it.name
    };
    format!("{name:.60}, {}", admin.money(it.amount))
        .trim_start_matches([',', ' '])
        .to_owned()
}

/// `posted` is the form with people's decisions.
async fn matched<'a>(
    admin: &'a Admin,
    (bytes, options, account): (&[u8], &Options, &str),
    debits: Vec<DirectDebit>,
    posted: Option<&PostedForm>,
) -> Result<Matched<'a>, Refusal> {
    let (matcher, reader): (_, &CurrentUser) = (admin.matcher(debits).await?, admin);
    let statement = bank::read(bytes, matcher.club.decimals, options)
        .map_err(|error| upload::explain(&error))?;
    let refusal = |(line, why): (usize, String)| match statement
        .transfers
        .iter()
        .find(|it| it.line == line)
    {
        Some(it) => invalid(t!(
            "bank-nothing-was-booked",
            why = why.trim_end_matches('.'),
            transfer = label(admin, it)
        )),
        None => invalid(why),
    };
    let books = Books::for_statement(reader, &admin.site_id, &statement).await?;
    let codes = posted.map(decision::posted).transpose().map_err(refusal)?;
    let assigned = Assignment::parse(matcher.club, &books.settings, &codes.unwrap_or_default())
        .map_err(refusal)?;
    let review = matcher
        .import(reader, &books, (&statement, account), &assigned)
        .await?;
    Ok(Matched {
        review: review.map_err(refusal)?,
        people: admin.people().await?,
        matcher,
        books,
        statement,
    })
}

/// Says which account the statement goes to, with a form to choose another.
fn account(admin: &Admin, Matched { books, review, .. }: &Matched<'_>) -> Markup {
    let banks = books.settings.accounts.iter().filter(|it| it.id != CASH);
    let mut options = vec![(String::new(), t!("upload-as-file-shows"))];
    options.extend(banks.map(|it| (it.id.clone(), books::account(&books.settings, &it.id))));
    html! {
        @if !review.accounts.is_empty() {
            details open[!review.differences.is_empty()] {
                summary { (t!("bank-goes-to-account", account = review.accounts.join(", "))) }
                p { (t!("bank-may-be-other-account")) }
                form method="get" action=(admin.path) {
                    @for (name, value) in admin.params.pairs().filter(|(name, _)| *name != ACCOUNT) { (dctrl_ui::components::form::hidden(name, value)) }
                    label { (t!("books-account")) (forms::select(ACCOUNT, &options, admin.params.text(ACCOUNT), false, false)) }
                    div class="acts" {
                        button class="act second" { (t!("bank-use-this-account")) }
                        (parts::link(&t!("books-add-account"), &format!("/desk/books/settings?site={}", admin.site_id)))
                    }
                }
            }
        }
    }
}

async fn review(admin: Admin, Path(id): Path<String>) -> Result<Response, ErrorPage> {
    let (file, params) = (upload::find(&admin, &id)?, &admin.params);
    let (options, known) = options(&admin, &file.bytes, params).await?;
    let read = matched(
        &admin,
        (&file.bytes, &options, params.text(ACCOUNT)),
        known.debits,
        None,
    )
    .await;
    // If no row can be taken as it was read, the columns are the first thing to settle.
    let (has_rows, is_sure) = read.as_ref().map_or((false, false), |it| {
        let Statement {
            transfers, faults, ..
        } = &it.statement;
        let is_quiet = transfers.is_empty() && faults.is_empty();
        (
            is_quiet || !transfers.is_empty(),
            is_quiet || transfers.iter().any(|it| it.doubt.is_none()),
        )
    });
    let chosen = dctrl_ui::components::form::hidden(ACCOUNT, params.text(ACCOUNT));
    let columns = upload::columns(
        &admin,
        &bank::columns(&file.bytes, &options),
        !is_sure,
        &chosen,
    );
    let content = html! {
        @match &read {
            Err(refusal) => p class="fault" role="alert" { (dctrl_ui::text::refusal(refusal)) },
            Ok(matched) => {
                @for fault in &matched.statement.faults { p class="fault" { (t!("bank-this-row-cannot-be", fault = upload::for_pages(fault))) } }
                @for difference in matched.review.differences.iter().take(5) { p class="fault" { (difference) } }
                @if let (Err(why), true) = (&matched.review.covered, matched.statement.faults.is_empty()) {
                    p class="fault" id="incomplete" { (why) " " (t!("bank-you-can-book-its")) }
                }
                @if matched.review.differences.is_empty() && !matched.statement.balances.is_empty() {
                    p id="agrees" { (parts::tag(parts::Tone::Good, &t!("bank-balances-agree"))) }
                }
            }
        }
        @if !is_sure { (columns) }
        @if let (Ok(matched), true) = (&read, has_rows) {
            (account(&admin, matched))
            @let form = Form::new::<BankBook>("/desk/bank", json!({})).to(format!("/desk/do/book?site={}", admin.site_id));
            @let form = form.hidden("upload", &id).hidden("query", params.with(&[])).with(&tables::render(matched));
            (form.main().inline(&t!("bank-book-payments")))
        }
        @if is_sure { (columns) }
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
    let (file, params) = (
        upload::find(&admin, posted.text("upload"))?,
        QueryParams::parse(posted.text("query")),
    );
    let (options, known) = options(&admin, &file.bytes, &params).await?;
    let read = (&file.bytes[..], &options, params.text(ACCOUNT));
    let matched = matched(&admin, read, known.debits, Some(&posted)).await?;
    let (mut plan, review) = (Plan::default(), &matched.review);
    for step in &review.first {
        add_step(&mut plan, step).label = t!("bank-lines-of-statement");
    }
    for row in &review.rows {
        let label = label(&admin, &row.transfer);
        if row.outcome.effect == Effect::Cannot {
            let why = matched.fields().reason(row);
            return Err(invalid(t!(
                "bank-nothing-was-booked",
                why = why.trim_end_matches('.'),
                transfer = label
            )));
        }
        if let Some(step) = &row.step {
            add_step(&mut plan, step).label = label;
        }
    }
    for step in &review.last {
        add_step(&mut plan, step).label = t!("bank-balances-of-statement");
    }
    let remember = transfers::to_remember(
        matched.matcher.club,
        &matched.statement,
        &options,
        &known.columns,
    );
    if let Some(action) = remember {
        plan.add(&action);
    }
    Ok(finished(&admin, review, plan))
}

/// Marks the payments as complete if they are, and says what the booking has done.
fn finished(admin: &Admin, review: &Review, mut plan: Plan) -> Plan {
    let count = |effects: &[Effect]| {
        review
            .rows
            .iter()
            .filter(|row| effects.contains(&row.outcome.effect))
            .count()
    };
    let mut said = vec![t!(
        "bank-booked-payments",
        count = count(&[Effect::Pay, Effect::Add])
    )];
    let open = review
        .rows
        .iter()
        .flat_map(|row| &row.line)
        .filter(|it| it.is_open())
        .count();
    said.extend((open > 0).then(|| t!("bank-open-questions-remain", count = open)));
    match (review.complete_until(), &review.covered) {
        (Ok(day), _) => {
            let (site_id, until) = (admin.site_id.clone(), day.to_string());
            said.push(t!("bank-all-payments-up-to", until = date::day(&until)));
            plan.add(&DuesStatement { site_id, until }).needs_all = true;
        }
        (_, Err(why)) => said.push(why.clone()),
        _ => said.extend((open == 0).then(|| t!("bank-some-rows-are-still"))),
    }
    if open > 0 {
        plan.then = Some(format!("/desk/books?site={}", admin.site_id));
    }
    plan.progress = Some(t!("bank-booking-payments"));
    plan.saying(said.join(" "))
}
