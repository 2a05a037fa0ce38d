//! Runs programs beside the chain when it is this node's turn, and signs what they wish.

use std::{
    collections::BTreeSet,
    sync::{Arc, mpsc},
    time::Duration,
};

use dctrl_api::node_client::{NodeClient, outside};
use dctrl_host::clock::now_ms;
use dctrl_ledger::query;
use dctrl_proto::v1::{Memo, Program, ProgramReport};
use dctrl_wasm::{ANSWER_BYTES_MAX, Module, World};
use dctrl_workers::webhook::Courier;
use tokio::{task::JoinSet, time::sleep};

/// Between two looks. A turn is taken that much late, too, so that consensus time has come.
const PAUSE_MS: u64 = 500;
const AT_ONCE_MAX: usize = 4;
/// Before a turn whose report did nothing is taken again.
const AGAIN: Duration = Duration::from_secs(3);

/// Runs the off-chain part of scripts whenever it is this node's turn.
pub async fn run(client: Arc<NodeClient>, courier: Courier) {
    let mut progress = client.service.gateway().progress.clone();
    let (mut busy, mut turns) = (BTreeSet::new(), JoinSet::new());
    loop {
        while let Some(Ok(name)) = turns.try_join_next() {
            busy.remove(&name);
        }
        progress.mark_unchanged();
        let mut all = client.read(query::programs_of).await;
        all.sort_by_key(|(turn_ms, _)| *turn_ms);
        if all.is_empty() && progress.changed().await.is_err() {
            return;
        }
        for (turn_ms, program) in all {
            let name = (program.site_id.clone(), program.id.clone());
            if turn_ms + PAUSE_MS <= now_ms()
                && busy.len() < AT_ONCE_MAX
                && busy.insert(name.clone())
            {
                let (client, courier) = (Arc::clone(&client), courier.clone());
                turns.spawn(async move {
                    turn(&client, courier, program).await;
                    sleep(AGAIN).await;
                    name
                });
            }
        }
        sleep(Duration::from_millis(PAUSE_MS)).await;
    }
}

async fn turn(client: &NodeClient, courier: Courier, program: Program) {
    let asked = program.clone();
    let Some((module, world)) = client
        .read(move |state, _| query::program_run(state, &asked, now_ms()))
        .await
    else {
        return;
    };
    if let Ok(report) = outside(move || report(&program, &module, world, courier)).await
        && let Err(refusal) = client.act(&report).await
    {
        tracing::debug!(%refusal, "a program's wishes were not taken");
    }
}

fn report(program: &Program, module: &[u8], world: World, courier: Courier) -> ProgramReport {
    let (terms, (troubles, heard)) = (program.terms(), mpsc::channel());
    let ask = Box::new(move |url: &str| {
        let answer = if terms.allows(url) {
            courier.get(url, ANSWER_BYTES_MAX)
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
    match Module::new(module).map(|module| module.run_beside(world, ask)) {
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
