//! `machine.set`: register a machine or change its site, keys or whether it sells.

use dctrl_proto::action::Payload;
use dctrl_proto::order::NO_RECEIPT;
use dctrl_proto::v1::{Machine, MachineSet, Offer, Refusal};

use crate::core::caller::{Caller, Principal, hold_key};
use crate::core::refuse::{denied, ensure, exists, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{former_keys, ids, public_key, recovery};
use crate::identity::responsibility;
use crate::identity::sites::{self, rights};
use crate::identity::{machine_records, offers};
use crate::vending::machines::{self, FIRST_INCARNATION, moves};

/// Validates the user-editable fields of a machine's record.
pub(crate) fn check_machine(at: &str, machine: &Machine) -> Result<(), Refusal> {
    ids::id(&format!("{at}.id"), &machine.id)?;
    ids::text(&format!("{at}.site"), &machine.site)?;
    ids::bytes32(&format!("{at}.key"), &machine.key)?;
    ids::bytes32(&format!("{at}.curve_key"), &machine.curve_key)
}

impl Action for MachineSet {
    /// The machine, and the offers that must be accepted before it moves.
    type Plan = (Machine, Vec<Offer>);

    fn check(&self) -> Result<(), Refusal> {
        let machine = self
            .machine
            .as_ref()
            .ok_or_else(|| invalid("machine", reason!("machine/missing")))?;
        check_machine("machine", machine)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let mut wanted = self.machine.clone().unwrap_or_default();
        rights::require(view.state, caller, Self::ACTION, &wanted.site)?;
        let (before, mut offers) = (machine_records::find(view.state, &wanted.id), Vec::new());
        if let Ok(before) = &before {
            rights::require(view.state, caller, Self::ACTION, &before.site)?;
            let is_owned = |site| sites::find(view.state, site).is_some();
            ensure(is_owned(&before.site) || !is_owned(&wanted.site), || {
                denied(reason!("site.together/machine"))
            })?;
            offers = moves::offers(view, caller, before, &wanted.site)?;
            if !offers.is_empty() {
                wanted.site.clone_from(&before.site);
            }
        }
        if !before.as_ref().is_ok_and(|it| it.site == wanted.site) {
            let operator_id = responsibility::for_action(view.state, caller, &wanted.site);
            if machine_records::REGISTERED
                .holder(view.state, &wanted.id)
                .as_ref()
                != Some(&operator_id)
            {
                machine_records::REGISTERED.require(view, &operator_id)?;
            }
        }
        if wanted.enabled && !before.is_ok_and(|one| one.enabled) {
            machine_records::ENABLED.require(
                view,
                &responsibility::for_action(view.state, caller, &wanted.site),
            )?;
        }
        public_key::check_harmless("machine.key", &wanted.key)?;
        let key_owner = Principal::find(view.state, &wanted.key);
        let own = Principal::Machine(wanted.id.clone());
        ensure(key_owner.is_none_or(|key_owner| key_owner == own), || {
            exists(reason!("machine.key"))
        })?;
        former_keys::require_own(view, &wanted.key, &own)?;
        // Taking it would make the proposal void that brings in this node.
        let is_nodes = matches!(
            former_keys::owner(view, &wanted.curve_key),
            Some(Principal::Node(_))
        );
        ensure(!is_nodes, || exists(reason!("machine.key")))?;
        Ok((wanted, offers))
    }

    /// Copies the user-editable fields, and keeps those that the ledger maintains.
    fn execute(
        self,
        (wanted, offers): Self::Plan,
        scope: &mut Scope<'_>,
        caller: &Caller,
    ) -> String {
        let id = wanted.id.clone();
        let mut machine = machine_records::find(scope, &id).unwrap_or_else(|_| Machine {
            id: id.clone(),
            incarnation: FIRST_INCARNATION,
            last_receipt_hash: NO_RECEIPT.to_vec(),
            ..Machine::default()
        });
        let who = Principal::Machine(id.clone());
        hold_key(scope, &who, &machine.key, &wanted.key);
        if !machine.key.is_empty() && machine.key != wanted.key {
            recovery::note_revocation(scope);
        }
        if !wanted.enabled {
            machine_records::ENABLED.release(scope, &id);
        } else if !machine.enabled {
            machine_records::ENABLED.take(
                scope,
                &id,
                &responsibility::for_action(scope, caller, &wanted.site),
            );
        }
        let is_placed = machine.key.is_empty() || machine.site != wanted.site;
        if is_placed {
            let operator_id = responsibility::for_action(scope, caller, &wanted.site);
            machine_records::REGISTERED.release(scope, &id);
            machine_records::REGISTERED.take(scope, &id, &operator_id);
        }
        machine.site = wanted.site;
        machine.key = wanted.key;
        machine.curve_key = wanted.curve_key;
        machine.enabled = wanted.enabled;
        machines::save(scope, machine);
        let mut subject = id.into();
        for offer in offers {
            subject = offers::save(scope, offer);
        }
        subject
    }
}
