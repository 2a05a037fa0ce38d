//! `machine.doubt`: a node has had no sign of life from machines that have a [`lease`].

use dctrl_proto::v1::{MachineDoubt, Refusal};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::machine_records;
use crate::vending::machines::{self, lease};

/// In one action.
pub(in crate::vending::machines) const MACHINES_MAX: usize = 100;

impl Action for MachineDoubt {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        ensure((1..=MACHINES_MAX).contains(&self.machine_ids.len()), || {
            invalid("machine_ids", reason!("machine.doubt", max = MACHINES_MAX))
        })?;
        (self.machine_ids.iter()).try_for_each(|id| ids::id("machine_ids", id))
    }

    /// A lease can end while this is on its way, which must not void the doubts about the others.
    fn guard(&self, _: &View<'_>, _: &Caller) -> Result<(), Refusal> {
        Ok(())
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, caller: &Caller) -> String {
        for id in &self.machine_ids {
            let mut machine = machine_records::find(scope, id).unwrap_or_default();
            if machine.lease_ms == 0 || machine.doubted_by.contains(&caller.node()) {
                continue;
            }
            let view = scope.view();
            machine.doubted_by.push(caller.node());
            machine.doubted_by.retain(|seat| view.federation.has(*seat));
            if machine.doubted_by.len() >= view.federation.one_honest() {
                if !lease::is_silent(&view, &machine) {
                    let heard_ms = view.time_ms.saturating_sub(lease::doubt_after_ms(&view));
                    machine.heartbeat_at_ms = machine.heartbeat_at_ms.max(heard_ms);
                }
                machine.lease_ms = 0;
                machine.doubted_by.clear();
            }
            machines::save(scope, machine);
        }
        String::new()
    }
}
