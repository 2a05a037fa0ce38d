//! Real processes under the host: drivers that misbehave, and the MDB example.
#![cfg(test)]

mod cash;
mod cashless;
mod frames;
mod parts;
mod qibixx;
mod rig;
mod supervision;
