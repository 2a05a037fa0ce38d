//! `machine.report`: a numbered sensor event, each exactly once and in order.

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Machine, MachineReport, MachineReported, Refusal, ToolEvent, ToolReport};
use dctrl_proto::workshop::DEVICES_MAX;

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, exists, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::machine_records;
use crate::vending::machines::same_incarnation;
use crate::vending::{
    cash,
    catalogue::{barcodes, stock},
    conditions, fridge,
};

fn check_tool(it: &ToolReport) -> Result<(), Refusal> {
    if it.event() != ToolEvent::Devices {
        ids::id("tool.tool_id", &it.tool_id)?;
        ids::id("tool.session_id", &it.session_id)?;
    }
    ensure(it.devices.len() <= DEVICES_MAX, || {
        invalid("tool.devices", reason!("tool.devices", max = DEVICES_MAX))
    })
}

impl Action for MachineReport {
    type Plan = Machine;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("machine_id", &self.machine_id)?;
        ids::text("words", &self.words)?;
        if let Some(passage) = self.passage.as_ref().filter(|one| !one.fob_id.is_empty()) {
            ids::bytes32("passage.fob_id", &passage.fob_id)?;
        }
        if let Some(cash) = &self.cash {
            ids::currency("cash.currency", &cash.currency)?;
            ids::id_or_none("cash.vend_id", &cash.vend_id)?;
        }
        self.sale.iter().try_for_each(fridge::check_charge)?;
        ids::id_or_none("undone_sale_id", &self.undone_sale_id)?;
        if !self.unknown_barcode.is_empty() {
            barcodes::check("unknown_barcode", &self.unknown_barcode)?;
        }
        if !self.sold_slot.is_empty() {
            ids::slot("sold_slot", &self.sold_slot)?;
        }
        if !self.jammed_slot.is_empty() {
            ids::slot("jammed_slot", &self.jammed_slot)?;
        }
        self.tool.iter().try_for_each(check_tool)?;
        (self.workshop.iter()).try_for_each(|it| ids::id("workshop.id", &it.id))?;
        ids::id("sensor", &self.sensor)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Machine, Refusal> {
        caller.require_own(&self.machine_id)?;
        let machine = machine_records::find(view.state, &self.machine_id)?;
        same_incarnation(&machine, self.incarnation)?;
        let last = machine.last_report_number;
        ensure(self.number > last, || {
            exists(reason!(
                "machine.report_number/repeated",
                number = self.number
            ))
        })?;
        ensure(self.number - last == 1, || {
            precond(reason!(
                "machine.report_number/gap",
                expected = last + 1,
                number = self.number
            ))
        })?;
        Ok(machine)
    }

    fn execute(self, mut machine: Machine, scope: &mut Scope<'_>, _: &Caller) -> String {
        machine.last_report_number = self.number;
        scope.put(machine_records::key(&machine.id), &machine);
        if !self.words.is_empty() {
            conditions::read(scope, &machine, &self);
        }
        if let Some(passage) = &self.passage {
            for feature in scope.features() {
                (feature.access_reported)(scope, &machine.id, passage, self.observed_at_ms);
            }
        }
        if let Some(log) = &self.log {
            for feature in scope.features() {
                (feature.log_reported)(scope, &machine, log);
            }
        }
        if let Some(moved) = &self.cash {
            cash::moved(scope, &machine.id, moved, self.observed_at_ms);
        }
        if self.sale.is_some() || !self.undone_sale_id.is_empty() {
            for feature in scope.features() {
                (feature.sale_reported)(scope, &machine, &self);
            }
        }
        if let Some(report) = &self.tool {
            for feature in scope.features() {
                (feature.tool_reported)(scope, &machine, report, self.observed_at_ms);
            }
        }
        if let Some(report) = &self.workshop {
            for feature in scope.features() {
                (feature.workshop_reported)(scope, &machine, report);
            }
        }
        if !self.unknown_barcode.is_empty() {
            barcodes::note_unknown(scope, &machine.id, &self.unknown_barcode);
        }
        if !self.sold_slot.is_empty() {
            stock::sell_unheld(scope, &machine.id, &self.sold_slot);
        }
        if !self.jammed_slot.is_empty() {
            stock::count_failure(scope, &machine.id, &self.jammed_slot);
        }
        let topic = format!("machine.{}.report", machine.id);
        let reported = MachineReported { report: Some(self) };
        scope.emit(&topic, Event::Report(reported));
        machine.id.into()
    }
}
