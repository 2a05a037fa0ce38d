//! Search, by SQLite's full-text index in a temporary file.
//!
//! Each word of a record is filed once for each of its circles (`dctrl_ledger::circles`), as a
//! term that begins with the circle's name. A question names only the reader's circles, so that it
//! touches no term of a record that is hidden from them. Hits are ranked by what they are
//! themselves, never by how rare a word is among all records.
//!
//! The index is made of the state when somebody searches first, and follows the frames from there
//! whenever somebody searches again. It is no truth: each hit is judged by the present state.

mod document;
mod index;
mod reading;
mod words;

use std::{
    cmp::Reverse,
    time::{Duration, Instant},
};

use dctrl_ledger::{
    StateRead,
    audience::{self, Reader},
    circles,
};
use dctrl_proto::v1::{Refusal, SearchFacet, SearchHit, SearchReply, SearchRequest};
use dctrl_store::Snapshot;

use crate::{read::ReadError, refusal::wrong_field};
use document::{Document, KINDS};
pub use index::Index;
use reading::Reading;

/// Of each kind, the newest.
const FOUND_MAX: usize = 500;
const HITS_DEFAULT: usize = 20;
const HITS_MAX: usize = 100;
/// For how long one question lets the index read on.
const READING_MAX: Duration = Duration::from_secs(2);

/// A node's index, and how far it has read.
pub(crate) struct Finder {
    index: Index,
    reading: Reading,
}

impl Finder {
    /// Answers with the one in `slot`, which is made if there is none. After an error there is
    /// none again.
    pub(crate) fn answer(
        slot: &mut Option<Self>,
        snapshot: &Snapshot<'_>,
        reader: &Reader,
        in_scope: &dyn Fn(&str) -> bool,
        asked: &SearchRequest,
    ) -> Result<SearchReply, ReadError> {
        check(asked)?;
        let mut finder = match slot.take() {
            Some(finder) => finder,
            None => Self {
                index: Index::new()?,
                reading: Reading::default(),
            },
        };
        let is_whole =
            finder
                .reading
                .go_on(&finder.index, snapshot, Instant::now() + READING_MAX)?;
        let reply = find(&finder.index, snapshot, reader, in_scope, asked)?;
        *slot = Some(finder);
        Ok(SearchReply {
            height: snapshot.height()?,
            incomplete: !is_whole,
            ..reply
        })
    }
}

fn check(asked: &SearchRequest) -> Result<(), Refusal> {
    if asked.kind.is_empty() || KINDS.contains(&asked.kind.as_str()) {
        return Ok(());
    }
    Err(wrong_field(
        "search.kind",
        "kind",
        format!("The kinds are: {}.", KINDS.join(", ")),
    ))
}

/// What a reader finds in an index, of the topics that are in the scope of their token.
///
/// # Errors
/// If its file cannot be read.
pub fn find(
    index: &Index,
    state: &dyn StateRead,
    reader: &Reader,
    in_scope: &dyn Fn(&str) -> bool,
    asked: &SearchRequest,
) -> rusqlite::Result<SearchReply> {
    let (words, circles) = (
        words::asked(&asked.query),
        circles::of_reader(state, reader),
    );
    let (mut facets, mut hits) = (Vec::new(), Vec::new());
    for kind in KINDS.into_iter().filter(|_| !words.is_empty()) {
        let mut found = index.find(&circles, kind, &words, FOUND_MAX + 1)?;
        found.retain(|one| {
            in_scope(&one.topic)
                && one
                    .event
                    .iter()
                    .any(|event| audience::sees(state, reader, &one.topic, event))
        });
        let more = found.len() > FOUND_MAX;
        found.truncate(FOUND_MAX);
        if !found.is_empty() {
            facets.push(SearchFacet {
                kind: kind.to_owned(),
                count: found.len().try_into().unwrap_or(u32::MAX),
                more,
            });
        }
        if asked.kind.is_empty() || asked.kind == kind {
            hits.extend(found.iter().filter_map(|body| {
                Some((body.topic.clone(), Document::of(body.event.as_ref()?)?))
            }));
        }
    }
    // A sale is named after its product, and stands behind it.
    hits.sort_by_cached_key(|(_, one)| {
        (
            one.kind == document::EVENT,
            Reverse(words::found_in(&one.title, &words)),
            Reverse(one.time_ms),
            one.id.clone(),
        )
    });
    let limit = if asked.limit == 0 {
        HITS_DEFAULT
    } else {
        HITS_MAX.min(asked.limit as usize)
    };
    let hit = |(topic, one): (String, Document)| SearchHit {
        snippet: words::snippet(&one.text, &words),
        kind: one.kind.to_owned(),
        topic,
        id: one.id,
        title: one.title,
        time_ms: one.time_ms,
    };
    let hits = hits
        .into_iter()
        .skip(asked.offset as usize)
        .take(limit)
        .map(hit)
        .collect();
    Ok(SearchReply {
        hits,
        facets,
        words,
        ..SearchReply::default()
    })
}

#[cfg(test)]
mod tests;
