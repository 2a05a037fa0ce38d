//! The client side of a node's bus and RPC socket, for workers and machine agents.
//!
//! [`follow`] delivers verified frames in order and submits signed actions. [`subscriber`] builds
//! on it: it runs a follower on its own thread, with an outbox and a health status.

pub mod follow;
pub mod subscriber;
