//! Reads the current records as events.
//!
//! A change is emitted once, in the block that makes it. A new subscriber, or one that was away for
//! longer than blocks are kept, needs no history: [`page`] returns the current state as the same
//! events that its last changes were emitted as.
//!
//! Vends and top-ups are included even after they have ended, because a payment to their address
//! counts for ever. A payment is included once the federation believes it.
//!
//! Events that leave no record are absent: orders, beacons, reports, evidence and the ends of
//! blocks. So are proofs. A client that trusts no single node follows the certified frames instead.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use dctrl_proto::topic::matches_any;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{BusBody, GetFacts, Refusal, VendState};
use prost::Message;

use crate::StateRead;
use crate::core::audience::{self, Reader};
use crate::core::page::short_of;
use crate::core::records::{RecordEvent, Source, sources};
use crate::core::refuse::invalid;
use crate::core::tables;
use crate::identity::visibility;
use crate::money::vend_records;

/// The maximum number of events per page.
pub const PAGE_EVENTS_MAX: usize = 1000;
/// Bytes of a page, but for one with a single event: a message may have 1 MiB, and
/// a payout with many transactions of many coins half of that.
const PAGE_BYTES_MAX: usize = 512 * 1024;
/// Rows that are read for one page, wanted or not.
const PAGE_ROWS_MAX: usize = 10_000;
/// Rows read together.
const STEP_ROWS: usize = 128;

/// One page of current records.
#[derive(Clone, Debug, PartialEq)]
pub struct Page {
    /// Height of the state that was read.
    pub height: u64,
    /// The records as events. They carry the state's height and time, and no position in a block.
    pub events: Vec<BusBody>,
    /// Where the next page begins; empty after the last.
    pub next: Vec<u8>,
}

/// The source with this number, or else the next one.
fn source_from(number: u8) -> Option<&'static Source> {
    static BY_NUMBER: LazyLock<BTreeMap<u8, &Source>> =
        LazyLock::new(|| sources().map(|it| (it.number, it)).collect());
    BY_NUMBER.range(number..).next().map(|(_, source)| *source)
}

/// A page of the current records that `reader` may see, starting after `cursor`. Empty `topics`
/// (see [`dctrl_proto::topic`]) means all topics. Both `events_max` and [`PAGE_EVENTS_MAX`] limit
/// its size. An empty page is not necessarily the last.
///
/// # Errors
/// INVALID for a malformed cursor.
pub fn page(
    state: &dyn StateRead,
    reader: &Reader,
    topics: &[String],
    cursor: &[u8],
    events_max: usize,
) -> Result<Page, Refusal> {
    let wanted = GetFacts {
        topics: topics.to_vec(),
        cursor: cursor.to_vec(),
        events_max: events_max.try_into().unwrap_or(u32::MAX),
        skips_finished_sales: false,
    };
    page_within(state, reader, &wanted, &|_| true)
}

/// Like [`page`], for a request, and restricted to the topics that `allowed` accepts.
///
/// # Errors
/// As [`page`].
pub fn page_within(
    state: &dyn StateRead,
    reader: &Reader,
    wanted: &GetFacts,
    allowed: &dyn Fn(&str) -> bool,
) -> Result<Page, Refusal> {
    let (topics, (mut number, mut after)) = (&wanted.topics, parse(&wanted.cursor)?);
    let mut page = Growing::new(state, topics, wanted.events_max as usize);
    while let Some(source) = source_from(number) {
        // Behind which row the page can end: of one that it does not show, a reader
        // may not learn the key.
        let mut shown = after.clone().unwrap_or_else(|| source.table.to_vec());
        let mut reached = shown.clone();
        let cursor =
            |reached: &[u8], shown: &[u8]| [&[source.number], &*short_of(reached, shown)].concat();
        while source.is_wanted(topics) && audience::may(reader, source.audience) {
            let rows = state.scan(source.table, after.as_deref(), STEP_ROWS);
            for (key, value) in &rows {
                let record = match wanted.skips_finished_sales && is_finished_sale(source, value) {
                    true => None,
                    false => (source.record)(state, key, value),
                };
                let sees = |record: &RecordEvent| {
                    visibility::sees(state, reader, &record.topic, &record.event)
                };
                let record = record.filter(|record| allowed(&record.topic)).filter(sees);
                let is_shown = record.is_some();
                if !page.takes(record) {
                    return Ok(page.ends(cursor(&reached, &shown)));
                }
                reached.clone_from(key);
                if is_shown {
                    shown.clone_from(key);
                }
                if page.is_full() {
                    return Ok(page.ends(cursor(&reached, &shown)));
                }
            }
            if rows.len() < STEP_ROWS {
                break;
            }
            after = rows.into_iter().last().map(|(key, _)| key);
        }
        (number, after) = (source.number + 1, None);
    }
    Ok(page.ends(Vec::new()))
}

