//! The admin page that shows this node's log to operators.

use axum::response::Response;
use dctrl_proto::v1::{LogLine, LogPage, LogRequest, RefusalCode, local_server::Local};
use dctrl_ui::{format::date, text};
use maud::{Markup, html};

use crate::{admin::Admin, common::error::ErrorPage};

pub(crate) const PATH: &str = "/desk/log";
const LINES: u32 = 50;

register! { member(PATH, ANY, get(page)).help("operators/monitoring").under("/desk/federation"); }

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

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let filter = admin.params.text("filter").to_owned();
    let request = LogRequest {
        filter: filter.clone(),
        before: admin.params.text("before").parse().unwrap_or_default(),
        limit: LINES,
    };
    let (found, wrong) = match admin.call_hosting(request, |api, it| api.get_log(it)).await {
        Err(refusal) if refusal.code() == RefusalCode::Invalid => {
            (LogPage::default(), Some(text::refusal(&refusal)))
        }
        found => (found?, None),
    };
    let content = html! {
        form method="get" action=(PATH) role="search" {
            label {
                (t!("log-only-lines-with")) small { (t!("log-such-as-level-warn")) }
                input type="search" name="filter" value=(filter);
            }
            div class="acts" { button class="act" { (t!("common-show")) } }
        }
        @if let Some(wrong) = wrong {
            p class="fault" role="alert" { (wrong) }
        } @else if found.lines.is_empty() {
            p { (t!("log-no-such-line")) }
        } @else {
            section { ul class="rows" id="lines" { @for line in &found.lines { (row(line)) } } }
        }
        @if found.next > 0 { p { a href=(link(&filter, found.next)) { (t!("log-older-lines")) } } }
    };
    Ok(admin.show(&t!("common-log"), &html! {}, &content))
}

fn row(line: &LogLine) -> Markup {
    html! { li {
        span class="what log" lang="en" {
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
