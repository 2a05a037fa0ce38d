//! The admin page that shows this node's log to operators.

use axum::{extract::RawQuery, response::Response};
use dctrl_proto::v1::{LogLine, LogPage, LogRequest, RefusalCode, local_server::Local};
use dctrl_ui::format::date;
use maud::{Markup, html};

use crate::{
    admin::navigation,
    common::{current_user::CurrentUser, error::ErrorPage, query::field},
};

pub(crate) const PATH: &str = "/desk/log";
const LINES: u32 = 50;

fn link(filter: &str, before: u64) -> String {
    let mut query = form_urlencoded::Serializer::new(String::new());
    format!(
        "{PATH}?{}",
        query
            .append_pair("filter", filter)
            .append_pair("before", &before.to_string())
            .finish()
    )
}

/// `GET /desk/log`
pub(crate) async fn page(
    user: CurrentUser,
    RawQuery(query): RawQuery,
) -> Result<Response, ErrorPage> {
    let query = query.unwrap_or_default();
    let filter = field(query.as_bytes(), "filter").unwrap_or_default();
    let request = LogRequest {
        filter: filter.clone(),
        before: field(query.as_bytes(), "before")
            .unwrap_or_default()
            .parse()
            .unwrap_or_default(),
        limit: LINES,
    };
    let (found, wrong) = match user.call_hosting(request, |api, it| api.get_log(it)).await {
        Err(refusal) if refusal.code() == RefusalCode::Invalid => {
            (LogPage::default(), Some(refusal.message))
        }
        found => (found?, None),
    };
    let main = html! {
        h1 { "Log" }
        (navigation(&user, PATH))
        form method="get" action=(PATH) role="search" data-still {
            label { "Only lines with" input type="search" name="filter" value=(filter); }
            div class="acts" { button class="act" { "Show" } }
        }
        p class="quiet" { "Such as " code { "level:warn since:2h payout" } ". This is one node's log; " code { "dctrl logs" } " asks all." }
        @if let Some(wrong) = wrong { p class="fault" role="alert" { (wrong) } }
        @else if found.lines.is_empty() { p { "No such line" @if found.next > 0 { " so far" } "." } }
        @else { ul class="rows" id="lines" { @for line in &found.lines { (row(line)) } } }
        @if found.next > 0 { p { a href=(link(&filter, found.next)) { "Older lines" } } }
    };
    Ok(user.page("Log", &main))
}

fn row(line: &LogLine) -> Markup {
    html! { li {
        span class="what log" {
            span class=[["warn", "error"].contains(&line.level.as_str()).then_some("fault")] { (line.message) }
            small {
                (date::timestamp(line.time_ms)) " " (line.level) " " (line.source)
                @for one in &line.fields {
                    " " (one.name) "="
                    @if one.name == "request_id" { a href=(link(&format!("request_id={}", one.value), 0)) { (one.value) } } @else { (one.value) }
                }
            }
        }
    } }
}
