//! What tests of subscribers share.

#![allow(
    clippy::missing_panics_doc,
    clippy::unwrap_used,
    reason = "helpers of tests: what fails here fails the test"
)]

use std::sync::Arc;

use crate::follow::{Federation, Rosters};
use dctrl_auth::Identity;
use dctrl_consensus::{PublicKey, Roster, RosterMember};

use crate::subscriber::{Clock, Common};

/// A federation of one node that nobody runs.
#[must_use]
pub fn common(clock: Clock) -> Common {
    let identity = Identity::generate().unwrap();
    let member = RosterMember::new("alpha".to_owned(), PublicKey(identity.public_key()));
    let federation = Federation {
        pinned: Vec::new(),
        cluster: [7; 32],
        roster: Roster {
            number: 0,
            members: vec![member],
        },
        nodes: vec![crate::follow::NodeEndpoint {
            name: "alpha".to_owned(),
            bus: "tcp://127.0.0.1:1".to_owned(),
            rpc: "tcp://127.0.0.1:1".to_owned(),
            curve_public: identity.curve_public(),
        }],
    };
    Common {
        context: zmq::Context::new(),
        rosters: Rosters::of(&federation),
        federation,
        nodes: vec![0],
        identity: Arc::new(identity),
        seat: Arc::new(|| Some(0)),
        clock,
    }
}
