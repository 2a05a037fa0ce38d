//! The node's log, for the operators of the federation.

use std::{
    collections::BTreeMap,
    sync::{Mutex, PoisonError},
};

use dctrl_api::Who;
use dctrl_host::clock::now_ms;
use dctrl_ledger::audience::{self, Reader};
use dctrl_proto::v1::{LogField, LogLine, LogPage, LogRequest, Refusal, RefusalCode};
use dctrl_telemetry::{Filter, Journal, Level, Line};
use prost::Message;

use crate::{Hosting, blocking, disk, refused};

const LINES_USUAL: usize = 100;
const LINES_MAX: usize = 1_000;

/// Of one machine or operator, so that nobody pushes the node's own lines out.
const DAY_BYTES_MAX: usize = 2 << 20;
/// What a line costs in addition to its words.
const LINE_BYTES: usize = 100;

/// By who hands lines in: the day, and its bytes.
#[derive(Default)]
pub(crate) struct Allowances(Mutex<BTreeMap<String, (u64, usize)>>);

impl Allowances {
    pub(crate) fn take(&self, who: &Who, page: &LogPage) -> Result<(), Refusal> {
        if !matches!(who.reader, Reader::Machine(_)) {
            require_operator(who)?;
        }
        let (mut all, today) = (
            self.0.lock().unwrap_or_else(PoisonError::into_inner),
            now_ms() / 86_400_000,
        );
        all.retain(|_, (day, _)| *day == today);
        let (_, bytes) = all
            .entry(who.caller.principal.clone())
            .or_insert((today, 0));
        *bytes += page.encoded_len() + LINE_BYTES * page.lines.len();
        if *bytes > DAY_BYTES_MAX {
            return Err(refused(
                RefusalCode::Exhausted,
                "log.bytes",
                "Each may hand in 2 MiB of lines a day.",
            ));
        }
        Ok(())
    }
}

fn require_operator(who: &Who) -> Result<(), Refusal> {
    audience::require_known(&who.reader)?;
    if who.caller.roles.iter().any(|role| role == "operator") {
        return Ok(());
    }
    Err(refused(
        RefusalCode::Denied,
        "reader.role",
        "The log is for the operators of the federation.",
    ))
}

fn shown(line: Line) -> LogLine {
    LogLine {
        time_ms: line.time_ms,
        source: line.source,
        level: line.level.as_str().to_owned(),
        message: line.message,
        fields: line
            .fields
            .into_iter()
            .map(|(name, value)| LogField { name, value })
            .collect(),
    }
}

impl Hosting {
    pub(crate) async fn search(&self, who: &Who, asked: LogRequest) -> Result<LogPage, Refusal> {
        require_operator(who)?;
        let filter = Filter::parse(&asked.filter, now_ms()).map_err(|bad| {
            Refusal::field(
                RefusalCode::Invalid,
                "log.filter",
                "filter",
                format!("At column {}: {}", bad.column, bad.message),
            )
        })?;
        let lines_max = if asked.limit == 0 {
            LINES_USUAL
        } else {
            LINES_MAX.min(asked.limit as usize)
        };
        let _place = self.searches.acquire().await;
        let found = blocking(move || {
            Journal::global()
                .query(&filter, asked.before, lines_max)
                .map_err(disk)
        })
        .await?;
        Ok(LogPage {
            lines: found.lines.into_iter().map(shown).collect(),
            next: found.next,
            node: self.name().await?,
        })
    }
}

/// Their source is who has handed them in, so that nobody speaks for the node.
pub(crate) fn add(who: &Who, lines: Vec<LogLine>) -> Result<(), Refusal> {
    if lines.len() > LINES_MAX {
        return Err(refused(
            RefusalCode::Invalid,
            "log.lines",
            format!("A request has {LINES_MAX} lines at most."),
        ));
    }
    let level = |line: &LogLine| {
        if line.level.is_empty() {
            Some(Level::Info)
        } else {
            line.level.parse().ok()
        }
    };
    let levels: Option<Vec<Level>> = lines.iter().map(level).collect();
    let levels = levels.ok_or_else(|| {
        refused(
            RefusalCode::Invalid,
            "log.level",
            "A level is debug, info, warn or error.",
        )
    })?;
    for (line, level) in lines.into_iter().zip(levels) {
        let fields = line.fields.into_iter().map(|one| (one.name, one.value));
        Journal::global().add(
            level,
            &who.caller.principal,
            &line.message,
            fields.collect(),
        );
    }
    Ok(())
}

#[cfg(test)]
mod tests;
