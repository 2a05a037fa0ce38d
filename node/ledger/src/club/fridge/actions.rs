//! `sale.charge`, `sale.take` and `sale.undo`: buying from a fridge while it is online.

use dctrl_proto::account::UNDO_MS;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{
    BasketLine, FederationPart, Machine, MachineId, MemberId, Refusal, Sale, SaleCharge, SaleTake,
    SaleUndo, SiteEntry,
};

use crate::club::{fobs, fridge};
use crate::core::caller::Caller;
use crate::core::refuse::{denied, ensure, exists, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{decided, ids};
use crate::identity::machine_records;
use crate::identity::sites::rights;
use crate::money::accounts::{self, journal, spending};
use crate::vending;

/// A sale's entry, if the member can pay. No heartbeat is needed, as a fridge's door opens anyway.
fn plan(
    view: &View<'_>,
    machine: &Machine,
    sale_id: &str,
    member_id: &MemberId,
    seen: &[BasketLine],
) -> Result<SiteEntry, Refusal> {
    decided::require_running(view, FederationPart::Sales)?;
    vending::fridge::require_fridge(machine)?;
    ensure(machine.enabled, || {
        precond(reason!("machine.enabled", machine_id = machine.id))
    })?;
    ensure(
        fridge::find(view.state, &machine.id, sale_id).is_none(),
        || exists(reason!("sale.booked")),
    )?;
    let terms = accounts::require_terms(view.state, &machine.site)?;
    let lines = vending::fridge::agreed(view, machine, member_id, &terms.currency, seen)?;
    let entry = fridge::entry(view, &terms, machine, member_id, lines);
    ensure(
        entry.postings.iter().any(|it| it.amount != 0) || entry.lines.iter().any(|it| !it.returned),
        || precond(reason!("sale.deposit")),
    )?;
    spending::require(view, &terms, &machine.site, member_id, -entry.change())?;
    Ok(entry)
}

fn check_ids(machine_id: &MachineId, sale_id: &str) -> Result<(), Refusal> {
    ids::id("machine_id", machine_id)?;
    ids::id("sale_id", sale_id)
}

impl Action for SaleCharge {
    type Plan = SiteEntry;

    fn check(&self) -> Result<(), Refusal> {
        vending::fridge::check_charge(self)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<SiteEntry, Refusal> {
        caller.require_own(&self.machine_id)?;
        let machine = machine_records::find(view.state, &self.machine_id)?;
        let terms = accounts::require_terms(view.state, &machine.site)?;
        let member_id = fobs::charged(view.state, &terms, &machine, self)?;
        plan(view, &machine, &self.sale_id, &member_id, &self.lines).map_err(fobs::for_machine)
    }

    fn execute(self, entry: SiteEntry, scope: &mut Scope<'_>, _: &Caller) -> String {
        fridge::book(scope, &self.sale_id, entry);
        self.sale_id
    }
}

/// What a sale costs the member. Returned deposits don't reduce it, as they were already theirs.
fn cost(entry: &SiteEntry) -> u64 {
    let taken = entry.lines.iter().filter(|line| !line.returned);
    let goods = taken
        .map(|line| line.price.saturating_mul(line.count.into()))
        .fold(0, u64::saturating_add);
    goods.max(entry.change().min(0).unsigned_abs())
}

impl Action for SaleTake {
    type Plan = SiteEntry;

    fn check(&self) -> Result<(), Refusal> {
        check_ids(&self.machine_id, &self.sale_id)?;
        vending::fridge::check("lines", &self.lines)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<SiteEntry, Refusal> {
        let (machine, member_id) = (
            rights::known_machine(view.state, caller, &self.machine_id)?,
            caller.member_id()?,
        );
        let entry = plan(view, &machine, &self.sale_id, member_id, &self.lines)?;
        let terms = accounts::require_terms(view.state, &machine.site)?;
        spending::require_key(view, caller, &terms, cost(&entry))?;
        Ok(SiteEntry {
            by_id: member_id.clone(),
            ..entry
        })
    }

    fn execute(self, entry: SiteEntry, scope: &mut Scope<'_>, caller: &Caller) -> String {
        spending::count_key(scope, caller, &entry.site_id, cost(&entry));
        fridge::book(scope, &self.sale_id, entry);
        self.sale_id
    }
}

impl Action for SaleUndo {
    type Plan = Sale;

    fn check(&self) -> Result<(), Refusal> {
        check_ids(&self.machine_id, &self.sale_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Sale, Refusal> {
        let unknown = || not_found(reason!("sale"));
        let sale = fridge::find(view.state, &self.machine_id, &self.sale_id).ok_or_else(unknown)?;
        let entry = journal::entry(view.state, &sale.site_id, sale.entry_number);
        if rights::require_admin_key(view.state, caller, &sale.site_id, Permission::Cash).is_err() {
            ensure(caller.member_id()? == entry.member_id, unknown)?;
            ensure(
                entry.sold_offline_ms == 0 && view.time_ms <= entry.time_ms + UNDO_MS,
                || denied(reason!("sale.late")),
            )?;
        }
        ensure(!sale.undone, || exists(reason!("sale.undone")))?;
        Ok(sale)
    }

    fn execute(self, sale: Sale, scope: &mut Scope<'_>, caller: &Caller) -> String {
        fridge::undo(scope, sale, &caller.signing_member().id);
        self.sale_id
    }
}
