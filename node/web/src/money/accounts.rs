//! The admin pages for balances in the site's own currency: all accounts, and one statement.

use axum::{extract::Path, response::Response};
use dctrl_proto::{
    account::books,
    site::Permission,
    v1::{
        AccountCorrect, AccountDeposit, AccountLimit, AccountList, AccountOpen, AccountPayDues,
        AccountPayShare, AccountTerms, AccountTermsSet, EntryKind, MemberId, Refusal, SaleUndo,
        SiteAccount, SiteEntry,
    },
};
use dctrl_ui::{
    features::{account, names},
    table::{Cell, Table},
};
use maud::{Markup, html};
use serde_json::json;

use super::statement::{Statement, can_be_undone};
use crate::{
    admin::{
        Admin,
        listing::{Listing, SortKey, chips},
        parts,
        people::{People, Person},
    },
    common::{
        error::{ErrorPage, invalid, not_found},
        posted_form::PostedForm,
    },
    forms::{self, Choices},
    signing::Plan,
};

register! {
    member("/desk/balances", ANY, get(page)).help("treasurers/balances")
        .menu(Group::Money, 40, || t!("menu-balances"), |it| it.terms.is_some() && it.may_read())
        .setting(10, || t!("menu-balances"), || t!("settings-what-members-have-paid"),
            |it| it.can(Permission::Manage));
    member("/desk/balances/{member}", ANY, get(statement));
    member("/desk/do/balances", ANY, composed(save_terms));
    member_card(10, |admin, person| Box::pin(card(admin, &person.id, person.owes())));
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let title = t!("menu-balances");
    let Some(terms) = &admin.terms else {
        let text = t!("accounts-members-can-have-balance");
        return Ok(admin.show(&title, &html! {}, &parts::empty(&text, &settings(&admin))));
    };
    let (list, people) = (
        admin
            .account_page(&admin.site_id, &MemberId::NONE, 1, String::new())
            .await?,
        admin.people().await?,
    );
    let owes = |one: &&Person| one.account.balance < 0;
    let shows_all = admin.params.text("show") != "owing";
    let listing = listing(
        &admin,
        people.everybody().filter(|one| shows_all || owes(one)),
    );
    if let Some(file) = listing.export("balances") {
        return Ok(file);
    }
    let filters = chips(
        &admin,
        &[
            ("", t!("common-all"), people.everybody().count()),
            (
                "owing",
                t!("accounts-below-zero"),
                people.everybody().filter(owes).count(),
            ),
        ],
    );
    let choices = Choices {
        members: admin.picker(&people, &[]),
        ..admin.choices()
    };
    let deposit = admin.form::<AccountDeposit>(json!({"site_id": terms.site_id}));
    let buttons = html! {
        (settings(&admin))
        (listing.export_button())
        @if admin.has(Permission::Cash, &terms.site_id) {
            (deposit.fields(&["member_id", "amount", "by_bank", "paid_out"], &choices).main().titled())
        }
    };
    let content = html! {
        (figures(&admin, &list, &people))
        (listing.bar(&filters, &t!("overview-find-member")))
        (listing.render())
        (shares(&admin, terms, &people))
    };
    Ok(admin.show(&title, &buttons, &content))
}

fn listing<'a, 'p>(admin: &'a Admin, people: impl Iterator<Item = &'p Person>) -> Listing<'a> {
    let headings = [
        t!("common-member"),
        parts::right(&t!("common-balance")),
        String::new(),
    ];
    let sort_key = |one: &&'p Person, column| match column {
        1 => SortKey::Number(one.account.balance),
        _ => SortKey::Text(&one.sort_key),
    };
    Listing::long(
        admin,
        (headings, (0, false)),
        people,
        |one, word| one.words.contains(word),
        sort_key,
        |one| {
            let statement = parts::link(
                &t!("accounts-statement"),
                &format!("/desk/balances/{}", one.id),
            );
            [
                one.cell(),
                admin.money_cell(one.account.balance),
                parts::buttons_cell(&statement),
            ]
        },
    )
}

