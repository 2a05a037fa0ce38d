//! Recognises and lists API keys, and works out what each gets from the bus.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::api_key::MACHINE_TOPICS;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{ApiKey, ApiKeyReport, Refusal, SiteId};

use super::{BY_CREDENTIAL, BY_SITE, CHANGED, KEYS, REPORT_EVERY_MS, reported_ms};
use crate::StateRead;
use crate::core::audience::{self, Reader};
use crate::core::refuse::{denied, ensure, unauth};
use crate::core::tables;
use crate::identity::sites::{self, rights};
use crate::identity::{machine_records, visibility};

/// The machines whose events the bus pushes to one key. It gets those of the others by replay.
const PUSHED_MACHINES_MAX: usize = 100;

/// By CURVE key: when this node last saw an API key in use.
#[derive(Default)]
struct Uses(BTreeMap<Vec<u8>, u64>);

fn with_uses<T: Default>(state: &dyn StateRead, work: impl FnOnce(&mut Uses) -> T) -> T {
    state
        .cache()
        .map(|(cache, _)| cache.with(work))
        .unwrap_or_default()
}

fn note_use(state: &dyn StateRead, key: &ApiKey, now_ms: u64) {
    with_uses(state, |uses| uses.0.insert(key.curve_key.clone(), now_ms));
}

fn with_credential(state: &dyn StateRead, bytes: &[u8]) -> Option<ApiKey> {
    BY_CREDENTIAL.rows(state, &hex::encode(bytes)).pop()
}

fn revoked() -> Refusal {
    unauth(reason!("api_key.unknown"))
}

fn require_valid(state: &dyn StateRead, key: &ApiKey, now_ms: u64) -> Result<(), Refusal> {
    ensure(super::counts(state, key), revoked)?;
    ensure(
        !key.has_expired(now_ms.max(tables::meta(state).time_ms)),
        || unauth(reason!("api_key.expired")),
    )
}

/// The key whose token has this digest and is for this node. Notes that it is in use.
///
/// # Errors
/// UNAUTH, with the reason.
pub fn api_key_of_token(
    state: &dyn StateRead,
    digest: &[u8],
    node_key: &[u8],
    now_ms: u64,
) -> Result<ApiKey, Refusal> {
    let found = with_credential(state, digest).filter(|key| key.token_digest == digest);
    let key = found.ok_or_else(revoked)?;
    require_valid(state, &key, now_ms)?;
    ensure(key.node_key == node_key, || {
        unauth(reason!("token.node", node = key.node))
    })?;
    note_use(state, &key, now_ms);
    Ok(key)
}

/// The valid key that has this CURVE key. Notes that it is in use.
///
/// It expires by consensus time, as its subscriptions do, or replay would silently lose some topics.
pub fn api_key_on_bus(state: &dyn StateRead, curve_key: &[u8], now_ms: u64) -> Option<ApiKey> {
    with_credential(state, curve_key)
        .filter(|key| key.curve_key == curve_key && require_valid(state, key, 0).is_ok())
        .inspect(|key| note_use(state, key, now_ms))
}

/// Refuses a topic of one machine that is not at a key's sites, since no event would ever come.
///
/// # Errors
/// DENIED, whether or not the machine exists.
pub fn require_api_key_machine(
    state: &dyn StateRead,
    key: &ApiKey,
    topic: &str,
) -> Result<(), Refusal> {
    let Some(id) = visibility::machine_in(topic).filter(|id| !["", "*"].contains(id)) else {
        return Ok(());
    };
    let machine = machine_records::find(state, &id.into());
    ensure(
        machine.is_ok_and(|it| visibility::reaches(state, key, &it.site)),
        || denied(reason!("api_key.site/machine", id)),
    )
}

/// The height at which a key was last created, or ended.
#[must_use]
pub fn api_keys_changed(state: &dyn StateRead) -> u64 {
    tables::read(state, CHANGED).unwrap_or(0)
}

/// The CURVE key of each valid key, with the topics in which it may see every event.
#[must_use]
pub fn api_key_subscriptions(state: &dyn StateRead) -> Vec<(Vec<u8>, Vec<String>)> {
    let mut machines_below = BTreeMap::new();
    let with_topics = |key: ApiKey| {
        let mut machine_ids = BTreeSet::new();
        for site_id in key.site_ids() {
            let machines = machines_below
                .entry(site_id.clone())
                .or_insert_with(|| sites::machines_below(state, site_id));
            machine_ids.extend(
                machines
                    .iter()
                    .take(PUSHED_MACHINES_MAX)
                    .map(|it| it.id.clone()),
            );
        }
        let pushed = machine_ids.iter().take(PUSHED_MACHINES_MAX);
        let topics = pushed.flat_map(|id| MACHINE_TOPICS.map(|one| one.replace('*', id)));
        let topics = topics.filter(|topic| key.reads(topic)).collect();
        (key.curve_key, topics)
    };
    tables::rows(state, KEYS)
        .filter(|key| require_valid(state, key, 0).is_ok())
        .map(with_topics)
        .collect()
}

/// The uses at this node that the ledger should hear of.
#[must_use]
pub fn api_key_reports(state: &dyn StateRead, now_ms: u64) -> Vec<ApiKeyReport> {
    let mut reports = Vec::new();
    for (curve_key, used_ms) in with_uses(state, |uses| uses.0.clone()) {
        // A use in the future is left over from a wrong clock.
        let found = with_credential(state, &curve_key);
        match found.filter(|_| used_ms < now_ms + REPORT_EVERY_MS) {
            Some(key) if reported_ms(state, &key) + REPORT_EVERY_MS < used_ms => {
                let (site_id, id) = (key.site_id, key.id);
                reports.push(ApiKeyReport { site_id, id });
            }
            Some(_) => {}
            None => drop(with_uses(state, |uses| uses.0.remove(&curve_key))),
        }
    }
    reports
}

/// The keys that name a site.
///
/// # Errors
/// DENIED unless the reader is an officer or manages the site, whether or not it exists.
pub fn api_keys(
    state: &dyn StateRead,
    reader: &Reader,
    site_id: &SiteId,
) -> Result<Vec<ApiKey>, Refusal> {
    audience::require_known(reader)?;
    let manages = |id| rights::has(state, id, site_id, Permission::Manage);
    let may_list = *reader == Reader::Officer || matches!(reader, Reader::Staff(id) if manages(id));
    ensure(may_list, || denied(reason!("reader.role/api_keys")))?;
    let mut keys: Vec<ApiKey> = BY_SITE.rows(state, site_id);
    for key in &mut keys {
        let here = with_uses(state, |uses| uses.0.get(&key.curve_key).copied());
        key.used_at_ms = reported_ms(state, key).max(here.unwrap_or(0));
    }
    Ok(keys)
}
