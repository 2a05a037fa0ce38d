//! The records and their terms, in SQLite.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_ledger::circles;
use dctrl_ledger::search::{Document, KINDS};
use dctrl_proto::v1::BusBody;
use dctrl_proto::v1::bus_body::Event;
use prost::Message;
use rusqlite::{Connection, OptionalExtension, Result, Row, params};

use super::words;
use crate::Decryptor;

/// A record's number starts with its timestamp, so the newest are found without a full scan. These
/// low bits distinguish records from the same millisecond.
const NUMBER_BITS: u32 = 18;

const SCHEMA: &str = "
    CREATE TABLE IF NOT EXISTS records (number INTEGER PRIMARY KEY, name TEXT UNIQUE, rests_on TEXT, body BLOB);
    CREATE INDEX IF NOT EXISTS resting ON records (rests_on) WHERE rests_on IS NOT NULL;
    CREATE VIRTUAL TABLE IF NOT EXISTS terms USING fts5 (
        words, content = '', contentless_delete = 1, detail = none, tokenize = \"ascii tokenchars '-_'\"
    );
    CREATE VIRTUAL TABLE IF NOT EXISTS uses USING fts5vocab (terms, instance);";

/// A prefix with at most this many completions is queried as separate whole words.
const COMPLETIONS_MAX: usize = 8;

/// The full-text index of all searchable records.
pub struct Index(Connection);

/// Builds a term that stays one token: circles consist of ids, and words have no ASCII punctuation.
fn term(circle: &str, kind: &str, word: &str) -> String {
    let kind = KINDS
        .iter()
        .position(|one| *one == kind)
        .unwrap_or_default();
    format!("{circle}_{kind:02}{word}")
}

fn body(row: &Row<'_>) -> Result<BusBody> {
    Ok(BusBody::decode(row.get_ref(0)?.as_blob()?).unwrap_or_default())
}

impl Index {
    /// Creates an empty index in an anonymous file, which is deleted when the index is dropped.
    ///
    /// # Errors
    /// If SQLite cannot make it.
    pub fn new() -> Result<Self> {
        let connection = Connection::open("")?;
        connection.execute_batch("PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF;")?;
        Self::within(connection)
    }

    /// Uses the index in a database, which gets an empty one if it has none.
    pub(crate) fn within(connection: Connection) -> Result<Self> {
        connection.execute_batch(SCHEMA)?;
        Ok(Self(connection))
    }

    pub(crate) fn connection(&self) -> &Connection {
        &self.0
    }

    #[cfg(test)]
    pub(super) fn segments(&self) -> Result<u32> {
        let count = "SELECT count(DISTINCT segid) FROM terms_idx";
        self.0.query_row(count, [], |row| row.get(0))
    }

    /// Indexes events, taking their audiences from the decryptor's state.
    ///
    /// # Errors
    /// If its file cannot be written.
    pub fn hear(&self, decryptor: &Decryptor<'_>, bodies: &[BusBody]) -> Result<()> {
        self.0.execute_batch("SAVEPOINT events")?;
        let mut unwritten = BTreeMap::new();
        for one in bodies {
            self.file(decryptor, one, &mut unwritten)?;
        }
        for what in bodies
            .iter()
            .filter_map(|one| changes_audience(one.event.as_ref()?))
            .collect::<BTreeSet<_>>()
        {
            let mut resting = self
                .0
                .prepare_cached("SELECT body FROM records WHERE rests_on = ?1")?;
            for one in resting
                .query_map([what], body)?
                .collect::<Result<Vec<_>>>()?
            {
                self.file(decryptor, &one, &mut unwritten)?;
            }
        }
        // SQLite begins a new segment of the index whenever a number is lower than the one before.
        let mut add = self
            .0
            .prepare_cached("INSERT INTO terms (rowid, words) VALUES (?1, ?2)")?;
        for (number, terms) in unwritten {
            add.execute(params![number, terms])?;
        }
        self.0.execute_batch("RELEASE events")
    }

