//! How a feature describes its records as events.
//!
//! The same function makes the event for a change and for the current record, so the two cannot
//! drift apart.

use dctrl_proto::topic::{matches, matches_any};
use dctrl_proto::v1::bus_body::Event;

use crate::StateRead;
use crate::core::audience::Audience;
use crate::core::feature;
use crate::core::search::Searchable;

/// The current state of one record, as an event with its topic.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct RecordEvent {
    pub(crate) topic: String,
    pub(crate) event: Event,
}

impl RecordEvent {
    pub(crate) fn new(topic: impl Into<String>, event: Event) -> Self {
        Self {
            topic: topic.into(),
            event,
        }
    }
}

/// A table whose records are published as events.
pub(crate) struct Source {
    /// Its position in the read order. Cursors contain this number, so never reuse one.
    pub(crate) number: u8,
    /// A topic that ends in `.` is followed by the id of a machine, site or list.
    pub(crate) topic: &'static str,
    pub(crate) audience: Audience,
    pub(crate) table: &'static [u8],
    /// Makes the event for a row, if the row has one.
    pub(crate) record: fn(&dyn StateRead, &[u8], &[u8]) -> Option<RecordEvent>,
    pub(crate) search: Option<Searchable>,
    pub(crate) data_copy: DataCopy,
}

/// Which records are in a member's copy of their data, provided that the member may see them.
#[derive(Clone, Copy)]
pub(crate) enum DataCopy {
    /// Records that contain the member's id. This is fast, because other rows are not decoded.
    IfNamed,
    /// Also records that the member owns by audience, such as a payment that only names its sale.
    IfNamedOrOwned,
    /// Records that the member owns, in a table that grows with the years. Nodes keep an index of them,
    /// for which this gives the key of an event's row. No other member may see such a record.
    Indexed(fn(&Event) -> Option<Vec<u8>>),
}

impl Source {
    /// Defaults for omitted fields: not searchable, and included in the owner's copy of their data.
    pub(crate) const DEFAULT: Self = Self {
        number: u8::MAX,
        topic: "",
        audience: Audience::Officers,
        table: b"",
        record: |_, _, _| None,
        search: None,
        data_copy: DataCopy::IfNamedOrOwned,
    };

    /// Whether any record in the table could match one of these topics.
    pub(crate) fn is_wanted(&self, topics: &[String]) -> bool {
        let family = |one: &String| matches(self.topic, one);
        matches_any(topics, self.topic) || topics.iter().any(family)
    }
}

/// The sources of all features.
pub(crate) fn sources() -> impl Iterator<Item = &'static Source> {
    feature::all().flat_map(|feature| feature.records)
}
