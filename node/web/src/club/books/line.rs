//! The page of one line of the books, and what changes a line.

use axum::{extract::Path, response::Response};
use dctrl_import::matching::{
    Effect,
    transfers::{self, Assignment, Matcher, Row, Step},
};
use dctrl_proto::{
    calendar::Day,
    site::Permission,
    v1::{BookLine, BookPurpose, BooksAssign, BooksAttach, BooksRemove, DuesStatement, Refusal},
};
use dctrl_ui::{
    club_reader::ClubReader, components::form, features::books, format::date, text::personal,
};
use maud::{Markup, html};
use serde_json::json;

use super::{
    Books, RECEIPT_KINDS, add_step,
    decision::{self, Fields},
    donations, download_receipt, email_switch, take_receipt,
};
use crate::{
    admin::{Admin, parts},
    common::{
        current_user::CurrentUser,
        error::{ErrorPage, changed_meanwhile, invalid, not_found},
        posted_form::PostedForm,
    },
    forms::Form,
    signing::Plan,
};

/// The field for what a line in another currency is worth.
const WORTH: &str = "worth";
/// The switch that has members told of a correction.
pub(super) const EMAIL: &str = "email";

register! {
    member("/desk/books/line/{day}/{id}", ANY, get(page));
    member("/desk/books/receipt/{day}/{id}", ANY, get(receipt));
    member("/desk/do/assign-line", ANY, composed(assign));
    member("/desk/do/attach-receipt", ANY, with_file(composed(attach)));
}

/// What deciding about lines needs.
pub(super) struct Decider<'a> {
    books: &'a Books<'a>,
    matcher: Matcher<'a>,
    known: transfers::Books,
}

impl<'a> Decider<'a> {
    /// For lines from this day on.
    pub(super) async fn of(books: &'a Books<'a>, from: &str) -> Result<Self, Refusal> {
        let (admin, site_id) = (books.admin, &books.club.site_id);
        let (reader, from): (&CurrentUser, _) = (admin, Day::parse(from).unwrap_or_default());
        Ok(Self {
            books,
            matcher: admin
                .matcher(admin.bank_overview(site_id.clone()).await?.debits)
                .await?,
            known: transfers::Books::read(reader, site_id, from).await?,
        })
    }

    /// One that serves only for its [`Self::fields`], and so reads neither lines nor members.
    pub(super) async fn for_fields(books: &'a Books<'a>) -> Result<Self, Refusal> {
        let (admin, site_id) = (books.admin, &books.club.site_id);
        let debits = admin.bank_overview(site_id.clone()).await?.debits;
        Ok(Self {
            books,
            matcher: admin.matcher_without_members(debits)?,
            known: transfers::Books::without_lines::<CurrentUser>(admin, site_id).await?,
        })
    }

    pub(super) fn fields(&self) -> Fields<'_> {
        Fields {
            matcher: &self.matcher,
            books: &self.known,
            people: &self.books.people,
        }
    }

    /// One row for each line, in their order.
    pub(super) async fn rows(
        &self,
        lines: &[BookLine],
        codes: &[(String, String)],
    ) -> Result<Vec<Row>, Refusal> {
        let (reader, refusal): (&CurrentUser, _) = (self.books.admin, |(_, why)| invalid(why));
        let said =
            Assignment::parse(self.books.club, &self.known.settings, codes).map_err(refusal)?;
        let rows = self
            .matcher
            .decide(reader, &self.known, lines, &said)
            .await?;
        let mut rows = rows.map_err(refusal)?;
        rows.sort_by_key(|row| row.outcome.line);
        Ok(rows)
    }

    /// Adds the actions that give a line these codes, which are numbered 1.
    pub(super) async fn plan(
        &self,
        mut plan: Plan,
        line: BookLine,
        codes: &[(String, String)],
        sends_email: bool,
    ) -> Result<Plan, Refusal> {
        if codes.is_empty() {
            return Err(invalid(t!("books-choose-purpose")));
        }
        let is_correction = line.booking.is_some();
        let row = self.rows(&[line], codes).await?.remove(0);
        if matches!(row.outcome.effect, Effect::Cannot | Effect::Unclear) {
            return Err(invalid(format!(
                "{}.",
                self.fields().reason(&row).trim_end_matches('.')
            )));
        }
        let now = row.line.unwrap_or_default();
        if let Some(Step::Assign(action)) = row.step {
            let is_quiet = is_correction && !sends_email;
            add_step(&mut plan, &Step::Assign(BooksAssign { is_quiet, ..action })).needs_all = true;
        }
        let complete = self.known.complete_after(self.books.club, &[&now]);
        if let Some(day) = complete.filter(|_| !now.is_open() && !plan.is_empty()) {
            let (site_id, until) = (self.books.club.site_id.clone(), day.to_string());
            plan.add(&DuesStatement { site_id, until }).needs_all = true;
        }
        Ok(plan.saying(t!("books-booked-as", what = self.books.purposes(&now))))
    }
}

