//! Keys with which outside programs read. They are no principals, so they can sign nothing.
//!
//! An expired key stays until it is revoked, so a clock that leaps ahead destroys nothing.

mod actions;
pub(crate) mod query;

use dctrl_proto::v1::ApiKey;

use crate::StateRead;
use crate::core::deadlines::Queue;
use crate::core::feature::Feature;
use crate::core::index::{Derived, Index};
use crate::core::keys::text;
use crate::core::scope::Scope;
use crate::core::{recovery, tables};
use crate::identity::grants::{self, API_KEY};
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
    grant_ended,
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

fn grant_id(key: &ApiKey, site_id: &str) -> String {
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
        grants::forget(scope, API_KEY, &grant_id(key, site_id));
    }
    scope.delete(text(KEYS, &row));
    scope.delete_if_present(text(USED, &row));
    EXPIRY.set(scope, &row, None);
    QUOTA.release(scope, &row);
    recovery::note_revocation(scope);
    note_change(scope);
}

fn grant_ended(scope: &mut Scope<'_>, kind: &str, id: &str) {
    if kind == API_KEY
        && let Some(key) = id.rsplit_once('/').and_then(|(row, _)| find(scope, row))
    {
        remove(scope, &key);
    }
}
