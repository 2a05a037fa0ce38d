//! Receives a member list or a bank statement, and lets people correct how its columns are read.

use std::sync::Arc;

use axum::response::Response;
use dctrl_auth::fresh_request_id;
use dctrl_import::{Columns, DateOrder, Options, SheetError};
use dctrl_proto::v1::Refusal;
use dctrl_ui::{
    components::form,
    table::{Cell, Table},
    text,
};
use maud::{Markup, html};

use crate::{
    admin::Admin,
    common::{
        error::{ErrorPage, invalid, not_found},
        posted_form::{File, PostedForm},
        query::QueryParams,
        response::redirect,
    },
    forms,
};
use dctrl_proto::site::Permission;

/// Begins the name of a parameter that says what a column holds. The column's header follows.
const COLUMN: &str = "column:";

/// The form that sends a file to the present page.
pub(crate) fn form(admin: &Admin, label: &str, accept: &str) -> Markup {
    html! {
        form method="post" action={(admin.path) "?site=" (admin.site_id)} enctype="multipart/form-data" {
            label { (label) input type="file" name="file" accept=(accept) required; }
            div class="acts" { button class="act" { (t!("upload-upload-and-check")) } }
        }
    }
}

/// Keeps the posted file, and leads to its review below the present path.
pub(crate) async fn receive(admin: Admin, posted: PostedForm) -> Result<Response, ErrorPage> {
    if !admin.can(Permission::Cash) {
        admin.require(Permission::People)?;
    }
    let error = |refusal| ErrorPage::before_payment(refusal, &admin.path);
    let file = posted
        .file
        .ok_or_else(|| error(invalid(t!("common-choose-file-first"))))?;
    let id = hex::encode(fresh_request_id());
    admin
        .app
        .uploads
        .put(admin.owner(), &id, file.bytes.len(), file);
    Ok(redirect(&format!(
        "{}/{id}?site={}",
        admin.path, admin.site_id
    )))
}

pub(crate) fn find(admin: &Admin, id: &str) -> Result<Arc<File>, Refusal> {
    let file = admin.app.uploads.get(admin.owner(), id);
    file.ok_or_else(|| not_found(t!("upload-this-upload-is-no")))
}

/// How to read the file, as the review page has chosen. `fields` are those of its kind of file.
pub(crate) fn options(admin: &Admin, params: &QueryParams, fields: &[&str]) -> Options {
    let chosen = params
        .pairs()
        .filter_map(|(name, field)| Some((field, name.strip_prefix(COLUMN)?)));
    let chosen: Vec<(&str, &str)> = chosen.collect();
    // Once somebody has chosen, nothing is guessed: every other field is left out.
    let others = fields
        .iter()
        .filter(|field| !chosen.is_empty() && chosen.iter().all(|(it, _)| it != *field));
    let columns = chosen
        .iter()
        .copied()
        .filter(|(field, _)| !field.is_empty())
        .chain(others.map(|field| (*field, "")));
    Options {
        today: admin.today().0,
        dates: match params.text("dates") {
            "dmy" => Some(DateOrder::DayFirst),
            "mdy" => Some(DateOrder::MonthFirst),
            "ymd" => Some(DateOrder::YearFirst),
            _ => None,
        },
        columns: columns
            .map(|(field, header)| (field.to_owned(), header.to_owned()))
            .collect(),
    }
}

/// Why a file cannot be read, without advice that is meant for the command line.
pub(crate) fn explain(error: &SheetError) -> Refusal {
    invalid(match error {
        SheetError::MissingColumn { field, .. } => t!(
            "upload-no-column-was-recognised",
            field = text::name_of("column", field)
        ),
        other => t!("upload-file-cannot-be-read", why = other),
    })
}

/// The same for the fault of one row.
pub(crate) fn for_pages(fault: &str) -> String {
    let advice = fault.rfind(" (--column ").filter(|_| fault.ends_with(')'));
    fault[..advice.unwrap_or(fault.len())]
        .replace("|ymd", "")
        .replace("--dates dmy|mdy", &t!("upload-under-how-columns-were"))
        .replace(" (--plan)", "")
}

/// The choices for the parameter `dates`.
pub(crate) fn date_orders() -> [(String, String); 4] {
    let orders = [
        ("", t!("upload-as-file-shows")),
        ("dmy", t!("upload-day-first-31-01")),
        ("mdy", t!("upload-month-first-01-31")),
        ("ymd", t!("upload-year-first")),
    ];
    orders.map(|(value, words)| (value.to_owned(), words))
}

/// Shows how each column was read, in a form that reads the file again. `more` has further fields.
pub(crate) fn columns(admin: &Admin, columns: &Columns, is_open: bool, more: &Markup) -> Markup {
    let fields = columns
        .fields
        .iter()
        .map(|field| ((*field).to_owned(), text::name_of("column", field)));
    let fields: Vec<_> = [(String::new(), t!("common-not-imported"))]
        .into_iter()
        .chain(fields)
        .collect();
    let mut table = Table::new(&[
        t!("upload-column-in-file"),
        t!("upload-first-value"),
        t!("upload-read-as"),
    ]);
    for one in &columns.readings {
        let select = forms::select(
            &format!("{COLUMN}{}", one.header),
            &fields,
            one.field.unwrap_or_default(),
            false,
            false,
        );
        let select = html! { label { span class="unseen" { (one.header) } (select) } };
        table.row([
            Cell::from(&one.header),
            format!("{:.60}", one.example).into(),
            Cell::from("").with_html(select),
        ]);
    }
    let unread: Vec<&str> = columns
        .readings
        .iter()
        .filter(|one| one.field.is_none())
        .map(|one| one.header.as_str())
        .collect();
    html! {
        @if !columns.readings.is_empty() {
            section {
                details open[is_open] {
                    summary { (t!("upload-how-columns-were-read")) }
                    form method="get" action=(admin.path) {
                        (form::hidden("site", &admin.site_id))
                        div class="table inner" { (table.html()) }
                        label { (t!("upload-dates")) (forms::select("dates", &date_orders(), admin.params.text("dates"), false, false)) }
                        (more)
                        div class="acts" { button class="act second" { (t!("upload-read-file-again")) } }
                    }
                }
                @if !unread.is_empty() { small { (t!("upload-not-imported", columns = unread.join(", "))) } }
            }
        }
    }
}