fn figures(admin: &Admin, list: &AccountList, people: &People) -> Markup {
    let sum = |keep: fn(&i64) -> bool| {
        people
            .everybody()
            .map(|one| one.account.balance)
            .filter(keep)
            .sum::<i64>()
    };
    let booked = |name: &str| {
        list.books
            .iter()
            .find(|it| it.account == name)
            .map_or(0, |it| it.amount)
    };
    html! {
        div class="figures" {
            (parts::figure(&t!("accounts-members-have"), &admin.money(sum(|it| *it > 0)), &html! { (t!("accounts-site-owes-them-this")) }))
            (parts::figure(&t!("accounts-members-owe"), &admin.money(-sum(|it| *it < 0)), &html! { (t!("accounts-bought-on-credit")) }))
            (parts::figure(&t!("accounts-cash-taken-in"), &admin.money(booked(books::CASH)), &html! { a href="/desk/reports?kind=books" { (t!("accounts-see-books")) } }))
            @if booked(books::OFFLINE_LOSSES) != 0 {
                (parts::figure(&t!("books-expense-offline-losses"), &admin.money(booked(books::OFFLINE_LOSSES)), &html! { (t!("accounts-to-blocked-fobs-or")) }))
            }
        }
    }
}

/// What contracts give others of the site's sales.
fn shares(admin: &Admin, terms: &AccountTerms, people: &People) -> Markup {
    let owed = Vec::from_iter(
        people
            .everybody()
            .map(|one| &one.account)
            .filter(|it| it.shares != 0),
    );
    let rows = html! {
        @for it in &owed {
            @let paid = admin.form::<AccountPayShare>(json!({"site_id": it.site_id, "member_id": it.member_id, "amount": it.shares.max(0)}));
            (parts::row(people.names.of(&it.member_id), &admin.money(it.shares), &html! {
                @if admin.has(Permission::Cash, &terms.site_id) { (paid.fields(&["amount", "by_bank"], &admin.choices()).titled()) }
            }))
        }
    };
    html! { @if !owed.is_empty() { (parts::card(&t!("accounts-shares-of-sales-that"), &html! {}, &rows)) } }
}

const OFFLINE_HOURS: u32 = 72;

/// The form that switches balances on, or changes their limits.
pub(crate) fn settings(admin: &Admin) -> Markup {
    let currency = admin.choices().currency;
    let usual = AccountTerms {
        site_id: admin.site_id.clone(),
        currency: currency.clone(),
        offline_hours: OFFLINE_HOURS,
        ..AccountTerms::default()
    };
    let terms = admin.terms.clone().unwrap_or(usual);
    let mut fields = vec![
        "terms.credit_limit",
        "terms.low_balance",
        "terms.day_limit",
        "terms.no_day_limit",
        "terms.everyday_limit",
        "terms.offline_",
        "terms.self_service",
    ];
    fields.extend(admin.club().map(|_| "terms.pays_dues"));
    if currency.is_empty() {
        // The limits are amounts in it, so they come afterwards.
        fields = vec!["terms.currency"];
    }
    let form = admin
        .composed::<AccountTermsSet>("balances", json!({"terms": terms}))
        .fields(&fields, &admin.choices());
    html! {
        @if admin.has(Permission::Manage, &terms.site_id) {
            @if admin.terms.is_some() { (form.dialog(&t!("accounts-limits"), &t!("accounts-limits-of-balances"), &t!("common-save"))) }
            @else { (form.main().dialog(&t!("accounts-switch-on-balances"), &t!("accounts-switch-on-balances"), &t!("machine-switch-on"))) }
        }
    }
}

/// `POST /desk/do/balances`. Amounts are read in the currency that the same form may name.
async fn save_terms(admin: Admin, mut posted: PostedForm) -> Result<Plan, Refusal> {
    let typed = posted.text("terms.currency").to_uppercase();
    let currency = if typed.is_empty() {
        admin.choices().currency
    } else {
        typed
    };
    if currency.is_empty() {
        return Err(invalid(t!("accounts-name-currency-such-as")));
    }
    forms::set_currency(&mut posted, &currency);
    let before = admin.terms.clone().unwrap_or_else(|| AccountTerms {
        site_id: admin.site_id.clone(),
        offline_hours: OFFLINE_HOURS,
        ..AccountTerms::default()
    });
    let mut set = forms::read(
        "AccountTermsSet",
        &posted,
        &AccountTermsSet {
            terms: Some(before),
        },
    )?;
    set.terms.get_or_insert_default().currency = currency;
    Ok(Plan::of(&set))
}

