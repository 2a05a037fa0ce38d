//! Everything a command prints on standard output goes through here.

use std::{fmt, io::Write};

use serde::Serialize;

use crate::{console, failure::Failure};

/// Standard output, for people or as one JSON object a line.
pub struct Output {
    json: bool,
    is_verbose: bool,
    to: Box<dyn Write>,
}

/// A reply with the node that gave it.
#[derive(Debug, Serialize)]
pub struct Answered<T> {
    /// The reply as the node sent it.
    #[serde(flatten)]
    pub reply: T,
    /// URL of the node.
    pub answered_by: String,
}

impl fmt::Debug for Output {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Output")
            .field("json", &self.json)
            .finish_non_exhaustive()
    }
}

impl Output {
    /// The process's standard output.
    #[must_use]
    pub fn stdout(json: bool) -> Self {
        Self::to(json, Box::new(console::Stdout))
    }

    /// An output to somewhere else, for tests.
    #[must_use]
    pub fn to(json: bool, to: Box<dyn Write>) -> Self {
        Self {
            json,
            is_verbose: false,
            to,
        }
    }

    /// The same output, with or without heights, signatures and the node that answered.
    #[must_use]
    pub fn verbose(self, is_verbose: bool) -> Self {
        Self { is_verbose, ..self }
    }

    /// Whether `--verbose` was given.
    #[must_use]
    pub fn is_verbose(&self) -> bool {
        self.is_verbose
    }

    /// Whether the output is JSON.
    #[must_use]
    pub fn is_json(&self) -> bool {
        self.json
    }

    /// Prints one result: `value` as JSON, or the text that `human` makes.
    ///
    /// # Errors
    /// If the output cannot be written; [`Failure::PipeClosed`] if its
    /// reader went away.
    pub fn show<T: Serialize>(
        &mut self,
        value: &T,
        human: impl FnOnce(&T) -> String,
    ) -> Result<(), Failure> {
        if self.json {
            let line = serde_json::to_string(value).map_err(anyhow::Error::from)?;
            writeln!(self.to, "{line}")?;
        } else {
            self.to.write_all(human(value).as_bytes())?;
        }
        // A stream's reader sees each line when it happens.
        self.to.flush()?;
        Ok(())
    }

    /// Prints a reply. With `--verbose` it adds the height, and which node gave it.
    ///
    /// # Errors
    /// As [`Output::show`].
    pub fn answer<T: Serialize>(
        &mut self,
        answered: &Answered<T>,
        human: impl FnOnce(&T) -> String,
    ) -> Result<(), Failure> {
        let origin = self.is_verbose.then(|| {
            let reply = serde_json::to_value(&answered.reply).unwrap_or_default();
            let height = reply["height"]
                .as_u64()
                .map(|height| format!("at height {height} "));
            format!(
                "{}from {}\n",
                height.unwrap_or_default(),
                answered.answered_by
            )
        });
        self.show(answered, |answered| {
            human(&answered.reply) + &origin.unwrap_or_default()
        })
    }
}
