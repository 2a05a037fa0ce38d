//! Leaves somebody who can run the club after a standby has replaced the only voter.
//!
//! The lost server's operator may have lost every key with it, because a browser keeps its key for
//! one address. The standby now votes alone, so its operator gains nothing here that they could not
//! take. A takeover from several voters changes nobody's rights.

use dctrl_proto::site::Permission;
use dctrl_proto::v1::decision::Kind;
use dctrl_proto::v1::{Club, Decision, MemberId, NodeRoster, RosterNode};
use prost::Message;

use crate::StateRead;
use crate::core::money::DAY_MS;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::nodes::{self, server_keys};
use crate::identity::sites::{people, rights};
use crate::identity::{club_records, members, responsibility};

/// The lost server's operator, until they approve a decision or a month has passed.
pub(super) const ABSENT: &[u8] = b"absent-operator";
const ABSENT_MS: u64 = 30 * DAY_MS;

#[derive(Clone, PartialEq, Message)]
struct Absence {
    #[prost(string, tag = "1")]
    member_id: String,
    #[prost(uint64, tag = "2")]
    until_ms: u64,
}

/// The clubs for which a node's operator is responsible.
pub(super) fn clubs_of(state: &dyn StateRead, node: &RosterNode) -> Vec<Club> {
    let Some(operator) = server_keys::operator(state, node) else {
        return Vec::new();
    };
    tables::rows(state, club_records::CLUBS)
        .filter(|club: &Club| responsibility::for_site(state, &club.site_id) == operator.id)
        .collect()
}

pub(super) fn recovered(scope: &mut Scope<'_>) {
    let (before, now) = (
        nodes::present(scope.overlay().base()),
        scope.next_roster().unwrap_or_default(),
    );
    let ([lost], [heir]) = (&before.nodes[..], &now.nodes[..]) else {
        return scope.delete_if_present(ABSENT.to_vec());
    };
    // A restore or a rewind of the same server changes nothing.
    if lost.seat == heir.seat {
        return;
    }
    scope.delete_if_present(ABSENT.to_vec());
    let Some(former) = server_keys::operator(scope, lost) else {
        return;
    };
    let successor = server_keys::operator(scope, heir).filter(members::is_operator);
    if successor.as_ref() == Some(&former) {
        return;
    }
    let absence = Absence {
        member_id: former.id.to_string(),
        until_ms: scope.time_ms() + ABSENT_MS,
    };
    scope.put(ABSENT.to_vec(), &absence);
    let Some(successor) = successor else {
        return;
    };
    for site_id in responsibility::tops_of(scope, &former.id) {
        let row = people::with(scope, &site_id, &successor.id, &people::operator());
        if people::require_fit(&scope.view(), &row).is_ok() {
            people::save(scope, row);
        }
    }
}

/// The operator without whom this is decided, because they have lost their server. That goes for
/// their sites, their roles and their keys.
pub(crate) fn absent_for(
    state: &dyn StateRead,
    decision: &Decision,
    now_ms: u64,
) -> Option<MemberId> {
    let absence: Absence = tables::read(state, ABSENT)?;
    let absent = MemberId::from(absence.member_id);
    let is_about_them = match decision.kind.as_ref()? {
        Kind::Member(change) => change.member_id == absent,
        Kind::Site(owner) => {
            owner.machine_ids.is_empty()
                && responsibility::for_site(state, &owner.site_id) == absent
        }
        _ => false,
    };
    (is_about_them && now_ms < absence.until_ms).then_some(absent)
}

/// An operator has shown that they can still sign.
pub(crate) fn note_presence(scope: &mut Scope<'_>, id: &MemberId) {
    if tables::read::<Absence>(scope, ABSENT).is_some_and(|it| it.member_id == id.as_str()) {
        scope.delete(ABSENT.to_vec());
    }
}

/// What a club would lack if a standby took over from the only voter.
#[derive(Debug, PartialEq, Eq)]
pub enum SuccessionGap {
    /// No standby's operator could manage it.
    Operator,
    /// No such standby could read its members' personal data.
    Custodian,
}

/// The clubs whose data the only voter keeps, and that none of its standbys could carry on.
#[must_use]
pub fn succession_gaps(state: &dyn StateRead) -> Vec<(Club, SuccessionGap)> {
    let NodeRoster {
        nodes, standbys, ..
    } = nodes::present(state);
    let ([voter], [_, ..]) = (&nodes[..], &standbys[..]) else {
        return Vec::new();
    };
    let inherited = clubs_of(state, voter);
    let gap = |club: Club| {
        let could_manage = |standby: &&RosterNode| {
            let named = server_keys::operator(state, standby);
            let inherits =
                inherited.contains(&club) && named.as_ref().is_some_and(members::is_operator);
            let invited = || server_keys::full_key_holder(state, &standby.operator.as_ref()?.key);
            inherits
                || named
                    .or_else(invited)
                    .is_some_and(|it| rights::has(state, &it.id, &club.site_id, Permission::Manage))
        };
        let able = Vec::from_iter(standbys.iter().filter(could_manage));
        if able.is_empty() {
            return Some((club, SuccessionGap::Operator));
        }
        let is_kept = able
            .iter()
            .any(|one| club.keepers.iter().any(|name| name == one.name()));
        (!is_kept).then_some((club, SuccessionGap::Custodian))
    };
    tables::rows(state, club_records::CLUBS)
        .filter(|club: &Club| club.keepers.iter().any(|name| name == voter.name()))
        .filter_map(gap)
        .collect()
}
