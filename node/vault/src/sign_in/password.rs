//! Password checks and password resets.

use std::collections::BTreeSet;
use std::net::IpAddr;

use dctrl_proto::v1::Refusal;
use dctrl_proto::v1::RefusalCode::{Exhausted, Invalid, Unauth};
use serde::{Deserialize, Serialize};

use super::{Account, EmailReason, SignIn, typed_id};
use crate::Secret;
use crate::cipher::Salt;

const CHARACTERS_MIN: usize = 10;
const DIFFERENT_MIN: usize = 5;
const BYTES_MAX: usize = 1024;
/// Wrong passwords that lock an account, and for how many seconds behind the last one.
const TRIES_MAX: u32 = 10;
const LOCK: u64 = 15 * 60;
/// Tries in vain that one address has within that time, with whichever ids.
const ADDRESS_TRIES_MAX: u32 = 50;
/// Seconds in which the second factor must follow.
const CHALLENGE_LIFE: u64 = 10 * 60;
/// Seconds for which a link counts, and before another one is sent.
const RESET_LIFE: u64 = 30 * 60;
const RESET_AGAIN: u64 = 10 * 60;

#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Hashed {
    salt: Salt,
    hash: Secret,
}

impl Hashed {
    pub(super) fn new(password: &Secret, member_id: &str) -> Result<Self, Refusal> {
        let text = password.expose();
        let fits = text.len() <= BYTES_MAX
            && text.chars().count() >= CHARACTERS_MIN
            && text.chars().collect::<BTreeSet<_>>().len() >= DIFFERENT_MIN
            && !text.eq_ignore_ascii_case(member_id);
        if !fits {
            let message = format!(
                "A password has {CHARACTERS_MIN} characters or more, {DIFFERENT_MIN} of them different, \
                 and {BYTES_MAX} bytes at most. It is not your id."
            );
            return Err(Refusal::field(
                Invalid,
                "password.weak",
                "password",
                message,
            ));
        }
        let salt = Salt::fresh();
        Ok(Self {
            hash: hex::encode(salt.stretch(text)).into(),
            salt,
        })
    }

    /// Of an id that has no account: it costs as much to try, and nothing is right.
    fn nobodys() -> Self {
        Self {
            salt: Salt::fresh(),
            hash: Secret::fresh(),
        }
    }

    fn is_of(&self, password: &Secret) -> bool {
        let text = Some(password.expose()).filter(|text| text.len() <= BYTES_MAX);
        Secret::from(hex::encode(self.salt.stretch(text.unwrap_or_default()))) == self.hash
    }
}

/// The request for the second factor, after a correct password.
#[derive(Debug, Serialize)]
pub struct Challenge {
    /// To be shown with the code.
    pub ticket: Secret,
    /// Whether the code is sent by email.
    pub by_mail: bool,
}

