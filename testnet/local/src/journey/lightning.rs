//! Somebody pays the machine's QR code from a real Lightning node, and takes the can; a member tops
//! up, and the operator settles. What goes wrong is in [`failures`], and [`newcomer`] has the same
//! with an independent wallet.

mod electrum;
mod failures;
mod newcomer;

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use dctrl_proto::v1::InvoiceState;
use serde_json::{Value, json};

use super::{
    Stage,
    browser::{Browser, KIOSK, PHONE, PLAIN},
    kiosk::{go_back, slot},
    member::open_admin_browser,
    sticker,
};
use crate::{
    federation::{Federation, SLOT_SATS},
    lightning::{LIMIT, Lightning, ended, text},
    trace::now_ms,
    wait::until,
};

/// Payments that are timed.
const TIMED: usize = 9;
/// The machine's least pause between two cans.
const SPACING: Duration = Duration::from_millis(500);

pub(super) async fn go(stage: Stage<'_>) -> Result<Value> {
    let Stage {
        federation,
        studio,
        story,
    } = stage;
    let lightning = &Lightning::prepare(federation)?;
    newcomer::prepare(federation)?;
    federation.start().await?;
    story.step("Without a channel there is no invoice, and the operator is told");
    Lightning::allow(federation, 1_000_000).await?;
    failures::no_invoice(federation, "no channel is open").await?;
    story.step("The buyer's node opens a channel to the site's");
    lightning.open(federation).await?;

    story.step(format!("{TIMED} cans, timed from the payment to the pin"));
    let times = timed(federation, lightning).await?;
    story.say(format!("{times:?} ms"));

    story.step("Somebody scans the machine's screen, and takes the can");
    let screen = studio.browser(KIOSK).await?;
    screen.open(&federation.screen_url()).await?;
    screen.read(&slot()).await?;
    let tap_to_qr_ms = screen.touch_until(&slot(), "svg.qr").await?;
    screen.check_page("lightning-pay").await?;
    lightning_first(&screen, "lightning-pay-on-chain", async || {
        screen.scan().await
    })
    .await?;
    let paid = lightning
        .wallet
        .run(&["pay", &screen.scan().await?])
        .await?;
    screen.read(".mark.take").await?;
    go_back(&screen).await?;

    story.step("Somebody pays with an old phone, without scripts");
    old_phone(federation, lightning, studio).await?;
    let cans = federation.trace().pulses()?.len();
    ensure!(cans == TIMED + 2, "{cans} pulses");

    story.step("The motor jams: the money is back in the wallet");
    let returned_sats = failures::jam(federation, lightning, &screen).await?;
    screen.close().await?;
    story.step("A code is paid after its purchase was cancelled: the money is back");
    failures::cancelled(federation, lightning).await?;
    story.step("The site's node dies while the can falls: it claims when it is back");
    failures::node_dies(federation, lightning, false).await?;
    story.step("It stays away for too long: the money is back, and the operators are told");
    failures::node_dies(federation, lightning, true).await?;

    story.step("The operator tops up by Lightning, and settles at the desk");
    let admin_browser = studio.browser(PHONE).await?;
    let owed_sats = settle(federation, lightning, &admin_browser).await?;
    story.step("The operator pays dues by Lightning");
    dues(federation, lightning, &admin_browser).await?;
    admin_browser.close().await?;
    story.step("The machine becomes a fridge, and a guest pays for two items at once");
    let basket_sats = basket(federation, lightning, studio).await?;
    story.step("The operator closes the channel, and takes the coins out");
    close(federation, lightning, basket_sats).await?;
    let electrum = newcomer::go(federation, studio, story).await?;
    Ok(json!({
        "payment_to_pin_p50_ms": times[TIMED / 2], "payment_to_pin_ms": times, "tap_to_qr_ms": tap_to_qr_ms,
        "paid_sats": paid["payment"]["sats"], "returned_after_jam_sats": returned_sats, "owed_sats": owed_sats,
        "basket_sats": basket_sats, "electrum": electrum,
    }))
}

