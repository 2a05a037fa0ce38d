//! Per-operator quotas, so that no operator can use up another's capacity.
//!
//! An item counts against the operator who was responsible at its creation, until it is removed
//! or its site is handed over.
//! Items from before protocol version 2 are not counted, since the old limits already bound them.

use std::collections::BTreeMap;

use dctrl_proto::refusal::Reason;
use dctrl_proto::v1::{MemberId, Refusal, SiteId};

use crate::StateRead;
use crate::core::audit::Findings;
use crate::core::keys::text;
use crate::core::refuse::{ensure, exhausted};
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::responsibility::{for_site, is_enforced};

/// By kind and id: the operator's id.
const ITEMS: &[u8] = b"quota-item/";
/// By kind and operator: how many there are.
const COUNTS: &[u8] = b"quota-count/";

pub(super) const TABLES: &[&[u8]] = &[ITEMS, COUNTS];

/// The limit for one kind of thing.
pub(crate) struct Quota {
    /// What they are called in keys, such as `doors`.
    pub(crate) things: &'static str,
    /// Why one more is refused, given `max`.
    pub(crate) reason: fn(u64) -> Reason,
    pub(crate) max: u64,
    /// Whether it also applies to a sole operator, because it protects the nodes themselves.
    pub(crate) binds_sole_operator: bool,
}

impl Quota {
    fn key(&self, table: &[u8], id: &str) -> Vec<u8> {
        text(table, &format!("{}/{id}", self.things))
    }

    fn count(&self, state: &dyn StateRead, operator_id: &str) -> u64 {
        tables::read(state, &self.key(COUNTS, operator_id)).unwrap_or(0)
    }

    /// Checks that the operator's quota allows one more item.
    pub(crate) fn require(&self, view: &View<'_>, operator_id: &MemberId) -> Result<(), Refusal> {
        let is_full = self.count(view.state, operator_id) >= self.max;
        ensure(
            !is_full || !(self.binds_sole_operator || is_enforced(view)),
            || exhausted((self.reason)(self.max)),
        )
    }

    /// Counts the thing with this id, unless it is counted already.
    pub(crate) fn take(&self, scope: &mut Scope<'_>, id: &str, operator_id: &MemberId) {
        if scope.get(&self.key(ITEMS, id)).is_none() {
            scope.put(self.key(ITEMS, id), &operator_id.to_string());
            let count = self.count(scope, operator_id) + 1;
            scope.put(self.key(COUNTS, operator_id), &count);
        }
    }

    /// The operator for whom the item with this id is counted.
    pub(crate) fn holder(&self, state: &dyn StateRead, id: &str) -> Option<MemberId> {
        tables::read::<String>(state, &self.key(ITEMS, id)).map(MemberId::from)
    }

    /// Counts a counted item for another operator, even if that exceeds their quota.
    pub(crate) fn pass_on(&self, scope: &mut Scope<'_>, id: &str, operator_id: &MemberId) {
        if self.holder(scope, id).is_some_and(|it| it != operator_id) {
            self.release(scope, id);
            self.take(scope, id, operator_id);
        }
    }

    /// Counts a counted item for the operator of its site, if that has one.
    pub(crate) fn follow_site(&self, scope: &mut Scope<'_>, id: &str, site_id: &SiteId) {
        let operator_id = for_site(scope, site_id);
        if !operator_id.is_empty() {
            self.pass_on(scope, id, &operator_id);
        }
    }

    /// The counted items of a site, for a quota whose ids have the form `SITE/ID`.
    pub(crate) fn ids_at(&self, state: &dyn StateRead, site_id: &SiteId) -> Vec<String> {
        let start = self.key(ITEMS, "").len();
        tables::walk(state, &self.key(ITEMS, &format!("{site_id}/")))
            .map(|(key, _)| String::from_utf8_lossy(&key[start..]).into_owned())
            .collect()
    }

    /// Stops counting the item with this id, if it was counted.
    pub(crate) fn release(&self, scope: &mut Scope<'_>, id: &str) {
        let Some(operator_id) = tables::read::<String>(scope, &self.key(ITEMS, id)) else {
            return;
        };
        scope.delete(self.key(ITEMS, id));
        match self.count(scope, &operator_id) - 1 {
            0 => scope.delete(self.key(COUNTS, &operator_id)),
            count => scope.put(self.key(COUNTS, &operator_id), &count),
        }
    }
}

/// Checks that each stored count matches the number of items.
pub(super) fn audit(state: &dyn StateRead, found: &mut Findings) {
    let mut right = BTreeMap::<Vec<u8>, u64>::new();
    for (key, value) in tables::walk(state, ITEMS) {
        let things = key[ITEMS.len()..]
            .split_inclusive(|byte| *byte == b'/')
            .next();
        let operator_id: String = tables::decode(&key, &value);
        let count = [COUNTS, things.unwrap_or_default(), operator_id.as_bytes()].concat();
        *right.entry(count).or_default() += 1;
    }
    let kept = tables::walk(state, COUNTS).map(|(key, value)| {
        let count: u64 = tables::decode(&key, &value);
        (key, count)
    });
    found.expect(kept.eq(right), || {
        "The operators' quotas do not match what they have.".to_owned()
    });
}
