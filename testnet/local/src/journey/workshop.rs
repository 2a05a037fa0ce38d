//! A club puts its laser cutter on a plug. Trainers record trainings and lock it, and members book,
//! use and pay for it, in English and German. So does a visitor from another club. What goes wrong:
//! the network, the broker and the agent each fail during a cut.

mod phone;

use std::{fs, path::PathBuf};

use anyhow::{Context, Result, ensure};
use dctrl_client::subscriber::sealed;
use dctrl_proto::calendar::Zone;
use dctrl_proto::v1::{BillShare, ToolSession};
use serde_json::{Value, json};

use super::{
    Stage,
    admin::{devices, sign_in},
    browser::{Browser, LAPTOP},
    fittings::{LIMIT, run},
};
use crate::{
    federation::Federation,
    process::Process,
    trace::now_ms,
    wait::until,
    workshop::{Broker, Device, found_club, records, sessions, start_agent, submit},
};
use phone::Phone;

const ALICE: u32 = 0x7410_3701;
const JOERG: u32 = 0x7410_3702;
const VERA: u32 = 0x7410_3703;
const MARA: u32 = 0x7410_3704;
const STRANGER: u32 = 0x7410_3705;

struct Shop {
    broker: Broker,
    laser: Device,
    fan: Device,
    reader: Device,
    agent: Option<Process>,
    settings: PathBuf,
}

pub(super) async fn go(stage: Stage<'_>) -> Result<Value> {
    let Stage {
        federation,
        studio,
        story,
    } = stage;
    story.step("The board switches the workshop on, adds the laser cutter, and pairs its plug");
    found_clubs(federation).await?;
    let board = sign_in(federation, studio, LAPTOP, "operator").await?;
    let settings = format!("{}desk/settings?site=alpha", federation.pages_url(0));
    board.open(&settings).await?;
    add_laser(&board).await?;
    let mut shop = pair(federation, &board).await?;
    board.press("Members and trainers").await?;
    board.press("Appoint a trainer").await?;
    board.write("details [name=member_id]", "Alice").await?;
    board.enter(&[("Trainer", ""), ("Maintainer", "")]).await?;
    board.press("Save").await?;
    board.shows("The roles of Alice").await?;

    story.step("Alice trains Jörg from her phone, and Mara with both fobs");
    let alice = Phone::of(federation, studio, "alice", "en-GB").await?;
    let joerg = Phone::of(federation, studio, "joerg", "de-DE").await?;
    ensure!(
        !shop.reader.accepts(JOERG).await?,
        "an untrained member has started the laser"
    );
    alice.trains("Jörg").await?;
    train_by_fob(federation, &shop).await?;

    story.step("Jörg books the laser across midnight, and Alice is told that this time is taken");
    let day = Zone::default().day(now_ms()).plus(2).to_string();
    joerg
        .books(&day, "23:00", "01:00", "You have booked")
        .await?;
    joerg.check_page("calendar").await?;
    alice
        .books(&day, "22:00", "23:30", "already booked")
        .await?;
    alice
        .books(&day, "18:00", "20:00", "You have booked")
        .await?;

    story.step(
        "During his cut the network, the broker and the agent fail, and Alice locks the laser",
    );
    cut(federation, &mut shop, &alice).await?;
    joerg.sees_cost("2,00").await?;

    story.step("Jörg becomes a trainer and maintainer, and unlocks it. Alice uses it by phone");
    let training_id = records(federation, "tool").await?[0]["training_ids"][0].take();
    let offices = json!({"training_id": training_id, "member_id": "joerg", "is_trainer": true, "is_maintainer": true});
    submit(federation, "operator", "training.appoint", offices).await?;
    joerg.unlocks("The lens is cracked <b>").await?;
    joerg.trains("Mara").await?;
    alice.uses(&shop.laser, 2).await?;
    alice.sees_cost("1.50").await?;

    story.step("Vera from the other club uses the laser with her own fob, and pays");
    visit(
        federation,
        &board,
        &Phone::of(federation, studio, "vera", "en-GB").await?,
        &shop,
    )
    .await?;
    joerg.locks("Die Absaugung pfeift.").await?;

    story.step("The day ends, and each member's sessions are charged together");
    end_day(federation, &mut shop).await?;
    alice.sees_charge("1.50").await?;

    story.step("The board reads the report");
    let result = conclude(federation, &board, &shop).await?;

    story.step("The agent's disk dies before midnight, and the day is charged all the same");
    lose_disk(federation, &mut shop).await.map(|()| result)
}

