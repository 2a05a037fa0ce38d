//! A club gets its only server back after a dead disk, and the founder hands it over.
//! What goes wrong besides: a byte flips, the clock leaps a year ahead, and the IP address changes.

mod webdav;

use std::{fs, time::Instant};

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use self::webdav::WebDav;
use super::{
    browser::{Browser, LAPTOP},
    fittings::LIMIT,
    own_server::{Door, Testbed, add_member, add_plan, wait_for_restart},
};
use crate::{clock::programs_at, server::Server, story::Story, trace::now_ms, wait::until};

const MEMBER: &str = "Carla Weiß";
const YEAR_MS: u64 = 365 * 24 * 60 * 60 * 1000;

pub(super) async fn go(testbed: &Testbed<'_>, story: &mut Story) -> Result<Value> {
    let (mut server, mut storage) = (
        testbed.server("club", 0),
        WebDav::start(testbed.ports.base() + 90)?,
    );

    story.step("Ada's club has one server, a member and a door");
    server.set_up("Werkstatt", "Ada", &[]).await?;
    server.start().await?;
    let ada = testbed.sign_in(&server).await?;
    add_plan(&ada, "Full").await?;
    add_member(&ada, MEMBER).await?;
    let door = Door::pair(testbed, &ada, "Front door", &server.url("")).await?;
    door.give_fob(&ada, MEMBER).await?;
    ada.press("Members").await?;
    ada.press(MEMBER).await?;
    ada.dialog("Record a payment", &[("Amount", "40")], "Record a payment")
        .await?;
    door.opens().await?;
    server
        .cli()
        .line("api-keys create werkstatt wiki --topic role")
        .await?;

    story.step("The overview warns her, and she sends the backups to WebDAV");
    let paper_key = send_backups_away(&ada, &storage).await?;

    story.step("The disk dies. On a new one, the key on paper brings the club back");
    let lost_at = Instant::now();
    let ada = replace_disk(testbed, &mut server, ada, &storage, &paper_key).await?;
    door.reports_to(&ada).await?;
    door.opens().await?;
    let restore_s = lost_at.elapsed().as_secs();
    until(LIMIT, "a copy of the next backup", async || {
        Ok((storage.files()?.len() > 1).then_some(()))
    })
    .await?;

    story.step("A byte flips, and the server offers to restore in place");
    revoke_api_key(&server).await?;
    flip_a_byte(&mut server, &ada, &paper_key).await?;
    ada.reload_until("API key wiki was revoked in the lost time")
        .await?;
    door.reports_to(&ada).await?;

    story.step("The clock leaps a year ahead. The door opens, and nobody is billed");
    leap(testbed, &mut server, &ada, &door).await?;

    story.step("The server gets a new IP address, and the door finds it");
    change_ip_address(&mut server, &ada).await?;
    door.reports_to(&ada).await?;

    story.step("Ada hands the server over to Carla");
    let settings = fs::read(server.home().join("node.toml"))?;
    let new_key = hand_over(testbed, &server, &ada).await?;
    ensure!(
        new_key != paper_key,
        "the founder still knows the recovery key"
    );
    with_old_settings(&mut server, &settings).await?;
    door.opens().await?;
    ada.close().await?;
    Ok(
        json!({"seconds_from_dead_disk_to_open_door": restore_s, "off_site_copies": storage.files()?.len()}),
    )
}

async fn enter_storage(browser: &Browser<'_>, storage: &WebDav, password: &str) -> Result<()> {
    browser
        .enter(&[
            ("Address of the storage", &storage.url),
            ("Login or access key", webdav::USER),
            ("App password or secret key", password),
        ])
        .await
}

