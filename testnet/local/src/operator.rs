//! What an operator does in the demo and in journeys: runs commands, and holds fobs to a reader.

use std::{fs, io::Write, path::Path, time::Duration};

use anyhow::{Result, ensure};
use nix::sys::stat::Mode;

use crate::{federation::Federation, wait::until};

/// For what takes a moment.
pub(crate) const LIMIT: Duration = Duration::from_secs(45);

/// A FIFO in the place of a reader's serial port, or of sensors.
pub struct Wire(fs::File);

impl Wire {
    /// # Errors
    /// If it cannot be made there.
    pub fn lay(path: &Path) -> Result<Self> {
        nix::unistd::mkfifo(path, Mode::S_IRUSR | Mode::S_IWUSR)?;
        Ok(Self(fs::File::options().read(true).write(true).open(path)?))
    }

    /// # Errors
    /// If the line cannot be written.
    pub fn say(&self, line: &str) -> Result<()> {
        Ok((&self.0).write_all(format!("{line}\r\n").as_bytes())?)
    }

    /// After a pause: a fob that stays at the reader counts once.
    pub(crate) async fn tap(&self, number: &str) -> Result<()> {
        tokio::time::sleep(Duration::from_millis(1_300)).await;
        self.say(number)
    }
}

/// Runs each command as the operator.
///
/// # Errors
/// The first that fails.
pub async fn run(federation: &Federation, lines: &[&str]) -> Result<()> {
    for line in lines {
        federation.cli().line(line).await?;
    }
    Ok(())
}

/// Waits until a command's text output contains `words`.
///
/// # Errors
/// If that does not happen in time.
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

/// Starts the vending machine's agent anew, with more before and behind its settings.
///
/// # Errors
/// If the machine does not sell then.
pub async fn refit(federation: &mut Federation, keys: &str, tables: &str) -> Result<()> {
    let file = federation.agent_dir().join("agent.toml");
    fs::write(
        &file,
        format!("{keys}\n{}\n{tables}", fs::read_to_string(&file)?),
    )?;
    federation.start_agent(&[])?;
    federation.sells().await
}