async fn income_becomes(federation: &Federation, expected: u64) -> Result<()> {
    until(LIMIT, "the day's sums", async || {
        let months = records(federation, "tool-month").await?;
        let income: u64 = months.iter().filter_map(|it| it["income"].as_u64()).sum();
        Ok((income == expected).then_some(()))
    })
    .await
}

/// The agent shows one more session of yesterday to its custodian, and has no bill for it.
async fn lose_disk(federation: &Federation, shop: &mut Shop) -> Result<()> {
    shop.agent = None;
    let last = sessions(federation, "shop-computer").await?.remove(0);
    let session = ToolSession {
        id: "last".to_owned(),
        cost: 25,
        share: Some(BillShare {
            site_id: last.site_id.clone(),
            day: Zone::default().day(now_ms()).plus(-2).to_string(),
            ..BillShare::default()
        }),
        ..last
    };
    let file = federation.machine_dir("shop").join("journal/door-log");
    let mut saved: Value = sealed::open(&fs::read(&file)?).context("nothing is saved")?;
    saved["sessions"] = json!([session]);
    fs::write(file, sealed::seal(&saved)?)?;
    shop.agent = Some(start_agent(federation, &shop.settings)?);
    until(LIMIT, "the last session", async || {
        let all = sessions(federation, "shop-computer").await?;
        Ok(all.iter().any(|it| it.id == "last").then_some(()))
    })
    .await?;
    shop.agent = None;
    submit(
        federation,
        "operator",
        "machine.reset",
        json!({"machine_id": "shop-computer"}),
    )
    .await?;
    income_becomes(federation, 500).await
}

/// Makes the agent's open day an earlier one.
async fn end_day(federation: &Federation, shop: &mut Shop) -> Result<()> {
    shop.agent = None;
    let file = federation.machine_dir("shop").join("journal/tool-sessions");
    let mut saved: Value = sealed::open(&fs::read(&file)?).context("nothing is saved")?;
    if let Some(open) = saved["bills"]["open"].as_object_mut() {
        open["day"] = Zone::default().day(now_ms()).plus(-1).to_string().into();
    }
    fs::write(file, sealed::seal(&saved)?)?;
    shop.agent = Some(start_agent(federation, &shop.settings)?);
    income_becomes(federation, 475).await
}

async fn conclude(federation: &Federation, board: &Browser<'_>, shop: &Shop) -> Result<Value> {
    board
        .open(&format!("{}desk/workshop", federation.pages_url(0)))
        .await?;
    board.check_page("workshop-admin").await?;
    board.press("Use and income").await?;
    board.shows("€4.75").await?;
    board.check_page("workshop-report").await?;
    board.press("Who used which tool").await?;
    board.shows("Visitor vera").await?;
    board.check_page("workshop-log").await?;
    shop.fan.becomes(false).await?;
    let (starts, cuts) = (shop.laser.switched_on().len(), shop.laser.cuts());
    ensure!(
        (starts, cuts) == (5, 0),
        "{starts} starts, of which {cuts} were cut off"
    );
    let sessions = sessions(federation, "shop-computer").await?;
    for it in sessions.iter().filter(|it| it.cost > 0) {
        ensure!(
            !federation.has_on_disk(0, it.id.as_bytes())?,
            "the ledger has {it:?}"
        );
    }
    let mut costs = Vec::from_iter(sessions.iter().map(|it| it.cost));
    costs.sort_unstable();
    ensure!(costs == [0, 125, 150, 200], "the sessions cost {costs:?}");
    Ok(
        json!({"starts": starts, "cut_while_working": cuts, "session_costs": costs, "languages": ["en", "de"]}),
    )
}

