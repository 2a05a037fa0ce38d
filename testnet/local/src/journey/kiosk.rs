//! Somebody touches a product on the machine's screen, pays the QR code and takes the can.
//! Failure cases: the motor jams, and the screen gives a claim code; a node lies, and its
//! address is never shown.

use std::{fs, time::Duration};

use anyhow::{Context, Result, ensure};
use dctrl_proto::v1::Vend;
use serde_json::{Value, json};

use super::{
    Stage,
    browser::{Browser, KIOSK},
    liar,
};
use crate::federation::{Federation, MACHINE, SLOT_SATS};

/// Whoever touches the screen sooner after a change means what was there before.
const FRESH: Duration = Duration::from_millis(1_100);

/// What a QR code asks for.
struct Bill {
    address: String,
    sats: u64,
}

/// Reads what a wallet reads.
fn bill(uri: &str) -> Result<Bill> {
    let rest = uri.strip_prefix("bitcoin:").context("no payment")?;
    let (address, amount) = rest.split_once("?amount=").context("no amount")?;
    let (whole, part) = amount.split_once('.').context("no bitcoin")?;
    Ok(Bill {
        address: address.to_lowercase(),
        sats: format!("{whole}{part}").parse()?,
    })
}

pub(super) async fn go(stage: Stage<'_>) -> Result<Value> {
    let Stage {
        federation,
        studio,
        story,
    } = stage;
    let screen = federation.screen_url();
    let browser = studio.browser(KIOSK).await?;
    story.step(format!("Somebody stands before the machine: {screen}"));
    browser.open(&screen).await?;
    browser.read(&slot()).await?;
    browser.check_page("kiosk-choose").await?;
    story.step("Somebody changes their mind, and then again");
    browser.touch(&slot()).await?;
    browser.read("svg.qr").await?;
    browser.check_page("kiosk-pay").await?;
    go_back(&browser).await?;
    browser.read(".mark.over").await?;
    browser.check_page("kiosk-over").await?;
    go_back(&browser).await?;
    let tap_to_qr_ms = browser.touch_until(&slot(), "svg.qr").await?;
    let asked = bill(&browser.scan().await?)?;
    story.say(format!(
        "the code asks for {} sats, after {tap_to_qr_ms} ms",
        asked.sats
    ));

    story.step("The agent is killed and starts again: the same code is there");
    federation.kill_agent();
    federation.start_agent(&[])?;
    federation.sells().await?;
    browser.open(&screen).await?;
    let again = bill(&browser.scan().await?)?;
    ensure!(
        again.address == asked.address,
        "another address after a restart"
    );

    story.step("The wallet pays, and the can drops");
    pay(federation, &browser, &asked).await?;
    browser.read(".mark.take").await?;
    browser.check_page("kiosk-take").await?;
    let pulses = federation.trace().pulses()?.len();
    ensure!(pulses == 1, "{pulses} pulses for one can");

    story.step("The motor jams: the screen gives a claim code, which is worth the money");
    let jammed = jam(federation, &browser).await?;

    story.step("A node shows an address of its own: the screen does not");
    let genesis = federation.dir().join("genesis.json");
    let lies = liar::lie(federation.programs(), &genesis, &jammed, &browser).await?;
    browser.close().await?;
    Ok(json!({
        "tap_to_qr_ms": tap_to_qr_ms, "paid_sats": asked.sats, "pulses": pulses,
        "credited_after_jam_sats": jammed.credited_sats, "lies_not_shown": lies,
    }))
}

pub(super) fn slot() -> String {
    format!("#slot-{SLOT_SATS}")
}

pub(super) async fn go_back(browser: &Browser<'_>) -> Result<()> {
    tokio::time::sleep(FRESH).await;
    browser.touch("#back").await
}

/// Pays the code that is on the screen, and confirms the payment.
pub(super) async fn pay_code(federation: &Federation, browser: &Browser<'_>) -> Result<()> {
    let asked = bill(&browser.scan().await?)?;
    pay(federation, browser, &asked).await
}

async fn pay(federation: &Federation, browser: &Browser<'_>, bill: &Bill) -> Result<()> {
    let chain = federation.chain()?;
    chain.pay(&bill.address, bill.sats).await?;
    browser.read(".mark.seen").await?;
    browser.check_page("kiosk-seen").await?;
    chain.mine(1).await?;
    Ok(())
}

/// Buys with the key of a slot from a machine whose motor turns and nothing falls; the vend as it ended.
async fn jam(federation: &mut Federation, browser: &Browser<'_>) -> Result<Vend> {
    federation.kill_agent();
    let keys = federation.dir().join("keys.txt");
    fs::write(&keys, "")?;
    federation.start_agent(&[
        ("DCTRL_AGENT__ACTUATOR__PHYSICS", "jam"),
        ("DCTRL_AGENT__ACTUATOR__FAKE_SENSOR", "true"),
        (
            "DCTRL_AGENT__BUTTON_LINES",
            keys.to_str().context("a path without UTF-8")?,
        ),
    ])?;
    federation.sells().await?;
    browser.open(&federation.screen_url()).await?;
    browser.touch("#back").await?;
    browser.read(&slot()).await?;
    // The machine's own key of the slot, this time.
    fs::write(&keys, format!("{} 1\n", SLOT_SATS.to_lowercase()))?;
    browser.read("svg.qr").await?;
    let asked = bill(&browser.scan().await?)?;
    pay(federation, browser, &asked).await?;
    browser.read(".mark.held").await?;
    browser.check_page("kiosk-jam").await?;
    let code = browser.read("#claim").await?;
    let client = federation.client()?;
    let vends = client.vends(MACHINE).await?;
    let vend = vends.into_iter().find(|vend| vend.address == asked.address);
    let vend = vend.context("the vend is in nobody's ledger")?;
    let taken = browser.scan().await?;
    ensure!(
        taken.ends_with(&code),
        "the code to take along is another one"
    );
    browser.open(&taken).await?;
    browser.check_page("phone-held").await?;
    let (cli, key) = (federation.cli(), federation.dir().join("keys/alice.key"));
    let key = key.to_str().context("a path without UTF-8")?;
    let redeem = [
        "--key", key, "claim", "redeem", &vend.id, "--code", &code, "--member", "alice",
    ];
    cli.run(&redeem)
        .await?
        .ok()
        .context("the claim code is worth nothing")?;
    let off = ["machines", "set", MACHINE, "--enabled", "false"];
    cli.run(&off).await?.ok().context("it stays on")?;
    browser.open(&federation.screen_url()).await?;
    go_back(browser).await?;
    browser.read("#trouble").await?;
    browser.check_page("kiosk-off").await?;
    client.vend(&vend.id).await
}
