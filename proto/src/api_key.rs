//! What an API key can be allowed to read.

use crate::topic::{fits_any, meets};
use crate::v1::{ApiKey, PersonalDetails, Refusal, RefusalCode, SiteId};

/// The topics that each machine has for itself. `*` is its id.
pub const MACHINE_TOPICS: [&str; 5] = [
    "vend.*",
    "machine.*.sale",
    "slot.*",
    "machine.*.status",
    "condition.*",
];

/// The topics that all sites share. Adding to either list needs a new protocol version.
pub const SHARED_TOPICS: [&str; 9] = [
    "membership",
    "dues",
    "role",
    "account",
    "site-entry",
    "tab",
    "asset",
    "storage-box",
    "shipment",
];

/// The fields of [`PersonalDetails`] that a key can name.
pub const PERSONAL_FIELDS: [&str; 8] = [
    "name", "mail", "phone", "address", "born_on", "number", "language", "iban",
];

/// Whether two patterns have a topic in common.
fn overlap(one: &str, other: &str) -> bool {
    meets(one, other) || meets(other, one)
}

/// All topics that a key can name.
pub fn topics() -> impl Iterator<Item = &'static str> {
    MACHINE_TOPICS.into_iter().chain(SHARED_TOPICS)
}

/// Whether a pattern matches any of [`topics`].
#[must_use]
pub fn is_offered(pattern: &str) -> bool {
    topics().any(|one| overlap(one, pattern))
}

impl ApiKey {
    /// The sites that it names.
    pub fn site_ids(&self) -> impl Iterator<Item = &SiteId> {
        [&self.site_id].into_iter().chain(&self.more_site_ids)
    }

    /// Whether its end has come.
    #[must_use]
    pub fn has_expired(&self, now_ms: u64) -> bool {
        (1..=now_ms).contains(&self.expires_at_ms)
    }

    /// Whether it reads this topic, as far as that concerns its sites.
    #[must_use]
    pub fn reads(&self, topic: &str) -> bool {
        fits_any(&self.topics, topic) && topics().any(|one| meets(one, topic))
    }

    /// Whether it reads any topic that a pattern matches.
    #[must_use]
    pub fn reads_some(&self, pattern: &str) -> bool {
        is_offered(pattern) && self.topics.iter().any(|one| overlap(one, pattern))
    }

    /// The refusal of a request that needs other topics.
    #[must_use]
    pub fn lacks(&self, pattern: &str) -> Refusal {
        let missing = match pattern {
            "" => "No API key can read this.".to_owned(),
            _ if !is_offered(pattern) => format!("No API key can read the topic `{pattern}`."),
            _ => format!("This needs an API key with the topic `{pattern}`."),
        };
        let message = format!(
            "{missing} The key {} has `{}`.",
            self.id,
            self.topics.join("`, `")
        );
        Refusal::rule(RefusalCode::Denied, "api_key.topic", message)
    }

    /// The part of somebody's details that it may read.
    #[must_use]
    pub fn narrow(&self, all: PersonalDetails) -> PersonalDetails {
        let only = |field: &str, value: String| {
            let is_named = self.personal_fields.iter().any(|one| one == field);
            if is_named { value } else { String::new() }
        };
        PersonalDetails {
            name: only("name", all.name),
            mail: only("mail", all.mail),
            phone: only("phone", all.phone),
            address: only("address", all.address),
            born_on: only("born_on", all.born_on),
            number: only("number", all.number),
            language: only("language", all.language),
            iban: only("iban", all.iban),
            ..PersonalDetails::default()
        }
    }
}
