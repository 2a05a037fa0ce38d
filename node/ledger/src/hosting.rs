//! What nodes store, run and send for a site: files, add-ons and webhooks.

pub(crate) mod addons;
pub(crate) mod authority;
pub(crate) mod files;
pub(crate) mod webhooks;
