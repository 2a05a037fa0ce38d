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
    text::personal,
};
use maud::{Markup, html};
use serde_json::json;

use super::{navigation, stream};
use crate::common::{current_user::CurrentUser, error::ErrorPage, query::QueryParams, time};

pub(crate) const PATH: &str = "/me/messages";
const PAGE_SIZE: u32 = 30;

register! {
    member(PATH, ANY, get(page).post(submit)).help("members/messages")
        .community(20, "messages", || t!("messages-messages"));
    search_link("message", |_, hit| {
        Some(format!("{PATH}?site={}&before={}", hit.topic.split_once('.')?.1, hit.time_ms + 1))
    });
}

/// `GET /me/messages`. The query can name a `site`, and a time `before` which to list.
async fn page(user: CurrentUser, params: QueryParams) -> Result<Response, ErrorPage> {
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
        h1 data-still data-follow=[live] { (t!("messages-messages")) }
        (navigation(PATH))
        @if site_id.is_empty() { p { (t!("messages-messages-are-for-members")) } }
        @if sites.len() > 1 {
            nav aria-label=(t!("messages-sites")) {
                @for id in &sites { a href={(PATH) "?site=" (id)} aria-current=[(*id == site_id).then_some("page")] { (records.name_of(id)) } }
            }
        }
        @if writes && is_newest {
            (form::signed("message.post", &json!({"site_id": site_id}), &html! {
                (form::lines(&t!("messages-your-message-at", site = records.name_of(site_id)), "text", "", 3))
                (form::choice(&t!("common-for"), "group", &[("", t!("common-all-members").as_str()), ("staff", t!("messages-staff").as_str()), ("operator", t!("messages-operators").as_str())]))
                div class="acts" { button class="act" id="post" { (t!("email-send")) } }
            }))
        }
        @if !list.messages.is_empty() { section { ul class="rows" { @for one in &list.messages { (row(&user, &names, one)) } } } }
        @if list.next_before_ms > 0 {
            a class="act third" id="older" href={(PATH) "?site=" (site_id) "&before=" (list.next_before_ms)} { (t!("messages-older-messages")) }
        }
        @if let Some(present) = &present { (presence(present, &names)) }
    };
    Ok(user.page(&t!("messages-messages"), &main))
}

fn presence(present: &PresentList, names: &Names) -> Markup {
    let (now, change) = if present.hidden {
        (t!("messages-nobody-sees-when-app"), t!("messages-show-it"))
    } else {
        (t!("messages-members-see-when-app"), t!("messages-hide-it"))
    };
    html! {
        details id="presence" {
            summary { (t!("messages-who-is-connected")) }
            p { @if present.member_ids.is_empty() { (t!("messages-nobody-is-connected-to")) } @else { (present.member_ids.iter().map(|id| names.of(id)).collect::<Vec<_>>().join(", ")) } }
            p class="quiet" { (now) }
            (form::button("presence.set", &json!({"hidden": !present.hidden}), &change))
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
                @if it.removed_by.is_empty() { p class="prose" { (personal(&it.text)) } } @else { p class="quiet" { (t!("messages-removed-by", name = names.of(&it.removed_by))) } }
                @if !it.earlier.is_empty() {
                    details {
                        summary { (t!("messages-edited-version", version = it.version)) }
                        @for one in it.earlier.iter().rev() { small { (t!("messages-replaced")) ": " (time::relative(one.until_ms)) } p class="prose quiet" { (personal(&one.text)) } }
                    }
                }
                @if it.removed_by.is_empty() && (is_own || user.has(Permission::People, &it.site_id)) {
                    details class="edit" {
                        summary { @if is_own { (t!("common-change")) } @else { (t!("common-remove")) } }
                        @if is_own {
                            (form::signed("message.edit", &body(false), &html! {
                                (form::lines(&t!("messages-new-version"), "text", &it.text, 3))
                                div class="acts" { button class="act second save" { (t!("common-save")) } }
                            }))
                        }
                        (form::signed("message.edit", &body(true), &html! { button class="act third" { (t!("messages-remove-it-with-all")) } }))
                    }
                }
            }
        }
    }
}