async fn old_phone(
    federation: &Federation,
    lightning: &Lightning,
    studio: &super::Studio,
) -> Result<()> {
    let phone = studio.browser(PLAIN).await?;
    phone.open(&sticker(federation).await?).await?;
    phone.touch(&slot()).await?;
    phone.read("#wallet").await?;
    let link = phone.link("#wallet").await?;
    phone.check_page("lightning-phone").await?;
    lightning_first(&phone, "lightning-phone-on-chain", async || {
        phone.link("#wallet").await
    })
    .await?;
    lightning.wallet.run(&["pay", &link]).await?;
    phone.read(".mark.take").await?;
    phone.close().await
}

/// The code is for Lightning alone, and the chain is one tap away. This machine has no drop sensor.
async fn lightning_first(
    browser: &Browser<'_>,
    picture: &str,
    read: impl AsyncFn() -> Result<String>,
) -> Result<()> {
    let (code, shown) = (read().await?.to_lowercase(), browser.text().await?);
    ensure!(
        code.starts_with("lightning:lnbcrt") && !shown.contains("only if"),
        "{code}\n{shown}"
    );
    browser.touch_until("#way", "#address").await?;
    browser.check_page(picture).await?;
    let code = read().await?.to_lowercase();
    ensure!(
        code.starts_with("bitcoin:bcrt1") && !code.contains("lightning"),
        "{code}"
    );
    browser.touch("#way").await?;
    browser.shows("Pay with a Lightning wallet").await
}

/// Returns what the guest has paid.
async fn basket(
    federation: &mut Federation,
    lightning: &Lightning,
    studio: &super::Studio,
) -> Result<usize> {
    federation.start_agent(&[("DCTRL_AGENT__ACTUATOR__KIND", "none")])?;
    let screen = studio.browser(KIOSK).await?;
    // The agent still shows how its last purchase has ended.
    screen
        .open_until(&federation.screen_url(), "Choose again")
        .await?;
    go_back(&screen).await?;
    screen.shows("Scan a barcode").await?;
    federation.sells().await?;
    for shown in ["Pay with bitcoin", "€5.00"] {
        screen
            .touch(&format!("#slot-{}", crate::federation::SLOT_FIAT))
            .await?;
        screen.shows(shown).await?;
    }
    screen.touch_until("#bitcoin", "svg.qr").await?;
    screen.check_page("lightning-fridge").await?;
    let mut paid = lightning
        .wallet
        .run(&["pay", &screen.scan().await?])
        .await?;
    screen.read(".mark.take").await?;
    screen.close().await?;
    let sats = serde_json::from_value(paid["payment"]["sats"].take())?;
    ensure!(
        (8_333..8_500).contains(&sats),
        "{sats} sats were paid for €5.00"
    );
    Ok(sats)
}

/// Milliseconds of each, ascending.
async fn timed(federation: &Federation, lightning: &Lightning) -> Result<Vec<u64>> {
    let mut times = Vec::new();
    for number in 0..TIMED {
        tokio::time::sleep(SPACING).await;
        let vend = federation.quote(SLOT_SATS).await?;
        let sent_ms = now_ms();
        lightning
            .wallet
            .send(vend.bolt11().context("no invoice")?)
            .await?;
        let invoice = ended(federation, &vend.id)
            .await?
            .lightning
            .unwrap_or_default();
        ensure!(invoice.state() == InvoiceState::Claimed, "{invoice:?}");
        times.push(
            federation
                .trace()
                .pulses()?
                .get(number)
                .context("no pulse")?
                .after_ms(sent_ms),
        );
    }
    times.sort_unstable();
    Ok(times)
}

