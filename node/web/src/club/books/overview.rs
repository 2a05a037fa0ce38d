//! The main page of the books: the accounts, the open questions, and a year's lines.

use axum::response::Response;
use dctrl_proto::{
    account::books as journal,
    books::{CASH, STRIPE, asset},
    v1::{BookDay, BookLine, BooksBalances, BooksList, Refusal},
};
use dctrl_ui::{
    club_reader::ClubReader,
    features::books::{self, Difference},
    format::date,
    table::{Cell, Table},
};
use maud::{Markup, html};
use serde_json::json;

use super::{Books, by_hand, line::Decider, tag_if};
use crate::{
    admin::{
        Admin,
        listing::Listing,
        parts::{self, Tone},
    },
    common::error::ErrorPage,
};

/// How many open questions are shown at once.
const QUESTIONS_MAX: usize = 25;
/// How many differences from the bank are spelled out.
const DIFFERENCES_MAX: usize = 5;

register! {
    member("/desk/books", ANY, get(page)).help("treasurers/books")
        .menu(Group::Money, 25, || t!("menu-books"), |it| {
            it.club().is_some_and(|club| !club.currency.is_empty()) && it.can(Permission::Read)
        });
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let books = &Books::of(&admin).await?;
    let listing = lines(books).await?;
    if let Some(file) = listing.export("books") {
        return Ok(file);
    }
    let days = admin.books(&admin.site_id, BooksList::Days).await?.days;
    let differences = books::differences(&days);
    let buttons = html! { @if books.may_edit() { (by_hand::buttons(books)) } };
    let content = html! {
        (accounts(books, &days, &differences))
        @for it in differences.iter().take(DIFFERENCES_MAX) { (difference(books, it)) }
        (questions(books).await?)
        div class="stack" {
            (listing.bar(&books.years(), &t!("books-search")))
            @if listing.is_empty() && admin.params.text("find").is_empty() {
                (parts::empty(&t!("books-no-lines", year = books.year()), &html! {
                    @if books.may_edit() { (parts::link(&t!("bank-upload-statement"), &format!("/desk/bank?site={}", admin.site_id))) }
                }))
            } @else {
                (listing.render())
            }
        }
        (crate::club::papers::year_card(&admin))
    };
    Ok(books.show(&t!("menu-books"), &buttons, &content))
}

/// The year's lines. Only a search, another order or an export reads them all.
async fn lines<'a>(books: &Books<'a>) -> Result<Listing<'a>, Refusal> {
    const NEWEST_FIRST: (usize, bool) = (0, true);
    let (admin, year) = (books.admin, books.year());
    if !Listing::is_plain(admin) {
        let all = books.lines_of(year).await?;
        return Ok(Listing::new(admin, table(books, &all), NEWEST_FIRST));
    }
    let (asked, shown) = ((books.club.site_id.clone(), year), Listing::shown(admin));
    let (total, lines) = (admin.call(asked, |api, it| api.newest_book_lines(it, shown))).await?;
    Ok(Listing::plain(
        admin,
        table(books, &lines),
        total,
        NEWEST_FIRST,
    ))
}

fn table(books: &Books<'_>, lines: &[BookLine]) -> Table {
    let mut table = Table::new(&[
        t!("bank-date"),
        t!("books-party-and-text"),
        t!("books-account"),
        t!("books-booked-as-heading"),
        parts::right(&t!("common-amount")),
    ]);
    for it in lines {
        let purposes = books.purposes(it);
        let marked = html! {
            @if it.is_open() { (parts::tag(Tone::Warning, &purposes)) } @else { (purposes) }
            (tag_if(it.attachment.is_some(), &t!("books-receipt")))
        };
        table.row([
            Cell::day(&it.booked_on),
            books.line_cell(it),
            books::account(&books.settings, &it.account_id).into(),
            Cell::from(&purposes).with_html(marked),
            books.amount_cell(it),
        ]);
    }
    table
}

