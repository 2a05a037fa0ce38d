//! Scenes with inputs: the drop sensor, a contact and a button.

use std::time::Duration;

use anyhow::{Result, bail, ensure};
use dctrl_proto::v1::VendState;
use serde_json::{Value, json};

use super::{
    analysis::Output,
    guest::{LIMIT, TRIES_MAX},
    stage::{SLOTS, Settings, Stage},
};
use crate::{federation::MACHINE, wait::until};

const BARRIER: u32 = 23;
const CONTACT: u32 = 24;
const BUTTON: u32 = 12;

/// Time for what was set off to reach the ledger.
const CALM: Duration = Duration::from_secs(3);
const IDLE_S: u64 = 10;
/// Looking at one line each millisecond would be ten times as many.
const WAKE_UPS_PER_S_MAX: u64 = 100;

/// Runs an agent with an input of each kind.
async fn listen(stage: &mut Stage) -> Result<()> {
    for line in [BARRIER, CONTACT, BUTTON] {
        stage.guest.pull(line, line == BUTTON)?;
    }
    let before = stage.machine().await?.last_report_number;
    stage
        .run(&Settings::with(format!(
            "actuator.sensor_line = {BARRIER}\nscreen = 'page'\n\
         [[sensor]]\nname = 'coin'\nline = {CONTACT}\n\
         [[button]]\ndoes = 'A1'\nline = {BUTTON}"
        )))
        .await?;
    // A sensor's first level is reported, too.
    reports_after(stage, before).await.map(drop)
}

/// Waits for a report and for any that follow it; returns how many there are.
async fn reports_after(stage: &Stage, before: u64) -> Result<u64> {
    until(LIMIT, "a report", async || {
        Ok((stage.machine().await?.last_report_number > before).then_some(()))
    })
    .await?;
    tokio::time::sleep(CALM).await;
    Ok(stage.machine().await?.last_report_number - before)
}

pub(super) async fn idle(stage: &mut Stage) -> Result<Value> {
    listen(stage).await?;
    let before = stage.guest.wake_ups()?;
    tokio::time::sleep(Duration::from_secs(IDLE_S)).await;
    let per_s = stage
        .guest
        .wake_ups()?
        .saturating_sub(before)
        .div_ceil(IDLE_S);
    ensure!(
        per_s <= WAKE_UPS_PER_S_MAX,
        "it wakes {per_s} times a second"
    );
    Ok(json!({ "wake_ups_per_s": per_s }))
}

pub(super) async fn contacts(stage: &mut Stage) -> Result<Value> {
    listen(stage).await?;
    let bounces_us = bounce(stage).await?;
    let client = stage.federation.client()?;
    let before = client.vends(MACHINE).await?.len();
    stage.guest.pull(BUTTON, false)?;
    until(LIMIT, "the button's quote", async || {
        Ok((client.vends(MACHINE).await?.len() > before).then_some(()))
    })
    .await?;
    Ok(json!({ "ten_bounces_us": bounces_us }))
}

async fn bounce(stage: &mut Stage) -> Result<u64> {
    for _ in 0..TRIES_MAX {
        let before = stage.machine().await?.last_report_number;
        let towards = !stage.guest.is_high(CONTACT)?;
        let took_us = stage.guest.toggle(CONTACT, towards, 11, 0)?;
        let reports = reports_after(stage, before).await?;
        if took_us <= 5_000 {
            ensure!(
                reports == 1,
                "ten bounces in {took_us} µs are {reports} reports"
            );
            return Ok(took_us);
        }
    }
    bail!("the host is too busy for ten bounces in five milliseconds")
}

/// The barrier rests at the same level as the slot's line, so both levels are tried.
pub(super) async fn drops(stage: &mut Stage) -> Result<Value> {
    let mut seen_us = Vec::new();
    for (slot, output) in SLOTS {
        let rest = output.active_low;
        stage.guest.kill().await?;
        stage.guest.pull(BARRIER, rest)?;
        let sensor =
            format!("actuator.sensor_line = {BARRIER}\nactuator.sensor_active_low = {rest}");
        stage
            .run(&Settings {
                pulse_ms: 1_000,
                ..Settings::with(sensor)
            })
            .await?;
        for is_late in [false, true] {
            seen_us.push(fall(stage, slot, output, is_late).await?);
        }
        slow_fall(stage, slot, output).await?;
        stage.guest.toggle(BARRIER, !rest, 2, 0)?;
        let vend = stage.federation.quote(slot).await?;
        stage.pay(&vend).await?;
        let state = stage.judged(&vend, true).await?.0.state();
        ensure!(state == VendState::Credited, "a jam is {state:?}");
    }
    Ok(json!({ "seen_us": seen_us }))
}

/// A can is in the barrier for a tenth of a second, which is no stuck sensor.
async fn slow_fall(stage: &mut Stage, slot: &str, output: Output) -> Result<()> {
    let vend = stage.federation.quote(slot).await?;
    stage.pay(&vend).await?;
    stage.switched(output, true).await?;
    stage.switched(output, false).await?;
    // After so long a vend, the agent's self-test is due.
    tokio::time::sleep(Duration::from_millis(1_100)).await;
    stage
        .guest
        .toggle(BARRIER, !output.active_low, 2, 100_000)?;
    stage.judged(&vend, false).await?;
    let machine = stage.machine().await?;
    ensure!(machine.ready, "not ready after a drop: {}", machine.detail);
    Ok(())
}

/// Something falls during a pulse, or after it; returns for how long it could be seen.
async fn fall(stage: &mut Stage, slot: &str, output: Output, is_late: bool) -> Result<u64> {
    for _ in 0..TRIES_MAX {
        let vend = stage.federation.quote(slot).await?;
        stage.pay(&vend).await?;
        stage.switched(output, true).await?;
        if is_late {
            stage.switched(output, false).await?;
        }
        let took_us = stage.guest.toggle(BARRIER, !output.active_low, 2, 0)?;
        let state = stage.judged(&vend, false).await?.0.state();
        ensure!(
            state == VendState::Dispensed,
            "a drop of {took_us} µs is {state:?}"
        );
        if took_us < 1_000 {
            return Ok(took_us);
        }
    }
    bail!("the host is too busy for a drop of less than a millisecond")
}
