//! The board lets members sign in to the club's wiki, and makes a read-only key for a script. What goes
//! wrong: a member is banned while she is signed in.
//!
//! The wiki is a real Apache with `mod_auth_openidc`.

mod wiki;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use self::wiki::{Client, Wiki};
use super::{
    Stage,
    admin::sign_in,
    browser::{Browser, LAPTOP, PHONE},
    fittings::LIMIT,
    mailbox::{self, Mailbox},
};
use crate::{federation::Federation, wait::until, web};

const WELCOME: &str = "Welcome to the wiki, Carla Weiss";

pub(super) async fn go(stage: Stage<'_>) -> Result<Value> {
    let Stage {
        federation,
        studio,
        story,
    } = stage;
    // Of the second node's ports, the last is free.
    let (port, home) = (federation.base_port() + 19, federation.pages_url(0));
    let mut mailbox = super::sign_in::prepare(federation, "127.0.0.1").await?;
    federation.add_settings(0, &format!("[webhooks]\nprivate = ['localhost:{port}']"))?;
    found_club(federation).await?;

    story.step("The board adds the wiki, and copies its settings there");
    let board = sign_in(federation, studio, LAPTOP, "operator").await?;
    let client = add_wiki(&board, port).await?;
    let _wiki = Wiki::start(port, &client, &federation.dir().join("wiki.log")).await?;

    story.step("Carla opens the wiki, signs in by email, and sees what it will learn");
    let (carla, page) = (studio.browser(PHONE).await?, Wiki::url(port, "page"));
    let claims = first_visit(&carla, &page, &home, &mut mailbox).await?;

    story.step("She logs out, and gets back in without being asked again");
    carla.press("Log out").await?;
    carla.shows("You are logged out of Wiki").await?;
    carla.check_page("sso-logged-out").await?;
    carla.press("Back to Wiki").await?;
    carla.shows("Goodbye").await?;
    carla.open(&page).await?;
    carla.shows(WELCOME).await?;

    story.step("The founder signs in with his browser's own key, and withdraws his consent");
    withdraw(&board, &page, &home).await?;

    story.step("The wiki insists that he signs in again, which he does with his key file");
    let key_file = std::path::absolute(federation.dir().join("keys/operator.key"))?;
    let callback = Wiki::url(port, "callback");
    let request = format!(
        "{home}sso/alpha/authorize?client_id={}&redirect_uri={callback}&response_type=code\
         &scope=openid&prompt=login&code_challenge_method=S256&code_challenge={}",
        client.id,
        "A".repeat(43)
    );
    board.open(&request).await?;
    board.shows("Wiki asks you to sign in again").await?;
    board.check_page("sso-again").await?;
    let file = [("Key file", &*key_file.to_string_lossy())];
    (board.dialog("Use a key file", &file, "Use this file")).await?;
    board.shows("will learn this about you").await?;

    story.step("Carla is banned, and the wiki logs her out at once");
    federation.cli().line("members end carla --ban").await?;
    carla
        .open_until(&page, "Sign in to continue to Wiki")
        .await?;
    carla.check_page("sso-sign-in").await?;
    carla.close().await?;

    story.step("The board makes a read-only key for a script, and looks at the other connections");
    let members = read_with_key(&board, &home).await?;
    other_pages(&board, &home).await?;
    board.close().await?;
    Ok(
        json!({"wiki_has_learnt": claims, "banned_member_logged_out": true, "members_read_by_script": members}),
    )
}

async fn found_club(federation: &mut Federation) -> Result<()> {
    federation.start().await?;
    federation
        .vault("put mail/password", mailbox::PASSWORD)
        .await?;
    let cli = federation.cli();
    for line in [
        "decisions propose-site alpha --operator operator",
        "sites set alpha --name Fablab",
        "club set alpha --zone UTC --currency EUR --custodians alpha --quiet 0-0",
        "club plan alpha full --name Full --price 0",
    ] {
        cli.line(line).await?;
    }
    let enrol =
        "members enrol alpha carla --plan full --email carla@example.org --groups wood --name";
    let enrol = Vec::from_iter(enrol.split(' ').chain(["Carla Weiss"]));
    until(LIMIT, "the data custodian", async || {
        cli.json(&enrol).await.map(|_| Some(()))
    })
    .await
}

