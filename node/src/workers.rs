//! Builds the configuration of each worker from the node's settings, and starts it.

mod bitcoin;
pub(crate) mod on_blocks;
pub(crate) mod on_bus;
pub(crate) mod on_server;
