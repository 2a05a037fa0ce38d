//! The two tables and their rows, in SQL so plain that PostgreSQL's relatives take it, too.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

use tokio_postgres::types::{ToSql, Type};

use super::{Event, cursors::Position};
use crate::{Line, line::shown, redact};

/// Of a node, topic, machine or kind.
const NAME_BYTES_MAX: usize = 256;
const BODY_BYTES_MAX: usize = 64 << 10;
/// The end of the year 9999, beyond which databases refuse.
const TIME_MS_MAX: u64 = 253_402_300_799_999;

pub(super) struct Table {
    pub(super) name: &'static str,
    /// Behind `node`, which both have.
    columns: &'static [(&'static str, &'static str)],
    /// The columns of a row's position.
    position: &'static [&'static str],
}

pub(super) const LOGS: Table = Table {
    name: "dctrl_logs",
    columns: &[
        ("number", "BIGINT"),
        ("time", "TIMESTAMP"),
        ("level", "TEXT"),
        ("source", "TEXT"),
        ("message", "TEXT"),
        ("request_id", "TEXT"),
        ("fields", "TEXT"),
    ],
    position: &["number"],
};

pub(super) const EVENTS: Table = Table {
    name: "dctrl_events",
    columns: &[
        ("height", "BIGINT"),
        ("sub_index", "BIGINT"),
        ("time", "TIMESTAMP"),
        ("topic", "TEXT"),
        ("machine", "TEXT"),
        ("kind", "TEXT"),
        ("value", "BIGINT"),
        ("body", "TEXT"),
    ],
    position: &["height", "sub_index"],
};

impl Table {
    /// `server` is what the database says its version is.
    pub(super) fn create(&self, server: &str) -> String {
        let columns = self
            .columns
            .iter()
            .map(|(name, kind)| format!(", {name} {kind}"));
        let columns: String = columns.collect();
        // Without these, QuestDB takes one writer at a time, and old rows can never be dropped.
        let partitions = if server.contains("QuestDB") {
            " TIMESTAMP(time) PARTITION BY DAY"
        } else {
            ""
        };
        format!(
            "CREATE TABLE IF NOT EXISTS {} (node TEXT{columns}){partitions}",
            self.name
        )
    }

    /// With the time, or TimescaleDB could not make a hypertable of it.
    pub(super) fn index(&self) -> String {
        let (name, position) = (self.name, self.position.join(", "));
        format!(
            "CREATE UNIQUE INDEX IF NOT EXISTS {name}_position ON {name} (node, {position}, time)"
        )
    }

    /// Gives the position of the last row of the node `$1`.
    pub(super) fn last(&self) -> String {
        let (position, order) = (self.position.join(", "), self.position.join(" DESC, "));
        format!(
            "SELECT {position} FROM {} WHERE node = $1 ORDER BY {order} DESC LIMIT 1",
            self.name
        )
    }

    pub(super) fn insert(&self, rows: usize) -> String {
        let width = self.columns.len() + 1;
        let row = |row: usize| {
            let placeholders: Vec<_> = (1..=width)
                .map(|at| format!("${}", row * width + at))
                .collect();
            format!("({})", placeholders.join(", "))
        };
        let names: Vec<_> = self.columns.iter().map(|column| column.0).collect();
        let rows: Vec<_> = (0..rows).map(row).collect();
        format!(
            "INSERT INTO {} (node, {}) VALUES {}",
            self.name,
            names.join(", "),
            rows.join(", ")
        )
    }
}

pub(super) enum Value {
    Text(Option<String>),
    Number(Option<i64>),
    Time(SystemTime),
}

impl Value {
    pub(super) fn name(name: &str) -> Self {
        Self::Text(Some(shown(name, NAME_BYTES_MAX)))
    }

    fn number(number: u64) -> Self {
        Self::Number(Some(number.try_into().unwrap_or(i64::MAX)))
    }

    fn time(time_ms: u64) -> Self {
        Self::Time(UNIX_EPOCH + Duration::from_millis(time_ms.min(TIME_MS_MAX)))
    }

    pub(super) fn parameter(&self) -> (&(dyn ToSql + Sync), Type) {
        match self {
            Self::Text(text) => (text, Type::VARCHAR),
            Self::Number(number) => (number, Type::INT8),
            Self::Time(time) => (time, Type::TIMESTAMP),
        }
    }
}

pub(super) struct Row {
    pub(super) position: Position,
    /// In the order of the columns, without the node.
    pub(super) values: Vec<Value>,
    /// What went missing just before it: lines, or blocks.
    pub(super) lost_before: u64,
    /// Of a line, in the journal.
    pub(super) place: Option<u64>,
}

impl Row {
    pub(super) fn of_line(line: Line, place: u64, lost_before: u64) -> Self {
        let values = vec![
            Value::number(line.number),
            Value::time(line.time_ms),
            Value::name(line.level.as_str()),
            Value::Text(Some(line.source)),
            Value::Text(Some(line.message)),
            Value::Text(line.fields.get("request_id").cloned()),
            Value::Text(serde_json::to_string(&line.fields).ok()),
        ];
        let (position, place) = ((line.number, 0), Some(place));
        Self {
            position,
            values,
            lost_before,
            place,
        }
    }

    pub(super) fn of_event(event: &Event, lost_before: u64) -> Self {
        // PostgreSQL takes no NUL, and reads no JSON that names one.
        let parts: Vec<_> = event
            .body
            .split("\\\\")
            .map(|it| it.replace("\\u0000", "␀"))
            .collect();
        let mut body = redact(&parts.join("\\\\").replace('\0', "␀")).into_owned();
        if body.len() > BODY_BYTES_MAX {
            body = format!("{{\"left_out_bytes\":{}}}", body.len());
        }
        let values = vec![
            Value::number(event.height),
            Value::number(event.sub_index.into()),
            Value::time(event.time_ms),
            Value::name(&event.topic),
            Value::name(&event.machine),
            Value::name(&event.kind),
            Value::Number(event.value),
            Value::Text(Some(body)),
        ];
        let position = (event.height, event.sub_index);
        Self {
            position,
            values,
            lost_before,
            place: None,
        }
    }

    pub(super) fn text_bytes(&self) -> usize {
        let bytes = |value: &Value| match value {
            Value::Text(Some(text)) => text.len(),
            _ => 0,
        };
        self.values.iter().map(bytes).sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_questdb_gets_a_designated_timestamp_and_partitions() {
        let questdb = "PostgreSQL 12.3, compiled by Visual C++ build 1914, 64-bit, QuestDB";
        for table in [LOGS, EVENTS] {
            assert!(
                table
                    .create(questdb)
                    .ends_with("TEXT) TIMESTAMP(time) PARTITION BY DAY")
            );
            assert!(table.create("PostgreSQL 15.8 on x86_64").ends_with("TEXT)"));
        }
    }
}
