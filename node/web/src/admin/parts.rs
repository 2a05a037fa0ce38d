//! The small pieces that admin pages are made of.

use dctrl_ui::table::{Cell, Table};
use maud::{Markup, html};

/// The colour and sign of a tag.
#[derive(Clone, Copy)]
pub(crate) enum Tone {
    Good,
    Warning,
    Bad,
    Plain,
}

/// A status in a word or two.
pub(crate) fn tag(tone: Tone, word: &str) -> Markup {
    let (class, sign) = match tone {
        Tone::Good => ("tag", "✓ "),
        Tone::Warning => ("tag warning", "! "),
        Tone::Bad => ("tag bad", "✕ "),
        Tone::Plain => ("tag plain", ""),
    };
    html! { span class=(class) { span aria-hidden="true" { (sign) } (word) } }
}

pub(crate) fn tag_cell((tone, word): (Tone, String)) -> Cell {
    Cell::from(&word).with_html(tag(tone, &word))
}

pub(crate) fn link_cell(text: &str, path: &str) -> Cell {
    Cell::from(text).with_html(html! { a href=(path) { (text) } })
}

/// A cell for a column without a heading.
pub(crate) fn buttons_cell(buttons: &Markup) -> Cell {
    Cell::from("").with_html(html! { @if !buttons.0.is_empty() { div class="acts" { (buttons) } } })
}

/// A heading that aligns its column to the right.
pub(crate) fn right(heading: &str) -> String {
    format!(">{heading}")
}

/// A link that looks like a button.
pub(crate) fn link(text: &str, path: &str) -> Markup {
    html! { a class="act second" href=(path) { (text) } }
}

/// A box with a title, and buttons next to that.
pub(crate) fn card(title: &str, buttons: &Markup, content: &Markup) -> Markup {
    html! {
        section {
            div class="row" { h2 { (title) } @if !buttons.0.is_empty() { div class="acts" { (buttons) } } }
            (content)
        }
    }
}

/// A line in a card: some text, a smaller one below it, and something at its end.
pub(crate) fn row(text: &str, detail: &str, end: &Markup) -> Markup {
    html! { div class="row" { div { (text) @if !detail.is_empty() { small { (detail) } } } (end) } }
}

/// A short table, or a sentence if it has no rows.
pub(crate) fn table_or(table: &Table, otherwise: &str) -> Markup {
    html! {
        @if table.count() > 0 { div class="table" { (table.html()) } } @else { p class="quiet" { (otherwise) } }
    }
}

/// A large number, with what it is.
pub(crate) fn figure(name: &str, value: &str, remark: &Markup) -> Markup {
    html! { section { small { (name) } p class="sum" { (value) } small { (remark) } } }
}

/// What stands in the place of an empty list: how to add the first item.
pub(crate) fn empty(text: &str, buttons: &Markup) -> Markup {
    html! { section class="empty" { p { (text) } div class="acts" { (buttons) } } }
}

/// Names with their values. Those without a value are left out.
pub(crate) fn facts(all: &[(String, String)]) -> Markup {
    html! { dl { @for (name, value) in all.iter().filter(|(_, value)| !value.is_empty()) { dt { (name) } dd { (value) } } } }
}

/// Folds rare or grave buttons away.
pub(crate) fn more(buttons: &Markup) -> Markup {
    folded(&t!("common-more-actions"), buttons)
}

/// The same under a heading that says what they are for.
pub(crate) fn folded(summary: &str, buttons: &Markup) -> Markup {
    html! {
        @if !buttons.0.is_empty() {
            details class="rare" { summary { (summary) } div class="acts" { (buttons) } }
        }
    }
}

/// Says why something was refused.
pub(crate) fn fault(refusal: &dctrl_proto::v1::Refusal) -> Markup {
    html! { p class="fault" role="alert" { (dctrl_ui::text::refusal(refusal)) } }
}
