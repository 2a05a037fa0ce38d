//! The page with a site's messages.

use axum::response::Response;
use dctrl_proto::{
    site::Permission,
    v1::{
        ListMessagesRequest, ListPresentRequest, MessageList, PresentList, SiteId, SiteMessage,
        dctrl_server::Dctrl,
    },
};
use dctrl_ui::{
    components::form,
    features::{message, names::Names},
};
use maud::{Markup, html};
use serde_json::json;

use super::{navigation, stream};
use crate::common::{current_user::CurrentUser, error::ErrorPage, query::QueryParams, time};

pub(crate) const PATH: &str = "/me/messages";
const PAGE_SIZE: u32 = 30;

/// `GET /me/messages`. The query can name a `site`, and a time `before` which to list.
pub(crate) async fn page(user: CurrentUser, params: QueryParams) -> Result<Response, ErrorPage> {
    let (records, sites) = (
        user.own_sites([params.text("site").into()].into()).await?,
        user.sites(Permission::Tab).collect::<Vec<_>>(),
    );
    let asked = SiteId::from(params.text("site"));
    let site_id = Some(&asked)
        .filter(|id| !id.is_empty())
        .or(sites.first().copied())
        .unwrap_or_default();
    let request = ListMessagesRequest {
        site_id: site_id.clone(),
        before_ms: params.number("before", 0)?,
        limit: PAGE_SIZE,
    };
    let (is_newest, writes) = (request.before_ms == 0, sites.contains(&site_id));
    let list = if site_id.is_empty() {
        MessageList::default()
    } else {
        user.call(request, |api, it| api.list_messages(it)).await?
    };
    let mut present = None;
    if writes {
        let request = ListPresentRequest {
            site_id: site_id.clone(),
        };
        present = Some(user.call(request, |api, it| api.list_present(it)).await?);
    }
    let named = list.messages.iter().flat_map(|one| {
        one.member_ids
            .iter()
            .chain([&one.author_id, &one.removed_by])
    });
    let ids: Vec<_> = named
        .chain(present.iter().flat_map(|it| &it.member_ids))
        .collect();
    let names = user.names(ids).await?;
    let live = writes.then(|| stream(&[format!("message.{site_id}")], list.height));
    let main = html! {
        h1 data-still data-follow=[live] { "Messages" }
        (navigation(PATH))
        @if site_id.is_empty() { p { "Messages are for the members of a site, and you are none yet." } }
        @if sites.len() > 1 {
            nav aria-label="Sites" {
                @for id in &sites { a href={(PATH) "?site=" (id)} aria-current=[(*id == site_id).then_some("page")] { (records.name_of(id)) } }
            }
        }
        @if writes && is_newest {
            (form::signed("message.post", &json!({"site_id": site_id}), &html! {
                (form::lines(&format!("Your message at {}", records.name_of(site_id)), "text", "", 3))
                (form::choice("For", "group", &[("", "All members"), ("staff", "The staff"), ("operator", "The operators")]))
                div class="acts" { button class="act" id="post" { "Send" } }
            }))
        }
        @if !list.messages.is_empty() { section { ul class="rows" { @for one in &list.messages { (row(&user, &names, one)) } } } }
        @if list.next_before_ms > 0 {
            a class="act third" id="older" href={(PATH) "?site=" (site_id) "&before=" (list.next_before_ms)} { "Older ones" }
        }
        @if let Some(present) = &present { (presence(present, &names)) }
    };
    Ok(user.page("Messages", &main))
}

fn presence(present: &PresentList, names: &Names) -> Markup {
    let (now, change) = if present.hidden {
        ("Nobody sees when an app of yours is connected.", "Show it")
    } else {
        ("Members see when an app of yours is connected.", "Hide it")
    };
    html! {
        details id="presence" {
            summary { "Who is connected" }
            p { @if present.member_ids.is_empty() { "Nobody, at this node." } @else { (present.member_ids.iter().map(|id| names.of(id)).collect::<Vec<_>>().join(", ")) } }
            p class="quiet" { (now) }
            (form::button("presence.set", &json!({"hidden": !present.hidden}), change))
        }
    }
}

fn row(user: &CurrentUser, names: &Names, it: &SiteMessage) -> Markup {
    let body = |remove: bool| json!({"site_id": it.site_id, "time_ms": it.time_ms, "expected_version": it.version, "remove": remove});
    let is_own = it.author_id == user.member.id;
    html! {
        li id={"message-" (it.number)} {
            span class="what" { strong { (names.with_id(&it.author_id)) } (message::readers(it, names)) }
            small { (time::relative(it.time_ms)) }
            div class="below" {
                @if it.removed_by.is_empty() { p class="prose" { (it.text) } } @else { p class="quiet" { "Removed by " (names.of(&it.removed_by)) "." } }
                @if !it.earlier.is_empty() {
                    details {
                        summary { "Edited: version " (it.version) }
                        @for one in it.earlier.iter().rev() { small { "Until " (time::relative(one.until_ms)) } p class="prose quiet" { (one.text) } }
                    }
                }
                @if it.removed_by.is_empty() && (is_own || user.has(Permission::People, &it.site_id)) {
                    details class="edit" {
                        summary { @if is_own { "Change" } @else { "Remove" } }
                        @if is_own {
                            (form::signed("message.edit", &body(false), &html! {
                                (form::lines("The new version", "text", &it.text, 3))
                                div class="acts" { button class="act second save" { "Save" } }
                            }))
                        }
                        (form::signed("message.edit", &body(true), &html! { button class="act third" { "Remove it with all its versions" } }))
                    }
                }
            }
        }
    }
}
