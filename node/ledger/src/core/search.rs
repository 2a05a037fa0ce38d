//! Which parts of a record are searchable. Each kind of record declares them in its `Source`.

use std::sync::LazyLock;

use dctrl_proto::v1::bus_body::Event;

use crate::core::records::sources;

/// The kind of sales and payouts, which are listed after all other hits. Their index outlasts a restart,
/// so they may have no encrypted text, and their circles may change only with the record.
pub const EVENT: &str = "event";

/// How the records of one source are searched.
#[derive(Clone, Copy)]
pub(crate) struct Searchable {
    /// What people can filter by. Several sources may share a kind.
    pub(crate) kind: &'static str,
    /// The kind's place among the filters, lowest first.
    pub(crate) position: u8,
    /// Returns `None` for the events of other sources.
    pub(crate) document: fn(&Event) -> Option<Document>,
}

static ALL: LazyLock<Vec<Searchable>> = LazyLock::new(|| {
    let mut all = Vec::from_iter(sources().filter_map(|source| source.search));
    all.sort_by_key(|one| one.position);
    all
});

/// The kinds of record that are searched, in the order of their filters.
pub static KINDS: LazyLock<Vec<&str>> = LazyLock::new(|| {
    let mut kinds = Vec::from_iter(ALL.iter().map(|one| one.kind));
    kinds.dedup();
    kinds
});

/// The topics of the records that are searched, for the kinds that are `wanted`.
#[must_use]
pub fn topics(wanted: impl Fn(&str) -> bool) -> Vec<String> {
    let searched = sources().filter(|source| source.search.is_some_and(|it| wanted(it.kind)));
    searched.map(|source| source.topic.to_owned()).collect()
}

/// The searchable part of one record. It never includes a member's contact details.
#[derive(Default)]
pub struct Document {
    /// One of [`KINDS`].
    pub kind: &'static str,
    /// The record's id, which is unique within its topic.
    pub id: String,
    /// Hits in the title come first.
    pub title: String,
    /// Further searchable text.
    pub text: String,
    /// Newer records come first. It is 0 if the record has no time.
    pub time_ms: u64,
    /// The record has been removed, and must no longer be found.
    pub is_gone: bool,
}

impl Document {
    /// The document of an event's record, if that is searched.
    #[must_use]
    pub fn of(event: &Event) -> Option<Self> {
        ALL.iter().find_map(|one| {
            (one.document)(event).map(|it| Self {
                kind: one.kind,
                ..it
            })
        })
    }

    /// The text is made of the `parts` that are not empty.
    pub(crate) fn new(id: &str, title: &str, parts: &[&str]) -> Self {
        let parts = parts
            .iter()
            .map(|part| part.trim())
            .filter(|part| !part.is_empty());
        Self {
            id: id.to_owned(),
            title: if title.is_empty() { id } else { title }.to_owned(),
            text: Vec::from_iter(parts).join(" · "),
            ..Self::default()
        }
    }
}
