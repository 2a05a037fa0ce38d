//! `dctrl present`

use clap::Subcommand;
use dctrl_proto::v1::{ListPresentRequest, PresentList, SiteId};
use dctrl_ui::terminal::safe::printable;

use crate::{context::Context, failure::Failure, nodes::QUERY_TIMEOUT};

/// Who is connected.
#[derive(Debug, Subcommand)]
pub enum PresentCommand {
    /// List a site's members who are following their inbox on one of your nodes
    List {
        /// The site
        site: SiteId,
    },
}

/// Runs `dctrl present …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, command: PresentCommand) -> Result<(), Failure> {
    let request = match command {
        PresentCommand::List { site } => ListPresentRequest { site_id: site },
    };
    let first = context
        .nodes
        .query(async |mut client| client.list_present(request.clone()).await)
        .await?;
    let mut all = first.reply;
    // Each knows only its own.
    for (url, mut client) in context
        .nodes
        .iter()
        .filter(|(url, _)| *url != first.answered_by)
    {
        match tokio::time::timeout(QUERY_TIMEOUT, client.list_present(request.clone())).await {
            Ok(Ok(list)) => all.member_ids.extend(list.into_inner().member_ids),
            _ => eprintln!("{url} does not say who is connected there"),
        }
    }
    all.member_ids.sort();
    all.member_ids.dedup();
    context.out.show(&all, human)
}

fn human(list: &PresentList) -> String {
    let names = if list.member_ids.is_empty() {
        "nobody is connected".to_owned()
    } else {
        printable(&list.member_ids.join(", "))
    };
    format!(
        "{names}\n{}",
        if list.hidden { "you are hidden\n" } else { "" }
    )
}
