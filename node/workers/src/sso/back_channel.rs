//! Tells applications to log out members whose sessions have ended.
//!
//! What is due follows from the ledger, and is deleted there only after the application has answered.
//! So a crash or a takeover at worst sends a logout twice.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use dctrl_api::node_client::outside;
use dctrl_client::worker::{Context, Error, Jobs, Next, Worker};
use dctrl_host::clock::{now_ms, now_s};
use dctrl_ledger::query::{self, DueLogout};
use dctrl_proto::sso::subject;
use dctrl_proto::v1::{Refusal, SsoApp, SsoConsent, SsoEnd, SsoSession};
use dctrl_ui::t;
use serde_json::{Value, json};

use super::{PATH, Provider, lock};

const TOKEN_LIFE_S: u64 = 2 * 60;
/// The shortest pause between two searches for logouts.
const PAUSE_MIN: Duration = Duration::from_millis(500);
/// A search reads every consent, so the pause is also this many times as long as the search.
const PAUSE_PER_SEARCH: u32 = 30;
/// Keys also expire while there are no blocks.
const IDLE: Duration = Duration::from_secs(60 * 60);
const RETRY_MAX: Duration = Duration::from_secs(5 * 60);
/// Status 400 means that a logout has failed, but some applications also answer it for a session that
/// they no longer have. So it is reported and retried, but only for this long.
const REFUSED_MAX: Duration = Duration::from_secs(60 * 60);
/// For how long an issuer that no data custodian has may still come back.
const ABANDONED_MS: u64 = 30 * 24 * 60 * 60 * 1000;

/// Why a logout was not delivered.
enum Failure {
    /// Other logouts would fail too.
    Unreachable(&'static str),
    Status(u16),
}

/// The claims of the logout token for one session, or else for all that the member has.
fn claims(consent: &SsoConsent, session: Option<&SsoSession>) -> Value {
    let mut claims = json!({
        "iss": consent.issuer,
        "aud": consent.app_id,
        "sub": subject(&consent.member_id),
        "iat": now_s(),
        "exp": now_s() + TOKEN_LIFE_S,
        "jti": hex::encode(dctrl_auth::random::<16>()),
        "events": {"http://schemas.openid.net/event/backchannel-logout": {}},
    });
    if let Some(session) = session {
        claims["sid"] = json!(session.id);
    }
    claims
}

fn is_for_all(due: &DueLogout) -> bool {
    due.ends_consent || due.consent.has_forgotten_sessions
}

/// Whether nobody else is going to send a logout, as after the club's address has changed.
fn is_abandoned(consent: &SsoConsent, custodian_urls: &[String], now_ms: u64) -> bool {
    let is_issuer = |url: &String| consent.issuer == format!("{url}{PATH}/{}", consent.site_id);
    let last_ms = (consent.sessions.iter().map(|it| it.used_ms)).fold(consent.changed_ms, u64::max);
    !custodian_urls.iter().any(is_issuer) && last_ms + ABANDONED_MS < now_ms
}

impl Provider {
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

    /// Sends a token for each session, since some applications know only those. One more may name only
    /// the member, and so covers sessions that the ledger does not have.
    async fn send(&self, app: &SsoApp, due: &DueLogout) -> Result<Option<Failure>, Refusal> {
        let (keys, sessions) = (self.keys(&app.site_id).await?, &due.consent.sessions);
        let mut failure = None;
        for session in sessions
            .iter()
            .map(Some)
            .chain(is_for_all(due).then_some(None))
        {
            let token = keys
                .current()
                .sign("logout+jwt", &claims(&due.consent, session));
            let (http, url) = (self.http.clone(), app.settings().back_channel_url);
            // It has just been logged out, or the application has asked for the logout itself.
            let may_be_gone = session.map_or(!sessions.is_empty(), |it| {
                it.has_ended() && !due.ends_consent
            });
            match outside(move || http.post_form(&url, "logout_token", &token)).await? {
                Ok(reply)
                    if (200..300).contains(&reply.code) || (reply.code == 400 && may_be_gone) => {}
                Ok(reply) if reply.code == 400 => failure = Some(Failure::Status(400)),
                Ok(reply) => return Ok(Some(Failure::Status(reply.code))),
                Err(why) => return Ok(Some(Failure::Unreachable(why))),
            }
        }
        Ok(failure)
    }

