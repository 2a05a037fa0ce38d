//! Passes ldk-node's log on. Its errors are mere names, and only its log has their causes.

use std::sync::{Mutex, PoisonError};

use ldk_node::{
    NodeError,
    logger::{LogLevel, LogRecord, LogWriter},
};

use dctrl_lightning::{LightningError, refused};

/// Writes into the node's log, one level quieter, because ldk-node logs each step of a payment.
#[derive(Default)]
pub(super) struct Log {
    last_error: Mutex<String>,
}

impl Log {
    fn replace_error(&self, error: String) -> String {
        std::mem::replace(
            &mut self
                .last_error
                .lock()
                .unwrap_or_else(PoisonError::into_inner),
            error,
        )
    }

    /// Makes a call. If it fails, the error has what was logged meanwhile.
    pub(super) fn explain<T>(
        &self,
        call: impl FnOnce() -> Result<T, NodeError>,
    ) -> Result<T, LightningError> {
        self.replace_error(String::new());
        call().map_err(|error| match self.replace_error(String::new()) {
            cause if cause.is_empty() => refused(error),
            cause => refused(cause.replace(char::is_control, " ")),
        })
    }
}

impl LogWriter for Log {
    fn log(&self, record: LogRecord<'_>) {
        match record.level {
            LogLevel::Error => {
                tracing::warn!(target: "ldk", "{}", record.args);
                self.replace_error(record.args.to_string());
            }
            LogLevel::Warn => tracing::info!(target: "ldk", "{}", record.args),
            LogLevel::Info => tracing::debug!(target: "ldk", "{}", record.args),
            _ => tracing::trace!(target: "ldk", "{}", record.args),
        }
    }
}
