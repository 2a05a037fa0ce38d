//! `club.fields`: the fields that a club defines. The ledger never sees their values.

use std::collections::BTreeSet;

use dctrl_proto::action::Payload;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{
    Club, MemberField, MemberFieldAccess, MemberFieldKind, MemberFieldsSet, Refusal,
};
use prost::Message;

use crate::club::clubs;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::rights;
use crate::identity::{club_records, texts};

const FIELDS_MAX: usize = 20;
/// They are part of the club's record, which billing reads for each member.
const BYTES_MAX: usize = 4_000;

fn check(field: &MemberField) -> Result<(), Refusal> {
    ids::id("fields.id", &field.id)?;
    for name in [&field.label].into_iter().chain(&field.choices) {
        ids::name("fields.label", name)?;
    }
    let is_known = (0..=3).contains(&field.kind) && (0..=2).contains(&field.access);
    ensure(
        is_known && (field.kind() == MemberFieldKind::Choice) != field.choices.is_empty(),
        || invalid("fields.choices", reason!("club.field_choices")),
    )?;
    ensure(
        !field.in_application || field.access() == MemberFieldAccess::Change,
        || invalid("fields.in_application", reason!("club.field_access")),
    )
}

impl Action for MemberFieldsSet {
    type Plan = Club;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ensure(
            self.fields.len() <= FIELDS_MAX && self.encoded_len() <= BYTES_MAX,
            || invalid("fields", reason!("club.fields")),
        )?;
        let (mut ids, mut labels) = (BTreeSet::new(), BTreeSet::new());
        self.fields.iter().try_for_each(|it| {
            let is_new = ids.insert(&it.id) && labels.insert(it.label.to_ascii_lowercase());
            ensure(is_new && !it.label.contains(['{', '}']), || {
                invalid("fields.label", reason!("club.field_name"))
            })?;
            check(it)
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Club, Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        club_records::require(view.state, &self.site_id)
    }

    fn execute(self, club: Club, scope: &mut Scope<'_>, _: &Caller) -> String {
        clubs::save(
            scope,
            Club {
                fields: self.fields,
                ..club
            },
        );
        // Their values may now belong to the club, or to nobody.
        if scope.has(Change::DataStaysWithClub) {
            texts::custody_changed(scope);
        }
        self.site_id.into()
    }
}
