//! Sums of a pick list.

use std::collections::BTreeMap;

use crate::v1::PickList;

impl PickList {
    /// What to take from the store: each product's name, and how many.
    #[must_use]
    pub fn totals(&self) -> Vec<(&str, u32)> {
        let mut totals = BTreeMap::new();
        for one in self
            .stops
            .iter()
            .flat_map(|stop| &stop.slots)
            .filter(|one| one.bring > 0)
        {
            let id = one.slot.as_ref().map(|slot| &slot.product_id);
            let total: &mut u32 = totals.entry((one.product_name.as_str(), id)).or_default();
            *total = total.saturating_add(one.bring);
        }
        totals
            .into_iter()
            .map(|((name, _), units)| (name, units))
            .collect()
    }
}
