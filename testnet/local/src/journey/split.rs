//! A contract's shares become a payout, which the command line and Electrum sign. Failure case: one
//! returns a changed PSBT.

use std::path::PathBuf;

use anyhow::{Context, Result, ensure};
use dctrl_proto::v1::{Payout, PayoutState};
use serde_json::{Value, json};

use super::Stage;
use super::browser::{Browser, KIOSK, PHONE};
use super::fittings::{let_in, prints, run};
use crate::federation::Federation;
use crate::payout::moves::RECIPIENTS;
use crate::story::Story;

/// Where `cargo xtask` says which Python can import Electrum.
const ELECTRUM: &str = "DCTRL_ELECTRUM";
const PRICE_SATS: u64 = 200_000;
/// Of that: 40 % and 12.5 %; the budget has 10 %.
const SHARES_SATS: [u64; 2] = [80_000, 25_000];

pub(super) async fn go(stage: Stage<'_>) -> Result<Value> {
    let Stage {
        federation,
        studio,
        story,
    } = stage;
    let electrum =
        PathBuf::from(std::env::var_os(ELECTRUM).context("this journey needs Electrum")?);
    let home = &federation.pages_url(0);
    let lines = [
        "decisions propose-site alpha --operator operator",
        "sites grant alpha alice --role member",
    ];
    run(federation, &lines).await?;
    let (admin_browser, phone) = (studio.browser(KIOSK).await?, studio.browser(PHONE).await?);
    for (browser, id) in [(&admin_browser, "operator"), (&phone, "alice")] {
        browser.open(&format!("{home}me")).await?;
        let_in(federation, browser, id).await?;
    }

    story.step("The operator drafts a contract at the desk, and signs it for site and federation");
    draft(&admin_browser, home).await?;
    let id = admin_browser
        .address()
        .await?
        .rsplit('/')
        .next()
        .context("no contract")?
        .to_owned();

    story.step("Alice signs with her phone, and a third one with the command line");
    phone.open(&format!("{home}me")).await?;
    phone.touch("#to-sign a").await?;
    phone.read("#sign").await?;
    phone.check_page("split-sign").await?;
    phone.touch("#sign").await?;
    phone.shows("It waits for copayer-3.").await?;
    sign(federation, &id, "copayer-3").await?;

    story.step("The site sets a price of its own, which the machine shows and a customer pays");
    price(&admin_browser, home).await?;
    admin_browser.open(&federation.screen_url()).await?;
    admin_browser.shows("200\u{202f}000").await?;
    federation.earn(PRICE_SATS).await?;
    prints(
        federation,
        "lists list",
        "the budget of alpha has 20,000 sats",
    )
    .await?;
    let (payout, changed_psbt) = pay(federation, &electrum, story).await?;

    story.step("Alice gives notice");
    phone.open(&format!("{home}me/contracts/{id}")).await?;
    phone.touch(".contract-notice summary").await?;
    phone.touch(".contract-notice button").await?;
    phone.shows("alice has given notice").await?;
    phone.check_page("split-notice").await?;
    for browser in [admin_browser, phone] {
        browser.close().await?;
    }
    Ok(json!({
        "contract": id, "paid_sats": SHARES_SATS, "signers": ["dctrl", "electrum"], "txid": hex::encode(payout.settled_txid),
        "changed_psbt": changed_psbt,
    }))
}

