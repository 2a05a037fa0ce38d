//! Refusals as errors, and the words for those of the ledger.
//!
//! The ledger refuses with a [`Reason`]. It stores only that, so the words in the [`catalogue`] can
//! change without changing a digest. Other refusals are never stored, and bring their own message.

pub mod catalogue;
mod notation;
mod reason;
#[cfg(test)]
mod tests;

use std::fmt;

pub use reason::{Argument, Reason, Reasons};

use crate::protocol_version::Change;
use crate::text::{TextField, Texts};
use crate::v1::{BusBody, Receipt, Refusal, RefusalArgument, RefusalCode};

/// The argument with a library's error. It is not stored, because an update may reword it.
const DETAIL: &str = "detail";

/// The arguments with sentences that follow the message.
const ALSO: &str = "also";

/// What a text field of a record begins with if it holds a reason.
const RECORDED: &str = "refusal:";

/// The messages and fields that can hold the result of [`Refusal::recorded`].
const RECORDED_IN: [(&str, &str); 4] = [
    ("Contract", "trouble"),
    ("DecisionChanged", "detail"),
    ("Membership", "paused"),
    ("ProposalChanged", "detail"),
];

impl Refusal {
    /// A refusal with the error code `rule` that concerns no particular field.
    #[must_use]
    pub fn rule(code: RefusalCode, rule: &str, message: impl Into<String>) -> Self {
        Self {
            code: code.into(),
            rule: rule.to_owned(),
            message: message.into(),
            ..Self::default()
        }
    }

    /// A refusal with the error code `rule` that concerns `field`.
    #[must_use]
    pub fn field(
        code: RefusalCode,
        rule: &str,
        field: impl Into<String>,
        message: impl Into<String>,
    ) -> Self {
        Self {
            field: field.into(),
            ..Self::rule(code, rule, message)
        }
    }

    /// A refusal from the catalogue. Its error code is the reason's key, up to a slash.
    #[must_use]
    pub fn new(code: RefusalCode, reason: Reason) -> Self {
        let rule = reason.key.split('/').next().unwrap_or_default();
        let mut refusal = Self::rule(code, rule, "");
        (refusal.reason, refusal.arguments) = (reason.key, reason.arguments);
        refusal.look_up_words();
        refusal
    }

    /// The same refusal, about `field`.
    #[must_use]
    pub fn at(self, field: impl Into<String>) -> Self {
        let field = field.into();
        Self { field, ..self }
    }

    /// The same refusal with another error code, for a text that several codes share.
    #[must_use]
    pub fn with_rule(self, rule: &str) -> Self {
        let rule = rule.to_owned();
        Self { rule, ..self }
    }

    /// The same refusal, followed by more sentences.
    #[must_use]
    pub fn also(mut self, sentences: Vec<Reason>) -> Self {
        Reasons(sentences).add(ALSO, &mut self.arguments);
        self.look_up_words();
        self
    }

    /// Sets the message to this program's words for the reason. If it does not know the reason,
    /// the message stays, and an empty one becomes the key with its arguments.
    pub fn look_up_words(&mut self) {
        if self.reason.is_empty() {
            return;
        }
        match catalogue::words(catalogue::current, &self.reason, &self.arguments) {
            Some(words) => self.message = words,
            None if self.message.is_empty() => {
                self.message = notation::write(&self.reason, &self.arguments);
            }
            None => {}
        }
    }

    /// The refusal as a receipt of this protocol version stores it.
    #[must_use]
    pub fn stored(mut self, protocol_version: u32) -> Self {
        if Change::CodedRefusals.is_in(protocol_version) {
            self.message.clear();
            drop_details(&mut self.arguments);
            return self;
        }
        let released = catalogue::words(catalogue::of_version_3, &self.reason, &self.arguments);
        let message = released.unwrap_or(self.message);
        (self.reason, self.arguments) = Default::default();
        Self { message, ..self }
    }

    /// The refusal as a text field of a record or an event stores it. List that field in
    /// `RECORDED_IN`, so that readers get words.
    #[must_use]
    pub fn recorded(self, protocol_version: u32) -> String {
        let stored = self.stored(protocol_version);
        if stored.reason.is_empty() {
            return stored.message;
        }
        RECORDED.to_owned() + &notation::write(&stored.reason, &stored.arguments)
    }
}

fn drop_details(arguments: &mut Vec<RefusalArgument>) {
    arguments.retain(|one| one.name != DETAIL);
    for one in arguments {
        drop_details(&mut one.arguments);
    }
}

/// The words for the result of [`Refusal::recorded`]. Any other text stays as it is.
#[must_use]
pub fn recorded_words(text: &str) -> String {
    let reason = text.strip_prefix(RECORDED).and_then(notation::read);
    reason
        .and_then(|it| catalogue::words(catalogue::current, &it.reason, &it.arguments))
        .unwrap_or_else(|| text.to_owned())
}

/// Replaces a text with its words, if its field is one in which the ledger records refusals.
pub fn look_up_recorded(field: &TextField, text: &mut String) {
    if text.starts_with(RECORDED) && RECORDED_IN.contains(&(field.message, field.name)) {
        *text = recorded_words(text);
    }
}

impl BusBody {
    /// The event with words for the refusals that it records. It is no longer the certified one.
    #[must_use]
    pub fn with_words(mut self) -> Self {
        self.texts(&mut look_up_recorded);
        self
    }
}

impl Receipt {
    /// The stored receipt as it is shown: with a message for its refusal.
    #[must_use]
    pub fn with_words(mut self) -> Self {
        self.refusal.iter_mut().for_each(Refusal::look_up_words);
        self
    }

    /// The inverse of [`Self::with_words`]: the receipt as it is stored and proven.
    #[must_use]
    pub fn without_words(mut self) -> Self {
        if let Some(refusal) = self.refusal.as_mut().filter(|it| !it.reason.is_empty()) {
            refusal.message.clear();
        }
        self
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let code = self.code().as_str_name();
        if self.field.is_empty() {
            write!(f, "{code} ({}): {}", self.rule, self.message)
        } else {
            write!(
                f,
                "{code} ({} at {}): {}",
                self.rule, self.field, self.message
            )
        }
    }
}

impl std::error::Error for Refusal {}
