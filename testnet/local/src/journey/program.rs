//! A price rule, built from the template in C, is decided on and sells. Failure case: its next
//! version loops, is cut off, and the list price holds. Around it: files, an add-on and the log.

mod around;

use std::{fs, io, net::SocketAddr, process::Command};

use anyhow::{Context, Result, ensure};
use axum::{Router, routing::get};
use serde_json::{Value, json};
use tokio::{net::TcpListener, task::JoinHandle};

use super::Stage;
use super::browser::{Browser, KIOSK, PHONE};
use super::fittings::{LIMIT, let_in, prints, run};
use crate::federation::{Federation, MACHINE};
use crate::wait::until;

const HEADER: &str = include_str!("../../../../node/ledger/wasm/templates/c/dctrl.h");
const RULE: &str = include_str!("../../../../node/ledger/wasm/templates/c/rule.c");
const LOOP: &str =
    r#"__attribute__((export_name("price"))) long long price(void) { for (;;) __asm__(""); }"#;
const LIST_PRICE: u64 = 1_500;
/// On a hot day, and in the happy hour.
const RULE_PRICES: [u64; 2] = [1_350, 1_200];

pub(super) async fn go(stage: Stage<'_>) -> Result<Value> {
    let Stage {
        federation,
        studio,
        story,
    } = stage;
    let (weather, server) = start(federation).await?;
    let home = federation.pages_url(0);
    let (admin_browser, phone) = (studio.browser(KIOSK).await?, studio.browser(PHONE).await?);
    for (browser, id) in [(&admin_browser, "operator"), (&phone, "alice")] {
        browser.open(&format!("{home}me")).await?;
        let_in(federation, browser, id).await?;
    }

    story.step(
        "The operator builds the template, tries it and proposes it; alone that changes nothing",
    );
    let url = format!("http://{weather}/celsius");
    build(
        federation,
        &RULE.replace("https://example.org/celsius", &url),
    )?;
    let tried = federation
        .cli()
        .run(&[
            "scripts",
            "try",
            &module(federation),
            "--hour",
            "17",
            "--bought",
            "9",
            "--answer",
            "31",
        ])
        .await?
        .ok()?;
    ensure!(
        tried == "price: 800\npromotion: 500\nalert: 0\nbeside: 0 celsius=31\n",
        "{tried}"
    );
    let id = propose(federation, &format!(" --every 1m --url {url}")).await?;
    ensure!(
        posted(federation).await? == LIST_PRICE,
        "one operator has set a price"
    );
    admin_browser.open(&(home + "desk/federation")).await?;
    admin_browser.shows("runs the module with SHA-256").await?;
    admin_browser.check_page("program-proposed").await?;

    story.step("A second operator approves; a node asks how hot it is, and Alice pays less");
    run(
        federation,
        &[&format!("decisions approve {id} --key keys/copayer-1.key")],
    )
    .await?;
    prints(federation, "scripts list", "celsius = 31").await?;
    let rule_sats = buy(federation, &phone, "program-price").await?;
    ensure!(RULE_PRICES.contains(&rule_sats), "she has paid {rule_sats}");

    story.step("The next version loops: it is cut off, the list price holds, and the desk says so");
    let loop_sats = looping(federation, &admin_browser, &phone).await?;

    around::go(federation, &admin_browser, &phone, story).await?;
    let are_equal = agree(federation).await?;
    server.abort();
    for browser in [admin_browser, phone] {
        browser.close().await?;
    }
    Ok(
        json!({"rule_sats": rule_sats, "loop_sats": loop_sats, "pulses": federation.trace().pulses()?.len(), "state_digests_equal": are_equal}),
    )
}

fn module(federation: &Federation) -> String {
    federation.dir().join("rule.wasm").display().to_string()
}

/// By the command that the template begins with.
fn build(federation: &Federation, source: &str) -> Result<()> {
    fs::write(federation.dir().join("dctrl.h"), HEADER)?;
    fs::write(federation.dir().join("rule.c"), source)?;
    let line = RULE
        .lines()
        .find_map(|line| line.split_once("clang --"))
        .context("the template names no command")?
        .1;
    let built = Command::new("clang")
        .args(format!("--{line}").split_whitespace())
        .current_dir(federation.dir())
        .output()
        .context("clang")?;
    ensure!(
        built.status.success(),
        "{}",
        String::from_utf8_lossy(&built.stderr)
    );
    Ok(())
}

