//! The page with a site's messages.

use axum::response::Response;
use dctrl_proto::{
    site::Permission,
    v1::{
        ListMessagesRequest, ListPresentRequest, MessageList, PresentList, SiteMessage,
        dctrl_server::Dctrl,
    },
};
use dctrl_ui::{components::form, features::message};
use maud::{Markup, html};
use serde_json::json;

use super::{navigation, stream};
use crate::common::{current_user::Holder, error::Fault, query::Asked, time};

pub(crate) const HERE: &str = "/me/messages";
const SHOWN: u32 = 30;

/// `GET /me/messages`, of a `site` and `before` a time.
pub(crate) async fn page(holder: Holder, asked: Asked) -> Result<Response, Fault> {
    let (facts, sites) = (
        holder
            .own_sites([asked.text("site").to_owned()].into())
            .await?,
        holder.sites(Permission::Tab).collect::<Vec<_>>(),
    );
    let site_id = Some(asked.text("site"))
        .filter(|id| !id.is_empty())
        .or(sites.first().copied())
        .unwrap_or_default();
    let question = ListMessagesRequest {
        site_id: site_id.to_owned(),
        before_ms: asked.number("before", 0)?,
        limit: SHOWN,
    };
    let (is_newest, writes) = (question.before_ms == 0, sites.contains(&site_id));
    let list = if site_id.is_empty() {
        MessageList::default()
    } else {
        holder.ask(question, |to, it| to.list_messages(it)).await?
    };
    let mut present = None;
    if writes {
        let question = ListPresentRequest {
            site_id: site_id.to_owned(),
        };
        present = Some(holder.ask(question, |to, it| to.list_present(it)).await?);
    }
    let live = writes.then(|| stream(&[format!("message.{site_id}")], list.height));
    let main = html! {
        h1 data-still data-follow=[live] { "Messages" }
        (navigation(HERE))
        @if site_id.is_empty() { p { "Messages are for the members of a site, and you are none yet." } }
        @if sites.len() > 1 {
            nav aria-label="Sites" {
                @for id in &sites { a href={(HERE) "?site=" (id)} aria-current=[(*id == site_id).then_some("page")] { (facts.name_of(id)) } }
            }
        }
        @if writes && is_newest {
            (form::signed("message.post", &json!({"site_id": site_id}), &html! {
                (form::lines(&format!("Your message at {}", facts.name_of(site_id)), "text", "", 3))
                (form::choice("For", "group", &[("", "All members"), ("staff", "The staff"), ("operator", "The operators")]))
                div class="acts" { button class="act" id="post" { "Send" } }
            }))
        }
        @if !list.messages.is_empty() { section { ul class="rows" { @for one in &list.messages { (row(&holder, one)) } } } }
        @if list.next_before_ms > 0 {
            a class="act third" id="older" href={(HERE) "?site=" (site_id) "&before=" (list.next_before_ms)} { "Older ones" }
        }
        @if let Some(present) = &present { (presence(present)) }
    };
    Ok(holder.page("Messages", &main))
}

fn presence(present: &PresentList) -> Markup {
    let (now, change) = if present.hidden {
        ("Nobody sees when an app of yours is connected.", "Show it")
    } else {
        ("Members see when an app of yours is connected.", "Hide it")
    };
    html! {
        details id="presence" {
            summary { "Who is connected" }
            p { @if present.member_ids.is_empty() { "Nobody, at this node." } @else { (present.member_ids.join(", ")) } }
            p class="quiet" { (now) }
            (form::button("presence.set", &json!({"hidden": !present.hidden}), change))
        }
    }
}

fn row(holder: &Holder, it: &SiteMessage) -> Markup {
    let body = |remove: bool| json!({"site_id": it.site_id, "time_ms": it.time_ms, "expected_version": it.version, "remove": remove});
    let is_own = it.author_id == holder.member.id;
    html! {
        li id={"message-" (it.number)} {
            span class="what" { strong { (it.author_id) } (message::readers(it)) }
            small { (time::time(it.time_ms)) }
            div class="below" {
                @if it.removed_by.is_empty() { p class="prose" { (it.text) } } @else { p class="quiet" { "Removed by " (it.removed_by) "." } }
                @if !it.earlier.is_empty() {
                    details {
                        summary { "Edited: version " (it.version) }
                        @for one in it.earlier.iter().rev() { small { "Until " (time::time(one.until_ms)) } p class="prose quiet" { (one.text) } }
                    }
                }
                @if it.removed_by.is_empty() && (is_own || holder.has(Permission::People, &it.site_id)) {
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
