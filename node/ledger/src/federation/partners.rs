//! Other federations, whose members are guests here while ours are guests there.
//!
//! Two ledgers cannot change at once. So each writes numbered [`messages`] into one row of its own
//! state, and the other takes that row when its proof holds ([`origin`]): each partner message is
//! carried out once and in its order, whoever carries it and however late. On that rest [`calls`]
//! with their deadlines, [`visits`] of our members, [`guests`], and [`money`].

mod actions {
    pub(super) mod contract;
    pub(super) mod deliver;
    pub(super) mod settle;
    pub(super) mod visit;
}
pub(crate) mod agree;
mod calls;
pub(crate) mod catch_up;
pub(crate) mod guests;
mod keys;
pub(super) mod limits;
mod messages;
pub(crate) mod money;
mod origin;
pub(crate) mod query;
mod records;
pub(super) mod rounds;
pub(crate) mod visits;
mod watch;

use dctrl_proto::v1::{Partner, Refusal};

use crate::StateRead;
use crate::core::feature::{Feature, SiteBlocker};
use crate::core::refuse::not_found;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::core::tree::Provable;

pub(crate) static FEATURE: Feature = Feature {
    name: "partners",
    tables: &[keys::TABLES],
    actions: actions![
        PartnerAsk,
        PartnerDeliver,
        PartnerEnd,
        PartnerOpen,
        PartnerPay,
        PartnerSettle,
        VisitBegin,
        VisitEnd
    ],
    records: &records::SOURCES,
    deadlines: &[
        &calls::DEADLINES,
        &guests::RESTS,
        &money::MONTHS,
        &watch::CHECKS,
    ],
    provable: &[Provable::for_officers(keys::DISPATCHES)],
    conclude: watch::conclude,
    audit: money::audit,
    owed_to_partners_sats: money::owed_sats,
    blocks_action: guests::require_allowed,
    blocks_member_leaving: visits::require_home,
    blocks_site_removal: &[SiteBlocker::any(
        14,
        || reason!("part/site_partners"),
        |state, id| {
            let mut open = all(state).into_iter().flat_map(|one| one.site_ids);
            open.any(|site| site == id)
        },
    )],
    ..Feature::NONE
};

fn find(state: &dyn StateRead, id: &str) -> Result<Partner, Refusal> {
    tables::read(state, &keys::partner(id)).ok_or_else(|| not_found(reason!("partner", id)))
}

pub(crate) fn all(state: &dyn StateRead) -> Vec<Partner> {
    tables::rows(state, keys::PARTNERS).collect()
}

/// Saves it, and emits what has changed.
fn save(scope: &mut Scope<'_>, partner: &Partner) {
    let before = find(scope, &partner.id).ok();
    if before.as_ref() == Some(partner) {
        return;
    }
    scope.put(keys::partner(&partner.id), partner);
    scope.emit_record(records::partner(partner.clone()));
    if before.as_ref().map(records::reciprocal) != Some(records::reciprocal(partner)) {
        scope.emit_record(records::reciprocal(partner));
    }
}

/// Works on one that is known to be there. Whoever is given it saves nothing.
fn change<T>(
    scope: &mut Scope<'_>,
    id: &str,
    work: impl FnOnce(&mut Scope<'_>, &mut Partner) -> T,
) -> T {
    let mut partner = tables::must(find(scope, id));
    let done = work(scope, &mut partner);
    save(scope, &partner);
    done
}
