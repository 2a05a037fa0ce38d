//! Search, by SQLite's full-text index.
//!
//! Each word of a record is indexed once for each of its circles (`dctrl_ledger::circles`), as a
//! term that begins with the circle's name. A query names only the reader's circles, so it never
//! touches a record that is hidden from them. For the same reason, a hit's rank depends only on its
//! own content, and not on how rare a word is among all records.
//!
//! An index is only a cache: the reader's right to see each hit is checked against the current state.
//!
//! Sales and payouts, which are most of the records, have a [lasting](crate::indexes) index. All else is
//! in a temporary one, to which a data custodian adds the words of encrypted texts. A hit counts only if
//! the reader may read the words that were found. After an erasure that index is made anew.

mod index;
mod words;

use std::collections::BTreeSet;
use std::sync::Arc;
use std::{cmp::Reverse, time::Instant};

use dctrl_auth::text_cipher::Keyring;
use dctrl_ledger::{
    StateRead,
    audience::{self, Reader},
    circles,
    search::{self, Document, EVENT, KINDS},
};
use dctrl_ledger::{personal::Viewer, query};
use dctrl_proto::v1::{BusBody, Refusal, SearchFacet, SearchHit, SearchReply, SearchRequest};
use dctrl_store::{Snapshot, Store};

use crate::Decryptor;
use crate::reading::{Next, Reading};
use crate::{read::ReadError, refusal::wrong_field};
pub use index::Index;

/// The maximum number of hits per kind. The newest are kept.
const FOUND_MAX: usize = 500;
const HITS_DEFAULT: usize = 20;
const HITS_MAX: usize = 100;

/// The temporary index, and how far it has read.
pub(crate) struct Temporary {
    pub(crate) index: Index,
    reading: Reading,
    /// The height of the last erasure or change of custodians when the index was created.
    custody_changed: u64,
    /// The keys last used for indexing. `missing_keys` has the ids of those that were unavailable.
    keyring: Option<Arc<Keyring>>,
    missing_keys: BTreeSet<String>,
}

impl Temporary {
    /// Whether the index may contain erased words, or lacks some that can now be decrypted.
    fn is_stale(&self, state: &dyn StateRead, keyring: Option<&Arc<Keyring>>) -> bool {
        let is_other = keyring.map(Arc::as_ptr) != self.keyring.as_ref().map(Arc::as_ptr);
        let has_now = |id: &String| {
            keyring
                .zip(query::text_key(state, id))
                .is_some_and(|(keyring, key)| keyring.secret(&key).is_some())
        };
        self.custody_changed != query::text_custody_changed(state)
            || (is_other && self.missing_keys.iter().any(has_now))
    }

    fn new(snapshot: &Snapshot<'_>) -> Result<Self, ReadError> {
        Ok(Self {
            index: Index::new()?,
            reading: Reading::new(snapshot)?,
            custody_changed: query::text_custody_changed(snapshot),
            keyring: None,
            missing_keys: BTreeSet::new(),
        })
    }

    /// Indexes until `until`, and returns whether it has caught up. It makes the index in `slot` if that
    /// is missing or stale, and leaves none after an error.
    pub(crate) fn update(
        slot: &mut Option<Self>,
        store: &Store,
        keyring: Option<Arc<Keyring>>,
        until: Instant,
    ) -> Result<bool, ReadError> {
        let snapshot = &store.snapshot();
        let mut own = match slot.take() {
            Some(own) if !own.is_stale(snapshot, keyring.as_ref()) => own,
            _ => Self::new(snapshot)?,
        };
        let all = Decryptor::new(snapshot, keyring.clone(), Viewer::trusted());
        let (topics, mut is_whole) = (search::topics(|kind| kind != EVENT), false);
        let followed = [&topics[..], &["role".to_owned()]].concat();
        while !is_whole && Instant::now() < until {
            let is_paging = own.reading.cursor.is_some();
            match own
                .reading
                .next(snapshot, if is_paging { &topics } else { &followed })?
            {
                Next::Take(events) => own.index.hear(&all, &events)?,
                Next::Rest => is_whole = true,
                Next::StartAgain => own = Self::new(snapshot)?,
            }
        }
        own.missing_keys.extend(all.missing_keys());
        *slot = Some(Self { keyring, ..own });
        Ok(is_whole)
    }
}

/// Refuses an unknown kind.
pub(crate) fn check(asked: &SearchRequest) -> Result<(), Refusal> {
    if asked.kind.is_empty() || KINDS.contains(&asked.kind.as_str()) {
        return Ok(());
    }
    Err(wrong_field(
        "search.kind",
        "kind",
        format!("The kinds are: {}.", KINDS.join(", ")),
    ))
}

/// Searches the temporary and the lasting index for a reader, within the topics that their token allows.
///
/// # Errors
/// If the index file cannot be read.
pub fn find(
    [temporary, lasting]: [&Index; 2],
    decryptor: &Decryptor<'_>,
    reader: &Reader,
    in_scope: &dyn Fn(&str) -> bool,
    asked: &SearchRequest,
) -> rusqlite::Result<SearchReply> {
    let state = decryptor.state;
    let (words, circles) = (
        words::asked(&asked.query),
        circles::of_reader(state, reader),
    );
    let (mut facets, mut hits) = (Vec::new(), Vec::new());
    for &kind in KINDS.iter().filter(|_| !words.is_empty()) {
        let index = if kind == EVENT { lasting } else { temporary };
        let mut found = index.find(&circles, kind, &words, FOUND_MAX + 1, |one| {
            in_scope(&one.topic)
                && one
                    .event
                    .iter()
                    .any(|event| audience::sees(state, reader, &one.topic, event))
                && decrypt_hit(decryptor, one, &words)
        })?;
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
    // A sale has its product's name, so rank it below the product.
    hits.sort_by_cached_key(|(_, one)| {
        (
            one.kind == EVENT,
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

/// Decrypts a record for its reader, and says whether they can still see all the words in it.
fn decrypt_hit(decryptor: &Decryptor<'_>, body: &mut BusBody, words: &[String]) -> bool {
    let stored = body.clone();
    decryptor.readable(body);
    let has_words = |one: Document| {
        words::found_in(&format!("{} {}", one.title, one.text), words) == words.len()
    };
    *body == stored
        || body
            .event
            .as_ref()
            .and_then(Document::of)
            .is_some_and(has_words)
}

#[cfg(test)]
mod tests;
