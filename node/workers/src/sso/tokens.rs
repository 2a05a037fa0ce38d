//! Exchanges codes and refresh tokens for tokens, and answers for access tokens.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use base64::Engine;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use dctrl_host::clock::{now_ms, now_s};
use dctrl_ledger::query;
use dctrl_proto::sso::{SCOPES, member_of, secret_digest, subject};
use dctrl_proto::v1::{
    MemberId, Refusal, RefusalCode, SiteId, SsoApp, SsoEnd, SsoIssue, SsoSession,
};
use dctrl_ui::t;
use dctrl_vault::Secret;
use serde_json::{Value, json};

use super::{Authorization, Device, OauthError, Parameters, Provider, lock};

/// The `typ` of each kind of token.
pub(super) const ID_TOKEN: &str = "JWT";
const ACCESS_TOKEN: &str = "at+jwt";

const CODE_LIFE: Duration = Duration::from_secs(60);
/// For how long a code is remembered, so that a second use ends its session.
const CODE_KEPT: Duration = Duration::from_secs(10 * 60);
const TOKEN_LIFE_S: u64 = 10 * 60;
/// A refresh token that is not used for this long stops working.
const REFRESH_LIFE_MS: u64 = 30 * 24 * 60 * 60 * 1000;
/// What one member may cost at one application in the time of [`CODE_KEPT`]. A call of userinfo costs
/// 1, for its line in the vault's audit log.
const COST_MAX: u32 = 600;
/// A code or a refresh also costs the node an action.
const ISSUE_COST: u32 = 10;

struct Code {
    request: Authorization,
    device: Device,
    consents: bool,
    session_id: String,
    issued_at: Instant,
    /// Held while the code is exchanged, so that a second use finds the session that it has to end.
    is_used: tokio::sync::Mutex<bool>,
}

/// The codes of the last minutes.
#[derive(Default)]
pub(super) struct Codes {
    by_digest: BTreeMap<Vec<u8>, Arc<Code>>,
    /// By application and member: since when they are counted, and what they have cost.
    counts: BTreeMap<(String, MemberId), (Instant, u32)>,
}

impl Codes {
    fn count(&mut self, app: &SsoApp, member_id: &MemberId, cost: u32) -> Result<(), Refusal> {
        self.counts.retain(|_, it| it.0.elapsed() < CODE_KEPT);
        let entry = self.counts.entry((app.id.clone(), member_id.clone()));
        let (_, count) = entry.or_insert((Instant::now(), 0));
        if *count + cost > COST_MAX {
            return Err(Refusal::rule(
                RefusalCode::Exhausted,
                "form.sso",
                t!("sso-too-many"),
            ));
        }
        *count += cost;
        Ok(())
    }

    pub(super) fn issue(
        &mut self,
        request: &Authorization,
        device: &Device,
        consents: bool,
    ) -> Result<Secret, Refusal> {
        self.count(&request.app, &device.member_id, ISSUE_COST)?;
        self.by_digest
            .retain(|_, it| it.issued_at.elapsed() < CODE_KEPT);
        let (text, code) = (
            Secret::fresh(),
            Code {
                request: request.clone(),
                device: device.clone(),
                consents,
                session_id: hex::encode(dctrl_auth::random::<16>()),
                issued_at: Instant::now(),
                is_used: tokio::sync::Mutex::new(false),
            },
        );
        self.by_digest
            .insert(secret_digest(text.expose()), Arc::new(code));
        Ok(text)
    }
}

fn invalid_grant(description: &str) -> OauthError {
    OauthError::new("invalid_grant", description)
}

impl Code {
    /// Checks that whoever shows the code has made its request.
    fn check(&self, redirect_url: &str, verifier: &str, age: Duration) -> Result<(), OauthError> {
        let challenge = match verifier.len() {
            0 => String::new(),
            43..=128 => URL_SAFE_NO_PAD.encode(secret_digest(verifier)),
            _ => return Err(invalid_grant("A code_verifier has 43 to 128 characters.")),
        };
        if age > CODE_LIFE {
            Err(invalid_grant("The code has expired."))
        } else if redirect_url != self.request.redirect_url {
            Err(invalid_grant(
                "The redirect_uri is not that of the request.",
            ))
        } else if challenge != self.request.challenge {
            // Also a verifier without a challenge, which somebody may have taken out of the request.
            Err(invalid_grant(
                "The code_verifier does not match the request.",
            ))
        } else {
            Ok(())
        }
    }
}

