//! A club without bitcoin runs a fridge. A member scans, taps, pays from her balance in euros and
//! undoes it. Failure case: the internet is down for an hour, and the power fails meanwhile.

use anyhow::{Context, Result, ensure};
use dctrl_proto::v1::AccountList;
use serde_json::{Value, json};

use super::browser::{Browser, KIOSK, LAPTOP, PHONE};
use super::door::front::READER;
use super::fittings::{LIMIT, Wire, prints, run};
use super::{Stage, admin::sign_in, outpost::Outpost};
use crate::{federation::Federation, wait::until};

const FOB: &str = "0012345678";
const STRANGERS_FOB: &str = "0007654321";
const MATE: &str = "4029764001807";
const COOKIES: &str = "4006381333931";

struct Fridge<'b> {
    outpost: Outpost,
    reader: Wire,
    scanner: Wire,
    screen: Browser<'b>,
}

pub(super) async fn go(stage: Stage<'_>) -> Result<Value> {
    let Stage {
        federation,
        studio,
        story,
    } = stage;
    let home = &federation.pages_url(0);
    story.step("The operator switches balances on, and Alice hands over €20");
    run(
        federation,
        &[
            "decisions propose-site alpha --operator operator",
            "sites grant alpha alice --role member",
        ],
    )
    .await?;
    let board = sign_in(federation, studio, LAPTOP, "operator").await?;
    open_accounts(federation, &board, home).await?;
    let mut fridge = Fridge::fit(federation, studio.browser(KIOSK).await?).await?;

    story.step("She scans a bottle twice, taps the cookies, pays with her fob, and undoes it");
    fridge.buy_and_undo(federation).await?;
    story.step("An unknown barcode becomes a to-do, and the operator says which product it is");
    fridge.teach(&board, home).await?;
    story.step("She pays with her phone, and brings the empty bottle back");
    let phone = studio.browser(PHONE).await?;
    phone
        .open(&federation.sign_in_link(0, "alice").await?)
        .await?;
    phone.press("Sign in").await?;
    phone.shows("My balance").await?;
    fridge.pay_by_phone(&phone).await?;
    booked(federation, 1_850).await?;

    story.step("The internet is down for an hour: the fridge sells within its allowance");
    let refusals = fridge.sell_offline().await?;
    booked(federation, 1_850).await?;
    story.step("The internet is back: each sale is booked once, even after another restart");
    fridge.outpost.network(true);
    booked(federation, 1_520).await?;
    fridge.power_cut(0).await?;
    fridge.take(&[MATE], "€1.65").await?;
    fridge.pay("balance is now").await?;
    let statement = booked(federation, 1_355).await?;
    let offline = statement
        .entries
        .iter()
        .filter(|it| it.sold_offline_ms > 0)
        .count();
    ensure!(offline == 2, "{offline} offline sales were booked, of 2");
    let slots = federation.client()?.machine("fridge").await?.slots;
    ensure!(slots[0].stock == 16, "4 of 20 bottles were sold: {slots:?}");

    for (browser, path, name) in [
        (&phone, "me", "fridge-me"),
        (&phone, "me/balance/alpha", "fridge-my-statement"),
        (&board, "desk/balances", "fridge-balances"),
        (&board, "desk/balances/alice", "fridge-statement"),
        (&board, "desk/reports", "fridge-report"),
        (&board, "desk/wallet", "fridge-add-wallet"),
    ] {
        browser.open(&format!("{home}{path}")).await?;
        browser.check_page(name).await?;
    }
    story.step("All nodes are away, and the vending machine sells to her fob, too");
    vend_offline(federation, &fridge.screen).await?;
    for browser in [fridge.screen, board, phone] {
        browser.close().await?;
    }
    Ok(json!({"balance_cents": 1_205, "offline_sales": offline + 1, "refused_offline": refusals}))
}

async fn open_accounts(federation: &Federation, board: &Browser<'_>, home: &str) -> Result<()> {
    board.open(&format!("{home}desk/settings")).await?;
    board.press("Balances").await?;
    board
        .dialog("Switch on balances", &[("Currency", "eur")], "Switch on")
        .await?;
    board.press("Limits").await?;
    board
        .enter(&[("Offline allowance", "4,00"), ("Low balance", "3")])
        .await?;
    board.check_page("fridge-limits").await?;
    board.press("Save").await?;
    prints(
        federation,
        "balances list alpha --json",
        "\"offline_allowance\":400",
    )
    .await?;
    board.press("Alice").await?;
    board.press("Pay in or out").await?;
    board.enter(&[("Amount", "20")]).await?;
    board.press("Pay in or out").await?;
    board.shows("€20.00").await
}

async fn vend_offline(federation: &mut Federation, screen: &Browser<'_>) -> Result<()> {
    let reader = Wire::lay(&federation.agent_dir().join("reader"))?;
    super::fittings::refit(federation, "fob_key = '../fob.key'", READER).await?;
    prints(federation, "machines list", "m1: reader-1 works").await?;
    let nodes = Vec::from_iter(0..federation.len());
    federation.kill_nodes(&nodes);
    screen
        .open_until(&federation.screen_url(), "There is no connection")
        .await?;
    screen.touch(&super::kiosk::slot()).await?;
    screen.read("#total").await?;
    reader.tap(FOB).await?;
    screen.shows("when the connection is back").await?;
    screen.check_page("fridge-machine-offline").await?;
    nodes
        .into_iter()
        .try_for_each(|node| federation.start_node(node))?;
    booked(federation, 1_205).await?;
    let pulses = federation.trace().pulses()?.len();
    ensure!(pulses == 1, "{pulses} pulses for one can");
    Ok(())
}

