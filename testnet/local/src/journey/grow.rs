//! One club grows into a federation of four, of which one server can only dial out, and takes up bitcoin.
//! What goes wrong: a newcomer never arrives, and the founder's server dies while there are two.

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::{
    browser::{Browser, LAPTOP},
    fittings::LIMIT,
    own_server::{Door, Testbed, add_member, add_plan, wait_for_restart},
};
use crate::{chain::Simulated, server::Server, story::Story, wait::until};

pub(super) async fn go(testbed: &Testbed<'_>, story: &mut Story) -> Result<Value> {
    let chain = Simulated::start(testbed.programs, testbed.dir, testbed.ports.base()).await?;
    let chain_url = format!("http://{}", chain.address());
    let [mut first, mut second, absent, mut third, mut fourth] =
        [("ada", 0), ("ben", 1), ("max", 2), ("cleo", 3), ("dan", 4)]
            .map(|(name, number)| testbed.server(name, number));

    story.step("Ada's club runs alone, with a member and a door");
    first.set_up("Werkstatt", "Ada", &[]).await?;
    first.start().await?;
    let ada = testbed.sign_in(&first).await?;
    add_plan(&ada, "Full").await?;
    add_member(&ada, "Carla Weiß").await?;
    let door = Door::pair(testbed, &ada, "Front door", &first.url("")).await?;

    story.step("She accepts a newcomer who never arrives, and nothing stops");
    never_arrives(&absent, &ada).await?;

    story.step("Ben joins by an invitation in the wizard, as a standby, and becomes an operator");
    let ben = join_in_browser(testbed, &mut second, &ada).await?;

    share_secrets(&first, &second, &ada).await?;

    story.step("Ada's server dies. Ben's takes over, and the door obeys it");
    take_over(&mut first, &second, &ben).await?;
    door.reports_to(&visit(testbed, &second, &first).await?)
        .await?;

    story.step("Her server comes back, is shut out, and joins again");
    come_back(&mut first, &ada, &ben).await?;

    story.step(
        "With a second standby there is still one voter. With a third, behind a router, four vote",
    );
    for (server, name, address) in [
        (&mut third, "Cleo", "127.0.0.1"),
        (&mut fourth, "Dan", "127.0.0.99"),
    ] {
        [("CHAIN__BACKEND", "simulated"), ("CHAIN__URL", &chain_url)]
            .into_iter()
            .for_each(|(key, value)| server.set(&format!("DCTRL_NODE__{key}"), value));
        ben.shows("Once there are four servers").await?;
        server
            .set_up(
                &format!("{name} Space"),
                name,
                &["--join", &invitation(&ben).await?, "--address", address],
            )
            .await?;
        server.start().await?;
        accept(&ben, name).await?;
    }
    ben.reload_until("Of the 4 servers that vote, 3 have to work.")
        .await?;
    ben.dialog("Make Cleo an operator", &[], "Propose").await?;
    approve(&ada).await?;
    ada.check_page("grow-four").await?;

    story.step("They switch bitcoin on, and later replace a copayer");
    let addresses = bitcoin(testbed, [&ada, &ben], &first, &chain_url).await?;

    story.step("Another server dies, so every block now needs the one behind the router");
    third.kill();
    add_plan(&ada, "Family").await?;
    ada.open_until(&first.url("/desk"), "One more failure would stop")
        .await?;
    ada.check_page("grow-incident").await?;
    door.reports_to(&ada).await?;
    let status = fourth.prints("status", "node dan-space (").await?;
    ensure!(
        !status.contains("65535") && !status.contains("standby"),
        "{status}"
    );
    ada.close().await?;
    ben.close().await?;
    Ok(json!({"voters": 4, "first_addresses": addresses}))
}

async fn never_arrives(absent: &Server, ada: &Browser<'_>) -> Result<()> {
    absent
        .set_up("Nowhere", "Max", &["--join", &invitation(ada).await?])
        .await?;
    accept(ada, "Max").await?;
    add_plan(ada, "Student").await?;
    ada.press("Decisions").await?;
    ada.dialog("Remove nowhere", &[], "Remove nowhere").await?;
    ada.shows("Your server has approved it.").await?;

    Ok(())
}

