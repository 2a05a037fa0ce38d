//! `door.open`: a member's key in the place of a fob.

use dctrl_proto::action::Payload;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{DoorOpen, DoorOrder, MemberId, Passage, Refusal, Verdict};

use crate::club::doors::{self, Entrance};
use crate::club::phones;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{denied, ensure};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::foreign_members;
use crate::identity::sites::rights;
use crate::vending::machines;

/// Refuses a member who may not enter now. Whether the door is switched on is checked elsewhere.
pub(super) fn require_entry(
    view: &View<'_>,
    at: &Entrance,
    member_id: &MemberId,
) -> Result<(), Refusal> {
    let access = match foreign_members::is_shut_out(view, member_id, &at.machine.site) {
        true => Err(Verdict::NoRole),
        false => at.for_member(view.state, member_id),
    };
    match at.verdict(view.state, access, view.time_ms) {
        Verdict::Open | Verdict::SwitchedOff => Ok(()),
        Verdict::Locked => Err(denied(reason!("member.locked/doors"))),
        Verdict::OutsideHours => Err(denied(reason!("door.hours"))),
        _ => Err(denied(reason!("door.role"))),
    }
}

impl Action for DoorOpen {
    type Plan = MemberId;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("machine_id", &self.machine_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        rights::known_machine(view.state, caller, &self.machine_id)?;
        let (at, own) = (
            doors::entrance(view.state, &self.machine_id)?,
            caller.member_id()?,
        );
        require_entry(view, &at, own)?;
        ensure(at.door.by_phone, || denied(reason!("door.by_phone")))?;
        let as_member = at.as_plain_member(view.state, own);
        let as_member = at.verdict(view.state, as_member, view.time_ms);
        ensure(caller.has_admin_key() || as_member == Verdict::Open, || {
            denied(reason!("key.limited/door"))
        })?;
        machines::sellable::require_alive(view, &at.machine)?;
        phones::require_no_relay(view, caller, &self.machine_id)?;
        Ok(own.to_owned())
    }

    fn execute(self, member_id: Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let mut entry = Passage {
            machine_id: self.machine_id.clone(),
            time_ms: scope.time_ms(),
            member_id,
            verdict: Verdict::Open.into(),
            ..Passage::default()
        };
        doors::access_log::note(scope, &mut entry);
        let order = DoorOrder {
            nonce: 0,
            verdict: Verdict::Open.into(),
            expires_at_ms: caller.waits_until_ms(&scope.view(), Self::ACTION),
            entry_number: match scope.has(Change::NothingMovesLate) {
                true => entry.number,
                false => 0,
            },
        };
        doors::order(scope, &self.machine_id, order);
        self.machine_id.into()
    }
}
