//! The admin page for reports.

use axum::response::Response;
use dctrl_proto::{
    site::Permission,
    v1::{GetReportRequest, Refusal, Report, ReportKind, dctrl_server::Dctrl},
};
use dctrl_ui::{
    components::form,
    features::{names, report},
    format::date,
    text,
};
use futures_util::future::OptionFuture;
use maud::html;

use crate::{
    admin::{Admin, parts},
    common::{error::ErrorPage, response::download},
    forms,
};

/// The value of the parameter `of` for the whole federation.
const WHOLE: &str = "federation";

register! {
    member("/desk/reports", ANY, get(page)).help("treasurers/reports")
        .menu(Group::Money, 70, || t!("menu-reports"),
            |it| it.may_read() || it.caller.is_officer());
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let param = |name| admin.params.text(name).to_lowercase();
    let (is_officer, has_wallet) = (admin.caller.is_officer(), admin.site().has_wallet());
    let kinds = report::KINDS.into_iter().filter(|(kind, ..)| match kind {
        ReportKind::Settlement => is_officer,
        ReportKind::Chores => has_wallet,
        ReportKind::Books => admin.terms.is_some() || !admin.currency().0.is_empty(),
        _ => true,
    });
    let (kind, name, mut columns) = kinds
        .clone()
        .find(|(_, name, _)| *name == param("kind"))
        .unwrap_or(report::KINDS[0]);
    let asks_for_whole =
        param("of") == WHOLE || admin.params.pairs().any(|pair| pair == ("site", ""));
    let is_whole = kind == ReportKind::Settlement || asks_for_whole || !admin.can(Permission::Read);
    let request = GetReportRequest {
        kind: kind.into(),
        site_id: if is_whole {
            Default::default()
        } else {
            admin.site_id.clone()
        },
        from: param("from"),
        to: param("to"),
        group: param("group"),
        height: 0,
    };
    let mut result = load(&admin, &request).await;
    let request = result
        .as_ref()
        .ok()
        .and_then(|it| it.request.clone())
        .unwrap_or(request);
    if let Ok(report) = &mut result {
        put_names(&admin, report).await?;
        columns = report::as_paid(kind, report, columns);
        if param("format") == "csv" {
            return Ok(download(
                &format!("{name}-{}.csv", request.to),
                "text/csv; charset=utf-8",
                report::spreadsheet(report),
            ));
        }
    }
    let kinds: Vec<_> = kinds
        .map(|(_, name, _)| (name.to_owned(), text::name_of("report", name)))
        .collect();
    let main = html! {
        (filters(&admin, &kinds, name, &request))
        (content(&result, columns))
        @if admin.club().is_some() && admin.can(Permission::Read) { (super::papers::year_card(&admin)) }
    };
    let buttons = html! {

    @if result.is_ok() { (parts::link(&t!("common-export"), &admin.link(&[("format", "csv")]))) } };
    let subtitle = html! { (text::name_of("report", name)) ", " (date::month(&request.from)) " – " (date::month(&request.to)) };
    Ok(admin.show_below(&t!("menu-reports"), &subtitle, &buttons, &main))
}

/// Loads a report. If it lists members, their names are read meanwhile, which takes as long in a new visit.
async fn load(admin: &Admin, request: &GetReportRequest) -> Result<Report, Refusal> {
    let lists_members = match request.kind() {
        ReportKind::Aging | ReportKind::Chores | ReportKind::Settlement => true,
        ReportKind::Balances => !request.site_id.is_empty(),
        _ => false,
    };
    let names = OptionFuture::from(lists_members.then(|| admin.people()));
    let report = admin.call(request.clone(), |api, it| api.get_report(it));
    tokio::join!(report, names).0
}

/// Replaces the ids of members, products and machines in a report's labels.
async fn put_names(admin: &Admin, report: &mut Report) -> Result<(), Refusal> {
    for (column, label) in report.labels.iter().enumerate() {
        let cells = report
            .rows
            .iter_mut()
            .filter_map(|row| row.labels.get_mut(column));
        match label.as_str() {
            "member" | "operator" => {
                let people = admin.people().await?;
                cells.for_each(|id| *id = people.names.of(&id.as_str().into()).to_owned());
            }
            "product" => {
                let cells: Vec<&mut String> = cells.collect();
                let products = admin
                    .site()
                    .products(cells.iter().map(|id| (*id).clone()).collect())
                    .await?;
                for id in cells {
                    *id = products
                        .get(id)
                        .map_or(&*id, |product| &product.name)
                        .clone();
                }
            }
            "account"
                if report
                    .request
                    .iter()
                    .any(|it| it.kind() == ReportKind::Books) =>
            {
                cells.for_each(|name| *name = text::name_of("books", &name.replace(':', "-")))
            }
            "machine" => cells.for_each(|id| *id = names::from_id(id)),
            "standing" => cells.for_each(|word| *word = text::name_of("status", word)),
            "kind" => cells.for_each(|word| match word.as_str() {
                "plan" => *word = t!("common-plan"),
                "group" => *word = t!("selected-group"),
                _ => {}
            }),
            "name" => cells
                .filter(|name| name.as_str() == "(family)")
                .for_each(|name| *name = t!("members-family")),
            _ => {}
        }
    }
    Ok(())
}

fn content(result: &Result<Report, Refusal>, columns: usize) -> maud::Markup {
    html! {
        @match result {
            Err(refusal) => p class="fault" role="status" { (text::refusal(refusal)) },
            Ok(result) if result.rows.is_empty() => p id="about" { (t!("reports-there-is-nothing-to")) },
            Ok(result) => {
                p class="quiet" id="about" { (Vec::from_iter(result.notes.iter().map(|note| text::recorded(note))).join(" ")) }
                @let plot = report::plot(result, columns);
                @if !plot.0.is_empty() { section { (plot) } }
                (report::table(result))
            }
        }
    }
}

fn filters(
    admin: &Admin,
    kinds: &[(String, String)],
    name: &str,
    request: &GetReportRequest,
) -> maud::Markup {
    let scopes = [
        (String::new(), admin.site_name().to_owned()),
        (WHOLE.to_owned(), t!("reports-whole-federation")),
    ];
    let (is_officer, is_whole) = (admin.caller.is_officer(), request.site_id.is_empty());
    html! {
        div class="bar" { form method="get" {
            label { (t!("reports-report")) (forms::select("kind", kinds, name, false, false)) }
            @if is_officer && admin.can(Permission::Read) { label { (t!("common-for")) (forms::select("of", &scopes, if is_whole { WHOLE } else { "" }, false, false)) } }
            label { (t!("reports-from")) input type="month" name="from" value=(request.from); }
            label { (t!("reports-until")) input type="month" name="to" value=(request.to); }
            (form::line(&t!("reports-only-this-group"), "group", &request.group))
            button class="act second" { (t!("common-show")) }
        } }
    }
}
