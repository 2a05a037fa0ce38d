//! Has a data custodian encrypt the personal texts of an action, and decrypt those of an event.

use std::time::Duration;

use dctrl_auth::Identity;
use dctrl_ledger::personal::spelling;
use dctrl_proto::action::{Description, Payload};
use dctrl_proto::refusal::look_up_recorded;
use dctrl_proto::text::{self, Encrypted, TextField, Texts};
use dctrl_proto::v1::{ActionBody, DecryptTextsRequest, EncryptTextsRequest, InvitationAccept};
use prost::Message;

use crate::context::{Context, tokens_of};
use crate::failure::Failure;
use crate::nodes::Nodes;

/// Encrypting may have to wait until a new key is in the ledger.
const ENCRYPT_TIMEOUT: Duration = Duration::from_secs(30);

fn is_secret(field: &TextField, text: &str) -> bool {
    field.is_private() && text::is_clear(text)
}

/// Returns the payload of `body` with its personal texts encrypted. Each node is first asked with
/// dummy texts whether it can do that, so that only a data custodian sees the real ones.
pub(crate) async fn encrypt(
    context: &Context,
    signer: &Identity,
    action: &Description,
    body: ActionBody,
) -> Result<Vec<u8>, Failure> {
    let mut has_secrets = false;
    let masked = action.texts(&body.payload, &mut |field, text| {
        if is_secret(field, text) {
            has_secrets = true;
            "dummy".clone_into(text);
        }
    });
    let Some(payload) = masked.filter(|_| has_secrets) else {
        return Ok(body.payload);
    };
    let probe = EncryptTextsRequest {
        body: ActionBody {
            payload,
            ..body.clone()
        }
        .encode_to_vec(),
        probe: true,
    };
    let request = EncryptTextsRequest {
        body: body.encode_to_vec(),
        probe: false,
    };
    let nodes = context.nodes.clone().showing(&tokens_of(
        Identity::from_seed(&signer.seed()),
        context.genesis()?,
    ));
    let asked = nodes.ask(ENCRYPT_TIMEOUT, async |mut client| {
        client.encrypt_texts(probe.clone()).await?;
        client.encrypt_texts(request.clone()).await
    });
    let answer = asked.await?;
    let reply = answer.reply;
    checked(action, &body.payload, &reply.body, &reply.salts).ok_or_else(|| Failure::Unverified {
        rule: "text.commitment",
        message: format!(
            "{} changed the action while encrypting it, so it was not signed",
            answer.answered_by
        ),
    })
}

/// The payload of the encoded action body that a node returned, if it says the same as `clear`.
pub(crate) fn checked(
    action: &Description,
    clear: &[u8],
    body: &[u8],
    salts: &[Vec<u8>],
) -> Option<Vec<u8>> {
    let payload = ActionBody::decode(body).ok()?.payload;
    let mut typed = Vec::new();
    let expected = action.texts(clear, &mut |_, text| typed.push(text.clone()))?;
    let mut typed = typed.into_iter();
    let restored = action.texts(&payload, &mut |field, text| {
        let typed = typed.next().unwrap_or_default();
        let spelt = spelling(field, &typed);
        let commits = |it: Encrypted| salts.iter().any(|salt| it.commits_to(salt, &spelt));
        // The node keeps a stored text that the signer cannot read, and leaves out a name that
        // the ledger would ignore.
        let is_kept = text::is_withheld(&typed) || typed == text::ERASED;
        let is_left_out = action.name == InvitationAccept::NAME && text == text::ERASED;
        if field.is_private()
            && (*text == spelt
                || is_kept
                || is_left_out
                || Encrypted::parse(text).is_some_and(commits))
        {
            *text = typed;
        }
    })?;
    // This also drops fields that this program does not know.
    action
        .texts(&payload, &mut |_, _| {})
        .filter(|_| restored == expected)
}

/// Replaces the encrypted texts of a certified event, as far as a node decrypts them for the user,
/// and the refusals that it records by their words.
pub(crate) async fn decrypt(nodes: &Nodes, event: &mut impl Texts) {
    let mut texts = Vec::new();
    event.texts(&mut |field, text| {
        look_up_recorded(field, text);
        text::replace(&mut text.clone(), |encrypted| {
            texts.push(encrypted.to_string());
            String::new()
        });
    });
    if texts.is_empty() {
        return;
    }
    let request = DecryptTextsRequest { texts };
    let answer = nodes.query(async |mut client| client.decrypt_texts(request.clone()).await);
    let mut clear = answer
        .await
        .map(|answer| answer.reply.texts)
        .unwrap_or_default()
        .into_iter();
    event.texts(&mut |_, text| {
        text::replace(text, |_| {
            clear
                .next()
                .unwrap_or_else(|| text::NOT_FOR_READER.to_owned())
        });
    });
}

#[cfg(test)]
mod tests {
    use dctrl_proto::v1::{Sats, TabTransfer};

    use super::*;

    #[test]
    fn a_node_can_encrypt_a_text_but_change_nothing() {
        let transfer = |text: &str, sats| TabTransfer {
            text: text.to_owned(),
            sats: Sats(sats),
            ..TabTransfer::default()
        };
        let encrypted = |text| {
            let commitment = text::commitment(b"salt", text);
            Encrypted {
                key_id: "0".repeat(16),
                commitment,
                ciphertext: vec![1; 40],
            }
            .to_string()
        };
        let is_signed = |returned: TabTransfer| {
            let body = ActionBody {
                payload: returned.encode_to_vec(),
                ..ActionBody::default()
            };
            let clear = transfer("pizza", 5).encode_to_vec();
            checked(
                TabTransfer::ACTION,
                &clear,
                &body.encode_to_vec(),
                &[b"salt".to_vec()],
            ) == Some(body.payload)
        };
        assert!(is_signed(transfer(&encrypted("pizza"), 5)));
        assert!(!is_signed(transfer(&encrypted("pizza"), 6)));
        assert!(!is_signed(transfer(&encrypted("a bribe"), 5)));
        assert!(!is_signed(transfer(text::ERASED, 5)));
    }
}