/// The clubs have different fob keys.
async fn found_clubs(federation: &Federation) -> Result<()> {
    for (site, name) in [("alpha", "Fablab"), ("beta", "Makerspace")] {
        found_club(federation, site, name).await?;
    }
    let key = fs::read_to_string(federation.dir().join("alpha.key"))?;
    federation
        .vault("put fob-keys/alpha", &key.replace('\n', ""))
        .await?;
    let people = [
        ("alice", "Alice", "alpha", ALICE),
        ("joerg", "Jörg", "alpha", JOERG),
        ("mara", "Mara", "alpha", MARA),
        ("vera", "Vera", "beta", VERA),
    ];
    for (id, name, site, fob) in people {
        let lines = [
            format!("key new keys/{id}.key"),
            format!("members set {id} --public-key keys/{id}.key --name {name} --home {site}"),
            format!("sites grant {site} {id} --role member"),
            format!("fobs add {id} {fob} --site {site} --fob-key {site}.key"),
        ];
        run(
            federation,
            &lines.each_ref().map(String::as_str)[if id == "alice" { 2 } else { 0 }..],
        )
        .await?;
        let cash = json!({"site_id": site, "member_id": id, "amount": 1_000});
        submit(federation, "operator", "account.deposit", cash).await?;
    }
    let operator = async |action, body| submit(federation, "operator", action, body).await;
    operator("workshop.set", json!({"site_id": "beta", "is_on": true})).await?;
    let id = operator(
        "training.set",
        json!({"site_id": "beta", "name": "Laser safety"}),
    )
    .await?;
    operator(
        "training.record",
        json!({"training_id": id, "member_id": "vera"}),
    )
    .await
    .map(drop)
}

async fn add_laser(board: &Browser<'_>) -> Result<()> {
    board.press("Workshop").await?;
    board.press("Switch the workshop on").await?;
    let fields = [
        ("Name", "Laser cutter"),
        ("Members can start it with their phone", ""),
        ("Price per session", "1"),
        // A few seconds of work draw only a watt-hour or two.
        ("Price per kWh", "250,00 €"),
    ];
    board.dialog("Add a tool", &fields, "Save").await?;
    board.press("Pair the workshop's computer").await
}

async fn pair(federation: &Federation, board: &Browser<'_>) -> Result<Shop> {
    let names = ["tasmota:laser", "shelly2:fan", "esphome:laser-reader"];
    let broker = Broker::start(federation, &names)?;
    let [laser, fan, reader] = names.map(|name| broker.device(name));
    let (dir, settings) = (
        federation.machine_dir("shop"),
        format!("workshop = true\nheartbeat_s = 3\n{}", broker.settings()),
    );
    let (agent, code) = devices::start(
        federation.programs(),
        &federation.pages_url(0),
        dir.clone(),
        &settings,
    )
    .await?;
    devices::pair(board, &code, "Shop computer").await?;
    let shop = Shop {
        broker,
        laser: laser?,
        fan: fan?,
        reader: reader?,
        agent: Some(agent),
        settings: dir.join("agent.toml"),
    };
    until(LIMIT, "the agent to find the devices", async || {
        let agents = records(federation, "tool-agent").await?;
        Ok(agents
            .iter()
            .any(|it| it["devices"][2].is_string())
            .then_some(()))
    })
    .await?;
    board.press("Laser cutter").await?;
    board.press("Choose a plug").await?;
    let fields = [
        ("Plug", "laser"),
        ("Fob reader", "laser-reader"),
        ("Plug of the extractor", "fan"),
        ("Seconds that", "3"),
    ];
    board.enter(&fields).await?;
    board.check_page("workshop-plug").await?;
    board.press("Save").await?;
    board
        .dialog("Test the plug", &[], "Switch it on briefly")
        .await?;
    // The page follows the test by itself, and keeps its confirmation.
    board.shows("Test passed").await?;
    board.shows("The test has begun").await?;
    board.check_page("workshop-tool-settings").await?;
    ensure!(
        shop.laser.settings() == (true, 0),
        "the plug has kept unsafe settings"
    );
    Ok(shop)
}