/// Waits until Alice has this balance, and returns her statement.
async fn booked(federation: &Federation, cents: i64) -> Result<AccountList> {
    until(LIMIT, format!("a balance of {cents} cents"), async || {
        let list: AccountList = serde_json::from_value(
            federation
                .cli()
                .line("balances statement alpha alice")
                .await?,
        )?;
        let balance = list.accounts.first().context("no account")?.balance;
        ensure!(balance == cents, "it is {balance}");
        Ok(Some(list))
    })
    .await
}

impl<'b> Fridge<'b> {
    async fn fit(federation: &Federation, screen: Browser<'b>) -> Result<Self> {
        let settings = format!(
            "screen_pages = '{}'\n[actuator]\nkind = 'none'\n{READER}\
             [[reader]]\nkind = 'serial'\ndevice = 'scanner'\nformat = 'barcode'\n[door]\n",
            federation.pages_url(0)
        );
        let mut outpost = Outpost::fit(federation, "fridge", &settings).await?;
        run(
            federation,
            &[
                "key new fob.key",
                &format!("fobs add alice {FOB} --site alpha --fob-key fob.key"),
                &format!("products packaging club-mate --barcode {MATE} --deposit EUR:0.15"),
                "slots set --machine fridge --slot 1 --product club-mate --capacity 40",
                "slots set --machine fridge --slot 2 --product cookies --capacity 40",
                "slots restock --machine fridge --slot 1 --added 20",
            ],
        )
        .await?;
        let (reader, scanner) = (
            Wire::lay(&outpost.dir.join("reader"))?,
            Wire::lay(&outpost.dir.join("scanner"))?,
        );
        outpost.start()?;
        prints(federation, "machines list", "fridge: reader-2 works").await?;
        screen.open_until(&outpost.screen_url, "Club-Mate").await?;
        screen.check_page("fridge-empty-basket").await?;
        Ok(Self {
            outpost,
            reader,
            scanner,
            screen,
        })
    }

    async fn take(&self, barcodes: &[&str], total: &str) -> Result<()> {
        for barcode in barcodes {
            self.scanner.tap(barcode).await?;
        }
        until(LIMIT, format!("a total of {total}"), async || {
            Ok((self.screen.read("#total").await? == total).then_some(()))
        })
        .await
    }

    async fn pay(&self, receipt: &str) -> Result<()> {
        self.reader.tap(FOB).await?;
        self.screen.shows(receipt).await
    }

    async fn buy_and_undo(&self, federation: &Federation) -> Result<()> {
        self.take(&[MATE, MATE], "€3.30").await?;
        self.screen.touch("#slot-2").await?;
        self.take(&[], "€4.10").await?;
        self.screen.check_page("fridge-basket").await?;
        self.pay("Your balance is now €15.90.").await?;
        self.screen.check_page("fridge-paid").await?;
        booked(federation, 1_590).await?;
        self.screen.touch("#undo").await?;
        self.screen.shows("The purchase is undone").await?;
        booked(federation, 2_000).await.map(drop)
    }

    async fn teach(&self, board: &Browser<'_>, home: &str) -> Result<()> {
        self.scanner.tap(COOKIES).await?;
        self.screen.shows("This barcode is not known yet").await?;
        board
            .open_until(&format!("{home}desk"), "unknown barcode")
            .await?;
        board.check_page("fridge-to-do").await?;
        board.open(&format!("{home}desk/machines/fridge")).await?;
        board.check_page("fridge-machine").await?;
        board.press("Choose the product").await?;
        board.enter(&[("Product", "Cookies")]).await?;
        board.press("Save").await?;
        board.shows("now knows this barcode").await?;
        self.take(&[COOKIES], "€0.80").await?;
        self.screen.touch("#less-0").await?;
        self.screen.shows("Scan a barcode").await
    }

    async fn pay_by_phone(&self, phone: &Browser<'_>) -> Result<()> {
        self.take(&[MATE], "€1.65").await?;
        phone.open(&self.screen.scan().await?).await?;
        phone.check_page("fridge-phone").await?;
        phone.press("Pay €1.65").await?;
        self.screen.shows("Your balance is now €18.35.").await?;
        super::kiosk::go_back(&self.screen).await?;
        self.screen.touch("#empties").await?;
        self.screen.shows("each empty bottle").await?;
        self.scanner.tap(MATE).await?;
        self.screen.read("#total").await?;
        self.pay("€0.15 back").await
    }

    async fn power_cut(&mut self, hours: u64) -> Result<()> {
        self.outpost.power_cut(Some(hours))?;
        self.screen
            .open_until(&self.outpost.screen_url, "Club-Mate")
            .await
    }

    /// Sells two bottles. Returns what it says to a stranger, and about a third bottle.
    async fn sell_offline(&mut self) -> Result<Vec<String>> {
        self.outpost.network(false);
        self.take(&[MATE], "€1.65").await?;
        self.pay("when the connection is back").await?;
        self.power_cut(1).await?;
        self.screen.read("#offline").await?;
        self.take(&[MATE], "€1.65").await?;
        self.pay("when the connection is back").await?;
        let mut refusals = Vec::new();
        for (fob, total) in [(FOB, "€1.65"), (STRANGERS_FOB, "€3.30")] {
            self.take(&[MATE], total).await?;
            self.reader.tap(fob).await?;
            refusals.push(self.screen.read("#note").await?);
        }
        self.screen.check_page("fridge-offline").await?;
        Ok(refusals)
    }
}
