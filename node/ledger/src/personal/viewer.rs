//! Decides for whom a data custodian decrypts a text. A role in the federation is not enough.

use dctrl_proto::site::{Permission, is_admin_role, permits};
use dctrl_proto::text::Encrypted;
use dctrl_proto::v1::{
    CredentialOrigin, MemberId, Membership, SiteId, SiteMember, TextKey, TextKeyKind, TextReaders,
};

use crate::StateRead;
use crate::community::{messages, tasks};
use crate::core::audience::Reader;
use crate::identity::sites::{self, groups, rights};
use crate::identity::visibility::reader;
use crate::identity::{club_records, members, texts};

/// A reader of personal texts, with their current rights. The default is a stranger.
#[derive(Clone, Debug, Default)]
pub struct Viewer {
    member_id: MemberId,
    sites: Vec<SiteMember>,
    /// For a site's webhook, which is no member.
    site_id: SiteId,
    /// The only club whose texts they read, if somebody at that club could be behind them.
    only_club: Option<SiteId>,
    is_officer: bool,
    reads_all: bool,
}

impl Viewer {
    /// The node itself, or anybody at a node whose settings let everybody read everything.
    #[must_use]
    pub fn trusted() -> Self {
        Self {
            reads_all: true,
            ..Self::default()
        }
    }

    /// A site's webhook. It may read texts meant for all staff or all members, there and below.
    #[must_use]
    pub fn of_site(site_id: &SiteId) -> Self {
        Self {
            site_id: site_id.clone(),
            ..Self::default()
        }
    }

    /// The holder of a key.
    #[must_use]
    pub fn of_key(state: &dyn StateRead, key: &[u8]) -> Self {
        let caller = reader::caller(state, key).unwrap_or_default();
        let member = caller.member.unwrap_or_default();
        let viewer = Self {
            member_id: member.id.clone(),
            sites: caller.sites,
            is_officer: reader::reader(state, key) == Reader::Officer,
            ..Self::default()
        };
        match !member.id.is_empty() && member.origin_of(key) == CredentialOrigin::Staff {
            true => viewer.within(state, &club_records::site_of(state, &member.id)),
            false => viewer,
        }
    }

    /// The same reader, for the texts of one site's club only.
    #[must_use]
    pub fn within(self, state: &dyn StateRead, site_id: &SiteId) -> Self {
        Self {
            only_club: Some(club_id(state, site_id)),
            ..self
        }
    }

    /// The recipient of an email, who may have no key.
    #[must_use]
    pub fn of_member(state: &dyn StateRead, member_id: &MemberId) -> Self {
        let key = members::find(state, member_id).unwrap_or_default().key;
        Self {
            member_id: member_id.clone(),
            ..Self::of_key(state, &key)
        }
    }

    /// Whether they may know what a club's groups are called.
    #[must_use]
    pub fn knows_groups(&self, state: &dyn StateRead, club_id: &SiteId) -> bool {
        let is_of_club = |row: &SiteMember| {
            club_records::nearest(state, &row.site_id).is_some_and(|club| club.site_id == club_id)
        };
        self.reads_all
            || self
                .sites
                .iter()
                .any(|row| row.roles.iter().any(|role| is_admin_role(role)) && is_of_club(row))
    }

    /// Whether they may read all of a site's access log. `made_for` is the club whose key it is under.
    #[must_use]
    pub fn reads_log(
        &self,
        state: &dyn StateRead,
        site_id: &SiteId,
        made_for: Option<&SiteId>,
    ) -> bool {
        // What was recorded before a site left its club stays with that club.
        let left = made_for.filter(|it| **it != club_id(state, site_id));
        let site_id = left.unwrap_or(site_id);
        let reads =
            |row: &SiteMember| row.site_id == site_id && permits(&row.roles, Permission::Read);
        self.reads_all || self.sites.iter().any(reads)
    }

