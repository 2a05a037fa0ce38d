//! A table with filters, search, sorting, paging and export, all driven by the query string.

use std::{cell::RefCell, collections::BTreeMap, ops::Range};

use axum::response::Response;
use dctrl_ui::{
    components::form,
    csv::Dialect,
    table::{Cell, Table, plain},
};
use maud::{Markup, html};

use super::{Admin, parts};
use crate::common::response::download;

const PAGE_ROWS: usize = 50;

/// A list on a page.
pub(crate) struct Listing<'a> {
    admin: &'a Admin,
    /// The rows of this page, or all rows for a file.
    table: Table,
    /// How many rows there are on all pages.
    total: usize,
    /// The column that it is sorted by, and whether that is descending.
    order: (usize, bool),
}

/// What a row of a long list is sorted by.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum SortKey<'k> {
    Number(i64),
    /// A text that sorts as it is.
    Text(&'k str),
    /// A text that had to be prepared for sorting. A column has only one of the kinds.
    Prepared(String),
}

impl SortKey<'_> {
    /// For a day that is written like `2027-01-31`, or none. Numbers compare faster than texts.
    pub(crate) fn day(written: &str) -> Self {
        let digits = written.bytes().filter(u8::is_ascii_digit).take(8);
        Self::Number(digits.fold(0, |number, digit| number * 10 + i64::from(digit - b'0')))
    }
}

/// Searches texts that many rows share, such as the name of a status, and makes each only once.
pub(crate) struct Labels<K>(RefCell<BTreeMap<K, String>>);

impl<K: Ord> Labels<K> {
    pub(crate) fn new() -> Self {
        Self(RefCell::default())
    }

    pub(crate) fn contains(&self, key: K, word: &str, label: impl FnOnce() -> String) -> bool {
        let mut all = self.0.borrow_mut();
        all.entry(key)
            .or_insert_with(|| plain(&label()))
            .contains(word)
    }
}

/// The order that the query asks for, or else `usual`.
fn asked_order(admin: &Admin, usual: (usize, bool)) -> (usize, bool) {
    let asked = admin.params.text("sort");
    let column = asked.trim_start_matches('-').parse();
    column.map_or(usual, |column| (column, asked.starts_with('-')))
}

/// The number of the page that the query asks for, and the number of pages.
fn asked_page(admin: &Admin, total: usize) -> (usize, usize) {
    let pages = total.div_ceil(PAGE_ROWS).max(1);
    (
        admin
            .params
            .text("page")
            .parse()
            .unwrap_or(1)
            .clamp(1, pages),
        pages,
    )
}

/// How many rows to skip, and how many to take.
fn asked_rows(admin: &Admin, total: usize) -> (usize, usize) {
    match admin.params.text("format") {
        "csv" => (0, total),
        _ => ((asked_page(admin, total).0 - 1) * PAGE_ROWS, PAGE_ROWS),
    }
}

impl<'a> Listing<'a> {
    /// Searches and sorts the rows as the query asks, or else by `order`.
    pub(crate) fn new(admin: &'a Admin, mut table: Table, order: (usize, bool)) -> Self {
        table.search(admin.params.text("find"));
        let (order, total) = (asked_order(admin, order), table.count());
        table.sort(order.0, order.1);
        let (skipped, count) = asked_rows(admin, total);
        table.keep(skipped, count);
        Self {
            admin,
            table,
            total,
            order,
        }
    }

    /// Whether the query asks for one page of all rows in their usual order.
    pub(crate) fn is_plain(admin: &Admin) -> bool {
        let is_asked = |name| !admin.params.text(name).is_empty();
        !["find", "sort", "format"].into_iter().any(is_asked)
    }

    /// The positions of the rows that such a query shows, given their total.
    pub(crate) fn shown(admin: &Admin) -> impl Fn(usize) -> Range<usize> + Send + use<> {
        let asked: usize = admin.params.text("page").parse().unwrap_or(1);
        move |total| {
            let page = asked.clamp(1, total.div_ceil(PAGE_ROWS).max(1));
            (page - 1) * PAGE_ROWS..page * PAGE_ROWS
        }
    }

    /// A table of only those rows.
    pub(crate) fn plain(
        admin: &'a Admin,
        table: Table,
        total: usize,
        order: (usize, bool),
    ) -> Self {
        Self {
            admin,
            table,
            total,
            order,
        }
    }

