//! Which emails an account causes. The node words and sends them.

use dctrl_proto::v1::Refusal;

use super::{Account, SignIn};
use crate::{Secret, outbox::Kind};

/// Where the vault keeps the password of the mail server.
pub const MAIL_PASSWORD_PATH: &str = "mail/password";

/// An email that a member is to get about their account.
#[derive(Clone, Debug)]
pub struct AccountEmail {
    /// The address.
    pub to: String,
    /// The member.
    pub member_id: String,
    /// Why it is sent.
    pub reason: EmailReason,
}

/// Why a member gets an email.
#[derive(Clone, Debug, PartialEq)]
pub enum EmailReason {
    /// They need this code as their second factor.
    Code(Secret),
    /// They have asked for a new password, which this ticket lets them choose.
    PasswordReset(Secret),
    /// Their password was changed.
    PasswordChanged,
    /// Too many codes in a row were wrong.
    WrongCodes,
    /// A session was used from two places, and was ended.
    SessionCopied,
    /// An email that a page has written, such as an invitation.
    Written {
        /// One line.
        subject: String,
        /// Plain text. It may hold a link that signs somebody in.
        text: Secret,
        /// Somebody is waiting for it.
        is_urgent: bool,
    },
}

impl SignIn<'_> {
    /// Has an email sent, if the member has given an address.
    pub(super) fn send_email(&mut self, account: &Account, reason: EmailReason) {
        if account.address.is_empty() {
            return;
        }
        let queued = self.send(AccountEmail {
            to: account.address.clone(),
            member_id: account.member_id.clone(),
            reason,
        });
        // A wrong code has to be counted even if its warning cannot go out.
        if let Err(refusal) = queued {
            tracing::warn!(%refusal, "an email about signing in was not queued");
        }
    }

    /// Puts an email into the vault's outbox.
    ///
    /// # Errors
    /// If the outbox is full, or the disk fails.
    pub fn send(&mut self, email: AccountEmail) -> Result<(), Refusal> {
        let kind = match email.reason {
            EmailReason::Written {
                is_urgent: false, ..
            } => Kind::Invitation,
            _ => Kind::SignIn,
        };
        let written = self.outside.write_email(&email);
        written.map_or(Ok(()), |it| {
            self.vault.outbox.add(email.member_id, kind, &it, self.now)
        })
    }
}
