//! An operator gets from nothing to receiving in the browser, and somebody pays her with Electrum.
//!
//! ```text
//! buyer (Electrum) --> provider (Electrum) --> the second node's built-in Lightning node
//! ```

use std::fs;

use anyhow::{Result, ensure};
use dctrl_proto::v1::{InvoiceState, Sats, VendState};
use serde_json::{Value, json};

use super::{
    electrum::{self, Electrum},
    failures,
};
use crate::{
    ElectrumX, Story,
    federation::{Federation, MACHINE, NODE_NAMES, SLOT_FIAT, SLOT_SATS},
    journey::{
        browser::{Browser, KIOSK, LAPTOP, Studio},
        kiosk::{go_back, slot},
    },
    lightning::{LIMIT, ended, text},
    wait::until,
};

const NODE: u16 = 1;
/// Ports behind those of the nodes. Each wallet takes two.
const PROXY_PORT: u16 = 50;
const ELECTRUMX_PORT: u16 = 51;
const PROVIDER_PORT: u16 = 52;
const BUYER_PORT: u16 = 54;
const CAN_SATS: u64 = 1_500;

fn public_url(federation: &Federation) -> String {
    format!("https://localhost:{}/", federation.base_port() + PROXY_PORT)
}

/// Gives the node an owner and a public address, before it starts.
pub(super) fn prepare(federation: &Federation) -> Result<()> {
    crate::Bitcoind::index_transactions(federation.dir())?;
    let file = federation.node_dir(NODE.into()).join("node.toml");
    let url = format!("[web]\nurl = '{}'", public_url(federation));
    fs::write(&file, fs::read_to_string(&file)?.replace("[web]", &url))?;
    federation.add_settings(NODE, "[operator]\nkey = '../keys/operator.key'")
}

pub(super) async fn go(
    federation: &mut Federation,
    studio: &Studio,
    story: &mut Story,
) -> Result<Value> {
    story.step("A buyer with Electrum has a channel to a provider");
    let (dir, base) = (federation.dir().to_owned(), federation.base_port());
    let pages = url::Url::parse(&federation.pages_url(NODE))?
        .port()
        .unwrap_or_default();
    let _proxy = electrum::proxy(&dir, base + PROXY_PORT, pages).await?;
    let server =
        ElectrumX::start(federation.chain()?.bitcoind()?, &dir, base + ELECTRUMX_PORT).await?;
    let provider = Electrum::start("provider", &dir, &server, base + PROVIDER_PORT)?;
    let buyer = Electrum::start("buyer", &dir, &server, base + BUYER_PORT)?;
    connect(federation, &buyer, &provider).await?;

    story.step(
        "Another operator switches Lightning on, funds it and buys a channel, in her browser",
    );
    let board = studio.browser(LAPTOP).await?;
    board.accept_own_certificates().await?;
    set_up(federation, &board, &provider).await?;

    story.step("The buyer pays for a can over two hops");
    failures::restart_agent(federation, &[failures::SENSOR]).await?;
    let (screen, before) = (studio.browser(KIOSK).await?, buyer.sats().await?);
    screen
        .open_until(&federation.screen_url(), "What would you like")
        .await?;
    screen.touch(&slot()).await?;
    screen.shows("you pay only if it comes out").await?;
    ensure!(
        buyer.pay(&screen.scan().await?).await?,
        "the payment has failed"
    );
    screen.read(".mark.take").await?;
    go_back(&screen).await?;
    screen.close().await?;
    let fee_sats = before - buyer.sats().await? - CAN_SATS;
    ensure!(fee_sats > 0, "no node in between has taken a fee");

    story.step("The buyer scans the code on a slot, and takes the can");
    let (in_euros, in_sats) = printed_codes(federation, &board).await?;
    let lnurl_sats = buy_by_code(federation, &buyer, &in_euros).await?;
    story.step("The buyer tops up a member's tab through her Lightning address");
    let topped_up_sats = top_up(federation, &board, &buyer).await?;
    story.step("The motor jams after a scan: the money is back in Electrum");
    let returned_sats = jam(federation, &buyer, &in_sats).await?;

    story.step("The operator pays a part of her debt, and withdraws from the node's wallet");
    look_after(federation, &board, &buyer).await?;
    board.close().await?;
    story.step("An order whose payment the provider already holds is not paid again");
    held_order(federation).await?;
    Ok(
        json!({"can_sats": CAN_SATS, "routing_fee_sats": fee_sats, "lnurl_sats": lnurl_sats, "topped_up_sats": topped_up_sats, "returned_after_jam_sats": returned_sats}),
    )
}

