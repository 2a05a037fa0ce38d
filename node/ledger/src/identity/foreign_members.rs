//! Members who belong to a partner federation, and what is refused to them here.
//!
//! `federation::partners` writes these records and lists the tables.

use dctrl_proto::site::{Permission, is_admin_role};
use dctrl_proto::v1::{Guest, Member, MemberId, Partner, Refusal, SiteId};

use crate::StateRead;
use crate::core::keys::text;
use crate::core::refuse::{denied, ensure};
use crate::core::scope::View;
use crate::core::tables;
use crate::identity::members;
use crate::identity::sites::{self, rights};

pub(crate) const FOREIGN: &[u8] = b"partner-member/";
pub(crate) const PARTNERS: &[u8] = b"partner/";

/// Of a member who is none of ours: the key of the guest, or nothing for a partner itself.
pub(crate) fn key(member_id: &MemberId) -> Vec<u8> {
    text(FOREIGN, member_id)
}

/// The guest record of a member, if they are a guest.
pub(crate) fn guest(state: &dyn StateRead, member_id: &MemberId) -> Option<Guest> {
    tables::read(
        state,
        &state.get(&key(member_id)).filter(|key| !key.is_empty())?,
    )
}

/// Whether a member is a guest, or stands for a partner.
pub(crate) fn is_foreign(state: &dyn StateRead, member_id: &MemberId) -> bool {
    state.get(&key(member_id)).is_some()
}

/// Refuses to give such a one what only our members have.
pub(crate) fn require_ours(state: &dyn StateRead, member_id: &MemberId) -> Result<(), Refusal> {
    ensure(!is_foreign(state, member_id), || {
        denied(reason!("guest.foreign", member_id))
    })
}

/// Whether a site is closed to a guest's federation. Taking all guests' roles away can take many blocks.
pub(crate) fn is_shut_out(view: &View<'_>, member_id: &MemberId, site_id: &SiteId) -> bool {
    let state = view.state;
    let is_open = |partner: Partner| {
        partner.welcomes
            && sites::lineage(state, site_id).any(|site| partner.site_ids.contains(&site.id))
    };
    guest(state, member_id).is_some_and(|it| {
        !tables::read(state, &text(PARTNERS, &it.partner_id)).is_some_and(is_open)
    }) && !rights::roles(state, member_id, site_id)
        .iter()
        .any(|role| is_admin_role(role))
}

/// Refuses a guest's prepaid balance where they are not welcome.
pub(crate) fn require_welcome(
    view: &View<'_>,
    member_id: &MemberId,
    site_id: &SiteId,
) -> Result<(), Refusal> {
    let may = !is_foreign(view.state, member_id)
        || (rights::has(view.state, member_id, site_id, Permission::Tab)
            && !is_shut_out(view, member_id, site_id));
    ensure(may, || denied(reason!("guest.welcome")))
}

/// A guest with one more device. If there is no room, it takes the place of the first one.
pub(crate) fn with_key(mut member: Member, key: &[u8], time_ms: u64) -> Member {
    if member.key.is_empty() || member.keys.len() + 1 >= members::KEYS_MAX {
        member.key = key.to_vec();
    } else {
        member.keys.push(dctrl_proto::v1::MemberKey {
            key: key.to_vec(),
            label: "from home".to_owned(),
            since_ms: time_ms,
            ..Default::default()
        });
    }
    member
}
