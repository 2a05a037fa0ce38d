//! The overview of a member's task lists, and the budgets of their sites.
//!
//! The protocol calls a task a promise.

pub(super) mod list;
mod task;

use axum::response::Response;
use dctrl_proto::{
    site::Permission,
    v1::{Budget, ListPromiseListsRequest, dctrl_server::Dctrl},
};
use dctrl_ui::{components::form, format::money};
use maud::{Markup, html};
use serde_json::json;

use super::navigation;
use crate::common::{current_user::CurrentUser, error::ErrorPage, records::Records};

pub(crate) const PATH: &str = "/me/lists";

register! {
    member(PATH, ANY, get(page).post(submit)).help("members/tasks")
        .community(10, "lists", || t!("community-lists"));
    search_link("promise", |_, hit| {
        Some(format!("{PATH}/{}#promise-{}", hit.topic.split_once('.')?.1, hit.id))
    });
}

async fn page(user: CurrentUser) -> Result<Response, ErrorPage> {
    let request = ListPromiseListsRequest {
        member_id: user.member.id.clone(),
    };
    let own = user
        .call(request, |api, it| api.list_promise_lists(it))
        .await?;
    let named = own.lists.iter().map(|list| list.site_id.clone()).collect();
    let records = user.own_sites(named).await?;
    let kept = user
        .sites(Permission::Read)
        .map(|id| (id.as_str(), records.name_of(id)));
    let me = t!("tasks-me");
    let whose: Vec<(&str, &str)> = [("", me.as_str())].into_iter().chain(kept).collect();
    let main = html! {
        h1 data-still data-keep { (t!("community-lists")) }
        (navigation(PATH))
        section {
            @if own.lists.is_empty() { p { (t!("tasks-you-have-none-yet")) } }
            ul class="rows" {
                @for list in &own.lists {
                    li {
                        span class="what" { a href={(PATH) "/" (list.id)} id=(list.id) { (list.name) } }
                        span class="quiet" { @if list.site_id.is_empty() { (list.owner_id) } @else { (records.name_of(&list.site_id)) } }
                    }
                }
            }
            details id="new" {
                summary { (t!("tasks-make-list")) }
                (form::signed("list.set", &json!({}), &html! {
                    (form::text(&t!("equipment-its-name"), "name"))
                    @if whose.len() > 1 { (form::choice(&t!("common-for"), "site_id", &whose)) }
                    div class="acts" { button class="act" { (t!("tasks-make-it")) } }
                }))
            }
        }
        @for one in own.budgets.iter().filter(|_| user.site().has_wallet()) { (budget(&user, &records, one)) }
    };
    Ok(user.page(&t!("community-lists"), &main))
}

fn budget(user: &CurrentUser, records: &Records, budget: &Budget) -> Markup {
    let moved = |title: &str, word: &str, out: bool| {
        html! {
            details class=(if out { "out" } else { "in" }) {
                summary { (title) }
                (form::signed("budget.move", &json!({"site_id": budget.site_id, "out": out}), &html! {
                    (form::number(&t!("tasks-how-many-sats"), "sats"))
                    div class="acts" { button class="act second" { (word) } }
                }))
            }
        }
    };
    html! {
        section id={"budget-" (budget.site_id)} {
            h2 { (t!("tasks-budget-of", site = records.name_of(&budget.site_id))) }
            p class="sum" { (money::sats(budget.sats)) }
            p class="quiet" { (t!("tasks-it-pays-rewards-for")) }
            (moved(&t!("tasks-give-some-from-my"), &t!("tasks-give-to-budget"), false))
            @if user.has(Permission::Manage, &budget.site_id) { (moved(&t!("tasks-take-some-onto-my"), &t!("tasks-take"), true)) }
        }
    }
}
