//! Values about a partner federation that the ledger, nodes and clients must compute identically.

use prost::Message;

use crate::proof::hash;
use crate::v1::{MemberId, Partner, PartnerCard, PartnerTerms};

/// Longest id of a member.
const ID_BYTES_MAX: usize = 32;

/// The key of the row that holds all messages to a partner federation.
#[must_use]
pub fn dispatch_key(destination: &[u8]) -> String {
    format!("dispatch/{}", hex::encode(destination))
}

/// The id that a partner's member has as a guest, unless somebody has it already.
#[must_use]
pub fn guest_id(partner_id: &str, home_id: &str) -> MemberId {
    let plain = format!("{partner_id}-{home_id}");
    if plain.len() <= ID_BYTES_MAX {
        plain.into()
    } else {
        format!(
            "{partner_id}-{}",
            hex::encode(&hash(&[home_id.as_bytes()])[..7])
        )
        .into()
    }
}

impl PartnerCard {
    /// The fingerprint that the operators of both federations compare out of band.
    #[must_use]
    pub fn fingerprint(&self) -> String {
        let digest = hash(&[b"dctrl/partner-card/1\0", &self.encode_to_vec()]);
        let groups: Vec<String> = digest[..12].chunks(2).map(hex::encode).collect();
        groups.join(" ")
    }
}

impl PartnerTerms {
    /// How long to wait for the partner's answer.
    #[must_use]
    pub fn deadline_ms(&self) -> u64 {
        1000 * u64::from(if self.deadline_s == 0 {
            120
        } else {
            self.deadline_s
        })
    }

    /// How long the partner may be silent before its guarantee for its members lapses.
    #[must_use]
    pub fn silence_ms(&self) -> u64 {
        1000 * u64::from(if self.silence_s == 0 {
            60
        } else {
            self.silence_s
        })
    }
}

impl Partner {
    /// A partner has a member record and a tab, under its own id.
    #[must_use]
    pub fn member_id(&self) -> MemberId {
        self.id.as_str().into()
    }

    /// Whether both sides want the contract, as far as this one knows.
    #[must_use]
    pub fn is_in_force(&self) -> bool {
        self.ended_by.is_empty() && self.theirs.as_ref().is_some_and(|it| !it.ended)
    }

    /// The partner federation's id.
    #[must_use]
    pub fn cluster(&self) -> &[u8] {
        self.card.as_ref().map_or(&[], |card| &card.cluster)
    }

    /// The name on the partner's card.
    #[must_use]
    pub fn name(&self) -> &str {
        self.card.as_ref().map_or("", |card| &card.name)
    }

    /// The terms that this federation has set.
    #[must_use]
    pub fn terms(&self) -> PartnerTerms {
        self.terms.unwrap_or_default()
    }
}
