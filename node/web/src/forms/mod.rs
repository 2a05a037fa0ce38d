//! Builds forms from the descriptions of fields in the `.proto` files, and reads them back.

pub(crate) mod all_actions;
mod inputs;

use dctrl_proto::{
    action::{Description, Payload},
    calendar::Day,
    field,
    v1::Refusal,
};
use dctrl_ui::{
    components::form,
    features::actions,
    parse::{FieldReader, insert},
    text,
};
use maud::{Markup, html};
use ring::digest::{SHA256, digest};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use crate::{
    common::{error::invalid, posted_form::PostedForm},
    signing,
};
pub(crate) use inputs::{Choices, Members, inputs, select, ticks};

/// Lists the paths of the described fields that a form shows.
const SHOWN: &str = "_fields";
/// The currency and decimals of the amounts in a form, such as `EUR:2`.
const CURRENCY: &str = "_currency";

/// A form that signs something.
pub(crate) struct Form {
    action: &'static Description,
    target: String,
    /// Values that the page gives, and the present values of the fields that it shows.
    body: Value,
    /// Explains what will happen.
    note: String,
    inputs: Markup,
    /// The class of the button.
    style: &'static str,
    has_file: bool,
    is_quiet: bool,
}

impl Form {
    /// A form for one action, which leads to the page `then`.
    pub(crate) fn new<P: Payload>(then: &str, body: Value) -> Self {
        Self::of(P::ACTION, then, body)
    }

    pub(crate) fn of(action: &'static Description, then: &str, body: Value) -> Self {
        Self {
            action,
            target: signing::PATH.to_owned(),
            body,
            note: String::new(),
            inputs: form::hidden(form::THEN, then),
            style: "second",
            has_file: false,
            is_quiet: false,
        }
    }

    /// Sends it to a handler that works out the actions.
    pub(crate) fn to(self, target: String) -> Self {
        Self { target, ..self }
    }

    /// Adds the action's described fields whose paths begin with one of these.
    pub(crate) fn fields(self, paths: &[&str], choices: &Choices) -> Self {
        let fields = inputs(self.action.payload, paths, &self.body, choices);
        self.with(&fields)
    }

    /// Adds fields that are written by hand.
    pub(crate) fn with(mut self, inputs: &Markup) -> Self {
        self.inputs.0.push_str(&inputs.0);
        self
    }

    pub(crate) fn hidden(self, name: &str, value: impl ToString) -> Self {
        self.with(&form::hidden(name, &value.to_string()))
    }

    /// Adds a field for a file. `accept` lists the kinds that the browser offers.
    pub(crate) fn file(self, label: &str, accept: &str) -> Self {
        let input = html! { label { (label) input type="file" name="file" accept=(accept); } };
        Self {
            has_file: true,
            ..self
        }
        .with(&input)
    }

    pub(crate) fn note(self, note: String) -> Self {
        Self { note, ..self }
    }

    /// Makes it the main button of its page.
    pub(crate) fn main(self) -> Self {
        Self { style: "", ..self }
    }

    /// Makes its button look like a link, for a row of a table or a minor step.
    pub(crate) fn quiet(self) -> Self {
        Self {
            is_quiet: true,
            ..self
        }
    }

    /// Marks it as a grave step, whose consequences are these.
    pub(crate) fn grave(self, consequences: String) -> Self {
        Self {
            style: "danger",
            ..self.note(consequences)
        }
    }

    /// The form, in the flow of the page.
    pub(crate) fn inline(&self, button: &str) -> Markup {
        self.render(&html! { button class={"act " (self.style)} { (button) } })
    }

    /// A button with the action's title, which opens the form.
    pub(crate) fn titled(&self) -> Markup {
        let title = actions::title(self.action);
        self.dialog(&title, &title, &title)
    }

    /// A button that says `opener`, and opens the form under a title.
    pub(crate) fn dialog(&self, opener: &str, title: &str, button: &str) -> Markup {
        let style = if self.style == "danger" { "danger" } else { "" };
        let identity = [opener, title, &self.body.to_string(), &self.inputs.0].concat();
        dialog(
            opener,
            if self.is_quiet { "third" } else { self.style },
            title,
            &identity,
            |cancel| self.render(&html! { (cancel) button class={"act " (style)} { (button) } }),
        )
    }

