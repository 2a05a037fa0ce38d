//! Running a club: memberships, dues, contracts, doors and reports.

pub(crate) mod clubs;
pub(crate) mod contracts;
pub(crate) mod doors;
pub(crate) mod dues;
pub(crate) mod fobs;
pub(crate) mod reports;
