//! `dctrl credentials`

use clap::{Args, Subcommand};
use dctrl_proto::calendar::Zone;
use dctrl_proto::credential::REVIEWED_MAX;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Credential, CredentialReview, MemberId, SiteId};
use dctrl_ui::features::{credential, names::Names};
use dctrl_ui::table::Table;
use dctrl_ui::terminal::text::plain;

use super::records;
use crate::context::Context;
use crate::failure::Failure;
use crate::submit::{SubmitArgs, submit_and_show};

/// What dismissed people and lost devices have left behind.
#[derive(Debug, Subcommand)]
pub enum CredentialsCommand {
    /// List the addresses, fobs, keys and accounts that wait for a review
    List {
        /// The site
        site_id: SiteId,
    },
    /// Let them go on working, or start again. You stand behind them from now on
    Confirm(ReviewArgs),
    /// End them for good
    End(ReviewArgs),
}

/// Which credentials to review.
#[derive(Args, Debug)]
pub struct ReviewArgs {
    /// The site
    site_id: SiteId,
    /// Their ids, as the list shows them
    #[arg(required_unless_present = "made_by", conflicts_with = "made_by")]
    ids: Vec<String>,
    /// All that this member has made
    #[arg(long, value_name = "MEMBER")]
    made_by: Option<MemberId>,
    #[command(flatten)]
    submit: SubmitArgs,
}

/// Runs `dctrl credentials …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, command: CredentialsCommand) -> Result<(), Failure> {
    match command {
        CredentialsCommand::List { site_id } => {
            let all = waiting(context, &site_id).await?;
            context.out.show(&all, |all| table(all))
        }
        CredentialsCommand::Confirm(args) => review(context, args, false).await,
        CredentialsCommand::End(args) => review(context, args, true).await,
    }
}

async fn waiting(context: &Context, site_id: &SiteId) -> Result<Vec<Credential>, Failure> {
    let events = records::all(context, &["credential"]).await?.into_iter();
    let mut all = Vec::from_iter(events.filter_map(|event| match event {
        Event::Credential(it) if it.site_id == site_id => Some(it),
        _ => None,
    }));
    all.sort_by_key(credential::urgency);
    Ok(all)
}

fn table(all: &[Credential]) -> String {
    if all.is_empty() {
        return "Nothing waits for a review.\n".to_owned();
    }
    let (names, mut table) = (
        Names::default(),
        Table::new(&["ID", "WHAT", "WHY", "STATUS"]),
    );
    for it in all {
        table.row([
            it.name(),
            plain(&credential::describe(it, &names)),
            plain(&credential::cause(it, &names)),
            plain(&credential::status(it, &Zone::default())),
        ]);
    }
    table.to_string()
}

async fn review(context: &mut Context, args: ReviewArgs, end: bool) -> Result<(), Failure> {
    let all = waiting(context, &args.site_id).await?;
    let is_chosen = |it: &&Credential| {
        args.made_by.as_ref() == Some(&it.by_id) || args.ids.contains(&it.name())
    };
    let ids = Vec::from_iter(all.iter().filter(is_chosen).map(Credential::name));
    let missing = args.ids.iter().find(|id| !ids.contains(id));
    if missing.is_some() || ids.is_empty() {
        let what = missing.map_or("Nothing from that member waits".to_owned(), |id| {
            format!("{id} does not wait")
        });
        let message = format!(
            "{what} for a review. See `dctrl credentials list {}`.",
            args.site_id
        );
        return Err(Failure::not_found("credential", message));
    }
    for some in ids.chunks(REVIEWED_MAX) {
        let review = CredentialReview {
            site_id: args.site_id.clone(),
            ids: some.to_vec(),
            end,
        };
        submit_and_show(context, &args.submit, &review).await?;
    }
    Ok(())
}

/// A credential in one line.
pub(super) fn line(it: &Credential) -> String {
    let what = match it.removed {
        true => "no longer waits".to_owned(),
        false => plain(&credential::cause(it, &Names::default())),
    };
    format!("{}: {what}", it.name())
}