/// What follows the scheme in an `Authorization` header.
fn credentials<'h>(header: &'h str, scheme: &str) -> Option<&'h str> {
    let (named, rest) = header.split_once(' ')?;
    named.eq_ignore_ascii_case(scheme).then(|| rest.trim())
}

impl Provider {
    /// The application that has sent its id and its secret.
    fn authenticate(
        &self,
        site_id: &SiteId,
        header: &str,
        given: &Parameters,
    ) -> Result<SsoApp, OauthError> {
        let basic = credentials(header, "Basic").and_then(|it| STANDARD.decode(it).ok());
        let basic = String::from_utf8(basic.unwrap_or_default()).unwrap_or_default();
        let posted = (given.get("client_id")?, given.get("client_secret")?);
        // RFC 6749 has both encoded as in a form, and some libraries even encode a hyphen.
        let basic = basic
            .split_once(':')
            .map(|(id, secret)| format!("{id}={secret}"))
            .unwrap_or_default();
        let basic = form_urlencoded::parse(basic.as_bytes()).next();
        let (id, secret) = basic.as_ref().map_or(posted, |(id, secret)| (id, secret));
        // Some libraries send both, which does no harm as long as they agree.
        let agrees = ["", id].contains(&posted.0) && ["", secret].contains(&posted.1);
        let is_own = |app: &SsoApp| agrees && app.secret_digest == secret_digest(secret);
        let app = self.app(site_id, id).filter(is_own);
        app.ok_or_else(|| OauthError::new("invalid_client", "The client ID or secret is wrong."))
    }

    /// Answers a request to the token endpoint. `header` is its `Authorization` header.
    ///
    /// # Errors
    /// As in RFC 6749.
    pub async fn token(
        &self,
        site_id: &SiteId,
        header: &str,
        given: &Parameters,
    ) -> Result<Value, OauthError> {
        let app = self.authenticate(site_id, header, given)?;
        match given.get("grant_type")? {
            "authorization_code" => self.exchange(&app, given).await,
            "refresh_token" => self.refresh(&app, given).await,
            _ => Err(OauthError::new(
                "unsupported_grant_type",
                "Use authorization_code or refresh_token.",
            )),
        }
    }

    async fn exchange(&self, app: &SsoApp, given: &Parameters) -> Result<Value, OauthError> {
        let digest = secret_digest(given.get("code")?);
        let code = lock(&self.codes).by_digest.get(&digest).cloned();
        let is_own = |it: &Arc<Code>| {
            (&it.request.app.site_id, &it.request.app.id) == (&app.site_id, &app.id)
        };
        let code = code
            .filter(is_own)
            .ok_or_else(|| invalid_grant("The code is unknown."))?;
        let (mut is_used, member_id) = (code.is_used.lock().await, &code.device.member_id);
        if std::mem::replace(&mut *is_used, true) {
            self.end_session(app, member_id, &code.session_id).await?;
            return Err(invalid_grant(
                "The code has been used, so its tokens no longer work.",
            ));
        }
        let (url, verifier) = (given.get("redirect_uri")?, given.get("code_verifier")?);
        code.check(url, verifier, code.issued_at.elapsed())?;
        let issue = SsoIssue {
            member_id: member_id.clone(),
            session: Some(SsoSession {
                id: code.session_id.clone(),
                ..code.request.session(&code.device)
            }),
            consents: code.consents,
            ..SsoIssue::default()
        };
        let issued = self
            .issue(app, issue, &code.request.scopes, &code.request.nonce)
            .await;
        issued.map_err(|it| OauthError::of("invalid_grant", it))
    }

