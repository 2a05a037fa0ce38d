//! What members are called. Their ids say nothing about them.

use std::collections::BTreeMap;

use dctrl_proto::v1::MemberId;

/// The names that one reader may know.
#[derive(Clone, Debug, Default)]
pub struct Names(pub BTreeMap<MemberId, String>);

/// What people call a machine: a door's name, or else its id as words.
#[must_use]
pub fn machine(view: &dctrl_proto::v1::MachineView) -> String {
    match &view.door {
        Some(door) => door.name.clone(),
        None => from_id(view.machine.as_ref().map_or("", |machine| &machine.id)),
    }
}

/// Turns `drinks-machine` into `Drinks machine`.
#[must_use]
pub fn from_id(id: &str) -> String {
    let mut letters = id
        .chars()
        .map(|one| if one == '-' || one == '_' { ' ' } else { one });
    let first = letters.next().into_iter().flat_map(char::to_uppercase);
    first.chain(letters).collect()
}

/// The names of roles as they are written inside a sentence.
#[must_use]
pub fn roles(ids: &[String]) -> Vec<String> {
    let name = |id: &String| crate::text::find(&format!("role-in-sentence-{id}"), &[]);
    ids.iter()
        .map(|id| name(id).unwrap_or_else(|| id.clone()))
        .collect()
}

impl Names {
    /// The full names of those members whose personal data were read.
    #[must_use]
    pub fn of_members(all: &[dctrl_proto::v1::MembershipView]) -> Self {
        let named = all.iter().filter_map(|view| {
            Some((
                view.membership.as_ref()?.member_id.clone(),
                view.details.as_ref()?.name.clone(),
            ))
        });
        Self(named.filter(|(_, name)| !name.is_empty()).collect())
    }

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
