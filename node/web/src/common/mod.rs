//! Extractors, responses and API calls that all features share.

pub(crate) mod assets;
pub(crate) mod confirm;
pub(crate) mod current_user;
pub(crate) mod custodians;
pub(crate) mod email_limits;
pub(crate) mod error;
pub(crate) mod help;
pub(crate) mod json;
pub(crate) mod language;
pub(crate) mod memory;
pub(crate) mod posted_form;
pub(crate) mod query;
pub(crate) mod records;
pub(crate) mod response;
pub(crate) mod service;
pub(crate) mod stream;
pub(crate) mod time;
