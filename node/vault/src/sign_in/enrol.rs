//! Creates accounts. Anybody can start one, but nothing is stored and no email is sent until the
//! member has signed that the account's key is theirs.

use std::net::IpAddr;

use dctrl_proto::member_key::key_proof_bytes;
use dctrl_proto::v1::RefusalCode::{Exhausted, Invalid, Precond};
use dctrl_proto::v1::{KeyRevoke, Refusal};

use super::factor::{Factor, wrong_code};
use super::password::Hashed;
use super::{Account, EmailReason, SignIn, too_late, typed_id};
use crate::Secret;

/// Seconds in which it must be finished.
const LIFE: u64 = 60 * 60;
/// Those that wait, in all and of one address.
const WAITING_MAX: usize = 20_000;
const WAITING_EACH_MAX: usize = 30;
/// Wrong codes that end it.
const TRIES_MAX: u32 = 6;

/// What somebody wants to sign in with.
#[derive(Debug)]
pub struct Application {
    /// Who they say they are.
    pub member_id: String,
    /// The password.
    pub password: Secret,
    /// The email address. May be empty.
    pub address: String,
    /// Whether codes come by email, and not from an app.
    pub by_mail: bool,
    /// The address that the request came from.
    pub from: Option<IpAddr>,
}

pub(super) struct Enrolment {
    account: Account,
    from: Option<IpAddr>,
    tries: u32,
}

/// What is to be done next.
#[derive(Debug)]
pub enum Step {
    /// The member adds this key, with limits.
    Admit {
        /// The member.
        member_id: String,
        /// The public key.
        key: [u8; 32],
        /// The proof that `key.add` requires.
        proof: Vec<u8>,
    },
    /// They give a secret to their app, and show its first code.
    App {
        /// The member.
        member_id: String,
        /// In base 32.
        secret: Secret,
    },
    /// They show the code that was mailed.
    Mail,
}

impl SignIn<'_> {
    /// Begins an account, and gives the ticket for the next steps.
    ///
    /// # Errors
    /// If the id, password or address is invalid, sign-ins are paused, or too many are pending.
    pub fn enrol(&mut self, application: &Application) -> Result<Secret, Refusal> {
        self.outside.require_running()?;
        let (member_id, from) = (typed_id(&application.member_id), application.from);
        let plain = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-';
        if !(1..=32).contains(&member_id.len()) || !member_id.bytes().all(plain) {
            return Err(Refusal::rule(
                Invalid,
                "id.format",
                "An id is 1 to 32 characters of a-z, 0-9 and '-'.",
            ));
        }
        let address = application.address.trim().to_owned();
        if application.by_mail || !address.is_empty() {
            self.outside.check_address(&address)?;
        }
        let waiting = &self.pending.enrolments;
        let own = waiting.values().filter(|(_, one)| one.from == from).count();
        if waiting.len() >= WAITING_MAX || own >= WAITING_EACH_MAX {
            let message = "Too many passwords are being set up here. Try again in an hour.";
            return Err(Refusal::rule(Exhausted, "sign_in.waiting", message));
        }
        let account = Account {
            password: Hashed::new(&application.password, &member_id)?,
            member_id,
            seed: Secret::fresh(),
            factor: Factor::new(application.by_mail),
            address,
            sessions: [].into(),
            accesses: Vec::new(),
        };
        let (ticket, enrolment) = (
            Secret::fresh(),
            Enrolment {
                account,
                from,
                tries: 0,
            },
        );
        self.pending
            .enrolments
            .insert(ticket.name(), (self.now + LIFE, enrolment));
        Ok(ticket)
    }

    fn enrolment(&mut self, ticket: &Secret) -> Result<&mut Enrolment, Refusal> {
        let found = self
            .pending
            .enrolments
            .get_mut(&ticket.name())
            .map(|(_, one)| one);
        found
            .filter(|one| one.tries < TRIES_MAX)
            .ok_or_else(too_late)
    }

    /// The next step of an enrolment.
    ///
    /// # Errors
    /// If the ticket has expired, or the key was added without limits, in which case it is revoked.
    pub fn step(&mut self, ticket: &Secret) -> Result<Step, Refusal> {
        let account = self.enrolment(ticket)?.account.clone();
        let (identity, member_id) = (account.identity(), account.member_id.clone());
        let key = identity.public_key();
        match (
            self.outside.has_limits(&member_id, &key),
            account.factor.app_secret(),
        ) {
            (None, _) => {
                let proof = identity
                    .sign(&key_proof_bytes(
                        &self.outside.cluster(),
                        &member_id.as_str().into(),
                    ))
                    .to_vec();
                Ok(Step::Admit {
                    member_id,
                    key,
                    proof,
                })
            }
            (Some(false), _) => {
                self.order(
                    &account,
                    &KeyRevoke {
                        key: key.to_vec(),
                        force: false,
                    },
                );
                self.pending.enrolments.remove(&ticket.name());
                let message = "A node keeps no key without limits, and has revoked this one. Begin \
                               again, and say how much it may spend a day.";
                Err(Refusal::rule(Precond, "password.limits", message))
            }
            (Some(true), Some(secret)) => Ok(Step::App { member_id, secret }),
            (Some(true), None) => self.email_code(&account).map(|()| Step::Mail),
        }
    }

    /// Finishes an account with the first code, and gives its recovery codes. The member's previous
    /// account here ends, and its key is revoked.
    ///
    /// # Errors
    /// If the code is wrong, the key is not the member's, or the disk fails.
    pub fn confirm(&mut self, ticket: &Secret, code: &str) -> Result<Vec<Secret>, Refusal> {
        let enrolment = self.enrolment(ticket)?;
        enrolment.tries += 1;
        let mut account = enrolment.account.clone();
        self.require_key(&account)?;
        if !self.uses_up(&mut account, code) {
            return Err(wrong_code());
        }
        let (codes, before) = (
            account.factor.deal_recovery(),
            self.account(&account.member_id),
        );
        self.forget_begun(&account);
        self.record(&mut account, "password set up")?;
        self.pending.enrolments.remove(&ticket.name());
        if let Some(before) = before {
            self.order(
                &before,
                &KeyRevoke {
                    key: before.identity().public_key().to_vec(),
                    force: false,
                },
            );
            self.send_email(&before, EmailReason::PasswordChanged);
        }
        Ok(codes)
    }
}
