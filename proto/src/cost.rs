//! Prices that stand in front of a product's own.

use crate::v1::{Cost, Product, Sats, Slot, product::Price};

impl Cost {
    /// Converts this cost to a product's price.
    #[must_use]
    pub fn price(&self) -> Price {
        self.fiat
            .clone()
            .map_or(Price::PriceSats(self.sats.0), Price::PriceFiat)
    }
}

impl From<Price> for Cost {
    fn from(price: Price) -> Self {
        match price {
            Price::PriceSats(sats) => Self {
                sats: Sats(sats),
                fiat: None,
            },
            Price::PriceFiat(fiat) => Self {
                sats: Sats::ZERO,
                fiat: Some(fiat),
            },
        }
    }
}

impl Product {
    /// A copy of the product with its price replaced by `cost`, if given.
    #[must_use]
    pub fn at(&self, cost: Option<&Cost>) -> Self {
        Self {
            price: cost.map(Cost::price).or_else(|| self.price.clone()),
            ..self.clone()
        }
    }
}

impl Slot {
    /// The product with this slot's price applied.
    #[must_use]
    pub fn offers(&self, product: &Product) -> Product {
        product.at(self.price.as_ref())
    }
}
