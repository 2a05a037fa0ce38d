//! Pages for signing in, keys, invitations, sites and personal data.

pub(crate) mod data_copy;
pub(crate) mod everyday;
pub(crate) mod freeze;
mod invite;
mod join;
pub(crate) mod keys;
pub(crate) mod offers;
pub(crate) mod pairing;
pub(crate) mod pass;
pub(crate) mod personal_data;
pub(crate) mod recovery;

pub(crate) mod review;
pub(crate) mod roles;
pub(crate) mod session;

pub(crate) mod sign_in;

pub(crate) mod ticket;
mod vault_api;
