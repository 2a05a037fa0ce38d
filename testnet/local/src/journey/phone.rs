//! Somebody scans the sticker on the machine, chooses, pays and takes; then once more
//! without scripts. Failure case: the site's node dies during the payment, and the page comes
//! back from another one.

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::{
    Stage,
    browser::{Browser, PHONE, PLAIN},
    sticker,
};
use crate::{
    federation::{Federation, MACHINE, SLOT_FIAT, SLOT_SATS},
    wait::until,
};

/// How long another page may take to take over.
const MOVE_LIMIT: std::time::Duration = std::time::Duration::from_secs(60);

pub(super) async fn go(stage: Stage<'_>) -> Result<Value> {
    let Stage {
        federation,
        studio,
        story,
    } = stage;
    story.step("Somebody scans the sticker: `dctrl machines sticker m1`");
    let url = sticker(federation).await?;
    let home = url.split("/m/").next().context("a URL without a machine")?;
    story.say(&url);

    let browser = studio.browser(PHONE).await?;
    for (name, at) in [
        ("phone-home", "/"),
        ("phone-api", "/api"),
        ("phone-missing", "/nothing"),
    ] {
        browser.open(&format!("{home}{at}")).await?;
        browser.check_page(name).await?;
    }
    browser.open(&url).await?;
    browser.check_page("phone-choose").await?;
    browser.touch(&slot(SLOT_FIAT)).await?;
    browser.read("svg.qr").await?;
    browser.check_page("phone-pay").await?;
    browser.touch("#cancel").await?;
    browser.read(".mark.over").await?;
    browser.check_page("phone-over").await?;
    browser.open(&url).await?;
    let tap_to_qr_ms = browser.touch_until(&slot(SLOT_FIAT), "svg.qr").await?;
    let link = browser.link("#wallet").await?;
    ensure!(link.starts_with("bitcoin:bcrt1q"), "{link} opens no wallet");

    story.step("Somebody pays with play money, and watches");
    browser.touch("#play").await?;
    browser.read(".mark.seen").await?;
    browser.check_page("phone-seen").await?;
    browser.read(".mark.take").await?;
    browser.check_page("phone-take").await?;

    story.step("The same without scripts, on a small phone");
    let plain = studio.browser(PLAIN).await?;
    plain.open(&url).await?;
    plain.check_page("plain-choose").await?;
    plain.touch(&slot(SLOT_SATS)).await?;
    plain.read("#cancel").await?;
    plain.check_page("plain-pay").await?;
    plain.touch("#play").await?;
    plain.read(".mark.take").await?;
    plain.check_page("plain-take").await?;
    plain.close().await?;

    story.step("The site's node dies during the payment: another one's page goes on");
    let moved_to = lose_the_node(federation, &browser, &url).await?;
    browser.check_page("phone-elsewhere").await?;
    browser.close().await?;
    let pulses = federation.trace().pulses()?.len();
    ensure!(pulses == 3, "{pulses} pulses for three purchases");
    Ok(json!({"tap_to_qr_ms": tap_to_qr_ms, "pulses": pulses, "moved_to": moved_to}))
}

fn slot(name: &str) -> String {
    format!("#slot-{name}")
}

/// Pays, and kills the node whose page is open; where the page is then.
async fn lose_the_node(
    federation: &mut Federation,
    browser: &Browser<'_>,
    url: &str,
) -> Result<String> {
    browser.open(url).await?;
    browser.touch_until(&slot(SLOT_SATS), "svg.qr").await?;
    let before = browser.address().await?;
    let address = browser.read("#address").await?;
    let vends = federation.client()?.vends(MACHINE).await?;
    let vend = vends.into_iter().find(|vend| vend.address == address);
    let vend = vend.context("the vend is in nobody's ledger")?;
    federation.chain()?.pay(&address, vend.price_sats.0).await?;
    federation.kill_node(0);
    federation.chain()?.mine(1).await?;
    let after = until(MOVE_LIMIT, "another node's page", async || {
        let now = browser.address().await?;
        Ok(Some(now.clone()).filter(|_| now != before))
    })
    .await?;
    ensure!(after.contains(&vend.id), "{after} is another purchase");
    browser.read(".mark.take").await?;
    Ok(after.split("/pay/").next().unwrap_or_default().to_owned())
}
