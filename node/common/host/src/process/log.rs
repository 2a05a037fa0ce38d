//! The log, on standard error: the service manager or the shell says where it goes.

use std::io::IsTerminal;

use tracing_subscriber::{
    EnvFilter, Layer, Registry,
    fmt::{self, MakeWriter},
    layer::Identity,
    prelude::*,
};

/// Starts logging, as JSON lines or plain text. `RUST_LOG` sets the level.
///
/// # Panics
/// If the process logs already.
pub fn log_to_stderr(json: bool) {
    log_through(json, std::io::stderr, Identity::new());
}

/// Like [`log_to_stderr`], with a custom writer and an additional layer.
///
/// # Panics
/// If the process logs already.
pub fn log_through(
    json: bool,
    stderr: impl for<'w> MakeWriter<'w> + Send + Sync + 'static,
    also: impl Layer<Registry> + Send + Sync,
) {
    let filter = EnvFilter::try_from_default_env().unwrap_or_else(|_| EnvFilter::new("info"));
    // Colours are for eyes: not for files, and not for who says NO_COLOR.
    let plain = std::env::var_os("NO_COLOR").is_some_and(|said| !said.is_empty());
    let lines = fmt::layer()
        .with_ansi(!plain && std::io::stderr().is_terminal())
        .with_writer(stderr);
    let lines = if json {
        lines.json().boxed()
    } else {
        lines.boxed()
    };
    Registry::default()
        .with(also)
        .with(filter)
        .with(lines)
        .init();
}