async fn look_after(federation: &Federation, board: &Browser<'_>, wallet: &Electrum) -> Result<()> {
    board
        .open(&format!("{}desk/lightning", public_url(federation)))
        .await?;
    board.shows("Working").await?;
    board.shows("but your limit allows only").await?;
    board.check_page("lightning-receiving").await?;
    board
        .dialog("Pay what you owe", &[("Amount", "900")], "Pay")
        .await?;
    board.shows("of what you owe for Lightning").await?;
    let address = wallet.ask(json!(["getunusedaddress"])).await?;
    let link = format!(" bitcoin:{}?amount=0.000007 ", text(&address)?);
    board
        .dialog(
            "Withdraw from the wallet",
            &[("Bitcoin address", &link)],
            "Send",
        )
        .await?;
    board.shows("Sent 700").await?;
    confirm(federation, 1).await
}

/// Waits for a transaction, and confirms it.
async fn confirm(federation: &Federation, blocks: u32) -> Result<()> {
    let chain = federation.chain()?;
    until(LIMIT, "a transaction", async || {
        Ok(chain
            .bitcoind()?
            .run(&["getrawmempool"])
            .await?
            .contains('"')
            .then_some(()))
    })
    .await?;
    chain.mine(blocks).await.map(drop)
}

async fn connect(federation: &Federation, buyer: &Electrum, provider: &Electrum) -> Result<()> {
    for wallet in [buyer, provider] {
        let address = wallet
            .wait_for("getunusedaddress", Value::is_string)
            .await?;
        federation.chain()?.pay(text(&address)?, 5_000_000).await?;
    }
    confirm(federation, 1).await?;
    for wallet in [buyer, provider] {
        wallet
            .wait_for("getbalance", |it| it["confirmed"] == "0.05")
            .await?;
    }
    buyer
        .ask(json!(["open_channel", provider.address().await?, "0.01"]))
        .await?;
    confirm(federation, 6).await?;
    buyer
        .wait_for("list_channels", |it| it[0]["state"] == "OPEN")
        .await
        .map(drop)
}

async fn set_up(federation: &Federation, board: &Browser<'_>, provider: &Electrum) -> Result<()> {
    let pages = public_url(federation);
    board
        .open(&federation.sign_in_link(NODE.into(), "operator").await?)
        .await?;
    board.press("Sign in").await?;
    board.shows("Needs you").await?;
    board.press("Lightning").await?;
    board
        .enter(&[("Provider's Lightning node", &provider.address().await?)])
        .await?;
    board.check_page("lightning-off").await?;
    board.press("Switch Lightning on").await?;
    board.shows("The server is restarting").await?;
    let page = format!("{pages}desk/lightning");
    board.shows("Refresh").await?;
    board.open_until(&page, "Steps to receive payments").await?;
    board.check_page("lightning-steps").await?;
    board.press("Show the words").await?;
    let words = board.read("#words").await?;
    ensure!(words.split(' ').count() == 24, "{words}");
    board.press("Continue").await?;
    buy_channel(federation, board, &page).await
}

async fn buy_channel(federation: &Federation, board: &Browser<'_>, page: &str) -> Result<()> {
    let ask_price = async |sats| {
        board
            .dialog(
                "Buy capacity",
                &[("Capacity in sats", sats)],
                "Ask for the price",
            )
            .await
    };
    ask_price("1,000,000").await?;
    board.shows("Add funds, and wait for a block").await?;
    board.open(page).await?;
    board.press("Add funds").await?;
    federation
        .chain()?
        .pay(&board.read("#address").await?, 100_000)
        .await?;
    board.check_page("lightning-fund").await?;
    confirm(federation, 1).await?;
    board.open_until(page, "Done").await?;
    ask_price("1000").await?;
    board.shows("min: 200000sat").await?;
    board.open(page).await?;
    ask_price("1,000,000").await?;
    board.shows("Your order").await?;
    board.check_page("lightning-order").await?;
    board.press("Pay from the Lightning node's wallet").await?;
    board.shows("The order is paid.").await?;
    await_channel(federation, board).await
}

/// Runs `dctrl lightning` on the node's own computer.
async fn own(federation: &Federation, words: &str) -> Result<Value> {
    let settings = federation.node_dir(NODE.into()).join("node.toml");
    let line = format!("lightning {words} --node-config {}", settings.display());
    federation.cli().line(&line).await
}

/// The provider calls such an order `HOLD`, a state that ldk-node cannot read.
async fn held_order(federation: &Federation) -> Result<()> {
    own(federation, "buy --sats 2000000 --days 30").await?;
    let paid = own(federation, "order --pay").await;
    ensure!(
        format!("{paid:?}").contains("so nothing was sent"),
        "{paid:?}"
    );
    Ok(())
}