async fn invitation(operator: &Browser<'_>) -> Result<String> {
    operator.press("Decisions").await?;
    operator.press("Invite a server").await?;
    operator.read("#invitation").await
}

async fn accept(operator: &Browser<'_>, name: &str) -> Result<()> {
    operator.press("Decisions").await?;
    operator.shows("Invite a server").await?;
    operator
        .reload_until(&format!("{name} asks to add"))
        .await?;
    operator.dialog("Accept", &[], "Accept").await?;
    operator.shows("Your server has approved it.").await
}

async fn approve(operator: &Browser<'_>) -> Result<()> {
    operator.press("Decisions").await?;
    operator.shows("Servers").await?;
    operator.reload_until("Approved by").await?;
    operator.dialog("Approve", &[], "Approve").await?;
    operator.shows("No decision is open.").await
}

async fn join_in_browser<'p>(
    testbed: &Testbed<'p>,
    server: &mut Server,
    ada: &Browser<'_>,
) -> Result<Browser<'p>> {
    let (link, ben) = (
        invitation(ada).await?,
        testbed.studio.browser(LAPTOP).await?,
    );
    ada.check_page("grow-invitation").await?;
    server.start().await?;
    ben.open(&server.link().await?).await?;
    ben.press("I have an invitation").await?;
    ben.enter(&[
        ("Invitation link", &link),
        ("Name of your club", "Bastelbude"),
        ("Your name", "Ben"),
    ])
    .await?;
    ben.press("Set up").await?;
    let code = ben.read("#join-code").await?;
    ben.check_page("grow-joining").await?;
    let sign_in = ben.link("a.act").await?;
    ben.open_until(&sign_in, "waits for an operator").await?;

    ada.press("Decisions").await?;
    ada.shows(&code).await?;
    ada.check_page("grow-request").await?;
    accept(ada, "Ben").await?;
    ada.reload_until("Make Ben an operator").await?;
    ada.dialog("Make Ben an operator", &[], "Propose").await?;
    ada.shows("add a second data custodian").await?;
    ada.press("Settings").await?;
    ada.enter(&[("bastelbude", "")]).await?;
    ada.press_near("Quiet hours begin", "Save").await?;
    ada.shows("They have been asked").await?;
    ben.press("Sign in").await?;
    ben.shows("Needs you").await?;
    ben.press("Settings").await?;
    ben.press("Clubs on this server").await?;
    ben.check_page("grow-custody").await?;
    ben.press("Accept").await?;
    ben.shows("End custody").await?;
    ben.press("Overview").await?;
    Ok(ben)
}

async fn share_secrets(first: &Server, second: &Server, ada: &Browser<'_>) -> Result<()> {
    first
        .run(&["vault", "put", "mail/password"], "Ada's secret")
        .await?
        .ok()?;
    ada.press("This server").await?;
    ada.enter(&[("Share them with", "")]).await?;
    ada.press_near("Share them with", "Save").await?;
    wait_for_restart(ada).await?;
    has_secret(second, "shared/").await
}

async fn has_secret(server: &Server, path: &str) -> Result<()> {
    until(LIMIT, format!("{path} in the vault"), async || {
        Ok(server
            .run(&["vault", "list"], "")
            .await?
            .out
            .contains(path)
            .then_some(()))
    })
    .await
}

async fn take_over(first: &mut Server, second: &Server, ben: &Browser<'_>) -> Result<()> {
    let refused = second.run(&["take-over", "--yes"], "").await?;
    ensure!(
        refused.code != 0,
        "a standby has taken over from a voter that works: {}",
        refused.out
    );
    first.kill();
    ben.open_until(&second.url("/desk"), "it is the only node that votes")
        .await?;
    ben.press("This server").await?;
    ben.press("Take over").await?;
    ben.shows("Shut out until invited again: werkstatt.")
        .await?;
    ben.check_page("grow-take-over").await?;
    ben.press("Take over").await?;
    has_secret(second, "mail/password").await?;
    wait_for_restart(ben).await?;
    ben.open_until(&second.url("/desk"), "bastelbude went on alone")
        .await?;
    // He has had no role in her club.
    second
        .prints("members export werkstatt", "Carla Weiß")
        .await
        .map(drop)
}

