//! Volunteers found and run a club with nothing but their browsers, finding each control by its
//! label. What goes wrong: a treasurer is banned, and two people edit one record.
//!
//! The terminal is used only for what is not DCTRL's pages: printing the first sign-in links,
//! starting new agents, the copayers' own wallets, and trying a downloaded key file.

pub(super) mod devices;
mod federation;
pub(super) mod people;

use std::fs;

use anyhow::Result;
use serde_json::{Value, json};

use super::{
    Stage,
    browser::{Browser, Kind, LAPTOP, Studio},
    mailbox::{self, Mailbox},
};
use crate::federation::Federation;

pub(super) async fn go(stage: Stage<'_>, mut mailbox: Mailbox) -> Result<Value> {
    let Stage {
        federation,
        studio,
        story,
    } = stage;
    federation
        .vault("put mail/password", mailbox::PASSWORD)
        .await?;

    story.step("The founder signs in with the node's link, and creates the club and its plans");
    let board = sign_in(federation, studio, LAPTOP, "operator").await?;
    people::create_club(&board).await?;
    story.step("She imports the members from a spreadsheet, and invites them all");
    let imported = people::import(federation, &board).await?;
    let treasurer = people::join(studio, &mut mailbox, "Anna Albers").await?;
    story.step("Anna becomes treasurer, finds a member and changes her details, as does the board");
    let conflict = people::edit(&board, &treasurer).await?;
    story.step("Anna uploads a bank statement, and books it");
    people::bank(federation, &treasurer).await?;
    people::key_file(federation, &treasurer).await?;
    story.step("The board sends news, after a preview and a test");
    people::news(&board, &mut mailbox).await?;

    story.step("A vending machine is paired by its code, and gets a product with a photo");
    let _machine = devices::machine(federation, studio, &board).await?;
    story.step("A door is paired; a fob is given out, opens it, and is blocked");
    let door = devices::door(federation, &board).await?;

    story.step("The treasurer's job is handed to Ben, who is then banned");
    let successor = people::join(studio, &mut mailbox, "Ben Okafor").await?;
    let banned = people::hand_over_and_ban(&board, &treasurer, &successor).await?;
    treasurer.close().await?;
    successor.close().await?;

    story.step("The operators propose and approve decisions");
    let copayer = sign_in(federation, studio, LAPTOP, "copayer-1").await?;
    federation::decide(&board, &copayer).await?;
    story.step("A payout is proposed, approved, and signed with files");
    federation::pay_out(federation, &board, &copayer).await?;
    copayer.close().await?;

    story.step("A day later, the board sees who came yesterday");
    drop(door);
    devices::yesterday(federation, &board).await?;
    board.close().await?;
    Ok(json!({
        "jobs": [1, 2, 3, 4, 5, 6, 7, 11, 12, 14, 16, 18, 19],
        "imported": imported,
        "second_editor_is_told": conflict,
        "banned_treasurer_is_told": banned,
    }))
}

/// Opens a browser, and signs it in with a link from `dctrl-node sign-in`.
pub(super) async fn sign_in<'s>(
    federation: &Federation,
    studio: &'s Studio,
    kind: Kind,
    member_id: &str,
) -> Result<Browser<'s>> {
    let browser = studio.browser(kind).await?;
    browser
        .open(&federation.sign_in_link(0, member_id).await?)
        .await?;
    browser.press("Sign in").await?;
    browser
        .shows(match member_id {
            "operator" | "anna" | "copayer-1" => "Needs you",
            _ => "Hello",
        })
        .await?;
    Ok(browser)
}

/// Saves a file for somebody to upload, and returns its path.
pub(super) fn save(
    federation: &Federation,
    name: &str,
    contents: impl AsRef<[u8]>,
) -> Result<String> {
    let file = std::path::absolute(federation.dir().join(name))?;
    fs::write(&file, contents)?;
    Ok(file.display().to_string())
}
