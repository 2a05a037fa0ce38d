//! Ends a club's custody, roles, everyday keys and fobs together with their reasons.

use dctrl_proto::v1::{Club, Membership, Standing};

use crate::club::{clubs, fobs, sign_in};
use crate::core::deadlines::Queue;
use crate::core::feature::Feature;
use crate::core::index::{Derived, Index};
use crate::core::migration::Migration;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::club_records;
use crate::identity::persons::{addresses, custodians};
use crate::identity::responsibility::shares;
use crate::identity::sites::{self, people};

const TABLES: &[&[u8]] = &[b"custody-handover/", b"custody-handover-at/"];

pub(crate) static FEATURE: Feature = Feature {
    name: "club_authority",
    tables: &[TABLES, &[addresses::CLUBS]],
    derived: &[Derived::Index(&BY_NODE)],
    deadlines: &[&HANDOVERS],
    watched: &[addresses::CLUBS],
    migrations: &[
        &sign_in::authority::EXISTING,
        &addresses::EXISTING,
        &FORMER_MEMBERS,
        &fobs::authority::EXISTING,
    ],
    node_removed,
    member_left_site: fobs::authority::member_left_site,
    site_removed: fobs::authority::site_removed,
    ..Feature::NONE
};

/// Clubs by the names of their custodians and their biller.
static BY_NODE: Index = Index {
    name: "clubs-by-node",
    table: club_records::CLUBS,
    groups: |key, value| {
        let club: Club = tables::decode(key, value);
        let names = club.keepers.into_iter().chain([club.biller]);
        names.filter(|name| !name.is_empty()).collect()
    },
};

/// By club that has lost a custodian: the others take its keys over.
static HANDOVERS: Queue = Queue {
    table: TABLES[0],
    times: Some(TABLES[1]),
    operator_of: Some(shares::of_site),
    fire: |scope, id| custodians::settle_club(scope, &id.into()),
};

fn node_removed(scope: &mut Scope<'_>, name: &str) {
    for mut club in BY_NODE.rows::<Club>(scope, name) {
        club.keepers.retain(|one| one != name);
        if club.biller == name {
            club.biller.clear();
        }
        HANDOVERS.enqueue(scope, &club.site_id);
        clubs::save(scope, club);
    }
}

/// Ends the role `member` where it has outlived a membership. Somebody whom the club has given a
/// role at its own site since they left keeps everything.
static FORMER_MEMBERS: Migration = Migration {
    name: "former-members",
    table: club_records::MEMBERSHIPS,
    visit: |scope, key, value| {
        let one: Membership = tables::decode(key, value);
        let has_left = one.standing() == Standing::Left
            && !one.joined_on.is_empty()
            && people::find(scope, &one.site_id, &one.member_id).roles == ["guest"];
        if has_left || one.standing() == Standing::Banned {
            people::reduce(scope, &one.member_id, |state, row| {
                (row.roles == ["member"] && sites::is_within(state, &row.site_id, &one.site_id))
                    .then(|| vec!["guest".to_owned()])
            });
        }
    },
};