async fn propose(federation: &Federation, more: &str) -> Result<String> {
    let said = federation
        .cli()
        .line(&format!("scripts deploy alpha heat rule.wasm{more}"))
        .await?;
    Ok(said["receipt"]["subject"]
        .as_str()
        .context("no proposal")?
        .to_owned())
}

async fn posted(federation: &Federation) -> Result<u64> {
    Ok(federation
        .client_of(0)
        .slot(MACHINE, "A1")
        .await?
        .price
        .map_or(LIST_PRICE, |cost| cost.sats.0))
}

/// On the tab; what was charged, which the page has shown.
async fn buy(federation: &Federation, phone: &Browser<'_>, picture: &str) -> Result<u64> {
    let button = format!("#tab-{MACHINE}-A1");
    phone
        .open(&format!("{}me/buy/{MACHINE}", federation.pages_url(0)))
        .await?;
    phone.read(&button).await?;
    let shown = phone
        .text()
        .await?
        .replace(|sign: char| sign == ',' || sign.is_whitespace(), "");
    phone.check_page(picture).await?;
    phone.touch(&button).await?;
    phone.read(".mark.take").await?;
    let sats = federation
        .client_of(0)
        .vends(MACHINE)
        .await?
        .iter()
        .max_by_key(|one| one.address_index)
        .context("no vend")?
        .price_sats;
    ensure!(
        shown.contains(&format!("{sats}sats")),
        "{sats} were charged, and the page said {shown}"
    );
    Ok(sats.0)
}

/// With two operators, and a server that says how hot it is.
async fn start(federation: &mut Federation) -> Result<(SocketAddr, JoinHandle<io::Result<()>>)> {
    let listener = TcpListener::bind("127.0.0.1:0").await?;
    let weather = listener.local_addr()?;
    let server = tokio::spawn(async {
        axum::serve(
            listener,
            Router::new().route("/celsius", get(async || "31\n")),
        )
        .await
    });
    for node in 0..4 {
        federation.add_settings(node, &format!("[webhooks]\nprivate = [\"{weather}\"]"))?;
    }
    federation.start().await?;
    run(
        federation,
        &[
            "decisions propose-site alpha --operator operator",
            "sites grant alpha alice --role member",
            "tab cash alice --sats 10000 --reason cash",
            "decisions propose-member copayer-1 --role operator --role copayer",
        ],
    )
    .await?;
    Ok((weather, server))
}

/// What is paid under it; then the site goes back.
async fn looping(
    federation: &Federation,
    admin_browser: &Browser<'_>,
    phone: &Browser<'_>,
) -> Result<u64> {
    build(federation, LOOP)?;
    let id = propose(federation, "").await?;
    run(
        federation,
        &[&format!("decisions approve {id} --key keys/copayer-1.key")],
    )
    .await?;
    let loop_sats = buy(federation, phone, "program-list-price").await?;
    ensure!(loop_sats == LIST_PRICE, "she has paid {loop_sats}");
    prints(federation, "doctor", "it ran out of fuel").await?;
    admin_browser
        .open(&format!("{}desk/programs", federation.pages_url(0)))
        .await?;
    admin_browser.shows("it ran out of fuel").await?;
    admin_browser.check_page("program-fault").await?;
    admin_browser.press("Run version 1").await?;
    until(LIMIT, "version 1 to set the price again", async || {
        Ok(RULE_PRICES
            .contains(&posted(federation).await?)
            .then_some(()))
    })
    .await?;

    Ok(loop_sats)
}

async fn agree(federation: &Federation) -> Result<bool> {
    let digests = federation.digests().await?.1;
    let are_equal = digests.len() == 4 && digests.values().all(|one| *one == digests[&0]);
    ensure!(are_equal, "the nodes differ: {digests:?}");
    Ok(are_equal)
}