    /// Whether this member's entries in an access log at this site are their own.
    #[must_use]
    pub fn has_made(&self, state: &dyn StateRead, site_id: &SiteId, member_id: &MemberId) -> bool {
        !self.member_id.is_empty()
            && *member_id == self.member_id
            && self
                .only_club
                .iter()
                .all(|it| *it == club_id(state, site_id))
    }

    /// Whether the viewer may read a text that is encrypted with `key` and addressed to `readers`.
    #[must_use]
    pub fn may_read(
        &self,
        state: &dyn StateRead,
        key: &TextKey,
        readers: &TextReaders,
        text: &Encrypted,
    ) -> bool {
        if self.reads_all {
            return true;
        }
        let (id, owner) = (&self.member_id, key.owner());
        let site_id = texts::site_of_key(state, key);
        if (self.only_club.iter()).any(|only| *only != club_id(state, &site_id)) {
            return false;
        }
        if readers.only_board {
            return self
                .sites
                .iter()
                .any(|row| row.site_id == site_id && permits(&row.roles, Permission::Resolve));
        }
        // Without a club every operator's vault has the key anyway.
        if self.is_officer && club_records::nearest(state, &site_id).is_none() {
            return true;
        }
        if id.is_empty() {
            return sites::lineage(state, &site_id).any(|site| site.id == self.site_id)
                && (owner.kind() == TextKeyKind::Groups || is_for_site(state, &site_id, readers));
        }
        let membership = || club_records::membership(state, id).unwrap_or_default();
        if owner.kind() == TextKeyKind::Groups {
            // Another club could copy the ciphertext into one of its own memberships.
            let is_in = |own: Membership| {
                own.groups().contains(&text.to_string())
                    && club_records::nearest(state, &own.site_id)
                        .is_some_and(|club| club.site_id == site_id)
            };
            return self.knows_groups(state, &site_id) || is_in(membership());
        }
        let is_staff = || {
            self.sites
                .iter()
                .any(|row| row.site_id == site_id && permits(&row.roles, Permission::Read))
        };
        let is_own_duplicate = || {
            let own = membership();
            own.site_id == site_id && own.merged_member_ids.contains(&owner.member_id)
        };
        let is_member = || {
            rights::belongs(state, id, &site_id)
                || Some(membership())
                    .is_some_and(|one| one.site_id == site_id && one.standing().runs())
        };
        let is_among_members = || {
            (readers.members && is_member())
                || (!readers.group.is_empty()
                    && groups::of(state, id, &site_id).contains(&readers.group))
                || (readers.message_ms > 0
                    && messages::is_for(state, &site_id, readers.message_ms, id))
                || messages::is_addressed_to(state, &site_id, readers, id)
        };
        let has_named_list = || {
            let name = text.to_string();
            tasks::texts::lists_of(state, id).iter().any(|list| {
                list.name == name
                    && list.owner_id == owner.member_id
                    && (!list.owner_id.is_empty() || list.site_id == site_id)
            })
        };
        owner.member_id == id
            || readers.member_ids.contains(id)
            || (readers.staff && (is_staff() || is_own_duplicate()))
            || (site_id == texts::site_of(state, &owner) && is_among_members())
            || (!readers.list_id.is_empty() && tasks::texts::has_list(state, &readers.list_id, id))
            || (readers.is_list_name && has_named_list())
    }
}

fn club_id(state: &dyn StateRead, site_id: &SiteId) -> SiteId {
    club_records::nearest(state, site_id)
        .unwrap_or_default()
        .site_id
}

/// Whether these readers are a site as a whole, and not some of its people.
fn is_for_site(state: &dyn StateRead, site_id: &SiteId, readers: &TextReaders) -> bool {
    let list = tasks::texts::find_list(state, &readers.list_id);
    readers.staff
        || readers.members
        || messages::is_for_all(state, site_id, readers.message_ms)
        || list.is_some_and(|list| list.site_id == site_id)
}