/// Returns the recovery key.
async fn send_backups_away(ada: &Browser<'_>, storage: &WebDav) -> Result<String> {
    ada.press("Overview").await?;
    ada.reload_until("only on this server's disk").await?;
    ada.shows("Safari deletes it").await?;
    ada.check_page("bad-day-warning").await?;
    ada.press("This server").await?;

    enter_storage(ada, storage, "wrong").await?;
    ada.press("Test the storage and save").await?;
    ada.shows("does not accept this login").await?;
    ada.check_page("bad-day-wrong-password").await?;
    ada.enter(&[("App password or secret key", webdav::PASSWORD)])
        .await?;
    ada.press("Test the storage and save").await?;
    wait_for_restart(ada).await?;
    ada.reload_until("Read back").await?;
    ada.press("Show the recovery key").await?;
    ada.check_page("bad-day-server").await?;
    ada.read("#recovery-key").await
}

/// Follows the page that a restore ends with, until the member is there again.
async fn finish_restore(server: &Server, ada: &Browser<'_>) -> Result<()> {
    ada.shows("Your club is back").await?;
    ada.check_page("bad-day-restored").await?;
    server.prints("members export werkstatt", MEMBER).await?;
    ada.press("Continue").await?;
    ada.shows("Sign in").await?;
    let is_known = ada.text().await?.contains("is signed in as Ada");
    ada.press(if is_known { "Continue" } else { "Sign in" })
        .await?;
    ada.shows("Needs you").await
}

/// Her browser is lost, too. Returns the new one.
async fn replace_disk<'p>(
    testbed: &Testbed<'p>,
    server: &mut Server,
    old: Browser<'_>,
    storage: &WebDav,
    paper_key: &str,
) -> Result<Browser<'p>> {
    old.close().await?;
    server.kill();
    fs::remove_dir_all(server.home())?;
    server.start().await?;
    let ada = testbed.studio.browser(LAPTOP).await?;
    ada.open(&server.link().await?).await?;
    ada.press("Restore a backup").await?;
    ada.shows("From your off-site copies").await?;
    ada.check_page("bad-day-restore").await?;
    let as_typed = paper_key.to_lowercase().replace('-', " ");
    for (key, answer) in [
        ("0000-0000", "look for a typing error"),
        (&as_typed, "Your club is back"),
    ] {
        enter_storage(&ada, storage, webdav::PASSWORD).await?;
        ada.enter(&[("Recovery key", key)]).await?;
        ada.press("Restore the newest copy").await?;
        ada.shows(answer).await?;
    }
    finish_restore(server, &ada).await?;
    Ok(ada)
}

/// The last backup is too recent for this to cause another.
async fn revoke_api_key(server: &Server) -> Result<()> {
    let list = || fs::read(server.home().join("log/valid-keys.json"));
    let before = list()?;
    server.cli().line("api-keys revoke werkstatt wiki").await?;
    until(LIMIT, "a new list of valid keys", async || {
        Ok((list()? != before).then_some(()))
    })
    .await
}

async fn flip_a_byte(server: &mut Server, ada: &Browser<'_>, paper_key: &str) -> Result<()> {
    server.kill();
    let data = server.home().join("data");
    // The server would notice only hours later if this were one table of old blocks.
    for file in fs::read_dir(&data)?.flatten().map(|it| it.path()) {
        if file.extension().is_some_and(|it| it == "sst") {
            let mut bytes = fs::read(&file)?;
            bytes[8] ^= 1;
            fs::write(file, bytes)?;
        }
    }
    server.start().await?;
    ada.open_until(&server.url("/desk"), "data on this server is damaged")
        .await?;
    ada.check_page("bad-day-damaged").await?;
    ada.enter(&[("Recovery key", paper_key)]).await?;
    ada.press("Continue").await?;
    ada.press("Restore this backup").await?;
    finish_restore(server, ada).await?;
    ensure!(
        data.join("set-aside").exists(),
        "the damaged files are gone"
    );
    Ok(())
}

