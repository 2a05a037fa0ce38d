//! What journeys fit to a federation and its machines.

use nix::sys::stat::Mode;
use std::fs;
use std::io::Write;
use std::path::Path;
use std::time::Duration;

use anyhow::{Context, Result, ensure};

use crate::clock::programs_at;
use crate::federation::Federation;
use crate::journey::browser::Browser;
use crate::programs::Programs;
use crate::trace::now_ms;
use crate::wait::until;

/// For what takes a moment.
pub(super) const LIMIT: Duration = Duration::from_secs(45);

/// A FIFO in the place of a reader's serial port, or of sensors.
pub(crate) struct Wire(fs::File);

impl Wire {
    pub(crate) fn lay(path: &Path) -> Result<Self> {
        nix::unistd::mkfifo(path, Mode::S_IRUSR | Mode::S_IWUSR)?;
        Ok(Self(fs::File::options().read(true).write(true).open(path)?))
    }

    pub(crate) fn say(&self, line: &str) -> Result<()> {
        Ok((&self.0).write_all(format!("{line}\r\n").as_bytes())?)
    }

    /// After a pause: a fob that stays at the reader counts once.
    pub(super) async fn tap(&self, number: &str) -> Result<()> {
        tokio::time::sleep(Duration::from_millis(1_300)).await;
        self.say(number)
    }
}

/// Each command of the operator.
///
/// # Errors
/// The first that fails.
pub async fn run(federation: &Federation, lines: &[&str]) -> Result<()> {
    for line in lines {
        federation.cli().line(line).await?;
    }
    Ok(())
}

/// One more machine at the site, with a key file of its name.
pub(crate) async fn register(federation: &Federation, id: &str) -> Result<()> {
    let keys = federation.cli().line(&format!("key new {id}.key")).await?;
    let [public, curve] =
        ["public_key", "curve_key"].map(|name| keys[name].as_str().unwrap_or_default());
    run(
        federation,
        &[&format!(
            "machines set {id} --site alpha --public-key {public} --curve-key {curve}"
        )],
    )
    .await
}

/// Starts the vending machine's agent anew, with more before and behind its settings.
pub(super) async fn refit(federation: &mut Federation, keys: &str, tables: &str) -> Result<()> {
    let file = federation.agent_dir().join("agent.toml");
    fs::write(
        &file,
        format!("{keys}\n{}\n{tables}", fs::read_to_string(&file)?),
    )?;
    federation.start_agent(&[])?;
    federation.sells().await
}

/// Waits until a command prints some words for people.
///
/// # Errors
/// It does not in time.
pub async fn prints(federation: &Federation, line: &str, words: &str) -> Result<()> {
    until(
        LIMIT,
        format!("`dctrl {line}` to say {words:?}"),
        async || {
            let said = federation
                .cli()
                .run(&line.split(' ').collect::<Vec<_>>())
                .await?
                .ok()?;
            ensure!(said.contains(words), "{said}");
            Ok(Some(()))
        },
    )
    .await
}

/// Restarts the nodes with their clocks ahead of ours.
pub(super) fn set_clocks_ahead(
    federation: &mut Federation,
    real: &Programs,
    ms: u64,
) -> Result<()> {
    federation.kill_nodes(&[0, 1, 2, 3]);
    federation.run_from_now_on(programs_at(real, now_ms() + ms, federation.dir())?);
    (0..4).try_for_each(|node| federation.start_node(node))
}

/// Returns the code with which one of the member's devices lets this browser in.
pub(super) async fn ask_for_code(browser: &Browser<'_>, id: &str) -> Result<String> {
    browser
        .dialog(
            "Use a device that is signed in",
            &[("Your member id", id)],
            "Show a code",
        )
        .await?;
    browser.read("#code").await
}

/// Lets a browser in with a member's key file.
pub(super) async fn let_in(federation: &Federation, browser: &Browser<'_>, id: &str) -> Result<()> {
    ask_for_code(browser, id).await?;
    browser.touch("#code ~ details summary").await?;
    let command = browser.read("code.code").await?;
    let shown = command.split_whitespace().next_back().context("no key")?;
    run(
        federation,
        &[&format!("--key keys/{id}.key key add {shown} --label desk")],
    )
    .await?;
    browser.read("#balance").await.map(drop)
}
