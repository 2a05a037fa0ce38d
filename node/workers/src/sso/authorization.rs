//! Checks an authorization request, and answers it with a code or an error.

use dctrl_host::clock::now_ms;
use dctrl_ledger::query;
use dctrl_proto::sso::{SCOPES, member_of};
use dctrl_proto::v1::{MemberId, Refusal, RefusalCode, SiteId, SsoApp, SsoSession};
use dctrl_ui::t;

use super::tokens::ID_TOKEN;
use super::{OauthError, Parameters, Profile, Provider, with_query};

/// Of `state` and of `nonce`.
const VALUE_BYTES_MAX: usize = 2_000;

/// A member, as they are signed in on one device.
#[derive(Clone, Debug)]
pub struct Device {
    /// Their id.
    pub member_id: MemberId,
    /// Their key there.
    pub key: [u8; 32],
    /// Empty unless they have used a password.
    pub password_session_id: String,
    /// When they last signed in there, or 0 if that is not known.
    pub signed_in_ms: u64,
}

/// Why an authorization request is refused.
#[derive(Debug)]
pub enum Rejection {
    /// The application or its address is unknown, so the browser must not be sent there.
    Page(Refusal),
    /// The address to which the browser takes the error.
    Redirect(String),
}

/// A request that comes from a known application, and names one of its addresses.
#[derive(Clone, Debug, Default)]
pub struct Authorization {
    /// The application, as it was when the request came.
    pub app: SsoApp,
    /// Where the answer goes.
    pub redirect_url: String,
    /// The scopes that were asked for, as far as they are known.
    pub scopes: Vec<String>,
    /// No page may be shown.
    pub is_silent: bool,
    /// The member is to be asked, even if they have agreed before.
    pub asks_again: bool,
    issuer: String,
    state: String,
    pub(super) nonce: String,
    pub(super) challenge: String,
    /// The member must have signed in since then.
    signed_in_ms_min: u64,
    /// The member whom the application expects.
    hinted_member_id: Option<MemberId>,
}

fn invalid(description: &str) -> OauthError {
    OauthError::new("invalid_request", description)
}

impl Authorization {
    fn answer(&self, pairs: &[(&str, &str)]) -> String {
        let always = [("state", &*self.state), ("iss", &self.issuer)];
        with_query(&self.redirect_url, &[pairs, &always].concat())
    }

    /// The address that takes an error back to the application.
    #[must_use]
    pub fn refuse(&self, code: &str, description: &str) -> String {
        self.answer(&[("error", code), ("error_description", description)])
    }

    /// Whether the application wants a newer sign-in than this device has.
    #[must_use]
    pub fn needs_new_sign_in(&self, device: &Device) -> bool {
        device.signed_in_ms < self.signed_in_ms_min
    }

    /// Whether the application expects another member than this device's.
    #[must_use]
    pub fn expects_another(&self, device: &Device) -> bool {
        (self.hinted_member_id.iter()).any(|id| *id != device.member_id)
    }

    pub(super) fn session(&self, device: &Device) -> SsoSession {
        SsoSession {
            key: device.key.to_vec(),
            password_session_id: device.password_session_id.clone(),
            signed_in_ms: device.signed_in_ms,
            scopes: self.scopes.clone(),
            ..SsoSession::default()
        }
    }

    /// Reads all but the application and its address.
    fn read(&mut self, given: &Parameters) -> Result<(), OauthError> {
        let (state, nonce) = (given.get("state")?, given.get("nonce")?);
        if state.len().max(nonce.len()) > VALUE_BYTES_MAX {
            return Err(invalid("state and nonce can have 2000 bytes each."));
        }
        (self.state, self.nonce) = (state.to_owned(), nonce.to_owned());
        for (name, code) in [
            ("request", "request_not_supported"),
            ("request_uri", "request_uri_not_supported"),
        ] {
            if !given.get(name)?.is_empty() {
                return Err(OauthError::new(code, "Send the parameters themselves."));
            }
        }
        if given.get("response_type")? != "code" {
            return Err(OauthError::new(
                "unsupported_response_type",
                "Use the code flow.",
            ));
        }
        if !["", "query"].contains(&given.get("response_mode")?) {
            return Err(invalid("The only response_mode is query."));
        }
        let asked = Vec::from_iter(given.get("scope")?.split([' ', ',']));
        if !asked.contains(&"openid") {
            return Err(OauthError::new(
                "invalid_scope",
                "The scope must include openid.",
            ));
        }
        let known = SCOPES.into_iter().filter(|it| asked.contains(it));
        self.scopes = known.map(str::to_owned).collect();
        let challenge = given.get("code_challenge")?;
        match (challenge.len(), given.get("code_challenge_method")?) {
            (0, "") | (43, "S256") => challenge.clone_into(&mut self.challenge),
            _ => return Err(invalid("PKCE needs a code_challenge with the method S256.")),
        }
        let prompts = Vec::from_iter(given.get("prompt")?.split_whitespace());
        self.is_silent = prompts.contains(&"none");
        if self.is_silent && prompts.len() > 1 {
            return Err(invalid("The prompt none cannot be combined with another."));
        }
        self.asks_again = prompts.contains(&"consent") || prompts.contains(&"select_account");
        let age_s: Option<u64> = match given.get("max_age")? {
            _ if prompts.contains(&"login") => Some(0),
            "" => None,
            text => Some(text.parse().map_err(|_| invalid("max_age is no number."))?),
        };
        // A password session knows its start only in whole seconds.
        let since_ms = |age_s: u64| (now_ms() / 1000).saturating_sub(age_s) * 1000;
        self.signed_in_ms_min = age_s.map_or(0, since_ms);
        Ok(())
    }
}

