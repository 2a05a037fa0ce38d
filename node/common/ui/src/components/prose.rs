//! Shows people's own text with its web and email addresses as links.

use maud::{Markup, html};

fn target(word: &str) -> Option<String> {
    let is_plain = |sign: char| sign.is_alphanumeric() || ".-_+@".contains(sign);
    let is_email = word
        .split_once('@')
        .is_some_and(|(user, host)| !user.is_empty() && host.contains('.'));
    if ["https://", "http://", "bitcoin:"]
        .iter()
        .any(|it| word.starts_with(it))
    {
        Some(word.to_owned())
    } else if word.starts_with("www.") {
        Some(format!("https://{word}"))
    } else {
        (is_email && word.chars().all(is_plain)).then(|| format!("mailto:{word}"))
    }
}

/// The text, unchanged but for its links.
#[must_use]
pub fn linked(text: &str) -> Markup {
    html! {
        @for word in text.split_inclusive(char::is_whitespace) {
            @let rest = word.trim_start_matches(['(', '<', '"', '“', '„']);
            @let is_closing = |sign: char| ".,!?:;>\"”“".contains(sign) || (sign == ')' && !rest.contains('('));
            @let link = rest.trim_end().trim_end_matches(is_closing);
            @if let Some(target) = target(link) {
                (word[..word.len() - rest.len()]) a href=(target) { (link) } (rest[link.len()..])
            } @else { (word) }
        }
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_addresses_become_links() {
        assert_eq!(
            super::linked("(www.a.org), b@a.org.\n<b> javascript:x@a.org").0,
            "(<a href=\"https://www.a.org\">www.a.org</a>), <a href=\"mailto:b@a.org\">b@a.org</a>.\n&lt;b&gt; javascript:x@a.org"
        );
    }
}
