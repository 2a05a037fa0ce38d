//! Describes each feature's records in words, so that pages and commands say the same thing.

pub mod account;
pub mod actions;
pub mod books;
pub mod cash;
pub mod contract;
pub mod cover;
pub mod decisions;
pub mod door;
pub mod dues;
pub mod equipment;
pub mod lightning;
pub mod membership;
pub mod message;
pub mod names;
pub mod offer;
pub mod partner;
pub mod personal_data;
pub mod prices;
pub mod program;
pub mod report;
pub mod stock;
pub mod task;
pub mod vend;
pub mod wallet;
pub mod webhook;
pub mod workshop;
