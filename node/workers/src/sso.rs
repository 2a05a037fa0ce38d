//! The OpenID Connect provider of the clubs whose data custodian this node is.
//!
//! Each club is an issuer of its own. The ledger has its applications, consents and sessions, and
//! the vault has the secret behind its signing keys. Only authorization codes live in memory, so a
//! restart interrupts nothing but a sign-in that is under way. `docs/contributors/single-sign-on.md`
//! lists the rules of RFC 9700, and where each is tested.

mod authorization;
mod back_channel;
mod claims;
mod keys;
mod logout;
mod tokens;

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use dctrl_api::NodeClient;
use dctrl_ledger::{StateRead, query};
use dctrl_proto::sso::SCOPES;
use dctrl_proto::v1::{MemberId, Refusal, RefusalCode, SiteId, SsoApp, SsoConsent};
use dctrl_vault::VaultHandle;
use serde_json::{Value, json};

use crate::webhook::WebhookClient;
pub use authorization::{Authorization, Device, Rejection};
pub use back_channel::LogoutWorker;
pub use claims::{Email, Profile};
pub use logout::LoggedOut;

/// What the paths of all issuers begin with. The club's id follows.
pub const PATH: &str = "/sso";

/// An error of OAuth 2.0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OauthError {
    /// Such as `invalid_grant`.
    pub code: &'static str,
    /// For the application's administrator, in English.
    pub description: String,
}

impl OauthError {
    /// An error with this code.
    pub fn new(code: &'static str, description: impl Into<String>) -> Self {
        let description = description.into();
        Self { code, description }
    }

    /// Uses `code`, unless trying again later may help.
    fn of(code: &'static str, refusal: Refusal) -> Self {
        match refusal.code() {
            RefusalCode::Unavailable | RefusalCode::Exhausted => {
                Self::new("temporarily_unavailable", refusal.message)
            }
            _ => Self::new(code, refusal.message),
        }
    }
}

/// The parameters of a request, from its address or its form.
#[derive(Clone, Debug, Default)]
pub struct Parameters(pub Vec<(String, String)>);

impl Parameters {
    /// A parameter's value, or an empty one if it is missing.
    fn get(&self, name: &str) -> Result<&str, OauthError> {
        let mut all = self.0.iter().filter(|it| it.0 == name && !it.1.is_empty());
        match (all.next(), all.next()) {
            (first, None) => Ok(first.map_or("", |it| &it.1)),
            _ => Err(OauthError::new(
                "invalid_request",
                format!("{name} is given twice."),
            )),
        }
    }
}

/// Adds the parameters that have a value to an address.
fn with_query(url: &str, pairs: &[(&str, &str)]) -> String {
    let query = form_urlencoded::Serializer::new(String::new())
        .extend_pairs(pairs.iter().filter(|it| !it.1.is_empty()))
        .finish();
    match (query.is_empty(), url.contains('?')) {
        (true, _) => url.to_owned(),
        (false, true) => format!("{url}&{query}"),
        (false, false) => format!("{url}?{query}"),
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// The provider, for the pages and for the worker that sends logouts.
pub struct Provider {
    client: NodeClient,
    vault: VaultHandle,
    http: WebhookClient,
    /// The public address of the node's pages. Without one, there is no provider.
    url: String,
    keys: keys::Cache,
    codes: Mutex<tokens::Codes>,
    /// By application: why a logout could not be sent.
    failures: Mutex<BTreeMap<String, String>>,
}

impl Provider {
    /// `url` is the public address of the pages, and `http` sends the logouts.
    #[must_use]
    pub fn new(client: NodeClient, vault: VaultHandle, http: WebhookClient, url: String) -> Self {
        Self {
            client,
            vault,
            http,
            url,
            keys: keys::Cache::default(),
            codes: Mutex::default(),
            failures: Mutex::default(),
        }
    }

    fn read<T>(&self, read: impl FnOnce(&dyn StateRead) -> T) -> T {
        read(&self.client.service.gateway().store.snapshot())
    }

    /// A club's issuer identifier.
    #[must_use]
    pub fn issuer(&self, site_id: &SiteId) -> String {
        format!("{}{PATH}/{site_id}", self.url)
    }

    /// Whether this node can be a club's provider.
    #[must_use]
    pub fn can_serve(&self, site_id: &SiteId) -> bool {
        let node = self.client.service.gateway().node_name();
        !self.url.is_empty() && self.read(|state| query::is_custodian_of(state, &node, site_id))
    }

    /// Whether it is one. A club without applications has no provider.
    #[must_use]
    pub fn serves(&self, site_id: &SiteId) -> bool {
        self.can_serve(site_id)
            && !self
                .read(|state| query::sso_apps(state, site_id))
                .is_empty()
    }

    fn app(&self, site_id: &SiteId, id: &str) -> Option<SsoApp> {
        let app = self.read(|state| query::sso_app(state, site_id, id));
        app.filter(|_| self.can_serve(site_id))
    }

    /// The applications of a member's club that they have agreed to.
    #[must_use]
    pub fn consents_of(&self, id: &MemberId) -> Vec<(SsoApp, SsoConsent)> {
        self.read(|state| {
            let apps = query::sso_apps(state, &query::member_club(state, id)).into_iter();
            let with_consent = |app: SsoApp| {
                let consent = query::sso_consent(state, &app, id)?;
                (!app.removed && !consent.is_withdrawn()).then_some((app, consent))
            };
            apps.filter_map(with_consent).collect()
        })
    }

    /// How many members have agreed to an application.
    #[must_use]
    pub fn user_count(&self, app: &SsoApp) -> usize {
        let all = self.read(|state| query::sso_consents(state, app));
        all.iter().filter(|it| !it.is_withdrawn()).count()
    }

    /// The document of OpenID Connect Discovery.
    #[must_use]
    pub fn metadata(&self, site_id: &SiteId) -> Value {
        let issuer = self.issuer(site_id);
        json!({
            "issuer": issuer,
            "authorization_endpoint": format!("{issuer}/authorize"),
            "token_endpoint": format!("{issuer}/token"),
            "userinfo_endpoint": format!("{issuer}/userinfo"),
            "jwks_uri": format!("{issuer}/keys"),
            "end_session_endpoint": format!("{issuer}/logout"),
            "scopes_supported": SCOPES,
            "claims_supported": ["sub", "name", "preferred_username", "email", "email_verified", "groups", "sid", "auth_time"],
            "response_types_supported": ["code"],
            "response_modes_supported": ["query"],
            "grant_types_supported": ["authorization_code", "refresh_token"],
            "subject_types_supported": ["public"],
            "id_token_signing_alg_values_supported": ["RS256"],
            "token_endpoint_auth_methods_supported": ["client_secret_basic", "client_secret_post"],
            "code_challenge_methods_supported": ["S256"],
            "authorization_response_iss_parameter_supported": true,
            "request_uri_parameter_supported": false,
            "backchannel_logout_supported": true,
            "backchannel_logout_session_supported": true,
        })
    }
}