    /// Like [`Self::new`], for a list that grows with the club: only the rows that are shown are made.
    /// `has_word` gets each word of a search in lower case and without accents.
    pub(crate) fn long<'k, T, const N: usize>(
        admin: &'a Admin,
        (headings, order): ([String; N], (usize, bool)),
        items: impl Iterator<Item = T>,
        has_word: impl Fn(&T, &str) -> bool,
        sort_key: impl Fn(&T, usize) -> SortKey<'k>,
        row: impl Fn(&T) -> [Cell; N],
    ) -> Self {
        let (query, order) = (plain(admin.params.text("find")), asked_order(admin, order));
        let words = Vec::from_iter(query.split_whitespace());
        let found = items.filter(|item| words.iter().all(|word| has_word(item, word)));
        let mut rows = Vec::from_iter(
            found
                .enumerate()
                .map(|(at, item)| (sort_key(&item, order.0), at, item)),
        );
        let compare = |one: &(SortKey<'k>, usize, T), other: &(SortKey<'k>, usize, T)| {
            let by_key = one.0.cmp(&other.0);
            (if order.1 { by_key.reverse() } else { by_key }).then(one.1.cmp(&other.1))
        };
        let total = rows.len();
        let (skipped, count) = asked_rows(admin, total);
        if skipped + count < total {
            rows.select_nth_unstable_by(skipped + count, compare);
            rows.truncate(skipped + count);
        }
        rows.sort_unstable_by(compare);
        let mut table = Table::new(&headings);
        rows[skipped..]
            .iter()
            .for_each(|(.., item)| table.row(row(item)));
        Self {
            admin,
            table,
            total,
            order,
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.total == 0
    }

    /// All rows as a file, if the query asks for that.
    pub(crate) fn export(&self, name: &str) -> Option<Response> {
        let csv = || {
            self.table.csv(Dialect {
                spreadsheet: true,
                separator: b',',
            })
        };
        let file = format!("{name}-{}.csv", self.admin.today());
        (self.admin.params.text("format") == "csv")
            .then(|| download(&file, "text/csv; charset=utf-8", csv()))
    }

    pub(crate) fn export_button(&self) -> Markup {
        html! { a class="act third" href=(self.admin.link(&[("format", "csv")])) { (t!("common-export")) } }
    }

    /// The line above the table: `filters`, and a search field with this label.
    pub(crate) fn bar(&self, filters: &Markup, search: &str) -> Markup {
        let params = &self.admin.params;
        html! {
            div class="bar" {
                div { (filters) }
                form method="get" role="search" {
                    @for (name, value) in params.pairs().filter(|(name, _)| !["find", "page"].contains(name)) {
                        (form::hidden(name, value))
                    }
                    label { span class="unseen" { (search) } input type="search" name="find" value=(params.text("find")) placeholder=(search); }
                    button class="act second" { (t!("common-search")) }
                }
            }
        }
    }

    /// One page of the table.
    pub(crate) fn render(self) -> Markup {
        let (admin, total, (column, is_descending)) = (self.admin, self.total, self.order);
        let (page, pages) = asked_page(admin, total);
        let skipped = (page - 1) * PAGE_ROWS;
        let heading = |at: usize, text: &str| {
            let sort = format!(
                "{}{at}",
                if at == column && !is_descending {
                    "-"
                } else {
                    ""
                }
            );
            html! {
                a href=(admin.link(&[("sort", &sort), ("page", "")])) {
                    (text) @if at == column { @if is_descending { " ↓" } @else { " ↑" } }
                }
            }
        };
        let to_page = |text: String, page: usize| {
            parts::link(&text, &admin.link(&[("page", &page.to_string())]))
        };
        html! {
            @if total == 0 {
                (parts::empty(&t!("listing-nothing-matches"), &parts::link(&t!("listing-show-all"), &admin.path)))
            } @else {
                div class="table" {
                    (self.table.html_with(heading))
                    div class="row" {
                        small { (t!("listing-of", total = total, first = skipped + 1, last = skipped + self.table.count())) }
                        @if page > 1 { (to_page(t!("listing-previous"), page - 1)) }
                        @if page < pages { (to_page(t!("listing-next"), page + 1)) }
                    }
                }
            }
        }
    }
}

/// How many items pass each of several filters. In a long list, fetching an item from memory takes
/// longer than testing it, so this goes through the list once.
pub(crate) fn tally<T: Copy>(
    items: impl Iterator<Item = T>,
    filters: usize,
    passes: impl Fn(T, usize) -> bool,
) -> Vec<usize> {
    let mut counts = vec![0; filters];
    for item in items {
        for (at, count) in counts.iter_mut().enumerate() {
            *count += usize::from(passes(item, at));
        }
    }
    counts
}

/// Filters, each with its value of the parameter `show`, its name and how many rows it has. The
/// first has the empty value.
pub(crate) fn chips(admin: &Admin, all: &[(&str, String, usize)]) -> Markup {
    html! {
        nav class="chips" aria-label=(t!("listing-filters")) {
            @for (value, name, count) in all {
                @let is_chosen = *value == admin.params.text("show");
                @if *count > 0 || is_chosen || value.is_empty() {
                    a href=(admin.link(&[("show", value), ("page", "")])) aria-current=[is_chosen.then_some("true")] { (name) " " (count) }
                }
            }
        }
    }
}
