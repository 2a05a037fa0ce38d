//! The kinds of email and their templates.

use crate::reason;
use crate::v1::{MailKind, MailTemplate, Person, Refusal, RefusalCode};

/// How long a node has the exclusive right to send an email that it has claimed.
pub const LEASE_MS: u64 = 60_000;
/// The most emails that a node claims at once.
pub const TAKEN_MAX: usize = 20;
const SUBJECT_BYTES_MAX: usize = 200;
const TEXT_BYTES_MAX: usize = 32 << 10;

/// The priority of an email.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lane {
    /// Somebody has to act, so quiet hours do not apply.
    Urgent,
    /// For one member.
    Usual,
    /// For many members.
    Bulk,
}

/// The Message-ID of an email, whichever node sends it.
#[must_use]
pub fn message_id(cluster: &[u8; 32], id: u64) -> String {
    format!("<{id}.{}@dctrl.invalid>", hex::encode(&cluster[..8]))
}

/// Whether an RFC 3463 status means that the address cannot receive email. Other failures may be
/// the sender's fault, and must not mark every recipient's address as dead.
#[must_use]
pub fn is_dead_address(status: &str) -> bool {
    ["5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10", "5.2.1"].contains(&status)
}

impl MailKind {
    /// The kind in lower case, such as `invoice`.
    #[must_use]
    pub fn word(self) -> String {
        self.as_str_name()
            .trim_start_matches("MAIL_KIND_")
            .to_lowercase()
    }

    /// The priority of this kind of email.
    #[must_use]
    pub fn lane(self) -> Lane {
        match self {
            Self::Payout
            | Self::Uncertain
            | Self::Alarm
            | Self::SignedIn
            | Self::Recovery
            | Self::Security
            | Self::Freeze => Lane::Urgent,
            Self::News => Lane::Bulk,
            _ => Lane::Usual,
        }
    }

    /// Whether nobody can opt out of it.
    #[must_use]
    pub fn is_essential(self) -> bool {
        !matches!(
            self,
            Self::Reminder
                | Self::Receipt
                | Self::News
                | Self::Promise
                | Self::LowBalance
                | Self::Application
        )
    }

    /// Whether it is about an invoice. A club can customise these templates.
    #[must_use]
    pub fn is_of_dues(self) -> bool {
        matches!(
            self,
            Self::Invoice
                | Self::Reminder
                | Self::Warning
                | Self::Locked
                | Self::Receipt
                | Self::Reopened
        )
    }

    /// The placeholders that its template may use.
    #[must_use]
    pub fn placeholders(self) -> Vec<&'static str> {
        let own: &[&str] = match self {
            _ if self.is_of_dues() => &[
                "invoice",
                "period",
                "amount",
                "open",
                "pay_by",
                "how_to_pay",
                "lock",
            ],
            Self::News => &[],
            _ => &["what"],
        };
        [&["name", "club", "link"], own].concat()
    }
}

impl Person {
    /// Whether their details contain an email address.
    #[must_use]
    pub fn has_mail(&self) -> bool {
        self.details.as_ref().is_some_and(|one| one.has_mail)
    }

    /// Whether this email can still reach them. One to a former address does not depend on the present one.
    #[must_use]
    pub fn can_get(&self, mail: &crate::v1::MemberMail) -> bool {
        match mail.former_version {
            0 => self.gets(mail.kind()),
            version => self.earlier.iter().any(|it| it.version == version),
        }
    }

    /// Whether this person can receive email and has not opted out of this kind.
    #[must_use]
    pub fn gets(&self, kind: MailKind) -> bool {
        self.has_mail()
            // An impostor could claim that an address has bounced.
            && (!self.bounced || kind == MailKind::Security)
            && !self.is_mail_stopped
            && (kind.is_essential() || !self.only_essential)
    }
}

/// Replaces each `{placeholder}`. Inserted values are not expanded again. `{{` is a literal brace.
///
/// # Errors
/// The first placeholder that has no value.
pub fn fill<'v>(mut text: &str, value: impl Fn(&str) -> Option<&'v str>) -> Result<String, String> {
    let mut filled = String::new();
    while let Some((before, rest)) = text.split_once('{') {
        let next = rest.strip_prefix('{').map(|rest| ("{", rest)).or_else(|| {
            let (name, rest) = rest.split_once('}')?;
            Some((value(name)?, rest))
        });
        let Some((put, rest)) = next else {
            let named = rest.split_inclusive(['}', '\n']).next().unwrap_or_default();
            return Err(format!("{{{:.40}", named.trim_end()));
        };
        filled.extend([before, put]);
        text = rest;
    }
    Ok(filled + text)
}

/// The same text with each `{{placeholder}}`, as most other programs write it, in single braces.
#[must_use]
pub fn single_braces(mut text: &str) -> String {
    let mut single = String::new();
    while let Some((before, rest)) = text.split_once("{{") {
        let inside = rest.find(['{', '}', '\n']).map(|end| rest.split_at(end));
        match inside.and_then(|(name, rest)| Some((name.trim(), rest.strip_prefix("}}")?))) {
            Some((name, rest)) => {
                single.extend([before, "{", name, "}"]);
                text = rest;
            }
            None => {
                single.extend([before, "{{"]);
                text = rest;
            }
        }
    }
    single + text
}

impl MailTemplate {
    /// As [`Self::check`], and also refuses the placeholders of other programs, which members would
    /// read as they are.
    ///
    /// # Errors
    /// INVALID if either check fails.
    pub fn check_placeholders(&self) -> Result<(), Refusal> {
        let single = Self {
            subject: single_braces(&self.subject),
            text: single_braces(&self.text),
            ..*self
        };
        single.check()?;
        let all = format!("{}\n{}", single.subject, single.text).to_lowercase();
        let marks = [
            ("%", "%"),
            ("[[", "]]"),
            ("<<", ">>"),
            ("${", "}"),
            ("*|", "|*"),
            ("\u{ab}", "\u{bb}"),
        ];
        for name in self.kind().placeholders() {
            if let Some(written) = marks
                .map(|(open, close)| format!("{open}{name}{close}"))
                .into_iter()
                .find(|it| all.contains(it))
            {
                let reason = reason!("mail.template/foreign_placeholder", written, name);
                return Err(Refusal::new(RefusalCode::Invalid, reason).at("text"));
            }
        }
        Ok(())
    }

    /// # Errors
    /// INVALID if the template is empty, too long, or uses a placeholder that its kind lacks.
    pub fn check(&self) -> Result<(), Refusal> {
        let known = self.kind().placeholders();
        for (field, text, most, breaks) in [
            ("subject", &self.subject, SUBJECT_BYTES_MAX, ""),
            ("text", &self.text, TEXT_BYTES_MAX, "\r\n\t"),
        ] {
            let refuse = |reason| Refusal::new(RefusalCode::Invalid, reason).at(field);
            let hides = text
                .chars()
                .any(|sign| sign.is_control() && !breaks.contains(sign));
            if hides || text.trim_ascii().is_empty() || text.len() > most {
                return Err(refuse(reason!("mail.template/length", field, most)));
            }
            fill(text, |name| known.contains(&name).then_some("")).map_err(|named| {
                let known = format!("{{{}}}", known.join("}, {"));
                refuse(reason!("mail.template/placeholder", named, known))
            })?;
        }
        Ok(())
    }
}
