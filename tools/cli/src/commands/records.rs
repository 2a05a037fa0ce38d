//! `dctrl records`: lists the current records of some topics.

use clap::Args;
use dctrl_proto::v1::{GetFacts, bus_body::Event};
use dctrl_ui::terminal::safe::printable;
use serde::Serialize;

use super::events::what;
use crate::{context::Context, failure::Failure, output::Answered};

/// Which records.
#[derive(Args, Debug)]
pub struct RecordsArgs {
    /// Show only these topics, such as `tab` or `vend.m1`; a topic ending in `.` is a prefix
    topic: Vec<String>,
}

/// A record as it is now.
#[derive(Serialize)]
struct CurrentRecord {
    topic: String,
    #[serde(flatten)]
    event: Event,
}

/// Runs `dctrl records`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, args: RecordsArgs) -> Result<(), Failure> {
    let mut cursor = Vec::new();
    loop {
        let request = GetFacts {
            topics: args.topic.clone(),
            cursor,
            ..GetFacts::default()
        };
        let Answered { reply, .. } = context
            .nodes
            .query(async |mut client| client.get_facts(request.clone()).await)
            .await?;
        for body in reply.events {
            let line = printable(&format!("{} {}", body.topic, what(&body))) + "\n";
            if let Some(event) = body.event {
                let topic = body.topic;
                context
                    .out
                    .show(&CurrentRecord { topic, event }, |_| line)?;
            }
        }
        if !reply.more {
            return Ok(());
        }
        cursor = reply.cursor;
    }
}

/// All records of topics that have few.
pub(super) async fn all(context: &Context, topics: &[&str]) -> Result<Vec<Event>, Failure> {
    let mut request = GetFacts {
        topics: topics.iter().map(ToString::to_string).collect(),
        ..GetFacts::default()
    };
    let mut all = Vec::new();
    loop {
        let asked = context
            .nodes
            .query(async |mut client| client.get_facts(request.clone()).await);
        let page = asked.await?.reply;
        all.extend(page.events.into_iter().filter_map(|body| body.event));
        if !page.more {
            return Ok(all);
        }
        request.cursor = page.cursor;
    }
}
