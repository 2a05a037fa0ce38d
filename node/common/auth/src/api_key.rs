//! The two secrets of an API key, and the file in which a program gets them.

use dctrl_proto::genesis::cluster_id;
use dctrl_proto::v1::{ApiKeyCreate, Genesis, Node, NodeRoster};
use ring::digest::{SHA256, digest};
use serde_json::json;

use crate::{curve_public_of, random};

const TOKEN_PREFIX: &str = "dctrlkey_";

/// What the ledger has of a token, or `None` if it is no API key's.
#[must_use]
pub fn token_digest(token: &str) -> Option<Vec<u8>> {
    let token = Some(token.trim()).filter(|it| it.starts_with(TOKEN_PREFIX))?;
    Some(digest(&SHA256, token.as_bytes()).as_ref().to_vec())
}

/// The secrets of a new API key.
pub struct Secrets {
    /// The bearer token.
    pub token: String,
    curve_secret: [u8; 32],
}

impl Secrets {
    /// Draws them, and writes their public halves into the action.
    pub fn draw(create: &mut ApiKeyCreate) -> Self {
        let token = format!("{TOKEN_PREFIX}{}", hex::encode(random::<32>()));
        let curve_secret = random();
        create.token_digest = token_digest(&token).unwrap_or_default();
        create.curve_key = curve_public_of(&curve_secret).to_vec();
        Self {
            token,
            curve_secret,
        }
    }

    /// All that a program needs to connect and to check certificates. The token works at `url`.
    #[must_use]
    pub fn file(&self, url: &str, genesis: &Genesis, roster: &NodeRoster) -> String {
        let founder = |it: &Node| json!({"name": it.name, "key": hex::encode(&it.key)});
        let nodes = roster.all().filter_map(|it| it.node.as_ref());
        let file = json!({
            "kind": "dctrl-api-key/1",
            "url": url,
            "token": self.token,
            "curve_secret": hex::encode(self.curve_secret),
            "curve_public": hex::encode(curve_public_of(&self.curve_secret)),
            "cluster": hex::encode(cluster_id(genesis)),
            "founders": Vec::from_iter(genesis.nodes.iter().map(founder)),
            "pinned_headers": Vec::from_iter(genesis.pinned_headers.iter().map(hex::encode)),
            "roster_number": roster.number,
            "nodes": Vec::from_iter(nodes),
        });
        format!("{file:#}\n")
    }
}