/// Ada signs in at Ben's server with her own key, and finds her club whole.
async fn visit<'p>(testbed: &Testbed<'p>, host: &Server, own: &Server) -> Result<Browser<'p>> {
    let key = own.home().join("operator.key");
    let printed = host
        .run(&["sign-in", "--key", key.to_str().context("a path")?], "")
        .await?
        .ok()?;
    let browser = testbed.studio.browser(LAPTOP).await?;
    browser
        .open(printed.split_whitespace().last().context("no link")?)
        .await?;
    browser.press("Sign in").await?;
    browser.press("This server").await?;
    browser
        .shows("Only the person who runs this server")
        .await?;
    browser.press("Members").await?;
    browser.shows("Carla Weiß").await?;
    Ok(browser)
}

async fn come_back(first: &mut Server, ada: &Browser<'_>, ben: &Browser<'_>) -> Result<()> {
    first.start().await?;
    ada.open_until(&first.url("/desk/server"), "Another server took over")
        .await?;
    ada.check_page("grow-shut-out").await?;
    let refused = first
        .prints(
            "products set mate --name Mate --price 1EUR",
            "node.shut_out",
        )
        .await;
    refused.context("a server that is shut out takes no action")?;
    ada.dialog(
        "Join again",
        &[("Invitation link", &invitation(ben).await?)],
        "Join again",
    )
    .await?;
    ada.shows("Tell the code").await?;
    accept(ben, "Ada").await?;
    first.prints("status", "this node is a standby").await?;
    ada.open_until(&first.url("/desk"), "Needs you").await?;
    // Its custody has ended with the takeover, so the club names it again.
    ada.press("Settings").await?;
    ada.enter(&[("werkstatt", "")]).await?;
    ada.press_near("Quiet hours begin", "Save").await?;
    ada.shows("Saved the settings").await
}

/// Returns the first address of each wallet.
async fn bitcoin(
    testbed: &Testbed<'_>,
    [ada, ben]: [&Browser<'_>; 2],
    first: &Server,
    chain_url: &str,
) -> Result<Vec<String>> {
    for operator in [ada, ben] {
        operator.press("Decisions").await?;
        operator.press("Add a shared wallet").await?;
        operator.press("Set up this server's backend").await?;
        let backend = [
            ("Where this server looks", "A simulated network"),
            ("Its address", chain_url),
            ("Currency", "EUR"),
            ("Fixed price", "60000"),
        ];
        operator.enter(&backend).await?;
        operator.press("Test the connection and save").await?;
        wait_for_restart(operator).await?;
    }
    let mut keys = Vec::new();
    for name in ["ada", "ben", "cleo"] {
        let file = testbed.dir.join(format!("{name}-wallet.json"));
        keys.push(
            first
                .cli()
                .run(&[
                    "wallet",
                    "seed",
                    "--network",
                    "regtest",
                    file.to_str().context("a path")?,
                ])
                .await?
                .ok()?,
        );
    }
    let first_wallet = [
        ("Network", "Regtest"),
        ("Copayer 1", "Ada"),
        ("Public key of copayer 1", &keys[0]),
        ("Copayer 2", "Ben"),
        ("Public key of copayer 2", &keys[1]),
    ];
    let mut addresses = Vec::new();
    for fields in [
        &first_wallet[..],
        &[("Copayer 2", "Cleo"), ("Public key of copayer 2", &keys[2])],
    ] {
        ada.open(&first.url("/desk/wallet")).await?;
        ada.enter(fields).await?;
        ada.press("Show the first address").await?;
        let address = ada.read("#first-address").await?;
        ada.enter(&[("Every copayer sees", "")]).await?;
        ada.press("Propose this wallet").await?;
        ada.read("[role=status]").await?;
        approve(ben).await?;
        ada.open_until(&first.url("/desk/wallet"), &address).await?;
        addresses.push(address);
    }
    first.prints("status", "chain tip 0").await?;
    Ok(addresses)
}
