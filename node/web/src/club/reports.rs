//! The admin page for reports.

use axum::{extract::RawQuery, response::Response};
use dctrl_proto::v1::{GetReportRequest, Report, ReportKind, dctrl_server::Dctrl};
use dctrl_ui::{components::form, features::report};
use maud::html;

use super::admin_members;
use crate::{
    admin::{navigation, require_desk},
    common::{current_user::Holder, error::Fault, query::field},
};

/// `GET /desk/reports`
pub(crate) async fn page(holder: Holder, RawQuery(query): RawQuery) -> Result<Response, Fault> {
    require_desk(&holder)?;
    let (facts, query) = (
        holder.own_sites([].into()).await?,
        query.unwrap_or_default(),
    );
    let named = |name| field(query.as_bytes(), name).map(|text| text.trim().to_lowercase());
    let own = facts
        .sites
        .iter()
        .filter(|site| admin_members::reads(&holder, &site.id));
    let whole = holder.caller.is_officer().then_some(("", "The federation"));
    let mut sites: Vec<(&str, &str)> = own
        .map(|site| (site.id.as_str(), site.name.as_str()))
        .chain(whole)
        .collect();
    let mut kinds = report::KINDS;
    kinds.sort_by_key(|(_, name, _)| named("kind").as_deref() != Some(name));
    let (kind, name, columns) = kinds[0];
    let site = if kind == ReportKind::Settlement {
        Some(String::new())
    } else {
        named("site")
    };
    sites.sort_by_key(|(id, _)| site.as_deref() != Some(id));
    let [from, to, group] = ["from", "to", "group"].map(|name| named(name).unwrap_or_default());
    let site_id = sites.first().map_or("", |(id, _)| id).to_owned();
    let asked = GetReportRequest {
        kind: kind.into(),
        site_id,
        from,
        to,
        group,
        height: 0,
    };
    let made = holder.ask(asked.clone(), |to, it| to.get_report(it)).await;
    let asked = made
        .as_ref()
        .ok()
        .and_then(|made| made.request.clone())
        .unwrap_or(asked);
    let main = html! {
        h1 { "Reports" }
        (navigation(&holder, "/desk/reports"))
        form class="choices" method="get" data-still {
            (form::choice("Report", "kind", &kinds.map(|(_, name, _)| (name, name))))
            (form::choice("Of", "site", &sites))
            label { "Group" input name="group" placeholder="all" value=(asked.group); }
            label { "From" input name="from" placeholder="2027-01" value=(asked.from); }
            label { "To" input name="to" placeholder="2027-12" value=(asked.to); }
            button class="act second" { "Show" }
        }
        @match &made {
            Err(refusal) => p class="fault" role="status" { (refusal.message) },
            Ok(made) => {
                p class="quiet" id="about" { (made.notes.join(" ")) " Months of " (made.zone) ", up to height " (asked.height) "." }
                @if made.rows.is_empty() { p { "There is nothing to report." } } @else {
                    (report::plot(made, columns))
                    (report::table(made))
                    div class="acts" { a class="act second" id="csv" download={(name) "-" (asked.to) ".csv"} href=(file(made)) { "Save as CSV" } }
                }
            }
        }
    };
    Ok(holder.page("Reports", &main))
}

/// The file is in its link: a browser's own key is not shown when a link is followed.
fn file(made: &Report) -> String {
    let text: String =
        form_urlencoded::byte_serialize(report::spreadsheet(made).as_bytes()).collect();
    format!("data:text/csv;charset=utf-8,{}", text.replace('+', "%20"))
}
