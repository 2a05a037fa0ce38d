//! A second-hand vending machine behind a simulated Qibixx adapter. People choose on the machine,
//! or on the screen, and pay by phone or fob. Failure cases: a change of mind, coins, and a missing
//! adapter.

use std::{fs, os::unix::fs::symlink};

use anyhow::{Context, Result, ensure};
use dctrl_driver::testing::{QibixxMachine, build_example};
use serde_json::{Value, json};

use super::{
    Stage,
    browser::{Browser, KIOSK},
    door::front::READER,
    fittings::{LIMIT, Wire, prints, run},
    kiosk::{go_back, pay_code, slot},
};
use crate::{
    federation::{Federation, MACHINE, SLOT_SATS},
    wait::until,
};

/// The machine's numbers for the slots A1 and A2.
const MATE: u16 = 7;
const KIT: u16 = 8;
const FOB: &str = "0012345678";

pub(super) async fn go(stage: Stage<'_>) -> Result<Value> {
    let Stage {
        federation,
        studio,
        story,
    } = stage;
    story.step("The agent starts without its adapter, and finds it once it is plugged in");
    let (machine, reader) = fit(federation).await?;
    let screen = studio.browser(KIOSK).await?;
    screen.open(&federation.screen_url()).await?;
    screen.read(&slot()).await?;

    story.step("Somebody presses a key and walks off. The next one chooses, and pays by phone");
    choose(&machine, &screen, KIT, "Soldering kit").await?;
    machine.time_out();
    choose(&machine, &screen, MATE, "Club-Mate").await?;
    pay_code(federation, &screen).await?;
    take(&machine, &screen, 1).await?;

    story.step("One choice is cancelled on the machine, one on the screen, and one is paid by fob");
    choose(&machine, &screen, MATE, "Club-Mate").await?;
    machine.cancel();
    screen.read(".mark.over").await?;
    choose(&machine, &screen, MATE, "Club-Mate").await?;
    go_back(&screen).await?;
    let cancelled = async || Ok((!machine.is_waiting()).then_some(()));
    until(LIMIT, "the machine to stop waiting", cancelled).await?;
    choose(&machine, &screen, MATE, "Club-Mate").await?;
    reader.tap(FOB).await?;
    take(&machine, &screen, 2).await?;

    story.step("Somebody pays on the screen first, and is told which key to press");
    screen.open(&federation.screen_url()).await?;
    go_back(&screen).await?;
    screen.touch(&slot()).await?;
    screen.read("svg.qr").await?;
    reader.tap(FOB).await?;
    screen.shows("Now press A1 on the machine").await?;
    screen.check_page("mdb-press-key").await?;
    ensure!(machine.press(MATE), "the keys do not work");
    take(&machine, &screen, 3).await?;

    story.step("The machine sells one for its own coins, and the stock follows");
    ensure!(
        machine.sell_for_cash(MATE),
        "the driver does not ask for cash sales"
    );
    let client = federation.client()?;
    until(LIMIT, "four cans to be counted as sold", async || {
        let slots = client.machine(MACHINE).await?.slots;
        Ok(slots
            .iter()
            .any(|it| it.slot == SLOT_SATS && it.sold == 4)
            .then_some(()))
    })
    .await?;
    ensure!(machine.faults().is_empty(), "{:?}", machine.faults());
    screen.close().await?;
    Ok(json!({"dispensed": machine.dispensed(), "denied": machine.denied(), "sold_for_coins": 1}))
}

/// Gives Alice a fob that pays, and the machine a reader and an adapter.
async fn fit(federation: &mut Federation) -> Result<(QibixxMachine, Wire)> {
    let dir = federation.agent_dir();
    let lines = [
        "decisions propose-site alpha --operator operator",
        "sites grant alpha alice --role member",
        "tab cash alice --sats 50000 --reason cash",
        "key new fob.key",
        &format!("fobs add alice {FOB} --site alpha --fob-key fob.key --label red"),
        "--key keys/alice.key fobs set red --day 50000",
    ];
    run(federation, &lines).await?;
    let (program, adapter) = (build_example(&dir)?, dir.join("adapter"));
    let before = fs::read_to_string(dir.join("agent.toml"))?;
    let (before, _) = before.split_once("[actuator]").context("no actuator")?;
    let settings = format!(
        "fob_key = '../fob.key'\n{before}[actuator]\nkind = 'driver'\ndriver = 'mdb'\n{READER}\
         [[driver]]\nname = 'mdb'\nprogram = {program:?}\narguments = ['qibixx', {adapter:?}, \
         '--slot', 'A1={MATE}', '--slot', 'A2={KIT}', '--pay-seconds', '250']\n"
    );
    fs::write(dir.join("agent.toml"), settings)?;
    let reader = Wire::lay(&dir.join("reader"))?;
    federation.start_agent(&[])?;
    prints(federation, "doctor", "/adapter: No such file").await?;
    let machine = QibixxMachine::start()?;
    symlink(machine.path(), adapter)?;
    federation.sells().await?;
    Ok((machine, reader))
}

async fn choose(
    machine: &QibixxMachine,
    screen: &Browser<'_>,
    item: u16,
    name: &str,
) -> Result<()> {
    ensure!(machine.press(item), "the keys do not work");
    until(LIMIT, format!("the price of {name}"), async || {
        let shown = screen.text().await?;
        ensure!(
            shown.contains(name) && shown.contains("Scan the code"),
            "{shown}"
        );
        Ok(Some(()))
    })
    .await
}

async fn take(machine: &QibixxMachine, screen: &Browser<'_>, count: u32) -> Result<()> {
    screen.read(".mark.take").await?;
    let dispensed = machine.dispensed();
    ensure!(
        dispensed == count,
        "{dispensed} cans came out for {count} payments"
    );
    Ok(())
}
