//! `door.open`: a member's key in the place of a fob.

use dctrl_proto::site::is_admin_role;
use dctrl_proto::v1::{DoorOpen, MemberId, Passage, Refusal, Verdict};

use crate::club::doors;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{denied, ensure};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::rights;
use crate::vending::machines;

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
        match at.for_member(view.state, own) {
            Verdict::Open | Verdict::SwitchedOff => {}
            Verdict::Locked => {
                return Err(denied(
                    "member.locked",
                    "Pay your dues, and doors open again at once.",
                ));
            }
            _ => return Err(denied("door.role", "This door is not for you.")),
        }
        ensure(at.door.by_phone, || {
            denied("door.by_phone", "This door opens for fobs only.")
        })?;
        let mut plain = rights::roles(view.state, own, &at.machine.site);
        for role in plain.iter_mut().filter(|role| is_admin_role(role)) {
            "member".clone_into(role);
        }
        ensure(caller.has_admin_key() || at.door.is_for(&plain), || {
            denied("key.limited", "This door takes a key that is for the desk.")
        })?;
        machines::sellable::require_alive(view, &at.machine)?;
        Ok(own.to_owned())
    }

    fn execute(self, member_id: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        doors::order(scope, &self.machine_id, 0, Verdict::Open);
        let mut entry = Passage {
            machine_id: self.machine_id,
            time_ms: scope.time_ms(),
            member_id,
            verdict: Verdict::Open.into(),
            ..Passage::default()
        };
        doors::access_log::note(scope, &mut entry);
        entry.machine_id.into()
    }
}