async fn await_channel(federation: &Federation, board: &Browser<'_>) -> Result<()> {
    let own = async |words| own(federation, words).await;
    ensure!(
        own("order --pay").await.is_err(),
        "the order was paid twice"
    );
    let end_s = own("order").await?["order"]["expires_s"].as_u64();
    ensure!(
        end_s <= Some(crate::now_ms() / 1000 + 24 * 60 * 60),
        "the provider can keep an order open for years"
    );
    // The fee, and then the provider's channel.
    confirm(federation, 1).await?;
    until(
        LIMIT,
        "a channel that is not believed before it is confirmed",
        async || {
            let status = own("status").await?["status"].take();
            ensure!(
                status["awaits_confirmations"] == true
                    && status["channels"][0]["state"] == "opening",
                "{status}"
            );
            Ok(Some(()))
        },
    )
    .await?;
    confirm(federation, 6).await?;
    let terms = [
        (NODE_NAMES[0], ""),
        ("Most that the operator may owe", "500000"),
    ];
    board.dialog("Propose a limit", &terms, "Propose").await?;
    board.read("[role=status]").await?;
    until(LIMIT, "the ledger to know of the channel", async || {
        let (known, order) = (
            federation.cli().line("lightning list").await?,
            own("order").await?,
        );
        // More than a tenth of the channel, which is all that ldk-node allows other peers.
        ensure!(
            known["nodes"][1]["inbound_sats"].as_u64() > Some(400_000)
                && order["order"]["state"] == "opened",
            "{known} {order}"
        );
        Ok(Some(()))
    })
    .await
}

/// The links in the codes of the slot that is priced in euros, and of the one in sats.
async fn printed_codes(federation: &Federation, board: &Browser<'_>) -> Result<(String, String)> {
    board
        .open(&format!(
            "{}desk/machines/{MACHINE}",
            public_url(federation)
        ))
        .await?;
    board.press("Lightning codes").await?;
    board.read(".stickers").await?;
    board.check_page("lightning-codes").await?;
    let code = async |slot| board.scan_in(&format!("#code-{slot}")).await;
    Ok((code(SLOT_FIAT).await?, code(SLOT_SATS).await?))
}

/// Returns the price.
async fn buy_by_code(federation: &Federation, buyer: &Electrum, link: &str) -> Result<u64> {
    let client = federation.client()?;
    let (vends, pulses) = (
        client.vends(MACHINE).await?.len(),
        federation.trace().pulses()?.len(),
    );
    let offer = buyer.ask(json!(["lnurl", link, null])).await?;
    let sats = offer["min_sendable_sat"].as_u64().unwrap_or_default();
    ensure!(offer["max_sendable_sat"] == sats, "{offer}");
    let too_little = buyer.ask(json!(["lnurl", link, sats - 1])).await;
    ensure!(
        format!("{too_little:?}").contains("The price is now"),
        "{too_little:?}"
    );
    let answer = buyer.ask(json!(["lnurl", link, sats])).await?;
    ensure!(
        buyer.pay(text(&answer["pr"])?).await?,
        "the payment has failed"
    );
    let all = client.vends(MACHINE).await?;
    ensure!(all.len() == vends + 1, "each scan has reserved a can");
    let vend = ended(federation, &all[0].id).await?;
    let is_sold = vend.state() == VendState::Dispensed
        && vend.slot == SLOT_FIAT
        && vend.lightning_sats == Sats(sats);
    ensure!(
        is_sold && federation.trace().pulses()?.len() == pulses + 1,
        "{vend:?}"
    );
    Ok(sats)
}

async fn top_up(federation: &Federation, board: &Browser<'_>, buyer: &Electrum) -> Result<u64> {
    const SATS: u64 = 200_000;
    let balance = async || {
        anyhow::Ok(
            federation.cli().line("tab show operator").await?["tab"]["balance_sats"].as_u64(),
        )
    };
    let before = balance().await?.unwrap_or_default();
    board
        .open(&format!("{}me?show=lightning", public_url(federation)))
        .await?;
    board.press("Switch my address on").await?;
    board.read("#lnurl").await?;
    board.check_page("lightning-address").await?;
    let link = board.link("#lnurl").await?;
    let answer = buyer.ask(json!(["lnurl", link, SATS])).await?;
    ensure!(
        buyer.pay(text(&answer["pr"])?).await?,
        "the payment has failed"
    );
    until(LIMIT, "the top-up", async || {
        Ok((balance().await? == Some(before + SATS)).then_some(SATS))
    })
    .await
}

/// Returns what has gone back.
async fn jam(federation: &mut Federation, buyer: &Electrum, link: &str) -> Result<u64> {
    failures::restart_agent(federation, &[failures::SENSOR, failures::JAM]).await?;
    let before = buyer.sats().await?;
    let answer = buyer.ask(json!(["lnurl", link, CAN_SATS])).await?;
    ensure!(
        !buyer.pay(text(&answer["pr"])?).await?,
        "the money was taken"
    );
    let vend = ended(
        federation,
        &federation.client()?.vends(MACHINE).await?[0].id,
    )
    .await?;
    ensure!(
        vend.lightning
            .iter()
            .any(|it| it.state() == InvoiceState::Returned),
        "{vend:?}"
    );
    until(LIMIT, "the wallet to be as before", async || {
        Ok((buyer.sats().await? == before).then_some(vend.returned_sats.0))
    })
    .await
}