/// The buttons that change one member's balance. `owes` is what they have open in dues.
fn buttons(admin: &Admin, account: &SiteAccount, owes: u64) -> Markup {
    let (choices, whose) = (
        admin.choices(),
        json!({"site_id": account.site_id, "member_id": account.member_id, "credit_limit": account.credit_limit}),
    );
    let body = json!({"site_id": account.site_id, "member_id": account.member_id});
    let payable = owes.min(account.balance.max(0).unsigned_abs());
    let dues =
        admin.form::<AccountPayDues>(json!({"member_id": account.member_id, "amount": payable}));
    html! {
        @if admin.has(Permission::Cash, &account.site_id) {
            (admin.form::<AccountDeposit>(body.clone()).fields(&["amount", "by_bank", "paid_out"], &choices).titled())
            (admin.form::<AccountCorrect>(body.clone()).fields(&["amount", "subtract", "reason"], &choices).titled())
            @if !account.has_opening_balance && account.balance == 0 { (admin.form::<AccountOpen>(body.clone()).fields(&["amount", "owes"], &choices).titled()) }
            (admin.form::<AccountLimit>(whose).fields(&["credit_limit"], &choices).titled())
            @if payable > 0 { (dues.fields(&["amount"], &choices).titled()) }
        }
    }
}

fn summary(admin: &Admin, terms: &AccountTerms, account: &SiteAccount) -> Markup {
    html! {
        p class="sum" id="site-balance" { (admin.money(account.balance)) }
        @if account.limit(terms) > 0 { small { (t!("accounts-credit-limit", amount = admin.money(account.limit(terms)))) } }
    }
}

/// The card on a member's page.
async fn card(admin: &Admin, member_id: &MemberId, owes: u64) -> Result<Markup, Refusal> {
    let Some(terms) = admin.terms.as_ref().filter(|_| admin.can(Permission::Read)) else {
        return Ok(html! {});
    };
    let account = admin.account(&terms.site_id, member_id).await?;
    let content = html! { (summary(admin, terms, &account)) div class="acts" { (buttons(admin, &account, owes)) } };
    Ok(parts::card(
        &t!("common-balance"),
        &parts::link(
            &t!("accounts-statement"),
            &format!("/desk/balances/{member_id}?site={}", admin.site_id),
        ),
        &content,
    ))
}

async fn statement(admin: Admin, Path(id): Path<MemberId>) -> Result<Response, ErrorPage> {
    let statement = Statement::load(&admin, &admin.site_id, &id).await?;
    let statement = statement.ok_or_else(|| not_found(t!("accounts-this-site-keeps-no")))?;
    let people = admin.people().await?;
    let listing = Listing::new(&admin, table(&admin, &statement, &people), (0, true));
    if let Some(file) = listing.export("statement") {
        return Ok(file);
    }
    let links = html! { (listing.export_button()) (parts::link(&t!("accounts-all-balances"), "/desk/balances")) };
    let content = html! {
        section { (summary(&admin, &statement.terms, &statement.account)) div class="acts" { (buttons(&admin, &statement.account, 0)) } }
        @if statement.entries.is_empty() { p class="quiet" { (t!("accounts-nothing-has-been-booked")) } }
        @else { (listing.bar(&html! {}, &t!("accounts-find-entry"))) (listing.render()) }
    };

    Ok(admin.show(
        &t!("accounts-statement-for", name = people.names.of(&id)),
        &links,
        &content,
    ))
}

fn table(admin: &Admin, statement: &Statement, people: &People) -> Table {
    let mut table = Table::new(&[
        t!("common-time"),
        t!("common-what-happened"),
        t!("accounts-where-or-by-whom"),
        parts::right(&t!("common-amount")),
        parts::right(&t!("common-balance")),
        String::new(),
    ]);
    let undone = statement.undone();
    let undo = |entry: &SiteEntry| {
        let form = admin
            .form::<SaleUndo>(json!({"machine_id": entry.machine_id, "sale_id": entry.reference}));
        let form = form.note(t!(
            "accounts-goes-back-to-balance",
            amount = admin.money(-entry.change())
        ));
        html! { @if can_be_undone(entry, &undone) && admin.has(Permission::Cash, &entry.site_id) { (form.dialog(&t!("basket-page-undo"), &t!("accounts-undo-this-purchase"), &t!("basket-page-undo"))) } }
    };
    for entry in &statement.entries {
        let place = match entry.kind() {
            EntryKind::Purchase if entry.sold_offline_ms > 0 => t!(
                "accounts-offline",
                machine = names::from_id(&entry.machine_id)
            ),
            _ if entry.by_id.is_empty() || entry.kind() == EntryKind::Purchase => {
                names::from_id(&entry.machine_id)
            }
            _ => people.names.of(&entry.by_id).to_owned(),
        };
        table.row([
            // It sorts by the time of booking, as the running balance does.
            Cell::new(
                dctrl_ui::csv::Field::Time(entry.time_ms),
                admin.time(account::time_ms(entry)),
            ),
            statement.text(entry).into(),
            place.into(),
            admin.money_cell(entry.change()),
            admin.money_cell(entry.balance),
            parts::buttons_cell(&undo(entry)),
        ]);
    }
    table
}
