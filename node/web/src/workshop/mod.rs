//! Pages for the workshop: tools, their calendars and trainings.

mod admin;
mod admin_tool;
pub(crate) mod calendar;
mod import;
mod my_tools;
mod plug;
mod report;
mod tool;
mod training;

use std::collections::BTreeSet;

use dctrl_proto::{
    calendar::Zone,
    site::Permission,
    v1::{
        Booking, Club, Qualification, Refusal, SiteId, Tool, ToolAgent, ToolFault, ToolMonth,
        ToolSession, ToolTestResult, Training, WorkshopVisitor, bus_body::Event,
    },
};
use dctrl_ui::{format::money, table::sort_key};
use maud::{Markup, html};

use crate::{
    admin::parts::{self, Tone},
    common::{current_user::CurrentUser, error::not_found, service::or_empty},
};

/// A kind of record that these pages read.
pub(crate) trait Record: Sized {
    const TOPIC: &str;

    fn of(event: Event) -> Option<Self>;
}

macro_rules! records {
    ($($name:ident $topic:literal)+) => {
        $(impl Record for $name {
            const TOPIC: &str = $topic;

            fn of(event: Event) -> Option<Self> {
                if let Event::$name(it) = event { Some(it) } else { None }
            }
        })+
    };
}

records! {
    Booking "booking"
    Club "club"
    Qualification "qualification"
    Tool "tool"
    ToolAgent "tool-agent"
    ToolFault "tool-fault"
    ToolMonth "tool-month"
    ToolSession "tool-session"
    Training "training"
    WorkshopVisitor "workshop-visitor"
}

/// The records with these ids that the user may see. An id that ends in `/` is a prefix.
async fn load<R: Record>(user: &CurrentUser, ids: BTreeSet<String>) -> Result<Vec<R>, Refusal> {
    let events = or_empty(user.call(ids, |api, it| api.records(R::TOPIC, it)).await)?;
    Ok(events.into_iter().filter_map(R::of).collect())
}

async fn load_at<R: Record>(user: &CurrentUser, id: String) -> Result<Vec<R>, Refusal> {
    load(user, [id].into()).await
}

/// All records of a kind of which there are few.
pub(crate) async fn all<R: Record>(user: &CurrentUser) -> Result<Vec<R>, Refusal> {
    let events = or_empty(user.events(&[R::TOPIC]).await)?;
    Ok(events.into_iter().filter_map(R::of).collect())
}

/// The tools that the user may see at the sites that `is_wanted` selects, by name.
async fn tools(
    user: &CurrentUser,
    is_wanted: impl Fn(&SiteId) -> bool,
) -> Result<Vec<Tool>, Refusal> {
    let mut tools: Vec<Tool> = all(user).await?;
    tools.retain(|it| is_wanted(&it.site_id));
    tools.sort_by_cached_key(|it| sort_key(it.name()));
    user.call(tools, |api, it| api.with_use(it)).await
}

async fn find_tool(user: &CurrentUser, id: &str) -> Result<Tool, Refusal> {
    let found = load_at(user, id.to_owned()).await?;
    let found = user.call(found, |api, it| api.with_use(it)).await?.pop();
    found.ok_or_else(|| not_found(t!("workshop-no-such-tool")))
}

async fn club(user: &CurrentUser, site_id: &SiteId) -> Result<Club, Refusal> {
    Ok(load_at(user, site_id.to_string())
        .await?
        .pop()
        .unwrap_or_default())
}

/// The user's own qualifications among these trainings.
async fn held(
    user: &CurrentUser,
    training_ids: Vec<&String>,
) -> Result<Vec<Qualification>, Refusal> {
    let ids = training_ids
        .into_iter()
        .map(|id| format!("{id}/{}", user.member.id));
    load(user, ids.collect()).await
}

/// What the user is for one tool. The ledger has the last word.
#[derive(Clone, Copy)]
struct Skills {
    is_trained: bool,
    is_maintainer: bool,
    is_visitor: bool,
}

