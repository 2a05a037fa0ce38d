//! A fob is given out, opens a door and pays; it opens with the network down, and after a power
//! cut. Failure cases: a blocked fob, a list that is too old, a dead battery clock, a forced door.

pub(super) mod front;
mod hours;
mod listed;
mod paying;
mod privacy;

use std::fs;
use std::time::Duration;

use anyhow::{Result, ensure};
use dctrl_proto::v1::{Passage, PassageList, Verdict};
use serde_json::{Value, json};

use super::fittings::{let_in, prints, run};
use crate::federation::Federation;
use crate::journey::Stage;
use crate::journey::browser::{Browser, KIOSK, PHONE};
use crate::story::Story;
use front::Front;

const BLUE: &str = "0012345678";
const RED: &str = "0007654321";
const LOG: &str = "doors log front";

pub(super) async fn go(stage: Stage<'_>) -> Result<Value> {
    let Stage {
        federation,
        studio,
        story,
    } = stage;
    let home = &federation.pages_url(0);
    story.step("The operator fits a door");
    let mut front = fit(federation).await?;
    let (screen, admin_browser, phone) = (
        studio.browser(KIOSK).await?,
        studio.browser(PHONE).await?,
        studio.browser(PHONE).await?,
    );
    for (browser, id) in [(&admin_browser, "operator"), (&phone, "alice")] {
        browser.open(&format!("{home}me")).await?;
        let_in(federation, browser, id).await?;
    }
    prints(federation, "doors list", "online").await?;
    screen.open(&front.screen_url).await?;
    front.opens_for(RED).await?;
    screen.check_page("door-open").await?;

    story.step("Alice loses her fob, and blocks it with her phone, which opens the door, too");
    for touched in ["#fobs", ".fob-revoke summary", ".fob-revoke button"] {
        phone.touch(touched).await?;
    }
    phone.shows("Blocked.").await?;
    let revoked = front.refuses(&screen, RED, "does not open").await?;
    phone.touch("#open-front").await?;
    front.gives_way().await?;

    story.step("A new fob is held to the reader, and given to her at the desk");
    let unknown = front.refuses(&screen, BLUE, "does not open").await?;
    give(federation, &admin_browser, home).await?;
    front.opens_for(BLUE).await?;

    story.step("She lets it pay, and more with a PIN");
    let spent_sats = paying::go(federation, &phone, &screen).await?;
    screen.open(&front.screen_url).await?;

    story.step("Somebody leaves by the button and holds the door; then it is forced");
    leave_and_force(federation, &mut front).await?;
    admin_browser.open(&format!("{home}desk")).await?;
    admin_browser.shows("Workshop: forced open").await?;
    admin_browser.check_page("door-alarm").await?;
    front.sensors.say("contact 0")?;

    let too_old = offline(federation, &mut front, &screen, story).await?;
    admin_browser.open(&format!("{home}desk/doors")).await?;
    admin_browser.shows("the list was too old").await?;
    admin_browser.check_page("door-log").await?;
    block(federation, &admin_browser).await?;
    story.step("A club's list brings more fobs");
    listed::go(federation, &mut front).await?;
    story.step("Only the club's data custodian knows that Bob came, also after a restart");
    privacy::go(federation, &mut front).await?;
    hours::go(federation, &mut front, [&screen, &admin_browser], story).await?;
    for browser in [screen, admin_browser, phone] {
        browser.close().await?;
    }
    front.holds()?;
    Ok(
        json!({"openings": front.openings, "spent_sats": spent_sats, "revoked": revoked, "unknown": unknown, "list_too_old": too_old}),
    )
}

async fn fit(federation: &Federation) -> Result<Front> {
    run(
        federation,
        &[
            "decisions propose-site alpha --operator operator",
            "sites grant alpha alice --role member",
            "key new fob.key",
        ],
    )
    .await?;
    let front = Front::fit(federation).await?;
    run(
        federation,
        &[
            "doors set front --name Workshop --by-phone true",
            &format!("fobs add alice {RED} --site alpha --fob-key fob.key --label red"),
        ],
    )
    .await?;
    Ok(front)
}

async fn give(federation: &Federation, admin_browser: &Browser<'_>, home: &str) -> Result<()> {
    prints(federation, LOG, "An unknown fob").await?;
    admin_browser.open(&format!("{home}desk/fobs")).await?;
    admin_browser.press("Give it to a member").await?;
    admin_browser
        .enter(&[("Member", "Alice"), ("How it looks", "<b>blue")])
        .await?;
    admin_browser.check_page("door-give").await?;
    admin_browser.press("Give").await?;
    admin_browser.read("#done").await.map(drop)
}

async fn block(federation: &Federation, admin_browser: &Browser<'_>) -> Result<()> {
    admin_browser.press("Alice").await?;
    admin_browser.press_near("<b>blue", "Block").await?;
    admin_browser.press("Block").await?;
    prints(federation, "doors list", "on its list: 0").await
}

async fn leave_and_force(federation: &Federation, front: &mut Front) -> Result<()> {
    front.sensors.say("contact 0")?;
    prints(federation, "machines list", "neither forced nor held").await?;
    front.sensors.say("exit 1\ncontact 1")?;
    front.gives_way().await?;
    prints(federation, "doctor", "Workshop: held open").await?;
    front.sensors.say("contact 0")?;
    // Until nobody can have pulled it at the last moment.
    tokio::time::sleep(Duration::from_millis(1_500)).await;
    front.sensors.say("contact 1")?;
    prints(federation, "status", "front: forced open").await
}

/// Returns what the door says of a list that is too old.
async fn offline(
    federation: &Federation,
    front: &mut Front,
    screen: &Browser<'_>,
    story: &mut Story,
) -> Result<String> {
    story.step("The network fails, and then the power: her fob opens, the lost one does not");
    front.network(false);
    front.opens_for(BLUE).await?;
    front.refuses(screen, RED, "does not open").await?;
    front.power_cut(screen, Some(48)).await?;
    front.opens_for(BLUE).await?;

    story.step("The list is too old; the battery clock is dead");
    front.power_cut(screen, Some(73)).await?;
    let too_old = front.refuses(screen, BLUE, "too old").await?;
    screen.check_page("door-too-old").await?;
    front.power_cut(screen, None).await?;
    front
        .refuses(screen, BLUE, "does not know the time")
        .await?;

    story.step("The network is back, and the door tells what has happened");
    // An entry that a node hears of within five seconds does not count as made without a network.
    tokio::time::sleep(Duration::from_secs(5)).await;
    front.network(true);
    prints(federation, LOG, "did not know the time").await?;
    let log: PassageList = serde_json::from_value(federation.cli().line(LOG).await?)?;
    let verdicts: Vec<Verdict> = log
        .passages
        .iter()
        .rev()
        .skip_while(|one| !one.offline)
        .map(Passage::verdict)
        .collect();
    ensure!(
        verdicts
            == [
                Verdict::Open,
                Verdict::Revoked,
                Verdict::Open,
                Verdict::ListTooOld,
                Verdict::NoTime
            ],
        "{verdicts:?}"
    );
    front.opens_for(BLUE).await?;
    for file in [
        "machine-front/agent.log",
        "machine-front/journal/a.journal",
        "agent.log",
    ] {
        let text = fs::read_to_string(federation.dir().join(file))?;
        ensure!(
            !text.contains(BLUE.trim_start_matches('0')),
            "{file} has a fob's number"
        );
    }
    Ok(too_old)
}
