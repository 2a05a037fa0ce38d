//! Shows what booking a statement would do, with fields to decide or overrule each row.

use dctrl_import::matching::{Effect, transfers::Row};
use dctrl_proto::v1::BookLine;
use dctrl_ui::{
    features::books,
    table::{Cell, Table},
    terminal::safe::shortened,
};
use maud::{Markup, html};

use super::Matched;
use crate::{admin::parts, club::books::decision::Fields};

/// How many rows of each table are shown, so that the form stays within what a node reads.
const UNCLEAR_MAX: usize = 200;
const OTHERS_MAX: usize = 500;

/// A row's line, or one with the transfer's amount if the books will not keep it.
fn line(row: &Row) -> BookLine {
    row.line.clone().unwrap_or_else(|| BookLine {
        amount: row.transfer.amount,
        ..BookLine::default()
    })
}

fn decision(fields: &Fields<'_>, row: &Row) -> Markup {
    let (number, line) = (row.outcome.line, &line(row));
    let whole = fields.whole(number, line, &t!("books-decide-later"));
    html! {
        @if row.line.is_none() || line.amount == 0 {
            // It gets no line, or its amount has to be converted on the line's own page.
            @if row.line.is_some() { (t!("books-decide-later")) }
        } @else if row.suggestion.is_some() {
            (fields.suggestion(row))
            @if line.is_return { (fields.division(number, line)) }
            details { summary { (t!("books-something-else")) } (whole) @if !line.is_return { (fields.division(number, line)) } }
        } @else {
            (whole) (fields.division(number, line))
        }
    }
}

fn overruling(fields: &Fields<'_>, row: &Row) -> Markup {
    let (names, id) = (&fields.people.names, &row.outcome.member_id);
    html! {
        @if row.outcome.effect == Effect::Pay { (names.of(id)) }
        details { summary { (t!("books-change")) } (fields.whole(row.outcome.line, &line(row), &t!("books-as-shown"))) }
    }
}

/// How many rows are `wanted`, and a table of the first ones. Its last column has the `control`.
fn table(
    matched: &Matched<'_>,
    (wanted, most): (impl Fn(&Row) -> bool, usize),
    [why, what]: [String; 2],
    control: impl Fn(&Row) -> Markup,
) -> (usize, Markup) {
    let mut table = Table::new(&[
        t!("books-party-and-text"),
        t!("bank-date"),
        parts::right(&t!("common-amount")),
        why,
        what,
    ]);
    let rows = Vec::from_iter(matched.review.rows.iter().filter(|row| wanted(row)));
    for row in rows.iter().take(most) {
        let it = &row.transfer;
        table.row([
            Cell::from("").with_html(
                html! { (shortened(&it.name, 80)) small { (shortened(&it.text, 200)) } },
            ),
            Cell::day(&it.booked_on.to_string()),
            books::amount(matched.matcher.club, &line(row)).into(),
            matched.fields().reason(row).into(),
            Cell::from("").with_html(control(row)),
        ]);
    }
    let html = html! {
        div class="table" { (table.html()) }
        @if rows.len() > most { small { (t!("bank-first-rows", count = most)) } }
    };
    (rows.len(), html)
}

pub(super) fn render(matched: &Matched<'_>) -> Markup {
    let fields = &matched.fields();
    let is_unclear = |row: &Row| row.outcome.effect == Effect::Unclear;
    let headings = [t!("bank-why-it-is-unclear"), t!("books-decision")];
    let unclear = table(matched, (is_unclear, UNCLEAR_MAX), headings, |row| {
        decision(fields, row)
    });
    let is_matched = |row: &Row| matches!(row.outcome.effect, Effect::Pay | Effect::Add);
    let headings = [t!("books-booked-as-heading"), t!("common-member")];
    let paying = table(matched, (is_matched, OTHERS_MAX), headings, |row| {
        overruling(fields, row)
    });
    let [before, others] = [true, false].map(|is_known| {
        let wanted = |row: &Row| {
            row.outcome.effect == Effect::Nothing && (row.is_kept || row.line.is_some()) == is_known
        };
        let control = |row: &Row| html! { @if row.line.is_some() { (Fields::another(row)) } };
        table(
            matched,
            (wanted, OTHERS_MAX),
            [t!("common-details"), String::new()],
            control,
        )
    });
    let mut passed_over = Table::new(&[t!("import-line"), t!("common-details")]);
    for (line, why) in matched.statement.passed_over.iter().take(OTHERS_MAX) {
        passed_over.row([&line.to_string(), why]);
    }
    let passed_over = (
        matched.statement.passed_over.len(),
        parts::table_or(&passed_over, ""),
    );
    let folded = |(count, table): &(usize, Markup), title: String| {
        html! { @if *count > 0 { section { details { summary { (title) } (table) } } } }
    };
    html! {
        div class="stack" {
            @if unclear.0 > 0 {
                (parts::card(&t!("bank-need-decision", count = unclear.0), &html! {}, &html! {
                    small { (t!("bank-what-you-leave-stays")) }
                    (unclear.1)
                }))
            }
            (parts::card(&t!("bank-matched", count = paying.0), &html! {}, &html! {
                @if paying.0 > 0 { (paying.1) } @else { p class="quiet" { (t!("bank-no-new-transfer-matches")) } }
            }))
            (folded(&before, t!("bank-booked-before", count = before.0)))
            (folded(&others, t!("bank-left-out", count = others.0)))
            (folded(&passed_over, t!("bank-rows-that-move-no", count = passed_over.0)))
            (fields.members())
        }
    }
}
