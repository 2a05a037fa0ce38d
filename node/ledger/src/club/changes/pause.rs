//! `membership.pause`: some days are not billed, and open no door.

use dctrl_proto::action::Payload;
use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{Days, MemberEvent, MembershipPause, Refusal};

use crate::club::dues::{File, day, rebilling};
use crate::club::member_records::history;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::club_records;
use crate::identity::sites::rights;

impl Action for MembershipPause {
    /// The pause to keep, and the first day whose billing changes.
    type Plan = (Option<Days>, Day);

    fn check(&self) -> Result<(), Refusal> {
        ids::id("member_id", &self.member_id)?;
        self.pause.iter().try_for_each(|it| {
            ids::day("pause.from_on", &it.from_on)?;
            ids::day("pause.to_on", &it.to_on)?;
            ensure(it.from_on <= it.to_on, || {
                invalid("pause.to_on", reason!("membership.pause"))
            })
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        rights::require(
            view.state,
            caller,
            Self::ACTION,
            &club_records::site_of(view.state, &self.member_id),
        )?;
        let (membership, _, today) = super::changeable(view, &self.member_id, caller.member_id()?)?;
        let (before, mut now) = (membership.pause, self.pause.clone());
        ensure(before != now, || precond(reason!("membership.same")))?;
        // The days of a pause that have passed are never billed afterwards.
        if let Some(running) = before.as_ref().filter(|it| day(&it.from_on) < today) {
            let yesterday = today.plus(-1);
            let kept = now.get_or_insert_with(|| Days {
                to_on: yesterday.to_string(),
                ..running.clone()
            });
            ensure(kept.from_on == running.from_on, || {
                precond(reason!("membership.pause_begun"))
            })?;
            super::require_day(day(&kept.to_on), yesterday, today)?;
            let first = day(&kept.to_on).min(day(&running.to_on)).plus(1);
            return Ok((now, first));
        }
        for written in now.iter().flat_map(|it| [&it.from_on, &it.to_on]) {
            super::require_day(day(written), today.plus(-super::BACK_DAYS_MAX), today)?;
        }
        let first = before.iter().chain(&now).map(|it| day(&it.from_on)).min();
        Ok((now, first.unwrap_or(today)))
    }

    fn execute(self, (pause, first): Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let (id, by_id) = (&self.member_id, &caller.signing_member().id);
        super::count(scope, id, by_id);
        history::record(
            scope,
            match self.pause {
                Some(Days { from_on, to_on }) => MemberEvent {
                    from_on,
                    to_on,
                    ..MemberEvent::new("paused", id, by_id)
                },
                None => MemberEvent::new("pause-ended", id, by_id),
            },
        );
        rebilling::change(scope, id, first, |_, file: &mut File| {
            file.membership.pause = pause;
            super::allow_objection(&mut file.membership, first.max(file.today), file.today);
        });
        self.member_id.into()
    }
}
