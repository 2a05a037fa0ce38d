//! A member of one federation opens a door and buys at another, and the two settle on the chain.
//! Failure cases: her federation falls silent; it ends the contract.

mod contract;

use std::time::Instant;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::Stage;
use super::browser::{Browser, KIOSK, PHONE};
use super::door::front::Front;
use super::fittings::{let_in, prints, run};
use crate::federation::{Federation, Options};
use crate::story::Story;

const FOB: &str = "0012345678";
const TOP_UP_SATS: u64 = 200_000;
const PREPAID_BALANCE_SATS: u64 = 50_000;
const PRICE_SATS: u64 = 1_500;

pub(super) async fn go(stage: Stage<'_>) -> Result<Value> {
    let dir = stage.federation.dir().with_file_name("north");
    let mut north = Federation::init(
        Options::default(),
        stage.federation.programs().clone(),
        &dir,
    )
    .await?;
    let gone = with_north(stage, &mut north).await;
    north.stop().await;
    gone
}

async fn with_north(stage: Stage<'_>, north: &mut Federation) -> Result<Value> {
    let Stage {
        federation: south,
        studio,
        story,
    } = stage;
    story.step("A second federation starts; the two swap cards, and each decides on its half");
    contract::found(north, south).await?;
    let (phone, admin_browser) = (studio.browser(PHONE).await?, studio.browser(KIOSK).await?);
    let mut front = Front::fit(south).await?;
    run(south, &["doors set front --name Workshop"]).await?;
    open_the_site(south, &admin_browser).await?;

    story.step("Alice of the north becomes a guest with her phone, and buys in the south");
    become_guest(north, south, &phone).await?;
    buy(north, south, &phone).await?;

    story.step("Her fob is given to her there, too, and opens the door");
    run(
        south,
        &[&format!(
            "fobs add north-alice {FOB} --site alpha --fob-key fob.key"
        )],
    )
    .await?;
    prints(south, "doors list", "on its list: 1").await?;
    front.opens_for(FOB).await?;

    story.step("A statement says the same on both sides, and a payout settles it");
    let txid = contract::settle(north, south, PREPAID_BALANCE_SATS + PRICE_SATS).await?;

    let screen = studio.browser(KIOSK).await?;
    screen.open(&front.screen_url).await?;
    let silent_ms = silence(north, south, (&mut front, &screen), story).await?;

    story.step("The north ends the contract: the door stays shut, and her purse comes home");
    let ended_ms = end(north, south, &admin_browser).await?;
    let refused = front.refuses(&screen, FOB, "does not open").await?;
    prints(south, "doors log front --limit 1", "other roles").await?;
    front.holds()?;
    prints(north, "prove tab alice", "198,500 sats").await?;
    for browser in [phone, admin_browser, screen] {
        browser.close().await?;
    }
    Ok(json!({
        "openings": front.openings, "spent_sats": PRICE_SATS, "settled_by": txid, "refused": refused,
        "shut_out_after_silence_ms": silent_ms, "shut_out_after_end_ms": ended_ms,
    }))
}

async fn open_the_site(south: &Federation, admin_browser: &Browser<'_>) -> Result<()> {
    admin_browser
        .open(&format!("{}me", south.pages_url(0)))
        .await?;
    let_in(south, admin_browser, "operator").await?;
    admin_browser
        .open(&format!("{}desk/partners", south.pages_url(0)))
        .await?;
    admin_browser.press("Open to its members").await?;
    admin_browser.shows("Close to its members").await
}

async fn become_guest(north: &Federation, south: &Federation, phone: &Browser<'_>) -> Result<()> {
    phone.open(&format!("{}me", north.pages_url(0))).await?;
    let_in(north, phone, "alice").await?;
    phone.press("Club").await?;
    phone.touch("#visits").await?;
    phone
        .fill("purse_sats", &PREPAID_BALANCE_SATS.to_string())
        .await?;
    phone.fill("day_sats", "60000").await?;
    phone.check_page("guest-begin").await?;
    phone.touch(".begin").await?;
    phone.read("#there").await?;
    phone.check_page("guest-link").await?;
    prints(south, "prove tab north-alice", "50,000 sats").await?;
    phone.touch("#there").await?;
    phone.fill("name", "Alice").await?;
    phone.touch("#accept").await?;
    phone.read("#guest").await?;
    phone.check_page("guest-there").await
}

async fn buy(north: &Federation, south: &Federation, phone: &Browser<'_>) -> Result<()> {
    phone.touch("#buy").await?;
    phone.touch("#tab-m1-A1").await?;
    phone.read(".mark.take").await?;
    ensure!(south.trace().pulses()?.len() == 1, "no can came out");
    prints(north, "prove tab alice", "148,500 sats").await?;
    prints(
        south,
        "partners ask north",
        "it has sent 51,500 sats and received 0",
    )
    .await
}

/// After how long she was shut out.
async fn silence(
    north: &mut Federation,
    south: &Federation,
    (front, screen): (&mut Front, &Browser<'_>),
    story: &mut Story,
) -> Result<u128> {
    story.step(
        "The north falls silent: a question has its deadline, she is shut out, and others buy",
    );
    let since = Instant::now();
    (0..4)
        .try_for_each(|node| north.node(node).map(crate::process::Process::freeze))
        .context("a node has ended")?;
    let (cli, question) = (south.cli(), ["partners", "ask", "north"]);
    let (asked, sold) = tokio::join!(cli.run(&question), south.earn(PRICE_SATS));
    let (asked, ()) = (asked?, sold?);
    ensure!(
        asked.code == 5 && asked.err.contains("DEADLINE"),
        "{asked:?}"
    );
    prints(south, "partners list", "shut out until it vouches").await?;
    let silent_ms = since.elapsed().as_millis();
    front.refuses(screen, FOB, "does not open").await?;
    prints(south, "doors log front --limit 1", "other roles").await?;

    story.step("It is back, and so is she; the answer that came late is counted");
    (0..4)
        .try_for_each(|node| north.node(node).map(crate::process::Process::thaw))
        .context("a node has ended")?;
    prints(south, "doors list", "on its list: 1").await?;
    front.opens_for(FOB).await?;
    let late = south.cli().line("partners list").await?["partners"][0]["late_answers"].as_u64();
    ensure!(late > Some(0), "no answer came late");
    Ok(silent_ms)
}

/// After how long she was shut out.
async fn end(north: &Federation, south: &Federation, admin_browser: &Browser<'_>) -> Result<u128> {
    admin_browser
        .open(&format!("{}me", north.pages_url(0)))
        .await?;
    let_in(north, admin_browser, "operator").await?;
    admin_browser
        .open(&format!("{}desk/partners", north.pages_url(0)))
        .await?;
    admin_browser.press("End the contract").await?;
    admin_browser.check_page("guest-desk").await?;
    let since = Instant::now();
    admin_browser.press("End the contract").await?;
    prints(south, "partners list", "ended by them").await?;
    let ended_ms = since.elapsed().as_millis();
    ensure!(ended_ms < 60_000, "it took {ended_ms} ms");
    Ok(ended_ms)
}
