//! Keys with which outside programs read. They are no principals, so they can sign nothing.
//!
//! An expired key stays until it is revoked, so a clock that leaps ahead destroys nothing.

mod actions;
pub(crate) mod query;

use dctrl_proto::credential::API_KEY;
use dctrl_proto::v1::{ApiKey, Credential, SiteId};

use crate::StateRead;
use crate::core::credential::{Fate, Kind};
use crate::core::deadlines::Queue;
use crate::core::feature::Feature;
use crate::core::index::{Derived, Index};
use crate::core::keys::text;
use crate::core::scope::Scope;
use crate::core::{recovery, tables};
use crate::identity::credentials;
use crate::identity::responsibility::quota::Quota;

/// By site and id.
pub(crate) const KEYS: &[u8] = b"api-key/";
/// By site and id: when a node last reported a use.
const USED: &[u8] = b"api-key-used/";
/// The height at which a key was last created, or ended.
const CHANGED: &[u8] = b"api-keys-changed";
const ENDS: &[&[u8]] = &[b"api-key-expiry/", b"api-key-expiry-at/"];

const REPORT_EVERY_MS: u64 = 60 * 60 * 1000;

/// Each node reads all keys whenever one of them, or a machine, changes.
pub(crate) static QUOTA: Quota = Quota {
    things: "API keys",
    reason: |max| reason!("api_key.count", max),
    max: 50,
    binds_sole_operator: true,
};

pub(crate) static FEATURE: Feature = Feature {
    name: "api-keys",
    tables: &[&[KEYS, USED, CHANGED], ENDS],
    derived: &[Derived::Index(&BY_CREDENTIAL), Derived::Index(&BY_SITE)],
    actions: actions![ApiKeyCreate, ApiKeyReport, ApiKeyRevoke],
    deadlines: &[&EXPIRY],
    credentials: &[&Kind {
        name: API_KEY,
        fate: Fate::Stops(|scope, it, _| follow_review(scope, it)),
        end: |scope, it| {
            if let Some(key) = key_of(scope, it) {
                remove(scope, &key);
            }
        },
        ..Kind::DEFAULT
    }],
    ..Feature::NONE
};

/// By the token's digest and by the CURVE key, in hexadecimal.
static BY_CREDENTIAL: Index = Index {
    name: "api-keys-by-credential",
    table: KEYS,
    groups: |key, value| {
        let it: ApiKey = tables::decode(key, value);
        vec![hex::encode(it.token_digest), hex::encode(it.curve_key)]
    },
};

static BY_SITE: Index = Index {
    name: "api-keys-by-site",
    table: KEYS,
    groups: |key, value| {
        let it: ApiKey = tables::decode(key, value);
        it.site_ids().map(ToString::to_string).collect()
    },
};

/// The block that this brings about ends the key's streams and subscriptions.
static EXPIRY: Queue = Queue {
    table: ENDS[0],
    times: Some(ENDS[1]),
    operator_of: None,
    fire: |scope, _| note_change(scope),
};

fn row(site_id: &str, id: &str) -> String {
    format!("{site_id}/{id}")
}

fn credential_id(key: &ApiKey, site_id: &str) -> String {
    format!("{}/{}/{site_id}", key.site_id, key.id)
}

fn find(state: &dyn StateRead, row: &str) -> Option<ApiKey> {
    tables::read(state, &text(KEYS, row))
}

fn reported_ms(state: &dyn StateRead, key: &ApiKey) -> u64 {
    tables::read(state, &text(USED, &row(&key.site_id, &key.id))).unwrap_or(0)
}

fn note_change(scope: &mut Scope<'_>) {
    scope.put(CHANGED.to_vec(), &scope.height());
}

fn remove(scope: &mut Scope<'_>, key: &ApiKey) {
    let row = row(&key.site_id, &key.id);
    for site_id in key.site_ids() {
        credentials::forget(scope, API_KEY, &credential_id(key, site_id));
    }
    scope.delete(text(KEYS, &row));
    scope.delete_if_present(text(USED, &row));
    EXPIRY.set(scope, &row, None);
    QUOTA.release(scope, &row);
    recovery::note_revocation(scope);
    note_change(scope);
}

fn key_of(state: &dyn StateRead, it: &Credential) -> Option<ApiKey> {
    find(state, it.id.rsplit_once('/')?.0)
}

/// Whether each of its sites has somebody who stands behind it.
fn counts(state: &dyn StateRead, key: &ApiKey) -> bool {
    let counts =
        |site_id: &SiteId| credentials::counts(state, API_KEY, &credential_id(key, site_id));
    key.site_ids().all(counts)
}

fn follow_review(scope: &mut Scope<'_>, it: &Credential) {
    if let Some(mut key) = key_of(scope, it) {
        key.is_stopped = !counts(scope, &key);
        scope.put(text(KEYS, &row(&key.site_id, &key.id)), &key);
        note_change(scope);
    }
}
