//! The card with a member's payments, each of which can be moved to another member or undone.

use dctrl_import::matching::transfers::Assignment;
use dctrl_proto::{
    books::CASH,
    site::Permission,
    v1::{
        BookLine, BookPurpose, BooksAssign, BooksMovePayment, EntryKind, MemberId, Refusal,
        SiteEntry,
    },
};
use dctrl_ui::{
    club_reader::ClubReader,
    features::books,
    table::{Cell, Table},
    terminal::safe::shortened,
    text::personal,
};
use maud::{Markup, html};
use serde_json::json;

use super::{
    Books, email_switch,
    line::{Decider, EMAIL},
};
use crate::{
    admin::{Admin, parts, people::Person},
    club::member::money::folded,
    common::{error::invalid, posted_form::PostedForm},
    forms::{Form, Members},
    signing::Plan,
};

/// How many payments are shown at once, and how many have buttons. Each has a list of all members.
const SHOWN_MAX: usize = 6;
const WITH_BUTTONS_MAX: usize = 12;
/// The field for the member who gets a payment.
const TO: &str = "to";

register! {
    member("/desk/do/move-payment", ANY, composed(correct));
    member_card(5, |admin, person| Box::pin(card(admin, person)));
}

enum Payment<'p> {
    Line(&'p BookLine),
    /// It was recorded by hand, or before the books held every line.
    Entry(&'p SiteEntry),
}

/// What a line has for this member.
fn share(it: &BookLine, id: &MemberId) -> i64 {
    let parts = it
        .booking
        .iter()
        .flat_map(|it| &it.parts)
        .filter(|part| part.member_id == id);
    parts.map(|part| part.amount.cast_signed()).sum::<i64>() * it.amount.signum()
        + it.donated_by(id)
}

impl Payment<'_> {
    fn cells(&self, books: &Books<'_>, id: &MemberId) -> (Markup, i64, Form) {
        match self {
            Self::Line(it) => {
                let text = shortened(&personal(&it.text), 80);
                let what = html! { a href=(books.line_path(it)) { (books.purposes(it)) } small { (text) } };
                (
                    what,
                    share(it, id),
                    books.line_form::<BooksAssign>("move-payment", it),
                )
            }
            Self::Entry(it) => {
                let purpose = if it.change() == 0 {
                    t!("menu-dues")
                } else {
                    t!("books-top-up")
                };
                let way = match it.kind() {
                    EntryKind::Cash => books::account(&books.settings, CASH),
                    _ => t!("books-asset-bank"),
                };
                let form = books
                    .admin
                    .composed::<BooksMovePayment>("move-payment", json!({}));
                (
                    html! { (purpose) small { (way) } },
                    it.paid_in(),
                    form.hidden("entry", it.number),
                )
            }
        }
    }
}

fn buttons(form: impl Fn() -> Form, others: &Members, amount: &str) -> Markup {
    let to = html! { label { (t!("payments-move-to")) (others.select(TO, "", true, true)) } (email_switch(EMAIL)) };
    let undo = form()
        .grave(t!("payments-undo-note"))
        .with(&email_switch(EMAIL));
    html! {
        (form().with(&to).quiet().dialog(&t!("payments-move"), &t!("payments-move-title", amount = amount), &t!("payments-move")))
        (undo.quiet().dialog(&t!("basket-page-undo"), &t!("payments-undo-title", amount = amount), &t!("basket-page-undo")))
    }
}

async fn card(admin: &Admin, person: &Person) -> Result<Markup, Refusal> {
    let is_ours = person
        .view
        .membership
        .iter()
        .any(|it| it.site_id == admin.site_id && !it.is_merged());
    if !is_ours || !admin.can(Permission::Read) || !admin.keeps_books() {
        return Ok(html! {});
    }
    let (books, id) = (&Books::of(admin).await?, &person.id);
    let (mut replies, zone) = (Vec::new(), admin.zone());
    let duplicates = person
        .view
        .membership
        .clone()
        .unwrap_or_default()
        .merged_member_ids;
    for id in duplicates.iter().chain([id]) {
        replies.push((id, admin.payments(&admin.site_id, id).await?));
    }
    let mut all = Vec::new();
    for (id, reply) in &replies {
        all.extend(
            reply
                .lines
                .iter()
                .map(|it| (it.booked_on.clone(), Payment::Line(it), *id)),
        );
        all.extend(
            reply
                .payments
                .iter()
                .map(|it| (it.day(&zone).to_string(), Payment::Entry(it), *id)),
        );
    }
    all.sort_by(|one, other| one.0.cmp(&other.0));
    let others = admin.picker(&books.people, &[]).without(id);
    let mut table = Table::new(&[
        t!("bank-date"),
        t!("books-booked-as-heading"),
        parts::right(&t!("common-amount")),
        String::new(),
    ]);
    for (at, (day, it, id)) in all.iter().rev().enumerate() {
        let (what, amount, _) = it.cells(books, id);
        // An older line is changed on its own page.
        let has_buttons = books.may_edit()
            && amount > 0
            && (at < WITH_BUTTONS_MAX
                || matches!(it, Payment::Entry(_)) && at < 3 * WITH_BUTTONS_MAX);
        let form = || it.cells(books, id).2.hidden("from", id);
        let buttons = html! { @if has_buttons { (buttons(form, &others, &admin.money(amount))) } };
        table.row([
            Cell::day(day),
            Cell::from("").with_html(what),
            admin.money_cell(amount),
            parts::buttons_cell(&buttons),
        ]);
    }
    Ok(parts::card(
        &t!("payments-of-member"),
        &html! {},
        &folded(&table, SHOWN_MAX, &t!("payments-none-yet")),
    ))
}

/// Gives all that a payment has for one member to another, or to nobody.
async fn correct(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let (from, to): (MemberId, MemberId) = (posted.text("from").into(), posted.text(TO).into());
    let sends_email = !posted.text(EMAIL).is_empty();
    if to.is_empty() && !posted.all(TO).is_empty() {
        return Err(invalid(t!("books-name-the-member")));
    }
    let books = &Books::of(&admin).await?;
    let done = match to.is_empty() {
        true => t!("payments-undone"),
        false => t!("payments-moved", name = books.people.names.of(&to)),
    };
    if let Ok(entry) = posted.text("entry").parse() {
        let (site_id, is_quiet) = (admin.site_id.clone(), !sends_email);
        return Ok(Plan::of(&BooksMovePayment {
            site_id,
            entry,
            to_member_id: to,
            is_quiet,
        })
        .saying(done));
    }
    let line = books.posted_line(&posted).await?;
    let mut said = Assignment::of(&line);
    let donors = said.others.iter_mut().map(|it| &mut it.part.member_id);
    let ids = said
        .shares
        .iter_mut()
        .map(|it| &mut it.member_id)
        .chain(donors);
    ids.filter(|id| **id == from)
        .for_each(|id| id.clone_from(&to));
    said.shares.retain(|it| !it.member_id.is_empty());
    if to.is_empty() && line.donated_by(&from) != 0 {
        said.others.retain(|it| {
            it.part.purpose() != BookPurpose::Donation || !it.part.member_id.is_empty()
        });
    }
    let codes = if said.is_empty() {
        vec![String::new()]
    } else {
        said.codes()
    };
    let codes = Vec::from_iter(codes.into_iter().map(|code| ("1".to_owned(), code)));
    let decider = Decider::of(books, &line.booked_on).await?;
    let plan = decider
        .plan(Plan::default(), line, &codes, sends_email)
        .await?;
    Ok(plan.saying(if to.is_empty() {
        t!("payments-is-open-question")
    } else {
        done
    }))
}
