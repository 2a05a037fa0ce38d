//! What the machine sells, and why not: from current records and frames, newest last.

use std::collections::BTreeMap;

use dctrl_client::follow::Position;
use dctrl_proto::sellable::Outage;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::product::Price;
use dctrl_proto::v1::{
    BasketLine, FederationPart, Machine, MachineId, OfflineAllowance, Product, Rate, Slot, Vend,
};
use dctrl_ui::components::goods::Good;
use dctrl_ui::features::quote::{CurrentPolicy, quoted};
use dctrl_ui::features::vend;
use dctrl_ui::{features::account, format::money, t, text::recorded};

/// Follows the name of a slot on the tile of a purchase that waits to be called.
const CALL_MARK: char = '*';

/// Goods of one machine.
#[derive(Debug, Default)]
pub(super) struct Catalogue {
    machine: Option<Machine>,
    slots: BTreeMap<String, Slot>,
    products: BTreeMap<String, Product>,
    rates: BTreeMap<String, Rate>,
    pub(super) current: CurrentPolicy,
    /// The operators have paused all sales.
    is_paused: bool,
    /// By id: what was paid for at this screen, and waits to be called.
    waiting: BTreeMap<String, (Vend, Position)>,
    /// Whether something other than bitcoin can pay, so that goods need no exchange rate.
    pub(super) takes_currency: bool,
    /// Every node refuses the machine's key. It may have been cut off before it heard why.
    pub(super) is_refused: bool,
}