impl Skills {
    fn of(user: &CurrentUser, tool: &Tool, held: &[Qualification]) -> Self {
        let valid = || {
            held.iter()
                .filter(|it| !it.has_lapsed && tool.training_ids.contains(&it.training_id))
                .filter(|it| user.has(Permission::Tab, &it.site_id))
        };
        Self {
            is_trained: valid().next().is_some()
                || (!tool.rules().needs_training && user.has(Permission::Tab, &tool.site_id)),
            is_maintainer: valid().any(|it| it.is_maintainer && it.site_id == tool.site_id)
                || user.has(Permission::Machines, &tool.site_id),
            is_visitor: !user.has(Permission::Buy, &tool.site_id),
        }
    }
}

/// Whether a tool is free now.
fn status(tool: &Tool, zone: &Zone) -> (Tone, String) {
    let now_ms = dctrl_host::clock::now_ms();
    match tool.booked.iter().find(|it| it.until_ms > now_ms) {
        _ if tool.is_locked => (Tone::Bad, t!("workshop-locked")),
        _ if tool.wiring.is_some() && tool.test() != ToolTestResult::Passed => {
            (Tone::Warning, t!("workshop-not-ready"))
        }
        _ if !tool.session_id.is_empty() => (Tone::Warning, t!("workshop-in-use")),
        Some(it) if it.from_ms <= now_ms => (
            Tone::Warning,
            t!(
                "workshop-booked-until",
                time = calendar::soon(zone, it.until_ms)
            ),
        ),
        _ if tool.is_use_unknown => (Tone::Good, t!("workshop-not-booked")),
        Some(it) if zone.day(it.from_ms) == zone.day(now_ms) => (
            Tone::Good,
            t!(
                "workshop-free-until",
                time = calendar::soon(zone, it.from_ms)
            ),
        ),
        _ => (Tone::Good, t!("workshop-free")),
    }
}

/// The same for a member, who may have one of these bookings.
fn own_status(user: &CurrentUser, tool: &Tool, zone: &Zone, bookings: &[Booking]) -> Markup {
    let now_ms = dctrl_host::clock::now_ms();
    let own = bookings.iter().find(|it| {
        it.tool_id == tool.id
            && it.member_id == user.member.id
            && (it.from_ms..it.until_ms).contains(&now_ms)
    });
    let unbooked = Tool {
        booked: Vec::new(),
        ..tool.clone()
    };
    tag(
        match own.filter(|_| matches!(status(&unbooked, zone).0, Tone::Good)) {
            Some(it) => (
                Tone::Good,
                t!(
                    "workshop-yours-until",
                    time = calendar::soon(zone, it.until_ms)
                ),
            ),
            None => status(tool, zone),
        },
    )
}

/// How much the user can spend at a club before a debt blocks its tools. It is negative once one does.
async fn room(user: &CurrentUser, site_id: &SiteId) -> Result<i64, Refusal> {
    let list = user
        .account_page(site_id, &user.member.id, 1, String::new())
        .await?;
    let account = list.accounts.first().cloned().unwrap_or_default();
    let credit = list
        .terms
        .first()
        .filter(|_| user.has(Permission::Tab, site_id));
    Ok(account
        .balance
        .saturating_add_unsigned(credit.map_or(0, |terms| account.limit(terms))))
}

fn tag((tone, word): (Tone, String)) -> Markup {
    parts::tag(tone, &word)
}

fn amount(currency: &str, units: u64) -> String {
    money::amount(currency, units.try_into().unwrap_or(i64::MAX))
}

fn prices(tool: &Tool, currency: &str) -> String {
    dctrl_ui::features::workshop::prices(tool.prices.unwrap_or_default(), currency)
        .unwrap_or_else(|| t!("workshop-no-charge"))
}

/// Until when a training counts.
fn validity(it: &Qualification, zone: &Zone) -> String {
    let day = dctrl_ui::format::date::day(&zone.day(it.ends_ms.saturating_sub(1)).to_string());
    match it.ends_ms {
        0 => t!("workshop-does-not-lapse"),
        _ if it.has_lapsed => t!("workshop-lapsed", day = day),
        _ => t!("workshop-valid-until", day = day),
    }
}

/// A form that is folded away behind its title. While it is open, a live page does not change.
fn folded(title: &str, form: &Markup) -> Markup {
    html! { details { summary { (title) } (form) } }
}

/// The address from which a page hears that a tool has changed. Ask for it before reading the tools.
async fn changes(user: &CurrentUser) -> Result<String, Refusal> {
    let height = user.site().status().await?.height;
    Ok(crate::community::stream(&["tool".to_owned()], height))
}
