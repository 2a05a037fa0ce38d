//! Scenes in which nothing may move.

use anyhow::{Result, ensure};
use dctrl_proto::v1::{Vend, VendState};
use nix::sys::signal::Signal;
use serde_json::{Value, json};

use super::{
    guest::LIMIT,
    inside::{End, LIVE, LOG, Whom},
    stage::{SLOTS, Settings, Stage},
};
use crate::{federation::MACHINE, trace::now_ms, wait::until};

pub(super) async fn orders(stage: &mut Stage) -> Result<Value> {
    let plain = Settings::with("");
    let vend = ordered_in_absence(stage, SLOTS[0].0).await?;
    stage.guest.start(&["--check"], &[])?;
    ensure!(
        stage.guest.ended().await? == End::Code(0),
        "--check has failed"
    );
    stage.configure(&Settings {
        pulse_ms: 60_000,
        ..plain.clone()
    })?;
    does_not_start(stage, "pulse_ms").await?;
    let trace = stage.guest.trace()?;
    ensure!(
        trace.is_empty(),
        "a check or bad settings have driven lines: {trace:?}"
    );

    until(LIMIT, "the order to expire", async || {
        Ok((now_ms() > vend.order_expires_at_ms).then_some(()))
    })
    .await?;
    let expired = refused(stage, &plain, &vend, "too late").await?;

    let vend = ordered_in_absence(stage, SLOTS[1].0).await?;
    let fewer = Settings {
        slots: &SLOTS[..1],
        ..plain
    };
    let unknown = refused(stage, &fewer, &vend, "no slot").await?;
    Ok(json!({ "expired": expired, "unknown_slot": unknown }))
}

/// The chip goes while the agent runs, and is not there for the next one.
pub(super) async fn no_chip(stage: &mut Stage) -> Result<Value> {
    stage.run(&Settings::with("")).await?;
    stage.nothing_moved()?;
    stage.guest.write(LIVE, "0")?;
    until(LIMIT, "the machine not to be ready", async || {
        Ok((!stage.machine().await?.ready).then_some(()))
    })
    .await?;
    stage.guest.kill().await?;
    does_not_start(stage, "no GPIO chip").await?;
    let why = stage
        .federation
        .client()?
        .machine(MACHINE)
        .await?
        .not_sellable;
    let quote = stage.federation.quote(SLOTS[0].0).await;
    ensure!(!why.is_empty() && quote.is_err(), "it sells without a chip");
    Ok(json!({ "not_sellable": why }))
}

/// A vend whose order is out, while the agent is stopped.
async fn ordered_in_absence(stage: &mut Stage, slot: &str) -> Result<Vend> {
    stage.run(&Settings::with("")).await?;
    let vend = stage.federation.quote(slot).await?;
    stage.guest.signal(Whom::Agent, Signal::SIGTERM)?;
    let end = stage.guest.ended().await?;
    ensure!(
        end == End::Code(0),
        "the agent has not stopped in order: {end:?}"
    );
    stage.pay(&vend).await?;
    let client = stage.federation.client()?;
    until(LIMIT, "the order", async || {
        Ok(Some(client.vend(&vend.id).await?).filter(|vend| vend.sequence > 0))
    })
    .await
}

/// Returns the reason in the ledger.
async fn refused(stage: &mut Stage, settings: &Settings, vend: &Vend, why: &str) -> Result<String> {
    stage.run(settings).await?;
    let (vend, _) = stage.judged(vend, false).await?;
    ensure!(
        vend.state() == VendState::Credited && vend.reason.contains(why),
        "not refused: {vend:?}"
    );
    Ok(vend.reason)
}

async fn does_not_start(stage: &mut Stage, why: &str) -> Result<()> {
    let before = stage.guest.read(LOG)?.len();
    stage.guest.start(&[], &[])?;
    let end = stage.guest.ended().await?;
    let said = stage.guest.read(LOG)?.split_off(before);
    ensure!(end == End::Code(1) && said.contains(why), "{end:?}: {said}");
    Ok(())
}
