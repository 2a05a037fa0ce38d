//! Encrypts the personal texts of an action before it is signed.

use std::sync::Arc;

use dctrl_auth::text_cipher::{Keyring, TextCipher};
use dctrl_ledger::StateRead;
use dctrl_ledger::personal::{self, ActionTexts, TextUse, Viewer};
use dctrl_ledger::query::{self, ClearText, KeyChoice};
use dctrl_proto::action::{self, Description};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::text::{self, Encrypted, Privacy, TextField};
use dctrl_proto::v1::{
    ActionBody, DataKeeper, EncryptTextsReply, EncryptedRow, EncryptedText, Refusal, RefusalCode,
    TextKeyAdd, TextKeyKind, TextOwner,
};
use prost::Message;

use crate::Decryptor;

/// The rule that refuses at a node which is no data custodian of the club.
pub(crate) const NOT_HERE: &str = "text.custodian";
/// The rule that refuses while a data custodian is waiting for a key.
pub(crate) const NOT_YET: &str = "text.key";

/// Sends the caller to the club's data custodians.
pub(crate) fn not_here(custodians: &[DataKeeper]) -> Refusal {
    let place = |one: &DataKeeper| match one.pages_url.as_str() {
        "" => format!("the node {}", one.node),
        url => format!("the node {} ({url})", one.node),
    };
    let places: Vec<String> = custodians.iter().map(place).collect();
    let message = format!(
        "This involves personal data, which only the club's data custodians handle. Do it at {}. If you are there already, its operator has to unseal its vault.",
        places.join(" or ")
    );
    Refusal::rule(RefusalCode::Unavailable, NOT_HERE, message)
}

fn not_yet() -> Refusal {
    let message =
        "This node does not have the keys to the club's personal data yet. Try again in a moment.";
    Refusal::rule(RefusalCode::Unavailable, NOT_YET, message)
}

/// Encrypts at one state, and makes the keys that are missing.
pub(crate) struct Encryptor<'s> {
    state: &'s dyn StateRead,
    node: &'s str,
    keyring: Option<Arc<Keyring>>,
    ciphers: Vec<(TextOwner, Option<TextCipher>)>,
    /// The keys that have to be in the ledger before any result may be used.
    pub(crate) new_keys: Vec<TextKeyAdd>,
}

impl<'s> Encryptor<'s> {
    pub(crate) fn new(
        state: &'s dyn StateRead,
        node: &'s str,
        keyring: Option<Arc<Keyring>>,
    ) -> Self {
        Self {
            state,
            node,
            keyring,
            ciphers: Vec::new(),
            new_keys: Vec::new(),
        }
    }

    /// `None` if texts of this owner stay in clear, because no node could keep them from the others.
    fn cipher(&mut self, owner: &TextOwner) -> Result<Option<TextCipher>, Refusal> {
        let Some(choice) = query::key_choice(self.state, owner) else {
            return Ok(None);
        };
        if let Some((_, known)) = self.ciphers.iter().find(|(one, _)| *one == choice.owner) {
            return Ok(known.clone());
        }
        let cipher = self.choose(&choice)?;
        self.ciphers.push((choice.owner, cipher.clone()));
        Ok(cipher)
    }

    fn choose(&mut self, choice: &KeyChoice) -> Result<Option<TextCipher>, Refusal> {
        let is_named = choice
            .club
            .as_ref()
            .is_none_or(|(_, names)| names.iter().any(|name| name == self.node));
        let Some(keyring) = self.keyring.as_ref().filter(|_| is_named) else {
            let needs_custodian = choice.club.is_some() && !choice.custodians.is_empty();
            return if needs_custodian {
                Err(not_here(&choice.custodians))
            } else {
                Ok(None)
            };
        };
        if let Some(cipher) = choice.usable.iter().find_map(|key| keyring.cipher(key)) {
            return Ok(Some(cipher));
        }
        let has_announced = choice
            .custodians
            .iter()
            .any(|one| one.node == self.node && keyring.is_for(&one.key));
        if !has_announced
            || (choice.owner.kind() == TextKeyKind::Groups && !choice.usable.is_empty())
        {
            return Err(not_yet());
        }
        query::require_key_allowance(self.state, self.node, &choice.owner)?;
        let (cipher, add) = TextCipher::generate(&choice.owner, &choice.custodians);
        self.new_keys.push(add);
        Ok(Some(cipher))
    }

    /// Group names get no context and no field, so that the ledger can compare them.
    fn encrypt(
        &mut self,
        usage: &TextUse,
        text: &str,
        context: &[u8],
        field: Option<&TextField>,
    ) -> Result<Option<(Encrypted, Vec<u8>)>, Refusal> {
        let is_group = usage.owner.kind() == TextKeyKind::Groups;
        let context = if is_group { &[] } else { context };
        let is_bound = !is_group && Change::TextsStayInPlace.is_in(query::meta(self.state).rules);
        let tag = field.filter(|_| is_bound).map(TextField::tag);
        Ok(self
            .cipher(&usage.owner)?
            .map(|cipher| cipher.encrypt(text, &usage.readers, context, &tag.unwrap_or_default())))
    }

