//! `fob.rekey`: a site gives its fobs new ids, under a fob key that no other site has.
//!
//! The ledger cannot check the new ids. So the fobs then work only at this site, whose operator could
//! copy them anyway.

use std::collections::BTreeSet;

use dctrl_proto::action::Payload;
use dctrl_proto::credential::FOB;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{Fob, FobRekey, Refusal};

use crate::StateRead;
use crate::club::fobs::{self, keys};
use crate::core::caller::Caller;
use crate::core::refuse::{ensure, exists, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, public_key};
use crate::identity::credentials::{self, Maker};
use crate::identity::responsibility;
use crate::identity::sites::rights;

const CHANGES_MAX: usize = 100;

impl Action for FobRekey {
    /// The fob of each change, as it was.
    type Plan = Vec<Fob>;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        let named: BTreeSet<_> = self
            .changes
            .iter()
            .flat_map(|one| [&one.before, &one.after])
            .collect();
        ensure(
            self.changes.len() <= CHANGES_MAX && named.len() == 2 * self.changes.len(),
            || invalid("changes", reason!("fob.changes", max = CHANGES_MAX)),
        )?;
        self.changes
            .iter()
            .try_for_each(|one| public_key::check("changes.after", &one.after))
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Vec<Fob>, Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        let mut all = Vec::new();
        for change in &self.changes {
            let fob = fobs::find(view.state, &change.before)?;
            ensure(fob.site_id == self.site_id, fobs::unknown)?;
            ensure(fobs::find(view.state, &change.after).is_err(), || {
                exists(reason!("fob.taken/new_id"))
            })?;
            all.push(fob);
        }
        Ok(all)
    }

    fn execute(self, all: Vec<Fob>, scope: &mut Scope<'_>, caller: &Caller) -> String {
        scope.put_bytes(keys::rekeyed(&self.site_id), &[]);
        let operator_id = responsibility::for_site(scope, &self.site_id);
        for (change, before) in self.changes.into_iter().zip(all) {
            // An earlier change may have given it another origin.
            let before = fobs::find(scope, &before.id).unwrap_or(before);
            for other in fobs::elsewhere(scope, &before) {
                fobs::save(
                    scope,
                    &Fob {
                        origin: change.after.clone(),
                        ..other
                    },
                );
            }
            if let Some(spent) = scope.get(&keys::spent(&before.id)) {
                scope.put_bytes(keys::spent(&change.after), &spent);
            }
            let record = (scope.has(Change::Credentials))
                .then(|| credentials::find(scope, FOB, &hex::encode(&before.id)));
            fobs::remove(scope, &before);
            let fob = Fob {
                id: change.after,
                is_local: true,
                everywhere: false,
                has_pin: false,
                wrong_pins: 0,
                new_pin_until_ms: 0,
                last: None,
                ..before
            };
            fobs::insert(scope, &fob);
            if let Some(it) = record.flatten() {
                credentials::amend(scope, it, &hex::encode(&fob.id), &Maker::of(caller));
            }
            if !fob.revoked {
                fobs::QUOTA.take(scope, &hex::encode(&fob.id), &operator_id);
            }
        }
        self.site_id.into()
    }
}
