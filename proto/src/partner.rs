//! What ledger, nodes and people compute alike of another federation.

use prost::Message;

use crate::proof::hash;
use crate::v1::{MemberId, Partner, PartnerCard, PartnerTerms};

/// Longest id of a member.
const ID_BYTES_MAX: usize = 32;

/// The key of the row that holds all that is said to a federation.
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
    /// What the operators of both federations compare by another way.
    #[must_use]
    pub fn fingerprint(&self) -> String {
        let digest = hash(&[b"dctrl/partner-card/1\0", &self.encode_to_vec()]);
        let groups: Vec<String> = digest[..12].chunks(2).map(hex::encode).collect();
        groups.join(" ")
    }
}

impl PartnerTerms {
    /// How long an answer is waited for.
    #[must_use]
    pub fn deadline_ms(&self) -> u64 {
        1000 * u64::from(if self.deadline_s == 0 {
            120
        } else {
            self.deadline_s
        })
    }

    /// How long the partner's word for its members lasts.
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

    /// Its identity.
    #[must_use]
    pub fn cluster(&self) -> &[u8] {
        self.card.as_ref().map_or(&[], |card| &card.cluster)
    }

    /// What it calls itself.
    #[must_use]
    pub fn name(&self) -> &str {
        self.card.as_ref().map_or("", |card| &card.name)
    }

    /// This side's.
    #[must_use]
    pub fn terms(&self) -> PartnerTerms {
        self.terms.unwrap_or_default()
    }
}
