//! Pages, commands and REST, tested against a federation in this process.

#![allow(
    clippy::unwrap_used,
    reason = "this is test code, outside a test module"
)]

mod accounts;
mod admin_access;
mod admin_members;
mod admin_money;
mod admin_shop;
mod api_keys;
mod board;
mod books;
mod cards;
mod chain;
mod checkout;
mod club;
mod club_data;
mod commands;
mod community;
mod contracts;
mod credentials;
mod defaults;
mod doors;
mod everyday;
mod feeds;
mod hosting;
mod hosting_access;
mod impostors;
mod join;
mod languages;
mod large_club;
mod leases;
mod lightning;
mod manual;
mod members;
mod operators;
mod outages;
mod outbox;
mod partners;
mod personal_data;
mod redaction;
mod rest;
mod restock;
mod routes;
mod server;
mod shop;
mod sign_in;
mod signing;
mod sso;
mod statements;
mod tabs;
mod treasurer;
mod upgrade;
mod wallet;
mod without_bitcoin;
mod workshop;
