//! What the emails about a suspicious change, a review or custody say.

use dctrl_email_templates as templates;
use dctrl_ledger::query::EmailContext;
use dctrl_proto::credential::{BANK_ACCOUNT, CARD_ACCOUNT};
use dctrl_proto::v1::{MailKind, MailTemplate, MemberId, MemberMail};
use dctrl_ui::{format::date, t, text};

fn topic_and_id(mail: &MemberMail) -> (&str, &str) {
    mail.about.split_once('/').unwrap_or_default()
}

/// The member whom the email names.
pub(super) fn other_person(mail: &MemberMail) -> Option<MemberId> {
    let (topic, id) = topic_and_id(mail);
    (mail.kind() == MailKind::Security && !topic.starts_with("custody")).then(|| id.into())
}

/// The page that the email leads to, what it says, and its template.
pub(super) fn told(matter: &EmailContext, name: Option<String>) -> (String, String, MailTemplate) {
    let (mail, site_id) = (&matter.mail, &matter.mail.site_id);
    let (topic, id) = topic_and_id(mail);
    let path = match topic {
        _ if mail.former_version > 0 => "/me/details".to_owned(),
        "custody-offered" => "/desk/custody".to_owned(),
        "custody-accepted" | "custody-ended" | BANK_ACCOUNT => {
            format!("/desk/settings?site={site_id}")
        }
        CARD_ACCOUNT => format!("/desk/cards?site={site_id}"),
        "review" | "reminder" | "stopped" => format!("/desk/review?site={site_id}"),
        _ => format!("/desk/members/{id}?site={site_id}"),
    };
    let whose = if mail.former_version > 0 { "own-" } else { "" };
    let message = format!("security-email-{whose}{topic}");
    let name = name.unwrap_or_else(|| match id {
        "" => t!("security-email-somebody"),
        id => id.to_owned(),
    });
    let values = [
        ("name", name),
        ("time", date::local(mail.time_ms, &matter.club.clocks())),
    ];
    let what = text::find(&message, &values).unwrap_or_default();
    (
        path,
        what,
        templates::with_subject(MailKind::Security, &format!("{message}.subject")),
    )
}
