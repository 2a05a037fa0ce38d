//! Why watching the chain does not start.

use crate::ChainError;

/// Why the notifier or the broadcaster did not start. The operator has to fix the cause.
#[derive(Debug, thiserror::Error)]
pub enum StartError {
    /// It cannot take part in the federation.
    #[error(transparent)]
    Subscriber(#[from] dctrl_client::worker::StartError),
    /// The bitcoin backend belongs to another network or cannot be used.
    #[error("chain backend: {0}")]
    Chain(#[from] ChainError),
}
