//! Creates and revokes API keys, and records their use.

use dctrl_proto::action::Payload;
use dctrl_proto::api_key::{self, PERSONAL_FIELDS};
use dctrl_proto::credential::API_KEY;
use dctrl_proto::site::Permission;
use dctrl_proto::topic::{check_patterns, fits_any};
use dctrl_proto::v1::{
    ApiKey, ApiKeyCreate, ApiKeyReport, ApiKeyRevoke, Credential, CredentialOrigin, Refusal,
};

use super::{
    BY_CREDENTIAL, EXPIRY, KEYS, QUOTA, REPORT_EVERY_MS, USED, credential_id, find, note_change,
    remove, reported_ms, row,
};
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::keys::text;
use crate::core::refuse::{ensure, exists, invalid, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::credentials::{self, Maker};
use crate::identity::members::limits;
use crate::identity::sites::rights;
use crate::identity::{nodes, responsibility};

const SITES_MAX: usize = 16;

fn check_ids(site_id: &str, id: &str) -> Result<(), Refusal> {
    ids::id("site_id", site_id)?;
    ids::id("id", id)
}

fn unknown() -> Refusal {
    not_found(reason!("api_key"))
}

fn check_rights(topics: &[String], fields: &[String]) -> Result<(), Refusal> {
    check_patterns(topics)?;
    let are_offered = topics.iter().all(|one| api_key::is_offered(one));
    ensure(are_offered && !topics.is_empty(), || {
        let all = Vec::from_iter(api_key::topics()).join(", ");
        invalid("topics", reason!("api_key.topics", all))
    })?;
    let are_known = fields.iter().all(|one| PERSONAL_FIELDS.contains(&&**one));
    ensure(are_known && fields.len() <= PERSONAL_FIELDS.len(), || {
        invalid(
            "personal_fields",
            reason!("api_key.fields", known = PERSONAL_FIELDS.join(", ")),
        )
    })?;
    ensure(fields.is_empty() || fits_any(topics, "membership"), || {
        invalid("topics", reason!("api_key.membership"))
    })
}

impl Action for ApiKeyCreate {
    /// The public key of the node that accepts the token.
    type Plan = Vec<u8>;

    const COST: u64 = 300;

    fn check(&self) -> Result<(), Refusal> {
        check_ids(&self.site_id, &self.id)?;
        ensure(self.more_site_ids.len() < SITES_MAX, || {
            invalid("more_site_ids", reason!("api_key.sites", max = SITES_MAX))
        })?;
        for site_id in &self.more_site_ids {
            ids::id("more_site_ids", site_id)?;
        }
        ids::bytes32("token_digest", &self.token_digest)?;
        ids::bytes32("curve_key", &self.curve_key)?;
        check_rights(&self.topics, &self.personal_fields)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Vec<u8>, Refusal> {
        let state = view.state;
        for site_id in [&self.site_id].into_iter().chain(&self.more_site_ids) {
            rights::site(state, caller, Self::ACTION, site_id)?;
        }
        // Otherwise a key that expires could leave one behind that does not.
        caller.require_full()?;
        limits::require_unfrozen(view, caller)?;
        ensure(find(state, &row(&self.site_id, &self.id)).is_none(), || {
            exists(reason!("api_key.id"))
        })?;
        let is_new = |bytes| !BY_CREDENTIAL.has(state, &hex::encode(bytes));
        let (digest, curve_key) = (&self.token_digest, &self.curve_key);
        ensure(
            digest != curve_key && is_new(digest) && is_new(curve_key),
            || exists(reason!("api_key.secret")),
        )?;
        ensure(!(1..=view.time_ms).contains(&self.expires_at_ms), || {
            precond(reason!("api_key.expiry"))
        })?;
        QUOTA.require(view, &responsibility::for_site(state, &self.site_id))?;
        let roster = nodes::present(state);
        let node = roster.all().map(nodes::row).find(|it| it.name == self.node);
        node.map(|it| it.key.clone())
            .ok_or_else(|| not_found(reason!("api_key.node")))
    }

    fn execute(mut self, node_key: Vec<u8>, scope: &mut Scope<'_>, caller: &Caller) -> String {
        self.more_site_ids.retain(|id| *id != self.site_id);
        self.more_site_ids.sort();
        self.more_site_ids.dedup();
        let key = ApiKey {
            site_id: self.site_id,
            id: self.id,
            more_site_ids: self.more_site_ids,
            topics: self.topics,
            personal_fields: self.personal_fields,
            expires_at_ms: self.expires_at_ms,
            token_digest: self.token_digest,
            curve_key: self.curve_key,
            node: self.node,
            node_key,
            by_id: caller.signing_member().id.clone(),
            created_at_ms: scope.time_ms(),
            ..ApiKey::default()
        };
        for site_id in key.site_ids() {
            let it = Credential {
                origin: CredentialOrigin::Program.into(),
                label: key.id.clone(),
                ..credentials::by_role(site_id, &key.by_id, Permission::Manage)
            };
            let id = credential_id(&key, site_id);
            credentials::record(scope, API_KEY, &id, &Maker::of(caller), it);
        }
        let row = row(&key.site_id, &key.id);
        let operator_id = responsibility::for_site(scope, &key.site_id);
        QUOTA.take(scope, &row, &operator_id);
        EXPIRY.set(scope, &row, Some(key.expires_at_ms).filter(|ms| *ms > 0));
        scope.put(text(KEYS, &row), &key);
        note_change(scope);
        key.id
    }
}

impl Action for ApiKeyRevoke {
    type Plan = ApiKey;

    fn check(&self) -> Result<(), Refusal> {
        check_ids(&self.site_id, &self.id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<ApiKey, Refusal> {
        let manages = |site_id| rights::site(view.state, caller, Self::ACTION, site_id);
        let found = find(view.state, &row(&self.site_id, &self.id));
        let mut others = found.iter().flat_map(|key| &key.more_site_ids);
        if !others.any(|site_id| manages(site_id).is_ok()) {
            manages(&self.site_id)?;
        }
        found.ok_or_else(unknown)
    }

    fn execute(self, key: ApiKey, scope: &mut Scope<'_>, _: &Caller) -> String {
        remove(scope, &key);
        key.id
    }
}

impl Action for ApiKeyReport {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        check_ids(&self.site_id, &self.id)
    }

    fn guard(&self, view: &View<'_>, _: &Caller) -> Result<(), Refusal> {
        let key = find(view.state, &row(&self.site_id, &self.id)).ok_or_else(unknown)?;
        ensure(
            reported_ms(view.state, &key) + REPORT_EVERY_MS <= view.time_ms,
            || precond(reason!("api_key.reported")),
        )
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, _: &Caller) -> String {
        scope.put(text(USED, &row(&self.site_id, &self.id)), &scope.time_ms());
        self.id
    }
}
