//! One agent process with the real Mosquitto: tools on each kind of plug and on GPIO lines, a door, and
//! Home Assistant. The devices are simulated.

use std::{fs, io::Write};

use anyhow::{Result, ensure};
use dctrl_testnet::{
    Options, Process, prints, run, until,
    workshop::{Broker, Device, add_tool, fit, found_club, records, sessions, start_agent},
};

use crate::stage::{STEP_LIMIT, Stage};

const FOB: u32 = 0x7410_3794;

async fn club() -> Result<Stage> {
    let stage = Stage::start(Options {
        nodes: 1,
        ..Options::default()
    })
    .await?;
    found_club(&stage, "alpha", "Fablab").await?;
    let fob = format!("fobs add alice {FOB} --site alpha --fob-key alpha.key");
    run(&stage, &["sites grant alpha alice --role member", &fob]).await?;
    Ok(stage)
}

async fn start_shop_and_door(stage: &Stage, broker: &Broker) -> Result<Process> {
    let common = format!(
        "[actuator]\nkind = 'mqtt'\n{}home_assistant = true\n",
        broker.settings()
    );
    fit(
        stage,
        "front",
        &format!(
            "{common}[door]\nplug = 'tasmota:lock'\nreader = 'esphome:front'\nopen_ms = 1500\n"
        ),
    )
    .await?;
    run(stage, &["doors set front"]).await?;
    let settings = fit(
        stage,
        "shop",
        &format!("workshop = true\nalso = ['../machine-front/agent.toml']\n{common}"),
    )
    .await?;
    start_agent(stage, &settings)
}

async fn offers_no_device_of_the_door(stage: &Stage) -> Result<()> {
    until(
        STEP_LIMIT,
        "the door's devices to be left out",
        async || {
            let offered = records(stage, "tool-agent").await?[0]["devices"].take();
            let tools = [
                "esphome:lathe-reader",
                "shelly1:saw",
                "shelly2:lathe",
                "tasmota:saw-reader",
            ];
            Ok((offered == serde_json::json!(tools)).then_some(()))
        },
    )
    .await
}

async fn ends_after_two_watt_hours(tool: &Device, reader: &Device) -> Result<()> {
    // No plug could have drawn the first rise.
    for (watts, watt_hours) in [(900, 1_500), (0, 2)] {
        tool.draw(watts, watt_hours);
        tool.is_polled().await?;
    }
    reader.tap(FOB).await;
    tool.becomes(false).await
}

async fn is_set_up_again(plug: &Device) -> Result<()> {
    plug.erase();
    until(STEP_LIMIT, "an erased plug to be set up", async || {
        Ok((plug.settings() == (true, 0)).then_some(()))
    })
    .await
}

#[tokio::test]
#[ignore = "needs mosquitto; run by cargo xtask test"]
async fn through_mosquitto_one_agent_serves_both_shellys_a_door_and_home_assistant() -> Result<()> {
    let stage = club().await?;
    let names = [
        "shelly1:saw",
        "shelly2:lathe",
        "tasmota:lock",
        "tasmota:saw-reader",
        "esphome:lathe-reader",
        "esphome:front",
        "home-assistant",
    ];
    let broker = Broker::start(&stage, &names)?;
    let devices = names
        .map(|name| broker.device(name))
        .into_iter()
        .collect::<Result<Vec<_>>>()?;
    let [saw, lathe, lock, saw_reader, lathe_reader, front, home] = &devices[..] else {
        unreachable!()
    };
    let mut agent = start_shop_and_door(&stage, &broker).await?;

    let lathe_id = add_tool(&stage, "shelly2:lathe", "esphome:lathe-reader").await?;
    add_tool(&stage, "shelly1:saw", "tasmota:saw-reader").await?;
    ensure!([saw, lathe, lock].map(|it| it.settings()) == [(true, 0), (true, 0), (true, 3)]);

    offers_no_device_of_the_door(&stage).await?;
    is_set_up_again(saw).await?;
    is_set_up_again(lathe).await?;

    // A device's password is good only for its own topics.
    lathe_reader.publish("cmnd/lock/POWER", "ON");
    prints(&stage, "doors list", "online").await?;
    ensure!(lock.switched_on().is_empty() && front.accepts(FOB).await?);
    until(STEP_LIMIT, "the door to open and close", async || {
        Ok((lock.switched_on().len() == 1 && !lock.is_on()).then_some(()))
    })
    .await?;

    tokio::join!(saw_reader.tap(FOB), lathe_reader.tap(FOB));
    for tool in [saw, lathe] {
        tool.becomes(true).await?;
        tool.draw(900, 0);
    }
    tokio::try_join!(saw.is_polled(), lathe.is_polled())?;
    ensure!(home.last(&format!("{lathe_id}-running")).as_deref() == Some("ON"));
    ensure!(
        home.last("front-lock/config")
            .is_some_and(|it| it.contains("state_topic"))
    );
    for (tool, reader) in [(saw, saw_reader), (lathe, lathe_reader)] {
        ends_after_two_watt_hours(tool, reader).await?;
    }
    until(STEP_LIMIT, "both sessions", async || {
        let sessions = sessions(&stage, "shop").await?;
        Ok((sessions
            .iter()
            .filter(|it| it.used.iter().any(|it| it.watt_hours == 2))
            .count()
            == 2)
            .then_some(()))
    })
    .await?;
    ensure!(saw.cuts() + lathe.cuts() == 0);
    agent.ask_to_stop();
    ensure!(
        agent
            .stopped(STEP_LIMIT)
            .await
            .is_some_and(|it| it.success())
    );
    stage.end().await
}

