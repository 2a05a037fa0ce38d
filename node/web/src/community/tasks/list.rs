//! The page of one task list: open and finished tasks, the trash, and sharing.

use axum::{
    extract::Path,
    http::StatusCode,
    response::{IntoResponse, Response},
};
use dctrl_proto::{
    site::Permission,
    task_list::Replica,
    v1::{
        MemberId, Promise, PromiseFields, PromiseList, Refusal, RefusalCode, dctrl_server::Dctrl,
    },
};
use dctrl_ui::{components::form, features::task as words, format::money, text};
use maud::{Markup, html};
use serde_json::json;

use super::task::{self, ListAccess};
use crate::{
    common::{current_user::CurrentUser, error::ErrorPage, query::QueryParams},
    community::{navigation, stream, tasks},
};

/// How many tasks of each section fit on one page.
const SHOWN_MAX: usize = 50;

register! { member("/me/lists/{list}", ANY, get(page).post(submit)); }

/// The members whom a list and its tasks name.
fn involved<'l>(list: &'l PromiseList, tasks: &[&'l Promise]) -> Vec<&'l MemberId> {
    let mut ids = Vec::from_iter(list.member_ids.iter().chain([&list.owner_id]));
    for task in tasks {
        ids.extend([&task.by_id, &task.to_id]);
        ids.extend(task.conflicts.iter().map(|one| &one.member_id));
    }
    ids
}

async fn load(user: &CurrentUser, id: &str) -> Result<Replica, Refusal> {
    let mut replica = Replica::default();
    while replica.hear(
        user.call(replica.question(id), |api, it| api.get_promises(it))
            .await?,
    ) {}
    Ok(replica)
}

/// Unlike an error page, this has the script that makes the browser forget its copy of the list.
fn gone(user: &CurrentUser, refusal: &Refusal) -> Response {
    let main = html! { h1 { (t!("list-there-is-no-such")) } p { (text::refusal(refusal)) } (navigation(tasks::PATH)) };
    (
        StatusCode::NOT_FOUND,
        user.page(&t!("list-there-is-no-such"), &main),
    )
        .into_response()
}

/// `GET /me/lists/{list}`. The query can name a `tag`, and an offset `from`.
async fn page(
    user: CurrentUser,
    Path(id): Path<String>,
    params: QueryParams,
) -> Result<Response, ErrorPage> {
    let replica = match load(&user, &id).await {
        Err(refusal) if refusal.code() == RefusalCode::Notfound => {
            return Ok(gone(&user, &refusal));
        }
        replica => replica?,
    };
    let (last, tag, from) = (
        &replica.last,
        params.text("tag"),
        params.number::<usize>("from", 0)?,
    );
    let list = last.list.clone().unwrap_or_default();
    let mut all = replica.by_urgency();
    let mut ids = involved(&list, &all);
    ids.extend(last.scores.iter().map(|one| &one.member_id));
    let names = user.names(ids).await?;
    let access = ListAccess {
        names: &names,
        own: &user.member.id,
        manages: list.owner_id == user.member.id || user.has(Permission::Read, &list.site_id),
        pays: user.has(Permission::Cash, &list.site_id),
        today: &last.today,
        list: &list,
    };
    let tags = std::collections::BTreeSet::from_iter(
        all.iter()
            .filter(|one| one.is_open())
            .flat_map(|one| one.says().tags.clone()),
    );
    all.retain(|one| tag.is_empty() || one.says().tags.iter().any(|one| one == tag));
    let link = |tag: &str, from: usize| {
        let query = form_urlencoded::Serializer::new(String::new())
            .extend_pairs([("tag", tag), ("from", &from.to_string())])
            .finish();
        format!("{}/{id}?{query}", tasks::PATH)
    };
    let part = |is_meant: fn(&Promise) -> bool| {
        let meant: Vec<&&Promise> = all.iter().filter(|one| is_meant(one)).skip(from).collect();
        (!meant.is_empty()).then(|| html! {
            ul class="rows" { @for one in meant.iter().take(SHOWN_MAX) { (task::row(&access, one)) } }
            @if meant.len() > SHOWN_MAX { a class="act third" href=(link(tag, from + SHOWN_MAX)) { (t!("menu-more")) } }
        })
    };
    let main = html! {
        h1 data-still data-keep data-follow=(stream(&[format!("promise.{id}"), format!("list.{id}")], last.height)) { (list.name) }
        (navigation(tasks::PATH))
        @if !list.site_id.is_empty() { p class="quiet" id="budget" { (t!("list-budget-has", amount = money::sats(last.budget_sats))) } }
        @if !tags.is_empty() {
            nav aria-label=(t!("list-tags")) {
                a href=(link("", 0)) aria-current=[tag.is_empty().then_some("page")] { (t!("common-all")) }
                @for one in tags.iter().take(SHOWN_MAX) { a href=(link(one, 0)) aria-current=[(one == tag).then_some("page")] { "#" (one) } }
            }
        }
        section id="open" { (part(Promise::is_open).unwrap_or_else(|| html! { p { (t!("list-nothing-is-open")) } })) }
        section {
            (new(&access))
            @if let Some(rows) = part(|one| !one.is_open() && !one.is_trashed()) { details id="ended" { summary { (t!("list-ended")) } (rows) } }
            @if let Some(rows) = part(Promise::is_trashed) { details id="trash" { summary { (t!("list-trash-for-30-days")) } (rows) } }
            @if !last.scores.is_empty() {
                details id="scores" {
                    summary { (t!("list-who-has-kept-their")) }
                    dl { @for one in &last.scores { dt { (names.of(&one.member_id)) } dd { (words::score(one)) } } }
                }
            }
            (sharing(&access, &list))
        }
    };
    Ok(user.page(&list.name, &main))
}

fn new(access: &ListAccess<'_>) -> Markup {
    let none = PromiseFields::default();
    let one = |kind: &str, title: &str, queued: &str, more: Markup| {
        let body = json!({"list_id": access.list.id, "kind": kind, "fields": {"tags": []}});
        html! {
            details id={"new-" (kind)} {
                summary { (title) }
                (form::signed("promise.make", &body, &html! {
                    (form::later(kind, queued))
                    (task::binding("fields", &none)) (more) (task::loose("fields", &none))
                    div class="acts" { button class="act" { (t!("members-add")) } }
                }))
            }
        }
    };
    html! {
        (one("chore", &t!("list-add-chore"), &t!("list-new-chore"), html! { @if access.pays { (task::reward("fields", &none)) } }))
        (one("pledge", &t!("list-pledge-something"), &t!("list-new-pledge"), form::line(&t!("list-to-which-member-optional"), "to_id", "")))
        (one("settlement", &t!("list-promise-to-pay"), &t!("list-new-settlement"), html! {
            (form::line(&t!("list-to-which-member-leave"), "to_id", ""))
            (form::count(&t!("list-sats-for-them"), "fields.sats", 0))
        }))
    }
}

fn sharing(access: &ListAccess<'_>, list: &PromiseList) -> Markup {
    let with = |but: &str| {
        let member_ids: Vec<&MemberId> = list.member_ids.iter().filter(|id| *id != but).collect();
        json!({"list_id": list.id, "expected_version": list.version, "name": list.name, "member_ids": member_ids})
    };
    let leave = |word: &str, remove: bool| {
        let body = json!({"list_id": list.id, "remove": remove});
        form::signed_then(
            "list.leave",
            &body,
            tasks::PATH,
            &html! { button class="act third" { (word) } },
        )
    };
    html! {
        details id="sharing" {
            summary { (t!("list-who-has-this-list")) }
            ul class="rows" {
                li { @if list.site_id.is_empty() { (access.names.with_id(&list.owner_id)) } @else { (t!("list-all-members-of", site = list.site_id)) } }
                @for id in &list.member_ids {
                    li { span { (access.names.with_id(id)) } @if access.manages { (form::button("list.set", &with(id), &t!("list-stop-sharing"))) } }
                }
            }
            p class="quiet" { (t!("list-whoever-runs-one-of")) }
            @if access.manages {
                (form::signed("list.set", &with(""), &html! {
                    (form::line(&t!("equipment-its-name"), "name", &list.name))
                    label { (t!("list-share-it-with-this")) input name="member_ids" autocomplete="off" autocapitalize="none"; }
                    div class="acts" { button class="act second" { (t!("common-change")) } }
                }))
                details { summary { (t!("list-remove-list")) } p { (t!("list-its-finished-tasks-are")) } (leave(&t!("list-remove-it"), true)) }
            } @else if list.member_ids.iter().any(|id| id == access.own) {
                (leave(&t!("list-leave-this-list"), false))
            }
        }
    }
}
