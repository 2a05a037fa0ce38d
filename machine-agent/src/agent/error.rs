//! Why an agent does not start, or stopped.

use dctrl_auth::KeyFileError;
use dctrl_client::follow::{FederationError, FollowError, RostersError};

use crate::actuator::ActuatorError;
use crate::config::ConfigError;
use crate::journal::JournalError;
use crate::reader::ReaderError;
use crate::screen::ScreenError;
use crate::sensor::SensorError;

/// Why an agent does not start, or stopped.
#[derive(Debug, thiserror::Error)]
pub enum AgentError {
    /// The configuration is invalid.
    #[error(transparent)]
    Config(#[from] ConfigError),
    /// The key file cannot be used.
    #[error(transparent)]
    Key(#[from] KeyFileError),
    /// The genesis does not describe a usable federation.
    #[error(transparent)]
    Federation(#[from] FederationError),
    /// The rosters that the agent has obeyed cannot be read.
    #[error(transparent)]
    Rosters(#[from] RostersError),
    /// The journal failed. The agent does nothing without it.
    #[error(transparent)]
    Journal(#[from] JournalError),
    /// The actuator failed.
    #[error(transparent)]
    Actuator(#[from] ActuatorError),
    /// A sensor cannot be read.
    #[error(transparent)]
    Sensor(#[from] SensorError),
    /// A source of sensors has failed.
    #[error("a thread that listens to sensors or readers has ended")]
    Deaf,
    /// A reader's settings are invalid.
    #[error(transparent)]
    Reader(#[from] ReaderError),
    /// A driver's thread could not be spawned.
    #[error("a driver cannot be started: {0}")]
    Driver(std::io::Error),
    /// A door's files next to the journal cannot be used.
    #[error("the door's list or time cannot be kept: {0}")]
    Memory(std::io::Error),
    /// The screen could not be started.
    #[error(transparent)]
    Screen(#[from] ScreenError),
    /// The machine could not vend now.
    #[error("the actuator is not ready: {0}")]
    NotReady(String),
    /// The federation cannot be followed.
    #[error(transparent)]
    Follow(#[from] FollowError),
    /// The operating system gave no random bytes.
    #[error("the operating system gives no random bytes: {0}")]
    Randomness(getrandom::Error),
    /// The federation has been recovered. The agent must restart, and then reads the new blocks.
    #[error("the federation was recovered at block {0}, and what followed before is abandoned")]
    Recovered(u64),
    /// A thread ended unexpectedly.
    #[error("the thread that follows the federation has ended")]
    LinkLost,
}
