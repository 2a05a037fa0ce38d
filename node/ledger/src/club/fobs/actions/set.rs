//! `fob.set`: only its member lets a fob spend, or open the doors of other sites. Else one operator
//! could make a key to anybody's tab.

use dctrl_proto::v1::{Fob, FobSet, Refusal, Sats};

use crate::club::fobs::{self, keys};
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::money::HOUR_MS;
use crate::core::refuse::{ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};

impl Action for FobSet {
    type Plan = Fob;

    fn check(&self) -> Result<(), Refusal> {
        ids::bytes32("fob_id", &self.fob_id)?;
        ensure(
            self.pin_day_sats == Sats::ZERO || self.pin_day_sats > self.day_sats,
            || invalid("pin_day_sats", reason!("fob.pin_sum")),
        )
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let fob = fobs::find(view.state, &self.fob_id)?;
        ensure(fob.member_id == caller.member_id()?, fobs::unknown)?;
        fobs::require_valid(&fob)?;
        caller.require_full()?;
        Ok(fob)
    }

    fn execute(self, mut fob: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        (fob.confirmed, fob.day_sats, fob.pin_day_sats) = (true, self.day_sats, self.pin_day_sats);
        fob.everywhere = self.everywhere && !fob.is_local;
        if self.new_pin || fob.pin_day_sats == Sats::ZERO {
            (fob.has_pin, fob.wrong_pins) = (false, 0);
            scope.delete(keys::pin(&fob.id));
        }
        let lacks_pin = fob.pin_day_sats > Sats::ZERO && !fob.has_pin;
        fob.new_pin_until_ms = if lacks_pin {
            scope.time_ms() + HOUR_MS
        } else {
            0
        };
        fobs::save(scope, &fob);
        hex::encode(fob.id)
    }
}
