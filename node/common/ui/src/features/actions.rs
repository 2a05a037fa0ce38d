//! Says what an action is called, and what it has done.

use dctrl_proto::{action::Description, consent::Pending, v1::Sats};
use serde_json::Value;

use crate::{
    format::{date, money},
    text,
};

fn id(action: &Description) -> String {
    format!("action-{}", action.name.replace(['.', '_'], "-"))
}

/// An action's title, such as `Refill a slot`.
#[must_use]
pub fn title(action: &Description) -> String {
    text::find(&id(action), &[]).unwrap_or_else(|| action.summary.to_owned())
}

/// The single values in a payload. `{"site": {"id": "lab"}}` has one, called `site_id`.
#[must_use]
pub fn values(payload: &Value) -> Vec<(String, String)> {
    let mut all = Vec::new();
    for (name, value) in payload.as_object().into_iter().flatten() {
        match value {
            Value::Object(_) => {
                let inner = values(value).into_iter();
                all.extend(inner.map(|(inner, value)| (format!("{name}_{inner}"), value)));
            }
            Value::String(text) => all.push((name.clone(), text.clone())),
            Value::Number(_) | Value::Bool(_) => all.push((name.clone(), value.to_string())),
            Value::Array(_) | Value::Null => {}
        }
    }
    all
}

/// What an action has done, in a sentence. `subject` is from its receipt. `name_of` gets the name
/// and value of each field, and can replace an id by a name.
#[must_use]
pub fn done(
    action: &Description,
    payload: &Value,
    subject: &str,
    name_of: impl Fn(&str, &str) -> Option<String>,
) -> String {
    match Pending::of(subject) {
        Some(Pending::Offer(_)) => return t!("action-pending-offer"),
        Some(Pending::Decision(_)) => return t!("action-pending-decision"),
        None => {}
    }
    let values = values(payload);
    let shown = values.iter().map(|(name, value)| {
        let sats = value.parse().ok().filter(|_| name.ends_with("sats"));
        let day = Some(date::day(value)).filter(|day| !day.is_empty());
        let shown = sats.map(|sats| money::sats(Sats(sats))).or(day);
        let shown = shown.or_else(|| name_of(name, value));
        (name.as_str(), shown.unwrap_or_else(|| value.clone()))
    });
    let sentence = text::find(&format!("{}.done", id(action)), &Vec::from_iter(shown));
    sentence.unwrap_or_else(|| t!("action-done"))
}

#[cfg(test)]
mod tests {
    use dctrl_proto::action::ACTIONS;

    use super::*;

    #[test]
    fn every_action_that_people_sign_has_a_title_and_says_what_it_has_done() {
        for action in ACTIONS.iter().filter(|one| one.is_signed_by_people()) {
            let example = action.payload_from_json(action.example).unwrap();
            let sentence = done(action, &action.payload_to_json(&example), "", |_, _| None);
            assert_ne!(title(action), action.summary, "{}", action.name);
            assert_ne!(sentence, "Done.", "{}", action.name);
        }
    }
}
