//! Coins and a note pay, by the example driver in C. What comes back is judged at the bus.

use dctrl_driver::testing::build_example;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result, ensure};
use dctrl_driver::testing::CashBus;

use crate::federation::Federation;
use crate::journey::browser::Browser;
use crate::journey::fittings::LIMIT;
use crate::journey::fittings::prints;
use crate::journey::kiosk::go_back;
use crate::story::Story;
use crate::wait::until;

pub(super) fn settings(dir: &Path, bus: &CashBus) -> Result<String> {
    let (program, arguments) = (build_example(dir)?, bus.arguments());
    fs::rename(program, dir.join("coins"))?;
    Ok(format!(
        "[[driver]]\nname = 'coins'\nprogram = 'coins'\narguments = {arguments:?}\ncurrency = 'EUR'\n"
    ))
}

async fn choose(screen: &Browser<'_>) -> Result<()> {
    screen.touch("#slot-A2").await?;
    screen.shows("pay with cash").await
}

async fn has_given(bus: &CashBus, cents: u32) -> Result<()> {
    until(
        LIMIT,
        format!("{cents} cents of change in all"),
        async || Ok((bus.paid_out() == cents).then_some(())),
    )
    .await
}

pub(super) async fn go(
    federation: &mut Federation,
    bus: &CashBus,
    screen: &Browser<'_>,
    story: &mut Story,
) -> Result<()> {
    prints(federation, "machines list", "driver-coins works").await?;
    screen.open(&federation.screen_url()).await?;
    story.step("Somebody puts a coin in, and has it back; then coins pay 2.50 euros");
    ensure!(!bus.insert_coin(100), "a coin is taken for nothing");
    choose(screen).await?;
    ensure!(bus.insert_coin(100), "the coin is not taken");
    screen.shows("are in").await?;
    screen.check_page("restock-coins").await?;
    bus.press_return();
    has_given(bus, 100).await?;
    screen.read(".mark.over").await?;
    go_back(screen).await?;
    choose(screen).await?;
    ensure!(
        bus.insert_coin(200) && bus.insert_coin(100),
        "a coin is not taken"
    );
    screen.read(".mark.take").await?;
    has_given(bus, 150).await?;
    go_back(screen).await?;

    story.step("The driver is killed: the machine is degraded until it runs again. A note pays");
    let (there, away) = (
        federation.agent_dir().join("coins"),
        federation.agent_dir().join("away"),
    );
    prints(federation, "machines list", "2.50\u{a0}EUR inside").await?;
    fs::rename(&there, &away)?;
    let killed = federation.agent().context("no agent")?.kill_children()?;
    ensure!(killed == 1, "{killed} drivers");
    prints(federation, "doctor", "M1: degraded, driver-coins").await?;
    fs::rename(away, there)?;
    choose(screen).await?;
    ensure!(bus.insert_note(500), "the note is not taken");
    screen.read(".mark.take").await?;
    screen.check_page("restock-change").await?;
    has_given(bus, 400).await?;
    let (pulses, faults) = (federation.trace().pulses()?.len(), bus.faults());
    ensure!(
        pulses == 2 && faults.is_empty(),
        "{pulses} pulses; {faults:?}"
    );
    Ok(())
}
