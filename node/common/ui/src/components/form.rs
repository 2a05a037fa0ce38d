//! Forms that name an action. They are sent to the node, which turns them into that action. The
//! browser signs it with its own key, or else the node does for a password session.

use crate::features::names::Names;
use maud::{Markup, PreEscaped, html};
use serde_json::{Value, json};

/// The field with the action's name.
pub const ACTION: &str = "_action";
/// The field with the page to show next.
pub const THEN: &str = "_then";
/// The field by which a form that is sent twice is known; see [`stamped`].
pub const STAMP: &str = "_stamp";
/// The field with the values that the page itself gives, as JSON.
pub const BODY: &str = "_body";
/// Names a field that is a checkbox.
const SWITCH: &str = "_switch";
/// Names a field that holds a number.
pub const NUMBER: &str = "_number";
/// Parts of a field's path.
const DEPTH_MAX: usize = 8;

/// A form that signs `action`. What it says is `body` with the fields of `inside`, each at the
/// path that is its name; if `body` has a list there, the field is added to it.
#[must_use]
pub fn signed(action: &str, body: &Value, inside: &Markup) -> Markup {
    signed_then(action, body, "", inside)
}

/// Like [`signed`], but goes to the page `then` afterwards.
#[must_use]
pub fn signed_then(action: &str, body: &Value, then: &str, inside: &Markup) -> Markup {
    html! {
        form method="post" {
            (hidden(ACTION, action)) (hidden(BODY, &body.to_string())) (hidden(STAMP, ""))
            @if !then.is_empty() { (hidden(THEN, then)) }
            (inside)
        }
    }
}

/// A page whose forms all carry `stamp`.
#[must_use]
pub fn stamped(page: &Markup, stamp: &str) -> Markup {
    PreEscaped(
        page.0
            .replace(&hidden(STAMP, "").0, &hidden(STAMP, stamp).0),
    )
}

/// What the fields of such a form say together; nothing if they are of none.
#[must_use]
pub fn payload(fields: &[(&str, &str)]) -> Option<Value> {
    let (_, body) = fields.iter().find(|(name, _)| *name == BODY)?;
    let mut body: Value = serde_json::from_str(body).ok()?;
    for (name, text) in fields.iter().map(|(name, text)| (*name, text.trim())) {
        if name.starts_with('_') || text.is_empty() {
            continue;
        }
        // What is no number stays text, and is refused as that.
        let number = text
            .parse::<u64>()
            .ok()
            .filter(|_| fields.contains(&(NUMBER, name)));
        let value = match number {
            Some(number) => number.into(),
            None if fields.contains(&(SWITCH, name)) => true.into(),
            None => json!(text.replace("\r\n", "\n")),
        };
        let mut target = &mut body;
        for part in name.splitn(DEPTH_MAX, '.') {
            target = target
                .as_object_mut()?
                .entry(part)
                .or_insert_with(|| json!({}));
        }
        match target {
            Value::Array(list) => list.push(value),
            target => *target = value,
        }
    }
    Some(body)
}

/// A button that signs, and nothing else.
#[must_use]
pub fn button(action: &str, body: &Value, word: &str) -> Markup {
    signed(
        action,
        body,
        &html! { button class="act second" { (word) } },
    )
}

/// A hidden field.
#[must_use]
pub fn hidden(name: &str, value: &str) -> Markup {
    html! { input type="hidden" name=(name) value=(value); }
}

/// A line of text that must not be empty.
#[must_use]
pub fn text(label: &str, name: &str) -> Markup {
    html! { label { (label) input name=(name) autocomplete="off" required; } }
}

/// An id, which no phone is to correct.
#[must_use]
pub fn id(label: &str, name: &str) -> Markup {
    html! {
        label {
            (label)
            input name=(name) autocomplete="off" autocapitalize="none" spellcheck="false" required;
        }
    }
}

/// A member's id. Typing a name finds it, if the page has [`members`].
#[must_use]
pub fn member(label: &str, name: &str, value: &str) -> Markup {
    html! {
        label {
            (label)
            input name=(name) value=(value) list="members" placeholder=(t!("form-type-name-then-pick"))
                autocomplete="off" autocapitalize="none" spellcheck="false" required;
        }
    }
}