async fn draft(admin_browser: &Browser<'_>, home: &str) -> Result<()> {
    admin_browser.open(&format!("{home}me/contracts")).await?;
    admin_browser.touch("#shares").await?;
    for (name, text) in [
        ("title", "Drinks at alpha"),
        ("who0", "Alice"),
        ("percent0", "40"),
        ("address0", RECIPIENTS[0]),
        ("who1", "copayer-3"),
        ("percent1", "12.5"),
        ("address1", RECIPIENTS[1]),
        ("budget", "10"),
    ] {
        admin_browser.fill(name, text).await?;
    }
    admin_browser.check_page("split-terms").await?;
    admin_browser.touch("#next").await?;
    admin_browser
        .write(
            "#review textarea",
            "Alice fills the machine.\n<b>Empties</b> go back.",
        )
        .await?;
    admin_browser.check_page("split-review").await?;
    admin_browser.touch("#propose").await?;
    admin_browser.read("#to-sign").await?;
    admin_browser.check_page("split-contracts").await?;
    admin_browser.touch("#to-sign a").await?;
    admin_browser.touch("#sign").await?;
    admin_browser
        .shows("It waits for alice, and for copayer-3.")
        .await?;
    admin_browser.shows("<b>Empties</b> go back.").await
}

/// Signs the newest version with the command line.
async fn sign(federation: &Federation, id: &str, member: &str) -> Result<()> {
    let (cli, key) = (federation.cli(), format!("--key keys/{member}.key"));
    let shown = cli.line(&format!("contracts show {id} {key}")).await?;
    let digest = shown["versions"][0]["digest"].as_str();
    let sign = format!("contracts sign {id} {} {key}", digest.context("no digest")?);
    cli.line(&sign).await.map(drop)
}

async fn price(admin_browser: &Browser<'_>, home: &str) -> Result<()> {
    admin_browser.open(&format!("{home}desk/prices")).await?;
    let list = [("Name", "Gala"), ("Club-Mate", &PRICE_SATS.to_string())];
    admin_browser
        .dialog("Add a price list", &list, "Save")
        .await?;
    admin_browser.shows("Saved the price list").await?;
    admin_browser.check_page("split-prices").await
}

/// Also gives what is said of the changed PSBT.
async fn pay(
    federation: &Federation,
    electrum: &std::path::Path,
    story: &mut Story,
) -> Result<(Payout, String)> {
    story.step("A copayer proposes to pay the shares, and signs with the command line");
    let payout = federation
        .make_payout(["payout", "propose", "--split"].map(str::to_owned).into())
        .await?;
    let paid = payout
        .recipients
        .iter()
        .map(|one| (one.address.as_str(), one.amount_sats.0));
    ensure!(
        paid.eq(RECIPIENTS.into_iter().zip(SHARES_SATS)),
        "it pays {:?}",
        payout.recipients
    );
    federation.approve_payout(&payout.id, 2).await?;
    federation.sign_payout(&payout.id, 1).await?;

    story.step("Another one returns a PSBT that gives Alice less, signed with Electrum; then the right one");
    let less = |psbt: &mut Vec<u8>| {
        let at = psbt
            .windows(8)
            .position(|bytes| bytes == SHARES_SATS[0].to_le_bytes());
        psbt[at.context("the PSBT does not pay Alice")? + 1] -= 1;
        Ok(())
    };
    let refused = federation
        .return_from_electrum(&payout.id, 2, electrum, less)
        .await
        .err()
        .context("a changed PSBT was taken")?;
    let refused = format!("{refused:#}");
    ensure!(refused.contains("`dctrl payout import"), "{refused}");
    let waiting = federation.payout(&payout.id).await?;
    ensure!(
        waiting
            .versions
            .iter()
            .all(|one| one.transaction.is_empty()),
        "it is signed"
    );
    federation
        .sign_with_electrum(&payout.id, 2, electrum)
        .await?;
    federation
        .payout_reaches(&payout.id, &[PayoutState::Broadcast])
        .await?;
    federation.mine(6).await?;
    let payout = federation.payout_settles(&payout.id).await?;
    let (accounts, sum) = federation.client()?.balances().await?;
    let is_owed =
        |name: &str| name.starts_with("liability:share:") || name.starts_with("liability:payout:");
    ensure!(
        sum == 0 && !accounts.iter().any(|(name, _)| is_owed(name)),
        "{accounts:?}"
    );
    Ok((
        payout,
        refused
            .rsplit("exit code")
            .next()
            .unwrap_or_default()
            .trim()
            .to_owned(),
    ))
}
