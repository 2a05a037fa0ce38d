//! A club starts alone on a freshly installed server, without bitcoin and without editing a file.
//! What goes wrong: a stranger finds the set-up page, the SMTP password is wrong, and the disk is lost.
//! In the end the club moves to another federation.

use std::{
    collections::BTreeMap,
    fs,
    path::{Path, PathBuf},
};

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::{
    browser::{Browser, LAPTOP},
    fittings::LIMIT,
    mailbox::{self, Mailbox},
    own_server::{Door, Pebble, Testbed, add_member, add_plan},
};
use crate::{server::Server, story::Story, wait::until};

pub(super) async fn go(testbed: &Testbed<'_>, story: &mut Story) -> Result<Value> {
    let (mut server, mut mailbox) = (testbed.server("club", 0), Mailbox::open().await?);
    server.set("DCTRL_NODE__MAIL__AUTHORITY", mailbox.authority());
    server.set("DCTRL_NODE__OPERATOR__ALERT_AFTER_S", "1");
    let pebble = Pebble::start(testbed, &mut server)?;

    story.step("The installed server prints a link, and shows a stranger nothing");
    server.start().await?;
    let (board, link) = (testbed.studio.browser(LAPTOP).await?, server.link().await?);
    ensure!(server.log()?.contains(&link), "the link is not printed");
    for guess in ["/", "/setup/00000000000000000000000000000000"] {
        board
            .open_until(&server.url(guess), "not set up yet")
            .await?;
    }
    board.check_page("setup-stranger").await?;

    story.step("Ada answers the wizard, at first with a wrong SMTP password");
    let recovery_key = wizard(&server, &board, &link, &mut mailbox).await?;

    story.step("She adds a plan and a member, and a fob opens the door");
    add_plan(&board, "Full").await?;
    add_member(&board, "Carla Weiß").await?;
    let door = Door::pair(testbed, &board, "Front door", &server.url("")).await?;
    door.give_fob(&board, "Carla Weiß").await?;
    board.press("Members").await?;
    board.press("Carla Weiß").await?;
    board
        .dialog("Record a payment", &[("Amount", "40")], "Record a payment")
        .await?;
    door.opens().await?;

    story.step("She downloads a backup. Then the disk is lost, and one command restores it");
    let backup = back_up(testbed, &board).await?;
    add_member(&board, "Dora Lost").await?;
    let given_out = references(&server).await?;
    let left_to_do = restore(&mut server, &backup, &recovery_key).await?;
    board
        .open_until(&server.url("/desk"), "went on alone")
        .await?;
    board.check_page("setup-restored").await?;
    mailbox.next("went on alone").await?;
    add_member(&board, "Eve Later").await?;
    let now = references(&server).await?;
    ensure!(
        now.len() == 2 && now[0] == given_out[0] && !given_out.contains(&now[1]),
        "{given_out:?} and then {now:?}"
    );
    door.reports_to(&board).await?;

    ask_for_a_link(testbed, &server, &mut mailbox).await?;

    story.step("The club moves to another federation with everything");
    move_club(testbed, &server, &board).await?;

    story.step("The first server gets a domain, and a certificate for it");
    let address = format!("localhost:{}", server.https_port());
    board.press("This server").await?;
    board
        .enter(&[
            ("Address of this server", &address),
            ("This is a public domain", ""),
        ])
        .await?;
    board.press_near("Address of this server", "Save").await?;
    pebble.vouches_for(&format!("https://{address}/")).await?;
    board.close().await?;
    let warnings = mailbox
        .all()?
        .iter()
        .filter(|email| email.subject.contains("went on alone"))
        .count();
    ensure!(warnings == 1, "{warnings} emails for one incident");
    Ok(json!({"left_to_do": left_to_do}))
}

/// Returns the recovery key.
async fn wizard(
    server: &Server,
    board: &Browser<'_>,
    link: &str,
    mailbox: &mut Mailbox,
) -> Result<String> {
    board.open(link).await?;
    board.check_page("setup-wizard").await?;
    board.press("Email").await?;
    let smtp = mailbox.address();
    let answers = [
        ("Name of your club", "Werkstatt Süd"),
        ("Currency", "eur"),
        ("Time zone", "Europe/Berlin"),
        ("Your name", "Ada Lovelace"),
        ("Your email address", "ada@example.org"),
        ("Mail server", &smtp),
        ("User name", mailbox::USER),
        ("Password", "wrong"),
    ];
    board.enter(&answers).await?;
    board.press("Set up").await?;
    board
        .shows("does not accept this user name and password")
        .await?;
    board.check_page("setup-wrong-password").await?;
    board.enter(&[("Password", mailbox::PASSWORD)]).await?;
    board.press("Set up").await?;
    let recovery_key = board.read("#recovery-key").await?;
    mailbox.next("test message").await?;
    board.check_page("setup-ready").await?;
    server.prints("status", "Werkstatt Süd").await?;
    board.press("I have the key").await?;
    board.press("Sign in").await?;
    board.shows("Your club has no plans").await?;
    board.open_until(link, "There is nothing here").await?;
    board.open(&server.url("/desk")).await?;
    Ok(recovery_key)
}

