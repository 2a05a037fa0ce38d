//! Renders the input for each kind of described field.

use dctrl_proto::field::{self, Field, Kind};
use dctrl_ui::{components::form, format::number::decimal, parse, text};
use maud::{Markup, html};
use serde_json::Value;

use super::{CURRENCY, SHOWN};

/// Pairs of an id and what people call it.
type Options = Vec<(String, String)>;

/// The people that a picker offers.
#[derive(Clone, Default)]
pub(crate) struct Members {
    pub(crate) options: Options,
    /// The address of the same page with all options, if some are left out here.
    pub(crate) rest: String,
    /// Who is not on offer. It tells pickers of the same name apart.
    pub(crate) except: String,
}

impl From<Options> for Members {
    fn from(options: Options) -> Self {
        Self {
            options,
            ..Self::default()
        }
    }
}

impl Members {
    pub(crate) fn without(&self, id: &str) -> Self {
        let options = self.options.iter().filter(|(other, _)| other != id);
        Self {
            options: options.cloned().collect(),
            rest: self.rest.clone(),
            except: id.to_owned(),
        }
    }

    /// Like [`select`]. The page's script adds the options that are left out.
    pub(crate) fn select(
        &self,
        name: &str,
        chosen: &str,
        may_be_empty: bool,
        is_required: bool,
    ) -> Markup {
        let some = |text| Some(text).filter(|text: &&String| !text.is_empty());
        html! {
            select name=(name) required[is_required] data-rest=[some(&self.rest)] data-except=[some(&self.except)] {
                (option_list(&self.options, chosen, may_be_empty, is_required))
            }
            @if !self.rest.is_empty() { noscript { a href=(self.rest) { (t!("inputs-show-all-members")) } } }
        }
    }
}

/// What the pickers of a form offer. Where a list is empty, the id is typed instead.
#[derive(Clone, Default)]
pub(crate) struct Choices {
    pub(crate) members: Members,
    pub(crate) sites: Options,
    pub(crate) machines: Options,
    pub(crate) products: Options,
    pub(crate) nodes: Options,
    pub(crate) plans: Options,
    /// Values of fixed lists that are not on offer.
    pub(crate) left_out: &'static [&'static str],
    /// Of amounts; empty for sats.
    pub(crate) currency: String,
    pub(crate) decimals: u32,
}

/// The inputs for the fields of a message whose paths begin with one of `paths`, in that order.
/// They show the values in `present`, or else their defaults.
pub(crate) fn inputs(message: &str, paths: &[&str], present: &Value, choices: &Choices) -> Markup {
    let below = |path: &&str| {
        Vec::from_iter(
            field::of(message)
                .iter()
                .filter(|field| field.path.starts_with(path)),
        )
    };
    let fields: Vec<&Field> = paths.iter().flat_map(below).collect();
    html! {
        (form::hidden(SHOWN, &fields.iter().map(|field| field.path).collect::<Vec<_>>().join(" ")))
        @if fields.iter().any(|field| field.kind == Kind::Amount) {
            (form::hidden(CURRENCY, &format!("{}:{}", choices.currency, choices.decimals)))
        }
        @for field in fields { (input(field, &values(field, present, choices), choices)) }
    }
}

/// A field's values, as a person would type them.
fn values(field: &Field, present: &Value, choices: &Choices) -> Vec<String> {
    let typed = |value: &Value| match (value, value.as_u64()) {
        (_, Some(units)) if field.kind == Kind::Amount => decimal(units, choices.decimals),
        (Value::String(text), _) => text.clone(),
        _ => value.to_string(),
    };
    match field
        .path
        .split('.')
        .fold(present, |value, name| &value[name])
    {
        Value::Null => vec![field.default.to_owned()],
        Value::Array(all) if field.kind != Kind::Json => all.iter().map(typed).collect(),
        value => vec![typed(value)],
    }
}

fn options(field: &Field, choices: &Choices) -> Options {
    match field.kind {
        // Several of a long list are typed.
        Kind::Member if field.is_list && !choices.members.rest.is_empty() => Vec::new(),
        Kind::Member => choices.members.options.clone(),
        Kind::Site => choices.sites.clone(),
        Kind::Machine => choices.machines.clone(),
        Kind::Product => choices.products.clone(),
        Kind::Node => choices.nodes.clone(),
        Kind::Plan => choices.plans.clone(),
        Kind::Zone => parse::zones()
            .map(|name| (name.to_owned(), name.replace('_', " ")))
            .collect(),
        _ => Vec::from_iter(
            field
                .choices
                .iter()
                .filter(|it| !choices.left_out.contains(it))
                .map(|it| ((*it).to_owned(), text::name_of("choice", it))),
        ),
    }
}

