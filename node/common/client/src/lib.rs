//! The client side of a node's bus and RPC socket, for workers and machine agents.
//!
//! [`follow`] delivers verified frames in order and submits signed actions. [`subscriber`] builds
//! on it: the current state followed by its changes, and an outbox for actions. [`worker`] runs
//! background jobs.

pub mod follow;
pub mod subscriber;
pub mod worker;
