//! Sums over the last few periods of consensus time, for caps by hour and day.

use dctrl_proto::v1::{Sats, Spent, SpentPart};

use crate::StateRead;
use crate::core::scope::Scope;
use crate::core::tables;

/// A cap over a sliding number of periods.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Cap {
    /// Length of a period, milliseconds.
    pub(crate) period_ms: u64,
    /// Periods that count besides the present one.
    pub(crate) before: u64,
    /// Most in all of them.
    pub(crate) sats_max: Sats,
}

impl Cap {
    fn oldest(&self, now_ms: u64) -> u64 {
        (now_ms / self.period_ms).saturating_sub(self.before)
    }

    fn spent(&self, state: &dyn StateRead, key: &[u8], now_ms: u64) -> Sats {
        let spent: Spent = tables::read(state, key).unwrap_or_default();
        let oldest = self.oldest(now_ms);
        let counted = spent.parts.iter().filter(|part| part.period >= oldest);
        counted.fold(Sats::ZERO, |sum, part| sum.saturating_add(part.sats))
    }

    /// Whether `sats` more stay within the cap.
    pub(crate) fn allows(
        &self,
        state: &dyn StateRead,
        key: &[u8],
        now_ms: u64,
        sats: Sats,
    ) -> bool {
        self.spent(state, key, now_ms).saturating_add(sats) <= self.sats_max
    }

    /// How many more do.
    pub(crate) fn left(&self, state: &dyn StateRead, key: &[u8], now_ms: u64) -> Sats {
        self.sats_max.saturating_sub(self.spent(state, key, now_ms))
    }

    /// Counts `sats`, and forgets what no longer counts.
    pub(crate) fn add(&self, scope: &mut Scope<'_>, key: Vec<u8>, sats: Sats) {
        let mut spent: Spent = tables::read(scope, &key).unwrap_or_default();
        let (oldest, present) = (
            self.oldest(scope.time_ms()),
            scope.time_ms() / self.period_ms,
        );
        spent.parts.retain(|part| part.period >= oldest);
        match spent.parts.last_mut() {
            Some(last) if last.period == present => last.sats = last.sats.saturating_add(sats),
            _ => spent.parts.push(SpentPart {
                period: present,
                sats,
            }),
        }
        scope.put(key, &spent);
    }
}