/// The address from the wizard is hers, so she is told how to sign in on another device.
async fn ask_for_a_link(
    testbed: &Testbed<'_>,
    server: &Server,
    mailbox: &mut Mailbox,
) -> Result<()> {
    let other = testbed.studio.browser(LAPTOP).await?;
    other.open(&server.url("/me")).await?;
    other.enter(&[("Email address", "ada@example.org")]).await?;
    other.press("Email me a link").await?;
    mailbox.find("How to sign in").await?;
    other.close().await
}

/// Presses a link, and returns the file that arrives.
async fn download(
    testbed: &Testbed<'_>,
    board: &Browser<'_>,
    link: &str,
    extension: &str,
) -> Result<PathBuf> {
    let folder = testbed.dir.join("downloads");
    fs::create_dir_all(&folder)?;
    board.download_to(&folder).await?;
    board.press(link).await?;
    until(LIMIT, "the download", async || {
        Ok(fs::read_dir(&folder)?
            .flatten()
            .map(|it| it.path())
            .find(|it| it.extension().is_some_and(|it| it == extension)))
    })
    .await
}

async fn back_up(testbed: &Testbed<'_>, board: &Browser<'_>) -> Result<PathBuf> {
    board.press("This server").await?;
    board.press("Back up now").await?;
    board.shows("The backup is written and verified.").await?;
    board.check_page("setup-server").await?;
    let file = download(testbed, board, "Download", "backup").await?;
    board.press("Overview").await?;
    board.shows("only on this server's disk").await?;
    Ok(file)
}

/// Restores on a new disk, on which the package's service waits for its set-up.
async fn restore(server: &mut Server, backup: &Path, recovery_key: &str) -> Result<String> {
    server.kill();
    fs::remove_dir_all(server.home())?;
    server.start().await?;
    let command = ["restore", backup.to_str().context("a path")?];
    let refused = server.run(&command, "0000-0000").await?;
    ensure!(
        refused.code != 0 && refused.err.contains("recovery key"),
        "{}",
        refused.err
    );
    server
        .run(&command, &recovery_key.to_lowercase())
        .await?
        .ok()
}

/// The memberships by the number in their bank reference. The list itself is in the order of the
/// members' ids, which are random, and a member can have another id in another federation.
async fn memberships(server: &Server) -> Result<BTreeMap<u64, Value>> {
    let mut list = server.cli().line("dues list werkstatt-sued").await?;
    let views: Vec<Value> =
        serde_json::from_value(list["members"].take()).with_context(|| list.to_string())?;
    let mut by_number = BTreeMap::new();
    for view in views {
        let number = ["reference_number", "number"]
            .iter()
            .find_map(|name| view["membership"][name].as_u64().filter(|it| *it != 0))
            .with_context(|| format!("no reference in {view}"))?;
        let earlier = by_number.insert(number, view);
        ensure!(earlier.is_none(), "two members have the reference {number}");
    }
    Ok(by_number)
}

async fn references(server: &Server) -> Result<Vec<u64>> {
    Ok(memberships(server).await?.into_keys().collect())
}

async fn move_club(testbed: &Testbed<'_>, old: &Server, board: &Browser<'_>) -> Result<()> {
    board.press("Settings").await?;
    board.press("Move the club").await?;
    board.check_page("setup-move").await?;
    let file = download(testbed, board, "Export the club", "json").await?;

    let mut new = testbed.server("other", 1);
    new.set_up(
        "Werkstatt Süd",
        "Ada",
        &["--address", &format!("127.0.0.1:{}", new.https_port())],
    )
    .await?;
    new.start().await?;
    let there = testbed.sign_in(&new).await?;
    // The second time, nothing is missing.
    for steps in [&["Import the members", "Import the fobs"][..], &[]] {
        there.open(&new.url("/desk/move")).await?;
        there
            .enter(&[("Exported club", file.to_str().context("a path")?)])
            .await?;
        there.press("Upload and check").await?;
        there.shows("Open invoices").await?;
        there.check_page("setup-import").await?;
        for step in ["Import the settings"].iter().chain(steps) {
            there.press(step).await?;
        }
        there.shows("Imported Werkstatt Süd.").await?;
    }
    let essence = async |server| {
        let one = |(number, view): (u64, Value)| {
            json!([
                number,
                view["membership"]["standing"],
                view["membership"]["open"],
                view["membership"]["next_on"],
                view["open"][0]["amount"]
            ])
        };
        anyhow::Ok(Vec::from_iter(
            memberships(server).await?.into_iter().map(one),
        ))
    };
    let (before, after) = (essence(old).await?, essence(&new).await?);
    ensure!(before == after, "{before:?} has become {after:?}");

    // This server has signed its own certificate, so the line for the agent has a fingerprint.
    there.open(&new.url("/desk/pair")).await?;
    let line = there.read("code.code").await?;
    let pair_with = line
        .split('"')
        .nth(1)
        .filter(|it| it.contains('#'))
        .with_context(|| line.clone())?;
    Door::pair(testbed, &there, "New door", pair_with)
        .await?
        .opens()
        .await?;
    there.close().await
}
