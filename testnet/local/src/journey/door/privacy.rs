//! A club's door tells its data custodian who came, and the ledger only a batch that nobody else opens.

use anyhow::{Result, ensure};
use dctrl_proto::v1::{FobList, MachineView, PassageList};

use super::LOG;
use super::front::Front;
use super::listed::BOBS_FOB;
use crate::federation::Federation;
use crate::journey::fittings::LIMIT;
use crate::wait::until;

/// How many of Bob's entries a node shows to the club's operator.
async fn entries(federation: &Federation, node: u16) -> Result<usize> {
    let line = format!("{LOG} --node {}", federation.api_url(node));
    let log: PassageList = serde_json::from_value(federation.cli().line(&line).await?)?;
    let is_bobs = |id: &str| !["", "alice"].contains(&id);
    Ok((log.passages.iter())
        .filter(|it| is_bobs(&it.member_id))
        .count())
}

async fn shows(federation: &Federation, count: usize) -> Result<()> {
    until(LIMIT, "the custodian to show Bob's entries", async || {
        Ok((entries(federation, 0).await? == count).then_some(()))
    })
    .await
}

async fn reports(federation: &Federation) -> Result<u64> {
    let doors = federation.cli().line("doors list").await?["doors"].take();
    let doors: Vec<MachineView> = serde_json::from_value(doors)?;
    let machines = doors.iter().flat_map(|it| &it.machine);
    Ok(machines.map(|it| it.last_report_number).sum())
}

pub(super) async fn go(federation: &mut Federation, front: &mut Front) -> Result<()> {
    shows(federation, 1).await?;
    let before = reports(federation).await?;
    front.opens_for(BOBS_FOB).await?;
    shows(federation, 2).await?;
    ensure!(
        reports(federation).await? == before,
        "the ledger heard of it"
    );
    let fobs: FobList =
        serde_json::from_value(federation.cli().line("fobs list --site alpha").await?)?;
    let mut working = fobs.fobs.iter().filter(|it| !it.revoked);
    ensure!(working.all(|it| it.last.is_some()), "{fobs:?}");

    front.make_batch_due()?;
    until(LIMIT, "the door's batch", async || {
        let file = federation.machine_dir("front").join("journal/door-log");
        let is_sealed = !std::fs::read_to_string(file)?.contains("fob_id");
        Ok((is_sealed && reports(federation).await? > before).then_some(()))
    })
    .await?;
    // The custodian forgets what the door has shown to it, so only the batch is left.
    federation.kill_node(0);
    std::fs::remove_file(federation.node_dir(0).join("log/door-entries"))?;
    federation.start_node(0)?;
    shows(federation, 2).await?;
    ensure!(
        entries(federation, 1).await? == 0,
        "another node shows who came"
    );
    Ok(())
}
