//! What needs attention at machines, doors and tools.

use dctrl_proto::{
    action::Payload,
    site::Permission,
    v1::{Machine, MachineView, PickStop, SlotRestock, Vend, VendResolve, bus_body::Event},
};

use super::{Person, Source, Todo};
use crate::{
    features::{cash, lightning, names},
    text::recorded,
};

/// A slot is nearly sold out when it holds no more than this part of its capacity.
const LOW_STOCK_PART: u32 = 5;

pub(super) async fn list<S: Source>(
    source: &S,
    person: &Person<'_>,
    views: &[MachineView],
    records: &[Event],
) -> Result<Vec<Todo>, S::Error> {
    let (vends, stops) = (source.uncertain().await?, source.pick_list().await?.stops);
    let (mut all, mut resolves) = (Vec::new(), Vec::new());
    for view in views {
        let Some(machine) = &view.machine else {
            continue;
        };
        let may = |action| person.may(action, machine);
        if may(VendResolve::ACTION) {
            resolves.push(&machine.id);
            all.extend(
                vends
                    .iter()
                    .filter(|vend| vend.machine_id == machine.id)
                    .map(uncertain),
            );
        }
        if may(SlotRestock::ACTION) {
            all.extend(condition(view, machine));
            all.extend(
                stops
                    .iter()
                    .filter(|stop| stop.machine_id == machine.id)
                    .flat_map(stock),
            );
        }
    }
    for event in records {
        if let Event::Invoice(changed) = event
            && let Some(invoice) = changed.invoice.as_ref().filter(|it| it.needs_operator())
            && (person.is(&invoice.operator_id) || resolves.contains(&&invoice.machine_id))
        {
            all.push(
                Todo::new(
                    t!("to-do-product-came-out-unpaid"),
                    lightning::loss(invoice),
                )
                .at("/desk/machines", t!("to-do-review"))
                .by(format!("dctrl lightning dismiss {}", invoice.id)),
            );
        }
    }
    Ok(all)
}

/// Says so if nobody would hear of these machines' incidents.
pub(super) fn unheard(ids: &[String]) -> Option<Todo> {
    let (name, count) = (names::from_id(ids.first()?), ids.len() - 1);
    let detail = t!("to-do-alarms-unheard-detail", name = name, count = count);
    Some(Todo::new(t!("to-do-alarms-unheard"), detail).at("/desk/server", t!("to-do-review")))
}

/// The tools that are locked, or due for a service.
pub(super) fn tools(person: &Person<'_>, records: &[Event]) -> Vec<Todo> {
    let sites = person.sites(Permission::Machines);
    let todo = |event: &Event| {
        let Event::Tool(it) = event else { return None };
        let title = match it.is_locked {
            _ if !sites.contains(&it.site_id) => return None,
            true => t!("recorded-tool-locked", name = it.name()),
            false if it.is_service_due() => t!("recorded-tool-service", name = it.name()),
            false => return None,
        };
        Some(Todo::new(title, "").at(format!("/me/tools/{}", it.id), t!("to-do-review")))
    };
    records.iter().filter_map(todo).collect()
}

/// A sale of which the machine cannot say whether it came out.
#[must_use]
pub fn uncertain(vend: &Vend) -> Todo {
    let (machine, slot, price) = (
        names::from_id(&vend.machine_id),
        &vend.slot,
        cash::price(vend),
    );
    Todo::new(
        t!("to-do-did-it-come-out", machine = machine, slot = slot),
        t!(
            "to-do-sale-for-waits-until",
            price = price,
            reason = recorded(&vend.reason)
        ),
    )
    .at(
        format!("/desk/machines/{}", vend.machine_id),
        t!("to-do-answer"),
    )
    .by(format!(
        "dctrl sale resolve {} --outcome dispensed|credited --reason …",
        vend.id
    ))
}

