//! The policy of a state: its genesis, and what operators have decided since. Every block
//! and every admission reads them, and hardly anything changes them.
//!
//! Each thread remembers the last ones by their bytes, with the wallet that
//! follows from them. What is remembered follows from the bytes alone, so that
//! nobody can tell whether it was remembered.

use std::cell::{OnceCell, RefCell};
use std::rc::Rc;

use dctrl_proto::v1::{FederationRules, Genesis};
use dctrl_wallet::Wallets;

use crate::StateRead;
use crate::core::{keys, tables};

thread_local! {
    static LAST: RefCell<Option<(Bytes, Rc<Founded>)>> = const { RefCell::new(None) };
}

/// Of the genesis, and of what was decided.
type Bytes = (Vec<u8>, Option<Vec<u8>>);

/// A genesis and what follows from it.
pub(crate) struct Founded {
    /// With what was decided since in the place of what it said.
    pub(crate) genesis: Genesis,
    /// What was decided since.
    pub(crate) decided: FederationRules,
    /// Read when somebody asks for the first address.
    wallets: OnceCell<Wallets>,
}

impl Founded {
    pub(crate) fn new(genesis: Genesis) -> Rc<Self> {
        Self::with(genesis, FederationRules::default())
    }

    fn with(genesis: Genesis, decided: FederationRules) -> Rc<Self> {
        Rc::new(Self {
            genesis: overruled(genesis, &decided),
            decided,
            wallets: OnceCell::new(),
        })
    }

    /// That of a state.
    pub(crate) fn of(state: &dyn StateRead) -> Rc<Self> {
        let genesis = state.get(keys::GENESIS);
        let genesis = genesis.expect("a state begins with its genesis");
        let bytes = (genesis, state.get(keys::DECIDED));
        LAST.with_borrow_mut(|last| {
            if let Some((known, founded)) = last
                && *known == bytes
            {
                return Rc::clone(founded);
            }
            let decided = bytes.1.as_deref();
            let decided = decided.map(|bytes| tables::decode(keys::DECIDED, bytes));
            let genesis = tables::decode(keys::GENESIS, &bytes.0);
            let founded = Self::with(genesis, decided.unwrap_or_default());
            *last = Some((bytes, Rc::clone(&founded)));
            founded
        })
    }

    pub(crate) fn wallets(&self) -> &Wallets {
        self.wallets.get_or_init(|| {
            let history = self.genesis.wallets(self.decided.wallets.as_ref());
            Wallets::parse(&history.network, history.descriptors())
                .expect("each wallet was checked")
        })
    }
}

/// The genesis as it would be if it said what was decided since.
pub(crate) fn overruled(mut genesis: Genesis, decided: &FederationRules) -> Genesis {
    if decided.policy.is_some() {
        genesis.policy.clone_from(&decided.policy);
    }
    if decided.payouts.is_some() {
        genesis.payouts.clone_from(&decided.payouts);
    }
    if let Some(wallets) = &decided.wallets {
        if let (false, Ok(network)) = (
            genesis.has_wallet(),
            wallets.network.parse::<bitcoin::Network>(),
        ) {
            genesis.chain_genesis_hash =
                network.chain_hash().to_bytes().into_iter().rev().collect();
        }
        genesis.network.clone_from(&wallets.network);
        genesis.descriptor.clone_from(&wallets.descriptor);
    }
    for person in &decided.people {
        let known = genesis.members.iter_mut().find(|one| one.id == person.id);
        match known {
            Some(known) => known.clone_from(person),
            None => genesis.members.push(person.clone()),
        }
    }
    genesis
}

#[cfg(test)]
mod tests {
    use prost::Message;

    use super::*;
    use crate::MemoryState;

    fn state(name: &str) -> MemoryState {
        let genesis = Genesis {
            name: name.to_owned(),
            ..Genesis::default()
        };
        let mut state = MemoryState::default();
        let row = (keys::GENESIS.to_vec(), Some(genesis.encode_to_vec()));
        state.apply(&[row].into());
        state
    }

    #[test]
    fn a_state_with_another_genesis_is_never_shown_the_remembered_one() {
        let (one, other) = (state("one"), state("other"));
        for _ in 0..2 {
            assert_eq!(Founded::of(&one).genesis.name, "one");
            assert_eq!(Founded::of(&other).genesis.name, "other");
        }
        let again = Founded::of(&other);
        assert!(Rc::ptr_eq(&again, &Founded::of(&other)));
    }
}