async fn add_wiki(board: &Browser<'_>, port: u16) -> Result<Client> {
    board.press("Settings").await?;
    board.press("Single sign-on").await?;
    let [callback, back_channel, bye] =
        ["callback", "callback?logout=backchannel", "bye"].map(|path| Wiki::url(port, path));
    let fields = [
        ("Name", "Wiki"),
        ("Redirect address", &callback),
        ("Back-channel logout address", &back_channel),
        ("Address after logging out", &bye),
    ];
    board
        .dialog("Add an application", &fields, "Add an application")
        .await?;
    board.shows("shown only once").await?;
    let client = Client {
        discovery_url: board.value("#discovery").await?,
        id: board.value("#client-id").await?,
        secret: board.value("#client-secret").await?,
        scopes: board.value("#scopes").await?,
    };
    board.check_page("sso-application").await?;
    Ok(client)
}

/// Returns what the wiki has learnt.
async fn first_visit(
    carla: &Browser<'_>,
    page: &str,
    home: &str,
    mailbox: &mut Mailbox,
) -> Result<String> {
    carla.open(page).await?;
    carla.shows("Sign in to continue to Wiki").await?;
    carla
        .enter(&[("Email address", "carla@example.org")])
        .await?;
    carla.press("Email me a link").await?;
    let email = mailbox.next("your link to sign in").await?;
    carla.shows("Check your email").await?;
    carla
        .open(
            email
                .lines()
                .find(|it| it.starts_with(home))
                .context("no link")?,
        )
        .await?;
    carla.press("Sign in").await?;
    carla.shows("will learn this about you").await?;
    carla.check_page("sso-consent").await?;
    carla.press("Allow").await?;
    carla.shows(WELCOME).await?;
    let claims = carla.read("#claims").await?;
    ensure!(
        claims == "carla@example.org member,wood",
        "the wiki has learnt {claims:?}"
    );
    Ok(claims)
}

async fn withdraw(board: &Browser<'_>, page: &str, home: &str) -> Result<()> {
    board.open(page).await?;
    board.press("Continue without an email address").await?;
    board.shows("Welcome to the wiki").await?;
    board.open(&format!("{home}me/account")).await?;
    board.shows("It learns your").await?;
    board.check_page("sso-account").await?;
    board.dialog("Withdraw", &[], "Withdraw").await?;
    board.shows("Your consent is withdrawn").await?;
    board.open_until(page, "will learn this about you").await
}

/// Returns how many memberships the script has read.
async fn read_with_key(board: &Browser<'_>, home: &str) -> Result<usize> {
    board.open(&format!("{home}desk/api-keys")).await?;
    let fields = [("Short name", "script"), ("Memberships", "")];
    board
        .dialog("Create an API key", &fields, "Create an API key")
        .await?;
    let bearer = format!("Bearer {}", board.value("#token").await?);
    let url = board.value("#api-address").await? + "/clubs/alpha/memberships";
    board.check_page("sso-api-key").await?;
    let list = web::ask("GET", &url, &[("authorization", &bearer)], "")?.body;
    Ok(list["views"]
        .as_array()
        .context("no list of members")?
        .len())
}

/// Their forms are tested in process, so this checks only how they look.
async fn other_pages(board: &Browser<'_>, home: &str) -> Result<()> {
    board.open(&format!("{home}desk/space")).await?;
    board
        .enter(&[("Latitude", "52.52"), ("Longitude", "13.405")])
        .await?;
    board.press("Publish").await?;
    board.shows("SpaceAPI address").await?;
    board.check_page("sso-status").await?;
    board.open(&format!("{home}desk/calendars")).await?;
    board.press("Switch on calendar feeds").await?;
    board.press("Subscribe in your calendar app").await?;
    board.press("Create an address").await?;
    board.shows("shown only once").await?;
    board.check_page("sso-calendars").await?;
    board.open(&format!("{home}desk/chats")).await?;
    board.press("Add Matrix").await?;
    board.check_page("sso-chats").await
}
