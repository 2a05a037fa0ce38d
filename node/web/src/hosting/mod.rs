//! Pages for a site's files, add-ons, pricing scripts and webhooks, and for the node's log.

mod addons;
mod content;
pub(crate) mod files;
mod log;
mod programs;
mod webhooks;
