//! Counts what a handover has moved for its new operator, since the old one cannot remove it.

use dctrl_proto::v1::{MemberId, SiteId, SiteOwner};

use crate::club::{doors, fobs, workshop};
use crate::community::storage_boxes;
use crate::core::scope::{Change, Scope};
use crate::federation::decisions::recount;
use crate::federation::side_chains;
use crate::hosting::{addons, api_keys, webhooks};
use crate::identity::sites::{self, people};
use crate::identity::{machine_records, members};

pub(super) fn pass_on(scope: &mut Scope<'_>, owner: &SiteOwner) {
    for site in sites::subtree(scope, &owner.site_id) {
        pass_on_at(scope, &site.id, &owner.operator_id);
    }
    for chain in Vec::from_iter(side_chains::running(scope)) {
        if sites::is_within(scope, &chain.site_id, &owner.site_id) {
            side_chains::RUNNING.pass_on(scope, &chain.name, &owner.operator_id);
        }
    }
    if scope.has(Change::NoHoldOnOthers) {
        recount::begin(scope);
    }
}

fn pass_on_at(scope: &mut Scope<'_>, site_id: &SiteId, to: &MemberId) {
    sites::QUOTA.pass_on(scope, site_id, to);
    for id in sites::machines_at(scope, site_id) {
        machine_records::ENABLED.pass_on(scope, &id, to);
        machine_records::REGISTERED.pass_on(scope, &id, to);
        doors::QUOTA.pass_on(scope, &id, to);
    }
    for row in people::at(scope, site_id).iter().filter(|row| row.home) {
        members::QUOTA.pass_on(scope, &row.member_id, to);
    }
    for fob in fobs::given_by(scope, site_id) {
        fobs::QUOTA.pass_on(scope, &hex::encode(fob.id), to);
    }
    for quota in [
        &addons::QUOTA,
        &api_keys::QUOTA,
        &storage_boxes::QUOTA,
        &webhooks::QUOTA,
        &workshop::TOOL_QUOTA,
        &workshop::TRAINING_QUOTA,
    ] {
        for id in quota.ids_at(scope, site_id) {
            quota.pass_on(scope, &id, to);
        }
    }
}
