//! `dctrl inbox`

use std::{
    fs,
    io::ErrorKind,
    path::{Path, PathBuf},
    time::Duration,
};

use anyhow::Context as _;
use clap::Args;
use dctrl_proto::{
    position::Cursor,
    v1::{InboxItem, InboxRequest, MachineId, SiteId},
};

use crate::{
    context::Context,
    failure::Failure,
    nodes::{Client, QUERY_TIMEOUT},
    verify::Verifier,
};

/// Pause before all nodes are tried again.
const RETRY_PAUSE: Duration = Duration::from_secs(1);

/// Certified events that concern somebody.
#[derive(Args, Debug)]
pub struct InboxArgs {
    /// Show this site's inbox instead of yours
    #[arg(long, conflicts_with = "machine")]
    site: Option<SiteId>,
    /// Show this machine's inbox instead of yours
    #[arg(long)]
    machine: Option<MachineId>,
    /// Show only this topic, such as `tab`, `vend.` or `machine.*.status`; may be repeated
    #[arg(long, value_name = "TOPIC")]
    topic: Vec<String>,
    /// Show only events after this cursor, or after `now`
    #[arg(long, value_name = "CURSOR")]
    after: Option<String>,
    /// Save the cursor in this file, and resume from it next time
    #[arg(long, value_name = "FILE")]
    cursor: Option<PathBuf>,
    /// Keep showing new events until interrupted
    #[arg(long)]
    follow: bool,
    /// Skip events that the reachable nodes no longer store, even if an offline node may still have
    /// them
    #[arg(long)]
    accept_loss: bool,
}

struct Reading {
    asked: InboxRequest,
    file: Option<PathBuf>,
    verifier: Verifier,
    /// A node that has forgotten blocks above this one is left for one that may have them.
    lost_max: u64,
    has_caught_up: bool,
}

/// Why a node is left for the next one.
enum Left {
    /// Up to this height.
    Forgotten(u64),
    Failed(Failure),
}

/// Runs `dctrl inbox`.
///
/// # Errors
/// If the request is refused, the file cannot be used, or no node answers.
pub async fn run(context: &mut Context, args: InboxArgs) -> Result<(), Failure> {
    let kept = args
        .cursor
        .as_deref()
        .map(kept_cursor)
        .transpose()?
        .flatten();
    let asked = InboxRequest {
        after: kept.or(args.after).unwrap_or_default(),
        site_id: args.site.unwrap_or_default(),
        machine_id: args.machine.unwrap_or_default(),
        topics: args.topic,
        until_caught_up: !args.follow,
        prove: true,
        ..InboxRequest::default()
    };
    let (verifier, nodes) = (context.verifier()?, context.nodes.clone());
    let mut reading = Reading {
        asked,
        file: args.cursor,
        verifier,
        lost_max: 0,
        has_caught_up: false,
    };
    loop {
        let (mut last, mut lost) = (None, Vec::new());
        for (url, client) in nodes.iter() {
            match reading.stream(context, client).await? {
                None => return Ok(()),
                Some(Left::Forgotten(height)) => lost.push(height),
                Some(Left::Failed(failure)) => {
                    eprintln!("{url}: {failure}");
                    last = Some(failure);
                }
            }
        }
        if let Some(least) = lost.into_iter().min() {
            if last.is_none() || args.accept_loss {
                reading.lost_max = least;
                continue;
            }
            eprintln!(
                "the other nodes have forgotten what came up to block {least}; --accept-loss goes on behind it"
            );
        }
        if !args.follow {
            return Err(last.unwrap_or_else(|| Failure::Unreachable("no node answered".to_owned())));
        }
        tokio::time::sleep(RETRY_PAUSE).await;
    }
}

fn kept_cursor(file: &Path) -> Result<Option<String>, Failure> {
    match fs::read_to_string(file) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        read => {
            let text = read.with_context(|| format!("cannot read {}", file.display()))?;
            Ok(Some(text.trim_start_matches('\u{feff}').trim().to_owned())
                .filter(|text| !text.is_empty()))
        }
    }
}

/// What another node would say, too, is the end.
fn sorted(status: tonic::Status) -> Result<Option<Left>, Failure> {
    let is_full = status.code() == tonic::Code::ResourceExhausted;
    let failure = Failure::from(status);
    if is_full || failure.is_unavailable() {
        Ok(Some(Left::Failed(failure)))
    } else {
        Err(failure)
    }
}

impl Reading {
    async fn stream(
        &mut self,
        context: &mut Context,
        mut client: Client,
    ) -> Result<Option<Left>, Failure> {
        let silent = |why: &str| Ok(Some(Left::Failed(Failure::Unreachable(why.to_owned()))));
        let mut items =
            match tokio::time::timeout(QUERY_TIMEOUT, client.inbox(self.asked.clone())).await {
                Ok(Ok(items)) => items.into_inner(),
                Ok(Err(status)) => return sorted(status),
                Err(_) => return silent("no answer in time"),
            };
        loop {
            let item = match items.message().await {
                Ok(Some(item)) => item,
                Ok(None) if self.has_caught_up && self.asked.until_caught_up => return Ok(None),
                Ok(None) => return silent("the node ended the stream"),
                Err(status) => return sorted(status),
            };
            if let Some(left) = self.take(context, item).await? {
                return Ok(Some(left));
            }
        }
    }

    async fn take(
        &mut self,
        context: &mut Context,
        mut item: InboxItem,
    ) -> Result<Option<Left>, Failure> {
        if item.lost_until_height > 0 {
            if item.lost_until_height > self.lost_max {
                return Ok(Some(Left::Forgotten(item.lost_until_height)));
            }
            context.out.show(&item, |it| {
                format!(
                    "the nodes have forgotten what came up to block {}\n",
                    it.lost_until_height
                )
            })?;
        }
        if let Some(frame) = &item.frame {
            self.verifier
                .prepare(&context.nodes, &frame.certificate)
                .await;
            let mut verified = match self.verifier.frame(frame) {
                Ok(verified) => verified,
                Err(failure) => return Ok(Some(Left::Failed(failure))),
            };
            let at = Cursor::of(&verified.body);
            if self
                .asked
                .after
                .parse()
                .is_ok_and(|after: Cursor| at <= after)
            {
                return Ok(None);
            }
            item.cursor = at.to_string();
            crate::texts::decrypt(&context.nodes, &mut verified.body).await;
            context.out.show(&verified, super::events::line)?;
        }
        // It goes into a file and onto a terminal.
        item.cursor = item
            .cursor
            .parse::<Cursor>()
            .context("the node names no cursor")?
            .to_string();
        if item.caught_up && !std::mem::replace(&mut self.has_caught_up, true) {
            context
                .out
                .show(&item, |it| format!("that is all, up to {}\n", it.cursor))?;
        }
        if let Some(file) = &self.file {
            let temporary = file.with_added_extension("new");
            fs::write(&temporary, format!("{}\n", item.cursor))
                .and_then(|()| fs::rename(&temporary, file))
                .with_context(|| format!("cannot write {}", file.display()))?;
        }
        self.asked.after = item.cursor;
        Ok(None)
    }
}
