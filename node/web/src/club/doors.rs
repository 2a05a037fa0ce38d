//! The admin page for doors: the access log, and handing out and blocking fobs.

use std::collections::{BTreeMap, BTreeSet};

use axum::{extract::RawQuery, response::Response};
use dctrl_proto::{
    action::Payload,
    fob::short,
    site::Permission,
    v1::{
        Fob, FobAdd, ListFobsRequest, ListPassagesRequest, Passage, Refusal, Verdict,
        dctrl_server::Dctrl,
    },
};
use dctrl_ui::{
    components::form,
    features::{cash, door},
};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{navigation, require_desk},
    common::{current_user::Holder, error::Fault, query::field, time},
};

pub(crate) const HERE: &str = "/desk/doors";
const DONE: &str = "/desk/doors?done";
/// Of each reader.
const PASSAGES: u32 = 12;

/// `GET /desk/doors`
pub(crate) async fn page(holder: Holder, RawQuery(query): RawQuery) -> Result<Response, Fault> {
    require_desk(&holder)?;
    let facts = holder.own_sites([].into()).await?;
    let mut readers = Vec::new();
    let machines = if holder.caller.is_officer() {
        holder.machines("").await?
    } else {
        holder.own_machines(&[Permission::Read], false).await?
    };
    // The condition is shown to who may read there.
    for view in machines.into_iter().filter(|view| view.condition.is_some()) {
        let machine = view.machine.clone().unwrap_or_default();
        let question = ListPassagesRequest {
            machine_id: machine.id.clone(),
            limit: PASSAGES,
        };
        let passages = holder
            .ask(question, |to, it| to.list_passages(it))
            .await?
            .passages;
        if view.door.is_some() || !passages.is_empty() {
            readers.push((machine, view, passages));
        }
    }
    let mut given = BTreeMap::new();
    for site in facts
        .sites
        .iter()
        .filter(|site| holder.may(FobAdd::ACTION, &site.id, &facts))
    {
        given.insert(&site.id, given_at(&holder, &site.id).await?);
    }
    // The site, and those above it: a fob is for the one that gives it out, and for all below.
    let givers = |id: &str| {
        let find = |id: &str| facts.sites.iter().find(|site| site.id == id);
        let lineage = std::iter::successors(find(id), |site| find(&site.parent));
        let mut own: Vec<_> = lineage
            .filter(|site| given.contains_key(&site.id))
            .map(|site| (site.id.as_str(), site.name.as_str()))
            .collect();
        own.reverse();
        own
    };
    let taken = given.values().flatten().map(|fob| &fob.id).collect();
    let whose =
        field(query.unwrap_or_default().as_bytes(), "member").map(|id| id.trim().to_lowercase());
    let main = html! {
        h1 data-still { "Doors and fobs" }
        (navigation(&holder, HERE))
        @if readers.is_empty() { p { "There is no door that you look after. " code { "dctrl doors set" } " makes one." } }
        @if whose.is_none() {
            @for (machine, view, passages) in &readers {
                section {
                    h2 { @if let Some(one) = &view.door { (one.name) } @else { "The reader of " (machine.id) } }
                    @if let Some(one) = &view.door { p class="quiet" { (door::policy(one)) } }
                    @for words in view.condition.iter().flat_map(cash::needs) { p class="fault" { (words) } }
                    (log(passages, &givers(&machine.site), &taken))
                }
            }
        }
        @if !given.is_empty() { (of_member(whose.as_deref(), given.values().flatten())) }
    };
    Ok(holder.page("Doors and fobs", &main))
}

/// Those that are not blocked.
async fn given_at(holder: &Holder, site_id: &str) -> Result<Vec<Fob>, Refusal> {
    let mut question = ListFobsRequest {
        site_id: site_id.to_owned(),
        ..ListFobsRequest::default()
    };
    let mut all = Vec::new();
    loop {
        let page = holder
            .ask(question.clone(), |to, it| to.list_fobs(it))
            .await?;
        all.extend(page.fobs.into_iter().filter(|fob| !fob.revoked));
        if page.next.is_empty() {
            return Ok(all);
        }
        question.after = page.next;
    }
}

/// `givers` are the sites in whose name the reader can give out a fob.
fn log(passages: &[Passage], givers: &[(&str, &str)], taken: &BTreeSet<&Vec<u8>>) -> Markup {
    let mut seen = BTreeSet::new();
    let mut is_free = |one: &Passage| {
        seen.insert(one.fob_id.clone())
            && matches!(one.verdict(), Verdict::Unknown | Verdict::Revoked)
            && !givers.is_empty()
            && !taken.contains(&one.fob_id)
    };
    html! {
        ul class="rows" {
            @for one in passages {
                li {
                    span class="what" {
                        @if !one.member_id.is_empty() { strong { (one.member_id) } " · " }
                        (door::log_entry(one))
                        @if one.member_id.is_empty() && !one.fob_id.is_empty() { " " code { (short(&one.fob_id)) } }
                    }
                    span class="quiet" { (time::time(one.time_ms)) }
                    @if is_free(one) {
                        details class="below give" {
                            summary { "Give it to a member" }
                            (form::signed_then("fob.add", &json!({"fob_id": hex::encode(&one.fob_id)}), DONE, &html! {
                                p class="quiet" { "Only if you have held it to the reader yourself, at that time." }
                                (form::id("Their member id", "member_id"))
                                (form::choice("For the site", "site_id", givers))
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

fn of_member<'f>(whose: Option<&str>, given: impl Iterator<Item = &'f Fob>) -> Markup {
    let theirs: Vec<&Fob> = given.filter(|fob| whose == Some(&fob.member_id)).collect();
    html! {
        section {
            h2 { "Fobs" @if let Some(id) = whose { " of " (id) } }
            @if whose.is_some() && theirs.is_empty() { p role="status" { "They have none from your sites." } }
            ul class="rows" {
                @for fob in theirs {
                    li {
                        span class="what" { code { (short(&fob.id)) } " " (fob.label) " · " (door::fob(fob)) }
                        (form::button("fob.revoke", &json!({"fob_id": hex::encode(&fob.id)}), "Block it"))
                    }
                }
            }
            p class="quiet" { "To give one out, hold it to a reader and " a href=(HERE) { "look again" } "." }
            form method="get" action=(HERE) {
                (form::id("To block one: the member's id", "member"))
                div class="acts" { button class="act second" id="find" { "Show their fobs" } }
            }
        }
    }
}
