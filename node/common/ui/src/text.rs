//! Looks up text in the translation files, `locales/LANGUAGE/FEATURE.ftl`, written in Fluent.
//!
//! Text comes in the [`Language`] that the caller has chosen further up, and otherwise in English.

use dctrl_proto::field::Field;
use fluent_bundle::{FluentArgs, FluentValue};

/// The text of a message, such as `t!("members-selected", count = 2)`. A variable that is called
/// `count` chooses the plural form.
#[macro_export]
macro_rules! t {
    ($id:literal $(, $name:ident = $value:expr)* $(,)?) => {
        $crate::text::message($id, &[$((stringify!($name), $value.to_string())),*])
    };
}

mod language;
mod recorded;
mod surroundings;

pub use language::Language;
pub use recorded::{personal, recorded, recorded_with, refusal};
pub use surroundings::Surroundings;

/// Use [`t!`] instead. A message that is missing shows as its id.
#[must_use]
pub fn message(id: &str, variables: &[(&str, String)]) -> String {
    find(id, variables).unwrap_or_else(|| id.to_owned())
}

/// The message `id`, or its attribute if `id` is written as `message.attribute`. It is `None` if
/// there is no such message, or if it needs a variable that is not given.
#[must_use]
pub fn find(id: &str, variables: &[(&str, String)]) -> Option<String> {
    let plainer = Surroundings::is_one_server().then(|| format!("one-server-{id}"));
    plainer
        .and_then(|id| find_in(Language::current(), &id, variables))
        .or_else(|| find_in(Language::current(), id, variables))
        .or_else(|| find_in(Language::ENGLISH, id, variables))
}

fn find_in(language: Language, id: &str, variables: &[(&str, String)]) -> Option<String> {
    let bundle = language.bundle();
    let pattern = match id.split_once('.') {
        Some((id, attribute)) => bundle.get_message(id)?.get_attribute(attribute)?.value(),
        None => bundle.get_message(id)?.value()?,
    };
    let (mut arguments, mut errors) = (FluentArgs::new(), Vec::new());
    for (name, value) in variables {
        match *name {
            "count" => arguments.set(*name, FluentValue::try_number(value)),
            _ => arguments.set(*name, value.as_str()),
        }
    }
    let text = bundle.format_pattern(pattern, Some(&arguments), &mut errors);
    let mut text = errors.is_empty().then(|| text.into_owned())?;
    // A name such as "Werkraum e.V." ends its sentence itself.
    for (_, value) in variables
        .iter()
        .filter(|(_, it)| it.len() > 1 && it.ends_with('.'))
    {
        text = text.replace(&format!("{value}."), value);
    }
    Some(text)
}

/// The name of one value of a set, such as `("status", "pending_payment")`. Without a message for
/// it, the value itself is shown as words.
#[must_use]
pub fn name_of(set: &str, value: &str) -> String {
    let id = format!("{set}-{}", value.to_lowercase().replace('_', "-"));
    find(&id, &[]).unwrap_or_else(|| crate::features::names::from_id(value))
}

/// Text whose English is written elsewhere, as in a `.proto` file. Other languages have it under `id`.
#[must_use]
pub fn translated(id: &str, english: &str) -> String {
    find(id, &[]).unwrap_or_else(|| match Language::current() {
        Language::PSEUDO => language::accented(english).into_owned(),
        _ => surroundings::reworded(english).into_owned(),
    })
}

/// A field's label.
#[must_use]
pub fn label(field: &Field) -> String {
    translated(&format!("field-{}", field.id), field.label)
}

/// A field's help text; may be empty.
#[must_use]
pub fn help(field: &Field) -> String {
    translated(&format!("field-{}.help", field.id), field.help)
}

#[cfg(test)]
mod tests;
