//! Lets a club survive a wrong clock, or the loss of its server.

mod confirm_time;
pub(crate) mod credentials;
pub(crate) mod secrets;
pub(crate) mod succession;

use crate::club::fobs;
use crate::core::feature::Feature;
use crate::core::{clock, recovery};
use crate::federation::partners::catch_up;
use crate::identity::nodes::server_keys;

pub(crate) static FEATURE: Feature = Feature {
    name: "servers",
    tables: &[
        &[
            clock::CONFIRMED,
            recovery::LAST,
            recovery::REVOKED,
            server_keys::KEYS,
            secrets::SHARED,
            succession::ABSENT,
            fobs::lost_blocks::REPORTED,
            fobs::lost_blocks::BLOCKED,
        ],
        catch_up::TABLES,
    ],
    actions: actions![ClockConfirm, SecretsShare, ServerKeySet],
    realign: confirm_time::realign,
    recovered: |scope, recovery| {
        succession::recovered(scope);
        catch_up::recovered(scope, recovery);
    },
    ..Feature::NONE
};
