//! The same fob at the vending machine.

use anyhow::{Context, Result, ensure};

use super::BLUE;
use super::front::READER;
use crate::federation::Federation;
use crate::journey::browser::Browser;
use crate::journey::fittings;
use crate::journey::fittings::Wire;
use crate::journey::kiosk::go_back;
use crate::journey::kiosk::slot;

async fn enter(screen: &Browser<'_>, prompt: &str, pin: &str) -> Result<()> {
    screen.shows(prompt).await?;
    for (digit, count) in pin.chars().zip(1..) {
        screen.touch(&format!("#key-{digit}")).await?;
        screen.read(&format!("#digits-{count}")).await?;
    }
    screen.touch("#key-choose").await
}

async fn take(screen: &Browser<'_>) -> Result<()> {
    screen.read(".mark.take").await?;
    ensure!(
        !screen.text().await?.to_lowercase().contains("alice"),
        "the screen says who buys"
    );
    go_back(screen).await
}

async fn choose_and_tap(screen: &Browser<'_>, reader: &Wire) -> Result<()> {
    screen.touch(&slot()).await?;
    screen.shows("pay with your fob").await?;
    reader.tap(BLUE).await
}

/// Returns what has left the tab.
pub(super) async fn go(
    federation: &mut Federation,
    phone: &Browser<'_>,
    screen: &Browser<'_>,
) -> Result<i64> {
    let reader = Wire::lay(&federation.agent_dir().join("reader"))?;
    fittings::refit(federation, "fob_key = '../fob.key'", READER).await?;
    fittings::run(federation, &["tab cash alice --sats 10000 --reason cash"]).await?;
    phone
        .open(&format!("{}me/fobs", federation.pages_url(0)))
        .await?;
    phone.fill("day_sats", "3000").await?;
    phone.fill("pin_day_sats", "5000").await?;
    phone.check_page("door-my-fobs").await?;
    phone.touch(".confirm").await?;
    phone.shows("lets you choose the PIN").await?;

    fittings::prints(federation, "machines list", "m1: reader-1 works").await?;
    screen.open(&federation.screen_url()).await?;
    choose_and_tap(screen, &reader).await?;
    enter(screen, "Choose a PIN", "0815").await?;
    enter(screen, "The same PIN again", "0815").await?;
    take(screen).await?;

    reader.tap(BLUE).await?;
    screen.shows("it pays for what you choose").await?;
    screen.check_page("door-fob-first").await?;
    screen.touch(&slot()).await?;
    take(screen).await?;

    choose_and_tap(screen, &reader).await?;
    enter(screen, "Your PIN", "1111").await?;
    screen.shows("was wrong").await?;
    screen.check_page("door-pin").await?;
    enter(screen, "was wrong", "0815").await?;
    take(screen).await?;

    choose_and_tap(screen, &reader).await?;
    screen.shows("more than this fob may spend").await?;
    screen.check_page("door-over-the-sum").await?;
    let (accounts, _) = federation.client()?.balances().await?;
    let (_, owed) = accounts
        .into_iter()
        .find(|(name, _)| name == "liability:tab:alice")
        .context("no tab")?;
    let (spent, pulses) = (10_000 + owed, federation.trace().pulses()?.len());
    ensure!(
        (spent, pulses) == (4_500, 3),
        "{pulses} cans for {spent} sats"
    );
    Ok(spent)
}
