//! The headers and parts of an email from the ledger's outbox.

use std::time::Duration;

use lettre::Message;
use lettre::message::header::{ContentType, HeaderName, HeaderValue};
use lettre::message::{Attachment, Mailbox, MultiPart};

use super::Server;
use super::server::address;

/// For each step. Who gives up on a server that is still scanning an email sends it twice.
pub(super) const TIMEOUT: Duration = Duration::from_secs(120);

/// An email in text and HTML.
#[derive(Clone, Debug, Default)]
pub(super) struct Email {
    /// With its angle brackets.
    pub(super) message_id: String,
    /// The reader's name; may be empty.
    pub(super) name: String,
    /// The address.
    pub(super) to: String,
    /// One line.
    pub(super) subject: String,
    /// Plain.
    pub(super) text: String,
    /// The same as a document.
    pub(super) html: String,
    /// Where a POST ends such email (RFC 8058).
    pub(super) opt_out: Option<String>,
    /// PDF and CSV files by name.
    pub(super) attachments: Vec<(String, Vec<u8>)>,
}

impl Server {
    pub(super) fn message(&self, mail: Email) -> Option<Message> {
        let header = |name, value: &str| {
            HeaderValue::new(HeaderName::new_from_ascii_str(name), value.to_owned())
        };
        let name = Some(mail.name.replace(char::is_control, " ")).filter(|name| !name.is_empty());
        let mut head = Message::builder()
            .from(self.from.clone())
            .to(Mailbox::new(name, address(&mail.to)?))
            .message_id(Some(mail.message_id))
            .subject(mail.subject.replace(char::is_control, " "))
            .raw_header(header("Auto-Submitted", "auto-generated"));
        if let Some(link) = mail.opt_out {
            head = head
                .raw_header(header("List-Unsubscribe", &format!("<{link}>")))
                .raw_header(header(
                    "List-Unsubscribe-Post",
                    "List-Unsubscribe=One-Click",
                ));
        }
        let mut body = MultiPart::alternative_plain_html(mail.text, mail.html);
        if !mail.attachments.is_empty() {
            body = MultiPart::mixed().multipart(body);
        }
        for (name, bytes) in mail.attachments {
            let kind = if name.ends_with(".pdf") {
                "application/pdf"
            } else {
                "text/csv; charset=utf-8"
            };
            let (file, kind) = (Attachment::new(name), ContentType::parse(kind).ok()?);
            // A PDF goes as base64, and text has its line ends converted.
            body = body.singlepart(match String::from_utf8(bytes) {
                Ok(text) => file.body(text, kind),
                Err(binary) => file.body(binary.into_bytes(), kind),
            });
        }
        head.multipart(body).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::email::MailConfig;

    #[test]
    fn an_email_has_exactly_these_headers_and_parts() {
        let config = MailConfig {
            host: "localhost".into(),
            from: "club@example.org".into(),
            ..MailConfig::default()
        };
        let email = Email {
            message_id: "<7.00@dctrl.invalid>".into(),
            name: "Bob".into(),
            to: "bob@example.org".into(),
            subject: "Fablab: news".into(),
            text: "text".into(),
            html: "html".into(),
            opt_out: Some("https://example.org/off".into()),
            attachments: vec![("income.csv".into(), "a,b".into())],
        };
        let message = Server::new(&config).unwrap().message(email).unwrap();
        let formatted = String::from_utf8(message.formatted()).unwrap();
        let varies = |line: &str| {
            ["Date: ", " boundary=", "--"]
                .iter()
                .any(|it| line.starts_with(it))
        };
        let lines = formatted
            .lines()
            .filter(|line| !line.is_empty() && !varies(line));
        assert_eq!(
            lines.collect::<Vec<_>>(),
            [
                "From: club@example.org",
                "To: Bob <bob@example.org>",
                "Message-ID: <7.00@dctrl.invalid>",
                "Subject: Fablab: news",
                "Auto-Submitted: auto-generated",
                "List-Unsubscribe: <https://example.org/off>",
                "List-Unsubscribe-Post: List-Unsubscribe=One-Click",
                "MIME-Version: 1.0",
                "Content-Type: multipart/mixed;",
                "Content-Type: multipart/alternative;",
                "Content-Type: text/plain; charset=utf-8",
                "Content-Transfer-Encoding: 7bit",
                "text",
                "Content-Type: text/html; charset=utf-8",
                "Content-Transfer-Encoding: 7bit",
                "html",
                "Content-Disposition: attachment; filename=\"income.csv\"",
                "Content-Type: text/csv; charset=utf-8",
                "Content-Transfer-Encoding: 7bit",
                "a,b",
            ]
        );
    }

    #[test]
    fn a_domain_with_an_umlaut_is_sent_in_ascii() {
        let config = MailConfig {
            host: "localhost".into(),
            from: "Club <club@b\u{fc}ro.example>".into(),
            ..MailConfig::default()
        };
        let mail = Email {
            to: "pia@M\u{fc}ller.example".into(),
            ..Email::default()
        };
        let message = Server::new(&config).unwrap().message(mail).unwrap();
        assert_eq!(
            message.envelope().to()[0].to_string(),
            "pia@xn--mller-kva.example"
        );
        assert_eq!(
            message.envelope().from().unwrap().to_string(),
            "club@xn--bro-hoa.example"
        );
        assert!(message.formatted().is_ascii());
    }

    #[test]
    fn no_name_adds_a_header_or_a_reader() {
        let config = MailConfig {
            host: "localhost".into(),
            from: "club@example.org".into(),
            ..MailConfig::default()
        };
        for name in [
            "Eve\r\nBcc: spy@example.org",
            "a\" <spy@example.org>, \"b",
            "Müller, Jörg (Kasse) \\",
        ] {
            let mail = Email {
                name: name.into(),
                subject: name.into(),
                to: "eve@example.org".into(),
                ..Email::default()
            };
            let message = Server::new(&config).unwrap().message(mail).expect(name);
            assert_eq!(
                message.envelope().to(),
                ["eve@example.org".parse().unwrap()]
            );
            assert!(
                !String::from_utf8(message.formatted())
                    .unwrap()
                    .contains("\nBcc")
            );
        }
    }
}
