//! Why a worker does not start.

/// Why a worker did not start. The operator has to fix each of these.
#[derive(Debug, thiserror::Error)]
pub enum StartError {
    /// It cannot take part in the federation.
    #[error(transparent)]
    Subscriber(#[from] dctrl_client::worker::StartError),
    /// A file of the worker cannot be used.
    #[error("{path}: {source}")]
    File {
        /// The file or folder.
        path: std::path::PathBuf,
        /// The operating system's error.
        source: std::io::Error,
    },
    /// The log on disk does not verify, so nothing may be appended to it.
    #[error("event log: {0}")]
    Log(#[from] crate::event_logger::LogError),
    /// The configuration contradicts itself.
    #[error("{field}: {problem}")]
    Config {
        /// The key at fault.
        field: &'static str,
        /// What is wrong with it.
        problem: String,
    },
}
