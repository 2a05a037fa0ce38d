//! Work that one node does in the outside world for the whole federation, such as sending email.

pub(crate) mod email;
pub(crate) mod executors;
