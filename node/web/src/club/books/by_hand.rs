//! What somebody types into the books: a line of the cash book, and a balance from the bank.

use axum::response::Response;
use dctrl_import::matching::transfers;
use dctrl_proto::{
    books::{CASH, MAIN},
    calendar::Day,
    site::Permission,
    v1::{BookLine, BooksAdd, BooksBalances, Refusal},
};
use dctrl_ui::{components::form, features::books, format::date};
use maud::{Markup, html};
use serde_json::json;

use super::{Books, RECEIPT_KINDS, add_step, decision, line::Decider, take_receipt};
use crate::{
    admin::{Admin, parts},
    common::{
        current_user::CurrentUser,
        error::{ErrorPage, invalid},
        posted_form::PostedForm,
    },
    forms::{self, Form},
    signing::Plan,
};

/// The value of the parameter `money` for a line with which money goes out.
const OUT: &str = "out";

register! {
    member("/desk/books/add", ANY, get(page));
    member("/desk/do/add-line", ANY, with_file(composed(add_line)));
    member("/desk/do/balance", ANY, composed(add_balance));
}

pub(super) fn buttons(books: &Books<'_>) -> Markup {
    let (admin, add) = (books.admin, books.path("/add"));
    let inputs = html! {
        (books.account_field(|id| id != CASH, MAIN))
        (form::day(&t!("books-at-end-of"), "day", &admin.today().plus(-1).to_string()))
        (form::amount(&t!("books-balance-in", currency = books.club.currency), "balance", ""))
    };
    let balance = admin.composed::<BooksBalances>("balance", json!({}));
    html! {
        (parts::link(&t!("books-add-expense"), &format!("{add}&money={OUT}")))
        (parts::link(&t!("books-add-income"), &add))
        (balance.note(t!("books-balance-note")).with(&inputs).titled())
    }
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    admin.require(Permission::Cash)?;
    let (books, today) = (&Books::of(&admin).await?, admin.today().to_string());
    let (decider, is_out) = (
        Decider::for_fields(books).await?,
        admin.params.text("money") == OUT,
    );
    let like = BookLine {
        account_id: CASH.to_owned(),
        amount: if is_out { -1 } else { 1 },
        ..BookLine::default()
    };
    let inputs = html! {
        (form::hidden("money", admin.params.text("money")))
        (books.account_field(|_| true, CASH))
        (form::day(&t!("bank-date"), "day", &today))
        (form::amount(&t!("my-balance-amount-in", currency = books.club.currency), "amount", ""))
        (form::text(&t!("books-what-for"), "text"))
        (form::note(&if is_out { t!("books-paid-to") } else { t!("books-received-from") }, "party"))
        (decider.fields().whole(1, &like, &t!("books-decide-later")))
        (decider.fields().members_on_demand(&admin))
    };
    let form = Form::new::<BooksAdd>(&books.path(""), json!({}))
        .to(format!("/desk/do/add-line?site={}", admin.site_id))
        .note(t!("books-add-note"))
        .with(&inputs)
        .file(&t!("books-receipt-optional"), RECEIPT_KINDS);
    let title = if is_out {
        t!("books-add-expense")
    } else {
        t!("books-add-income")
    };
    Ok(books.show(
        &title,
        &html! {},
        &html! { section { (form.main().inline(&t!("common-save"))) } },
    ))
}

fn day(posted: &PostedForm) -> Result<Day, Refusal> {
    Day::parse(posted.text("day").trim()).ok_or_else(|| invalid(t!("forms-write-day-like-2027")))
}

fn account(books: &Books<'_>, posted: &PostedForm) -> Result<String, Refusal> {
    let found = books
        .settings
        .accounts
        .iter()
        .find(|it| it.id == posted.text("account"));
    Ok(found
        .ok_or_else(|| invalid(t!("forms-fill-in", label = t!("books-account"))))?
        .id
        .clone())
}

async fn add_line(admin: Admin, mut posted: PostedForm) -> Result<Plan, Refusal> {
    admin.require(Permission::Cash)?;
    let books = &Books::of(&admin).await?;
    let sign = if posted.text("money") == OUT { -1 } else { 1 };
    let mut line = BookLine {
        // A form that is sent twice adds one line.
        id: format!("hand-{}", forms::version(&Vec::from_iter(posted.fields()))),
        account_id: account(books, &posted)?,
        booked_on: day(&posted)?.to_string(),
        amount: sign * books.amount(posted.text("amount"))?,
        party: posted.text("party").trim().to_owned(),
        text: posted.text("text").trim().to_owned(),
        ..BookLine::default()
    };
    if line.amount == 0 {
        return Err(invalid(t!("forms-fill-in", label = t!("common-amount"))));
    }
    let codes = decision::posted(&posted).map_err(|(_, why)| invalid(why))?;
    line.attachment = take_receipt(&admin, &admin.site_id, &mut posted).await?;
    let plan = Plan::of(&BooksAdd {
        site_id: admin.site_id.clone(),
        lines: vec![line.clone()],
    });
    let plan = plan.then(format!("{}&year={:.4}", books.path(""), line.booked_on));
    if codes.is_empty() {
        return Ok(plan);
    }
    let decider = Decider::of(books, &line.booked_on).await?;
    decider.plan(plan, line, &codes, true).await
}

async fn add_balance(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    admin.require(Permission::Cash)?;
    let (books, reader): (_, &CurrentUser) = (&Books::of(&admin).await?, &admin);
    let (account_id, day, typed) = (
        account(books, &posted)?,
        day(&posted)?,
        posted.text("balance").trim(),
    );
    if day > admin.today() {
        return Err(invalid(t!("books-day-has-not-come")));
    }
    let balance = match typed.strip_prefix(['-', '−']) {
        Some(overdrawn) => -books.amount(overdrawn)?,
        None => books.amount(typed)?,
    };
    let mut plan = Plan::default();
    for step in transfers::opening_balance(reader, books.club, (&account_id, day, balance)).await? {
        add_step(&mut plan, &step);
    }
    let (account, day) = (
        books::account(&books.settings, &account_id),
        date::day(&day.to_string()),
    );
    Ok(plan.saying(t!(
        "books-balance-noted",
        account = account,
        day = day,
        amount = admin.money(balance)
    )))
}
