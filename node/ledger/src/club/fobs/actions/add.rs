//! `fob.add`: a site gives out a fob.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{Fob, FobAdd, Refusal, RefusalCode};

use crate::StateRead;
use crate::club::fobs::{self, FOBS_MAX, keys};
use crate::core::caller::Caller;
use crate::core::refuse::{ensure, exhausted, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, public_key, tables};
use crate::identity::responsibility;
use crate::identity::sites::rights;

/// From one site, with those that are revoked, of which the oldest makes room.
const PER_MEMBER_MAX: usize = 8;

fn count(state: &dyn StateRead) -> u64 {
    tables::read(state, keys::COUNT).unwrap_or_default()
}

fn indexes(fob: &Fob) -> [Vec<u8>; 2] {
    [
        keys::of_member(&fob.member_id, &fob.id),
        keys::of_site(&fob.site_id, &fob.id),
    ]
}

impl Action for FobAdd {
    type Plan = Vec<Fob>;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id("member_id", &self.member_id)?;
        ids::text("label", &self.label)?;
        public_key::check("fob_id", &self.fob_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let state = view.state;
        rights::site(state, caller, Self::ACTION, &self.site_id)?;
        ensure(
            !rights::roles(state, &self.member_id, &self.site_id).is_empty(),
            || {
                precond(
                    "fob.member",
                    format!("{} has no role at {}.", self.member_id, self.site_id),
                )
            },
        )?;
        let mut gone = Vec::from_iter(fobs::find(state, &self.fob_id));
        ensure(
            gone.iter()
                .all(|before| before.revoked && before.site_id == self.site_id),
            || {
                Refusal::field(
                    RefusalCode::Exists,
                    "fob.taken",
                    "fob_id",
                    "This fob is given out. Its site can block it, and give it out again.",
                )
            },
        )?;
        let mut theirs = fobs::of(state, &self.member_id);
        theirs.retain(|one| one.id != self.fob_id && one.site_id == self.site_id);
        if theirs.len() >= PER_MEMBER_MAX {
            let oldest = theirs
                .into_iter()
                .filter(|one| one.revoked)
                .min_by_key(|one| one.added_ms);
            gone.push(oldest.ok_or_else(|| {
                exhausted(
                    "fob.count",
                    format!("A member has {PER_MEMBER_MAX} fobs of a site at most."),
                )
            })?);
        }
        fobs::QUOTA.require(view, &responsibility::for_site(state, &self.site_id))?;
        let has_room = !gone.is_empty() || count(state) < FOBS_MAX;
        ensure(has_room || responsibility::is_tracked(view), || {
            exhausted(
                "fob.count",
                format!("A federation has {FOBS_MAX} fobs at most."),
            )
        })?;
        Ok(gone)
    }

    fn execute(self, gone: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        scope.put(
            keys::COUNT.to_vec(),
            &(count(scope) + 1 - gone.len() as u64),
        );
        for fob in gone {
            let own = [keys::fob, keys::pin, keys::spent].map(|key| key(&fob.id));
            for key in own.into_iter().chain(indexes(&fob)) {
                scope.delete(key);
            }
        }
        let fob = Fob {
            id: self.fob_id,
            member_id: self.member_id,
            site_id: self.site_id,
            label: self.label,
            added_ms: scope.time_ms(),
            ..Fob::default()
        };
        for key in indexes(&fob) {
            scope.put_bytes(key, &fob.id);
        }
        fobs::save(scope, &fob);
        fobs::QUOTA.take(
            scope,
            &hex::encode(&fob.id),
            &responsibility::for_site(scope, &fob.site_id),
        );
        hex::encode(fob.id)
    }
}
