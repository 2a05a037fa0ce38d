//! A site's chores on two phones, of which one has no network for a while; the reward is on the
//! tab. Failure cases: a claim comes too late; a list that is shared no more is gone from the
//! phone.

mod around;

use std::net::Ipv4Addr;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use url::Url;

use super::Stage;
use super::browser::{Browser, KIOSK, PHONE};
use super::fittings::{let_in, run};
use crate::chaos::relay::{Link, Relays};
use crate::chaos::weather::{LinkState, Weather};
use crate::federation::Federation;
use crate::story::Story;

/// From Alice's phone to the node's pages.
const LINK: Link = (0, 0);

/// A browser, and where it finds the pages.
struct Phone<'a> {
    browser: Browser<'a>,
    home: String,
}

impl Phone<'_> {
    async fn open(&self, path: &str) -> Result<()> {
        self.browser.open(&format!("{}{path}", self.home)).await
    }

    async fn edit(&self, id: &str, fields: &[(&str, &str)]) -> Result<()> {
        self.browser
            .touch(&format!("#promise-{id} .edit summary"))
            .await?;
        for (name, text) in fields {
            self.browser
                .write(
                    &format!("#promise-{id} [name='after.{name}']"),
                    &format!("\u{e009}a\u{e000}{text}"),
                )
                .await?;
        }
        self.browser.touch(&format!("#promise-{id} .save")).await
    }
}

pub(super) async fn go(stage: Stage<'_>) -> Result<Value> {
    let Stage {
        federation,
        studio,
        story,
    } = stage;
    let lines = [
        "decisions propose-site alpha --operator operator",
        "sites grant alpha alice --role member",
        "key new keys/bob.key",
        "members set bob --public-key keys/bob.key --name Bob",
        "tab cash bob --sats 10000 --reason cash",
        "lists budget alpha 5000 --key keys/bob.key",
    ];
    run(federation, &lines).await?;
    let (home, mut relays) = (federation.pages_url(0), Relays::new(0, Ipv4Addr::LOCALHOST));
    let port = relays
        .open(
            LINK,
            (
                Ipv4Addr::LOCALHOST,
                Url::parse(&home)?.port().context("no port")?,
            )
                .into(),
        )
        .await?;
    let admin_browser = Phone {
        browser: studio.browser(KIOSK).await?,
        home: home.clone(),
    };
    let bob = Phone {
        browser: studio.browser(PHONE).await?,
        home,
    };
    let alice = Phone {
        browser: studio.browser(PHONE).await?,
        home: format!("http://127.0.0.1:{port}/"),
    };
    for (one, id) in [
        (&admin_browser, "operator"),
        (&bob, "bob"),
        (&alice, "alice"),
    ] {
        one.open("me").await?;
        let_in(federation, &one.browser, id).await?;
    }

    story.step("The operator makes the site's list; what is added shows on both phones by itself");
    let list = format!("me/lists/{}", make_list(federation, &admin_browser).await?);
    for one in [&admin_browser, &bob, &alice] {
        one.open(&list).await?;
        one.browser.shows("Nothing is open.").await?;
    }
    let ids = add_chores(federation, &admin_browser).await?;
    for one in [&bob, &alice] {
        one.browser.read(&format!("#promise-{}", ids[1])).await?;
    }
    alice.browser.check_page("chores-list").await?;
    let (conflict, late_claim) = apart(&alice, &bob, &relays, &list, &ids, story).await?;

    story.step("The operator confirms what Alice has done, and the reward is on her tab");
    confirm(&admin_browser, &alice, &ids[0]).await?;

    let found = around::go(federation, [&admin_browser, &bob, &alice], story).await?;
    for one in [admin_browser, bob, alice] {
        one.browser.close().await?;
    }
    Ok(json!({"reward_sats": 700, "conflict": conflict, "late_claim": late_claim, "found": found}))
}

async fn confirm(admin_browser: &Phone<'_>, alice: &Phone<'_>, id: &str) -> Result<()> {
    admin_browser
        .browser
        .read(&format!("#promise-{id} .refuse"))
        .await?;
    admin_browser.browser.check_page("chores-confirm").await?;
    admin_browser
        .browser
        .touch(&format!("#promise-{id} .confirm"))
        .await?;
    alice.browser.shows("The budget has 4\u{202f}300").await?;
    alice.open("me").await?;
    let tab = alice.browser.read("#balance").await?;
    ensure!(tab.starts_with("700"), "her tab has {tab}");
    Ok(())
}

