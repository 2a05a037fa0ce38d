//! What goes wrong: another genesis, and a clock that is an hour off. `dctrl federation check`
//! names each, and says what to do.

use std::fs;

use anyhow::{Result, ensure};
use serde_json::Value;

use super::{CHARLIE, DELTA, LIMIT, RULES, Stage, gathering};
use crate::{clock::Clock, wait::until};

impl Stage<'_> {
    /// Both sides name who has the other genesis, and that node orders nothing.
    pub(super) async fn other_genesis(&self) -> Result<()> {
        self.blames(0, &["delta"]).await?;
        self.blames(DELTA, &["your genesis"]).await?;
        let final_height = async |at: usize| {
            let (_, status) = self.computers[at].json(&["status"]).await?;
            anyhow::Ok(status["final_height"].as_u64())
        };
        until(LIMIT, "three nodes to agree", async || {
            Ok((final_height(0).await? > Some(0)).then_some(()))
        })
        .await?;
        let outside = final_height(DELTA).await?;
        ensure!(outside == Some(0), "delta has joined: {outside:?}");
        Ok(())
    }

    /// Waits until `check` names these, and nobody else.
    async fn blames(&self, at: usize, blamed: &[&str]) -> Result<()> {
        let computer = &self.computers[at];
        let what = format!("{} to name {}", computer.name, blamed.join(", "));
        let said = until(LIMIT, what, async || {
            let (ok, said) = computer.json(&["federation", "check"]).await?;
            ensure!(!ok && names(&said) == blamed, "{said}");
            Ok(Some(said))
        });
        for fault in said.await?["faults"].as_array().into_iter().flatten() {
            let [of, fault] = ["at", "fault"].map(|name| fault[name].as_str().unwrap_or_default());
            self.story
                .say(format!("{} reads: {of}: {fault}", computer.name));
        }
        Ok(())
    }

    /// delta gathers by the same rules as the others.
    pub(super) async fn join(&mut self) -> Result<()> {
        let delta = &mut self.computers[DELTA];
        delta.stop().await;
        fs::write(delta.dir.join("rules.toml"), RULES)?;
        fs::remove_file(delta.dir.join("genesis.json"))?;
        let (ok, said) = delta.json(&gathering()).await?;
        ensure!(ok, "{said}");
        delta.forget()?;
        delta.start_node(&Clock::Right)
    }

    /// What it signed with that clock is refused for an hour, so that it begins anew.
    pub(super) async fn wrong_clock(&mut self, wrong: &Clock) -> Result<()> {
        let charlie = &mut self.computers[CHARLIE];
        charlie.stop().await;
        charlie.start_node(wrong)?;
        self.blames(0, &["charlie"]).await?;
        let charlie = &mut self.computers[CHARLIE];
        charlie.stop().await;
        charlie.forget()?;
        charlie.start_node(&Clock::Right)
    }

    pub(super) async fn all_well(&self) -> Result<()> {
        for computer in &self.computers {
            until(
                LIMIT,
                format!("{} to find all well", computer.name),
                async || {
                    let (ok, said) = computer.json(&["federation", "check"]).await?;
                    ensure!(ok && said["ok"] == true, "{said}");
                    Ok(Some(()))
                },
            )
            .await?;
        }
        Ok(())
    }
}

/// Who has a fault, in order, each once.
fn names(said: &Value) -> Vec<String> {
    let faults = said["faults"].as_array().into_iter().flatten();
    let names = faults.filter_map(|one| one["at"].as_str().map(str::to_owned));
    let mut names: Vec<String> = names.collect();
    names.sort_unstable();
    names.dedup();
    names
}
