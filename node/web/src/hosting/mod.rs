//! Pages for a site's files, add-ons, pricing scripts, webhooks, chats and API keys, and for the node's log.

mod addons;
mod api_keys;
mod chats;
mod content;
pub(crate) mod files;
mod log;
mod programs;
mod webhooks;