impl Catalogue {
    /// Takes in what concerns the goods; true if something may look otherwise now.
    pub(super) fn hear(&mut self, machine_id: &MachineId, event: Event) -> bool {
        match event {
            Event::Machine(changed) => {
                let Some(machine) = changed.machine.filter(|one| one.id == machine_id) else {
                    return false;
                };
                (self.machine, self.is_refused) = (Some(machine), false);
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
            Event::Rules(changed) => {
                let rules = changed.rules.unwrap_or_default();
                let mut paused = rules.paused.iter();
                self.is_paused = paused.any(|it| it.part() == FederationPart::Sales);
                if let Some(policy) = rules.policy {
                    self.current.policy = policy;
                }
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
        // The screen knows for itself whether it is connected, and shows its own purchase.
        let outage = self
            .machine
            .as_ref()
            .and_then(|it| it.outage(0, false, || None));
        Some(match outage {
            _ if self.is_refused => t!("catalogue-machine-is-switched-off"),
            Some(Outage::Disabled) => t!("catalogue-machine-is-switched-off"),
            Some(Outage::Quarantined) => t!("catalogue-machine-waits-for-its"),
            Some(Outage::NotReady) => {
                let why = recorded(&self.machine.as_ref()?.detail);
                t!("catalogue-machine-is-not-ready", why = why)
            }
            _ if self.is_paused => t!("catalogue-sales-are-paused"),
            _ => return None,
        })
    }

    /// Whether it may sell offline. The ledger may then have an old word on whether it is ready.
    pub(super) fn is_open_offline(&self) -> bool {
        let is_shut = self.machine.iter().any(|it| !it.enabled || it.quarantined);
        !(is_shut || self.is_refused || self.is_paused)
    }

    /// Notes whether a purchase that was made at this screen waits to be called.
    pub(super) fn follow_call(&mut self, vend: &Vend, at: Position) -> bool {
        if vend.awaits_call && vend.quoted_by.starts_with("machine/") {
            self.waiting.insert(vend.id.clone(), (vend.clone(), at));
            return true;
        }
        self.waiting.remove(&vend.id).is_some()
    }

    /// The vend that waits behind the tile with this name.
    pub(super) fn waiting_at(&self, tile: &str) -> Option<(Vend, Position)> {
        let mut all = self.waiting.values();
        let slot = tile.strip_suffix(CALL_MARK)?;
        all.find(|(it, _)| it.slot == slot).cloned()
    }

    /// Counts a jam of an offline sale, until the ledger does.
    pub(super) fn count_failure(&mut self, slot: &str) {
        if let Some(slot) = self.slots.get_mut(slot) {
            slot.failures += 1;
        }
    }

    /// The purchases that wait to be called, and then all slots in their order.
    pub(super) fn goods(&self, has_picture: &dyn Fn(&str) -> bool) -> Vec<Good> {
        let rates: Vec<Rate> = self.rates.values().cloned().collect();
        let good = |slot: &Slot| {
            let Some(product) = self.products.get(&slot.product_id) else {
                return Good::empty(&slot.slot);
            };
            let missing = vend::missing(slot, self.machine.as_ref());
            let good = Good::new(&slot.slot, &slot.offers(product), &rates, has_picture);
            let lacks_rate = !good.missing.is_empty();
            if lacks_rate && self.takes_currency {
                good.in_currency()
            } else {
                good
            }
            .but(&missing)
        };
        let call = |vend: &Vend| Good {
            price: String::new(),
            note: t!("vend-paid-collect"),
            ..Good::new(
                &format!("{}{CALL_MARK}", vend.slot),
                &self.product(vend),
                &[],
                has_picture,
            )
            .in_currency()
        };
        let calls = self.waiting.values().map(|(vend, _)| call(vend));
        calls.chain(self.slots.values().map(good)).collect()
    }

    /// A vend's product, as it is sold from its slot now.
    pub(super) fn product(&self, vend: &Vend) -> Product {
        let posted = self
            .slots
            .get(&vend.slot)
            .and_then(|slot| slot.price.as_ref());
        let mut product = self
            .products
            .get(&vend.product_id)
            .map(|product| product.at(vend.posted.as_ref().or(posted)))
            .unwrap_or_default();
        if !vend.basket.is_empty() {
            let names = vend
                .basket
                .iter()
                .map(|line| account::line(line, &self.name(&line.product_id)));
            product.name = names.collect::<Vec<_>>().join(", ");
        }
        product
    }

    /// A vend's product, at the price that was quoted.
    pub(super) fn quoted(&self, vend: &Vend) -> Product {
        quoted(&self.product(vend), vend)
    }

    pub(super) fn name(&self, product_id: &str) -> String {
        self.products
            .get(product_id)
            .map_or(product_id, |it| &it.name)
            .to_owned()
    }

    fn offered(&self) -> impl Iterator<Item = (&Slot, Product)> {
        self.slots
            .values()
            .filter_map(|slot| Some((slot, slot.offers(self.products.get(&slot.product_id)?))))
    }

    /// What a basket is counted in: the currency of the site's accounts, or else that of the goods.
    /// It is empty for sats.
    pub(super) fn currency(&self, of_accounts: &str) -> String {
        let of_goods = self.offered().find_map(|(_, product)| match product.price {
            Some(Price::PriceFiat(it)) => Some(it.currency),
            _ => None,
        });
        of_goods
            .filter(|_| of_accounts.is_empty())
            .unwrap_or_else(|| of_accounts.to_owned())
    }

    /// One unit from a slot, if it can go into a basket. Only a fridge takes deposits, and it sells
    /// whatever the count says.
    pub(super) fn line(&self, slot: &str, currency: &str, is_fridge: bool) -> Option<BasketLine> {
        let found = self.slots.values().find(|it| {
            it.slot.eq_ignore_ascii_case(slot)
                && (is_fridge || it.trouble(self.machine.as_ref()).is_none())
        })?;
        let mut product = found.offers(self.products.get(&found.product_id)?);
        product.deposit.take_if(|_| !is_fridge);
        match product.price {
            Some(Price::PriceSats(price)) if currency.is_empty() => Some(BasketLine {
                slot: found.slot.clone(),
                product_id: product.id,
                count: 1,
                price,
                ..BasketLine::default()
            }),
            _ => BasketLine::of(&found.slot, &product, currency, 1),
        }
    }

    /// The goods that can go into a basket, by name; or the bottles that can be returned.
    pub(super) fn for_basket(
        &self,
        currency: &str,
        is_fridge: bool,
        are_empty: bool,
        has_picture: &dyn Fn(&str) -> bool,
    ) -> Vec<Good> {
        let good = |(slot, product): (&Slot, Product)| {
            let line = self
                .line(&slot.slot, currency, is_fridge)
                .filter(|line| !are_empty || line.deposit > 0)?;
            let (price, deposit) = (
                money::amount(currency, line.goods()),
                money::amount(currency, line.deposits()),
            );
            let good = Good::new(&slot.slot, &product, &[], has_picture).in_currency();
            Some(match (are_empty, line.deposit) {
                (true, _) => Good {
                    price: deposit,
                    ..good
                },
                (false, 0) => Good { price, ..good },
                (false, _) => Good {
                    price,
                    note: t!("catalogue-plus-deposit", deposit = deposit),
                    ..good
                },
            })
        };
        let mut goods: Vec<Good> = self.offered().filter_map(good).collect();
        if is_fridge {
            goods.sort_by_key(|good| good.name.to_lowercase());
        }
        goods
    }

    pub(super) fn has_deposits(&self) -> bool {
        self.offered().any(|(_, product)| product.deposit.is_some())
    }

    /// The fullest slot of the product that has this barcode in any spelling. If two products have
    /// it, the one with the very spelling wins.
    pub(super) fn slot_with(&self, barcode: &String) -> Option<String> {
        let is_same = |known: &String| dctrl_proto::barcode::same(known, barcode);
        let theirs = self
            .offered()
            .filter(|(_, product)| product.barcodes.iter().any(is_same));
        theirs
            .max_by_key(|(slot, product)| (product.barcodes.contains(barcode), slot.stock))
            .map(|(slot, _)| slot.slot.clone())
    }

    /// Takes in the goods of an allowance, unless a node has reported them.
    pub(super) fn stock_up(&mut self, allowance: &OfflineAllowance) {
        if !self.is_loaded() {
            self.slots.extend(
                allowance
                    .slots
                    .iter()
                    .map(|it| (it.slot.clone(), it.clone())),
            );
            self.products.extend(
                allowance
                    .products
                    .iter()
                    .map(|it| (it.id.clone(), it.clone())),
            );
        }
    }

    /// Counts what was sold offline, until the ledger does.
    pub(super) fn count_sold(&mut self, lines: &[BasketLine]) {
        for line in lines.iter().filter(|line| !line.returned) {
            if let Some(slot) = self.slots.get_mut(&line.slot) {
                slot.stock = slot.stock.saturating_sub(line.count);
            }
        }
    }
}

#[cfg(test)]
mod tests {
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
    fn a_sale_keeps_its_price_when_the_product_has_another() {
        let vend = Vend {
            product_id: "mate".to_owned(),
            price_sats: dctrl_proto::v1::Sats(4),
            ..Vend::default()
        };
        assert_eq!(catalogue(1).quoted(&vend).price, Some(Price::PriceSats(4)));
    }

    #[test]
    fn a_slot_that_jams_twice_is_not_sold_online_or_offline() {
        let mut catalogue = catalogue(3);
        for expected in ["", "Out of order"] {
            catalogue.count_failure("A1");
            assert_eq!(catalogue.goods(&|_| false)[0].missing, expected);
            let line = catalogue.line("A1", "", false);
            assert_eq!(line.is_some(), expected.is_empty());
        }
    }

    #[test]
    fn paused_sales_are_not_offered() {
        use dctrl_proto::v1::{FederationRules, RulesChanged};
        let mut rules = FederationRules::default();
        rules.paused.push(Default::default());
        rules.paused[0].set_part(FederationPart::Sales);
        let (mut catalogue, rules) = (catalogue(1), Some(rules));
        catalogue.hear(&"m1".into(), Event::Rules(RulesChanged { rules }));
        assert!(catalogue.trouble().unwrap().contains("paused"));
    }

    #[test]
    fn only_what_was_paid_at_this_screen_gets_a_tile_until_it_is_called() {
        let mut catalogue = catalogue(0);
        let vend = |id: &str, quoted_by: &str, awaits_call| Vend {
            id: id.to_owned(),
            slot: "A1".to_owned(),
            quoted_by: quoted_by.to_owned(),
            awaits_call,
            ..Vend::default()
        };
        assert!(!catalogue.follow_call(&vend("v1", "node/0", true), Position::default()));
        assert!(catalogue.follow_call(&vend("v2", "machine/m1", true), Position::default()));
        let tile = catalogue.goods(&|_| false).remove(0);
        assert_eq!(tile.missing, "");
        assert_eq!(catalogue.waiting_at(&tile.slot).unwrap().0.id, "v2");
        assert_eq!(catalogue.waiting_at("A1"), None);
        assert!(catalogue.follow_call(&vend("v2", "machine/m1", false), Position::default()));
        assert_eq!(catalogue.goods(&|_| false).len(), 1);
    }

    #[test]
    fn a_barcode_is_found_in_another_spelling() {
        let mut catalogue = catalogue(1);
        catalogue.products.get_mut("mate").unwrap().barcodes = vec!["04252614".to_owned()];
        let slot = |code: &str| catalogue.slot_with(&code.to_owned());
        assert_eq!(slot("0042100005264").as_deref(), Some("A1"));
        assert_eq!(slot("0614141000036"), None);
    }

    #[test]
    fn a_machine_that_cannot_sell_says_why() {
        let mut catalogue = catalogue(1);
        assert_eq!(catalogue.trouble(), None);
        catalogue.is_refused = true;
        assert!(catalogue.trouble().unwrap().contains("switched off"));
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
