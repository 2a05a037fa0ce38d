//! Simulated MDB hardware on pseudo-terminals, and the MDB driver to run on it.
//!
//! It checks what is sent, and the pauses that MDB demands. It does not check
//! MDB's upper time limits, which a busy computer cannot keep. It shares no code
//! with the driver.

mod bus;
mod cash;
mod changer;
mod controller;
mod example;
mod line;
mod qibixx;
mod validator;

pub use bus::Mishap;
pub use cash::CashBus;
pub use controller::Controller;
pub use example::{build_example, build_example_with};
pub use qibixx::QibixxMachine;

/// How long the simulation waits for a driver that says nothing.
const TIMEOUT: std::time::Duration = std::time::Duration::from_secs(30);
