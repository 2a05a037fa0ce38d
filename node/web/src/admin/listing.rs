//! A table with filters, search, sorting, paging and export, all driven by the query string.

use axum::response::Response;
use dctrl_ui::{components::form, csv::Dialect, table::Table};
use maud::{Markup, html};

use super::{Admin, parts};
use crate::common::response::download;

const PAGE_ROWS: usize = 50;

/// A list on a page.
pub(crate) struct Listing<'a> {
    admin: &'a Admin,
    table: Table,
    /// The column that it is sorted by, and whether that is descending.
    order: (usize, bool),
}

impl<'a> Listing<'a> {
    /// Searches and sorts the rows as the query asks, or else by `order`.
    pub(crate) fn new(admin: &'a Admin, mut table: Table, order: (usize, bool)) -> Self {
        table.search(admin.params.text("find"));
        let asked = admin.params.text("sort");
        let order = asked
            .trim_start_matches('-')
            .parse()
            .map_or(order, |column| (column, asked.starts_with('-')));
        table.sort(order.0, order.1);
        Self {
            admin,
            table,
            order,
        }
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
        parts::link(&t!("common-export"), &self.admin.link(&[("format", "csv")]))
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
    pub(crate) fn render(mut self) -> Markup {
        let (admin, total, (column, is_descending)) = (self.admin, self.table.count(), self.order);
        let pages = total.div_ceil(PAGE_ROWS).max(1);
        let page = admin
            .params
            .text("page")
            .parse()
            .unwrap_or(1)
            .clamp(1, pages);
        let skipped = (page - 1) * PAGE_ROWS;
        self.table.keep(skipped, PAGE_ROWS);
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
