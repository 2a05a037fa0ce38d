//! Expense claims: a member's page to make them, and the treasurer's page to decide them.

use axum::{extract::Path, response::Response};
use dctrl_proto::{
    site::Permission,
    v1::{
        BooksList, Club, ExpenseClaim, ExpenseDecide, ExpenseState, ExpenseSubmit, ExpenseWithdraw,
        PersonalDetails, Refusal, SiteId,
    },
};
use dctrl_ui::{
    club_reader::{ClubReader, books_request},
    features::{books, dues},
    format::date,
    table::{Cell, Table},
    text::personal,
};
use maud::{Markup, html};
use serde_json::json;

use super::{Books, RECEIPT_KINDS, download_receipt, take_receipt};
use crate::{
    admin::{
        Admin,
        parts::{self, Tone},
    },
    common::{
        current_user::CurrentUser,
        error::{ErrorPage, not_found},
        posted_form::PostedForm,
    },
    forms::{self, Choices, Form},
    signing::Plan,
};

const PATH: &str = "/me/expenses";

register! {
    member(PATH, ANY, get(own_page)).help("members/expenses").under("/me/club");
    member("/me/expenses/{site}/{id}", ANY, get(receipt));
    member("/me/do/expense", ANY, with_file(composed(claim)));
    member("/desk/books/claims", ANY, get(page));
    section(MyPage::Club, 15, |user| Box::pin(summary(user)));
}

/// The user's club, if it takes claims.
async fn own_club(user: &CurrentUser) -> Result<Option<Club>, Refusal> {
    let reply = user.membership(&user.member.id, false).await?;
    let runs = reply
        .view
        .iter()
        .flat_map(|it| &it.membership)
        .any(|it| it.standing().runs());
    Ok(reply.club.filter(|club| runs && !club.currency.is_empty()))
}

async fn require_club(user: &CurrentUser) -> Result<Club, Refusal> {
    own_club(user)
        .await?
        .ok_or_else(|| not_found(t!("claims-no-club")))
}

/// The user's own claims or those of all members, the newest first.
async fn list(
    user: &CurrentUser,
    site_id: &SiteId,
    is_own: bool,
) -> Result<Vec<ExpenseClaim>, Refusal> {
    let mut request = books_request(site_id, BooksList::Claims);
    if is_own {
        request.member_id.clone_from(&user.member.id);
    }
    let mut all = user.all_pages(request).await?.claims;
    all.sort_by(|one, other| other.spent_on.cmp(&one.spent_on));
    Ok(all)
}

fn state(it: &ExpenseClaim) -> (Tone, String) {
    match it.state() {
        ExpenseState::Approved => (Tone::Warning, t!("claims-approved")),
        ExpenseState::Paid => (Tone::Good, t!("claims-paid")),
        ExpenseState::Declined => (Tone::Bad, t!("claims-declined")),
        _ => (Tone::Plain, t!("claims-waiting")),
    }
}

fn receipt_link(site_id: &SiteId, it: &ExpenseClaim) -> Markup {
    html! { @if it.attachment.is_some() { a href={(PATH) "/" (site_id) "/" (it.id)} download { (t!("books-receipt")) } } }
}

async fn summary(user: &CurrentUser) -> Result<Markup, Refusal> {
    Ok(html! {
        @if own_club(user).await?.is_some() {
            section {
                h2 { (t!("claims-mine")) }
                div class="acts" { (parts::link(&t!("claims-make"), PATH)) }
            }
        }
    })
}

/// Says to which account a new claim is paid.
async fn paid_to(user: &CurrentUser) -> Result<String, Refusal> {
    let reply = user.membership(&user.member.id, true).await?;
    let details = reply.view.and_then(|it| it.details).unwrap_or_default();
    Ok(match details.iban.as_str() {
        "" => t!("claims-note-without-iban"),
        iban => t!("claims-note", iban = iban),
    })
}

async fn own_page(user: CurrentUser) -> Result<Response, ErrorPage> {
    let club = require_club(&user).await?;
    let choices = Choices {
        currency: club.currency.clone(),
        decimals: club.decimals,
        ..Choices::default()
    };
    let today = club.clocks().day(dctrl_host::clock::now_ms()).to_string();
    let form = Form::new::<ExpenseSubmit>(PATH, json!({"spent_on": today}))
        .to("/me/do/expense".to_owned())
        .note(paid_to(&user).await?)
        .fields(&[""], &choices)
        .file(&t!("books-receipt-optional"), RECEIPT_KINDS);
    let (title, all) = (t!("claims-mine"), list(&user, &club.site_id, true).await?);
    let main = html! {
        h1 data-still { (title) }
        section { h2 { (t!("claims-make")) } (form.main().inline(&t!("claims-send"))) }
        @if !all.is_empty() { ul class="rows" {
            @for it in &all { li {
                @let (tone, word) = state(it);
                span class="what" {
                    (personal(&it.text))
                    small { (date::day(&it.spent_on)) " " (parts::tag(tone, &word)) " " (receipt_link(&club.site_id, it)) }
                }
                b { (dues::amount(&club, it.amount)) }
                @if it.category_id.is_empty() {
                    (Form::new::<ExpenseWithdraw>(PATH, json!({"site_id": club.site_id, "claim_id": it.id})).inline(&t!("claims-withdraw")))
                }
            } }
        } }
    };
    Ok(user.page(&title, &main))
}

