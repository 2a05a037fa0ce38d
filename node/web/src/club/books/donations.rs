//! A year's donations by donor, and their receipts.

use std::collections::BTreeMap;

use axum::response::Response;
use dctrl_documents::donation::{self, Receipt};
use dctrl_proto::books::for_receipt;
use dctrl_proto::v1::{BookLine, BookPurpose, BooksSendReceipt, MailKind, MemberId};
use dctrl_ui::{
    components::form,
    table::{Cell, Table, plain},
    terminal::safe::shortened,
    text::personal,
};
use maud::{Markup, html};
use serde_json::json;

use super::{Books, settings};
use crate::{
    admin::{Admin, parts},
    common::{
        error::{ErrorPage, invalid, not_found},
        posted_form::PostedForm,
        response::download,
    },
    forms,
};

register! { member("/desk/books/donations", ANY, get(page).post(receipt)); }

/// A member, or else somebody by the name on their transfers.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Donor {
    member_id: MemberId,
    key: String,
}

/// Many banks give the sender's name only inside the text.
fn sender(it: &BookLine) -> &str {
    if it.party.is_empty() {
        &it.text
    } else {
        &it.party
    }
}

fn donors(it: &BookLine) -> Vec<Donor> {
    let gifts = it
        .parts
        .iter()
        .filter(|part| part.purpose() == BookPurpose::Donation);
    let key = match sender(it) {
        "" => it.id.clone(),
        name => plain(name),
    };
    let mut all = Vec::from_iter(gifts.map(|part| Donor {
        member_id: part.member_id.clone(),
        key: if part.member_id.is_empty() {
            key.clone()
        } else {
            String::new()
        },
    }));
    all.sort();
    all.dedup();
    all
}

fn name(books: &Books<'_>, donor: &Donor, it: &BookLine) -> String {
    match donor.member_id.is_empty() {
        true => shortened(&personal(sender(it)), 80),
        false => books.people.names.of(&donor.member_id).to_owned(),
    }
}

/// The buttons for the receipt of one line, or of the year that it is in.
fn buttons(books: &Books<'_>, donor: &Donor, it: &BookLine, is_for_year: bool) -> Markup {
    let (name, person) = (name(books, donor, it), books.people.get(&donor.member_id));
    let (year, line_id) = (&it.booked_on[..4], if is_for_year { "" } else { &it.id });
    let address = person
        .and_then(|one| one.view.details.as_ref())
        .map_or("", |it| &it.address);
    let (title, identity) = (
        t!("donations-receipt"),
        format!("{} {line_id} {}", it.path(), donor.member_id),
    );
    let pdf = forms::dialog(
        &t!("donations-download"),
        "second",
        &title,
        &identity,
        |cancel| {
            html! {
                form method="post" action=(books.path("/donations")) {
                    (form::hidden("year", year)) (form::hidden("line", line_id))
                    (form::hidden("member", &donor.member_id)) (form::hidden("donor", &donor.key))
                    label { (t!("donations-donor")) input name="name" value=(name) autocomplete="off" required; }
                    (form::lines(&t!("donations-address"), "address", address, 3))
                    @if let Some(warning) = dctrl_documents::unprintable(&format!("{name}{address}")) { p class="fault" { (warning) } }
                    div class="acts" { (cancel) button class="act" { (t!("page-download")) } }
                }
            }
        },
    );
    let gets_email = person
        .iter()
        .flat_map(|one| &one.view.person)
        .any(|one| one.gets(MailKind::Donation));
    let send = json!({"site_id": books.club.site_id, "member_id": donor.member_id, "year": year.parse().unwrap_or(0), "line_id": line_id});
    html! {
        (pdf)
        @if gets_email && books.may_edit() { (books.admin.form::<BooksSendReceipt>(send).inline(&t!("donations-send"))) }
    }
}

/// The card on the page of a line with a donation.
pub(super) fn card(books: &Books<'_>, it: &BookLine) -> Markup {
    let rows = html! {
        @for donor in donors(it) {
            @let (amount, buttons) = (books.admin.money(it.donated_by(&donor.member_id)), buttons(books, &donor, it, false));
            (parts::row(&name(books, &donor, it), &amount, &html! { div class="acts" { (buttons) } }))
        }
    };
    parts::card(&t!("donations-receipt"), &html! {}, &rows)
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let books = &Books::of(&admin).await?;
    let (lines, mut by_donor) = (
        books.lines_of(books.year()).await?,
        BTreeMap::<_, Vec<_>>::new(),
    );
    for it in &lines {
        donors(it)
            .into_iter()
            .for_each(|donor| by_donor.entry(donor).or_default().push(it));
    }
    let mut table = Table::new(&[
        t!("donations-donor"),
        t!("donations-received-on"),
        parts::right(&t!("report-total")),
        String::new(),
    ]);
    for (donor, lines) in &by_donor {
        let days = html! { @for (at, it) in lines.iter().enumerate() {
            @if at > 0 { ", " } a href=(books.line_path(it)) { (dctrl_ui::format::date::day(&it.booked_on)) }
        } };
        table.row([
            name(books, donor, lines[0]).into(),
            Cell::from("").with_html(days),
            admin.money_cell(
                lines
                    .iter()
                    .map(|it| it.donated_by(&donor.member_id))
                    .sum::<i64>(),
            ),
            parts::buttons_cell(&buttons(books, donor, lines[0], true)),
        ]);
    }
    table.sort(0, false);
    let wording = match books.settings.donation_text.as_str() {
        "" => donation::standard_wording(),
        own => own.to_owned(),
    };
    let placeholders = donation::PLACEHOLDERS
        .map(|word| format!("{{{word}}}"))
        .join(", ");
    let form = settings::form(books, "wording", "")
        .note(t!("donations-wording-note", placeholders = placeholders))
        .with(&form::lines(
            &t!("donations-wording-label"),
            "wording",
            &wording,
            8,
        ));
    let title = t!("donations-change-wording");
    let buttons =
        html! { @if books.may_edit() { (form.dialog(&title, &title, &t!("common-save"))) } };
    let content = html! { (books.years()) (parts::table_or(&table, &t!("donations-none", year = books.year()))) };
    Ok(books.show(&t!("books-income-donations"), &buttons, &content))
}

/// The form is posted, so that names and addresses stay out of the browser's history.
async fn receipt(admin: Admin, posted: PostedForm) -> Result<Response, ErrorPage> {
    let (books, line_id) = (Books::of(&admin).await?, posted.text("line"));
    let donor = Donor {
        member_id: posted.text("member").into(),
        key: posted.text("donor").to_owned(),
    };
    let mut lines = books.lines_of(posted.text("year")).await?;
    lines.retain(|it| donors(it).contains(&donor));
    let lines = for_receipt(lines, &donor.member_id, line_id);
    if lines.is_empty() {
        return Err(not_found(t!("donations-nothing-left")).into());
    }
    let receipt = Receipt {
        issuer: &admin.issuer(&admin.site_id).await?,
        settings: &books.settings,
        member_id: &donor.member_id,
        name: &format!("{:.200}", posted.text("name").trim()),
        address: &format!("{:.600}", posted.text("address").trim()),
        lines: &lines,
        today: admin.today(),
    };
    let pdf = receipt.pdf().map_err(|error| invalid(error.to_string()))?;
    Ok(download(&receipt.file_name(), "application/pdf", pdf))
}
