//! The whole product as its users meet it: real processes, driven from outside.
//!
//! Every test starts a federation of its own, so all are ignored in a plain
//! `cargo test`; `cargo xtask test` runs them, a few at a time.

mod access;
mod acknowledged;
mod agent_killed;
mod backends;
mod chaos;
mod connected;
mod copies;
mod damaged;
mod disk_full;
mod fixture;
mod forgotten;
mod hints;
mod hosting;
mod image;
mod in_python;
mod insiders;
mod lightning_start;
mod mailer;
mod main_job;
mod maintenance;
mod malformed;
mod manual;
mod membership;
mod moved;
mod node_lost;
mod off_site;
mod operating;
mod payments;
mod payout;
mod plugs;
mod privacy;
mod relying_parties;
mod replay;
mod rest;
mod service_manager;
mod settings;
mod stage;
mod stopping;
mod stripe;
mod ways;
