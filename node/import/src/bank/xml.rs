//! Walk XML by the local names of its elements, whatever their namespace.

use std::collections::BTreeSet;

use roxmltree::{Document, Node};

use crate::SheetError;

/// The parser compares each attribute of an element with all others.
const ATTRIBUTES_MAX: usize = 256;
/// It does the same with the prefixes of namespaces.
const PREFIXES_MAX: usize = 32;

pub(super) fn not_camt() -> SheetError {
    SheetError::Format(t!("xml-file-is-xml-but"))
}

pub(super) type Element<'a> = Node<'a, 'a>;

/// Parses without recursion, and refuses a DTD.
pub(super) fn parse(text: &str) -> Result<Document<'_>, SheetError> {
    let prefixes: BTreeSet<_> = text
        .split("xmlns:")
        .skip(1)
        .filter_map(|rest| rest.split('=').next())
        .collect();
    let is_crowded = text
        .split('<')
        .any(|tag| tag.matches('=').count() > ATTRIBUTES_MAX);
    if is_crowded || prefixes.len() > PREFIXES_MAX || !text.contains("BkToCstmr") {
        return Err(not_camt());
    }
    Ok(Document::parse(text)?)
}

/// All elements at a path such as `NtryDtls/TxDtls`.
pub(super) fn all<'a>(from: Element<'a>, path: &str) -> Vec<Element<'a>> {
    path.split('/').fold(vec![from], |parents, name| {
        parents
            .iter()
            .flat_map(Node::children)
            .filter(|child| child.tag_name().name() == name)
            .collect()
    })
}

/// The texts at these paths that are not empty.
pub(super) fn texts<'a>(from: Element<'a>, paths: &[&str]) -> impl Iterator<Item = &'a str> {
    paths
        .iter()
        .flat_map(move |path| all(from, path))
        .filter_map(|element| element.text())
        .map(str::trim)
        .filter(|text| !text.is_empty())
}

/// The first text at these paths, or nothing.
pub(super) fn first<'a>(from: Element<'a>, paths: &[&str]) -> &'a str {
    texts(from, paths).next().unwrap_or_default()
}
