//! Finding a form by its button and labels, and filling it in.

use std::ptr;

use url::Url;

use super::dom::Element;
use crate::{Response, Rest};

const BOUNDARY: &str = "between-the-parts-of-a-form";

/// A form that has been filled in.
#[derive(Clone, Debug)]
pub struct Form {
    pub(super) target: Url,
    pub(super) is_post: bool,
    pub(super) fields: Vec<Field>,
    /// The key of the invitation that this form accepts.
    pub(super) invitation: Option<String>,
    /// The member whom this form signs in by a link.
    pub(super) signs_in: Option<String>,
    /// The name and the contents of the chosen file.
    pub file: Option<(String, Vec<u8>)>,
    is_multipart: bool,
    /// Whether this form asks for the browser to be paired with a member.
    pub(super) is_pairing_request: bool,
    /// The header `Sec-Fetch-Site`, by which a browser says where the form came from.
    pub fetch_site: &'static str,
}

#[derive(Clone, Debug)]
pub(super) struct Field {
    pub(super) name: String,
    pub(super) value: String,
}

impl Form {
    pub(super) fn fill(
        document: &Element,
        url: &Url,
        near: &str,
        button: &str,
        values: &[(&str, &str)],
    ) -> Result<Self, String> {
        let fits = |form: &Element| {
            form.name == "form"
                && find_button(form, button).is_some()
                && (values.iter()).all(|(label, _)| find_field(form, label).is_some())
        };
        let form = match nearest(document, near, &fits)[..] {
            [form] => form,
            [] => return Err(format!("no form with {button:?} and {values:?} {near}")),
            _ => return Err(format!("several forms with {button:?}; use `submit_near`")),
        };
        let mut fields = Vec::new();
        let pressed = find_button(form, button);
        let is_pressed = |element: &Element| pressed.is_some_and(|it| ptr::eq(it, element));
        for element in form.find_all(|element| element.is_field() || is_pressed(element)) {
            let is_meant = |label| find_field(form, label).is_some_and(|it| ptr::eq(it, element));
            let typed = values.iter().find(|(label, _)| is_meant(label));
            fields.extend(field(element, typed.map(|(_, value)| *value))?);
        }
        let target = url.join(form.attribute("action").unwrap_or_default());
        Ok(Self {
            target: target.map_err(|error| error.to_string())?,
            is_post: form.attribute("method") == Some("post"),
            fields,
            invitation: form.attribute("data-join").map(str::to_owned),
            signs_in: form.attribute("data-sign-in").map(str::to_owned),
            file: None,
            is_multipart: form.has("enctype"),
            is_pairing_request: form.has("data-pairing"),
            fetch_site: "same-origin",
        })
    }

    /// Changes a field that a person cannot type in, as a script does.
    pub fn set(&mut self, name: &str, value: &str) {
        let field = self.fields.iter_mut().find(|field| field.name == name);
        value.clone_into(&mut field.expect("a field of that name").value);
    }

    /// The value of the field with this name, or nothing.
    pub(super) fn value(&self, name: &str) -> &str {
        let field = self.fields.iter().find(|field| field.name == name);
        field.map_or("", |field| field.value.trim())
    }

    pub(super) fn encoded(&self) -> String {
        let pairs = self.fields.iter().map(|field| (&field.name, &field.value));
        let mut encoder = form_urlencoded::Serializer::new(String::new());
        encoder.extend_pairs(pairs).finish()
    }

    #[track_caller]
    pub(super) fn post(&self, client: &Rest, path: &str) -> Response {
        let (kind, body) = match self.is_multipart {
            true => (
                format!("multipart/form-data; boundary={BOUNDARY}"),
                self.multipart(),
            ),
            false => (
                "application/x-www-form-urlencoded".to_owned(),
                self.encoded().into_bytes(),
            ),
        };
        client
            .with_header("content-type", &kind)
            .with_header("sec-fetch-site", self.fetch_site)
            .request("POST", path, body)
    }

