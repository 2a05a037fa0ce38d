//! `dctrl messages`

use clap::{Args, Subcommand};
use dctrl_proto::v1::{
    ListMessagesRequest, MemberId, MessageEdit, MessageList, MessagePost, SiteId,
};
use dctrl_ui::features::{message, names::Names};
use dctrl_ui::terminal::{
    safe::{printable, prose},
    text::time,
};

use crate::context::Context;
use crate::failure::Failure;
use crate::output::Answered;
use crate::submit::{SubmitArgs, submit_and_show};

/// What the members of a site write to each other.
#[derive(Debug, Subcommand)]
pub enum MessagesCommand {
    /// List a site's messages, newest first
    List {
        /// The site
        site: SiteId,
        /// Show only messages before this message id, or this time in milliseconds since 1970
        #[arg(long, value_name = "MESSAGE")]
        before: Option<u64>,
        /// The maximum number of messages to show
        #[arg(long, default_value = "20", value_parser = clap::value_parser!(u32).range(1..=100))]
        limit: u32,
    },
    /// Send a message to some or all members of a site
    Post {
        /// The site
        site: SiteId,
        /// The message, up to 4000 bytes
        text: String,
        /// Send only to members with this role, such as staff, or in this group of the club
        #[arg(long)]
        group: Option<String>,
        /// Send only to these members, separated by commas
        #[arg(long, value_name = "MEMBER", value_delimiter = ',')]
        to: Vec<MemberId>,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
    /// Edit one of your messages, creating a new version
    Edit {
        /// Which.
        #[command(flatten)]
        which: Which,
        /// The new text
        text: String,
    },
    /// Remove a message and all its versions
    Remove(Which),
}

/// One message.
#[derive(Args, Debug)]
pub struct Which {
    /// The site
    site: SiteId,
    /// The message's id, as shown by `dctrl messages list`
    message: u64,
    #[command(flatten)]
    submit: SubmitArgs,
}

/// Runs `dctrl messages …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, command: MessagesCommand) -> Result<(), Failure> {
    let (which, text) = match command {
        MessagesCommand::List {
            site,
            before,
            limit,
        } => {
            let answer = ask(context, &site, before.unwrap_or_default(), limit).await?;
            return context.out.answer(&answer, human);
        }
        MessagesCommand::Post {
            site,
            text,
            group,
            to,
            submit,
        } => {
            return submit_and_show(
                context,
                &submit,
                &MessagePost {
                    site_id: site,
                    text,
                    group: group.unwrap_or_default(),
                    member_ids: to,
                },
            )
            .await;
        }
        MessagesCommand::Edit { which, text } => (which, Some(text)),
        MessagesCommand::Remove(which) => (which, None),
    };
    let seen = ask(context, &which.site, which.message.saturating_add(1), 1)
        .await?
        .reply
        .messages
        .pop()
        .unwrap_or_default();
    let edit = MessageEdit {
        site_id: which.site,
        time_ms: which.message,
        expected_version: seen.version,
        remove: text.is_none(),
        text: text.unwrap_or_default(),
    };
    submit_and_show(context, &which.submit, &edit).await
}

async fn ask(
    context: &Context,
    site_id: &SiteId,
    before_ms: u64,
    limit: u32,
) -> Result<Answered<MessageList>, Failure> {
    let request = ListMessagesRequest {
        site_id: site_id.to_owned(),
        before_ms,
        limit,
    };
    context
        .nodes
        .query(async |mut client| client.list_messages(request.clone()).await)
        .await
}

fn human(list: &MessageList) -> String {
    let mut text = String::new();
    for one in &list.messages {
        let removed = if one.removed_by.is_empty() {
            String::new()
        } else {
            format!(", removed by {}", one.removed_by)
        };
        text += &printable(&format!(
            "{}{}, {}, message {}{removed}",
            one.author_id,
            message::readers(one, &Names::default()),
            time(one.time_ms),
            one.time_ms
        ));
        text += &format!("\n{}", prose(&one.text));
        text.extend(
            one.earlier
                .iter()
                .rev()
                .map(|it| format!("until {}:\n{}", time(it.until_ms), prose(&it.text))),
        );
    }
    if list.next_before_ms > 0 {
        text += &format!("more with --before {}\n", list.next_before_ms);
    }
    text
}
