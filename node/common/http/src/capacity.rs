//! Limits concurrency, both in total and per client address.

use std::{
    collections::HashMap,
    net::IpAddr,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

/// A limit on concurrent connections, requests or streams.
#[derive(Clone)]
pub struct Capacity {
    all_max: usize,
    each_max: usize,
    taken: Arc<Mutex<Taken>>,
}

#[derive(Default)]
struct Taken {
    all: usize,
    /// How many each address has; programs of this computer have none.
    each: HashMap<Option<IpAddr>, usize>,
}

/// One unit of capacity, which is released on drop.
pub struct Ticket {
    capacity: Capacity,
    address: Option<IpAddr>,
}

impl Capacity {
    /// Allows `all_max` tickets in total, and `each_max` per address.
    #[must_use]
    pub fn new(all_max: usize, each_max: usize) -> Self {
        Self {
            all_max,
            each_max,
            taken: Arc::default(),
        }
    }

    /// Takes a ticket if one is free. Local programs (`None`) are exempt from the limit per
    /// address, because the operator controls them.
    #[must_use]
    pub fn enter(&self, address: Option<IpAddr>) -> Option<Ticket> {
        let mut taken = self.lock();
        let own = taken.each.get(&address).copied().unwrap_or_default();
        if taken.all >= self.all_max || (own >= self.each_max && address.is_some()) {
            return None;
        }
        taken.all += 1;
        taken.each.insert(address, own + 1);
        let capacity = self.clone();
        Some(Ticket { capacity, address })
    }

    fn lock(&self) -> MutexGuard<'_, Taken> {
        self.taken.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Ticket {
    fn drop(&mut self) {
        let mut taken = self.capacity.lock();
        taken.all -= 1;
        if let Some(own) = taken.each.get_mut(&self.address) {
            *own -= 1;
            if *own == 0 {
                taken.each.remove(&self.address);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_address_cannot_take_the_room_of_the_others() {
        let [greedy, modest] = [1, 2].map(|last| Some(IpAddr::from([192, 0, 2, last])));
        let capacity = Capacity::new(5, 3);
        let mut held: Vec<Ticket> = std::iter::from_fn(|| capacity.enter(greedy)).collect();
        assert_eq!(held.len(), 3);
        assert!(capacity.enter(modest).is_some());
        held.pop();
        assert!(capacity.enter(greedy).is_some());
        held.extend(std::iter::from_fn(|| capacity.enter(None)));
        assert_eq!(held.len(), 5, "of this computer as many as there are");
        drop(held);
        assert!(capacity.lock().each.is_empty());
    }
}
