//! Patterns that say which topics a token reads, and which paths of a vault a lease opens.
//!
//! Names have segments, joined by `.` or `/`. `*` stands for one whole segment, and a pattern
//! that ends in a separator for everything below it. One that begins with `!` denies, whatever
//! the others grant. If none grants anything, all is granted that is not denied.

use serde::{Deserialize, Serialize};

const SEPARATORS: [char; 2] = ['.', '/'];
const PATTERNS_MAX: usize = 32;
const PATTERN_BYTES_MAX: usize = 128;

/// Patterns that are well formed. The default allows everything.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Vec<String>")]
pub struct Scopes(Vec<String>);

/// Why a list of patterns is invalid.
#[derive(Debug, thiserror::Error)]
pub enum ScopeError {
    /// There are too many patterns.
    #[error("at most {PATTERNS_MAX} patterns can be named")]
    TooMany,
    /// This pattern is malformed.
    #[error("{0:?} is no pattern, such as `tab`, `vend.`, `machine.*.status` or `!mail/`")]
    Pattern(String),
}

impl TryFrom<Vec<String>> for Scopes {
    type Error = ScopeError;

    fn try_from(patterns: Vec<String>) -> Result<Self, ScopeError> {
        if patterns.len() > PATTERNS_MAX {
            return Err(ScopeError::TooMany);
        }
        for pattern in &patterns {
            let bare = pattern.strip_prefix('!').unwrap_or(pattern);
            let mut segments = bare
                .strip_suffix(SEPARATORS)
                .unwrap_or(bare)
                .split(SEPARATORS);
            if pattern.len() > PATTERN_BYTES_MAX
                || !segments.all(|one| one == "*" || is_segment(one))
            {
                return Err(ScopeError::Pattern(pattern.clone()));
            }
        }
        Ok(Self(patterns))
    }
}

/// Whether the text is a valid segment of a name.
#[must_use]
pub fn is_segment(text: &str) -> bool {
    let plain = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_');
    !text.is_empty() && text.bytes().all(plain)
}

impl Scopes {
    /// Whether these scopes are unrestricted.
    #[must_use]
    pub fn is_all(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether a name is allowed or, given a pattern, every name that it matches.
    #[must_use]
    pub fn allow(&self, asked: &str) -> bool {
        self.evaluate(asked, covers, meets)
    }

    /// Whether some name that the pattern matches may be allowed.
    #[must_use]
    pub fn allow_some(&self, asked: &str) -> bool {
        self.evaluate(asked, meets, covers)
    }

    fn evaluate(
        &self,
        asked: &str,
        grants: fn(&str, &str) -> bool,
        denies: fn(&str, &str) -> bool,
    ) -> bool {
        let mut denials = self.0.iter().filter_map(|one| one.strip_prefix('!'));
        let mut granted = self.0.iter().filter(|one| !one.starts_with('!')).peekable();
        !denials.any(|one| denies(one, asked))
            && (granted.peek().is_none() || granted.any(|one| grants(one, asked)))
    }
}

/// Whether `pattern` stands for all that `asked` does.
fn covers(pattern: &str, asked: &str) -> bool {
    let mut asked = asked.split(SEPARATORS);
    for segment in pattern.split(SEPARATORS) {
        match (segment, asked.next()) {
            ("", Some(_)) => return true,
            (_, None | Some("")) => return false,
            (_, Some(other)) if segment != "*" && segment != other => return false,
            _ => {}
        }
    }
    asked.next().is_none()
}

/// Whether both stand for some name.
fn meets(pattern: &str, asked: &str) -> bool {
    let mut asked = asked.split(SEPARATORS);
    for segment in pattern.split(SEPARATORS) {
        match (segment, asked.next()) {
            ("", Some(_)) | (_, Some("")) => return true,
            (_, Some(other)) if segment == "*" || other == "*" || segment == other => {}
            _ => return false,
        }
    }
    asked.next().is_none()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scopes(text: &str) -> Result<Scopes, ScopeError> {
        text.split(' ')
            .map(str::to_owned)
            .collect::<Vec<_>>()
            .try_into()
    }

    #[test]
    fn patterns_match_whole_segments_and_a_denial_wins() {
        let some = scopes("vend.site1 machine.*.status price. !price.JPY").unwrap();
        for name in [
            "vend.site1",
            "machine.m1.status",
            "price.EUR",
            "machine.*.status",
        ] {
            assert!(some.allow(name), "{name}");
        }
        for name in [
            "vend.site10",
            "xvend.site1",
            "vend",
            "machine.m1.order",
            "price.JPY",
            "price",
            "tab",
        ] {
            assert!(!some.allow(name) && !some.allow_some(name), "{name}");
        }
        for family in ["", "vend.", "vend.*", "price.", "machine.m1."] {
            assert!(!some.allow(family) && some.allow_some(family), "{family}");
        }
        let most = scopes("!mail/").unwrap();
        assert!(most.allow("wiki/key") && !most.allow("mail/password") && !most.allow(""));
        assert!(Scopes::default().allow(""));
    }

    #[test]
    fn what_would_not_match_as_it_looks_is_refused() {
        for wrong in ["", "!", "ven*", "a..b", "../x", "ü"] {
            assert!(scopes(wrong).is_err(), "{wrong}");
        }
    }
}
