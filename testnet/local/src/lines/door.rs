//! A door with a Wiegand reader, in guests of its own: each after the first boots without a network,
//! with the files of the first, and with a battery clock that stands elsewhere.

use std::{fs, time::Duration};

use anyhow::{Result, ensure};
use dctrl_host::clock;
use serde_json::{Value, json};

use super::{
    analysis::{self, LATE_US_MAX, Output},
    boot::Image,
    guest::{Guest, LIMIT},
    inside::LOG,
    stage::Stage,
};
use crate::{
    journey::fittings::{prints, register, run},
    wait::until,
};

const LOCK: Output = Output {
    line: 5,
    active_low: true,
};
const WIRES: [u32; 2] = [20, 21];
const EXIT: u32 = 22;
const OPEN_US: u64 = 1_000_000;
/// Facility 171, card 52719.
const KNOWN: &str = "1 101010111100 110111101111 1";
const UNKNOWN: &str = "1 000000010000 000000000011 1";
const HOUR: Duration = Duration::from_secs(3600);

type Files = Vec<(String, Vec<u8>)>;

async fn fit(stage: &Stage) -> Result<Files> {
    let federation = &stage.federation;
    run(
        federation,
        &[
            "decisions propose-site alpha --operator operator",
            "key new fob.key",
        ],
    )
    .await?;
    register(federation, "front").await?;
    run(
        federation,
        &[
            "fobs add operator 171,52719 --site alpha --fob-key fob.key",
            "doors set front --offline-hours 24",
        ],
    )
    .await?;
    let ([d0, d1], lock, interface, dial) = (WIRES, LOCK.line, &stage.interface, stage.dial());
    let settings = format!(
        "genesis = 'genesis.json'\nkey = 'front.key'\nfob_key = 'fob.key'\njournal = 'journal'\n\
         machine = 'front'\ndial = {dial:?}\n\
         [actuator]\nkind = 'gpio'\ninterface = '{interface}'\nactive_low = true\n\
         [door]\nlock_line = {lock}\nopen_ms = {}\n\
         [[reader]]\nkind = 'wiegand'\nd0 = {d0}\nd1 = {d1}\n\
         [[sensor]]\nname = 'exit'\nline = {EXIT}\n",
        OPEN_US / 1000
    );
    let mut files = vec![("/agent.toml".to_owned(), settings.into_bytes())];
    for name in ["genesis.json", "front.key", "fob.key"] {
        files.push((format!("/{name}"), fs::read(federation.dir().join(name))?));
    }
    Ok(files)
}

async fn boot(stage: &Stage, image: &Image, ports: &[u16], files: &Files) -> Result<Guest> {
    let folder = tempfile::Builder::new()
        .prefix("door-")
        .tempdir_in(stage.federation.dir())?
        .keep();
    let mut guest = Guest::boot(image, ports, &folder).await?;
    files
        .iter()
        .try_for_each(|(path, bytes)| guest.write(path, bytes))?;
    WIRES
        .iter()
        .chain(&[LOCK.line])
        .try_for_each(|line| guest.pull(*line, true))?;
    guest.start(&[], &[])?;
    logs(&mut guest, "the agent runs").await?;
    until(LIMIT, "lock, button and both wires", async || {
        Ok((guest.handles()?.len() == 4).then_some(()))
    })
    .await?;
    // Noise comes first. An emulator translates code when it first runs, and meanwhile the edges
    // of a whole frame would overflow the 16 that the kernel's first interface keeps.
    guest.wiegand(WIRES, "01")?;
    logs(&mut guest, "a Wiegand frame has an unknown length").await?;
    Ok(guest)
}

async fn logs(guest: &mut Guest, words: &str) -> Result<()> {
    until(LIMIT, format!("the door to log {words:?}"), async || {
        Ok(guest.read(LOG)?.contains(words).then_some(()))
    })
    .await
}

/// Since the last time the lock has given way so often, each time for as long as it should.
async fn has_opened(guest: &mut Guest, times: usize) -> Result<()> {
    tokio::time::sleep(Duration::from_micros(2 * OPEN_US)).await;
    let pulses = analysis::pulses(&guest.trace()?, &[LOCK])?;
    ensure!(
        pulses.len() == times
            && pulses
                .iter()
                .all(|one| one.length_us().abs_diff(OPEN_US) < 2 * LATE_US_MAX),
        "{times} openings were allowed: {pulses:?}"
    );
    Ok(())
}

pub(super) async fn opens(stage: &mut Stage, image: &Image) -> Result<Value> {
    let mut files = fit(stage).await?;
    let mut guest = boot(stage, image, &stage.ports, &files).await?;
    prints(&stage.federation, "doors list", "online").await?;
    for (fob, words) in [(UNKNOWN, "An unknown fob"), (KNOWN, "Opened")] {
        guest.wiegand(WIRES, fob)?;
        prints(&stage.federation, "doors log front", words).await?;
    }
    has_opened(&mut guest, 1).await?;

    guest.pull(EXIT, true)?;
    until(LIMIT, "the exit button to open", async || {
        Ok((!guest.is_high(LOCK.line)?).then_some(()))
    })
    .await?;
    guest.kill().await?;
    ensure!(
        analysis::pulses(&guest.trace()?, &[LOCK])?.len() == 1 && guest.is_high(LOCK.line)?,
        "a door whose agent is killed stays open"
    );
    for name in ["a.journal", "tip", "door-list", "door-time"] {
        let path = format!("/journal/{name}");
        files.push((path.clone(), guest.bytes(&path)?));
    }
    drop(guest);

    let now = clock::now();
    let boots = [
        (now + 23 * HOUR, "Opened (without a network)", 1),
        (now + 25 * HOUR, "the list was too old", 0),
        (now - HOUR, "did not know the time", 0),
    ];
    for (battery, words, openings) in boots {
        let mut image = image.clone();
        image.battery = humantime::format_rfc3339_seconds(battery)
            .to_string()
            .replace('Z', "");
        let mut guest = boot(stage, &image, &[], &files).await?;
        guest.wiegand(WIRES, KNOWN)?;
        logs(&mut guest, words).await?;
        has_opened(&mut guest, openings).await?;
    }
    Ok(json!({"boots_without_network": boots.len()}))
}
