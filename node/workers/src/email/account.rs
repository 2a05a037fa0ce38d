//! The wording of emails about signing in.

use dctrl_vault::Secret;
use dctrl_vault::sign_in::{AccountEmail, EmailReason};

const IF_NOT_YOU: &str =
    "If that was not you, set up a new password from your page.\nThat signs everybody out.";

/// A plain-text email.
pub(super) struct Written {
    /// Contains no secret.
    pub(super) subject: String,
    pub(super) text: Secret,
    /// The member is waiting for it.
    pub(super) is_urgent: bool,
}

/// `federation` is the federation's name, and `url` the address of this node's pages.
pub(super) fn write(email: &AccountEmail, federation: &str, url: &str) -> Written {
    let (subject, text) = match &email.reason {
        EmailReason::Written { subject, text } => {
            return Written {
                subject: subject.clone(),
                text: text.clone(),
                is_urgent: false,
            };
        }
        EmailReason::Code(code) => (
            "Your code",
            format!(
                "you have asked for a code:\n\n{}\n\nIt counts once, for ten minutes. Tell it to nobody.\n{IF_NOT_YOU}",
                code.expose()
            ),
        ),
        EmailReason::PasswordReset(ticket) => (
            "A new password",
            format!(
                "here you can choose a new password:\n\n{url}/sign-in/reset?ticket={}\n\n\
             The link counts once, for 30 minutes.\nIf you have not asked for it, nothing needs to be done.",
                ticket.expose()
            ),
        ),
        EmailReason::PasswordChanged => (
            "Your password was changed",
            format!("your password was changed.\n{IF_NOT_YOU}"),
        ),
        EmailReason::WrongCodes => (
            "Too many wrong codes",
            format!("several codes in a row were wrong, so none counts for a while.\n{IF_NOT_YOU}"),
        ),
        EmailReason::SessionCopied => (
            "You were signed out",
            "one of your sessions was used from two places, so it was ended.\n\
             Somebody may have copied it. Sign in again, and look at your purchases."
                .to_owned(),
        ),
    };
    Written {
        subject: format!("{federation}: {subject}"),
        text: format!("Hello {},\n\n{text}\n", email.member_id).into(),
        is_urgent: matches!(
            email.reason,
            EmailReason::Code(_) | EmailReason::PasswordReset(_)
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_email_has_exactly_these_words_and_only_codes_and_links_are_urgent() {
        for (reason, subject, text, is_urgent) in [
            (
                EmailReason::Code("123456".into()),
                "Your code",
                "Hello bob,\n\nyou have asked for a code:\n\n123456\n\nIt counts once, for ten minutes. Tell it to nobody.\nIf that was not you, set up a new password from your page.\nThat signs everybody out.\n",
                true,
            ),
            (
                EmailReason::PasswordReset("bob.77".into()),
                "A new password",
                "Hello bob,\n\nhere you can choose a new password:\n\nhttps://mate.example.org/sign-in/reset?ticket=bob.77\n\nThe link counts once, for 30 minutes.\nIf you have not asked for it, nothing needs to be done.\n",
                true,
            ),
            (
                EmailReason::PasswordChanged,
                "Your password was changed",
                "Hello bob,\n\nyour password was changed.\nIf that was not you, set up a new password from your page.\nThat signs everybody out.\n",
                false,
            ),
            (
                EmailReason::WrongCodes,
                "Too many wrong codes",
                "Hello bob,\n\nseveral codes in a row were wrong, so none counts for a while.\nIf that was not you, set up a new password from your page.\nThat signs everybody out.\n",
                false,
            ),
            (
                EmailReason::SessionCopied,
                "You were signed out",
                "Hello bob,\n\none of your sessions was used from two places, so it was ended.\nSomebody may have copied it. Sign in again, and look at your purchases.\n",
                false,
            ),
        ] {
            let email = AccountEmail {
                to: "bob@example.org".to_owned(),
                member_id: "bob".to_owned(),
                reason,
            };
            let written = write(&email, "Mate", "https://mate.example.org");
            assert_eq!(written.subject, format!("Mate: {subject}"));
            assert_eq!(
                (written.text.expose(), written.is_urgent),
                (text, is_urgent)
            );
        }
    }
}
