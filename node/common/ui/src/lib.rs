//! Show goods, prices and purchases alike, on a machine's screen and on a phone.
//!
//! - [`page`]: the frame of every page with its style and script,
//! - [`goods`]: what can be chosen, with [`pictures`] where there are some,
//! - [`stage`]: what the state of a vend means to whoever pays for it,
//! - [`till`]: where the money goes, with its [`qr`] code,
//! - [`form`]: what a reader's own key signs,
//! - [`decisions`] and [`lightning`]: what operators decide, and what they owe, in words,
//! - [`dues`], and the [`letter`]s about them; a [`report`], also as [`csv`],
//! - [`door`], [`cash`] and [`stock`]: passages, coins and counts, in words,
//! - a [`contract`], a [`promise`], a [`program`] and the [`inventory`], in words,
//! - [`money`] and [`accent`]: amounts, and a site's own colour.
//!
//! Markup is escaped by `maud`: what people have typed stays text.
//!
//! Deliberately absent: any knowledge of a node or an agent, and anything fetched from
//! elsewhere.

pub mod accent;
pub mod cash;
pub mod contract;
pub mod csv;
pub mod decisions;
pub mod door;
pub mod dues;
pub mod form;
pub mod goods;
mod icon;
pub mod inventory;
pub mod letter;
pub mod lightning;
pub mod message;
pub mod money;
pub mod page;
pub mod partner;
pub mod pictures;
pub mod program;
pub mod promise;
pub mod qr;
pub mod report;
pub mod stage;
pub mod stock;
pub mod till;
pub mod webhook;
