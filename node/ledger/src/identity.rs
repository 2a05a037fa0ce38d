//! Who takes part in a federation, and who may do and see what.

pub(crate) mod club_records;
pub(crate) mod credentials;
pub(crate) mod foreign_members;
pub(crate) mod invitations;
pub(crate) mod machine_places;
pub(crate) mod machine_records;
pub(crate) mod members;
pub(crate) mod nodes;
pub(crate) mod offers;
pub(crate) mod persons;
pub(crate) mod responsibility;
pub(crate) mod sites;
pub(crate) mod texts;
pub(crate) mod tokens;
pub(crate) mod visibility;