fn unknown(message: String) -> Refusal {
    Refusal::rule(RefusalCode::Invalid, "form.sso", message)
}

impl Provider {
    /// Checks a request to the authorization endpoint.
    ///
    /// # Errors
    /// What to show, or where to send the browser instead.
    pub async fn authorization(
        &self,
        site_id: &SiteId,
        given: &Parameters,
    ) -> Result<Authorization, Rejection> {
        let [app_id, url] =
            ["client_id", "redirect_uri"].map(|it| given.get(it).unwrap_or_default());
        let mut request = Authorization {
            app: self
                .require_app(site_id, app_id, url)
                .map_err(Rejection::Page)?,
            redirect_url: url.to_owned(),
            issuer: self.issuer(site_id),
            ..Authorization::default()
        };
        let hint = request
            .read(given)
            .and_then(|()| given.get("id_token_hint"));
        let hint =
            hint.map_err(|it| Rejection::Redirect(request.refuse(it.code, &it.description)))?;
        if !hint.is_empty() {
            let keys = self.keys(site_id).await.map_err(Rejection::Page)?;
            let claims = keys.verify(ID_TOKEN, hint).unwrap_or_default();
            request.hinted_member_id = claims["sub"].as_str().map(member_of);
        }
        Ok(request)
    }

    /// An application, if it has exactly this redirect address.
    fn require_app(&self, site_id: &SiteId, id: &str, url: &str) -> Result<SsoApp, Refusal> {
        let app = self.app(site_id, id);
        let app = app.ok_or_else(|| unknown(t!("sso-unknown-application")))?;
        if !app.settings().redirect_urls.iter().any(|it| it == url) {
            let url = format!("{url:.500}");
            return Err(unknown(t!("sso-unknown-redirect", url = url)));
        }
        Ok(app)
    }

    /// The same for a request that may have waited while the club changed the application.
    pub(super) fn app_of(&self, request: &Authorization) -> Result<SsoApp, Refusal> {
        self.require_app(&request.app.site_id, &request.app.id, &request.redirect_url)
    }

    /// Whether the member has already agreed to all that the application asks for.
    #[must_use]
    pub fn has_consent(&self, request: &Authorization, member_id: &MemberId) -> bool {
        let consent = self.read(|state| query::sso_consent(state, &request.app, member_id));
        consent.is_some_and(|it| it.covers(&request.scopes))
    }

    /// What the application would learn about the member.
    ///
    /// # Errors
    /// Why they may not use it on this device.
    pub async fn preview(
        &self,
        request: &Authorization,
        device: &Device,
    ) -> Result<Profile, Refusal> {
        let (app, session) = (self.app_of(request)?, request.session(device));
        self.profile(&app, &device.member_id, &session).await
    }

    /// Issues a code, and returns the address that takes it to the application. `consents` says that
    /// the member has just agreed.
    ///
    /// # Errors
    /// Why they may not use it on this device.
    pub fn grant(
        &self,
        request: &Authorization,
        device: &Device,
        consents: bool,
    ) -> Result<String, Refusal> {
        if request.needs_new_sign_in(device) || request.expects_another(device) {
            return Ok(request.refuse("login_required", "The member has to sign in anew."));
        }
        let (app, session) = (self.app_of(request)?, request.session(device));
        self.read(|state| query::sso_access(state, &app, &device.member_id, &session, now_ms()))?;
        let code = super::lock(&self.codes).issue(request, device, consents)?;
        Ok(request.answer(&[("code", code.expose())]))
    }
}
