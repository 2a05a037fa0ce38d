//! Reserves the id of a removed site for its last operator.
//!
//! Anybody can send goods or propose a contract to a site, so these cannot keep it from being
//! removed. Reserving its id keeps another operator's new site from inheriting them.

use dctrl_proto::v1::{MemberId, Refusal, SiteId};

use crate::core::keys::text;
use crate::core::refuse::{ensure, exists};
use crate::core::scope::{Change, Scope, View};
use crate::core::tables;
use crate::identity::{responsibility, sites};

/// By site: the operator's id.
pub(crate) const TABLE: &[u8] = b"site-reserved/";
/// By site: the top-level site that it was under.
pub(crate) const TOPS: &[u8] = b"site-reserved-top/";

/// Reserves the id of a site that is about to be removed, if any records still name it.
pub(super) fn before_removal(scope: &mut Scope<'_>, site_id: &SiteId) {
    let blockers = scope.features().flat_map(|it| it.blocks_site_removal);
    if blockers
        .filter_map(|it| it.reserves)
        .any(|exist_at| exist_at(scope, site_id))
    {
        let operator_id = responsibility::for_site(scope, site_id);
        scope.put(text(TABLE, site_id), &operator_id.to_string());
        if scope.has(Change::ReleasesHold) {
            let top = responsibility::top(scope, site_id).unwrap_or_default();
            scope.put(text(TOPS, site_id), &top.to_string());
        }
    } else {
        scope.delete_if_present(text(TABLE, site_id));
    }
}

/// The operator for whom the id of a removed site is reserved.
pub(crate) fn holder(view: &View<'_>, site_id: &SiteId) -> Option<MemberId> {
    if sites::find(view.state, site_id).is_some() {
        return None;
    }
    tables::read::<String>(view.state, &text(TABLE, site_id)).map(MemberId::from)
}

/// The top-level site that a removed site was under, if its id is reserved.
pub(crate) fn former_top(view: &View<'_>, site_id: &SiteId) -> Option<SiteId> {
    holder(view, site_id)?;
    tables::read::<String>(view.state, &text(TOPS, site_id)).map(SiteId::from)
}

/// Refuses an id that is reserved for another operator.
pub(super) fn require_free(
    view: &View<'_>,
    site_id: &SiteId,
    operator_id: &MemberId,
) -> Result<(), Refusal> {
    ensure(
        holder(view, site_id).is_none_or(|id| id == operator_id),
        || exists(reason!("site.reserved")),
    )
}
