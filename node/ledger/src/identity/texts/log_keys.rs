//! The keys to a club's access log, one for each period. Destroying one after the club's retention
//! time makes its entries unreadable in old blocks too.

use dctrl_proto::v1::{SiteId, TextKey, TextKeyKind, TextOwner};

use super::query::{KeyChoice, key_choice};
use crate::StateRead;
use crate::core::clock;
use crate::core::deadlines::Queue;
use crate::core::feature::Feature;
use crate::core::money::{DAY_MS, HOUR_MS};
use crate::core::scope::Scope;
use crate::identity::persons::custodians;
use crate::identity::responsibility::shares;
use crate::identity::{club_records, texts};

/// How the rows of these keys begin.
pub(crate) const ROWS: &[u8] = b"text-key/#";
const TABLES: &[&[u8]] = &[b"log-key-expiry/", b"log-key-expiry-at/"];
/// A retention time is divided into so many periods, unless they would be shorter than a day.
const PERIODS: u64 = 24;

pub(crate) static FEATURE: Feature = Feature {
    name: "log-keys",
    tables: &[TABLES],
    deadlines: &[&EXPIRIES],
    ..Feature::NONE
};

/// By club. It fires at least once a day while there are old keys, because the retention time may
/// have been shortened.
static EXPIRIES: Queue = Queue {
    table: TABLES[0],
    times: Some(TABLES[1]),
    operator_of: Some(shares::of_site),
    fire: |scope, id| expire(scope, &id.into()),
};

fn owner(club_id: &SiteId) -> TextOwner {
    TextOwner {
        kind: TextKeyKind::Log.into(),
        site_id: club_id.clone(),
        ..TextOwner::default()
    }
}

/// The custodians of the club at this very site, and its key for new entries if it has one.
pub(crate) fn current(
    state: &dyn StateRead,
    club_id: &SiteId,
) -> Option<(KeyChoice, Option<TextKey>)> {
    let choice = key_choice(state, &owner(club_id))?;
    let is_held =
        |key: &&TextKey| (choice.custodians.iter()).any(|it| custodians::holds(it, &key.wraps));
    let newest = choice.usable.iter().filter(is_held);
    let newest = newest.max_by_key(|key| key.added_ms).cloned();
    Some((choice, newest))
}

/// When a club needs the next key after this one.
pub(crate) fn next_ms(state: &dyn StateRead, club_id: &SiteId, key: Option<&TextKey>) -> u64 {
    let period_ms = DAY_MS.max(club_records::retention_ms(state, club_id) / PERIODS);
    key.map_or(0, |key| key.added_ms + period_ms)
}

/// Whether a club may have another key. The custodian's clock can be a little ahead.
pub(super) fn is_due(state: &dyn StateRead, club_id: &SiteId, now_ms: u64) -> bool {
    let key = current(state, club_id).and_then(|(_, key)| key);
    next_ms(state, club_id, key.as_ref()) <= now_ms + HOUR_MS
}

/// Destroys the keys whose periods have been over for the retention time.
pub(super) fn expire(scope: &mut Scope<'_>, club_id: &SiteId) {
    let (now_ms, has_leapt) = (scope.time_ms(), clock::has_leapt(scope));
    let retention_ms = club_records::retention_ms(scope, club_id);
    let mut keys = texts::of(scope, &owner(club_id).name());
    keys.sort_by_key(|key| key.added_ms);
    let mut due_ms = None;
    for (key, next) in keys.iter().zip(keys.iter().skip(1)) {
        let ends_ms = next.added_ms + retention_ms;
        if ends_ms <= now_ms && !has_leapt {
            texts::destroy(scope, key);
        } else {
            due_ms.get_or_insert(ends_ms.clamp(now_ms + HOUR_MS, now_ms + DAY_MS));
        }
    }
    EXPIRIES.set(scope, club_id, due_ms);
}