impl Books<'_> {
    /// The line at a path such as `2027-01-31/ID`.
    pub(super) async fn find(&self, path: &str) -> Result<BookLine, Refusal> {
        let found = match path.split_once('/') {
            Some((day, id)) if Day::parse(day).is_some() => {
                self.admin.book_line(&self.club.site_id, day, id).await?
            }
            _ => None,
        };
        found.ok_or_else(|| not_found(t!("books-no-such-line")))
    }

    /// A form about a line, for the handler with this name.
    pub(super) fn line_form<P: dctrl_proto::action::Payload>(
        &self,
        name: &str,
        it: &BookLine,
    ) -> Form {
        let form = self.admin.composed::<P>(name, json!({}));
        form.hidden("line", it.path()).hidden("seen", it.version)
    }

    /// The line of such a form, unless somebody has assigned it since.
    pub(super) async fn posted_line(&self, posted: &PostedForm) -> Result<BookLine, Refusal> {
        self.admin.require(Permission::Cash)?;
        let it = self.find(posted.text("line")).await?;
        (it.version.to_string() == posted.text("seen"))
            .then_some(it)
            .ok_or_else(changed_meanwhile)
    }

    /// A button that accepts the suggestion for an open question.
    pub(super) fn suggestion_button(&self, it: &BookLine, row: &Row) -> Markup {
        html! {
            @if let Some(suggestion) = &row.suggestion {
                @let form = self.line_form::<BooksAssign>("assign-line", it);
                @let form = form.hidden(&format!("{}1", decision::TAKE), suggestion.codes.join(" "));
                (form.inline(&suggestion.words))
            }
        }
    }

    fn is_closed(&self, it: &BookLine) -> bool {
        it.booked_on < format!("{:04}", self.overview.closed_year + 1)
    }
}

async fn page(
    admin: Admin,
    Path((day, id)): Path<(String, String)>,
) -> Result<Response, ErrorPage> {
    let books = &Books::of(&admin).await?;
    let it = &books.find(&format!("{day}/{id}")).await?;
    let some = |amount: u64| {
        if amount > 0 {
            admin.money(amount)
        } else {
            String::new()
        }
    };
    let facts = parts::facts(&[
        (t!("bank-date"), date::day(&it.booked_on)),
        (
            t!("books-account"),
            books::account(&books.settings, &it.account_id),
        ),
        (t!("common-amount"), books::amount(books.club, it)),
        (t!("books-foreign-amount"), it.foreign_amount.clone()),
        (t!("books-expense-bank-fees"), some(it.fee)),
        (t!("books-party"), personal(&it.party)),
        (t!("books-party-account"), personal(&it.party_account)),
        (t!("books-text"), personal(&it.text)),
        (t!("books-bank-reference"), personal(&it.bank_reference)),
        (
            t!("cards-references"),
            it.references
                .iter()
                .filter(|_| it.is_fetched())
                .cloned()
                .collect::<Vec<_>>()
                .join(" "),
        ),
    ]);
    let names = json!({"site_id": admin.site_id, "booked_on": it.booked_on, "line_id": it.id});
    let remove = Form::new::<BooksRemove>(&books.path(""), names).grave(t!("books-remove-warning"));
    let buttons = html! { @if books.may_edit() && !books.is_closed(it) && !it.is_fetched() { (remove.titled()) } };
    let content = html! {
        div class="columns" {
            div class="stack" {
                (parts::card(&t!("common-details"), &buttons, &facts))
                (receipt_card(books, it))
            }
            div class="stack" {
                (purpose_card(books, it).await?)
                @if it.sum_of(BookPurpose::Donation) > 0 { (donations::card(books, it)) }
            }
        }
    };
    Ok(books.show(
        &t!(
            "books-line-title",
            day = date::day(&it.booked_on),
            amount = books::amount(books.club, it)
        ),
        &html! {},
        &content,
    ))
}

