//! The admin page for reports.

use axum::{extract::RawQuery, response::Response};
use dctrl_proto::v1::{GetReportRequest, ReportKind, dctrl_server::Dctrl};
use dctrl_ui::{components::form, features::report};
use maud::html;

use super::admin_members;
use crate::common::response::data_url;
use crate::{
    admin::{navigation, require_admin},
    common::{current_user::CurrentUser, error::ErrorPage, query::field},
};

/// `GET /desk/reports`
pub(crate) async fn page(
    user: CurrentUser,
    RawQuery(query): RawQuery,
) -> Result<Response, ErrorPage> {
    require_admin(&user)?;
    let (records, query) = (user.own_sites([].into()).await?, query.unwrap_or_default());
    let named = |name| field(query.as_bytes(), name).map(|text| text.trim().to_lowercase());
    let own = records
        .sites
        .iter()
        .filter(|site| admin_members::may_read(&user, &site.id));
    let whole = user.caller.is_officer().then_some(("", "The federation"));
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
    let site_id = sites.first().map_or("", |(id, _)| id).into();
    let request = GetReportRequest {
        kind: kind.into(),
        site_id,
        from,
        to,
        group,
        height: 0,
    };
    let result = user
        .call(request.clone(), |api, it| api.get_report(it))
        .await;
    let request = result
        .as_ref()
        .ok()
        .and_then(|result| result.request.clone())
        .unwrap_or(request);
    let main = html! {
        h1 { "Reports" }
        (navigation(&user, "/desk/reports"))
        form class="choices" method="get" data-still {
            (form::choice("Report", "kind", &kinds.map(|(_, name, _)| (name, name))))
            (form::choice("Of", "site", &sites))
            label { "Group" input name="group" placeholder="all" value=(request.group); }
            label { "From" input name="from" placeholder="2027-01" value=(request.from); }
            label { "To" input name="to" placeholder="2027-12" value=(request.to); }
            button class="act second" { "Show" }
        }
        @match &result {
            Err(refusal) => p class="fault" role="status" { (refusal.message) },
            Ok(result) => {
                p class="quiet" id="about" { (result.notes.join(" ")) " Months of " (result.zone) ", up to height " (request.height) "." }
                @if result.rows.is_empty() { p { "There is nothing to report." } } @else {
                    (report::plot(result, columns))
                    (report::table(result))
                    div class="acts" { a class="act second" id="csv" download={(name) "-" (request.to) ".csv"} href=(data_url("text/csv", &report::spreadsheet(result))) { "Save as CSV" } }
                }
            }
        }
    };
    Ok(user.page("Reports", &main))
}
