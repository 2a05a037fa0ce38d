//! What members are told by mail.

use super::{Account, SignIn};
use crate::{Asker, Secret};

/// Where the vault has the password of the mail server.
const PASSWORD_PATH: &str = "mail/password";
const IF_NOT_YOU: &str =
    "If that was not you, set up a new password from your page.\nThat signs everybody out.";

/// A mail to one member.
#[derive(Clone, Debug)]
pub struct Letter {
    /// The address.
    pub to: String,
    /// Without a secret.
    pub subject: &'static str,
    /// Plain text.
    pub text: Secret,
    /// Somebody waits for it.
    pub is_urgent: bool,
}

fn letter(account: &Account, subject: &'static str, text: &str, is_urgent: bool) -> Letter {
    Letter {
        to: account.address.clone(),
        subject,
        text: format!("Hello {},\n\n{text}\n", account.member_id).into(),
        is_urgent,
    }
}

pub(super) fn code(account: &Account, code: &Secret) -> Letter {
    let text = format!(
        "you have asked for a code:\n\n{}\n\nIt counts once, for ten minutes. Tell it to nobody.\n{IF_NOT_YOU}",
        code.expose()
    );
    letter(account, "Your code", &text, true)
}

pub(super) fn reset(account: &Account, url: &str, ticket: &Secret) -> Letter {
    let text = format!(
        "here you can choose a new password:\n\n{url}/sign-in/reset?ticket={}\n\n\
         The link counts once, for 30 minutes.\nIf you have not asked for it, nothing needs to be done.",
        ticket.expose()
    );
    letter(account, "A new password", &text, true)
}

pub(super) fn changed(account: &Account) -> Letter {
    let text = format!("your password was changed.\n{IF_NOT_YOU}");
    letter(account, "Your password was changed", &text, false)
}

pub(super) fn guessed(account: &Account) -> Letter {
    let text =
        format!("several codes in a row were wrong, so none counts for a while.\n{IF_NOT_YOU}");
    letter(account, "Too many wrong codes", &text, false)
}

pub(super) fn copied(account: &Account) -> Letter {
    let text = "one of your sessions was used from two places, so it was ended.\n\
                Somebody may have copied it. Sign in again, and look at your tab.";
    letter(account, "You were signed out", text, false)
}

impl SignIn<'_> {
    /// Sends a letter, if the member has named an address.
    pub(super) fn mail(&mut self, letter: Letter) {
        if !letter.to.is_empty() {
            // A server that wants a password says so, and the operator is told.
            let password = self
                .vault
                .get(&Asker::Node, PASSWORD_PATH, None, self.now)
                .ok();
            self.outside.mail(letter, password.map(|kept| kept.value));
        }
    }
}
