//! Reads a PSBT in any format that signers and their owners use: bytes, base64 as BIP-174 says,
//! hexadecimal, the JSON of a program's answer, or the parts of QR codes; as text in any encoding,
//! in quotes, with line ends.

use bitcoin::{
    Transaction,
    base64::{
        Engine, alphabet,
        engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig},
    },
    consensus,
};
use dctrl_host::settings::spelling;
use serde_json::Value;

pub mod parts;

/// Why no PSBT can be read or written.
#[derive(Debug, thiserror::Error)]
#[error("{message}")]
pub struct PsbtError {
    /// The error code, such as `psbt.malformed`.
    pub rule: &'static str,
    /// A readable description.
    pub message: String,
}

/// How the binary form begins.
pub const MAGIC: &[u8] = b"psbt\xff";

/// And how its base64 does.
const MAGIC_BASE_64: &str = "cHNidP";

/// Copying loses the signs at the end that fill up the last four.
const BASE_64: GeneralPurpose = GeneralPurpose::new(
    &alphabet::STANDARD,
    GeneralPurposeConfig::new().with_decode_padding_mode(DecodePaddingMode::Indifferent),
);

/// The bytes of a PSBT in any of its spellings.
///
/// # Errors
/// If the input is not a PSBT. The error says what it is instead.
pub fn decoded(bytes: Vec<u8>) -> Result<Vec<u8>, PsbtError> {
    let none = || malformed(t!("psbt-it-is-neither-bytes"));
    if let Some(found) = Found::of(bytes.clone()) {
        return found.psbt();
    }
    let text = spelling::text(&bytes).map_err(|_| none())?;
    if text.trim().is_empty() {
        return Err(malformed(t!("psbt-it-is-empty")));
    }
    if parts::are_parts(&text) {
        return parts::join(&text);
    }
    let found = match serde_json::from_str(&text) {
        Ok(answer) => in_json(&answer)?,
        Err(_) => in_text(&text),
    };
    found.ok_or_else(none)?.psbt()
}

/// What is no PSBT.
fn malformed(message: impl ToString) -> PsbtError {
    PsbtError {
        rule: "psbt.malformed",
        message: t!("psbt-this-is-no-psbt", why = message),
    }
}

/// What bytes hold.
enum Found {
    Psbt(Vec<u8>),
    Transaction(Transaction),
}

impl Found {
    fn of(mut bytes: Vec<u8>) -> Option<Self> {
        if bytes.starts_with(MAGIC) {
            // Its last byte is a zero: what an editor has put behind is no part of it.
            bytes.truncate(bytes.trim_ascii_end().len());
            return Some(Self::Psbt(bytes));
        }
        let transaction = consensus::deserialize(bytes.trim_ascii_end());
        transaction.ok().map(Self::Transaction)
    }

    fn psbt(self) -> Result<Vec<u8>, PsbtError> {
        match self {
            Self::Psbt(bytes) => Ok(bytes),
            Self::Transaction(transaction) => Err(PsbtError {
                rule: "psbt.final",
                message: t!(
                    "psbt-this-is-finished-transaction",
                    txid = transaction.compute_txid()
                ),
            }),
        }
    }
}

/// In a text that holds nothing else but quotes, blanks and what frames it.
fn in_text(text: &str) -> Option<Found> {
    let aside = |one: &char| {
        one.is_whitespace()
            || matches!(one, '"' | '\'' | '`' | '\u{2018}'..='\u{201f}' | '\u{200b}')
    };
    let text: String = text.chars().filter(|one| !aside(one)).collect();
    let begins = text.find(MAGIC_BASE_64).unwrap_or(0);
    let framed = |one: char| !(one.is_ascii_alphanumeric() || matches!(one, '+' | '/' | '='));
    let inner = text[begins..].split(framed).next().unwrap_or_default();
    let bytes = hex::decode(inner).or_else(|_| BASE_64.decode(inner));
    bytes.ok().and_then(Found::of)
}

/// In a program's answer, wherever it stands there: a PSBT before a transaction,
/// since some give both.
///
/// # Errors
/// The program says why it has not signed.
fn in_json(answer: &Value) -> Result<Option<Found>, PsbtError> {
    let mut texts = Vec::new();
    gather(answer, &mut texts);
    let mut transaction = None;
    for text in texts {
        match in_text(text) {
            Some(Found::Psbt(bytes)) => return Ok(Some(Found::Psbt(bytes))),
            Some(found) => transaction = transaction.or(Some(found)),
            None => {}
        }
    }
    let error = answer.get("error").filter(|error| !error.is_null());
    match (transaction, error) {
        (None, Some(error)) => {
            let said = error.get("message").unwrap_or(error);
            let said = said
                .as_str()
                .map_or_else(|| said.to_string(), str::to_owned);
            let said = dctrl_ui::terminal::safe::printable(&said);
            Err(malformed(t!("psbt-it-is-error-of", said = said)))
        }
        (found, _) => Ok(found),
    }
}

/// All texts in a value.
fn gather<'v>(value: &'v Value, texts: &mut Vec<&'v str>) {
    match value {
        Value::String(text) => texts.push(text),
        Value::Array(values) => values.iter().for_each(|one| gather(one, texts)),
        Value::Object(fields) => fields.values().for_each(|one| gather(one, texts)),
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}