/// What each account has, and whether the bank says the same.
fn accounts(books: &Books<'_>, days: &[BookDay], differences: &[Difference]) -> Markup {
    let balance = |name: &str| {
        let found = books.overview.balances.iter().find(|it| it.account == name);
        found.map_or(0, |it| it.amount)
    };
    let figure = |name: &str, remark: Markup| {
        let title = books::journal_account(&books.settings, name);
        parts::figure(&title, &books.admin.money(balance(name)), &remark)
    };
    let remark = |id: &str| {
        let stated = days
            .iter()
            .rfind(|it| it.account_id == id && it.balance.is_some());
        html! {
            @if differences.iter().any(|it| it.account_id == id) {
                (parts::tag(Tone::Bad, &t!("books-differs")))
            } @else if let Some(it) = stated {
                (parts::tag(Tone::Good, &t!("books-agrees-on", day = date::day(&it.day))))
            } @else if id == STRIPE && !books.overview.cards_from_on.is_empty() {
                (t!("cards-read-from-stripe"))
            } @else if id != CASH {
                (t!("books-no-balance-yet"))
            }
        }
    };
    html! {
        div class="figures" {
            @for it in &books.settings.accounts { (figure(&asset(&it.id), remark(&it.id))) }
            @if balance(journal::TRANSIT) != 0 { (figure(journal::TRANSIT, html! { (t!("books-transit-remark")) })) }
            @if balance(journal::BANK) != 0 { (figure(journal::BANK, html! { (t!("books-without-statement-remark")) })) }
        }
    }
}

fn difference(books: &Books<'_>, it: &Difference) -> Markup {
    let day = json!({"account_id": it.account_id, "day": it.day});
    let forget = books
        .admin
        .form::<BooksBalances>(json!({"site_id": books.club.site_id, "days": [day]}));
    let (forget, title) = (
        forget.note(t!("books-forget-balance-note")),
        t!("books-forget-balance"),
    );
    html! {
        section role="status" { div class="row" {
            p class="fault" { (it.sentence(books.club, &books.settings)) }
            @if books.may_edit() { div class="acts" { (forget.dialog(&title, &title, &title)) } }
        } }
    }
}

async fn questions(books: &Books<'_>) -> Result<Markup, Refusal> {
    let mut all = books
        .admin
        .books(&books.club.site_id, BooksList::Questions)
        .await?
        .lines;
    // The lines of one day come in the order of their ids, which are hashes.
    all.sort_by(|one, other| (&one.booked_on, one.amount).cmp(&(&other.booked_on, other.amount)));
    let shown = &all[all.len().saturating_sub(QUESTIONS_MAX)..];
    let Some(first) = shown.first() else {
        return Ok(html! {});
    };
    let decider = Decider::of(books, &first.booked_on).await?;
    let mut table = Table::new(&[
        t!("bank-date"),
        t!("books-party-and-text"),
        parts::right(&t!("common-amount")),
        t!("bank-why-it-is-unclear"),
        t!("books-book-as"),
    ]);
    for (it, row) in shown.iter().zip(decider.rows(shown, &[]).await?).rev() {
        let other = if row.suggestion.is_some() {
            t!("books-something-else")
        } else {
            t!("books-decide")
        };
        let buttons = html! {
            @if books.may_edit() { (books.suggestion_button(it, &row)) (parts::link(&other, &books.line_path(it))) }
        };
        let why = match row.outcome.effect {
            dctrl_import::matching::Effect::Unclear => decider.fields().reason(&row),
            _ => books.purposes(it),
        };
        table.row([
            Cell::day(&it.booked_on),
            books.line_cell(it),
            books.amount_cell(it),
            why.into(),
            parts::buttons_cell(&buttons),
        ]);
    }
    let content = html! {
        (parts::table_or(&table, ""))
        @if shown.len() < all.len() { small { (t!("books-newest-questions", count = shown.len())) } }
    };
    Ok(parts::card(
        &t!("books-open-questions", count = all.len()),
        &html! {},
        &content,
    ))
}
