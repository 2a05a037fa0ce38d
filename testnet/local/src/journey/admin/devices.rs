//! The jobs about machines, doors and fobs.

use std::{fs, path::PathBuf, process::Command};

use anyhow::{Result, ensure};

use super::save;
use crate::{
    federation::Federation,
    journey::{
        browser::{Browser, KIOSK, Studio},
        door::front::READER,
        fittings::{LIMIT, Wire, set_clocks_ahead},
    },
    process::Process,
    trace::Trace,
    wait::until,
};

/// A door has its new list within this time.
const NEW_LIST: std::time::Duration = std::time::Duration::from_secs(5);
const FOB: &str = "0012345678";
/// Unknown fobs that are tried, so that the log gets long.
const STRANGERS: usize = 10;

/// Starts an agent that knows only the address of the pages, and returns it with its code.
pub(in crate::journey) async fn start(
    programs: &crate::programs::Programs,
    pair_with: &str,
    dir: PathBuf,
    settings: &str,
) -> Result<(Process, String)> {
    let settings = format!(
        "pair_with = '{pair_with}'\njournal = 'journal'\n{settings}[actuator]\nkind = 'fake'\ntrace = 'actuator.trace'\n"
    );
    fs::create_dir_all(&dir)?;
    fs::write(dir.join("agent.toml"), settings)?;
    let (mut command, log) = (Command::new(programs.agent()), dir.with_extension("log"));
    let mut agent = Process::start(
        "a new agent",
        command.arg("--config").arg(dir.join("agent.toml")),
        &log,
    )?;
    let code = until(LIMIT, "the pairing code", async || {
        agent.must_live()?;
        let printed = fs::read_to_string(&log)?;
        Ok(printed
            .lines()
            .find_map(|line| Some(line.strip_prefix("Pairing code: ")?.to_owned())))
    });
    let code = code.await?;
    Ok((agent, code))
}

pub(in crate::journey) async fn pair(board: &Browser<'_>, code: &str, name: &str) -> Result<()> {
    board.enter(&[("Pairing code", code)]).await?;
    board.press("Continue").await?;
    board.enter(&[("Name", name)]).await?;
    board.press("Pair").await?;
    board.shows(&format!("Paired {name}.")).await
}

/// A picture with as many pixels as a phone's.
fn photo() -> Result<Vec<u8>> {
    let (mut file, row) = (
        Vec::new(),
        (0..=251).flat_map(|shade| [shade; 16]).collect::<Vec<u8>>(),
    );
    let mut picture = png::Encoder::new(&mut file, 4032, 3024);
    picture.set_compression(png::Compression::Fast);
    picture
        .write_header()?
        .write_image_data(&row.repeat(3024))?;
    Ok(file)
}

pub(super) async fn machine(
    federation: &Federation,
    studio: &Studio,
    board: &Browser<'_>,
) -> Result<Process> {
    // Of the second node's ports, the last is free.
    let address = format!("127.0.0.1:{}", federation.base_port() + 19);
    let settings =
        format!("screen = 'page'\nscreen_listen = '{address}'\n[[slot]]\nname = 'B1'\nline = 1\n");
    let (agent, code) = start(
        federation.programs(),
        &federation.pages_url(0),
        federation.machine_dir("drinks"),
        &settings,
    )
    .await?;
    let screen = studio.browser(KIOSK).await?;
    screen
        .open_until(&format!("http://{address}/"), &code)
        .await?;
    board.press("Machines").await?;
    board.press("Pair a machine or door").await?;
    pair(board, &code, "Drinks").await?;
    board.reload_until("Selling").await?;

    let photo = save(federation, "IMG_0042.png", photo()?)?;
    let product = [
        ("Name", "Flora Power"),
        ("Price", "1,80"),
        ("Photo", &photo),
        ("Put it in a slot", "Drinks, slot B1"),
        ("Units put in", "8"),
    ];
    board.press("Products").await?;
    board.dialog("Add product", &product, "Save").await?;
    board.shows("Saved Flora Power.").await?;
    board.press("Flora Power").await?;
    board.shows("8 of 10 left").await?;
    board.enter(&[("Price", "2,10")]).await?;
    board.press("Save").await?;
    board.shows("Saved Flora Power.").await?;
    screen
        .open_until(&format!("http://{address}/"), "2.10")
        .await?;
    until(LIMIT, "the photo on the machine's screen", async || {
        Ok(screen.has_picture().await?.then_some(()))
    })
    .await?;
    screen.close().await?;
    Ok(agent)
}