async fn purpose_card(books: &Books<'_>, it: &BookLine) -> Result<Markup, Refusal> {
    let (title, said) = (
        t!("books-booked-as-heading"),
        html! { p id="purpose" { b { (books.purposes(it)) } } },
    );
    if !books.may_edit() || it.is_sale() {
        return Ok(parts::card(&title, &html! {}, &said));
    }
    let (decider, open_row) = if it.is_open() {
        let decider = Decider::of(books, &it.booked_on).await?;
        let row = decider.rows(std::slice::from_ref(it), &[]).await?.pop();
        (decider, row)
    } else {
        (Decider::for_fields(books).await?, None)
    };
    let fields = decider.fields();
    let worth = dctrl_ui::format::number::decimal(it.amount.unsigned_abs(), books.club.decimals);
    let signed = &BookLine {
        amount: sign(it),
        ..it.clone()
    };
    let inputs = html! {
        @if !it.foreign_amount.is_empty() {
            (form::amount(&t!("books-worth-in", currency = books.club.currency), WORTH, if it.amount == 0 { "" } else { &worth }))
        }
        (fields.whole(1, signed, &t!("inputs-choose")))
        (fields.division(1, signed))
        (fields.members_on_demand(books.admin))
        @if it.booking.is_some() { (email_switch(EMAIL)) }
    };
    let form = books
        .line_form::<BooksAssign>("assign-line", it)
        .with(&inputs);
    let content = html! {
        (said)
        @if let Some(row) = &open_row {
            @if row.outcome.effect == Effect::Unclear { p class="quiet" { (fields.reason(row)) } }
            (books.suggestion_button(it, row))
        }
        @if books.is_closed(it) { p class="note" { (t!("books-line-is-closed")) } }
        (form.main().inline(&t!("common-save")))
    };
    Ok(parts::card(&title, &html! {}, &content))
}

/// -1 if money went out. A line in another currency may have no amount yet.
fn sign(it: &BookLine) -> i64 {
    if it.amount < 0 || it.foreign_amount.starts_with('−') {
        -1
    } else {
        1
    }
}

fn receipt_card(books: &Books<'_>, it: &BookLine) -> Markup {
    let attach = books.line_form::<BooksAttach>("attach-receipt", it);
    let names = json!({"site_id": books.club.site_id, "booked_on": it.booked_on, "line_id": it.id});
    let remove = books
        .admin
        .form::<BooksAttach>(names)
        .grave(t!("books-receipt-is-deleted"));
    let content = html! {
        @if it.attachment.is_some() {
            div class="acts" {
                a class="act second" href=(books.path(&format!("/receipt/{}", it.path()))) download { (t!("books-download-receipt")) }
                @if books.may_edit() && !books.is_closed(it) { (remove.dialog(&t!("common-remove"), &t!("books-remove-receipt"), &t!("common-remove"))) }
            }
        } @else if books.may_edit() {
            (attach.file(&t!("books-photo-or-pdf"), RECEIPT_KINDS).inline(&t!("books-attach")))
        } @else {
            p class="quiet" { (t!("books-no-receipt")) }
        }
    };
    parts::card(&t!("books-receipt"), &html! {}, &content)
}

async fn receipt(
    admin: Admin,
    Path((day, id)): Path<(String, String)>,
) -> Result<Response, ErrorPage> {
    let it = Books::of(&admin)
        .await?
        .find(&format!("{day}/{id}"))
        .await?;
    Ok(download_receipt(&admin, &it.booked_on, it.attachment).await?)
}

async fn assign(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let books = &Books::of(&admin).await?;
    let mut it = books.posted_line(&posted).await?;
    if !it.foreign_amount.is_empty() && !posted.text(WORTH).trim().is_empty() {
        it.amount = sign(&it) * books.amount(posted.text(WORTH).trim_start_matches(['-', '−']))?;
    }
    let codes = decision::posted(&posted).map_err(|(_, why)| invalid(why))?;
    let decider = Decider::of(books, &it.booked_on).await?;
    decider
        .plan(Plan::default(), it, &codes, !posted.text(EMAIL).is_empty())
        .await
}

async fn attach(admin: Admin, mut posted: PostedForm) -> Result<Plan, Refusal> {
    let it = Books::of(&admin).await?.posted_line(&posted).await?;
    let attachment = take_receipt(&admin, &admin.site_id, &mut posted).await?;
    Ok(Plan::of(&BooksAttach {
        site_id: admin.site_id.clone(),
        booked_on: it.booked_on,
        line_id: it.id,
        attachment: Some(attachment.ok_or_else(|| invalid(t!("common-choose-file-first")))?),
    }))
}