async fn claim(user: CurrentUser, mut posted: PostedForm) -> Result<Plan, Refusal> {
    let site_id = require_club(&user).await?.site_id;
    let typed = forms::read("ExpenseSubmit", &posted, &ExpenseSubmit::default())?;
    Ok(Plan::of(&ExpenseSubmit {
        attachment: take_receipt(&user, &site_id, &mut posted).await?,
        site_id,
        ..typed
    }))
}

async fn receipt(
    user: CurrentUser,
    Path((site_id, id)): Path<(SiteId, String)>,
) -> Result<Response, ErrorPage> {
    let all = list(&user, &site_id, !user.has(Permission::Read, &site_id)).await?;
    let it = all.into_iter().find(|it| it.id == id).unwrap_or_default();
    Ok(download_receipt(&user, &it.spent_on, it.attachment).await?)
}

fn decision(books: &Books<'_>, it: &ExpenseClaim) -> Markup {
    let (admin, settings) = (books.admin, &books.settings);
    let categories = settings
        .categories
        .iter()
        .filter(|it| !it.is_income && !it.is_hidden);
    let options =
        Vec::from_iter(categories.map(|it| (it.id.clone(), books::category(settings, &it.id))));
    let category = html! { label { (t!("claims-category")) (forms::select("category_id", &options, &it.category_id, true, true)) } };
    let form = || admin.form::<ExpenseDecide>(json!({"site_id": admin.site_id, "claim_id": it.id}));
    let title = t!(
        "claims-of",
        name = books.people.names.of(&it.member_id),
        amount = admin.money(it.amount)
    );
    let (approve, decline) = (t!("claims-approve"), t!("claims-decline"));
    html! {
        @if it.member_id == admin.member.id {
            @if it.state() == ExpenseState::Submitted { small { (t!("claims-is-own")) } }
        } @else if admin.can(Permission::Resolve) && it.state() != ExpenseState::Paid {
            @let opener = if it.state() == ExpenseState::Approved { t!("books-change") } else { approve.clone() };
            (form().with(&category).dialog(&opener, &title, &approve))
            @if it.state() != ExpenseState::Declined { (form().grave(t!("claims-decline-note")).dialog(&decline, &title, &decline)) }
        }
    }
}

/// The IBAN that a member had when they made a claim, which may not be their present one.
fn iban_of(details: Option<&PersonalDetails>, version: u64) -> String {
    let then = details.and_then(|it| it.earlier_at(version));
    match then.filter(|it| !it.iban.is_empty()) {
        None => t!("claims-ask-for-iban"),
        Some(then) if details.is_some_and(|now| now.iban == then.iban) => then.iban.clone(),
        Some(then) => t!("claims-iban-has-changed", iban = then.iban),
    }
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    /// Older claims that are settled are in the books.
    const SHOWN_MAX: usize = 100;
    let (books, mut all) = (
        &Books::of(&admin).await?,
        list(&admin, &admin.site_id, false).await?,
    );
    all.sort_by_key(|it| it.state().min(ExpenseState::Declined));
    let mut table = Table::new(&[
        t!("bank-date"),
        t!("common-member"),
        t!("books-what-for"),
        parts::right(&t!("common-amount")),
        t!("common-status"),
        String::new(),
    ]);
    for it in all.iter().take(SHOWN_MAX) {
        let details = books
            .people
            .get(&it.member_id)
            .and_then(|one| one.view.details.as_ref());
        let iban = match (it.state(), it.details_version, details) {
            (ExpenseState::Approved, None, Some(now)) => now.iban.clone(),
            (ExpenseState::Approved, Some(version), _) => iban_of(details, version),
            _ => String::new(),
        };
        let name = books.people.names.of(&it.member_id);
        table.row([
            Cell::day(&it.spent_on),
            Cell::from(name).with_html(html! { (name) small { (iban) } }),
            Cell::from("").with_html(
                html! { (personal(&it.text)) small { (receipt_link(&admin.site_id, it)) } },
            ),
            admin.money_cell(it.amount),
            parts::tag_cell(state(it)),
            parts::buttons_cell(&decision(books, it)),
        ]);
    }
    let content = html! { p class="quiet" { (t!("claims-how-to-pay")) } (parts::table_or(&table, &t!("claims-none"))) };
    Ok(books.show(&t!("claims-title"), &html! {}, &content))
}
