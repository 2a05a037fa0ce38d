//! The page with everything that is stored about a member, and the same as a file.

use axum::response::Response;
use dctrl_proto::v1::{GetPersonalDataRequest, MemberId, dctrl_server::Dctrl};
use dctrl_ui::features::personal_data::sections;
use maud::{Markup, html};

use crate::common::{
    current_user::CurrentUser, error::ErrorPage, query::QueryParams, response::data_url,
};

pub(crate) const PATH: &str = "/me/data";

register! { member(PATH, ANY, get(page)).help("members/your-data").under("/me/account"); }

/// Leads to the page, for the member or for their club's staff.
pub(crate) fn link(user: &CurrentUser, member_id: &MemberId) -> Markup {
    html! {
        @if *member_id == user.member.id {
            a class="act third" id="data" href=(PATH) { (t!("data-copy-all-data-about-me")) }
        } @else {
            a class="act third" id="data" href={(PATH) "?member=" (member_id)} { (t!("data-copy-all-data-about-this")) }
        }
    }
}

/// `GET /me/data`. The query can name another `member`, or the part to go on `from`.
pub(crate) async fn page(user: CurrentUser, params: QueryParams) -> Result<Response, ErrorPage> {
    let member_id = Some(params.id("member"))
        .filter(|id: &MemberId| !id.is_empty())
        .unwrap_or_else(|| user.member.id.clone());
    let title = if member_id == user.member.id {
        t!("data-copy-all-data-about-me")
    } else {
        t!("data-copy-all-data-about", member_id = member_id)
    };
    let receipts_from = params.text("from").to_owned();
    let data = user
        .call(
            GetPersonalDataRequest {
                member_id,
                receipts_from,
            },
            |api, it| api.get_personal_data(it),
        )
        .await?;
    let file = serde_json::to_string_pretty(&data).unwrap_or_default();
    let main = html! {
        h1 data-still { (title) }
        p { (t!("data-copy-this-is-what-federation")) }
        @if data.member_id != user.member.id {
            p class="notice" { (t!("data-copy-texts-that-are-not")) }
        }
        @if !data.more_receipts.is_empty() { p class="notice" { (t!("data-copy-in-parts")) } }
        div class="acts" {
            a class="act second" id="download" download={(data.member_id) ".json"} href=(data_url("application/json", &file)) { (t!("data-copy-download-as-json")) }
            @if !data.more_receipts.is_empty() { a class="act third" id="next" href={(PATH) "?from=" (data.more_receipts)} { (t!("data-copy-next-part")) } }
        }
        @for section in sections(&data) {
            section { details open[section.is_main] {
                summary { (section.title) " (" (section.items.len()) ")" }
                ul class="rows" {
                    @for item in &section.items {
                        li { dl class="below" {
                            @for (name, value) in item {
                                dt { (name) }
                                dd class="prose" { @if value.is_code { code { (value.text) } } @else { (value.text) } }
                            }
                        } }
                    }
                }
            } }
        }
    };
    Ok(user.page(&title, &main))
}
