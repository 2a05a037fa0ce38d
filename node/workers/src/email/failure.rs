//! Reads why a mail server has not taken an email, and whether another try makes sense.
//!
//! Providers answer with a permanent code even when only the sender's account is at fault, such as
//! Gmail over its daily quota. Such an email has to wait, not fail.

use std::time::Duration;

use dctrl_proto::{
    email_template::is_dead_address,
    v1::{MailCause, MailState},
};
use lettre::transport::smtp;

/// The first and the longest pause after the server has refused the whole account.
const PAUSE: Duration = Duration::from_secs(10);
const PAUSE_MAX: Duration = Duration::from_secs(5 * 60);

/// Why an email has not gone out.
#[derive(Clone, Debug, thiserror::Error, serde::Serialize, serde::Deserialize)]
#[error("{why}")]
pub struct Unsent {
    /// What the ledger is told.
    pub(super) cause: MailCause,
    /// Of SMTP; 0 for none.
    pub(super) code: u32,
    /// For the operator. Never the server's words, which may hold the address.
    pub(super) why: String,
}

impl Unsent {
    pub(super) fn new(cause: MailCause, why: &str) -> Self {
        Self {
            cause,
            code: 0,
            why: why.to_owned(),
        }
    }

    /// What becomes of the email.
    pub(super) fn state(&self) -> MailState {
        match self.cause {
            MailCause::Address => MailState::Bounced,
            MailCause::Message => MailState::Failed,
            _ => MailState::Waiting,
        }
    }

    /// Whether every other email would be refused, too.
    pub(super) fn stops_all(&self) -> bool {
        matches!(
            self.cause,
            MailCause::SignIn | MailCause::NoPasswords | MailCause::Quota
        )
    }
}

/// How long to leave the server alone after so many such refusals in a row. Providers lock accounts
/// that keep trying.
pub(super) fn pause(refusals: u32) -> Duration {
    PAUSE
        .saturating_mul(2_u32.saturating_pow(refusals.saturating_sub(1)))
        .min(PAUSE_MAX)
}

impl From<&smtp::Error> for Unsent {
    fn from(error: &smtp::Error) -> Self {
        let Some(code) = error.status().map(|code| u32::from(u16::from(code))) else {
            return Self::new(MailCause::Unreachable, &error.to_string());
        };
        let cause = cause(code, &error.to_string());
        let what = match cause {
            MailCause::SignIn => "`mail.user` or the vault's `mail/password`",
            MailCause::NoPasswords => "all passwords, so you need another mail server",
            MailCause::Quota => "more email until the sender's quota is reset",
            MailCause::Account => "this sender",
            MailCause::Address => "the address",
            MailCause::Message => "it",
            _ => "it for now",
        };
        Self {
            cause,
            code,
            why: format!("the server refuses {what} ({code})"),
        }
    }
}

/// The cause of an answer, by its code, its status of RFC 3463 and its words.
fn cause(code: u32, answer: &str) -> MailCause {
    let answer = answer.to_lowercase();
    let is_status = |word: &&str| {
        word.split('.')
            .map(|part| part.parse::<u16>().is_ok())
            .eq([true; 3])
    };
    let status = answer
        .split_whitespace()
        .find(is_status)
        .unwrap_or_default();
    let (subject, detail) = status
        .split_once('.')
        .and_then(|(_, rest)| rest.split_once('.'))
        .unwrap_or_default();
    // The answer may repeat the recipient's address, which can have any word in it.
    let text =
        Vec::from_iter(answer.split_whitespace().filter(|word| !word.contains('@'))).join(" ");
    let says = |words: &[&str]| words.iter().any(|word| text.contains(word));
    // Microsoft reports the sender's own limits with statuses that mean the recipient elsewhere.
    let is_about_recipient =
        (subject == "2" || says(&["mailbox"])) && !says(&["submission", "relay"]);
    let is_about_content = code == 552 || subject == "6" || (subject, detail) == ("3", "4");
    if status == "5.7.30" || says(&["basic authentication"]) {
        MailCause::NoPasswords
    } else if [530, 534, 535, 538].contains(&code) {
        MailCause::SignIn
    } else if code >= 500 && is_dead_address(status) {
        MailCause::Address
    } else if status == "5.4.5"
        || (!is_about_recipient
            && !is_about_content
            && says(&[
                "quota",
                "daily",
                "sending limit",
                "rate limit",
                "relay limit",
            ]))
    {
        MailCause::Quota
    } else if code < 500 {
        MailCause::Later
    } else if is_about_recipient || is_about_content {
        MailCause::Message
    } else if subject == "7"
        || ["5.1.7", "5.1.8"].contains(&status)
        || says(&["relay", "sender", "submission"])
    {
        MailCause::Account
    } else {
        MailCause::Message
    }
}

#[cfg(test)]
mod tests {
    use MailCause::{Account, Address, Later, Message, NoPasswords, Quota, SignIn};

    use super::*;

    #[test]
    fn only_what_concerns_the_email_or_its_recipient_ends_it() {
        for (code, answer, expected) in [
            (
                550,
                "5.4.5 Daily user sending limit exceeded. - gsmtp",
                Quota,
            ),
            (550, "5.7.0 Daily SMTP relay limit exceeded for user", Quota),
            (
                554,
                "5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException",
                Quota,
            ),
            (
                554,
                "5.7.1 Recipient address rejected: You have exceeded your quota",
                Quota,
            ),
            (
                550,
                "5.7.30 Basic authentication is not supported for Client Submission.",
                NoPasswords,
            ),
            (535, "5.7.8 Username and Password not accepted.", SignIn),
            (
                550,
                "5.7.60 SMTP; Client does not have permissions to send as this sender",
                Account,
            ),
            (550, "5.1.8 Access denied, bad outbound sender", Account),
            (550, "relay not permitted", Account),
            (
                452,
                "4.2.2 The email account that you tried to reach is over quota.",
                Later,
            ),
            (451, "4.7.1 Try again later", Later),
            (550, "5.1.1 No such user", Address),
            (552, "5.2.2 Mailbox is over quota", Message),
            (
                552,
                "5.7.0 This message was blocked because of its content",
                Message,
            ),
            (550, "Mailbox quota exceeded", Message),
            (450, "4.1.2 <quota@example.org>: Domain not found", Later),
            (554, "Transaction failed", Message),
        ] {
            assert_eq!(
                cause(code, &format!("permanent error ({code}): {answer}")),
                expected,
                "{answer}"
            );
        }
    }

    #[test]
    fn the_pause_doubles_up_to_five_minutes() {
        assert_eq!(
            [1, 2, 6, 1_000].map(|refusals| pause(refusals).as_secs()),
            [10, 20, 300, 300]
        );
    }
}
