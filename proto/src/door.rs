//! Whom a door lets in.

use crate::site::is_admin_role;
use crate::v1::{Door, DoorList};

/// How much of a fob's id stands on a list.
pub const LISTED_BYTES: usize = 8;

impl DoorList {
    /// Whether a fob is on it.
    #[must_use]
    pub fn has(&self, fob_id: &[u8]) -> bool {
        is_listed(&self.fobs, fob_id)
    }
}

/// Whether a fob is among the ascending beginnings of ids in `list`.
pub(crate) fn is_listed(list: &[u8], fob_id: &[u8]) -> bool {
    let (listed, _) = list.as_chunks::<LISTED_BYTES>();
    fob_id
        .first_chunk()
        .is_some_and(|id| listed.binary_search(id).is_ok())
}

impl Door {
    /// Whether it is for one of these roles at its site. Every role includes membership.
    #[must_use]
    pub fn is_for(&self, roles: &[String]) -> bool {
        let takes = |role: &str| self.roles.iter().any(|one| one == role);
        roles
            .iter()
            .any(|role| takes(role) || (is_admin_role(role) && takes("member")))
    }
}
