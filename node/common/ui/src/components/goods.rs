//! The list of products that a machine offers.

use dctrl_proto::v1::product::Price;
use dctrl_proto::v1::{Product, Rate, Sats};
use maud::{Markup, html};

use crate::{components::pictures, format::money};

/// One slot of a machine, as people see it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Good {
    /// The slot's name, such as `A1`, which a customer types on a keypad.
    pub slot: String,
    /// The product's name.
    pub name: String,
    /// The price, in the currency in which the product is sold.
    pub price: String,
    /// About as much in satoshi, or why there is none.
    pub note: String,
    /// Where its picture is; empty where there is none.
    pub picture: String,
    /// Why it cannot be bought now; empty if it can.
    pub missing: String,
    /// The most that somebody who has seen this price expects to pay; 0 if that is not known.
    pub sats_max: Sats,
}

impl Good {
    /// A product in a slot. `has_picture` says which products have a picture.
    #[must_use]
    pub fn new(
        slot: &str,
        product: &Product,
        rates: &[Rate],
        has_picture: impl Fn(&str) -> bool,
    ) -> Self {
        let about = money::about(product, rates);
        let (note, missing) = match (money::is_fiat(product), about) {
            (true, Some(sats)) => (t!("goods-about", sats = money::sats(sats)), String::new()),
            (true, None) => (String::new(), t!("goods-no-exchange-rate")),
            (false, _) => (String::new(), String::new()),
        };
        let picture = match has_picture(&product.id) {
            true => format!("{}{}", pictures::PATH, product.id),
            false => String::new(),
        };
        Self {
            slot: slot.to_owned(),
            name: product.name.clone(),
            price: money::price(product),
            sats_max: match product.price {
                Some(Price::PriceSats(sats)) => Sats(sats),
                // The exchange rate may move a little while the page is open.
                _ => about.map_or(Sats::ZERO, |sats| sats.saturating_add(sats / 10)),
            },
            note,
            picture,
            missing,
        }
    }

    /// Adapts the offer to a buyer who can pay in the currency, and so needs no exchange rate.
    #[must_use]
    pub fn in_currency(self) -> Self {
        Self {
            note: String::new(),
            missing: String::new(),
            ..self
        }
    }

    /// A slot without a product.
    #[must_use]
    pub fn empty(slot: &str) -> Self {
        Self {
            slot: slot.to_owned(),
            name: t!("status-slot-empty"),
            missing: t!("goods-nothing-in-it"),
            ..Self::default()
        }
    }

    /// Marks the product as unavailable for the reason `missing`, unless that is empty.
    #[must_use]
    pub fn but(mut self, missing: &str) -> Self {
        if !missing.is_empty() {
            missing.clone_into(&mut self.missing);
        }
        self
    }
}

/// All of them, each a button that sends its slot to `action`. `marked` is the one that a
/// machine's keys stand on.
#[must_use]
pub fn list(goods: &[Good], action: &str, marked: Option<&str>) -> Markup {
    html! {
        form method="post" action=(action) {
            ul class="goods" {
                @for good in goods {
                    li {
                        @if good.missing.is_empty() {
                            button class={"good" (if marked == Some(&good.slot) { " marked" } else { "" })}
                                id={"slot-" (good.slot)} name="slot" value=(good.slot) { (inside(good)) }
                        } @else {
                            div class="good none" { (inside(good)) }
                        }
                    }
                }
            }
        }
    }
}

/// Renders the contents of one product's tile.
#[must_use]
pub fn inside(good: &Good) -> Markup {
    html! {
        @if !good.picture.is_empty() { img src=(good.picture) alt="" width="72" height="72"; }
        span class="what" {
            span class="name" { (good.name) }
            @if !good.missing.is_empty() { span class="note" { (good.missing) } }
            @else if !good.note.is_empty() { span class="note" { (good.note) } }
        }
        span class="price" { (good.price) }
        span class="slot" { (good.slot) }
    }
}

#[cfg(test)]
mod tests {
    use dctrl_proto::v1::{FiatPrice, product::Price};

    use super::*;

    #[test]
    fn what_cannot_be_bought_is_no_button_and_says_why() {
        let price = FiatPrice {
            currency: "EUR".to_owned(),
            minor_units: 250,
            decimals: None,
        };
        let product = Product {
            id: "kit".to_owned(),
            name: "Kit <b>".to_owned(),
            price: Some(Price::PriceFiat(price)),
            ..Product::default()
        };
        let rate = Rate {
            currency: "EUR".to_owned(),
            minor_per_bitcoin: 6_000_000,
            ..Rate::default()
        };
        let shown = |good: Good| list(&[good], "/buy", None).into_string();
        let sold = shown(Good::new("A1", &product, &[rate], |_| true));
        assert!(
            sold.contains("value=\"A1\"") && sold.contains("Kit &lt;b&gt;"),
            "{sold}"
        );
        assert!(
            sold.contains("/pictures/kit") && sold.contains("about"),
            "{sold}"
        );
        let unpriced = shown(Good::new("A1", &product, &[], |_| false));
        assert!(!unpriced.contains("<button") && unpriced.contains("No exchange rate"));
        let out = shown(Good::new("A1", &Product::default(), &[], |_| false).but("Sold out"));
        assert!(!out.contains("<button") && out.contains("Sold out"));
    }
}
