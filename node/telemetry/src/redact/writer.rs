//! Redact what `tracing_subscriber` prints.

use std::io::{self, Write};

use tracing_subscriber::fmt::MakeWriter;

use super::redact;

/// Longest line that is printed. A part of one might be no JSON, or end within a secret.
const LINE_BYTES_MAX: usize = 1 << 20;
const TOO_LONG: &str = r#"{"level":"WARN","fields":{"message":"a line over 1 MiB was left out"}}"#;

/// Makes writers that pass each line on without its secrets.
#[derive(Clone, Debug)]
pub struct Redacting<W>(W);

impl<W> Redacting<W> {
    /// Wraps the writers that `inner` makes.
    pub fn new(inner: W) -> Self {
        Self(inner)
    }
}

impl Redacting<fn() -> io::Stderr> {
    /// Wraps standard error.
    #[must_use]
    pub fn stderr() -> Self {
        Self(io::stderr)
    }
}

impl<'a, W: MakeWriter<'a>> MakeWriter<'a> for Redacting<W> {
    type Writer = WholeLine<W::Writer>;

    fn make_writer(&'a self) -> Self::Writer {
        WholeLine {
            inner: self.0.make_writer(),
            line: Some(Vec::new()),
        }
    }
}

/// Gathers what one event prints and writes it when dropped, since a secret may come in pieces.
pub struct WholeLine<W: Write> {
    inner: W,
    /// `None` once it is too long.
    line: Option<Vec<u8>>,
}

impl<W: Write> Write for WholeLine<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        match &mut self.line {
            Some(line) if line.len() + bytes.len() <= LINE_BYTES_MAX => line.extend(bytes),
            line => *line = None,
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl<W: Write> Drop for WholeLine<W> {
    fn drop(&mut self) {
        let line = self.line.as_deref().unwrap_or(TOO_LONG.as_bytes());
        if !line.is_empty() {
            let line = String::from_utf8_lossy(line);
            let clean = format!("{}\n", redact(line.strip_suffix('\n').unwrap_or(&line)));
            // If the log cannot be written, there is nowhere to say so.
            let _ = self.inner.write_all(clean.as_bytes());
        }
    }
}
