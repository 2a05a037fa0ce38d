//! `dctrl search`

use clap::Args;
use dctrl_proto::v1::{SearchReply, SearchRequest};
use dctrl_ui::table::Table;
use dctrl_ui::terminal::safe::printable;

use crate::context::Context;
use crate::failure::Failure;

/// The kinds that the API names differently from the pages.
const RENAMED: [(&str, &str); 2] = [("asset", "equipment"), ("promise", "task")];

/// What to look for.
#[derive(Args, Debug)]
pub struct SearchArgs {
    /// The words to search for, or their beginnings
    #[arg(required = true)]
    words: Vec<String>,
    /// Find only one kind, such as contract, member, product, message, task, equipment or event
    #[arg(long)]
    kind: Option<String>,
    /// The maximum number of results to show
    #[arg(long, default_value = "20", value_parser = clap::value_parser!(u32).range(1..=100))]
    limit: u32,
    /// The number of results to skip
    #[arg(long, default_value = "0")]
    offset: u32,
}

/// Runs `dctrl search`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, args: SearchArgs) -> Result<(), Failure> {
    let kind = args.kind.unwrap_or_default().to_lowercase();
    let kind = kind.trim_end_matches('s');
    let on_the_wire = RENAMED.iter().find(|(_, shown)| *shown == kind);
    let request = SearchRequest {
        query: args.words.join(" "),
        kind: on_the_wire.map_or(kind, |it| it.0).to_owned(),
        limit: args.limit,
        offset: args.offset,
    };
    let answer = context
        .nodes
        .query(async |mut client| client.search(request.clone()).await)
        .await?;
    context.out.answer(&answer, human)
}

fn human(found: &SearchReply) -> String {
    let mut table = Table::new(&["KIND", "ID", "TITLE", "TEXT"]);
    found.hits.iter().for_each(|one| {
        let renamed = RENAMED
            .iter()
            .find(|(on_the_wire, _)| *on_the_wire == one.kind);
        table.row([
            renamed.map_or(&*one.kind, |it| it.1).to_owned(),
            one.id.clone(),
            one.title.clone(),
            one.snippet.concat(),
        ])
    });
    let counts: Vec<String> = found
        .facets
        .iter()
        .map(|one| {
            format!(
                "{} {}{}",
                one.kind,
                one.count,
                if one.more { "+" } else { "" }
            )
        })
        .collect();
    let counts = if counts.is_empty() {
        "nothing".to_owned()
    } else {
        printable(&counts.join(", "))
    };
    let more = if found.incomplete {
        "the node is still reading its records: search again for all\n"
    } else {
        ""
    };
    format!("{table}found: {counts}\n{more}")
}
