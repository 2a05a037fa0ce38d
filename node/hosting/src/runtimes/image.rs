//! The name of an image that is pinned to its content.

/// `REPOSITORY[:TAG]@sha256:HEX`. No part can be taken for a step of a path of the engine's API.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Pinned<'a> {
    pub(crate) repository: &'a str,
    pub(crate) tag: Option<&'a str>,
    /// With `sha256:`.
    pub(crate) digest: &'a str,
}

impl<'a> Pinned<'a> {
    pub(crate) fn parse(image: &'a str) -> Option<Self> {
        let (name, digest) = image.split_once('@')?;
        let hex = digest.strip_prefix("sha256:")?;
        let (repository, tag) = match name.rsplit_once(':') {
            Some((repository, tag)) if !tag.contains('/') => (repository, Some(tag)),
            _ => (name, None),
        };
        let (first, path) = repository.split_once('/').unwrap_or(("host", repository));
        let (host, port) = first.split_once(':').unwrap_or((first, "1"));
        let sound = hex.len() == 64
            && hex.bytes().all(|b| matches!(b, b'0'..=b'9' | b'a'..=b'f'))
            && port.bytes().all(|byte| byte.is_ascii_digit())
            && path.split('/').chain([host, port]).chain(tag).all(is_word);
        sound.then_some(Self {
            repository,
            tag,
            digest,
        })
    }

    pub(crate) fn is_among(&self, allowed: &[String]) -> bool {
        allowed.iter().any(|entry| {
            self.repository == entry || (entry.ends_with('/') && self.repository.starts_with(entry))
        })
    }
}

fn is_word(word: &str) -> bool {
    word.starts_with(|first: char| first.is_ascii_alphanumeric())
        && (word.bytes()).all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pin(name: &str) -> String {
        format!("{name}@sha256:{}", "0a".repeat(32))
    }

    #[test]
    fn the_allow_list_matches_at_the_boundaries_of_names() {
        let allowed = ["busybox", "r.example:5000/club/", "r.example"].map(String::from);
        let among = |name| Pinned::parse(&pin(name)).unwrap().is_among(&allowed);
        for name in ["busybox", "busybox:1.36", "r.example:5000/club/a/b:v1"] {
            assert!(among(name), "{name}");
        }
        for name in [
            "busybox2",
            "busybox/other",
            "other/busybox",
            "busybox:5000/other",
            "r.example/other",
            "r.example:5000/clubs/a",
        ] {
            assert!(!among(name), "{name}");
        }
        assert!(!Pinned::parse(&pin("busybox")).unwrap().is_among(&[]));
    }

    #[test]
    fn only_a_plain_name_with_a_whole_digest_is_pinned() {
        for name in [
            "",
            "club/../other",
            "club//a",
            "a?b",
            "a:",
            "a:b:c",
            "a:x/b",
        ] {
            assert_eq!(Pinned::parse(&pin(name)), None, "{name}");
        }
        for image in ["busybox", "busybox:latest", "busybox@sha256:0a"] {
            assert_eq!(Pinned::parse(image), None, "{image}");
        }
    }
}
