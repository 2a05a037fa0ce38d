//! `dctrl api-keys`

use std::{fs, io::Write, os::unix::fs::OpenOptionsExt, path::PathBuf};

use anyhow::Context as _;
use clap::{Args, Subcommand};
use dctrl_auth::api_key::Secrets;
use dctrl_host::clock::now_ms;
use dctrl_proto::v1::{
    ApiKeyCreate, ApiKeyList, ApiKeyRevoke, ListApiKeysRequest, ListNodesRequest, SiteId,
};
use dctrl_ui::{
    table::Table,
    terminal::text::{or_dash, time},
};
use serde_json::json;

use crate::{
    context::Context,
    failure::Failure,
    output::Answered,
    submit::{SubmitArgs, submit, submit_and_show},
};

const DAY_MS: u64 = 24 * 60 * 60 * 1000;

/// Keys with which programs read.
#[derive(Debug, Subcommand)]
pub enum ApiKeysCommand {
    /// Create a key that only reads, and save it in a file for your program
    Create(CreateArgs),
    /// List a site's API keys, and when each was last used
    List {
        /// The site
        site: SiteId,
    },
    /// Revoke an API key, which ends its open streams
    Revoke {
        /// The site at which it was created
        site: SiteId,
        /// The key's name
        id: String,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
}

/// Options of `dctrl api-keys create`.
#[derive(Args, Debug)]
pub struct CreateArgs {
    /// The site that the key reads, with the sites below it
    site: SiteId,
    /// A short name for the key, such as wiki
    id: String,
    /// A topic that it may read, such as `vend.` or `membership`; may be repeated
    #[arg(long, value_name = "TOPIC", value_delimiter = ',', required = true)]
    topic: Vec<String>,
    /// A personal field that it may read, such as `name` or `mail`; may be repeated
    #[arg(long, value_name = "FIELD", value_delimiter = ',')]
    field: Vec<String>,
    /// Another site that it may read; may be repeated
    #[arg(long, value_name = "SITE", value_delimiter = ',')]
    also_at: Vec<SiteId>,
    /// Let the key expire after this many days
    #[arg(long, value_name = "DAYS", value_parser = clap::value_parser!(u64).range(1..=36_500))]
    valid: Option<u64>,
    /// The file to create, instead of NAME.json
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

/// Runs `dctrl api-keys …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, command: ApiKeysCommand) -> Result<(), Failure> {
    match command {
        ApiKeysCommand::Create(args) => create(context, args).await,
        ApiKeysCommand::List { site } => {
            let answer = ask(context, site).await?;
            context.out.answer(&answer, table)
        }
        ApiKeysCommand::Revoke { site, id, submit } => {
            submit_and_show(context, &submit, &ApiKeyRevoke { site_id: site, id }).await
        }
    }
}

async fn ask(context: &Context, site_id: SiteId) -> Result<Answered<ApiKeyList>, Failure> {
    let request = ListApiKeysRequest { site_id };
    context
        .nodes
        .query(async |mut client| client.list_api_keys(request.clone()).await)
        .await
}

fn typed(words: &[String]) -> Vec<String> {
    let words = words.iter().map(|it| it.trim().to_lowercase());
    words.filter(|it| !it.is_empty()).collect()
}

async fn create(context: &mut Context, args: CreateArgs) -> Result<(), Failure> {
    let ApiKeyList { node, url, .. } = ask(context, args.site.clone()).await?.reply;
    let nodes = context
        .nodes
        .query(async |mut client| client.list_nodes(ListNodesRequest {}).await);
    let roster = nodes.await?.reply.roster.unwrap_or_default();
    let mut create = ApiKeyCreate {
        site_id: args.site,
        id: args.id,
        more_site_ids: args.also_at,
        topics: typed(&args.topic),
        personal_fields: typed(&args.field),
        expires_at_ms: args.valid.map_or(0, |days| now_ms() + days * DAY_MS),
        node: node.clone(),
        ..ApiKeyCreate::default()
    };
    let contents = Secrets::draw(&mut create).file(&url, context.genesis()?, &roster);
    // The file comes first, so that no key exists whose secrets are lost.
    let file = args
        .out
        .unwrap_or_else(|| format!("{}.json", create.id).into());
    let opened = fs::File::options()
        .write(true)
        .create_new(true)
        .mode(0o600)
        .open(&file);
    opened
        .and_then(|mut it| it.write_all(contents.as_bytes()))
        .with_context(|| {
            format!(
                "cannot create {}; name another file with --out",
                file.display()
            )
        })?;
    let outcome = submit(context, &SubmitArgs::usual(), &create).await;
    if matches!(&outcome, Err(it @ (Failure::Refused(_) | Failure::Usage { .. })) if !it.is_unavailable())
    {
        fs::remove_file(&file)?;
    }
    let (outcome, file) = (outcome?, file.display().to_string());
    let mut shown = json!(outcome);
    shown["file"] = json!(file);
    context.out.show(&shown, |_| {
        let done = &outcome.reply.sentence;
        format!("{done}\nGive {file} to your program, and keep it secret. Its token works at the node {node}.\n")
    })
}

fn table(list: &ApiKeyList) -> String {
    if list.keys.is_empty() {
        return "no API keys\n".to_owned();
    }
    let when = |ms| {
        if ms == 0 {
            "never".to_owned()
        } else {
            time(ms)
        }
    };
    let mut table = Table::new(&[
        "NAME",
        "SITES",
        "TOPICS",
        "FIELDS",
        "NODE",
        "EXPIRES",
        "LAST USED",
    ]);
    for key in &list.keys {
        table.row([
            key.id.clone(),
            Vec::from_iter(key.site_ids().map(SiteId::as_str)).join(","),
            key.topics.join(","),
            or_dash(&key.personal_fields.join(",")).to_owned(),
            key.node.clone(),
            if key.is_stopped {
                "stopped".to_owned()
            } else {
                when(key.expires_at_ms)
            },
            when(key.used_at_ms),
        ]);
    }
    table.to_string()
}
