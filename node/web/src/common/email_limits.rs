//! Limits the emails that strangers can have this node send.

use dctrl_http::Client;
use dctrl_proto::v1::{Refusal, RefusalCode};

use super::memory::{Memory, owner};
use crate::server::EmailUsage;

/// In an hour: from one network address, which a whole club may share; to one email address; and
/// to applicants in all.
const PER_CLIENT_MAX: usize = 30;
const PER_RECIPIENT_MAX: usize = 5;
const TO_APPLICANTS_MAX: usize = 200;
const BYTES_MAX: usize = 32 << 20;

pub(crate) struct EmailLimits {
    clients: Memory<()>,
    recipients: Memory<()>,
    applicants: Memory<()>,
}

impl Default for EmailLimits {
    fn default() -> Self {
        let [clients, recipients, applicants] =
            [PER_CLIENT_MAX, PER_RECIPIENT_MAX, TO_APPLICANTS_MAX]
                .map(|most| Memory::new(most, BYTES_MAX));
        Self {
            clients,
            recipients,
            applicants,
        }
    }
}

fn take(memory: &Memory<()>, name: &str) -> Result<(), Refusal> {
    if !memory.count(owner(name)) {
        let message = t!("email-limits-too-many-emails-have");
        return Err(Refusal::rule(RefusalCode::Exhausted, "form.rate", message));
    }

    Ok(())
}

impl EmailLimits {
    /// Counts one email, or refuses it. An address counts whether or not it is a member's.
    pub(crate) fn take(&self, client: Client, recipient: &str) -> Result<(), Refusal> {
        if let Some(address) = client.0 {
            take(&self.clients, &address.to_string())?;
        }
        take(&self.recipients, &recipient.trim().to_lowercase())
    }

    /// The same for an email that goes to whatever address was typed.
    pub(crate) fn take_for_applicant(
        &self,
        usage: Option<EmailUsage>,
        client: Client,
        recipient: &str,
    ) -> Result<(), Refusal> {
        if usage.is_some_and(|it| !it.has_room_for_strangers()) {
            return Err(Refusal::rule(
                RefusalCode::Exhausted,
                "form.rate",
                t!("email-limits-daily"),
            ));
        }
        self.take(client, recipient)?;
        take(&self.applicants, "")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_limit_holds_by_itself() {
        let taken = |ask: &dyn Fn(&EmailLimits, u8) -> Result<(), Refusal>| {
            let limits = EmailLimits::default();
            (0..250)
                .filter(|number| ask(&limits, *number).is_ok())
                .count()
        };
        let from = |number| Client(Some([192, 0, 2, number].into()));
        let to = |number| format!("{number}@example.org");
        assert_eq!(
            taken(&|it, number| it.take(from(1), &to(number))),
            PER_CLIENT_MAX
        );
        assert_eq!(
            taken(&|it, number| it.take(
                from(number),
                [" Eve@example.org", "eve@example.org"][usize::from(number % 2)]
            )),
            PER_RECIPIENT_MAX
        );
        let usage = |used| {
            Some(EmailUsage {
                used,
                news_limit: 60,
                limit: 100,
            })
        };
        assert_eq!(
            taken(&|it, number| it.take_for_applicant(None, from(number), &to(number))),
            TO_APPLICANTS_MAX
        );
        assert_eq!(
            taken(&|it, number| it.take_for_applicant(
                usage(number.into()),
                from(number),
                &to(number)
            )),
            75
        );
    }
}
