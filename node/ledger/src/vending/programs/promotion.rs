//! What a program takes off for one member.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::product::Price;
use dctrl_proto::v1::{MemberId, Product, Program, Regular, SiteId, Vend};
use dctrl_wasm::{Entry, Number};

use super::rule::{self, Rule, having};
use super::{REGULARS, exist};
use crate::StateRead;
use crate::core::keys::text;
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::{club_records, machine_records};
use crate::money::exchange_rates::costs::Unit;
use crate::money::vend_records;
use crate::vending::vends::is_open;

/// The promotion that counts for a member at a site.
pub(crate) struct Promotion {
    rule: Rule,
    /// Of their row.
    key: Vec<u8>,
}

/// What a sale has to write down of it.
#[derive(Default)]
pub(crate) enum Promoted {
    #[default]
    No,
    Lowered(Vec<u8>),
    Failed(Box<Program>, String),
}

/// By the machine's own site: what is bought for nothing at one does not count at another.
fn key(program: &Program, site_id: &SiteId, member_id: &MemberId) -> Vec<u8> {
    text(
        REGULARS,
        &format!("{}/{site_id}/{member_id}", program.site_id),
    )
}

fn regular(state: &dyn StateRead, key: &[u8]) -> Regular {
    tables::read(state, key).unwrap_or_default()
}

impl Promotion {
    /// None while their last cheaper purchase is open: else the tenth could be had many times.
    pub(crate) fn of(view: &View<'_>, site_id: &SiteId, member_id: &MemberId) -> Option<Self> {
        let state = view.state;
        if !exist(state)
            || member_id.is_empty()
            || club_records::require_unlocked(state, member_id, site_id).is_err()
        {
            return None;
        }
        let program = having(state, site_id, Entry::Promotion).next()?;
        let key = key(&program, site_id, member_id);
        let Regular { bought, vend_id } = regular(state, &key);
        let is_unpaid = |it: &Vend| view.has(Change::QuotesHoldNothing) && is_open(it.state());
        if vend_records::find(state, &vend_id).is_ok_and(|it| it.holds_stock || is_unpaid(&it)) {
            return None;
        }
        let mut rule = Rule::new(state, program, Entry::Promotion, view.time_ms);
        rule.world
            .numbers
            .insert(Number::Bought, bought.try_into().unwrap_or(i64::MAX));
        Some(Self { rule, key })
    }

    /// Its price for what everybody is `offered`, and what that is now, if less than `best`.
    pub(crate) fn lower(
        &self,
        view: &View<'_>,
        unit: Unit<'_>,
        offered: &Product,
        best: u64,
    ) -> (Option<(Price, u64)>, Promoted) {
        let Self { rule, key } = self;
        let answer = offered
            .price
            .as_ref()
            .map(|list| rule.price(rule.world.clone(), &offered.id, list));
        match answer {
            Some(Err(fault)) => (None, Promoted::Failed(rule.program.clone().into(), fault)),
            Some(Ok(price)) => match unit.value(view, &price) {
                Some(value) if value < best => {
                    (Some((price, value)), Promoted::Lowered(key.clone()))
                }
                _ => (None, Promoted::No),
            },
            None => (None, Promoted::No),
        }
    }
}

impl Promoted {
    pub(crate) fn note(self, scope: &mut Scope<'_>, vend: &Vend) {
        match self {
            Self::No => {}
            Self::Failed(program, fault) => rule::note(scope, &program, &fault),
            Self::Lowered(key) => {
                let row = Regular {
                    vend_id: vend.id.clone(),
                    ..regular(scope, &key)
                };
                scope.put(key, &row);
            }
        }
    }
}

/// A unit has come out.
pub(crate) fn count(scope: &mut Scope<'_>, vend: &Vend) {
    if vend.member_id.is_empty() || !exist(scope) {
        return;
    }
    let site_id = tables::must(machine_records::find(scope, &vend.machine_id)).site;
    let program = having(scope, &site_id, Entry::Promotion).next();
    if let Some(program) = program {
        let key = key(&program, &site_id, &vend.member_id);
        let mut row = regular(scope, &key);
        row.bought += 1;
        scope.put(key, &row);
    }
}

/// A site without programs knows nobody.
pub(super) fn forget(scope: &mut Scope<'_>, site_id: &SiteId) {
    let table = text(REGULARS, &format!("{site_id}/"));
    for (key, _) in tables::walk(scope, &table).collect::<Vec<_>>() {
        scope.delete(key);
    }
}
