//! `machine.set`: register a machine or change its site, keys or whether it sells.

use dctrl_proto::action::Payload;
use dctrl_proto::order::NO_RECEIPT;
use dctrl_proto::v1::{Machine, MachineSet, Refusal};

use crate::core::caller::{Caller, Principal, hold_key};
use crate::core::refuse::{denied, ensure, exists, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, public_key};
use crate::identity::machine_records;
use crate::identity::sites::{self, rights};
use crate::vending::machines::{self, FIRST_INCARNATION};

/// Checks the part of a machine's record that people decide.
pub(crate) fn check_machine(at: &str, machine: &Machine) -> Result<(), Refusal> {
    ids::id(&format!("{at}.id"), &machine.id)?;
    ids::text(&format!("{at}.site"), &machine.site)?;
    ids::bytes32(&format!("{at}.key"), &machine.key)?;
    ids::bytes32(&format!("{at}.curve_key"), &machine.curve_key)
}

impl Action for MachineSet {
    type Plan = Machine;

    fn check(&self) -> Result<(), Refusal> {
        let machine = self.machine.as_ref().ok_or_else(|| {
            let message = "The machine is missing.";
            invalid("machine", "machine", message)
        })?;
        check_machine("machine", machine)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Machine, Refusal> {
        let wanted = self.machine.clone().unwrap_or_default();
        rights::require(view.state, caller, Self::ACTION, &wanted.site)?;
        if let Ok(before) = machine_records::find(view.state, &wanted.id) {
            rights::require(view.state, caller, Self::ACTION, &before.site)?;
            let is_owned = |site| sites::find(view.state, site).is_some();
            ensure(is_owned(&before.site) || !is_owned(&wanted.site), || {
                let message = "This machine is everybody's. More than half of the operators \
                               decide whose it becomes: propose it.";
                denied("site.together", message)
            })?;
        }
        if view.protocol_version > 0 {
            public_key::check_harmless("machine.key", &wanted.key)?;
        }
        let key_owner = Principal::find(view.state, &wanted.key);
        let own = Principal::Machine(wanted.id.clone());
        ensure(key_owner.is_none_or(|key_owner| key_owner == own), || {
            exists("machine.key", "Somebody else holds this key.")
        })?;
        Ok(wanted)
    }

    /// Takes over what people decide; the ledger's own fields stay.
    fn execute(self, wanted: Machine, scope: &mut Scope<'_>, _: &Caller) -> String {
        let id = wanted.id.clone();
        let mut machine = machine_records::find(scope, &id).unwrap_or_else(|_| Machine {
            id: id.clone(),
            incarnation: FIRST_INCARNATION,
            last_receipt_hash: NO_RECEIPT.to_vec(),
            ..Machine::default()
        });
        let who = Principal::Machine(id.clone());
        hold_key(scope, &who, &machine.key, &wanted.key);
        machine.site = wanted.site;
        machine.key = wanted.key;
        machine.curve_key = wanted.curve_key;
        machine.enabled = wanted.enabled;
        machines::save(scope, machine);
        id.into()
    }
}
