//! What the machine sells, and why not: from current records and frames, newest last.

use std::collections::BTreeMap;

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Machine, MachineId, Product, Rate, Slot, Vend};
use dctrl_ui::components::goods::Good;

/// Goods of one machine.
#[derive(Debug, Default)]
pub(super) struct Catalogue {
    machine: Option<Machine>,
    slots: BTreeMap<String, Slot>,
    products: BTreeMap<String, Product>,
    rates: BTreeMap<String, Rate>,
}

impl Catalogue {
    /// Takes in what concerns the goods; true if something may look otherwise now.
    pub(super) fn hear(&mut self, machine_id: &MachineId, event: Event) -> bool {
        match event {
            Event::Machine(changed) => {
                let Some(machine) = changed.machine.filter(|one| one.id == machine_id) else {
                    return false;
                };
                self.machine = Some(machine);
            }
            Event::Slot(changed) => {
                let Some(slot) = changed.slot.filter(|one| one.machine_id == machine_id) else {
                    return false;
                };
                self.slots.insert(slot.slot.clone(), slot);
            }
            Event::Product(changed) => {
                let product = changed.product.unwrap_or_default();
                self.products.insert(product.id.clone(), product);
            }
            Event::Rate(agreed) => {
                let rate = agreed.rate.unwrap_or_default();
                self.rates.insert(rate.currency.clone(), rate);
            }
            _ => return false,
        }
        true
    }

    /// Whether a node has sent anything about the machine yet.
    pub(super) fn is_loaded(&self) -> bool {
        self.machine.is_some() || !self.slots.is_empty()
    }

    /// Why nothing at all can be bought, in words for whoever stands there.
    pub(super) fn trouble(&self) -> Option<String> {
        let machine = self.machine.as_ref()?;
        if !machine.enabled {
            return Some("The machine is switched off by its operator.".to_owned());
        }
        if machine.quarantined {
            return Some("The machine waits for its operator.".to_owned());
        }
        let ready = machine.ready || machine.heartbeat_at_ms == 0;
        (!ready).then(|| format!("The machine is not ready: {}.", machine.detail))
    }

    /// All slots, in their order.
    pub(super) fn goods(&self, has_picture: &dyn Fn(&str) -> bool) -> Vec<Good> {
        let rates: Vec<Rate> = self.rates.values().cloned().collect();
        let served = self
            .machine
            .as_ref()
            .and_then(|machine| machine.served.as_ref());
        let good = |slot: &Slot| {
            let Some(product) = self.products.get(&slot.product_id) else {
                return Good::empty(&slot.slot);
            };
            let is_served = served.is_none_or(|served| served.slots.contains(&slot.slot));
            let missing = match (slot.stock, is_served) {
                (0, _) => "Sold out",
                (_, false) => "Out of order",
                _ => "",
            };
            Good::new(&slot.slot, &slot.offers(product), &rates, has_picture).but(missing)
        };
        self.slots.values().map(good).collect()
    }

    /// A vend's product, as it is sold from its slot now.
    pub(super) fn product(&self, vend: &Vend) -> Product {
        let posted = self
            .slots
            .get(&vend.slot)
            .and_then(|slot| slot.price.as_ref());
        self.products
            .get(&vend.product_id)
            .map(|product| product.at(vend.posted.as_ref().or(posted)))
            .unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use dctrl_proto::v1::product::Price;
    use dctrl_proto::v1::{MachineChanged, ProductChanged, SlotChanged};

    use super::*;

    fn catalogue(stock: u32) -> Catalogue {
        let mut catalogue = Catalogue::default();
        let slot = Slot {
            machine_id: "m1".into(),
            slot: "A1".to_owned(),
            product_id: "mate".to_owned(),
            stock,
            ..Slot::default()
        };
        let product = Product {
            id: "mate".to_owned(),
            name: "Mate".to_owned(),
            price: Some(Price::PriceSats(5)),
            ..Product::default()
        };
        let others = Slot {
            machine_id: "m2".into(),
            ..slot.clone()
        };
        assert!(catalogue.hear(&"m1".into(), Event::Slot(SlotChanged { slot: Some(slot) })));
        assert!(!catalogue.hear(
            &"m1".into(),
            Event::Slot(SlotChanged { slot: Some(others) })
        ));
        let product = Some(product);
        assert!(catalogue.hear(&"m1".into(), Event::Product(ProductChanged { product })));
        catalogue
    }

    #[test]
    fn what_is_there_can_be_bought_and_the_rest_says_why_not() {
        let goods = |stock| catalogue(stock).goods(&|_| false);
        assert_eq!(goods(3)[0].missing, "");
        assert_eq!(goods(0)[0].missing, "Sold out");
    }

    #[test]
    fn a_machine_that_cannot_sell_says_why() {
        let mut catalogue = catalogue(1);
        assert_eq!(catalogue.trouble(), None);
        let machine = Machine {
            id: "m1".into(),
            enabled: true,
            heartbeat_at_ms: 1,
            detail: "the door is open".to_owned(),
            ..Machine::default()
        };
        let machine = Some(machine);
        catalogue.hear(&"m1".into(), Event::Machine(MachineChanged { machine }));
        assert!(catalogue.trouble().unwrap().contains("the door is open"));
    }
}
