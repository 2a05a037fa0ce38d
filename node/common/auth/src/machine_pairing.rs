//! What a new machine's agent and a node tell each other while an operator pairs them.

use dctrl_proto::v1::{MachineId, WrappedKey};
use ring::digest::{SHA256, digest};
use serde::{Deserialize, Serialize};

use crate::key_code;

/// Where the agent posts its [`Request`], again and again until it is paired.
pub const PATH: &str = "/pair";

/// What an agent says about itself.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    /// Its Ed25519 key.
    pub key: [u8; 32],
    /// Its CURVE key.
    pub curve_key: [u8; 32],
    /// Whether it has a lock.
    pub is_door: bool,
    /// Whether it switches tools. It is left out if false, and the code covers these very bytes.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_workshop: bool,
    /// Whether it has a fob reader, but no fob key.
    pub needs_fob_key: bool,
    /// The slots that it can serve.
    pub slots: Vec<String>,
}

impl Request {
    /// The code that the agent shows. It covers the whole request and the federation's id, so it
    /// only fits if nobody has changed the request or the genesis on the way.
    #[must_use]
    pub fn code(&self, cluster: &[u8; 32]) -> String {
        let request = serde_json::to_vec(self).expect("a request has JSON");
        let all = digest(
            &SHA256,
            &[b"dctrl/pairing/1\0".as_slice(), cluster, &request].concat(),
        );
        // The code stays on a public screen, so it is longer than a browser's: 60 bits.
        let mut bytes: [u8; 32] = all.as_ref().try_into().expect("SHA-256 has 32 bytes");
        let first = key_code::of(&bytes);
        bytes.reverse();
        format!("{first}-{:.4}", key_code::of(&bytes))
    }
}

/// The node's answer.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Reply {
    /// The machine that has the agent's key. Empty until an operator has paired it.
    pub machine_id: MachineId,
    /// The seed of the site's fob key, encrypted for the agent's CURVE key.
    pub fob_key: Option<WrappedKey>,
}