/// What the operator owes in the end.
async fn settle(
    federation: &Federation,
    lightning: &Lightning,
    admin_browser: &Browser<'_>,
) -> Result<Value> {
    let (home, cli) = (federation.pages_url(0), federation.cli());
    let owed =
        async || anyhow::Ok(cli.line("lightning list").await?["nodes"][0]["debt_sats"].take());
    let before = owed().await?;
    ensure!(before == (TIMED + 4) * 1500, "{before} sats are owed");
    open_admin_browser(federation, admin_browser, &format!("{home}me")).await?;
    let first = cli.line("lightning top-up --sats 100").await?;
    lightning
        .wallet
        .run(&["pay", text(&first["invoice"]["bolt11"])?])
        .await?;
    admin_browser.open(&format!("{home}me")).await?;
    admin_browser.shows("Topped up").await?;
    admin_browser.touch("#by-lightning").await?;
    admin_browser
        .write("details[open] [name=sats]", "800")
        .await?;
    admin_browser.touch("#ask-invoice").await?;
    admin_browser.read("#top-up #wallet").await?;
    let link = admin_browser.link("#top-up #wallet").await?;
    admin_browser.check_page("lightning-top-up").await?;
    lightning.wallet.run(&["pay", &link]).await?;
    admin_browser.shows("Topped up").await?;
    let balance = admin_browser.read("#balance").await?;
    ensure!(balance.starts_with("900"), "the tab has {balance}");
    admin_browser
        .open(&format!("{home}me?show=lightning"))
        .await?;
    admin_browser.shows("it has no public domain").await?;
    admin_browser.open(&format!("{home}desk/bitcoin")).await?;
    admin_browser.press("Pay what you owe").await?;
    admin_browser.enter(&[("Amount", "900")]).await?;
    admin_browser.check_page("lightning-desk").await?;
    admin_browser.press("Pay").await?;
    until(LIMIT, "the debt to be as before", async || {
        Ok((owed().await? == before).then_some(()))
    })
    .await?;
    admin_browser.open(&format!("{home}desk/machines")).await?;
    admin_browser.press("I have seen it").await?;
    until(LIMIT, "the loss to be off the list", async || {
        Ok((!cli.line("doctor").await?.to_string().contains("dismiss")).then_some(()))
    })
    .await?;
    Ok(before)
}

async fn dues(
    federation: &Federation,
    lightning: &Lightning,
    admin_browser: &Browser<'_>,
) -> Result<()> {
    for line in [
        "sites set lab",
        "club set lab --custodians alpha",
        "club plan lab full --price 700 --pro-rata false",
        "members enrol lab operator --plan full",
        "members end operator",
    ] {
        federation.cli().line(line).await?;
    }
    admin_browser
        .open(&format!("{}me/dues", federation.pages_url(0)))
        .await?;
    admin_browser.touch("#by-lightning").await?;
    admin_browser.read("#wallet").await?;
    admin_browser.check_page("lightning-dues").await?;
    lightning
        .wallet
        .run(&["pay", &admin_browser.link("#wallet").await?])
        .await?;
    admin_browser.shows("700 sats have come").await
}

async fn close(federation: &Federation, lightning: &Lightning, basket_sats: usize) -> Result<()> {
    let (site, bitcoind) = (&lightning.site, federation.chain()?.bitcoind()?);
    let status = site.run(&["status"]).await?;
    site.run(&["close", &text(&status["status"]["channels"][0]["id"])?[..8]])
        .await?;
    // What it was funded with, all cans but the one that was not claimed, top-ups, dues and the basket.
    let all = 100_000 + (TIMED + 3) * 1500 + 900 + 700 + basket_sats;
    until(
        LIMIT,
        format!("{all} sats in the node's wallet"),
        async || {
            lightning.mine(federation, 1).await?;
            let status = site.status().await?;
            ensure!(status["chain_sats"] == all, "{status}");
            Ok(Some(()))
        },
    )
    .await?;
    let address = bitcoind.run(&["getnewaddress"]).await?;
    site.run(&["withdraw", &address, "--sats", "50,000"])
        .await?;
    until(LIMIT, "the coins to come", async || {
        let came = bitcoind
            .run(&["getreceivedbyaddress", address.trim(), "0"])
            .await?;
        Ok((came.trim() == "0.00050000").then_some(()))
    })
    .await
}
