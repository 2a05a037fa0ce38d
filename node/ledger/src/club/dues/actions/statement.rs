//! `dues.statement`: up to which day nobody's bank transfer can have been missed.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{Club, DuesStatement, Refusal};

use crate::club::{clubs, dues};
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::club_records;
use crate::identity::sites::rights;

impl Action for DuesStatement {
    type Plan = Club;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::day("until", &self.until)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        rights::site(view.state, caller, Self::ACTION, &self.site_id)?;
        let club = club_records::require(view.state, &self.site_id)?;
        ensure(
            dues::day(&self.until) <= club.clocks().day(view.time_ms),
            || precond(reason!("dues.until")),
        )?;
        Ok(club)
    }

    fn execute(self, mut club: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        club.statement_until = club.statement_until.max(self.until);
        clubs::save(scope, club);
        self.site_id.into()
    }
}