fn is_finished_sale(source: &Source, value: &[u8]) -> bool {
    /// Two fields of a `Vend`, which decode much faster than the whole.
    #[derive(Message)]
    struct Outcome {
        #[prost(enumeration = "VendState", tag = "6")]
        state: i32,
        #[prost(string, tag = "10")]
        address: String,
    }
    let is_finished = |it: Outcome| it.state() == VendState::Dispensed && it.address.is_empty();
    source.table == vend_records::VENDS && Outcome::decode(value).is_ok_and(is_finished)
}

/// Looks up a topic's records by id, without a table scan, and returns those that `reader` may see.
/// An id is a row's key without the table prefix. An id ending in `/` matches as a prefix, such as
/// `hall/` for the roles at that site.
#[must_use]
pub fn with_ids(
    state: &dyn StateRead,
    reader: &Reader,
    topic: &str,
    ids: &BTreeSet<String>,
) -> Vec<Event> {
    let Some(source) = sources().find(|source| source.topic == topic) else {
        return Vec::new();
    };
    let rows = ids.iter().flat_map(|id| {
        let key = [source.table, id.as_bytes()].concat();
        if id.ends_with('/') {
            tables::walk(state, &key).collect()
        } else {
            Vec::from_iter(state.get(&key).map(|value| (key, value)))
        }
    });
    rows.filter_map(|(key, value)| (source.record)(state, &key, &value))
        .filter(|record| visibility::sees(state, reader, &record.topic, &record.event))
        .map(|record| record.event)
        .collect()
}

struct Growing<'q> {
    topics: &'q [String],
    events_max: usize,
    bytes: usize,
    rows: usize,
    /// What all events have in common.
    form: BusBody,
    events: Vec<BusBody>,
}

impl<'q> Growing<'q> {
    fn new(state: &dyn StateRead, topics: &'q [String], events_max: usize) -> Self {
        let meta = tables::meta(state);
        Self {
            topics,
            events_max: match events_max {
                0 => PAGE_EVENTS_MAX,
                asked => asked.min(PAGE_EVENTS_MAX),
            },
            bytes: 0,
            rows: 0,
            form: BusBody {
                cluster: meta.cluster,
                height: meta.height,
                time_ms: meta.time_ms,
                ..BusBody::default()
            },
            events: Vec::new(),
        }
    }

    /// Takes a record if it is wanted. Returns false if it belongs on the next page.
    fn takes(&mut self, record: Option<RecordEvent>) -> bool {
        self.rows += 1;
        let Some(record) = record.filter(|record| matches_any(self.topics, &record.topic)) else {
            return true;
        };
        let body = BusBody {
            topic: record.topic,
            event: Some(record.event),
            ..self.form.clone()
        };
        let bytes = self.bytes + body.encoded_len();
        if bytes > PAGE_BYTES_MAX && !self.events.is_empty() {
            return false;
        }
        self.bytes = bytes;
        self.events.push(body);
        true
    }

    fn is_full(&self) -> bool {
        self.events.len() >= self.events_max
            || self.bytes >= PAGE_BYTES_MAX
            || self.rows >= PAGE_ROWS_MAX
    }

    fn ends(self, next: Vec<u8>) -> Page {
        Page {
            height: self.form.height,
            events: self.events,
            next,
        }
    }
}

/// The number of the source that a cursor stands in, and the row.
fn parse(cursor: &[u8]) -> Result<(u8, Option<Vec<u8>>), Refusal> {
    let Some((number, key)) = cursor.split_first() else {
        return Ok((0, None));
    };
    let source = sources().find(|source| source.number == *number);
    match source {
        Some(source) if key.starts_with(source.table) => Ok((*number, Some(key.to_vec()))),
        _ => Err(invalid("cursor", reason!("facts.cursor"))),
    }
}

#[cfg(test)]
mod tests {
    use dctrl_proto::v1::{Member, MemberChanged};

    use super::*;

    fn page() -> Growing<'static> {
        Growing {
            topics: &[],
            events_max: PAGE_EVENTS_MAX,
            bytes: 0,
            rows: 0,
            form: BusBody::default(),
            events: Vec::new(),
        }
    }

    #[test]
    fn a_page_ends_before_the_event_that_makes_it_too_long() {
        let long = |parts: usize| {
            let name = "x".repeat(PAGE_BYTES_MAX / 4 * parts);
            let member = Some(Member {
                name,
                ..Member::default()
            });
            let event = Event::Member(MemberChanged { member });
            Some(RecordEvent::new("member", event))
        };
        let mut page_of_two = page();
        assert!(page_of_two.takes(long(1)) && page_of_two.takes(long(2)));
        assert!(!page_of_two.takes(long(1)) && !page_of_two.takes(long(9)));
        assert_eq!(page_of_two.events.len(), 2);
        // One alone goes, however long it is.
        let mut page_of_one = page();
        assert!(page_of_one.takes(long(5)) && page_of_one.is_full());
        assert!(!page_of_one.takes(long(1)));
    }
}
