//! The personal parts of a membership: its groups, its reduction and a ban.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{MemberId, Membership, Standing};
use prost::Message;

use crate::StateRead;
use crate::club::clubs::{self, FORMER};
use crate::core::feature::Reaches;
use crate::core::personal::{ErasedAt, PersonalTable, TextUse, VisitText};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::club_records;

pub(super) const TABLES: &[PersonalTable] = &[
    PersonalTable::of_texts(club_records::MEMBERSHIPS, texts),
    PersonalTable {
        table: FORMER,
        texts,
        erase: erase_former,
    },
];

pub(crate) fn visit_groups(membership: &mut Membership, visit: &mut VisitText<'_>) {
    for group in membership
        .terms
        .iter_mut()
        .flat_map(|terms| &mut terms.groups)
    {
        visit(&TextUse::group(&membership.site_id), group);
    }
}

fn texts(_: &dyn StateRead, key: &[u8], value: &[u8], visit: &mut VisitText<'_>) -> Vec<u8> {
    let mut membership = tables::decode(key, value);
    visit_groups(&mut membership, visit);
    membership.encode_to_vec()
}

/// What is left after an erasure.
pub(crate) fn erased(scope: &Scope<'_>, mut membership: Membership) -> Membership {
    if let Some(terms) = &mut membership.terms {
        (terms.groups, terms.reduction_percent) = (Vec::new(), 0);
        terms.chosen_amount = 0;
    }
    membership.erasure_asked_on.clear();
    membership.accepted.clear();
    if membership.standing() == Standing::Banned && !scope.has(Change::DataStaysWithClub) {
        membership.set_standing(Standing::Left);
    }
    if membership.standing() == Standing::Left {
        membership.cause.clear();
    }
    membership
}

pub(super) fn member_erased(scope: &mut Scope<'_>, member_id: &MemberId, reaches: &Reaches<'_>) {
    if let Ok(membership) = club_records::membership(scope, member_id)
        && reaches(scope, &membership.site_id)
    {
        let left = erased(scope, membership);
        clubs::keep(scope, &left);
    }
}

fn erase_former(scope: &mut Scope<'_>, key: &[u8], value: &[u8], erased_at: ErasedAt) {
    let former: Membership = tables::decode(key, value);
    if erased_at(scope, &former.member_id, &former.site_id).is_some() {
        let left = erased(scope, former);
        scope.put(key.to_vec(), &left);
    }
}