    async fn refresh(&self, app: &SsoApp, given: &Parameters) -> Result<Value, OauthError> {
        let token = given.get("refresh_token")?;
        let mut parts = token.split('.');
        let (member_id, session_id) = (parts.next().unwrap_or_default().into(), parts.next());
        let session = self.session(app, &member_id, session_id.unwrap_or_default());
        let session = session.filter(|it| now_ms() < it.used_ms + REFRESH_LIFE_MS);
        let session = session.ok_or_else(|| invalid_grant("The session has ended."))?;
        let asked = Vec::from_iter(given.get("scope")?.split_whitespace());
        let is_new =
            |scope: &&str| SCOPES.contains(scope) && !session.scopes.iter().any(|it| it == scope);
        if asked.iter().any(is_new) {
            return Err(OauthError::new(
                "invalid_scope",
                "A refresh cannot add a scope.",
            ));
        }
        let mut scopes = session.scopes.clone();
        scopes.retain(|it| asked.is_empty() || asked.contains(&it.as_str()));
        let issue = SsoIssue {
            member_id: member_id.clone(),
            session: Some(session.clone()),
            used_digest: secret_digest(token),
            ..SsoIssue::default()
        };
        if issue.used_digest == session.refresh_digest {
            let counted = lock(&self.codes).count(app, &member_id, ISSUE_COST);
            counted.map_err(|it| OauthError::of("invalid_grant", it))?;
            match self.issue(app, issue, &scopes, "").await {
                // Another request with the same token was quicker.
                Err(refusal) if refusal.rule == "sso.refresh_token" => {}
                issued => return issued.map_err(|it| OauthError::of("invalid_grant", it)),
            }
        }
        self.end_session(app, &member_id, &session.id).await?;
        Err(invalid_grant(
            "The refresh token has been used, so its session has ended.",
        ))
    }

    /// Signs the tokens, and hands them out once the ledger has the new refresh token's digest.
    async fn issue(
        &self,
        app: &SsoApp,
        issue: SsoIssue,
        scopes: &[String],
        nonce: &str,
    ) -> Result<Value, Refusal> {
        let (member_id, mut session) =
            (&issue.member_id, issue.session.clone().unwrap_or_default());
        let profile = self.profile(app, member_id, &session).await?;
        let (keys, issuer) = (self.keys(&app.site_id).await?, self.issuer(&app.site_id));
        let sign = |kind: &str, mut claims: Value| {
            let now = now_s();
            (claims["iss"], claims["sid"]) = (json!(issuer), json!(session.id));
            (claims["iat"], claims["exp"]) = (json!(now), json!(now + TOKEN_LIFE_S));
            claims["jti"] = json!(hex::encode(dctrl_auth::random::<16>()));
            keys.current().sign(kind, &claims)
        };
        let mut identity = profile.claims(member_id, scopes);
        identity["aud"] = json!(app.id);
        if !nonce.is_empty() {
            identity["nonce"] = json!(nonce);
        }
        if session.signed_in_ms > 0 {
            identity["auth_time"] = json!(session.signed_in_ms / 1000);
        }
        let scope = scopes.join(" ");
        let access =
            json!({"sub": subject(member_id), "aud": issuer, "client_id": app.id, "scope": scope});
        let refresh_token = format!("{member_id}.{}.{}", session.id, Secret::fresh().expose());
        let tokens = json!({
            "token_type": "Bearer",
            "expires_in": TOKEN_LIFE_S,
            "scope": scope,
            "access_token": sign(ACCESS_TOKEN, access),
            "id_token": sign(ID_TOKEN, identity),
            "refresh_token": refresh_token,
        });
        session.refresh_digest = secret_digest(&refresh_token);
        let issue = SsoIssue {
            site_id: app.site_id.clone(),
            app_id: app.id.clone(),
            issuer,
            session: Some(session),
            ..issue
        };
        self.client.act(&issue).await.map(|()| tokens)
    }

    /// A session that has not ended.
    fn session(&self, app: &SsoApp, member_id: &MemberId, id: &str) -> Option<SsoSession> {
        let consent = self.read(|state| query::sso_consent(state, app, member_id))?;
        consent.session(id).cloned()
    }