    fn render(&self, buttons: &Markup) -> Markup {
        html! {
            form method="post" action=(self.target) enctype=[self.has_file.then_some("multipart/form-data")] {
                (form::hidden(form::ACTION, self.action.name))
                (form::hidden(form::BODY, &self.body.to_string()))
                (form::hidden(form::STAMP, ""))
                @if !self.note.is_empty() { p { (self.note) } }
                (self.inputs)
                div class="acts" { (buttons) }
            }
        }
    }
}

/// A button that opens a dialog, without any script. `identity` tells it from the page's other
/// dialogs, and `inside` gets the button that closes it.
pub(crate) fn dialog(
    opener: &str,
    style: &str,
    title: &str,
    identity: &str,
    inside: impl FnOnce(Markup) -> Markup,
) -> Markup {
    let id = format!(
        "dialog-{}",
        hex::encode(&digest(&SHA256, identity.as_bytes()).as_ref()[..6])
    );
    let cancel = html! {
        button class="act second" type="button" popovertarget=(id) popovertargetaction="hide" { (t!("common-cancel")) }
    };
    html! {
        button class={"act " (style)} type="button" popovertarget=(id) { (opener) }
        div class="dialog" id=(id) popover role="dialog" aria-label=(title) { h2 { (title) } (inside(cancel)) }
    }
}

/// What a posted form says about a message, as JSON: the values that the page gave, with the typed
/// ones over them.
pub(crate) fn json(message: &str, posted: &PostedForm) -> Result<Value, Refusal> {
    let shown: Vec<&str> = posted
        .all(SHOWN)
        .into_iter()
        .flat_map(str::split_whitespace)
        .collect();
    let by_hand = posted.fields().filter(|(name, _)| !shown.contains(name));
    let body = form::payload(&by_hand.collect::<Vec<_>>());
    described(message, posted, body.unwrap_or_else(|| json!({})))
}

/// A message with the typed values of its described fields, and the rest as in `before`.
pub(crate) fn read<M: DeserializeOwned + serde::Serialize>(
    message: &str,
    posted: &PostedForm,
    before: &M,
) -> Result<M, Refusal> {
    serde_json::from_value(described(message, posted, json!(before))?)
        .map_err(|error| invalid(error.to_string()))
}

/// Has a form's amounts read in a currency that was typed into the form itself.
pub(crate) fn set_currency(posted: &mut PostedForm, currency: &str) {
    posted.replace(
        CURRENCY,
        format!("{currency}:{}", dctrl_proto::currency::decimals(currency)),
    );
}

fn described(message: &str, posted: &PostedForm, mut body: Value) -> Result<Value, Refusal> {
    let shown: Vec<&str> = posted
        .all(SHOWN)
        .into_iter()
        .flat_map(str::split_whitespace)
        .collect();
    let (currency, decimals) = posted.text(CURRENCY).split_once(':').unwrap_or_default();
    let decimals = decimals
        .parse()
        .unwrap_or(0)
        .min(dctrl_proto::currency::DECIMALS_MAX);
    let reader = FieldReader {
        currency,
        decimals,
        day,
    };
    for field in field::of(message)
        .iter()
        .filter(|field| shown.contains(&field.path))
    {
        let label = text::label(field);
        let value = reader.read(field, &posted.all(field.path));
        let value = value.map_err(|why| invalid(format!("{label}: {why}")))?;
        if value.is_none() && field.is_required {
            return Err(invalid(t!("forms-fill-in", label = label)));
        }
        insert(&mut body, field.path, value);
    }
    Ok(body)
}

fn day(text: &str) -> Result<String, String> {
    let day = Day::parse(text).map(|day| day.to_string());
    day.ok_or_else(|| t!("forms-write-day-like-2027"))
}

/// A short digest of a record. A form carries it, so that its handler can tell whether somebody
/// else has changed the record since the page was shown.
pub(crate) fn version(record: &impl serde::Serialize) -> String {
    hex::encode(&digest(&SHA256, json!(record).to_string().as_bytes()).as_ref()[..8])
}