async fn make_list(federation: &Federation, admin_browser: &Phone<'_>) -> Result<String> {
    admin_browser.open("me/lists").await?;
    admin_browser.browser.touch("#new summary").await?;
    admin_browser.browser.fill("name", "Chores").await?;
    admin_browser.browser.write("#new select", "alpha").await?;
    admin_browser.browser.touch("#new button").await?;
    admin_browser.browser.read(".rows a").await?;
    admin_browser.browser.check_page("chores-lists").await?;
    let lists = federation
        .cli()
        .line("lists list --key keys/alice.key")
        .await?;
    lists["lists"][0]["id"]
        .as_str()
        .map(str::to_owned)
        .context("Alice has no list")
}

/// The ids of one with a reward, and of one without.
async fn add_chores(federation: &Federation, admin_browser: &Phone<'_>) -> Result<[String; 2]> {
    admin_browser.browser.touch("#new-chore summary").await?;
    for (name, text) in [
        ("title", "Take the bottles back"),
        ("sats", "700"),
        ("tags", "Kitchen"),
    ] {
        admin_browser
            .browser
            .fill(&format!("fields.{name}"), text)
            .await?;
    }
    admin_browser
        .browser
        .write("#new-chore select", "every 2")
        .await?;
    admin_browser.browser.check_page("chores-new").await?;
    admin_browser.browser.touch("#new-chore button").await?;
    admin_browser
        .browser
        .shows("every 2 weeks · #kitchen")
        .await?;
    run(federation, &["tasks add chores Sweep --key keys/bob.key"]).await?;
    let all = federation.cli().line("lists show chores").await?;
    let id = |at: usize| {
        all["promises"][at]["id"]
            .as_str()
            .map(str::to_owned)
            .context("a chore is missing")
    };
    Ok([id(1)?, id(0)?])
}

async fn change_and_claim(bob: &Phone<'_>, sweep: &str) -> Result<()> {
    bob.edit(
        sweep,
        &[
            ("title", "Sweep the stairs"),
            ("notes", "The broom is in the cellar."),
        ],
    )
    .await?;
    bob.browser.shows("The broom is in the cellar.").await?;
    bob.browser
        .touch(&format!("#promise-{sweep} .claim"))
        .await?;
    bob.browser.shows("Claimed").await
}

/// Gives the conflict that is shown, and why Alice's claim was not taken.
async fn apart(
    alice: &Phone<'_>,
    bob: &Phone<'_>,
    relays: &Relays,
    list: &str,
    [bottles, sweep]: &[String; 2],
    story: &mut Story,
) -> Result<(String, String)> {
    story.step("Alice has no network. She opens the list anew, edits it, claims one chore and does the other");
    relays.set(LINK, Weather::closed(LinkState::Refused));
    alice.open(list).await?;
    alice.browser.shows("No network").await?;
    alice.edit(sweep, &[("title", "Sweep the yard")]).await?;
    alice.open(list).await?;
    alice
        .edit(
            sweep,
            &[("title", "Sweep the whole yard"), ("tags", "outside")],
        )
        .await?;
    alice
        .browser
        .touch(&format!("#promise-{sweep} .claim"))
        .await?;
    alice
        .browser
        .touch(&format!("#promise-{bottles} .done"))
        .await?;
    alice.browser.read("#later li:nth-child(4)").await?;
    alice.browser.check_page("chores-offline").await?;

    story.step("Meanwhile Bob changes the same chore, and claims it");
    change_and_claim(bob, sweep).await?;

    story.step(
        "Her network is back: both show the same, with the conflict, and she is told of her claim",
    );
    relays.clear();
    let mut shown = Vec::new();
    for one in [alice, bob] {
        one.browser.shows("To confirm").await?;
        shown.push(one.browser.read(".conflict p").await?);
        let text = one.browser.read(&format!("#promise-{sweep}")).await?;
        ensure!(
            ["#outside", "The broom", "Bob"]
                .iter()
                .all(|part| text.contains(part))
                && text.matches("Two changes").count() == 1,
            "{text}"
        );
    }
    ensure!(
        shown[0].eq_ignore_ascii_case(&shown[1])
            && shown[0].contains("“Sweep the stairs” now; Alice wanted “Sweep the whole yard”"),
        "{shown:?}"
    );
    let late = alice.browser.read("#later .fault").await?;
    ensure!(late.contains("bob has claimed it already"), "{late}");
    alice.browser.check_page("chores-conflict").await?;
    alice.browser.touch("#later button").await?;
    bob.browser.touch(".conflict button.take").await?;
    alice
        .browser
        .read(&format!(
            "#promise-{sweep} [name=_words][value='Change: Sweep the whole yard']"
        ))
        .await?;
    Ok((shown.remove(0), late))
}
