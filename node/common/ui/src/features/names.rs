//! What members are called. Their ids say nothing about them.

use std::collections::BTreeMap;

use dctrl_proto::v1::MemberId;

/// The names that one reader may know.
#[derive(Debug, Default)]
pub struct Names(pub BTreeMap<MemberId, String>);

impl Names {
    /// A member's name, or else their id.
    #[must_use]
    pub fn of<'n>(&'n self, id: &'n MemberId) -> &'n str {
        self.0.get(id).map_or(id.as_str(), String::as_str)
    }

    /// The name together with the id, where it matters which of two namesakes is meant.
    #[must_use]
    pub fn with_id(&self, id: &MemberId) -> String {
        match self.of(id) {
            name if name.eq_ignore_ascii_case(id) => name.to_owned(),
            name => format!("{name} ({id})"),
        }
    }
}