fn input(field: &Field, values: &[String], choices: &Choices) -> Markup {
    let (name, value, mut options) = (field.path, values.join(", "), options(field, choices));
    let unit = match field.kind {
        Kind::Amount if !choices.currency.is_empty() => choices.currency.clone(),
        Kind::Amount | Kind::Sats => t!("inputs-sats"),
        _ => String::new(),
    };
    let label = html! {
        (text::label(field)) @if !unit.is_empty() { " (" (unit) ")" }
        @if !field.help.is_empty() { " " small { (text::help(field)) } }
    };
    // A present value that is not on offer must not get lost by saving the form.
    let unknown = values
        .iter()
        .filter(|value| !value.is_empty() && options.iter().all(|(id, _)| id != *value));
    let unknown: Options = unknown
        .map(|value| (value.clone(), value.clone()))
        .collect();
    let (kind, mode) = match field.kind {
        Kind::Day => ("date", None),
        Kind::Time => ("time", None),
        Kind::Email => ("email", None),
        Kind::Phone => ("tel", None),
        Kind::Amount => ("text", Some("decimal")),
        Kind::Sats | Kind::Number if !field.is_list => ("text", Some("numeric")),
        _ => ("text", None),
    };
    let is_long = field.kind == Kind::Member && !field.is_list && !choices.members.rest.is_empty();
    if is_long || !options.is_empty() {
        options.extend(unknown);
    }
    html! {
        @if field.kind == Kind::Switch {
            label class="tick" { input type="checkbox" name=(name) value="true" checked[value == "true"]; span { (label) } }
        } @else if field.is_list && !options.is_empty() {
            fieldset {
                legend { (label) }
                @for (id, words) in &options {
                    label class="tick" { input type="checkbox" name=(name) value=(id) checked[values.contains(id)]; (words) }
                }
            }
        } @else if is_long || !options.is_empty() {
            @let may_be_empty = if field.is_required { value.is_empty() && (is_long || options.len() > 1) } else { field.choices.is_empty() };
            label { (label) @match field.kind {
                Kind::Member => (Members { options, ..choices.members.clone() }.select(name, &value, may_be_empty, field.is_required)),
                _ => (select(name, &options, &value, may_be_empty, field.is_required)),
            } }
        } @else if matches!(field.kind, Kind::LongText | Kind::Json) {
            label { (label) textarea name=(name) rows="8" required[field.is_required] { (value) } }
        } @else {
            label {
                (label)
                input name=(name) type=(kind) inputmode=[mode] value=(value) autocomplete="off"
                    autocapitalize=[(field.kind != Kind::Text).then_some("none")] required[field.is_required];
            }
        }
    }
}

/// A list to choose one value from. With `may_be_empty`, its first entry is no value.
pub(crate) fn select(
    name: &str,
    options: &[(String, String)],
    chosen: &str,
    may_be_empty: bool,
    is_required: bool,
) -> Markup {
    html! { select name=(name) required[is_required] { (option_list(options, chosen, may_be_empty, is_required)) } }
}

/// A checkbox for each option, or nothing if there are none.
pub(crate) fn ticks(
    legend: &str,
    name: &str,
    options: &[(String, String)],
    chosen: &[String],
) -> Markup {
    html! {
        @if !options.is_empty() {
            fieldset class="ticks" {
                legend { (legend) }
                @for (value, words) in options {
                    label class="tick" { input type="checkbox" name=(name) value=(value) checked[chosen.contains(value)]; (words) }
                }
            }
        }
    }
}

fn option_list(
    options: &[(String, String)],
    chosen: &str,
    may_be_empty: bool,
    is_required: bool,
) -> Markup {
    html! {
        @if may_be_empty { option value="" { @if is_required { (t!("inputs-choose")) } @else { (t!("common-none")) } } }
        @for (id, words) in options { option value=(id) selected[id == chosen] { (words) } }
    }
}