/// Holds a fob to the reader until the agent's list has it.
async fn starts(shop: &Shop, fob: u32) -> Result<()> {
    until(LIMIT, "a fob to start the laser", async || {
        tokio::time::sleep(std::time::Duration::from_millis(2_700)).await;
        Ok(shop.reader.accepts(fob).await?.then_some(()))
    })
    .await?;
    shop.laser.becomes(true).await
}

async fn train_by_fob(federation: &Federation, shop: &Shop) -> Result<()> {
    starts(shop, ALICE).await?;
    ensure!(!shop.reader.accepts(MARA).await? && shop.reader.accepts(ALICE).await?);
    until(LIMIT, "Mara's training", async || {
        let all = records(federation, "qualification").await?;
        Ok(all
            .iter()
            .any(|it| it["member_id"] == "mara" && it["by_id"] == "alice")
            .then_some(()))
    })
    .await?;
    shop.reader.tap(ALICE).await;
    shop.laser.becomes(false).await
}

async fn cut(federation: &mut Federation, shop: &mut Shop, alice: &Phone<'_>) -> Result<()> {
    federation.node(0).context("no node")?.freeze();
    starts(shop, JOERG).await?;
    shop.laser.draw(800, 0);
    shop.laser.is_polled().await?;
    ensure!(shop.fan.is_on(), "the extractor is off");
    ensure!(!shop.reader.accepts(STRANGER).await?);
    shop.broker.restart()?;
    shop.laser.draw(800, 2);
    shop.laser.is_polled().await?;
    federation.node(0).context("no node")?.thaw();
    alice.locks("The lens is cracked <b>").await?;
    works_for_ten_seconds(&shop.laser).await?;
    // Ending the session does not stop the job either.
    ensure!(shop.reader.accepts(JOERG).await?);
    shop.laser.is_polled().await?;
    shop.agent = None;
    shop.laser.draw(800, 2);
    shop.agent = Some(start_agent(federation, &shop.settings)?);
    shop.laser.is_polled().await?;
    ensure!(
        shop.laser.is_on() && shop.fan.is_on(),
        "the cut was interrupted"
    );
    shop.laser.draw(0, 0);
    shop.laser.becomes(false).await?;
    ensure!(
        !shop.reader.accepts(MARA).await?,
        "a locked tool has started"
    );
    Ok(())
}

/// A shorter session would be free.
async fn works_for_ten_seconds(laser: &Device) -> Result<()> {
    laser.draw(800, 0);
    let since = *laser.switched_on().last().context("it was never on")?;
    while since.elapsed().as_secs() < 13 {
        laser.is_polled().await?;
    }
    Ok(())
}

async fn visit(
    federation: &Federation,
    board: &Browser<'_>,
    vera: &Phone<'_>,
    shop: &Shop,
) -> Result<()> {
    board
        .open(&format!("{}desk/workshop", federation.pages_url(0)))
        .await?;
    board.press("Laser cutter").await?;
    board
        .dialog(
            "Accept another training",
            &[("Training", "Laser safety (Makerspace)")],
            "Save",
        )
        .await?;
    board.shows("trainings are saved").await?;
    vera.opens_laser().await?;
    vera.check_page("visit").await?;
    vera.press("Agree and use their tools").await?;
    vera.shows("That was my fob").await?;
    ensure!(
        !shop.reader.accepts(VERA).await?,
        "her fob was known before she had allowed it"
    );
    crate::operator::prints(federation, "doors log shop-computer", "unknown fob").await?;
    vera.press("That was my fob").await?;
    starts(shop, VERA).await?;
    works_for_ten_seconds(&shop.laser).await?;
    shop.laser.draw(0, 1);
    shop.laser.is_polled().await?;
    ensure!(shop.reader.accepts(VERA).await?);
    shop.laser.becomes(false).await?;
    vera.sees_cost("1.25").await
}
