//! Takes the place of `container.rs` in the demo, which starts sooner without Docker's client.

#![allow(
    clippy::unused_self,
    clippy::unused_async,
    clippy::unnecessary_wraps,
    reason = "the signatures are those of the real engine"
)]

use std::{convert::Infallible, path::PathBuf, sync::Arc};

use crate::runtimes::{Executed, Health, RuntimeError, addon::Addon};

const LEFT_OUT: &str = "Containers are left out of the demo's dctrl-node. Use an installed one.";

pub(crate) struct Engine;

impl Engine {
    pub(crate) fn new(_: Option<PathBuf>, _: String) -> Self {
        Self
    }

    pub(crate) fn ability(&self) -> Result<String, String> {
        Err(LEFT_OUT.to_owned())
    }

    pub(crate) async fn watch(self: Arc<Self>) {}

    pub(crate) async fn sweep(&self, _: impl Fn(&str) -> bool) -> Result<(), Infallible> {
        Ok(())
    }

    pub(crate) async fn log(&self, _: &Addon, _: usize) -> Result<Vec<u8>, RuntimeError> {
        Err(RuntimeError::Unavailable(LEFT_OUT.to_owned()))
    }

    pub(crate) async fn exec(&self, _: &Addon, _: Vec<String>) -> Result<Executed, RuntimeError> {
        Err(RuntimeError::Unavailable(LEFT_OUT.to_owned()))
    }
}

pub(crate) async fn keep(_: &Engine, addon: &Addon) {
    addon.set_health(Health::Unavailable, LEFT_OUT);
    addon.dismissed().await;
}