    /// Sends an application's logouts, and returns why some have to be tried again.
    async fn send_all(
        &self,
        app: &SsoApp,
        all: &[DueLogout],
        accepts_refusals: bool,
    ) -> Result<Option<String>, Refusal> {
        let (issuer, mut failure) = (self.issuer(&app.site_id), None);
        let mut can_send = self.http.send && !app.settings().back_channel_url.is_empty();
        for due in all {
            let failed = match can_send && due.consent.issuer == issuer {
                true => self.send(app, due).await?,
                false => None,
            };
            match failed {
                None => {}
                Some(Failure::Status(400)) if accepts_refusals || app.removed => {
                    tracing::warn!(
                        application = app.id,
                        "an application has refused a logout for good"
                    );
                }
                // An application that was removed may be gone for good.
                Some(_) if app.removed => can_send = false,
                Some(Failure::Unreachable(why)) => return Ok(Some(why.to_owned())),
                Some(Failure::Status(code)) => {
                    failure = Some(format!("the receiver answers {code}"));
                    continue;
                }
            }
            let end = SsoEnd {
                site_id: app.site_id.clone(),
                app_id: app.id.clone(),
                member_id: due.consent.member_id.clone(),
                session_ids: Vec::from_iter(due.consent.sessions.iter().map(|it| it.id.clone())),
                is_logged_out: true,
                ends_consent: due.ends_consent,
                covers_forgotten: is_for_all(due),
            };
            self.client.act(&end).await?;
        }
        Ok(failure)
    }
}

/// An application whose logouts have failed.
#[derive(Clone, Copy)]
struct Retry {
    since: Instant,
    due: Instant,
    wait: Duration,
}

type Outcome = Result<Option<String>, Refusal>;

/// The worker that sends back-channel logouts. New blocks wake it.
pub struct LogoutWorker {
    provider: Arc<Provider>,
    /// The height and the time of the last search, unless a job has ended since.
    searched: Option<(u64, Instant)>,
    retries: BTreeMap<String, Retry>,
    /// Each application has a job of its own, so that a slow one holds up no other.
    running: Vec<String>,
    jobs: Jobs<(SsoApp, Outcome)>,
}

impl LogoutWorker {
    /// A worker for this provider.
    #[must_use]
    pub fn new(provider: Arc<Provider>) -> Self {
        Self {
            provider,
            searched: None,
            retries: BTreeMap::new(),
            running: Vec::new(),
            jobs: Jobs::default(),
        }
    }

    fn note(&mut self, app: SsoApp, outcome: Outcome) {
        self.searched = None;
        self.running.retain(|id| *id != app.id);
        let before = self.retries.remove(&app.id);
        match outcome {
            Ok(None) => return,
            Ok(Some(why)) => {
                let sentence = t!("recorded-sso-logout-failed", name = app.name(), why = why);
                lock(&self.provider.failures).insert(app.id.clone(), sentence);
            }
            // A sealed vault and a halted federation have alerts of their own.
            Err(refusal) => tracing::debug!(%refusal, "logouts wait"),
        }
        let wait = before.map_or(Duration::from_secs(1), |it| (it.wait * 2).min(RETRY_MAX));
        let (since, due) = (
            before.map_or_else(Instant::now, |it| it.since),
            Instant::now() + wait,
        );
        self.retries.insert(app.id, Retry { since, due, wait });
    }

    /// How long nothing can be due, if no block has come since the last search.
    fn wait(&self, height: u64) -> Option<Duration> {
        let (_, searched_at) = self.searched.filter(|it| it.0 == height)?;
        let waiting = self
            .retries
            .iter()
            .filter(|it| !self.running.contains(it.0));
        let due = waiting
            .map(|it| it.1.due)
            .fold(searched_at + IDLE, Instant::min);
        due.checked_duration_since(Instant::now())
    }

    async fn search(&mut self, context: &Context) -> Next {
        let height = self.provider.read(|state| query::meta(state).height);
        if let Some(wait) = self.wait(height) {
            return Next::After(wait);
        }
        let (start, now_ms, provider) = (Instant::now(), now_ms(), Arc::clone(&self.provider));
        let found = self.provider.client.read(move |state, node| {
            let with_logouts = |app: SsoApp| {
                let (issuer, urls) = (
                    provider.issuer(&app.site_id),
                    query::custodian_urls(state, &app.site_id),
                );
                let mut all = query::due_logouts(state, &app, now_ms);
                all.retain(|it| {
                    it.consent.issuer == issuer || is_abandoned(&it.consent, &urls, now_ms)
                });
                (app, all)
            };
            Vec::from_iter(
                query::sso_apps_of(state, node)
                    .into_iter()
                    .map(with_logouts),
            )
        });
        let mut found = found.await;
        let next = match found.is_empty() {
            true => Next::Idle,
            false => Next::Pause((start.elapsed() * PAUSE_PER_SEARCH).max(PAUSE_MIN)),
        };
        found.retain(|it| !it.1.is_empty());
        self.retries
            .retain(|id, _| found.iter().any(|it| it.0.id == *id));
        for (app, all) in found {
            let (retry, provider) = (self.retries.get(&app.id), Arc::clone(&self.provider));
            if !self.running.contains(&app.id) && retry.is_none_or(|it| it.due <= Instant::now()) {
                let accepts_refusals = retry.is_some_and(|it| it.since.elapsed() > REFUSED_MAX);
                self.running.push(app.id.clone());
                self.jobs.spawn(context, async move {
                    let outcome = provider.send_all(&app, &all, accepts_refusals).await;
                    (app, outcome)
                });
            }
        }
        self.searched = Some((height, start));
        next
    }
}

impl Worker for LogoutWorker {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        for (app, outcome) in self.jobs.finished() {
            self.note(app, outcome);
        }
        let next = context.block_on(async { Ok(self.search(context).await) });
        let mut failures = lock(&self.provider.failures);
        failures.retain(|id, _| self.retries.contains_key(id));
        context
            .health()
            .set("sso-logout", failures.values().next().cloned());
        next
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_standby_leaves_a_logout_to_its_issuer_however_old_the_session_is() {
        let consent = SsoConsent {
            site_id: "hall".into(),
            issuer: "https://a.example/sso/hall".to_owned(),
            ..SsoConsent::default()
        };
        let is_ours = |url: &str, now_ms| is_abandoned(&consent, &[url.to_owned()], now_ms);
        assert!(!is_ours("https://a.example", 2 * ABANDONED_MS));
        assert!(!is_ours("https://b.example", ABANDONED_MS));
        assert!(is_ours("https://b.example", 2 * ABANDONED_MS));
    }
}