    /// The replacements for texts that are stored in clear. One that cannot be encrypted now is left out.
    pub(crate) fn stored(&mut self, texts: &[ClearText]) -> Vec<EncryptedRow> {
        let replace = |one: &ClearText| {
            let (encrypted, salt) = self.encrypt(&one.usage, &one.text, &one.row, None).ok()??;
            let text = EncryptedText {
                position: one.position,
                encrypted: encrypted.to_string(),
                salt,
            };
            Some(EncryptedRow {
                key: one.row.clone(),
                texts: vec![text],
            })
        };
        texts.iter().filter_map(replace).collect()
    }

    /// Encrypts an action of the holder of `key`, if the ledger would admit it. A probe only finds
    /// out whether this node could.
    pub(crate) fn action(
        &mut self,
        key: &[u8],
        encoded: &[u8],
        is_probe: bool,
        now_ms: u64,
    ) -> Result<EncryptTextsReply, Refusal> {
        let state = self.state;
        let unchanged = || EncryptTextsReply {
            body: encoded.to_vec(),
            salts: Vec::new(),
        };
        let mut body = ActionBody::decode(encoded).map_err(|_| {
            crate::refusal::wrong_field("action.body", "body", "This is not an action.")
        })?;
        let action = action::find(&body.name)?;
        if !action.has_personal_texts {
            return Ok(unchanged());
        }
        let decryptor = Decryptor::lazy(state, self.keyring.clone(), || Viewer::of_key(state, key));
        let mut draft = Draft {
            action,
            decryptor,
            context: [key, &body.request_id].concat(),
            salts: Vec::new(),
        };
        let clear = body.payload.clone();
        for privacy in [Privacy::Group, Privacy::Personal] {
            let Some(texts) = personal::of_action(state, key, action, &body.payload) else {
                break;
            };
            match draft.fields(self, &texts, privacy, &body.payload) {
                Ok(payload) => body.payload = payload,
                // The dry run refuses it without revealing the site.
                Err(_)
                    if texts.is_hidden_from(state, key)
                        && (is_probe
                            || personal::dry_run(state, now_ms, key, encoded).is_err()) =>
                {
                    break;
                }
                Err(refusal) => return Err(refusal),
            }
        }
        if is_probe {
            self.new_keys.clear();
            return Ok(unchanged());
        }
        let body = body.encode_to_vec();
        personal::check(state, action, &draft.as_typed(&clear))
            .and_then(|()| personal::dry_run(state, now_ms, key, &body))
            .map_err(|mut refusal| {
                Decryptor::new(state, self.keyring.clone(), Viewer::of_key(state, key))
                    .all(&mut refusal);
                refusal
            })?;
        Ok(EncryptTextsReply {
            body,
            salts: draft.salts,
        })
    }
}

/// One action while it is being encrypted.
struct Draft<'s> {
    action: &'static Description,
    /// For the signer.
    decryptor: Decryptor<'s>,
    /// Makes its ciphertexts differ from those of any other request.
    context: Vec<u8>,
    salts: Vec<Vec<u8>>,
}

impl Draft<'_> {
    /// The payload for checking the clear texts. A note that stands for a text is not checked.
    fn as_typed(&self, payload: &[u8]) -> Vec<u8> {
        let stand_in = &mut |field: &TextField, text: &mut String| {
            if field.is_private() && text::is_withheld(text) {
                "withheld".clone_into(text);
            }
        };
        self.action
            .texts(payload, stand_in)
            .unwrap_or_else(|| payload.to_vec())
    }

    /// Encrypts the fields of one kind.
    fn fields(
        &mut self,
        encryptor: &mut Encryptor<'_>,
        texts: &ActionTexts,
        privacy: Privacy,
        payload: &[u8],
    ) -> Result<Vec<u8>, Refusal> {
        let mut result = Ok(());
        let encrypted = self.action.texts(payload, &mut |field, text| {
            if field.privacy == privacy && result.is_ok() {
                result = self.text(encryptor, texts, field, text);
            }
        });
        result.map(|()| encrypted.unwrap_or_else(|| payload.to_vec()))
    }

    fn text(
        &mut self,
        encryptor: &mut Encryptor<'_>,
        texts: &ActionTexts,
        field: &TextField,
        text: &mut String,
    ) -> Result<(), Refusal> {
        if texts.are_ignored {
            text::ERASED.clone_into(text);
            return Ok(());
        }
        let usage = texts.usage(field, text);
        let is_unchanged = |(name, stored): &&(&str, String)| {
            let mut shown = stored.clone();
            self.decryptor.text(&mut shown);
            *name == field.name
                && (shown == *text || usage.as_ref().is_some_and(|(_, spelt)| shown == *spelt))
        };
        if let Some((_, stored)) = texts.current.iter().find(is_unchanged) {
            let content = Encrypted::parse(stored).and_then(|it| self.decryptor.content(&it).ok());
            self.salts.extend(content.map(|it| it.salt));
            text.clone_from(stored);
            return Ok(());
        }
        let Some((usage, spelt)) = usage else {
            return Ok(());
        };
        let Some((encrypted, salt)) =
            encryptor.encrypt(&usage, &spelt, &self.context, Some(field))?
        else {
            return Ok(());
        };
        if text::is_withheld(text) {
            let message = "This is the note for a text that could not be decrypted. Load the record at a data custodian, and try again.";
            return Err(crate::refusal::wrong_field(
                "text.withheld",
                field.name,
                message,
            ));
        }
        *text = encrypted.to_string();
        self.salts.push(salt);
        Ok(())
    }
}
