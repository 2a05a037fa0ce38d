//! A club's accounts and categories, the wording of its donation receipts, and closing a year.

use axum::response::Response;
use dctrl_documents::donation;
use dctrl_import::matching::transfers::PURPOSES;
use dctrl_proto::{
    books::CASH,
    site::Permission,
    v1::{BookAccount, BookCategory, BookSettings, BooksClose, BooksList, BooksSet, Refusal},
};
use dctrl_ui::{club_reader::ClubReader, components::form, features::books, table::plain};
use maud::{Markup, html};
use serde_json::json;

use super::{Books, tag_if};
use crate::{
    admin::{Admin, fresh_id, parts},
    common::{
        error::{ErrorPage, changed_meanwhile, invalid},
        posted_form::PostedForm,
    },
    forms::Form,
    signing::Plan,
};

register! {
    member("/desk/books/settings", ANY, get(page));
    member("/desk/do/book-settings", ANY, composed(save));
}

/// A form that changes the entry of this kind with this id, or adds one if the id is empty.
pub(super) fn form(books: &Books<'_>, kind: &str, id: &str) -> Form {
    let form = books.admin.composed::<BooksSet>("book-settings", json!({}));
    form.hidden("kind", kind)
        .hidden("id", id)
        .hidden("seen", books.settings.version)
}

/// A button with that form, for those who may send it.
fn button(books: &Books<'_>, (kind, id): (&str, &str), title: &str, inputs: &Markup) -> Markup {
    let opener = if id.is_empty() {
        title.to_owned()
    } else {
        t!("books-change")
    };
    html! { @if books.may_edit() { (form(books, kind, id).with(inputs).dialog(&opener, title, &t!("common-save"))) } }
}

fn name_field(name: &str) -> Markup {
    html! { label { (t!("books-name")) input name="name" value=(name) autocomplete="off" required; } }
}

fn accounts(books: &Books<'_>) -> Markup {
    let inputs = |name: &str, it: &BookAccount| {
        html! { (name_field(name)) @if it.id != CASH { (form::line(&t!("books-account-number"), "number", &it.number)) } }
    };
    let rows = html! {
        @for it in &books.settings.accounts {
            @let name = books::account(&books.settings, &it.id);
            (parts::row(&name, &it.number, &button(books, ("account", &it.id), &name, &inputs(&name, it))))
        }
    };
    let add = button(
        books,
        ("account", ""),
        &t!("books-add-account"),
        &inputs("", &BookAccount::default()),
    );
    parts::card(&t!("documents-accounts"), &add, &rows)
}

fn categories(books: &Books<'_>, is_income: bool) -> Markup {
    let (kind, title, add) = match is_income {
        true => (
            "income",
            t!("books-income-categories"),
            t!("books-add-income-category"),
        ),
        false => (
            "expense",
            t!("books-expense-categories"),
            t!("books-add-expense-category"),
        ),
    };
    let rows = html! {
        @if is_income { p class="quiet" { (t!("books-built-in-income")) } }
        @for it in books.settings.categories.iter().filter(|it| it.is_income == is_income) {
            @let name = books::category(&books.settings, &it.id);
            @let inputs = html! { (name_field(&name)) (form::switch(&t!("books-hide-category"), "hidden", it.is_hidden)) };
            div class="row" { div { (name) (tag_if(it.is_hidden, &t!("books-hidden"))) } (button(books, (kind, &it.id), &name, &inputs)) }
        }
    };
    parts::card(
        &title,
        &button(books, (kind, ""), &add, &name_field("")),
        &rows,
    )
}

