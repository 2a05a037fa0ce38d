//! A session has a short-lived access token, and a refresh token that changes with every use.
//!
//! If an old refresh token is reused, two parties have it. We cannot tell which is the member, so
//! the session ends for both, and an ordered action revokes it on every node.

use std::time::{Duration, UNIX_EPOCH};

use dctrl_auth::fresh_request_id;
use dctrl_auth::token::{self, Terms};
use dctrl_proto::action::{self, Description, REQUEST_ID_BYTES, Restricted};
use dctrl_proto::v1::{
    Refusal,
    RefusalCode::{Exhausted, Unauth},
    SignedAction, TokenRevoke,
};
use ring::hmac;
use serde::{Deserialize, Serialize};

use super::{Access, Account, EmailReason, SignIn, too_late};
use crate::Secret;

const DAY: u64 = 24 * 60 * 60;
/// Seconds after which a session ends, however much it is used.
pub const SESSION_LIFE: u64 = 30 * DAY;
/// Seconds after which an unused session ends.
const IDLE_MAX: u64 = 7 * DAY;
/// The most sessions per member. A new one evicts the least recently used.
const SESSIONS_MAX: usize = 10;
/// Seconds during which a browser's repeated refresh gets the same answer, as two windows may race.
const BROWSER_GRACE: u64 = 20;
/// Each refresh writes to the vault, so a session gets this many, plus one per minute.
const REFRESHES_FREE: u64 = 20;

#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Session {
    /// The secret from which all its refresh tokens are derived.
    secret: Secret,
    /// The number of the current refresh token.
    turn: u64,
    /// The number of the token that was exchanged for the current one.
    shown: u64,
    device: String,
    since: u64,
    refreshed: u64,
}

impl Session {
    fn is_fresh(&self, now: u64) -> bool {
        now <= self.refreshed + BROWSER_GRACE
    }

    fn refresh_token(&self, member_id: &str, id: &str, turn: u64) -> Secret {
        let key = hmac::Key::new(hmac::HMAC_SHA256, &*self.secret.key());
        format!(
            "{member_id}.{id}.{turn}.{}",
            hex::encode(hmac::sign(&key, &turn.to_be_bytes()))
        )
        .into()
    }
}

/// The credentials of a signed-in member.
#[derive(Debug, Serialize)]
pub struct Tokens {
    /// The access token, which grants read access on every node.
    pub token: Secret,
    /// Can be exchanged once, at this node, for new tokens.
    pub refresh: Secret,
    /// Seconds until the access token expires.
    pub expires_in: u64,
}

/// An action that a session wants signed.
#[derive(Clone, Debug)]
pub struct Unsigned {
    /// The kind of action.
    pub action: &'static Description,
    /// The encoded payload.
    pub payload: Vec<u8>,
    /// As in `ActionBody`.
    pub request_id: [u8; REQUEST_ID_BYTES],
    /// As in `ActionBody`.
    pub expires_at_ms: u64,
}

/// A session as its member sees it.
#[derive(Debug)]
pub struct SessionView {
    /// The id to use for revoking the session.
    pub id: String,
    /// The device that signed in.
    pub device: String,
    /// When the session started, in seconds since the Unix epoch.
    pub since: u64,
}

/// An account as its member sees it.
#[derive(Debug)]
pub struct Overview {
    /// The active sessions.
    pub sessions: Vec<SessionView>,
    /// The account's recent activity, newest first.
    pub accesses: Vec<Access>,
    /// The number of unused recovery codes.
    pub recovery_codes: usize,
}

fn ended() -> Refusal {
    Refusal::rule(
        Unauth,
        "session.ended",
        "This session has ended: sign in again.",
    )
}

