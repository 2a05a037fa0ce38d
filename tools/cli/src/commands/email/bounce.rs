//! `dctrl email bounce`: a delivery status notification of RFC 3464, or one in plain words.

use dctrl_proto::{
    email_template::{is_dead_address, message_id},
    genesis::cluster_id,
};
use std::path::Path;

use dctrl_proto::v1::MailBounce;
use serde_json::json;

use crate::context::Context;
use crate::failure::Failure;
use crate::sheets;
use crate::submit::{SubmitArgs, submit_and_show};

/// How servers that give no status of RFC 3463 say that an address does not exist.
const UNKNOWN: [&str; 7] = [
    "user unknown",
    "unknown user",
    "no such user",
    "no such mailbox",
    "no such recipient",
    "recipient unknown",
    "does not exist",
];

/// Whether a line quotes a server's permanent refusal, and that is about the address.
fn refuses_address(line: &str) -> bool {
    let line = line.to_lowercase();
    let words = Vec::from_iter(
        line.split(|sign: char| !sign.is_ascii_alphanumeric() && sign != '.')
            .map(|word| word.trim_matches('.')),
    );
    let is_status = |word: &&&str| {
        word.split('.').count() == 3 && word.split('.').all(|part| part.parse::<u8>().is_ok())
    };
    let is_permanent = words
        .iter()
        .any(|word| ["550", "551", "553", "554"].contains(word));
    match words
        .iter()
        .find(is_status)
        .filter(|status| **status != "5.0.0")
    {
        Some(status) => is_dead_address(status) && (is_permanent || line.contains("(#5.")),
        None => {
            is_permanent
                && !line.contains("sender")
                && UNKNOWN.iter().any(|phrase| line.contains(phrase))
        }
    }
}

/// Whether a mail server says in plain words that the address is wrong. A person may quote anything.
fn says_in_words(text: &str) -> bool {
    let Some(mail) = mail_parser::MessageParser::default().parse(text) else {
        return false;
    };
    let from = mail.header_raw("From").unwrap_or_default().to_lowercase();
    let is_of_server = mail.header_raw("X-Failed-Recipients").is_some()
        || ["mailer-daemon", "postmaster"]
            .iter()
            .any(|name| from.contains(name));
    is_of_server
        && mail
            .body_text(0)
            .is_some_and(|body| body.lines().any(refuses_address))
}

/// The id of the federation's mail whose address does not work, or why there is none.
fn bounced(text: &str, cluster: &[u8; 32]) -> Result<u64, &'static str> {
    let mut ids = text.match_indices('<').filter_map(|(at, _)| {
        let id = text[at + 1..]
            .split(|sign: char| !sign.is_ascii_digit())
            .next()?
            .parse()
            .ok()?;
        text[at..]
            .starts_with(&message_id(cluster, id))
            .then_some(id)
    });
    let id = ids.next().ok_or("it is about no mail of this federation")?;
    let fields = text.lines().filter_map(|line| line.split_once(':'));
    let fields = fields.filter(|(name, _)| {
        ["status", "diagnostic-code"]
            .iter()
            .any(|it| name.eq_ignore_ascii_case(it))
    });
    let is_dead = fields
        .flat_map(|(_, value)| value.split([' ', '-', ';']))
        .any(is_dead_address);
    (is_dead || says_in_words(text))
        .then_some(id)
        .ok_or("it does not say that the address is wrong")
}

/// Other mail is no failure: a mail server that pipes it here would answer that.
pub(super) async fn run(
    context: &mut Context,
    file: &Path,
    submit: &SubmitArgs,
) -> Result<(), Failure> {
    let text = sheets::read(
        file,
        |bytes| Ok(String::from_utf8_lossy(bytes).into_owned()),
    )?;
    match bounced(&text, &cluster_id(context.genesis()?)) {
        Ok(mail_id) => submit_and_show(context, submit, &MailBounce { mail_id }).await,
        Err(why) => context.out.show(&json!({"ignored": why}), |_| {
            format!("nothing was done: {why}\n")
        }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_dead_address_of_an_own_mail_counts() {
        let read = |fields: &str, cluster| {
            bounced(
                &format!(
                    "Message-ID: <5.x@mx>\r\n{fields}\r\nMessage-ID: {}",
                    message_id(&[1; 32], 42)
                ),
                cluster,
            )
            .ok()
        };
        assert_eq!(read("Status: 5.1.1", &[1; 32]), Some(42));
        assert_eq!(
            read(
                "Status: 5.0.0\r\nDiagnostic-Code: smtp; 550-5.1.1 No such user",
                &[1; 32]
            ),
            Some(42)
        );
        assert_eq!(read("Status: 5.1.1", &[2; 32]), None);
        for other in [
            "Status: 4.4.1",
            "Status: 5.2.2",
            "Status: 5.7.1",
            "Subject: away until 5.1.1",
        ] {
            assert_eq!(read(other, &[1; 32]), None);
        }
    }

    #[test]
    fn a_server_is_believed_in_plain_words_too() {
        let read = |from: &str, words: &str| {
            let text = format!(
                "From: {from}\n\nWe gave up:\n  {words}\n\nMessage-ID: {}",
                message_id(&[1; 32], 42)
            );
            bounced(&text, &[1; 32]).ok()
        };
        for words in [
            "host mx.example: 550 5.1.1 <a@b.example>: gone",
            "Sorry, no mailbox here. (#5.1.1)",
            "Remote host said: 550 User unknown",
        ] {
            assert_eq!(read("MAILER-DAEMON@mx.example", words), Some(42), "{words}");
            assert_eq!(read("ann@example.org", words), None, "{words}");
        }
        for words in [
            "550 5.7.1 user unknown to our spam filter",
            "452 4.2.2 full",
            "550 sender does not exist",
            "Mailer 5.1.1",
        ] {
            assert_eq!(read("MAILER-DAEMON@mx.example", words), None, "{words}");
        }
    }
}