async fn closing(books: &Books<'_>) -> Result<Markup, Refusal> {
    let (admin, site_id, closed) = (books.admin, &books.club.site_id, books.overview.closed_year);
    let year = u32::from(admin.today().0.year().unsigned_abs()) - 1;
    let next = (year + 1).to_string();
    let open = admin.books(site_id, BooksList::Questions).await?.lines;
    let open = open.iter().filter(|it| it.booked_on < next).count();
    let mut differences = books::differences(&admin.books(site_id, BooksList::Days).await?.days);
    differences.retain(|it| it.day < next);
    let warnings = html! {
        @if open > 0 { p class="fault" { (t!("books-close-has-questions", count = open)) } }
        @for it in differences.iter().take(1) { p class="fault" { (it.sentence(books.club, &books.settings)) } }
    };
    let form = admin.form::<BooksClose>(json!({"site_id": site_id, "year": year}));
    let form = form
        .grave(t!("books-close-warning", year = year, next = next))
        .with(&warnings);
    let title = t!("books-close-year", year = year);
    let button = html! { @if closed < year && admin.can(Permission::Resolve) { (form.dialog(&title, &title, &title)) } };
    let state = html! { p { @if closed > 0 { (t!("books-closed-until", year = closed)) } @else { (t!("books-none-closed")) } } };
    Ok(parts::card(&t!("books-closed-years"), &button, &state))
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let books = &Books::of(&admin).await?;
    let content = html! {
        div class="columns" {
            div class="stack" { (accounts(books)) (closing(books).await?) (categories(books, true)) }
            (categories(books, false))
        }
    };
    Ok(books.show(&t!("books-settings"), &html! {}, &content))
}

/// What to store for a typed name. The standard one stays empty, so that it is translated.
fn own_name(typed: &str, shown: &str, before: &str) -> String {
    (if typed == shown { before } else { typed }).to_owned()
}

fn set_account(all: &mut BookSettings, id: &str, name: &str, number: &str) -> Result<(), Refusal> {
    let mut others = all.accounts.iter().filter(|it| it.id != id);
    if others.any(|it| plain(&books::account(all, &it.id)) == plain(name)) {
        return Err(invalid(t!("books-name-is-taken", name = name)));
    }
    let (shown, number) = (books::account(all, id), number.trim().to_owned());
    match all.accounts.iter_mut().find(|it| it.id == id) {
        Some(it) => (it.name, it.number) = (own_name(name, &shown, &it.name), number),
        None => {
            let id = fresh_id(name, |id| all.accounts.iter().any(|it| it.id == id));
            all.accounts.push(BookAccount {
                id,
                name: name.to_owned(),
                number,
            });
        }
    }
    Ok(())
}

fn set_category(all: &mut BookSettings, typed: BookCategory) -> Result<(), Refusal> {
    let mut others = all
        .categories
        .iter()
        .filter(|it| it.id != typed.id && it.is_income == typed.is_income);
    if others.any(|it| plain(&books::category(all, &it.id)) == plain(&typed.name)) {
        return Err(invalid(t!("books-name-is-taken", name = typed.name)));
    }
    let shown = books::category(all, &typed.id);
    match all.categories.iter_mut().find(|it| it.id == typed.id) {
        Some(it) => {
            (it.name, it.is_hidden) = (own_name(&typed.name, &shown, &it.name), typed.is_hidden)
        }
        None => {
            let is_code = |id: &str| id == "new" || PURPOSES.iter().any(|it| it.0 == id);
            let id = fresh_id(&typed.name, |id| {
                is_code(id) || all.categories.iter().any(|it| it.id == id)
            });
            all.categories.push(BookCategory { id, ..typed });
        }
    }
    Ok(())
}

async fn save(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let mut settings = Books::of(&admin).await?.settings;
    if settings.version.to_string() != posted.text("seen") {
        return Err(changed_meanwhile());
    }
    let (id, name) = (posted.text("id"), posted.text("name").trim());
    match posted.text("kind") {
        "wording" => {
            let typed = posted.text("wording").trim().replace('\r', "");
            if let Some(word) = donation::unknown_placeholder(&typed) {
                return Err(invalid(t!("donations-unknown-placeholder", word = word)));
            }
            settings.donation_text = own_name(&typed, &donation::standard_wording(), "");
        }
        _ if name.is_empty() => return Err(invalid(t!("forms-fill-in", label = t!("books-name")))),
        "account" => set_account(&mut settings, id, name, posted.text("number"))?,
        kind => {
            let typed = BookCategory {
                id: id.to_owned(),
                name: name.to_owned(),
                is_income: kind == "income",
                is_hidden: !posted.text("hidden").is_empty(),
            };
            set_category(&mut settings, typed)?;
        }
    }
    Ok(Plan::of(&BooksSet {
        site_id: admin.site_id.clone(),
        settings: Some(settings),
    }))
}