impl SignIn<'_> {
    /// Verifies the second factor and opens a session. If the browser has one of the same member, whose
    /// refresh token is `present`, that one begins anew. Signing out then still ends all that it has led to.
    ///
    /// # Errors
    /// If the ticket has expired, the code is wrong, or sign-ins are paused.
    pub fn open(
        &mut self,
        ticket: &Secret,
        code: &str,
        device: &str,
        present: Option<&Secret>,
    ) -> Result<Tokens, Refusal> {
        self.outside.require_running()?;
        let present = present.and_then(|shown| self.session(shown, true).ok());
        let challenge = self.begun.challenges.get(&ticket.name());
        let mut account = challenge
            .and_then(|(_, id)| self.account(id))
            .ok_or_else(too_late)?;
        self.require_code(&mut account, code)?;
        self.drop_ended(&mut account);
        let id = present
            .and_then(|(_, id, _)| account.sessions.remove_entry(&id))
            .map_or_else(|| hex::encode(fresh_request_id()), |(id, _)| id);
        let oldest = account
            .sessions
            .iter()
            .min_by_key(|(_, one)| one.refreshed)
            .map(|(id, _)| id.clone());
        if let Some(oldest) = oldest.filter(|_| account.sessions.len() >= SESSIONS_MAX) {
            self.end(&mut account, &oldest);
        }
        let session = Session {
            secret: Secret::fresh(),
            turn: 0,
            shown: 0,
            device: device.to_owned(),
            since: self.now,
            refreshed: self.now,
        };
        account.sessions.insert(id.clone(), session);
        self.begun.challenges.remove(&ticket.name());
        self.record(&mut account, &format!("signed in with {device}"))?;
        Ok(self.tokens(&account, &id, false))
    }

    /// Exchanges a refresh token for new tokens.
    ///
    /// # Errors
    /// UNAUTH if it has ended, or ends because this refresh token was used before.
    pub fn refresh(&mut self, shown: &Secret, is_browser: bool) -> Result<Tokens, Refusal> {
        let (mut account, id, turn) = self.session(shown, is_browser)?;
        let session = account.sessions.get_mut(&id).ok_or_else(ended)?;
        if session.turn >= REFRESHES_FREE + self.now.saturating_sub(session.since) / 60 {
            return Err(Refusal::rule(
                Exhausted,
                "session.rate",
                "A token counts for 15 minutes: use it so long.",
            ));
        }
        if turn != session.turn && session.is_fresh(self.now) {
            self.note(&account.member_id, "refresh, repeated")?;
        } else {
            (session.turn, session.shown, session.refreshed) = (session.turn + 1, turn, self.now);
            self.keep(&account, "refresh")?;
        }
        Ok(self.tokens(&account, &id, is_browser))
    }

    /// Ends a session.
    ///
    /// # Errors
    /// As [`Self::refresh`].
    pub fn sign_out(&mut self, shown: &Secret) -> Result<(), Refusal> {
        let (mut account, id, _) = self.session(shown, true)?;
        self.end(&mut account, &id);
        self.record(&mut account, "signed out")
    }

    /// Signs actions for a browser session, with one code for all of them. It requires the refresh
    /// token, because no other node ever sees that.
    ///
    /// # Errors
    /// `factor.needed` if a required code is missing. Otherwise as [`Self::refresh`].
    pub fn sign(
        &mut self,
        shown: &Secret,
        wanted: Vec<Unsigned>,
        code: &str,
    ) -> Result<Vec<SignedAction>, Refusal> {
        let (mut account, id, turn) = self.session(shown, true)?;
        let session = &account.sessions[&id];
        if turn != session.turn && !session.is_fresh(self.now) {
            return Err(ended());
        }
        let names = std::collections::BTreeSet::from_iter(wanted.iter().map(|one| one.action.name));
        let mut what = format!(
            "signed {}",
            Vec::from_iter(names.iter().copied()).join(", ")
        );
        if wanted.len() > 1 {
            what += &format!(" ({} actions)", wanted.len());
        }
        let is_open =
            |name| action::find(name).is_ok_and(|it| it.is_open_to(Restricted::PasswordSession));
        if names.iter().copied().all(is_open) {
            self.note(&account.member_id, &what)?;
        } else if code.is_empty() {
            self.email_code(&account)?;
            let from = if account.factor.is_mailed() {
                "that was just mailed to you"
            } else {
                "of your app"
            };
            return Err(Refusal::rule(
                Unauth,
                "factor.needed",
                format!("This takes the code {from}."),
            ));
        } else {
            self.require_code(&mut account, code)?;
            self.record(&mut account, &what)?;
        }
        let (cluster, identity) = (self.outside.cluster(), account.identity());
        let sign = |one: Unsigned| {
            identity.sign_encoded(
                &cluster,
                one.request_id,
                one.expires_at_ms,
                one.action,
                one.payload,
            )
        };
        Ok(wanted.into_iter().map(sign).collect())
    }

    /// A member's account overview. The caller must already have authenticated them.
    #[must_use]
    pub fn overview(&self, member_id: &str) -> Option<Overview> {
        let mut account = self
            .account(member_id)
            .filter(|one| self.require_key(one).is_ok())?;
        self.drop_ended(&mut account);
        let view = |(id, one): (String, Session)| SessionView {
            id,
            device: one.device,
            since: one.since,
        };
        Some(Overview {
            sessions: account.sessions.into_iter().map(view).collect(),
            accesses: account.accesses,
            recovery_codes: account.factor.recovery.len(),
        })
    }

    /// Validates a refresh token, and returns its account, session id and number.
    fn session(
        &mut self,
        shown: &Secret,
        is_browser: bool,
    ) -> Result<(Account, String, u64), Refusal> {
        let [member_id, id, turn, _] = shown.expose().splitn(4, '.').collect::<Vec<_>>()[..] else {
            return Err(ended());
        };
        let (mut account, turn) = self
            .account(member_id)
            .zip(turn.parse().ok())
            .ok_or_else(ended)?;
        self.drop_ended(&mut account);
        let session = account
            .sessions
            .get(id)
            .filter(|one| one.refresh_token(member_id, id, turn) == *shown);
        let session = session.ok_or_else(ended)?;
        // A browser may have missed the last reply. If somebody else received it, the theft is
        // detected when they use that token.
        let is_repeated = is_browser && turn == session.shown;
        if turn != session.turn && !is_repeated {
            self.end(&mut account, id);
            self.record(&mut account, "a copied session was ended")?;
            self.send_email(&account, EmailReason::SessionCopied);
            let message =
                "This refresh token was used before, so its session has ended: sign in again.";
            return Err(Refusal::rule(Unauth, "session.reused", message));
        }
        self.require_key(&account)?;
        Ok((account, id.to_owned(), turn))
    }

    fn drop_ended(&self, account: &mut Account) {
        let key = account.identity().public_key();
        account.sessions.retain(|id, one| {
            let end = (one.since + SESSION_LIFE).min(one.refreshed + IDLE_MAX);
            self.now < end && !self.outside.is_revoked(&key, id)
        });
    }

    /// Ends a session here, and its tokens everywhere.
    pub(super) fn end(&self, account: &mut Account, id: &str) {
        account.sessions.remove(id);
        self.order(account, &TokenRevoke { id: id.to_owned() });
    }

    fn tokens(&self, account: &Account, id: &str, browser: bool) -> Tokens {
        let session = &account.sessions[id];
        let terms = Terms {
            session: id.to_owned(),
            browser,
            ..Terms::fresh()
        };
        let now = UNIX_EPOCH + Duration::from_secs(self.now);
        Tokens {
            token: token::issue_on(&terms, &account.identity(), &self.outside.cluster(), now)
                .into(),
            refresh: session.refresh_token(&account.member_id, id, session.turn),
            expires_in: token::VALID.as_secs(),
        }
    }
}
