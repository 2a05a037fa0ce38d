//! The second factor: a code of an app (RFC 6238) or by email, or a recovery code. Each counts
//! once.

use dctrl_auth::{key_code, random};
use dctrl_proto::v1::Refusal;
use dctrl_proto::v1::RefusalCode::{Exhausted, Unauth};
use serde::{Deserialize, Serialize};
use totp_rs::{Builder, Totp};

use super::{Account, EmailReason, SignIn};
use crate::Secret;

/// Wrong codes in a row that lock an account.
const TRIES_MAX: u32 = 6;
/// Seconds of the first lock. Each further one is twice as long, up to 16 hours.
const LOCK: u64 = 15 * 60;
const DOUBLINGS_MAX: u32 = 6;
/// Seconds for which a mailed code counts, and before it is sent again.
const CODE_LIFE: u64 = 10 * 60;
const EMAIL_AGAIN: u64 = 60;
const RECOVERY_CODES: usize = 8;

#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Factor {
    /// From which the app's secret follows; none if codes are mailed.
    app: Option<Secret>,
    /// The last time step whose code was used.
    used_step: u64,
    /// The names of those that are left.
    pub(super) recovery: Vec<String>,
    wrong: u32,
    locked_until: u64,
}

impl Factor {
    pub(super) fn new(by_mail: bool) -> Self {
        Self {
            app: (!by_mail).then(Secret::fresh),
            ..Self::default()
        }
    }

    pub(super) fn is_mailed(&self) -> bool {
        self.app.is_none()
    }

    /// Six digits of SHA-1 every 30 seconds, as every app has it; one step off is taken, too.
    fn totp(&self) -> Option<Totp> {
        Builder::new()
            .with_secret(&self.app.as_ref()?.key()[..20])
            .with_skew(1)
            .build()
            .ok()
    }

    pub(super) fn app_secret(&self) -> Option<Secret> {
        Some(self.totp()?.secret().to_base32().into())
    }

    /// New recovery codes of 80 bits each, in the place of all others.
    pub(super) fn deal_recovery(&mut self) -> Vec<Secret> {
        let code = |_| {
            Secret::from(format!(
                "{}-{}",
                key_code::of(&random()),
                key_code::of(&random())
            ))
        };
        let codes: Vec<Secret> = (0..RECOVERY_CODES).map(code).collect();
        self.recovery = codes
            .iter()
            .map(|code| typed(code.expose()).name())
            .collect();
        codes
    }
}

fn typed(code: &str) -> Secret {
    key_code::typed(code).into()
}

pub(super) fn wrong_code() -> Refusal {
    Refusal::rule(
        Unauth,
        "factor.wrong",
        "That code is wrong, too old, or was used before.",
    )
}

impl SignIn<'_> {
    /// Mails a code, if the account gets them that way. Until it is used, it is the same one.
    pub(super) fn email_code(&mut self, account: &Account) -> Result<(), Refusal> {
        if !account.factor.is_mailed() {
            return Ok(());
        }
        let code = match self.begun.codes.get(&account.seed.name()) {
            Some((end, _)) if self.now + CODE_LIFE < end + EMAIL_AGAIN => return Ok(()),
            Some((_, code)) => code.clone(),
            None => format!("{:08}", u64::from_le_bytes(random()) % 100_000_000).into(),
        };
        self.note(&account.member_id, "code mailed")?;
        self.send_email(account, EmailReason::Code(code.clone()));
        self.begun
            .codes
            .insert(account.seed.name(), (self.now + CODE_LIFE, code));
        Ok(())
    }

    /// Whether a code is right. It is not again, once the account is kept.
    pub(super) fn uses_up(&mut self, account: &mut Account, code: &str) -> bool {
        let (code, factor) = (typed(code), &mut account.factor);
        if let Some(at) = factor.recovery.iter().position(|one| *one == code.name()) {
            factor.recovery.remove(at);
            return true;
        }
        if let Some(totp) = factor.totp() {
            let step = totp
                .check(code.expose(), self.now)
                .filter(|step| *step > factor.used_step);
            factor.used_step = step.unwrap_or(factor.used_step);
            return step.is_some();
        }
        let (codes, name) = (&mut self.begun.codes, account.seed.name());
        codes.get(&name).is_some_and(|(_, mailed)| *mailed == code) && codes.remove(&name).is_some()
    }

    /// Refuses a wrong code, and counts it. After a right one the caller keeps the account.
    pub(super) fn require_code(
        &mut self,
        account: &mut Account,
        code: &str,
    ) -> Result<(), Refusal> {
        if self.now < account.factor.locked_until {
            let minutes = (account.factor.locked_until - self.now).div_ceil(60);
            let message = format!("Too many codes were wrong. Try again in {minutes} min.");
            return Err(Refusal::rule(Exhausted, "factor.tries", message));
        }
        if self.uses_up(account, code) {
            account.factor.wrong = 0;
            return Ok(());
        }
        account.factor.wrong += 1;
        if account.factor.wrong.is_multiple_of(TRIES_MAX) {
            let doublings = (account.factor.wrong / TRIES_MAX - 1).min(DOUBLINGS_MAX);
            account.factor.locked_until = self.now + (LOCK << doublings);
            self.send_email(account, EmailReason::WrongCodes);
        }
        self.record(account, "wrong code")?;
        Err(wrong_code())
    }
}
