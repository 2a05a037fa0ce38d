//! Somebody takes the pick list of a route, and counts and fills a machine, with a phone. Failure
//! case: there are fewer than expected, which is shrinkage and needs a reason.

mod coins;

use std::fs;

use anyhow::{Result, ensure};
use dctrl_driver::testing::CashBus;
use serde_json::{Value, json};

use super::fittings::{let_in, prints, register, run};
use crate::federation::MACHINE;
use crate::journey::browser::{Browser, KIOSK, PHONE};
use crate::journey::fittings::Wire;
use crate::journey::{Stage, fittings};

const SENSORS: &str = "[[sensor]]\nname = 'door'\nstops_sales = true\n\
    [[sensor]]\nname = 'fridge'\nfile = 'fridge'\ndecimals = 3\nunit = '°C'\nabove = 8\n";

pub(super) async fn go(stage: Stage<'_>) -> Result<Value> {
    let Stage {
        federation,
        studio,
        story,
    } = stage;
    let (home, dir) = (&federation.pages_url(0), federation.agent_dir());
    story.step("The machine gets sensors, and the example driver with a simulated MDB bus");
    run(
        federation,
        &[
            "decisions propose-site alpha --operator operator",
            "sites grant alpha alice --role restocker",
        ],
    )
    .await?;
    register(federation, "m2").await?;
    run(
        federation,
        &["slots set --machine m2 --slot B1 --product cookies --capacity 7"],
    )
    .await?;
    let (bus, sensors) = (CashBus::start()?, Wire::lay(&dir.join("sensors"))?);
    fs::write(dir.join("fridge"), "4125\n")?;
    fittings::refit(
        federation,
        "sensor_lines = 'sensors'",
        &(coins::settings(&dir, &bus)? + SENSORS),
    )
    .await?;
    let screen = studio.browser(KIOSK).await?;
    coins::go(federation, &bus, &screen, story).await?;

    story.step("Alice makes a route on her phone, and takes its pick list");
    let phone = studio.browser(PHONE).await?;
    phone.open(&format!("{home}me")).await?;
    let_in(federation, &phone, "alice").await?;
    let picked = pick(&phone, home).await?;

    story.step("She opens the machine, which then sells nothing, and gets warm");
    sensors.say("door 1")?;
    fs::write(dir.join("fridge"), "11500\n")?;
    screen.shows("door is open").await?;
    ensure!(
        federation.quote("A1").await.is_err(),
        "an open machine sells"
    );

    story.step("She counts two fewer than expected, says why, and fills each slot");
    let refused = fill(&phone).await?;
    prints(federation, "doctor", "M1: fridge is 11.5 °C").await?;
    let slots = federation.client()?.machine(MACHINE).await?.slots;
    let shrinkage: u64 = slots.iter().map(|slot| slot.shrinkage).sum();
    ensure!(
        shrinkage == 2 && slots.iter().all(|slot| slot.stock == slot.capacity),
        "{slots:?}"
    );
    sensors.say("door 0")?;
    federation.sells().await?;

    story.step("The operator empties the cash box");
    run(federation, &["stock cash m1 eur --counted 5,00 --left 0"]).await?;
    for browser in [screen, phone] {
        browser.close().await?;
    }
    Ok(
        json!({"picked": picked, "shrinkage": shrinkage, "refused": refused, "change_cents": bus.paid_out()}),
    )
}

/// Returns what is to be taken along.
async fn pick(phone: &Browser<'_>, home: &str) -> Result<Vec<String>> {
    phone.open(&format!("{home}desk/stock")).await?;
    phone.press("Plan a route").await?;
    phone.fill("id", "monday").await?;
    phone.enter(&[("Stop 1", "M1")]).await?;
    phone.check_page("restock-route").await?;
    phone.press("Save").await?;
    phone.touch("#route-monday").await?;
    phone.read("#route-monday[aria-current]").await?;
    phone.check_page("restock-pick").await?;
    let picked: Vec<String> = phone
        .read("#bring")
        .await?
        .lines()
        .map(str::to_owned)
        .collect();
    ensure!(
        picked == ["15 × Cookies", "2 × Soldering kit"],
        "{picked:?}"
    );
    Ok(picked)
}

/// Returns what is said of a difference without a reason.
async fn fill(phone: &Browser<'_>) -> Result<String> {
    phone.touch("#fill-m1").await?;
    for (name, text) in [("counted", "18"), ("added", "2"), ("lot", "L-17")] {
        phone.fill(name, text).await?;
    }
    phone.write("[name=best_before]", "11112098").await?;
    phone.press("Save and go on").await?;
    let refused = phone.read("form .fault").await?;
    ensure!(refused.contains("20 were expected, not 18"), "{refused}");
    phone.fill("reason", "Two burst in the frost").await?;
    phone.check_page("restock-count").await?;
    for slot in ["A1", "A2", "A3"] {
        phone.read(&format!("#slot-{slot}")).await?;
        phone.press("Save and go on").await?;
    }
    phone.read("#last").await?;
    phone
        .shows("2 missing, 2 put in (Two burst in the frost)")
        .await?;
    phone.check_page("restock-done").await?;
    Ok(refused)
}
