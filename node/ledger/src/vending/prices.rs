//! What a product costs: a site's price lists by day and class, and the [`quote`] for a buyer.
//!
//! The public price is stored in each slot, so a machine can show the price that will be quoted
//! without knowing the lists. Member discounts are worked out at the time of purchase.

pub(crate) mod member;
pub(crate) mod query;
pub(crate) mod quote;
mod set;

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Cost, Machine, PriceList, SiteId};
use prost::Message;

use crate::StateRead;
use crate::core::audience::{Audience, Circle, Whose};
use crate::core::deadlines::Queue;
use crate::core::feature::{Feature, SiteBlocker};
use crate::core::keys::text;
use crate::core::personal::{PersonalTable, TextUse, VisitText};
use crate::core::records::{RecordEvent, Source};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::responsibility::shares;
use crate::identity::{club_records, machine_records, sites};
use crate::vending::catalogue;
use crate::vending::programs::due;
use crate::vending::programs::rule::Rule;

const LISTS: &[u8] = b"price-list/";
const TURNS: &[u8] = b"price-list-turn/";
const TURN_TIMES: &[u8] = b"price-list-turn-at/";

pub(crate) static FEATURE: Feature = Feature {
    name: "price_lists",
    tables: &[&[LISTS, TURNS, TURN_TIMES]],
    actions: actions![PriceListSet],
    records: &[Source {
        number: 29,
        topic: "prices",
        audience: Audience::Member(|_, event| match event {
            Event::Prices(it) => Whose::Circle(Circle::people(&it.site_id)),
            _ => Whose::Circle(Circle::default()),
        }),
        table: LISTS,
        record: |_, key, value| Some(record(tables::decode(key, value))),
        ..Source::DEFAULT
    }],
    personal: &[PersonalTable::of_texts(LISTS, texts)],
    deadlines: &[&DAYS],
    conclude: follow_machines,
    blocks_site_removal: &[SiteBlocker::any(
        7,
        || reason!("part/site_price_lists"),
        |state, id| !of(state, id).is_empty(),
    )],
    ..Feature::NONE
};

fn texts(_: &dyn StateRead, key: &[u8], value: &[u8], visit: &mut VisitText<'_>) -> Vec<u8> {
    let mut list: PriceList = tables::decode(key, value);
    if list.class != member::MEMBERS {
        visit(&TextUse::group(&list.site_id), &mut list.class);
    }
    list.encode_to_vec()
}

/// By site: when a list begins or ends next.
static DAYS: Queue = Queue {
    table: TURNS,
    times: Some(TURN_TIMES),
    operator_of: Some(shares::of_site),
    fire: |scope, id| post(scope, &id.into()),
};

fn record(list: PriceList) -> RecordEvent {
    RecordEvent::new("prices", Event::Prices(list))
}

/// A price list's key. An empty `id` gives the prefix of all the site's lists.
fn key(site_id: &SiteId, id: &str) -> Vec<u8> {
    text(LISTS, &format!("{site_id}/{id}"))
}

/// A site's own price lists, without inherited ones.
pub(crate) fn of(state: &dyn StateRead, site_id: &SiteId) -> Vec<PriceList> {
    tables::rows(state, &key(site_id, "")).collect()
}

fn exist(state: &dyn StateRead) -> bool {
    !state.scan(LISTS, None, 1).is_empty()
}

/// The price list in force at a site for each class.
fn holding(state: &dyn StateRead, site_id: &SiteId, time_ms: u64) -> Vec<PriceList> {
    let mut found: Vec<PriceList> = Vec::new();
    for site in sites::lineage(state, site_id) {
        let mut own = of(state, &site.id);
        if own.is_empty() {
            continue;
        }
        let today = club_records::zone(state, &site.id).day(time_ms).to_string();
        own.retain(|one| {
            one.from_on <= today && (one.until_on.is_empty() || today <= one.until_on)
        });
        own.sort_by(|one, other| other.from_on.cmp(&one.from_on));
        for list in own {
            if !found.iter().any(|one| one.class == list.class) {
                found.push(list);
            }
        }
    }
    found
}

fn listed(list: &PriceList, product_id: &str) -> Option<Cost> {
    list.prices
        .iter()
        .find(|one| one.product_id == product_id)?
        .price
        .clone()
}

fn for_everybody(lists: &[PriceList], product_id: &str) -> Option<Cost> {
    listed(lists.iter().find(|list| list.class.is_empty())?, product_id)
}

/// A product's public price at a site, if a price list sets one.
pub(crate) fn posted(
    state: &dyn StateRead,
    site_id: &SiteId,
    product_id: &str,
    time_ms: u64,
) -> Option<Cost> {
    for_everybody(&holding(state, site_id, time_ms), product_id)
}

/// Sets each slot's price from the lists and any pricing script. Returns the number of slots.
pub(crate) fn post_by(scope: &mut Scope<'_>, machine: &Machine, rule: Option<&Rule>) -> usize {
    let (lists, slots) = (
        holding(scope, &machine.site, scope.time_ms()),
        catalogue::query::slots(scope, &machine.id),
    );
    let count = slots.len();
    for mut slot in slots {
        let mut price = for_everybody(&lists, &slot.product_id)
            .or_else(|| catalogue::kept_prices::at(&scope.view(), &slot.product_id, &machine.site));
        if let Some(rule) = rule {
            price = rule.post(scope, &slot, price);
        }
        if slot.price != price {
            slot.price = price;
            catalogue::stock::save(scope, slot);
        }
    }
    count
}

/// Updates the prices at and below a site, and schedules a repeat for when a list starts or ends.
pub(crate) fn post(scope: &mut Scope<'_>, site_id: &SiteId) {
    for machine in sites::machines_below(scope, site_id) {
        due::mark(scope, &machine.id);
    }
    let (zone, lists) = (club_records::zone(scope, site_id), of(scope, site_id));
    let turns = lists.iter().flat_map(|one| {
        [
            Day::parse(&one.from_on),
            Day::parse(&one.until_on).map(|day| day.plus(1)),
        ]
    });
    let next_ms = turns
        .flatten()
        .map(|day| zone.at_ms(day, 0))
        .filter(|at_ms| *at_ms > scope.time_ms())
        .min();
    DAYS.set(scope, site_id, next_ms);
}

/// Updates the prices at and below a club's site after its time zone has changed.
pub(crate) fn zone_changed(scope: &mut Scope<'_>, site_id: &SiteId) {
    for site in sites::subtree(scope, site_id) {
        if !of(scope, &site.id).is_empty() {
            post(scope, &site.id);
        }
    }
}

/// Gives machines that moved in this block the prices of their new site.
fn follow_machines(scope: &mut Scope<'_>) {
    for key in scope.changed(machine_records::MACHINES) {
        let before = tables::read::<Machine>(scope.overlay().base(), &key).map(|one| one.site);
        if let Some(now) =
            tables::read(scope, &key).filter(|now: &Machine| before.as_ref() != Some(&now.site))
        {
            due::mark(scope, &now.id);
        }
    }
}