    /// Ends a session, if there is one. The worker then sends its logout.
    pub(super) async fn end_session(
        &self,
        app: &SsoApp,
        member_id: &MemberId,
        id: &str,
    ) -> Result<(), OauthError> {
        if self.session(app, member_id, id).is_none() {
            return Ok(());
        }
        let end = SsoEnd {
            site_id: app.site_id.clone(),
            app_id: app.id.clone(),
            member_id: member_id.clone(),
            session_ids: vec![id.to_owned()],
            ..SsoEnd::default()
        };
        (self.client.act(&end).await).map_err(|it| OauthError::of("invalid_grant", it))
    }

    /// Answers a request to the userinfo endpoint. `header` is its `Authorization` header, and `form`
    /// its body: a token in the address would end up in logs.
    ///
    /// # Errors
    /// As in RFC 6750.
    pub async fn userinfo(
        &self,
        site_id: &SiteId,
        header: &str,
        form: &Parameters,
    ) -> Result<Value, OauthError> {
        let token = credentials(header, "Bearer").unwrap_or(form.get("access_token")?);
        let refused = |refusal| OauthError::of("invalid_token", refusal);
        let keys = self.keys(site_id).await.map_err(refused)?;
        let claims = keys
            .verify(ACCESS_TOKEN, token)
            .filter(|it| is_current(it, now_s()));
        let claims = claims.unwrap_or_default();
        let [app_id, subject, session_id, scope] =
            ["client_id", "sub", "sid", "scope"].map(|it| claims[it].as_str().unwrap_or_default());
        let (app, member_id) = (self.app(site_id, app_id), member_of(subject));
        let found = app.and_then(|app| Some((self.session(&app, &member_id, session_id)?, app)));
        let (session, app) = found.ok_or_else(|| {
            OauthError::new(
                "invalid_token",
                "The access token is unknown, has expired or was revoked.",
            )
        })?;
        let counted = lock(&self.codes).count(&app, &member_id, 1);
        counted.map_err(refused)?;
        let profile = self
            .profile(&app, &member_id, &session)
            .await
            .map_err(refused)?;
        Ok(profile.claims(
            &member_id,
            &Vec::from_iter(scope.split(' ').map(str::to_owned)),
        ))
    }
}

/// A token from a time when the clock was ahead must not last until then.
fn is_current(claims: &Value, now_s: u64) -> bool {
    let left_s = claims["exp"].as_u64().and_then(|it| it.checked_sub(now_s));
    left_s.is_some_and(|it| (1..=2 * TOKEN_LIFE_S).contains(&it))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn device() -> Device {
        Device {
            member_id: "alice".into(),
            key: [0; 32],
            password_session_id: String::new(),
            signed_in_ms: 0,
        }
    }

    #[test]
    fn a_code_works_for_a_minute() {
        let mut codes = Codes::default();
        let text = codes
            .issue(&Authorization::default(), &device(), true)
            .unwrap();
        let code = &codes.by_digest[&secret_digest(text.expose())];
        let works = [59, 61].map(|age| code.check("", "", Duration::from_secs(age)).is_ok());
        assert_eq!(works, [true, false]);
    }

    #[test]
    fn an_access_token_works_for_ten_minutes_even_if_the_clock_was_ahead() {
        let claims = json!({"exp": 100_000 + TOKEN_LIFE_S});
        let works = [10_000, 100_000, 100_599, 100_600].map(|now| is_current(&claims, now));
        assert_eq!(works, [false, true, true, false]);
    }

    #[test]
    fn one_member_cannot_use_up_the_codes_of_another() {
        let (mut codes, request) = (Codes::default(), Authorization::default());
        let issued = (0..100).filter(|_| codes.issue(&request, &device(), true).is_ok());
        assert_eq!(issued.count(), 60);
        let bob = Device {
            member_id: "bob".into(),
            ..device()
        };
        assert!(codes.issue(&request, &bob, true).is_ok());
    }
}
