//! Both kinds of logout: the one that an application asks for, and the one that it is sent.
//!
//! What is due follows from the ledger, and is deleted there only after the application has answered.
//! So a crash or a takeover at worst sends a logout twice.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use dctrl_api::node_client::{outside, unavailable};
use dctrl_client::worker::{Context, Error, Next, Worker};
use dctrl_host::clock::{now_ms, now_s};
use dctrl_ledger::query::{self, DueLogout};
use dctrl_proto::v1::{Refusal, SiteId, SsoApp, SsoEnd};
use dctrl_ui::t;
use serde_json::json;

use super::tokens::ID_TOKEN;
use super::{Parameters, Provider, lock, with_query};

const TOKEN_LIFE_S: u64 = 2 * 60;
/// The shortest pause between two searches for logouts.
const PAUSE_MIN: Duration = Duration::from_millis(500);
/// A search reads every consent, so the pause is also this many times as long as the search.
const PAUSE_PER_SEARCH: u32 = 30;
/// Keys also expire while there are no blocks.
const IDLE: Duration = Duration::from_secs(60 * 60);
const RETRY_MAX: Duration = Duration::from_secs(5 * 60);
/// Of one application in one round, so that the others need not wait for long.
const LOGOUTS_MAX: usize = 50;
/// If another issuer has not finished a logout by then, it is gone.
const ABANDONED_MS: u64 = 30 * 24 * 60 * 60 * 1000;

/// What a request to the logout endpoint has led to.
#[derive(Clone, Debug, Default)]
pub struct LoggedOut {
    /// The application that has asked, if it is known.
    pub app: Option<SsoApp>,
    /// Where the member may go afterwards, if the application has named one of its addresses.
    pub return_url: Option<String>,
}

/// Why a logout was not delivered.
enum Failure {
    /// Other logouts would fail too.
    Unreachable(&'static str),
    Status(u16),
}

impl Provider {
    /// Answers a request to the logout endpoint. Only the session of a valid ID token ends, so no
    /// other site can log a member out.
    ///
    /// # Errors
    /// If the session could not be ended.
    pub async fn log_out(
        &self,
        site_id: &SiteId,
        given: &Parameters,
    ) -> Result<LoggedOut, Refusal> {
        let [hint, app_id, url, state] = [
            "id_token_hint",
            "client_id",
            "post_logout_redirect_uri",
            "state",
        ]
        .map(|it| given.get(it).unwrap_or_default());
        let claims = self
            .keys(site_id)
            .await?
            .verify(ID_TOKEN, hint)
            .unwrap_or_default();
        let [audience, member_id, session_id] =
            ["aud", "sub", "sid"].map(|it| claims[it].as_str().unwrap_or_default());
        let app = match (audience, app_id) {
            (id, "") | ("", id) => self.app(site_id, id),
            _ => self.app(site_id, app_id).filter(|it| it.id == audience),
        };
        let Some(app) = app else {
            return Ok(LoggedOut::default());
        };
        let ended = self.end_session(&app, &member_id.into(), session_id).await;
        ended.map_err(|it| unavailable(it.description))?;
        let is_registered = app.settings().logout_urls.iter().any(|it| it == url);
        Ok(LoggedOut {
            return_url: is_registered.then(|| with_query(url, &[("state", state)])),
            app: Some(app),
        })
    }

    /// Whether this node's settings let it call a back-channel address.
    #[must_use]
    pub fn may_call(&self, url: &str) -> bool {
        self.http.send && self.http.may_go(url)
    }

    /// Why an application's logouts are waiting.
    #[must_use]
    pub fn failure(&self, app: &SsoApp) -> Option<String> {
        lock(&self.failures).get(&app.id).cloned()
    }

    /// Sends a token for each session, since some applications know only those. If all access has
    /// ended, one more names only the member, and so covers sessions that the ledger has dropped.
    async fn send(&self, app: &SsoApp, due: &DueLogout) -> Result<Option<Failure>, Refusal> {
        let (keys, url) = (
            self.keys(&app.site_id).await?,
            app.settings().back_channel_url,
        );
        let sessions = due.consent.sessions.iter().map(|it| Some(&it.id));
        for session_id in sessions.chain(due.ends_consent.then_some(None)) {
            let mut claims = json!({
                "iss": due.consent.issuer,
                "aud": app.id,
                "sub": due.consent.member_id,
                "iat": now_s(),
                "exp": now_s() + TOKEN_LIFE_S,
                "jti": hex::encode(dctrl_auth::random::<16>()),
                "events": {"http://schemas.openid.net/event/backchannel-logout": {}},
            });
            if let Some(id) = session_id {
                claims["sid"] = json!(id);
            }
            let token = keys.current().sign("logout+jwt", &claims);
            let (http, url) = (self.http.clone(), url.clone());
            match outside(move || http.post_form(&url, "logout_token", &token)).await? {
                // Applications answer 400 for a session that they do not have.
                Ok(reply) if matches!(reply.code, 200..300 | 400) => {}
                Ok(reply) => return Ok(Some(Failure::Status(reply.code))),
                Err(why) => return Ok(Some(Failure::Unreachable(why))),
            }
        }
        Ok(None)
    }