async fn leap(
    testbed: &Testbed<'_>,
    server: &mut Server,
    ada: &Browser<'_>,
    door: &Door,
) -> Result<()> {
    let invoices = async |server: &Server| {
        anyhow::Ok(
            server.cli().line("dues list werkstatt").await?["members"][0]["membership"]["invoices"]
                .as_u64(),
        )
    };
    let before = invoices(server).await?.context("a count of invoices")?;
    server.kill();
    let mut ahead = Server::new(
        &programs_at(testbed.programs, now_ms() + YEAR_MS, testbed.dir)?,
        server.home().to_owned(),
        testbed.ports.base(),
    );
    // This computer's real clock may be synchronised.
    ahead.set("DCTRL_NODE__OPERATOR__CLOCK_LEAPS", "ask");
    ahead.start().await?;
    ada.open_until(&server.url("/desk"), "clock has leapt 365 days")
        .await?;
    ada.check_page("bad-day-clock").await?;
    door.reports_to(ada).await?;
    door.opens().await?;
    ensure!(
        invoices(&ahead).await? == Some(before),
        "the member was billed"
    );
    ahead.kill();

    server.start().await?;
    let rewind = "Drop what is dated in the future";
    ada.open_until(&server.url("/desk/server"), rewind).await?;
    ada.press(rewind).await?;
    ada.shows("To undo this").await?;
    ada.check_page("bad-day-rewind").await?;
    ada.press(rewind).await?;
    wait_for_restart(ada).await?;
    door.reports_to(ada).await
}

/// Only the sockets for doors move, so that the door cannot ask the pages where they are.
async fn change_ip_address(server: &mut Server, ada: &Browser<'_>) -> Result<()> {
    server.kill();
    let first = server.https_port() - 5;
    for (name, port) in ["GOSSIP__LISTEN", "BUS__LISTEN", "BUS__DOOR"]
        .into_iter()
        .zip(first..)
    {
        server.set(
            &format!("DCTRL_NODE__{name}"),
            format!("tcp://127.0.0.3:{port}"),
        );
    }
    server.start().await?;
    ada.open_until(&server.url("/desk"), "changed from 127.0.0.1 to 127.0.0.3")
        .await
}

/// Returns the new recovery key.
async fn hand_over(testbed: &Testbed<'_>, server: &Server, ada: &Browser<'_>) -> Result<String> {
    ada.press("Members").await?;
    ada.press(MEMBER).await?;
    ada.touch("#first-key").await?;
    ada.press("Create the link").await?;
    let carla = testbed.studio.browser(LAPTOP).await?;
    carla.open(&ada.read("#link").await?).await?;
    carla.touch("#accept").await?;
    carla.read("#standing").await?;
    ada.open(&server.url("/desk")).await?;
    ada.press("Settings").await?;
    ada.press("People and roles").await?;
    ada.dialog(
        "Give a role",
        &[("Member", MEMBER), ("Role", "Admin")],
        "Save",
    )
    .await?;
    ada.shows("is admin now").await?;
    ada.press("This server").await?;
    ada.dialog("Hand over", &[("Who will run it", MEMBER)], "Hand over")
        .await?;
    ada.shows("The offer waits").await?;

    carla
        .open_until(&server.url("/desk"), "You are asked to run this server")
        .await?;
    carla.check_page("bad-day-offer").await?;
    carla.press("Accept the server").await?;
    carla.read("[role=status]").await?;
    carla
        .open_until(&server.url("/desk/server"), "The key on your paper")
        .await?;
    let key = carla.read("#recovery-key").await?;
    carla.enter(&[("The key on your paper", &key)]).await?;
    carla.press("Check the key").await?;
    carla.shows("opens the backups").await?;
    ada.open_until(
        &server.url("/desk/server"),
        "Only the person who runs this server",
    )
    .await?;
    carla.close().await?;
    Ok(key)
}

/// A restore in place can leave settings that name somebody else than the server's key belongs to.
async fn with_old_settings(server: &mut Server, old: &[u8]) -> Result<()> {
    let file = server.home().join("node.toml");
    server.kill();
    fs::write(&file, old)?;
    server.start().await?;
    until(LIMIT, "Carla in the settings", async || {
        Ok(fs::read_to_string(&file)?
            .contains("member = \"m-")
            .then_some(()))
    })
    .await
}
