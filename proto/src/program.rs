//! Values about a program that the ledger, nodes and clients must compute identically.

use crate::v1::{AddonName, Memo, Program, ProgramTerms, ProgramVersion};

/// How long each fallback node waits after the previous one before it runs a program off-chain.
pub const TURN_MS: u64 = 10_000;
/// Periods for which memos count.
const MEMO_PERIODS: u64 = 3;

/// SHA-256, as `sha256sum` prints it.
#[must_use]
pub fn digest(module: &[u8]) -> Vec<u8> {
    ring::digest::digest(&ring::digest::SHA256, module)
        .as_ref()
        .to_vec()
}

impl Program {
    /// The version that runs.
    #[must_use]
    pub fn running(&self) -> Option<&ProgramVersion> {
        self.versions.iter().find(|one| one.number == self.version)
    }

    /// The terms of the running version.
    #[must_use]
    pub fn terms(&self) -> ProgramTerms {
        self.running()
            .and_then(|it| it.terms.clone())
            .unwrap_or_default()
    }

    /// When the program's memos expire.
    #[must_use]
    pub fn memos_end_ms(&self) -> u64 {
        self.memos_ms + MEMO_PERIODS * 1000 * u64::from(self.terms().every_s)
    }

    /// The memos that are valid at this time.
    #[must_use]
    pub fn memos_at(&self, time_ms: u64) -> &[Memo] {
        if time_ms < self.memos_end_ms() {
            &self.memos
        } else {
            &[]
        }
    }
}

impl ProgramTerms {
    /// Whether the program may request this URL. A path cannot escape from an allowed folder.
    #[must_use]
    pub fn allows(&self, url: &str) -> bool {
        let stays = |rest: &str| {
            let path = rest.split('?').next().unwrap_or_default();
            !path.contains("..") && !path.contains('%')
        };
        crate::webhook::check_url(url).is_ok()
            && self.urls.iter().any(|one| {
                let is_folder = one.ends_with('/') && one.matches('/').count() > 2;
                one == url || (is_folder && url.strip_prefix(one.as_str()).is_some_and(stays))
            })
    }
}

impl AddonName {
    /// The audience that restricts a token to this one request at this node, even if it is stolen.
    #[must_use]
    pub fn audience(&self, node: &str, words: &[String]) -> String {
        let words = words.iter().map(String::as_str);
        let all = [self.site_id.as_str(), &self.id].into_iter().chain(words);
        let bytes: Vec<u8> = all.flat_map(|word| word.bytes().chain([0])).collect();
        format!("{node}/{}", hex::encode(digest(&bytes)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_program_asks_what_was_decided_and_nothing_else() {
        let urls = ["https://a.example/now", "https://b.example/open/"]
            .map(String::from)
            .into();
        let terms = ProgramTerms {
            urls,
            ..ProgramTerms::default()
        };
        for url in [
            "https://a.example/now",
            "https://b.example/open/x?city=K%C3%B6ln",
        ] {
            assert!(terms.allows(url), "{url}");
        }
        for rest in [
            "a.example/now2",
            "a.example/now/x",
            "b.example/open/../shut",
            "b.example/open/%2e%2e/shut",
            "b.example/open/a b",
            "b.example.evil/open/",
        ] {
            assert!(!terms.allows(&format!("https://{rest}")), "{rest}");
        }
    }
}