impl SignIn<'_> {
    /// Takes a password, with a member id or an email address. Each try costs one hash and one line
    /// of the log, and is answered and locked alike whether it has an account or not.
    ///
    /// # Errors
    /// UNAUTH, EXHAUSTED with the time to wait, or a refusal because sign-ins are paused.
    pub fn password(
        &mut self,
        member_id: &str,
        password: &Secret,
        from: Option<IpAddr>,
    ) -> Result<Challenge, Refusal> {
        self.outside.require_running()?;
        // In capitals, as no id is.
        let address = from.map(|from| format!("FROM {from}"));
        let counted = address
            .as_ref()
            .and_then(|address| self.pending.wrong_passwords.get(address));
        let (end, tries) = counted.copied().unwrap_or((self.now + LOCK, 0));
        if tries >= ADDRESS_TRIES_MAX {
            return Err(self.locked(end));
        }
        let result = self.try_password(member_id, password);
        if let Some(address) = address.filter(|_| result.is_err()) {
            self.pending
                .wrong_passwords
                .insert(address, (end, tries + 1));
        }
        result
    }

    fn locked(&self, end: u64) -> Refusal {
        let minutes = (end - self.now).div_ceil(60);
        let message = format!("Too many passwords were wrong. Try again in {minutes} min.");
        Refusal::rule(Exhausted, "password.tries", message)
    }

    /// The end of the lock on an account or a typed name, if it is locked.
    fn lock_end(&self, name: &str) -> Option<u64> {
        let (end, tries) = self.pending.wrong_passwords.get(name)?;
        (*tries >= TRIES_MAX).then_some(*end)
    }

    /// Counts a try for an account or a typed name. A lock lasts no longer for that.
    fn count(&mut self, name: &str, is_right: bool) {
        if is_right {
            self.pending.wrong_passwords.remove(name);
        } else if self.lock_end(name).is_none() {
            let counter = self.pending.wrong_passwords.entry(name.to_owned());
            let (end, tries) = counter.or_default();
            (*end, *tries) = (self.now + LOCK, *tries + 1);
        }
    }

    /// Tries a password against one account, and counts a wrong one for that account, whatever it
    /// was called and whoever else has that address.
    fn attempt(&mut self, account: &Account, password: &Secret) -> bool {
        let id = &account.member_id;
        let is_right = account.password.is_of(password) && self.lock_end(id).is_none();
        self.count(id, is_right);
        is_right
    }

    /// An account's lock decides, but a refusal depends only on the tries with this very name.
    /// Otherwise it would show which names belong to one account.
    fn try_password(&mut self, member_id: &str, password: &Secret) -> Result<Challenge, Refusal> {
        let id = typed_id(member_id);
        let (accounts, typed) = (self.accounts_named(&id), format!("TYPED {id}"));
        let right = Vec::from_iter(accounts.iter().filter(|one| self.attempt(one, password)));
        if accounts.is_empty() {
            std::hint::black_box(Hashed::nobodys().is_of(password));
        }
        let lock_end = self.lock_end(&typed);
        self.count(&typed, !right.is_empty());
        let Some(account) = right.first() else {
            // What is nobody's id may be a password in the wrong field.
            let who = accounts.first().map_or("?", |one| &one.member_id);
            if let Some(end) = lock_end {
                self.note(who, "password while locked")?;
                return Err(self.locked(end));
            }
            self.note(who, "wrong password")?;
            let message = "The email address or the password is wrong.";
            return Err(Refusal::rule(Unauth, "password.wrong", message));
        };
        let who = account.member_id.as_str();
        self.note(who, "right password")?;
        self.require_key(account)?;
        self.email_code(account)?;
        let ticket = Secret::fresh();
        self.begun
            .challenges
            .insert(ticket.name(), (self.now + CHALLENGE_LIFE, who.to_owned()));
        Ok(Challenge {
            ticket,
            by_mail: account.factor.is_mailed(),
        })
    }

    /// Mails a link for a new password, if there is such an account.
    ///
    /// # Errors
    /// If the disk fails.
    pub fn forgot(&mut self, typed: &str) -> Result<(), Refusal> {
        let accounts = self.accounts_named(&typed_id(typed));
        accounts
            .into_iter()
            .try_for_each(|one| self.send_reset(one.member_id))
    }

    fn send_reset(&mut self, id: String) -> Result<(), Refusal> {
        let sent = self.begun.resets.get(&id);
        let is_due = sent.is_none_or(|(end, _)| end + RESET_AGAIN <= self.now + RESET_LIFE);
        let Some(account) = self
            .account(&id)
            .filter(|one| is_due && !one.address.is_empty())
        else {
            return Ok(());
        };
        self.note(&id, "link for a new password mailed")?;
        let ticket = Secret::from(format!("{id}.{}", Secret::fresh().expose()));
        self.send_email(&account, EmailReason::PasswordReset(ticket.clone()));
        self.begun
            .resets
            .insert(id, (self.now + RESET_LIFE, ticket));
        Ok(())
    }

    /// Sets a new password and ends all sessions. It needs the emailed link, and a code that did
    /// not come by email.
    ///
    /// # Errors
    /// If the link has expired, the code is wrong, or the password is not acceptable.
    pub fn reset(&mut self, ticket: &Secret, code: &str, password: &Secret) -> Result<(), Refusal> {
        self.outside.require_running()?;
        let id = ticket.expose().split('.').next().unwrap_or_default();
        let sent = self.begun.resets.get(id).filter(|(_, sent)| sent == ticket);
        let mut account = sent.and_then(|_| self.account(id)).ok_or_else(|| {
            let message = "This link was used, or is older than 30 minutes. Ask for another one.";
            Refusal::rule(Unauth, "password.link", message)
        })?;
        let hashed = Hashed::new(password, id)?;
        self.begun.codes.remove(&account.seed.name());
        self.require_code(&mut account, code)?;
        account.password = hashed;
        for session in account.sessions.clone().keys() {
            self.end(&mut account, session);
        }
        self.forget_begun(&account);
        self.record(&mut account, "password changed")?;
        self.send_email(&account, EmailReason::PasswordChanged);
        Ok(())
    }

    /// What was begun with a password that is gone leads nowhere.
    pub(super) fn forget_begun(&mut self, account: &Account) {
        let member_id = account.member_id.as_str();
        self.begun.resets.remove(member_id);
        self.pending.wrong_passwords.remove(member_id);
        self.begun.challenges.retain(|_, (_, id)| id != member_id);
    }
}