    /// Sends an application's logouts, and returns why some have to be tried again.
    async fn send_all(&self, app: &SsoApp, all: &[DueLogout]) -> Result<Option<String>, Refusal> {
        let (issuer, mut failure) = (self.issuer(&app.site_id), None);
        let mut can_send = self.http.send && !app.settings().back_channel_url.is_empty();
        let mut done = 0;
        for due in all {
            let failed = match can_send && due.consent.issuer == issuer {
                true => self.send(app, due).await?,
                false => None,
            };
            match failed {
                // An application that was removed may be gone for good.
                Some(_) if app.removed => can_send = false,
                Some(Failure::Unreachable(why)) => return Ok(Some(why.to_owned())),
                Some(Failure::Status(code)) => {
                    failure = Some(format!("the receiver answers {code}"));
                    continue;
                }
                None => {}
            }
            let end = SsoEnd {
                site_id: app.site_id.clone(),
                app_id: app.id.clone(),
                member_id: due.consent.member_id.clone(),
                session_ids: due
                    .consent
                    .sessions
                    .iter()
                    .map(|it| it.id.clone())
                    .collect(),
                is_logged_out: true,
                ends_consent: due.ends_consent,
            };
            self.client.act(&end).await?;
            done += 1;
            if done == LOGOUTS_MAX {
                break;
            }
        }
        Ok(failure)
    }

    /// Whether a logout is this node's to finish.
    fn is_ours(&self, due: &DueLogout, now_ms: u64) -> bool {
        let it = &due.consent;
        let last_ms = (it.sessions.iter().map(|it| it.used_ms)).fold(it.changed_ms, u64::max);
        it.issuer == self.issuer(&it.site_id) || last_ms + ABANDONED_MS < now_ms
    }
}

/// The worker that sends back-channel logouts. New blocks wake it.
pub struct LogoutWorker {
    provider: Arc<Provider>,
    /// The height and the time of the last search.
    searched: Option<(u64, Instant)>,
    /// By application that has failed: when, and how long to wait from then.
    retries: BTreeMap<String, (Instant, Duration)>,
}

impl LogoutWorker {
    /// A worker for this provider.
    #[must_use]
    pub fn new(provider: Arc<Provider>) -> Self {
        Self {
            provider,
            searched: None,
            retries: BTreeMap::new(),
        }
    }

    async fn serve(&mut self, app: &SsoApp, all: &[DueLogout]) -> Result<(), Refusal> {
        let before = self.retries.get(&app.id).copied();
        if !all.is_empty() && before.is_some_and(|(at, wait)| at.elapsed() < wait) {
            return Ok(());
        }
        if let Some(why) = self.provider.send_all(app, all).await? {
            let wait = before.map_or(Duration::from_secs(1), |it| (it.1 * 2).min(RETRY_MAX));
            self.retries.insert(app.id.clone(), (Instant::now(), wait));
            let sentence = t!("recorded-sso-logout-failed", name = app.name(), why = why);
            lock(&self.provider.failures).insert(app.id.clone(), sentence);
        } else {
            self.retries.remove(&app.id);
        }
        Ok(())
    }

    async fn round(&mut self) -> Result<Next, Refusal> {
        let provider = Arc::clone(&self.provider);
        let height = provider.read(|state| query::meta(state).height);
        let retries = self.retries.values().copied();
        let unchanged = self.searched.filter(|it| it.0 == height);
        let waits = retries.chain(unchanged.map(|it| (it.1, IDLE)));
        let wait = waits
            .map(|(at, wait)| wait.saturating_sub(at.elapsed()))
            .min();
        if let Some(wait) = wait.filter(|it| unchanged.is_some() && !it.is_zero()) {
            return Ok(Next::After(wait));
        }
        let (start, now_ms) = (Instant::now(), now_ms());
        let found = provider.client.read(move |state, node| {
            let apps = query::sso_apps_of(state, node).into_iter();
            Vec::from_iter(apps.map(|app| (query::due_logouts(state, &app, now_ms), app)))
        });
        let found = found.await;
        let pause = (start.elapsed() * PAUSE_PER_SEARCH).max(PAUSE_MIN);
        self.retries
            .retain(|id, _| found.iter().any(|it| it.1.id == *id));
        let has_apps = !found.is_empty();
        for (mut all, app) in found {
            all.retain(|due| provider.is_ours(due, now_ms));
            self.serve(&app, &all).await?;
        }
        lock(&provider.failures).retain(|id, _| self.retries.contains_key(id));
        self.searched = Some((height, start));
        Ok(if has_apps {
            Next::Pause(pause)
        } else {
            Next::Idle
        })
    }
}

impl Worker for LogoutWorker {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        let next = context.block_on(async { Ok(self.round().await?) });
        let failure = lock(&self.provider.failures).values().next().cloned();
        context.health().set("sso-logout", failure);
        next
    }
}
