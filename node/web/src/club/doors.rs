//! The admin page for doors: the access log, and handing out and blocking fobs.

use std::collections::{BTreeMap, BTreeSet};

use axum::{extract::RawQuery, response::Response};
use dctrl_proto::{
    action::Payload,
    fob::short,
    site::Permission,
    v1::{
        Fob, FobAdd, ListFobsRequest, ListPassagesRequest, Passage, Refusal, SiteId, Verdict,
        dctrl_server::Dctrl,
    },
};
use dctrl_ui::{
    components::form,
    features::{cash, door, names::Names},
};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{navigation, require_admin},
    common::{current_user::CurrentUser, error::ErrorPage, query::field, time},
};

pub(crate) const PATH: &str = "/desk/doors";
const DONE_PATH: &str = "/desk/doors?done";
/// How many access log entries are shown for each reader.
const LOG_ENTRIES: u32 = 12;

/// `GET /desk/doors`
pub(crate) async fn page(
    user: CurrentUser,
    RawQuery(query): RawQuery,
) -> Result<Response, ErrorPage> {
    require_admin(&user)?;
    let records = user.own_sites([].into()).await?;
    let mut readers = Vec::new();
    let machines = if user.caller.is_officer() {
        user.machines("").await?
    } else {
        user.own_machines(&[Permission::Read], false).await?
    };
    // The API returns a machine's condition only to those who may read at its site.
    for view in machines.into_iter().filter(|view| view.condition.is_some()) {
        let machine = view.machine.clone().unwrap_or_default();
        let request = ListPassagesRequest {
            machine_id: machine.id.clone(),
            limit: LOG_ENTRIES,
        };
        let entries = user
            .call(request, |api, it| api.list_passages(it))
            .await?
            .passages;
        if view.door.is_some() || !entries.is_empty() {
            readers.push((machine, view, entries));
        }
    }
    let entries = readers.iter().flat_map(|(.., entries)| entries);
    let ids: Vec<_> = entries.map(|one| &one.member_id).collect();
    let mut names = user.names(ids).await?;
    let mut issued = BTreeMap::new();
    for site in records
        .sites
        .iter()
        .filter(|site| user.may(FobAdd::ACTION, &site.id, &records))
    {
        issued.insert(&site.id, issued_at(&user, &site.id).await?);
    }
    names
        .0
        .extend(user.members_at(issued.keys().copied()).await?.0);
    // A fob works at the site that issues it and at all sites below, so parents can issue too.
    let issuers = |id: &str| {
        let find = |id: &str| records.sites.iter().find(|site| site.id == id);
        let lineage = std::iter::successors(find(id), |site| find(&site.parent));
        let mut own: Vec<_> = lineage
            .filter(|site| issued.contains_key(&site.id))
            .map(|site| (site.id.as_str(), site.name.as_str()))
            .collect();
        own.reverse();
        own
    };
    let taken = issued.values().flatten().map(|fob| &fob.id).collect();
    let whose =
        field(query.unwrap_or_default().as_bytes(), "member").map(|id| id.trim().to_lowercase());
    let main = html! {
        h1 data-still { "Doors and fobs" }
        (navigation(&user, PATH))
        (form::members(&names))
        @if readers.is_empty() { p { "There is no door that you look after. " code { "dctrl doors set" } " makes one." } }
        @if whose.is_none() {
            @for (machine, view, entries) in &readers {
                section {
                    h2 { @if let Some(one) = &view.door { (one.name) } @else { "The reader of " (machine.id) } }
                    @if let Some(one) = &view.door { p class="quiet" { (door::policy(one)) } }
                    @for alarm in view.condition.iter().flat_map(cash::needs) { p class="fault" { (alarm) } }
                    (log(entries, &names, &issuers(&machine.site), &taken))
                }
            }
        }
        @if !issued.is_empty() { (of_member(whose.as_deref(), &names, issued.values().flatten())) }
    };
    Ok(user.page("Doors and fobs", &main))
}

/// The fobs that a site has issued and that are not blocked.
async fn issued_at(user: &CurrentUser, site_id: &SiteId) -> Result<Vec<Fob>, Refusal> {
    let mut request = ListFobsRequest {
        site_id: site_id.to_owned(),
        ..ListFobsRequest::default()
    };
    let mut all = Vec::new();
    loop {
        let page = user
            .call(request.clone(), |api, it| api.list_fobs(it))
            .await?;
        all.extend(page.fobs.into_iter().filter(|fob| !fob.revoked));
        if page.next.is_empty() {
            return Ok(all);
        }
        request.after = page.next;
    }
}

/// Renders an access log. `issuers` are the sites for which the user can issue a fob.
fn log(
    entries: &[Passage],
    names: &Names,
    issuers: &[(&str, &str)],
    taken: &BTreeSet<&Vec<u8>>,
) -> Markup {
    let mut seen = BTreeSet::new();
    let mut is_free = |one: &Passage| {
        seen.insert(one.fob_id.clone())
            && matches!(one.verdict(), Verdict::Unknown | Verdict::Revoked)
            && !issuers.is_empty()
            && !taken.contains(&one.fob_id)
    };
    html! {
        ul class="rows" {
            @for one in entries {
                li {
                    span class="what" {
                        @if !one.member_id.is_empty() { strong { (names.with_id(&one.member_id)) } " · " }
                        (door::log_entry(one))
                        @if one.member_id.is_empty() && !one.fob_id.is_empty() { " " code { (short(&one.fob_id)) } }
                    }
                    span class="quiet" { (time::relative(one.time_ms)) }
                    @if is_free(one) {
                        details class="below give" {
                            summary { "Give it to a member" }
                            (form::signed_then("fob.add", &json!({"fob_id": hex::encode(&one.fob_id)}), DONE_PATH, &html! {
                                p class="quiet" { "Only if you have held it to the reader yourself, at that time." }
                                (form::member("Member", "member_id", ""))
                                (form::choice("For the site", "site_id", issuers))
                                (form::note("How it looks, such as blue", "label"))
                                div class="acts" { button class="act" { "Give" } }
                            }))
                        }
                    }
                }
            }
        }
    }
}

fn of_member<'f>(
    whose: Option<&str>,
    names: &Names,
    issued: impl Iterator<Item = &'f Fob>,
) -> Markup {
    let theirs: Vec<&Fob> = issued.filter(|fob| whose == Some(&fob.member_id)).collect();
    html! {
        section {
            h2 { "Fobs" @if let Some(id) = whose { " of " (names.with_id(&id.into())) } }
            @if whose.is_some() && theirs.is_empty() { p role="status" { "They have none from your sites." } }
            ul class="rows" {
                @for fob in theirs {
                    li {
                        span class="what" { code { (short(&fob.id)) } " " (fob.label) " · " (door::fob(fob)) }
                        (form::button("fob.revoke", &json!({"fob_id": hex::encode(&fob.id)}), "Block it"))
                    }
                }
            }
            p class="quiet" { "To give one out, hold it to a reader and " a href=(PATH) { "look again" } "." }
            form method="get" action=(PATH) {
                (form::member("To block one, find its member", "member", ""))
                div class="acts" { button class="act second" id="find" { "Show their fobs" } }
            }
        }
    }
}
