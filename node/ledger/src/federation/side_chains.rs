//! The main chain's record of each side chain's nodes and anchors. [`side`] is their own ledger.

mod actions {
    pub(super) mod anchor;
    pub(super) mod close;
    pub(super) mod create;
}
pub(super) mod anchors;
pub(crate) mod query;
mod quota;
pub mod side;
mod terms;

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Refusal, SideChain};

use crate::StateRead;
use crate::core::audience::{Audience, Circle, Whose};
use crate::core::feature::{Feature, SiteBlocker};
use crate::core::keys::text;
use crate::core::records::{RecordEvent, Source};
use crate::core::refuse::not_found;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::core::tree::Provable;
use crate::identity::responsibility::quota::Quota;

pub(super) const CHAINS: &[u8] = b"side-chain/";
const ANCHORS: &[u8] = b"anchor/";

/// Running side chains are limited because each costs its nodes a store and several threads.
const RUNNING_MAX: usize = 8;
/// The limit including closed side chains, whose folders stay on disk.
const ALL_MAX: usize = 256;

pub(crate) static RUNNING: Quota = Quota {
    things: "running side chains",
    reason: |max| reason!("chain.count/running", max),
    max: RUNNING_MAX as u64,
    binds_sole_operator: true,
};
static FOUNDED: Quota = Quota {
    things: "running and closed side chains",
    reason: |max| reason!("chain.count/founded", max),
    max: ALL_MAX as u64,
    ..RUNNING
};

pub(crate) static FEATURE: Feature = Feature {
    name: "chains",
    tables: &[&[CHAINS, ANCHORS]],
    actions: actions![ChainsAnchor, ChainsClose, ChainsCreate],
    records: &[Source {
        number: 37,
        topic: "chains",
        audience: Audience::Member(|_, event| match event {
            Event::SideChain(it) => Whose::Circle(Circle::staff(&it.site_id)),
            _ => Whose::Circle(Circle::default()),
        }),
        table: CHAINS,
        record: |_, key, value| Some(record(tables::decode(key, value))),
        ..Source::DEFAULT
    }],
    realign: terms::realign,
    conclude: terms::conclude,
    provable: &[Provable::for_officers(ANCHORS)],
    blocks_site_removal: &[SiteBlocker::any(
        13,
        || reason!("part/site_chain"),
        |state, id| running(state).any(|one| one.site_id == id),
    )],
    ..Feature::NONE
};

fn record(chain: SideChain) -> RecordEvent {
    RecordEvent::new("chains", Event::SideChain(chain))
}

fn find(state: &dyn StateRead, name: &str) -> Result<SideChain, Refusal> {
    tables::read(state, &text(CHAINS, name)).ok_or_else(|| unknown(name))
}

fn unknown(name: &str) -> Refusal {
    not_found(reason!("chain", name))
}

pub(crate) fn running(state: &dyn StateRead) -> impl Iterator<Item = SideChain> {
    tables::rows(state, CHAINS).filter(|one: &SideChain| !one.closed)
}

/// Counts a side chain, even a closed one, for the present operator of its site.
pub(super) fn recount(scope: &mut Scope<'_>, chain: &SideChain) {
    FOUNDED.follow_site(scope, &chain.name, &chain.site_id);
}

fn save(scope: &mut Scope<'_>, chain: SideChain) -> String {
    let name = chain.name.clone();
    scope.put(text(CHAINS, &name), &chain);
    scope.emit_record(record(chain));
    name
}