/// Why the agent cannot serve a slot, if it cannot.
#[must_use]
pub fn unserved(machine: &Machine, slot: &str) -> Option<String> {
    let served = &machine.served.as_ref()?.slots;
    (!machine.serves(slot)).then(|| match served.join(", ") {
        slots if slots.is_empty() => t!("to-do-machines-agent-has-no"),
        slots => t!(
            "to-do-machines-agent-has-motors",
            slots = slots,
            slot = slot
        ),
    })
}

fn condition(view: &MachineView, machine: &Machine) -> Vec<Todo> {
    let (name, mut all) = (names::machine(view), Vec::new());
    if !view.not_sellable.is_empty() {
        let title = match view.sells() {
            false => t!("to-do-is-offline", name = name),
            true => t!("to-do-is-not-selling", name = name),
        };
        all.push(Todo::new(title, recorded(&view.not_sellable)));
    }
    let unknown = view.condition.iter().flat_map(|it| &it.unknown_barcodes);
    all.extend(unknown.map(|barcode| {
        Todo::new(
            t!("to-do-somebody-scanned-unknown-barcode", name = name),
            t!("to-do-say-which-product-is", barcode = barcode),
        )
    }));
    let alarms = view.condition.iter().flat_map(cash::needs);
    all.extend(alarms.map(|words| Todo::new(format!("{name}: {words}"), "")));
    all.extend(view.slots.iter().filter_map(|one| {
        let title = t!("to-do-slot-of-cannot-sell", name = name, slot = one.slot);
        Some(Todo::new(title, unserved(machine, &one.slot)?))
    }));
    let path = format!("/desk/machines/{}", machine.id);
    let jammed = view.slots.iter().filter(|it| it.is_jammed()).map(|it| {
        let (id, slot, count) = (&machine.id, &it.slot, it.stock + it.held);
        let title = t!("to-do-slot-of-cannot-sell", name = name, slot = slot);
        Todo::new(title, t!("to-do-slot-jammed"))
            .at(format!("/desk/stock/{id}?slot={slot}"), t!("to-do-count"))
            .by(format!("dctrl stock visit {id} {slot} --counted {count}"))
    });
    let all = all
        .into_iter()
        .map(|todo| todo.at(&path, t!("to-do-review")));
    all.chain(jammed).collect()
}

fn stock(stop: &PickStop) -> Vec<Todo> {
    let (id, machine, mut all) = (
        &stop.machine_id,
        names::from_id(&stop.machine_id),
        Vec::new(),
    );
    for one in &stop.slots {
        let Some(slot) = &one.slot else { continue };
        let (product, left) = (&one.product_name, slot.stock + slot.held);
        let title = match left {
            _ if one.expired > 0 => t!(
                "to-do-units-are-past-best",
                product = product,
                count = one.expired
            ),
            0 => t!("to-do-is-sold-out", product = product),
            _ if left <= slot.capacity / LOW_STOCK_PART => {
                t!("to-do-is-nearly-sold-out", product = product)
            }
            _ => continue,
        };
        let detail = t!(
            "to-do-slot-of-left",
            machine = machine,
            left = left,
            slot = slot.slot,
            capacity = slot.capacity
        );
        all.push(
            Todo::new(title, detail)
                .at(
                    format!("/desk/stock/{id}?slot={}", slot.slot),
                    t!("common-fill"),
                )
                .by(format!(
                    "dctrl slots restock --machine {id} --slot {} --added N",
                    slot.slot
                )),
        );
    }
    all
}

#[cfg(test)]
mod tests {
    use dctrl_proto::v1::ServedSlots;

    use super::*;

    #[test]
    fn a_slot_that_the_agent_has_no_motor_for_gets_a_reason() {
        let mut machine = Machine::default();
        assert_eq!(unserved(&machine, "B3"), None, "the agent has not reported");
        let slots = vec!["B1".to_owned(), "B2".to_owned()];
        machine.served = Some(ServedSlots { slots });
        assert_eq!(unserved(&machine, "B2"), None);
        let reason = unserved(&machine, "B3").unwrap();
        assert!(reason.contains("B1, B2"), "{reason}");
    }
}
