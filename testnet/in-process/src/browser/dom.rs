//! A page as a tree of elements.
//!
//! Our pages are generated and close every element, so none of HTML's error recovery is needed.

use std::collections::BTreeMap;

use html5gum::{Token, Tokenizer};

const VOID_ELEMENTS: [&str; 7] = ["br", "col", "hr", "img", "input", "link", "meta"];

#[derive(Debug, Default)]
pub(super) struct Element {
    pub(super) name: String,
    attributes: BTreeMap<String, String>,
    pub(super) children: Vec<Child>,
}

#[derive(Debug)]
pub(super) enum Child {
    Element(Element),
    Text(String),
}

/// Parses a page. With `has_scripts`, its `noscript` elements are left out.
pub(super) fn parse(html: &str, has_scripts: bool) -> Element {
    let string = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    let (mut current, mut ancestors) = (Element::default(), Vec::new());
    for Ok(token) in Tokenizer::new(html) {
        match token {
            Token::StartTag(tag) => {
                let attributes = tag.attributes.iter();
                let attributes = attributes.map(|(name, value)| (string(name), string(value)));
                let element = Element {
                    name: string(&tag.name),
                    attributes: attributes.collect(),
                    children: Vec::new(),
                };
                if tag.self_closing || VOID_ELEMENTS.contains(&element.name.as_str()) {
                    current.children.push(Child::Element(element));
                } else {
                    ancestors.push(std::mem::replace(&mut current, element));
                }
            }
            Token::EndTag(tag) => {
                assert_eq!(string(&tag.name), current.name, "bad nesting in:\n{html}");
                let parent = ancestors.pop().unwrap_or_default();
                let element = std::mem::replace(&mut current, parent);
                if !(has_scripts && element.name == "noscript") {
                    current.children.push(Child::Element(element));
                }
            }
            Token::String(text) => current.children.push(Child::Text(string(&text))),
            _ => {}
        }
    }
    assert!(ancestors.is_empty(), "an element is left open in:\n{html}");
    current
}

impl Element {
    pub(super) fn attribute(&self, name: &str) -> Option<&str> {
        self.attributes.get(name).map(String::as_str)
    }

    pub(super) fn has(&self, attribute: &str) -> bool {
        self.attributes.contains_key(attribute)
    }

    /// This element and all below it that meet `condition`, in document order.
    pub(super) fn find_all(&self, condition: impl Fn(&Self) -> bool) -> Vec<&Self> {
        let (mut found, mut pending) = (Vec::new(), vec![self]);
        while let Some(element) = pending.pop() {
            found.extend(condition(element).then_some(element));
            pending.extend(element.elements().rev());
        }
        found
    }

    /// The elements directly below this one.
    pub(super) fn elements(&self) -> impl DoubleEndedIterator<Item = &Self> {
        self.children.iter().filter_map(|child| match child {
            Child::Element(element) => Some(element),
            Child::Text(_) => None,
        })
    }

    /// The text on one line, without the contents of fields.
    pub(super) fn text(&self) -> String {
        let parts = self.children.iter().map(|child| match child {
            Child::Text(text) => text.clone(),
            Child::Element(element) if element.is_field() => String::new(),
            Child::Element(element) => format!(" {} ", element.text()),
        });
        one_line(&parts.collect::<String>())
    }

    /// The text directly in this element, with its line breaks.
    pub(super) fn raw_text(&self) -> String {
        let parts = self.children.iter().map(|child| match child {
            Child::Text(text) => text.as_str(),
            Child::Element(_) => "",
        });
        parts.collect()
    }

    pub(super) fn is_field(&self) -> bool {
        matches!(self.name.as_str(), "input" | "select" | "textarea")
    }

    pub(super) fn is_checkbox(&self) -> bool {
        matches!(self.attribute("type"), Some("checkbox" | "radio"))
    }

    /// The options of a list.
    pub(super) fn options(&self) -> Vec<&Self> {
        self.find_all(|element| element.name == "option")
    }

    /// The option that a list shows before anybody touches it.
    pub(super) fn selected_option(&self) -> Option<&Self> {
        let options = self.options();
        let selected = options.iter().find(|option| option.has("selected"));
        let first = options.first().filter(|_| !self.has("multiple"));
        selected.or(first).copied()
    }
}

/// Replaces each run of white space, including the narrow spaces in amounts, with one space.
pub(super) fn one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}
