//! What a page or an email takes for granted about its reader's club: its time zone, and whether it
//! has only one server.
//!
//! Such a club has no use for the words of a federation. The message `one-server-words` lists what
//! it reads in their place, and a message `one-server-ID` replaces the message `ID` as a whole.

use std::{borrow::Cow, cell::RefCell, collections::BTreeMap, sync::OnceLock};

use dctrl_proto::calendar::Zone;

use super::{Language, language::LOCALES};

thread_local! {
    static CURRENT: RefCell<Option<Surroundings>> = const { RefCell::new(None) };
}

/// For each language, each phrase with its replacement, under its first word.
type Phrases = BTreeMap<&'static str, Vec<(&'static str, &'static str)>>;
static PHRASES: [OnceLock<Phrases>; LOCALES.len()] = [const { OnceLock::new() }; LOCALES.len()];

/// The circumstances of a reader.
#[derive(Clone, Debug, Default)]
pub struct Surroundings {
    /// No other server belongs to the federation, has asked to join it, or is its partner.
    pub has_one_server: bool,
    /// The time zone, if all clubs of this server have the same.
    pub zone: Option<Zone>,
}

impl Surroundings {
    /// Those in which text is written now. The command line has none.
    #[must_use]
    pub fn current() -> Option<Self> {
        CURRENT.with_borrow(Clone::clone)
    }

    /// Whether text is now written for a club with one server.
    #[must_use]
    pub fn is_one_server() -> bool {
        CURRENT.with_borrow(|it| it.as_ref().is_some_and(|it| it.has_one_server))
    }

    /// Runs `work` in these surroundings. [`Language::scope`] carries them into a future.
    pub fn apply<T>(these: Option<Self>, work: impl FnOnce() -> T) -> T {
        struct Restore(Option<Surroundings>);
        impl Drop for Restore {
            fn drop(&mut self) {
                CURRENT.set(self.0.take());
            }
        }
        let _restore = Restore(CURRENT.replace(these));
        work()
    }
}

fn phrases(locale: &'static str) -> Phrases {
    let (_, rest) = locale
        .split_once("\none-server-words =\n")
        .unwrap_or_default();
    let mut all = Phrases::new();
    for pair in rest
        .lines()
        .map_while(|line| line.strip_prefix("    ")?.split_once(" → "))
    {
        all.entry(pair.0.split(' ').next().unwrap_or_default())
            .or_default()
            .push(pair);
    }
    all
}

/// Commands, settings and paths count as one word, so `dctrl nodes` and `node.toml` stay as they are.
fn word_length(text: &str) -> usize {
    if let Some(command) = text.strip_prefix("`dctrl") {
        return text.len() - command.split_once('`').map_or(0, |(_, rest)| rest.len());
    }
    let end = text.find(|sign: char| !sign.is_alphanumeric() && !"-_./`".contains(sign));
    text[..end.unwrap_or(text.len())]
        .trim_end_matches('.')
        .len()
}

/// Our own text in the words of the present reader. It must not get what people have typed.
pub(super) fn reworded(text: &str) -> Cow<'_, str> {
    let at = Language::current().position();
    let Some(cell) = PHRASES.get(at).filter(|_| Surroundings::is_one_server()) else {
        return text.into();
    };
    let (all, mut done, mut rest) = (
        cell.get_or_init(|| phrases(LOCALES[at].1)),
        String::new(),
        text,
    );
    while let Some(sign) = rest.chars().next() {
        let word = &rest[..word_length(rest).max(sign.len_utf8())];
        let fits = |(old, _): &&(&str, &str)| {
            rest.strip_prefix(old)
                .is_some_and(|it| word_length(it) == 0)
        };
        let (old, new) = all
            .get(word)
            .and_then(|it| it.iter().find(fits))
            .copied()
            .unwrap_or((word, word));
        done.push_str(new);
        rest = &rest[old.len()..];
    }
    done.into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_club_with_one_server_reads_its_own_words_but_names_and_commands_stay() {
        let alone = Surroundings {
            has_one_server: true,
            zone: None,
        };
        let say = || t!("sites-created-site", name = "Open node", id = "site");
        assert_eq!(say(), "Created the site “Open node” (site).");
        Surroundings::apply(Some(alone), || {
            assert_eq!(say(), "Created the club “Open node” (site).");
            assert_eq!(
                reworded("An operator's node. `dctrl-node` reads node.toml for a Lightning node."),
                "An admin's server. `dctrl-node` reads node.toml for a Lightning node."
            );
            assert_eq!(
                reworded("`dctrl nodes upgrade` on nodes"),
                "`dctrl nodes upgrade` on servers"
            );
            // These name a page of the menu, and a button of a server that has no club yet.
            assert!(t!("servers-they-install-dctrl-and").contains("under Decisions"));
            assert!(t!("servers-install-dctrl-on-your").contains("an invitation to a federation"));
            let german = Language::find("de").unwrap();
            assert_eq!(
                german.apply(|| reworded("an diesem Standort, am Knoten")),
                "in diesem Verein, am Server"
            );
        });
    }
}
