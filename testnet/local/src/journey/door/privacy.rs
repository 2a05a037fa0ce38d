//! A club's door tells its data custodian who came, and the ledger only a batch that nobody else opens.

use anyhow::{Context, Result, ensure};
use dctrl_proto::v1::{FobList, MachineView, Passage, PassageList};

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

/// Alice asks each node in turn. The other one has no trace of her request.
async fn by_phone(federation: &Federation, front: &mut Front) -> Result<()> {
    let key = federation.dir().join("keys/alice.key");
    for (asked, other) in [(0, 1), (1, 0)] {
        let (key, node) = (key.to_string_lossy(), federation.api_url(asked));
        let words = [
            "--key",
            &key,
            "--node",
            &node,
            "submit",
            "door.open",
            r#"{"machine_id": "front"}"#,
        ];
        let reply = federation.cli().json(&words).await?;
        ensure!(reply["receipt"]["name"] == "door.open", "{reply}");
        front.gives_way().await?;
        for field in ["action_id", "request_id"] {
            let id = hex::decode(reply[field].as_str().context("there is no id")?)?;
            ensure!(
                !federation.has_on_disk(other, &id)?,
                "another node has its {field}"
            );
        }
    }
    until(LIMIT, "the custodian to show her openings", async || {
        let log: PassageList = serde_json::from_value(federation.cli().line(LOG).await?)?;
        let own = |it: &&Passage| it.number == 0 && it.fob_id.is_empty() && it.member_id == "alice";
        Ok((log.passages.iter().filter(own).count() == 2).then_some(()))
    })
    .await
}

pub(super) async fn go(federation: &mut Federation, front: &mut Front) -> Result<()> {
    shows(federation, 1).await?;
    until(LIMIT, "the door's first batch", async || {
        Ok(federation
            .has_on_disk(1, br#""sensor":"log""#)?
            .then_some(()))
    })
    .await?;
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

    by_phone(federation, front).await?;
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