/// A list has the fob that was just read with a further byte, which the reader does not see.
async fn check_listed_fob(federation: &Federation, board: &Browser<'_>) -> Result<()> {
    let file = federation.dir().join("fobs.csv");
    let listed = FOB.parse::<u32>()? + (2 << 24);
    fs::write(
        &file,
        format!("Name;Fob;Plan\nIda Falk;{listed:010};Full\n"),
    )?;
    board
        .open(&format!("{}desk/import", federation.pages_url(0)))
        .await?;
    board
        .enter(&[("Member list", &file.to_string_lossy())])
        .await?;
    board.press("Upload and check").await?;
    board.enter(&[("Whose fob", "Ida Falk")]).await?;
    board.press("Check this fob").await?;
    board.shows("the last 24 bits; in the same order").await?;
    board.check_page("admin-import-fobs").await
}

pub(super) async fn door(federation: &Federation, board: &Browser<'_>) -> Result<Process> {
    let dir = federation.machine_dir("front");
    fs::create_dir(&dir)?;
    let (reader, trace) = (
        Wire::lay(&dir.join("reader"))?,
        Trace::new(dir.join("actuator.trace")),
    );
    let (agent, code) = start(
        federation.programs(),
        &federation.pages_url(0),
        dir,
        &format!("[door]\nlock_line = 5\nopen_ms = 1000\n{READER}"),
    )
    .await?;
    board.press("Doors").await?;
    board.press("Pair a door").await?;
    pair(board, &code, "Front door").await?;
    board.reload_until("Online").await?;

    reader.tap(FOB).await?;
    board.press("Fobs").await?;
    board.shows("Hold the new fob to a reader").await?;
    board.reload_until("Give it to a member").await?;
    board
        .dialog(
            "Give it to a member",
            &[("Member", "Carla Weiß"), ("How it looks", "blue")],
            "Give",
        )
        .await?;
    board.shows("Gave the fob to Carla Weiß.").await?;
    tokio::time::sleep(NEW_LIST).await;
    reader.tap(FOB).await?;
    until(LIMIT, "the door to open", async || {
        Ok(trace.pulses()?.first().map(drop))
    })
    .await?;

    check_listed_fob(federation, board).await?;
    board.press("Fobs").await?;
    board.press_near("Works", "Block").await?;
    board.press("Block").await?;
    board.shows("Blocked the fob.").await?;
    tokio::time::sleep(NEW_LIST).await;
    reader.tap(FOB).await?;
    board.press("Doors").await?;
    board.shows("Access log").await?;
    board.reload_until("Closed: the fob is blocked").await?;
    for number in 1..=STRANGERS {
        reader.say(&format!("{number:010}"))?;
        board
            .reload_until(&format!("1–{0} of {0}", number + 3))
            .await?;
    }
    ensure!(
        trace.pulses()?.len() == 1,
        "a blocked fob has opened the door"
    );
    Ok(agent)
}

/// Restarts the nodes with their clocks a day ahead.
pub(super) async fn yesterday(federation: &mut Federation, board: &Browser<'_>) -> Result<()> {
    set_clocks_ahead(federation, &federation.programs().clone(), 86_400_000)?;
    board.reload_until("Needs you").await?;
    board.press("Doors").await?;
    board.press("Yesterday").await?;
    until(LIMIT, "the filter", async || {
        Ok(board.address().await?.contains("yesterday").then_some(()))
    })
    .await?;
    let page = board.text().await?;
    ensure!(
        page.contains("Carla Weiß") && page.contains("Opened") && !page.contains("UTC"),
        "{page}"
    );
    board.check_page("admin-yesterday").await
}