    fn multipart(&self) -> Vec<u8> {
        let part = |names: String, contents: &[u8]| {
            let head = format!("--{BOUNDARY}\r\nContent-Disposition: form-data; {names}\r\n\r\n");
            [head.as_bytes(), contents, b"\r\n"].concat()
        };
        let fields = self
            .fields
            .iter()
            .map(|field| part(format!("name={:?}", field.name), field.value.as_bytes()));
        let file = self
            .file
            .iter()
            .map(|(name, bytes)| part(format!("name=\"file\"; filename=\"{name}\""), bytes));
        fields
            .chain(file)
            .flatten()
            .chain(format!("--{BOUNDARY}--\r\n").into_bytes())
            .collect()
    }
}

/// The forms that fit in the innermost elements that contain both `text` and such a form.
fn nearest<'e>(
    element: &'e Element,
    text: &str,
    fits: &impl Fn(&Element) -> bool,
) -> Vec<&'e Element> {
    if !element.text().contains(text) {
        return Vec::new();
    }
    let below = element.elements();
    let below: Vec<_> = below.flat_map(|child| nearest(child, text, fits)).collect();
    if below.is_empty() {
        element.find_all(fits)
    } else {
        below
    }
}

fn find_button<'e>(form: &'e Element, text: &str) -> Option<&'e Element> {
    let is_usable = |element: &Element| {
        element.name == "button"
            && !element.has("disabled")
            && element.attribute("type") != Some("button")
    };
    best_match(form.find_all(is_usable), text)
}

fn find_field<'e>(form: &'e Element, label: &str) -> Option<&'e Element> {
    let by_name = |field: &Element| field.is_field() && field.attribute("name") == Some(label);
    let fields = match best_match(form.find_all(|element| element.name == "label"), label) {
        Some(label) => label.find_all(Element::is_field),
        None => form.find_all(by_name),
    };
    fields.first().copied()
}

/// The first element with exactly this text, or else the first whose text begins with it.
fn best_match<'e>(elements: Vec<&'e Element>, text: &str) -> Option<&'e Element> {
    let matching = elements.into_iter();
    let matching = matching.filter(|element| element.text().starts_with(text));
    matching.min_by_key(|element| element.text() != text)
}

/// What a browser sends for an element, if anything.
fn field(element: &Element, typed: Option<&str>) -> Result<Option<Field>, String> {
    let is_file = element.attribute("type") == Some("file");
    let Some(name) = element.attribute("name").filter(|_| !is_file) else {
        return Ok(None);
    };
    let preset = element.attribute("value");
    let value = match element.name.as_str() {
        "select" => chosen_option(element, typed)?,
        "textarea" => {
            let text = typed.map_or_else(|| element.raw_text(), str::to_owned);
            Some(text.replace('\n', "\r\n"))
        }
        _ if element.is_checkbox() => {
            let is_checked = typed.map_or(element.has("checked"), |typed| typed == "yes");
            is_checked.then(|| preset.unwrap_or("on").to_owned())
        }
        _ => Some(typed.or(preset).unwrap_or_default().to_owned()),
    };
    if element.has("required") && value.as_ref().is_none_or(String::is_empty) {
        return Err(format!("the required field {name:?} is empty"));
    }
    Ok(value.map(|value| Field {
        name: name.to_owned(),
        value,
    }))
}

fn chosen_option(list: &Element, typed: Option<&str>) -> Result<Option<String>, String> {
    let option = match typed {
        None => list.selected_option(),
        Some(typed) => {
            let mut options = list.options().into_iter();
            let by_value = options.find(|option| option.attribute("value") == Some(typed));
            let option = by_value.or_else(|| best_match(list.options(), typed));
            Some(option.ok_or_else(|| format!("no option {typed:?}"))?)
        }
    };
    let value = |option: &Element| option.attribute("value").map(str::to_owned);
    Ok(option.map(|option| value(option).unwrap_or_else(|| option.text())))
}
