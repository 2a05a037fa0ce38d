//! What nodes store, run and send for a site: files, add-ons, webhooks, API keys and single sign-on.

pub(crate) mod addons;
pub(crate) mod api_keys;
pub(crate) mod authority;
pub(crate) mod files;
pub(crate) mod sso;
pub(crate) mod webhooks;
