//! `dctrl logs`: the logs of all nodes, as one.

use std::time::Duration;

use clap::Args;
use dctrl_proto::v1::{LogLine, LogPage, LogRequest};
use dctrl_ui::{format::date, terminal::safe::printable};
use serde_json::json;

use crate::{context::Context, failure::Failure, local};

/// For all pages of one node.
const TIMEOUT: Duration = Duration::from_secs(60);

/// Which lines.
#[derive(Args, Debug)]
pub struct LogsArgs {
    /// Search terms: words, `"a phrase"`, `level:warn`, `source:PREFIX`, `since:2h`,
    /// `until:2026-12-31` or `FIELD=VALUE`. To exclude a word, put `-word` after `--`
    filter: Vec<String>,
    /// Trace one action through the logs by its request id
    #[arg(long, value_name = "REQUEST_ID")]
    trace: Option<String>,
    /// How many of the latest lines to show
    #[arg(long, default_value_t = 100, value_parser = clap::value_parser!(u32).range(1..=100_000))]
    limit: u32,
    /// Add this line to the log of the first node that answers
    #[arg(long, value_name = "TEXT", conflicts_with_all = ["filter", "trace"])]
    add: Option<String>,
}

/// Runs `dctrl logs`.
///
/// # Errors
/// A wrong filter, a refusal, or no node at all.
pub async fn run(context: &mut Context, args: LogsArgs) -> Result<(), Failure> {
    if let Some(message) = args.add {
        let page = LogPage {
            lines: vec![LogLine {
                message,
                ..LogLine::default()
            }],
            ..LogPage::default()
        };
        let source = local::any(context, async |mut node| node.add_log(page.clone()).await).await?;
        return context.out.show(source.get_ref(), |it| {
            format!("added as {}\n", printable(&it.text))
        });
    }
    let trace = args
        .trace
        .map(|id| format!("request_id={}", id.trim().to_lowercase()));
    let filter = args
        .filter
        .into_iter()
        .chain(trace)
        .collect::<Vec<_>>()
        .join(" ");
    let (mut lines, mut silent) = (Vec::new(), Vec::new());
    for (url, _) in context.nodes.iter() {
        let found = tokio::time::timeout(
            TIMEOUT,
            of_node(
                local::client(context, url, "")?,
                &filter,
                args.limit,
                &mut lines,
            ),
        )
        .await;
        match found.unwrap_or_else(|_| {
            Err(Failure::Unreachable(
                "it takes too long: narrow it with since:".to_owned(),
            ))
        }) {
            Err(failure) if failure.is_unavailable() => silent.push((url, failure)),
            found => found?,
        }
    }
    if silent.len() == context.nodes.iter().count()
        && let Some((_, failure)) = silent.pop()
    {
        return Err(failure);
    }
    for (url, failure) in silent {
        eprintln!("note: lines of {url} are missing: {failure}");
    }
    lines.reverse();
    lines.sort_by_key(|(_, line)| line.time_ms);
    for (node, line) in &lines[lines.len().saturating_sub(args.limit as usize)..] {
        let mut shown = json!(line);
        shown["node"] = json!(node);
        context.out.show(&shown, |_| human(node, line))?;
    }
    Ok(())
}

async fn of_node(
    mut node: local::Local,
    filter: &str,
    mut limit: u32,
    lines: &mut Vec<(String, LogLine)>,
) -> Result<(), Failure> {
    let mut before = 0;
    loop {
        let page = node
            .get_log(LogRequest {
                filter: filter.to_owned(),
                before,
                limit,
            })
            .await?
            .into_inner();
        (before, limit) = (
            page.next,
            limit.saturating_sub(page.lines.len().try_into().unwrap_or(u32::MAX)),
        );
        lines.extend(page.lines.into_iter().map(|line| (page.node.clone(), line)));
        if before == 0 || limit == 0 {
            return Ok(());
        }
    }
}

fn human(node: &str, line: &LogLine) -> String {
    let time = date::timestamp(line.time_ms);
    let fields: String = line
        .fields
        .iter()
        .map(|one| format!(" {}={}", one.name, one.value))
        .collect();
    printable(&format!(
        "{time} {node} {} {}: {}{fields}",
        line.level, line.source, line.message
    )) + "\n"
}
