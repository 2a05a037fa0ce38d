//! Looks up text in the translation file, `locales/en.ftl`, which is written in Fluent.

use std::sync::LazyLock;

use dctrl_proto::field::Field;
use fluent_bundle::{FluentArgs, FluentResource, FluentValue, concurrent::FluentBundle};

const ENGLISH: &str = include_str!("../locales/en.ftl");

static BUNDLE: LazyLock<FluentBundle<FluentResource>> = LazyLock::new(|| {
    let resource = FluentResource::try_new(ENGLISH.to_owned()).expect("en.ftl is valid Fluent");
    let mut bundle = FluentBundle::new_concurrent(vec!["en".parse().expect("a language")]);
    // The marks that isolate variables would end up in terminals and emails.
    bundle.set_use_isolating(false);
    bundle
        .add_resource(resource)
        .expect("en.ftl has each id once");
    bundle
});

/// The text of a message, such as `t!("members-selected", count = 2)`. A variable that is called
/// `count` chooses the plural form.
#[macro_export]
macro_rules! t {
    ($id:literal $(, $name:ident = $value:expr)* $(,)?) => {
        $crate::text::message($id, &[$((stringify!($name), $value.to_string())),*])
    };
}

/// Use [`t!`] instead. A message that is missing shows as its id.
#[must_use]
pub fn message(id: &str, variables: &[(&str, String)]) -> String {
    find(id, variables).unwrap_or_else(|| id.to_owned())
}

/// The message `id`, or its attribute if `id` is written as `message.attribute`. It is `None` if
/// there is no such message, or if it needs a variable that is not given.
#[must_use]
pub fn find(id: &str, variables: &[(&str, String)]) -> Option<String> {
    let pattern = match id.split_once('.') {
        Some((id, attribute)) => BUNDLE.get_message(id)?.get_attribute(attribute)?.value(),
        None => BUNDLE.get_message(id)?.value()?,
    };
    let (mut arguments, mut errors) = (FluentArgs::new(), Vec::new());
    for (name, value) in variables {
        match *name {
            "count" => arguments.set(*name, FluentValue::try_number(value)),
            _ => arguments.set(*name, value.as_str()),
        }
    }
    let text = BUNDLE.format_pattern(pattern, Some(&arguments), &mut errors);
    errors.is_empty().then(|| text.into_owned())
}

/// The name of one value of a set, such as `("status", "pending_payment")`. Without a message for
/// it, the value itself is shown as words.
#[must_use]
pub fn name_of(set: &str, value: &str) -> String {
    let id = format!("{set}-{}", value.to_lowercase().replace('_', "-"));
    find(&id, &[]).unwrap_or_else(|| crate::features::names::from_id(value))
}

/// A field's label.
#[must_use]
pub fn label(field: &Field) -> String {
    find(&format!("field-{}", field.id), &[]).unwrap_or_else(|| field.label.to_owned())
}

/// A field's help text; may be empty.
#[must_use]
pub fn help(field: &Field) -> String {
    find(&format!("field-{}.help", field.id), &[]).unwrap_or_else(|| field.help.to_owned())
}

#[cfg(test)]
mod tests;