/// The members that the page's [`member`] fields suggest. Without `names`, the browser asks for the
/// page again with `pick=all` when somebody turns to such a field.
#[must_use]
pub fn members(names: Option<&Names>) -> Markup {
    html! {
        datalist id="members" data-later[names.is_none()] {
            @if let Some(names) = names { @for id in names.0.keys() { option value=(id) label=(names.with_id(id)) {} } }
        }
    }
}

/// A checkbox.
#[must_use]
pub fn switch(label: &str, name: &str, is_on: bool) -> Markup {
    html! {
        label class="tick" { input type="checkbox" name=(name) checked[is_on]; (label) }
        (hidden(SWITCH, name))
    }
}

/// An amount or count.
#[must_use]
pub fn number(label: &str, name: &str) -> Markup {
    html! {
        label { (label) input name=(name) type="number" inputmode="numeric" min="1" required; }
        (hidden(NUMBER, name))
    }
}

/// 0 or more, with what is suggested.
#[must_use]
pub fn count(label: &str, name: &str, value: u64) -> Markup {
    html! {
        label { (label) input name=(name) type="number" inputmode="numeric" min="0" value=(value); }
        (hidden(NUMBER, name))
    }
}

/// A line of text that may be left out.
#[must_use]
pub fn note(label: &str, name: &str) -> Markup {
    line(label, name, "")
}

/// An optional line of text, filled in with `value`.
#[must_use]
pub fn line(label: &str, name: &str, value: &str) -> Markup {
    html! { label { (label) input name=(name) value=(value) autocomplete="off"; } }
}

/// Text of several lines, with what it is now.
#[must_use]
pub fn lines(label: &str, name: &str, value: &str, rows: u8) -> Markup {
    html! { label { (label) textarea name=(name) rows=(rows) { (value) } } }
}

/// A day that may be left out.
#[must_use]
pub fn day(label: &str, name: &str, value: &str) -> Markup {
    html! { label { (label) input type="date" name=(name) value=(value); } }
}

/// A number that may have decimals, for a form that only asks.
#[must_use]
pub fn amount(label: &str, name: &str, value: &str) -> Markup {
    // A browser's number field would turn `0,15` into 15.
    html! { label { (label) input name=(name) inputmode="decimal" autocomplete="off" value=(value); } }
}

/// Lets the script in [`page::LATER`](super::page::LATER) queue the form until there is a network.
/// `key` identifies the form on its page, and `words` describe it while it waits.
#[must_use]
pub fn later(key: &str, words: &str) -> Markup {
    html! { (hidden("_later", key)) (hidden("_words", words)) }
}

/// A choice among labelled values. The first one is preselected.
#[must_use]
pub fn choice(label: &str, name: &str, values: &[(&str, &str)]) -> Markup {
    html! {
        label {
            (label)
            select name=(name) { @for (value, words) in values { option value=(value) { (words) } } }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_signed_stays_text() {
        let body = json!({"reason": format!("\"><script>{}", hidden(STAMP, "").0)});
        let form = stamped(&button("vend.resolve", &body, "It came out"), "1.abc").into_string();
        assert!(
            form.contains("&quot;reason&quot;") && !form.contains("<script>"),
            "{form}"
        );
        assert_eq!(form.matches("1.abc").count(), 1);
    }

    #[test]
    fn each_field_comes_to_its_path_as_what_it_is() {
        let fields = [
            (BODY, r#"{"roles": [], "id": "a"}"#),
            ("roles", "staff"),
            ("to.id", " 42 "),
            ("to.sats", "42"),
            (NUMBER, "to.sats"),
            ("reason", ""),
        ];
        let said = json!({"roles": ["staff"], "id": "a", "to": {"id": "42", "sats": 42}});
        assert_eq!(payload(&fields), Some(said));
        assert_eq!(payload(&[fields[0], ("id.x", "1")]), None);
        assert_eq!(payload(&fields[1..]), None);
    }
}