    /// Writes a record, and adds its terms to `unwritten` by its number.
    fn file(
        &self,
        decryptor: &Decryptor<'_>,
        bus_body: &BusBody,
        unwritten: &mut BTreeMap<i64, String>,
    ) -> Result<()> {
        let mut readable = bus_body.clone();
        decryptor.readable(&mut readable);
        let document = readable.event.as_ref().and_then(Document::of);
        let Some((event, document)) = bus_body.event.as_ref().zip(document) else {
            return Ok(());
        };
        let name = format!("{} {}", bus_body.topic, document.id);
        let mut remove = self
            .0
            .prepare_cached("DELETE FROM records WHERE name = ?1 RETURNING number")?;
        if let Some(before) = remove
            .query_row([&name], |row| row.get::<_, i64>(0))
            .optional()?
            && unwritten.remove(&before).is_none()
        {
            self.0
                .prepare_cached("DELETE FROM terms WHERE rowid = ?1")?
                .execute([before])?;
        }
        if document.is_gone {
            return Ok(());
        }
        let first = document
            .time_ms
            .min((1 << (62 - NUMBER_BITS)) - 1)
            .cast_signed()
            << NUMBER_BITS;
        let mut last = self
            .0
            .prepare_cached("SELECT max(number) FROM records WHERE number BETWEEN ?1 AND ?2")?;
        // Records without a time share the number range below all timestamped records.
        let span = if first == 0 {
            1 << 48
        } else {
            1 << NUMBER_BITS
        };
        let number = last
            .query_row([first, first + span - 1], |row| {
                row.get::<_, Option<i64>>(0)
            })?
            .unwrap_or(first)
            + 1;
        let rests_on = (document.kind == "member").then_some(&document.id);
        let mut add = self
            .0
            .prepare_cached("INSERT INTO records VALUES (?1, ?2, ?3, ?4)")?;
        add.execute(params![number, name, rests_on, bus_body.encode_to_vec()])?;

        let all: BTreeSet<String> = words::of(&document.title)
            .chain(words::of(&document.text))
            .map(|(_, word)| word)
            .collect();
        let circles = circles::of_record(decryptor.state, &bus_body.topic, event);
        let terms: Vec<String> = circles
            .iter()
            .flat_map(|circle| all.iter().map(|word| term(circle, document.kind, word)))
            .collect();
        unwritten.insert(number, terms.join(" "));
        Ok(())
    }

    /// The query terms that match this prefix. Whole terms are preferred: SQLite reads their
    /// records newest first and can stop early, whereas for a prefix it first merges all matches.
    fn beginning_with(&self, begin: &str) -> Result<Vec<String>> {
        let mut next = self
            .0
            .prepare_cached("SELECT term FROM uses WHERE term >= ?1 LIMIT 1")?;
        let (mut terms, mut from) = (Vec::new(), begin.to_owned());
        while terms.len() <= COMPLETIONS_MAX {
            let found: Option<String> = next.query_row([&from], |row| row.get(0)).optional()?;
            let Some(term) = found.filter(|term| term.starts_with(begin)) else {
                return Ok(terms);
            };
            terms.push(format!("\"{term}\""));
            // A space sorts before every character that a term can contain.
            from = term + " ";
        }
        Ok(vec![format!("\"{begin}\"*")])
    }

    /// The newest records of a kind in these circles that match every word as a prefix. Only
    /// records that `keep` accepts are counted, so the count reveals nothing about the others.
    pub(super) fn find(
        &self,
        circles: &[String],
        kind: &str,
        words: &[String],
        most: usize,
        mut keep: impl FnMut(&mut BusBody) -> bool,
    ) -> Result<Vec<BusBody>> {
        let mut parts = Vec::new();
        for word in words {
            let mut terms = Vec::new();
            for circle in circles {
                terms.extend(self.beginning_with(&term(circle, kind, word).to_ascii_lowercase())?);
            }
            if terms.is_empty() {
                return Ok(Vec::new());
            }
            parts.push(format!("({})", terms.join(" OR ")));
        }
        let question = parts.join(" AND ");
        let mut found = self.0.prepare_cached(
            "SELECT body FROM terms CROSS JOIN records ON number = terms.rowid
             WHERE terms MATCH ?1 ORDER BY terms.rowid DESC",
        )?;
        let kept = found
            .query_map([question], body)?
            .filter_map(|row| row.map(|mut one| keep(&mut one).then_some(one)).transpose());
        kept.take(most).collect()
    }
}

/// The member whose record gets a different audience through this event, without itself changing.
fn changes_audience(event: &Event) -> Option<String> {
    let Event::Role(it) = event else { return None };
    Some(it.member.as_ref()?.member_id.to_string())
}
