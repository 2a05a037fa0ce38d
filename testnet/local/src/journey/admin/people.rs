//! The jobs about members and their dues.

use std::{
    fs::{self, Permissions},
    os::unix::fs::PermissionsExt,
};

use anyhow::{Context, Result, ensure};
use dctrl_proto::calendar::Zone;

use super::save;
use crate::{
    federation::Federation,
    journey::fittings::LIMIT,
    journey::{
        browser::{Browser, LAPTOP, Studio},
        mailbox::Mailbox,
    },
    trace::now_ms,
    wait::until,
};

/// More than fit on one page of the list.
const MEMBERS: usize = 53;

pub(in crate::journey) async fn create_club(board: &Browser<'_>) -> Result<()> {
    let club = [
        ("Name", "Fablab"),
        ("Time zone", "Europe/Berlin"),
        ("Bank account", "DE89 3704 0044 0532 0130 00"),
    ];
    board.dialog("Create a club", &club, "Create").await?;
    board.shows("Created the club “Fablab”").await?;
    for (name, price) in [("Full", "23,50"), ("Student", "12")] {
        board
            .dialog(
                "Add plan",
                &[("Name", name), ("Price for one period", price)],
                "Save",
            )
            .await?;
        board.shows(&format!("Saved the plan {name}.")).await?;
    }
    // Otherwise the news would wait for the morning if this journey runs at night.
    board.press("Settings").await?;
    board
        .enter(&[("Quiet hours begin", "0"), ("Quiet hours end", "0")])
        .await?;
    board.press_near("Quiet hours begin", "Save").await?;
    board.shows("Saved the settings of Fablab.").await
}

pub(super) async fn import(federation: &Federation, board: &Browser<'_>) -> Result<usize> {
    let others =
        (4..=MEMBERS).map(|number| format!("{number};Member;{number};;1.5.2019;Student\r\n"));
    let list = format!(
        "\u{feff}Nr.;Vorname;Nachname;E-Mail;Eintritt;Beitragsart\r\n1;Anna;Albers;anna@example.org;29.02.2020;Full\r\n\
         2;Ben;Okafor;ben@example.org;1.3.21;FULL\r\n3;Carla;Weiß;carla@example.org;2.3.21;full\r\n{}\
         99;Max;Murks;max(at)example.org;31.02.2020;Full\r\n",
        others.collect::<String>()
    );
    board.press("Overview").await?;
    board.press("Import members").await?;
    board
        .enter(&[("Member list", &save(federation, "Mitglieder.csv", list)?)])
        .await?;
    board.press("Upload and check").await?;
    board.shows("1 row cannot be imported").await?;
    board.press("How the columns were read").await?;
    board.check_page("admin-import").await?;
    board.press(&format!("Import {MEMBERS} members")).await?;
    board.shows(&format!("Imported {MEMBERS} members.")).await?;
    board.dialog("Invite all", &[], "Send invitations").await?;
    board.shows("3 invitations are on the way.").await?;
    Ok(MEMBERS)
}

/// A member follows the link in their invitation.
pub(super) async fn join<'s>(
    studio: &'s Studio,
    mailbox: &mut Mailbox,
    name: &str,
) -> Result<Browser<'s>> {
    let email = mailbox
        .find(&format!("Hello {name},\n\nyou can now sign in"))
        .await?;
    let browser = studio.browser(LAPTOP).await?;
    browser
        .open(
            email
                .lines()
                .find(|line| line.contains("/join/"))
                .context("an email without a link")?,
        )
        .await?;
    browser.shows(&format!("You join as {name}.")).await?;
    browser.press("Join").await?;
    browser.shows("My tab").await?;
    Ok(browser)
}

async fn find(browser: &Browser<'_>, typed: &str, name: &str) -> Result<()> {
    browser.press("Overview").await?;
    browser.enter(&[("Find a member", typed)]).await?;
    browser.press("Search").await?;
    browser.shows("1–1 of 1").await?;
    browser.press(name).await?;
    browser.shows("Signing in").await
}

async fn open_roles(board: &Browser<'_>) -> Result<()> {
    board.press("Settings").await?;
    board.press("People and roles").await
}

