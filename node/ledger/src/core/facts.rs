//! How a feature describes its records as events.
//!
//! The same function makes the event for a change and for the current record, so the two cannot
//! drift apart.

use dctrl_proto::topic::{matches, matches_any};
use dctrl_proto::v1::bus_body::Event;

use crate::StateRead;
use crate::core::audience::Audience;
use crate::core::feature;

/// How one thing is.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Fact {
    pub(crate) topic: String,
    pub(crate) event: Event,
}

impl Fact {
    pub(crate) fn new(topic: impl Into<String>, event: Event) -> Self {
        Self {
            topic: topic.into(),
            event,
        }
    }
}

/// A table of things that are told of.
pub(crate) struct Source {
    /// Its place in the order in which one is told, which cursors name: never that
    /// of another source, nor of one that there was.
    pub(crate) number: u8,
    /// Their topic; one that ends in `.` is followed by whose they are.
    pub(crate) topic: &'static str,
    pub(crate) audience: Audience,
    pub(crate) table: &'static [u8],
    /// What is told of a row, if anything.
    pub(crate) fact: fn(&dyn StateRead, &[u8], &[u8]) -> Option<Fact>,
}

impl Source {
    /// Whether something in the table may have one of these topics.
    pub(crate) fn is_wanted(&self, topics: &[String]) -> bool {
        let family = |one: &String| matches(self.topic, one);
        matches_any(topics, self.topic) || topics.iter().any(family)
    }
}

/// What is told of all features.
pub(crate) fn sources() -> impl Iterator<Item = &'static Source> {
    feature::all().flat_map(|feature| feature.facts)
}
