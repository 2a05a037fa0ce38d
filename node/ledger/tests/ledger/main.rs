//! The ledger from outside: whole blocks of signed actions, and a full audit
//! after each.

#![allow(clippy::unwrap_used, reason = "a failure in a test is a panic")]

mod addons;
mod address;
mod answers;
mod cash;
mod catalogue;
mod claims;
mod clubs;
mod common;
mod contracts;
mod deadlines;
mod decisions;
mod doors;
mod envelope;
mod facts;
mod fobs;
mod genesis;
mod grid;
mod held;
mod inbox;
mod inventory;
mod invitations;
mod lightning;
mod machine;
mod member_keys;
mod messages;
mod nodes;
mod nodes_leave;
mod nodes_renew;
mod nodes_votes;
mod payments;
mod payouts;
mod price_lists;
mod programs;
mod promises;
mod readers;
mod released;
mod replicas;
mod restocking;
mod risk;
mod rosters;
mod rules;
mod served;
mod signatures;
mod site_histories;
mod site_roles;
mod sites;
mod tabs;
mod told;
mod wallet_keys;
mod webhooks;
