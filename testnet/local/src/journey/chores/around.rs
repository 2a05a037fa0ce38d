//! What else the same three do with each other: write, borrow, search.

use anyhow::{Context, Result, ensure};

use super::Phone;
use crate::federation::Federation;
use crate::journey::fittings::{prints, run};
use crate::story::Story;

/// Gives the kinds in which Alice finds a word.
pub(super) async fn go(
    federation: &Federation,
    [admin_browser, bob, alice]: [&Phone<'_>; 3],
    story: &mut Story,
) -> Result<String> {
    story.step("Bob writes to all and corrects it, while Alice reads");
    for one in [alice, bob] {
        one.open("me/messages").await?;
        one.browser.read("#post").await?;
    }
    bob.browser
        .fill("text", "The <i>broom</i> is broken.")
        .await?;
    bob.browser.touch("#post").await?;
    bob.browser.touch("#message-1 .edit summary").await?;
    bob.browser
        .write("#message-1 textarea", " I have glued it.")
        .await?;
    bob.browser.touch("#message-1 .save").await?;
    alice
        .browser
        .shows("The <i>broom</i> is broken. I have glued it.")
        .await?;
    alice.browser.check_page("chores-messages").await?;
    webhook(federation, admin_browser, story).await?;

    story.step("The site lends Bob a broom, and sends drinks to another site");
    run(
        federation,
        &[
            "equipment set broom-1 --site alpha --name Broom",
            "sites set roof --name Roof",
            "stock send m1 A1 6 roof",
        ],
    )
    .await?;
    admin_browser.open("me/things").await?;
    admin_browser
        .browser
        .touch("#asset-broom-1 .asset-lend summary")
        .await?;
    admin_browser.browser.fill("member_id", "bob").await?;
    // The names have come, now that the field is used.
    admin_browser
        .browser
        .read("#members option[value=bob]")
        .await?;
    admin_browser
        .browser
        .touch("#asset-broom-1 .asset-lend button")
        .await?;
    admin_browser.browser.shows("Lent to Bob").await?;
    admin_browser
        .browser
        .shows("6 × club-mate from alpha to roof")
        .await?;
    admin_browser.browser.check_page("chores-things").await?;

    story.step(
        "Alice finds the broom wherever she may look; in Bob's own list only while he shares it",
    );
    search(federation, alice).await
}

/// A node refuses a URL without TLS before it connects.
async fn webhook(
    federation: &Federation,
    admin_browser: &Phone<'_>,
    story: &mut Story,
) -> Result<()> {
    story.step("A webhook fails; the desk says why");
    run(
        federation,
        &[
            &format!(
                "webhooks set alpha chat --url {}hook --topic message. --sender alpha",
                admin_browser.home
            ),
            "messages post alpha Thanks",
        ],
    )
    .await?;
    prints(federation, "webhooks list alpha", "has failed").await?;
    admin_browser.open("desk/webhooks").await?;
    admin_browser.browser.shows("the URL has no TLS").await?;
    admin_browser.browser.check_page("chores-webhooks").await
}

async fn search(federation: &Federation, alice: &Phone<'_>) -> Result<String> {
    let made = federation
        .cli()
        .line("lists new Flat --share alice --key keys/bob.key")
        .await?;
    let flat = format!(
        "me/lists/{}",
        made["receipt"]["subject"].as_str().context("no list")?
    );
    run(federation, &["tasks add flat Brooms --key keys/bob.key"]).await?;
    alice.open(&flat).await?;
    alice.browser.shows("Brooms").await?;
    alice.open("me/search").await?;
    alice.browser.fill("q", "BRÖOM").await?;
    alice.browser.touch("#find").await?;
    alice.browser.shows("2 tasks").await?;
    alice.browser.check_page("chores-search").await?;
    run(
        federation,
        &["lists set flat --unshare alice --key keys/bob.key"],
    )
    .await?;
    alice.open("me/search?q=broom").await?;
    let found = alice.browser.read("#facets").await?.replace('\n', ", ");
    ensure!(
        found == "All, 1 message, 1 task, 1 item of equipment",
        "{found}"
    );
    alice.open(&flat).await?;
    alice.browser.shows("it is not shared with you").await?;
    ensure!(
        !alice.browser.stored().await?.contains("Brooms"),
        "her phone keeps the list"
    );
    Ok(found)
}