/// Returns what the second of two editors is told.
pub(super) async fn edit(board: &Browser<'_>, treasurer: &Browser<'_>) -> Result<String> {
    open_roles(board).await?;
    board
        .dialog(
            "Give a role",
            &[("Member", "Anna Albers"), ("Role", "Treasurer")],
            "Save",
        )
        .await?;
    board.shows("Anna Albers is treasurer now.").await?;
    treasurer.reload().await?;
    treasurer.press("Admin pages").await?;
    for browser in [board, treasurer] {
        find(browser, "weiss", "Carla Weiß").await?;
    }
    let page = treasurer.text().await?;
    let parts = [
        "Invoices",
        "Balance",
        "Fobs",
        "Roles",
        "History",
        "carla@example.org",
    ];
    ensure!(parts.iter().all(|part| page.contains(part)), "{page}");

    treasurer
        .dialog("Change details", &[("Phone", "030 1234567")], "Save")
        .await?;
    treasurer.shows("Saved the details of Carla Weiß.").await?;
    board
        .dialog(
            "Change details",
            &[("Postal address", "Am Markt 1")],
            "Save",
        )
        .await?;
    let told = board.read("[role=alert]").await?;
    ensure!(told.contains("Somebody else has changed this"), "{told}");
    board.check_page("admin-conflict").await?;
    board.reload().await?;
    board.shows("030 1234567").await?;
    Ok(told)
}

pub(super) async fn bank(federation: &Federation, treasurer: &Browser<'_>) -> Result<()> {
    let day = Zone::default().day(now_ms()).plus(-2);
    let statement = format!(
        "Buchungstag;Name;Verwendungszweck;Betrag\n{day};A. Albers;RF7400000001;23,50\n\
         {day};Gerda Sommer;für meine Enkelin;47,00\n{day};Vermieter;Miete;-400,00\n"
    );
    treasurer.press("Bank").await?;
    treasurer
        .enter(&[(
            "Bank statement",
            &save(federation, "Umsätze.csv", statement)?,
        )])
        .await?;
    treasurer.press("Upload and check").await?;
    treasurer
        .enter(&[("Member, for dues", "Carla Weiß"), ("Rent", "yes")])
        .await?;
    treasurer.check_page("admin-statement").await?;
    treasurer.press("Book the statement").await?;
    treasurer.shows("Booked 3 transfers.").await
}

/// She has joined by browser, and gets a key file that works on the command line.
pub(super) async fn key_file(federation: &Federation, treasurer: &Browser<'_>) -> Result<()> {
    let folder = federation.dir().join("downloads");
    treasurer.download_to(&folder).await?;
    treasurer.press("Anna Albers My page").await?;
    treasurer.press("Account").await?;
    treasurer
        .dialog("Add a key file", &[], "Create and download")
        .await?;
    let line = "dues list fablab --key downloads/fablab-1.key";
    until(LIMIT, "her key file to work", async || {
        fs::set_permissions(folder.join("fablab-1.key"), Permissions::from_mode(0o600))?;
        federation.cli().line(line).await.map(Some)
    })
    .await?;
    treasurer.press("Home").await?;
    treasurer.press("Admin pages").await
}

pub(super) async fn news(board: &Browser<'_>, mailbox: &mut Mailbox) -> Result<()> {
    board.press("Email").await?;
    board
        .enter(&[
            ("Subject", "Open day"),
            ("Text", "Dear {name},\ncome along on Saturday."),
        ])
        .await?;
    board.press("Preview").await?;
    board
        .enter(&[("Address for a test", "board@example.org")])
        .await?;
    board.press("Send a test").await?;
    board.shows("The test email is on its way").await?;
    board.check_page("admin-news").await?;
    board.dialog("Send to 3 members", &[], "Send").await?;
    board.shows("“Open day” is on its way").await?;
    mailbox.find("Test: Open day").await?;
    mailbox.find("Dear Carla Weiß,").await.map(drop)
}

/// Returns what the banned treasurer sees in the place of the member list.
pub(super) async fn hand_over_and_ban(
    board: &Browser<'_>,
    anna: &Browser<'_>,
    ben: &Browser<'_>,
) -> Result<String> {
    const DENIED: &str = "These pages are for the people who run a club";
    open_roles(board).await?;
    board.press_near("Anna Albers", "Hand over").await?;
    board.enter(&[("Hand it to", "Ben Okafor")]).await?;
    board.press("Hand over").await?;
    board.shows("Ben Okafor is treasurer now.").await?;
    anna.press("Members").await?;
    anna.shows(DENIED).await?;
    ben.reload().await?;
    ben.press("Admin pages").await?;
    ben.shows("Needs you").await?;

    board.press("Ben Okafor").await?;
    board.shows("Signing in").await?;
    board.press_near("Membership", "More actions").await?;
    board.press_near("Membership", "Ban").await?;
    board.shows("They lose this role: Treasurer.").await?;
    board.check_page("admin-ban").await?;
    board.press("Ban").await?;
    board.shows("Banned").await?;
    ben.press("Members").await?;
    ben.shows(DENIED).await?;
    ensure!(
        !ben.text().await?.contains("Carla"),
        "he still sees members"
    );
    Ok(DENIED.to_owned())
}
