//! The roles at a site, as sets of permissions.

use crate::action::Description;
pub use crate::v1::action_options::Permission;
use crate::v1::{CallerReply, Site, SiteId};
use Permission::{Buy, Cash, Invite, Machines, Manage, People, Prices, Read, Resolve, Stock, Tab};

/// The role that has all permissions.
pub const OPERATOR: &str = "operator";

/// Every role, and what it permits.
pub const ROLES: [(&str, &[Permission]); 6] = [
    (
        OPERATOR,
        &[
            Manage, People, Invite, Machines, Prices, Stock, Cash, Resolve, Read, Tab, Buy,
        ],
    ),
    ("treasurer", &[Cash, Resolve, Read, Tab, Buy]),
    ("staff", &[Invite, Prices, Stock, Cash, Read, Tab, Buy]),
    ("restocker", &[Stock, Tab, Buy]),
    ("member", &[Tab, Buy]),
    ("guest", &[Buy]),
];

/// Whether one of these roles has the permission.
#[must_use]
pub fn permits(roles: &[String], permission: Permission) -> bool {
    let mut held = ROLES
        .iter()
        .filter(|(name, _)| roles.iter().any(|role| role == name));
    held.any(|(_, permissions)| permissions.contains(&permission))
}

/// Whether a role of a site or of the federation does more than buy.
#[must_use]
pub fn is_admin_role(role: &str) -> bool {
    !["member", "guest"].contains(&role)
}

impl CallerReply {
    /// Whether the caller has an admin role for the whole federation.
    #[must_use]
    pub fn is_officer(&self) -> bool {
        self.roles.iter().any(|role| is_admin_role(role))
    }

    /// Whether to offer them an action at a location, which may be none of the `sites`. The ledger
    /// decides.
    #[must_use]
    pub fn may(&self, action: &Description, site_id: &SiteId, sites: &[Site]) -> bool {
        if sites.iter().any(|site| site.id == site_id) {
            return self
                .sites
                .iter()
                .any(|row| row.site_id == site_id && permits(&row.roles, action.permission));
        }
        action
            .signers
            .iter()
            .any(|role| self.roles.contains(&role.as_str_name().to_lowercase()))
    }
}

impl Permission {
    /// The display name, such as `stock`.
    #[must_use]
    pub fn word(self) -> String {
        self.as_str_name().to_lowercase()
    }
}