#[tokio::test]
#[ignore = "starts processes; run by cargo xtask test"]
async fn a_latching_circuit_gets_one_pulse_to_start_and_none_while_it_works_or_at_a_restart()
-> Result<()> {
    let stage = club().await?;
    let settings = "workshop = true\nsensor_lines = 'sensors'\ndebounce_ms = 0\n[actuator]\nkind = 'fake'\ntrace = 'actuator.trace'\n\
        [[circuit]]\nname = 'kiln'\non_line = 17\noff_line = 27\npowered = 'powered'\nbusy = 'busy'\n\
        [[sensor]]\nname = 'powered'\n[[sensor]]\nname = 'busy'\n[[reader]]\nkind = 'serial'\ndevice = 'reader'\n";
    let settings = fit(&stage, "shop", settings).await?;
    let [sensors, reader] = ["sensors", "reader"].map(|name| -> Result<fs::File> {
        let path = settings.with_file_name(name);
        nix::unistd::mkfifo(&path, nix::sys::stat::Mode::S_IRWXU)?;
        Ok(fs::File::options().read(true).write(true).open(path)?)
    });
    let (sensors, reader) = (sensors?, reader?);
    let say = |mut wire: &fs::File, text: &str| writeln!(wire, "{text}");
    let lines = || {
        anyhow::Ok(Vec::from_iter(
            stage.trace_of("shop").pulses()?.iter().map(|it| it.line),
        ))
    };
    // The contactor follows each pulse.
    let follows = async |expected: &[u32]| {
        until(STEP_LIMIT, format!("pulses on {expected:?}"), async || {
            Ok((lines()? == expected).then_some(()))
        })
        .await?;
        anyhow::Ok(say(
            &sensors,
            if expected.ends_with(&[17]) {
                "powered 1"
            } else {
                "powered 0"
            },
        )?)
    };
    let agent = start_agent(&stage, &settings)?;
    say(&sensors, "powered 0\nbusy 0")?;
    let contactor = async { follows(&[17]).await.and(follows(&[17, 27]).await) };
    tokio::try_join!(add_tool(&stage, "gpio:kiln", "reader:1"), contactor)?;
    until(STEP_LIMIT, "the fob to start the kiln", async || {
        tokio::time::sleep(std::time::Duration::from_secs(3)).await;
        Ok(if lines()?.len() == 3 {
            Some(())
        } else {
            say(&reader, &FOB.to_string()).map(|()| None)?
        })
    })
    .await?;
    follows(&[17, 27, 17]).await?;
    say(&sensors, "busy 1")?;
    let running = async || {
        let all = sessions(&stage, "shop").await?;
        anyhow::Ok(all.iter().any(|it| it.ended_ms == 0))
    };
    until(STEP_LIMIT, "the session", async || {
        Ok(running().await?.then_some(()))
    })
    .await?;
    drop(agent);

    let _agent = start_agent(&stage, &settings)?;
    say(&sensors, "powered 1\nbusy 1")?;
    tokio::time::sleep(std::time::Duration::from_secs(3)).await;
    say(&sensors, "busy 0")?;
    tokio::time::sleep(std::time::Duration::from_secs(3)).await;
    ensure!(lines()? == [17, 27, 17] && running().await?);
    say(&reader, &FOB.to_string())?;
    follows(&[17, 27, 17, 27]).await?;
    until(STEP_LIMIT, "its end", async || {
        Ok((!running().await?).then_some(()))
    })
    .await?;
    stage.end().await
}
