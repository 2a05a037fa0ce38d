//! Running a club: memberships, dues, contracts, doors, site accounts and reports.

pub(crate) mod authority;
pub(crate) mod bank;
pub(crate) mod bookkeeping;
pub(crate) mod cards;
pub(crate) mod changes;
pub(crate) mod club_data;
pub(crate) mod clubs;
pub(crate) mod contracts;
pub(crate) mod custody;
pub(crate) mod directory;
pub(crate) mod doors;
pub(crate) mod dues;
pub(crate) mod fobs;
pub(crate) mod freeze;
pub(crate) mod fridge;
pub(crate) mod member_records;
pub(crate) mod payment_accounts;
pub(crate) mod phones;
pub(crate) mod reports;
pub(crate) mod sign_in;
pub(crate) mod space;
pub(crate) mod treasury;
pub(crate) mod workshop;
