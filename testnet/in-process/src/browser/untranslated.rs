//! Finds text that does not come from the translation files.
//!
//! The browser loads each page a second time in the pseudo-language, which has an accent on every
//! letter. A plain word there has to be something that the test itself has put in. Since every page
//! has a snapshot, this checks every page, in each state that a test brings about.

use std::{cell::RefCell, collections::BTreeSet};

use super::dom::{Child, Element};

/// The names in the federation that `dctrl testnet init` makes, and words that every language has.
const KNOWN: &str = "testnet alpha bravo charlie delta operator alice copayer club mate soldering kit \
    cookies simulated example org http https dctrl eur utc matrix discord slack";
const ATTRIBUTES: [&str; 5] = ["alt", "aria-label", "data-label", "placeholder", "title"];

thread_local! {
    static TYPED: RefCell<BTreeSet<String>> = RefCell::new(words(KNOWN).collect());
}

fn words(text: &str) -> impl Iterator<Item = String> {
    let is_plain =
        |word: &&str| word.len() > 1 && word.bytes().all(|byte| byte.is_ascii_alphabetic());
    // Now and then, a random id has no digit.
    let is_id = |word: &str| word.len() >= 8 && word.bytes().all(|byte| byte.is_ascii_hexdigit());
    text.split(|sign: char| !sign.is_alphanumeric())
        .filter(move |word| is_plain(word) && !is_id(word))
        .map(str::to_lowercase)
}

/// Whether it is a device's code, a placeholder, a command's flag, or the name of an action or setting.
fn is_code(token: &str) -> bool {
    let token = token.trim_matches(|sign: char| !sign.is_alphanumeric() && !"{-".contains(sign));
    let is_device =
        token.len() % 5 == 4 && token.find('-') == Some(4) && token == token.to_uppercase();
    is_device || token.starts_with('{') || token.starts_with("--") || token.contains('.')
}

/// Notes something that the test has put in, and that pages may show as it is.
pub(crate) fn typed(text: &str) {
    TYPED.with_borrow_mut(|all| all.extend(words(text)));
}

/// The texts of a page in the pseudo-language that have a plain word.
pub(super) fn find(element: &Element) -> BTreeSet<String> {
    // Commands and logs, what is said to be in another language, and the names of time zones and languages.
    let is_exempt = ["code", "pre", "textarea"].contains(&element.name.as_str())
        || (element.has("lang") && element.name != "html")
        || element.attribute("name").is_some_and(|name| {
            name.ends_with("zone") || name.ends_with("language") || name == "chosen"
        });
    if is_exempt {
        return BTreeSet::new();
    }
    let own = element.children.iter().filter_map(|child| match child {
        Child::Text(text) => Some(text.as_str()),
        Child::Element(_) => None,
    });
    let own = own.chain(ATTRIBUTES.iter().filter_map(|name| element.attribute(name)));
    let is_new = |text: &&str| {
        let mut plain = text
            .split_whitespace()
            .filter(|token| !is_code(token))
            .flat_map(words);
        TYPED.with_borrow(|all| plain.any(|word| !all.contains(&word)))
    };
    own.filter(is_new)
        .map(str::to_owned)
        .chain(element.elements().flat_map(find))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn plain_words_are_found_unless_the_test_has_typed_them() {
        typed("Nina Neumann");
        let page = r#"<html lang="en-xa"><h1>Ĥéļļó, Nina</h1><p>Ţáķé <b>it</b></p><p>ecfddcea</p><nav aria-label="Menu"><code>dctrl help</code></nav></html>"#;
        assert_eq!(
            Vec::from_iter(find(&super::super::dom::parse(page, true))),
            ["Menu", "it"]
        );
    }
}
