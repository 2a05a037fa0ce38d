//! The node's log, for the operators of the federation.

use dctrl_api::Who;
use dctrl_ledger::audience::{self, Reader};
use dctrl_proto::v1::{LogField, LogLine, LogPage, LogRequest, Refusal, RefusalCode};
use dctrl_telemetry::{Filter, Journal, Level, Line};

use crate::{Premises, blocking, disk, now_ms, refused};

const LINES_USUAL: usize = 100;
const LINES_MAX: usize = 1_000;

fn require_operator(who: &Who) -> Result<(), Refusal> {
    audience::require_known(&who.reader)?;
    if who.caller.roles.iter().any(|role| role == "operator")
        || who.caller.principal.starts_with("node/")
    {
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

impl Premises {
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
    if !matches!(who.reader, Reader::Machine(_)) {
        require_operator(who)?;
    }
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
