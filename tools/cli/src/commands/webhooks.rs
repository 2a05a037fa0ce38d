//! `dctrl webhooks`

use clap::{Args, Subcommand};
use dctrl_auth::webhook::Secret;
use dctrl_ledger::inbox::Owner;
use dctrl_proto::v1::{
    ListNodesRequest, ListWebhooksRequest, Node, SiteId, WebhookList, WebhookSet, WebhookStep,
    WebhookSwitch,
};
use dctrl_ui::{
    features::webhook::{scope, state},
    terminal::safe::printable,
};
use serde_json::json;

use crate::{
    context::Context,
    failure::Failure,
    output::Answered,
    submit::{SubmitArgs, describe, submit, submit_and_show},
};

/// What happens at a site, sent to a URL.
#[derive(Debug, Subcommand)]
pub enum WebhooksCommand {
    /// List a site's webhooks and their delivery status
    List {
        /// The site
        site: SiteId,
    },
    /// Create a webhook and print its secret, or change a webhook
    Set(SetArgs),
    /// Pause a webhook; its events are queued
    Pause(Which),
    /// Resume a webhook, starting with the oldest queued event
    Resume(Which),
    /// Resume a webhook with new events only; queued events are never sent
    Skip(Which),
    /// Remove a webhook
    Remove(Which),
}

/// One webhook.
#[derive(Args, Debug)]
pub struct Which {
    /// The site
    site: SiteId,
    /// The webhook's id at the site, such as books
    id: String,
    #[command(flatten)]
    submit: SubmitArgs,
}

/// What is left out stays as it is.
#[derive(Args, Debug)]
pub struct SetArgs {
    /// The site
    site: SiteId,
    /// The webhook's id at the site, such as books
    id: String,
    /// The URL to post events to
    #[arg(long)]
    url: Option<String>,
    /// Send only this topic, such as `tab`, `vend.` or `machine.*.status`; may be repeated
    #[arg(long, value_name = "TOPIC", conflicts_with = "all_topics")]
    topic: Vec<String>,
    /// Send all topics again
    #[arg(long)]
    all_topics: bool,
    /// Let only these nodes send events and know the secret; this creates a new secret
    #[arg(long, value_name = "NODE", value_delimiter = ',')]
    sender: Vec<String>,
    /// Create a new secret; for 24 hours, events are also signed with the old one
    #[arg(long)]
    new_secret: bool,
}

/// Runs `dctrl webhooks …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, command: WebhooksCommand) -> Result<(), Failure> {
    let (which, step) = match command {
        WebhooksCommand::List { site } => {
            let answer = ask(context, &site).await?;
            return context.out.answer(&answer, human);
        }
        WebhooksCommand::Set(args) => return set(context, args).await,
        WebhooksCommand::Pause(which) => (which, WebhookStep::Pause),
        WebhooksCommand::Resume(which) => (which, WebhookStep::Resume),
        WebhooksCommand::Skip(which) => (which, WebhookStep::Skip),
        WebhooksCommand::Remove(which) => (which, WebhookStep::Remove),
    };
    submit_and_show(
        context,
        &which.submit,
        &WebhookSwitch {
            site_id: which.site,
            id: which.id,
            step: step.into(),
        },
    )
    .await
}

async fn ask(context: &Context, site_id: &SiteId) -> Result<Answered<WebhookList>, Failure> {
    let request = ListWebhooksRequest {
        site_id: site_id.to_owned(),
    };
    context
        .nodes
        .query(async |mut client| client.list_webhooks(request.clone()).await)
        .await
}

async fn set(context: &mut Context, args: SetArgs) -> Result<(), Failure> {
    let all = ask(context, &args.site).await?.reply.webhooks;
    let before = all.into_iter().find(|one| one.id == args.id);
    let is_new = before.is_none();
    let before = before.unwrap_or_default();
    if is_new && args.url.is_none() {
        return Err(Failure::usage("webhook.url", "a new webhook needs --url"));
    }
    let mut set = WebhookSet {
        url: args.url.map_or(before.url, |url| url.trim().to_owned()),
        topics: if args.topic.is_empty() && !args.all_topics {
            before.topics
        } else {
            args.topic
        },
        site_id: args.site,
        id: args.id,
        senders: Vec::new(),
    };
    Owner::Site(set.site_id.clone())
        .check_topics(&set.topics)
        .map_err(Failure::Refused)?;
    let mut secret = None;
    if is_new || args.new_secret || !args.sender.is_empty() {
        let names: Vec<String> = if args.sender.is_empty() {
            before.senders.into_iter().map(|wrap| wrap.node).collect()
        } else {
            args.sender
        };
        if !is_new && names.is_empty() {
            return Err(Failure::usage(
                "webhook.senders",
                "none of its senders is a node any more: name others with --sender",
            ));
        }
        let (fresh, senders) = Secret::fresh(&set.site_id, &set.id, &nodes(context, &names).await?);
        (secret, set.senders) = (Some(fresh.text()), senders);
    }
    // A secret is another one each time, so no request can be repeated.
    let outcome = submit(context, &SubmitArgs::usual(), &set).await?;
    let mut shown = json!(outcome);
    shown["secret"] = json!(secret);
    context.out.show(&shown, |_| {
        let secret = secret.iter().map(|text| {
            format!("secret {text}\nGive it to the receiver now; it is not shown again.\n")
        });
        describe("webhook.set", &outcome.reply) + &secret.collect::<String>()
    })
}

/// Those with these names, or all.
async fn nodes(context: &Context, names: &[String]) -> Result<Vec<Node>, Failure> {
    let listed = context
        .nodes
        .query(async |mut client| client.list_nodes(ListNodesRequest {}).await)
        .await?;
    let rows = listed.reply.roster.unwrap_or_default().nodes;
    let mut nodes: Vec<Node> = rows.into_iter().filter_map(|row| row.node).collect();
    let is = |node: &Node, name: &String| node.name.eq_ignore_ascii_case(name.trim());
    if let Some(unknown) = names
        .iter()
        .find(|name| !nodes.iter().any(|node| is(node, name)))
    {
        return Err(Failure::not_found(
            "webhook.senders",
            format!("There is no node {unknown}; `dctrl nodes list` names them."),
        ));
    }
    nodes.retain(|node| names.is_empty() || names.iter().any(|name| is(node, name)));
    Ok(nodes)
}

fn human(list: &WebhookList) -> String {
    let rows = list.webhooks.iter().map(|one| {
        format!(
            "{} {}\n  {}\n  {}\n",
            printable(&one.id),
            printable(&one.url),
            printable(&state(one)),
            printable(&scope(one))
        )
    });
    if list.webhooks.is_empty() {
        "no webhooks\n".to_owned()
    } else {
        rows.collect()
    }
}
