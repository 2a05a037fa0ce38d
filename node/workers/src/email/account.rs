//! Writes the emails about signing in, in the language of the page that has caused them.

use dctrl_ui::t;
use dctrl_vault::outbox::PlainEmail;
use dctrl_vault::sign_in::{AccountEmail, EmailReason};

/// Words an email. `federation` is the federation's name, and `url` the address of this node's pages.
#[must_use]
pub fn write(email: &AccountEmail, federation: &str, url: &str) -> PlainEmail {
    let (subject, text) = match &email.reason {
        EmailReason::Written {
            subject,
            text,
            is_urgent,
        } => {
            return PlainEmail {
                to: email.to.clone(),
                subject: subject.clone(),
                text: text.clone(),
                is_urgent: *is_urgent,
            };
        }
        EmailReason::Code(code) => (
            t!("account-email-code.subject"),
            t!("account-email-code", code = code.expose()),
        ),
        EmailReason::PasswordReset(ticket) => (
            t!("account-email-reset.subject"),
            t!(
                "account-email-reset",
                link = format!("{url}/sign-in/reset?ticket={}", ticket.expose())
            ),
        ),
        EmailReason::PasswordChanged => (
            t!("account-email-changed.subject"),
            t!("account-email-changed"),
        ),
        EmailReason::WrongCodes => (
            t!("account-email-wrong-codes.subject"),
            t!("account-email-wrong-codes"),
        ),
        EmailReason::SessionCopied => (
            t!("account-email-copied.subject"),
            t!("account-email-copied"),
        ),
    };
    PlainEmail {
        to: email.to.clone(),
        subject: format!("{federation}: {subject}"),
        text: t!("account-email", id = email.member_id, text = text).into(),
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
