//! `dctrl mail bounce`: a delivery status notification of RFC 3464.

use dctrl_proto::{email_template::message_id, genesis::cluster_id};
use std::path::Path;

use dctrl_proto::v1::MailBounce;
use serde_json::json;

use crate::context::Context;
use crate::failure::Failure;
use crate::sheets;
use crate::submit::{SubmitArgs, submit_and_show};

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
        .any(dctrl_proto::email_template::is_dead_address);
    is_dead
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
}
