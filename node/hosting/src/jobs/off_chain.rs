//! Runs programs off-chain when it is this node's turn, and signs their results.

use std::{
    collections::BTreeSet,
    sync::{Arc, mpsc},
    time::Duration,
};

use dctrl_api::node_client::{NodeClient, outside};
use dctrl_client::worker::{Context, Error, Jobs, Next, Worker};
use dctrl_host::clock::now_ms;
use dctrl_ledger::query;
use dctrl_proto::v1::{Memo, Program, ProgramReport, SiteId};
use dctrl_wasm::{ANSWER_BYTES_MAX, Module, World};
use dctrl_workers::webhook::WebhookClient;
use tokio::time::sleep;

/// A turn is taken this much later than the own clock allows, so that consensus time has come too.
const CLOCK_MARGIN_MS: u64 = 500;
const AT_ONCE_MAX: usize = 4;
/// Before a turn whose report did nothing is taken again.
const AGAIN: Duration = Duration::from_secs(3);

/// A program's site and id.
type Key = (SiteId, String);

/// The worker that runs programs off-chain. New blocks wake it.
pub struct ProgramWorker {
    client: Arc<NodeClient>,
    http: WebhookClient,
    busy: BTreeSet<Key>,
    turns: Jobs<Key>,
}

impl Worker for ProgramWorker {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        context.block_on(async { Ok(self.start_due(context).await) })
    }
}

impl ProgramWorker {
    /// Programs make their requests with `http`.
    #[must_use]
    pub fn new(client: NodeClient, http: WebhookClient) -> Self {
        Self {
            client: Arc::new(client),
            http,
            busy: BTreeSet::new(),
            turns: Jobs::default(),
        }
    }

    async fn start_due(&mut self, context: &Context) -> Next {
        for key in self.turns.finished() {
            self.busy.remove(&key);
        }
        let mut all = self.client.read(query::programs_of).await;
        all.sort_by_key(|(turn_ms, _)| *turn_ms);
        let now = now_ms();
        for (turn_ms, program) in all {
            let due_ms = turn_ms + CLOCK_MARGIN_MS;
            if due_ms > now {
                return Next::at(Some(due_ms), now);
            }
            let key = (program.site_id.clone(), program.id.clone());
            if self.busy.len() < AT_ONCE_MAX && self.busy.insert(key.clone()) {
                let (client, http) = (Arc::clone(&self.client), self.http.clone());
                self.turns.spawn(context, async move {
                    turn(&client, http, program).await;
                    sleep(AGAIN).await;
                    key
                });
            }
        }
        Next::Idle
    }
}

async fn turn(client: &NodeClient, http: WebhookClient, program: Program) {
    let asked = program.clone();
    let Some((module, world)) = client
        .read(move |state, _| query::program_run(state, &asked, now_ms()))
        .await
    else {
        return;
    };
    if let Ok(report) = outside(move || report(&program, &module, world, http)).await
        && let Err(refusal) = client.act(&report).await
    {
        tracing::debug!(%refusal, "a program's wishes were not taken");
    }
}

fn report(program: &Program, module: &[u8], world: World, http: WebhookClient) -> ProgramReport {
    let (terms, (troubles, heard)) = (program.terms(), mpsc::channel());
    let ask = Box::new(move |url: &str| {
        let answer = if terms.allows(url) {
            http.get(url, ANSWER_BYTES_MAX)
        } else {
            Err("the URL is none of those that were decided on")
        };
        answer.map_err(|why| troubles.send(why)).ok()
    });
    let mut report = ProgramReport {
        site_id: program.site_id.clone(),
        id: program.id.clone(),
        turn: program.turn,
        ..ProgramReport::default()
    };
    match Module::new(module).map(|module| module.run_off_chain(world, ask)) {
        Ok(Ok(outcome)) => {
            report.words = outcome.words;
            report.memos = outcome
                .memos
                .into_iter()
                .map(|(name, value)| Memo { name, value })
                .collect();
            if outcome.answer != 0 {
                let why = heard
                    .try_iter()
                    .last()
                    .map(|why| format!("; {why}"))
                    .unwrap_or_default();
                report.trouble = format!("`beside` answered {}{why}.", outcome.answer);
            }
        }
        Ok(Err(fault)) => report.trouble = format!("`beside` failed: {fault}."),
        Err(unfit) => report.trouble = unfit.to_string(),
    }
    report
}
