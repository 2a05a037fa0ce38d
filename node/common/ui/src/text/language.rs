//! The languages, and which one the reader of the present page or email has.

use std::{
    borrow::Cow,
    cell::Cell,
    future::{Future, poll_fn},
    pin::pin,
    sync::OnceLock,
};

use fluent_bundle::{FluentResource, concurrent::FluentBundle};

use super::surroundings::{Surroundings, reworded};

/// Each language's code and the joined text of its files in `locales/`, English first.
pub(super) const LOCALES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/locales.rs"));
const PSEUDO_CODE: &str = "en-xa";

type Bundle = FluentBundle<FluentResource>;

/// The messages of each language and then of the pseudo-language, parsed on first use.
static BUNDLES: [OnceLock<Bundle>; LOCALES.len() + 1] =
    [const { OnceLock::new() }; LOCALES.len() + 1];

fn bundle((code, text): (&str, &str)) -> Bundle {
    let resource =
        FluentResource::try_new(text.to_owned()).expect("a translation file is valid Fluent");
    let mut bundle = Bundle::new_concurrent(vec![
        code.parse()
            .expect("a folder of translations is named after its language"),
    ]);
    // The marks that isolate variables would end up in terminals and emails.
    bundle.set_use_isolating(false);
    bundle.set_transform(Some(reworded));
    bundle
        .add_resource(resource)
        .expect("a language defines each id once");
    bundle
}

/// Replaces each letter from a to z by a similar one.
pub(super) fn accented(text: &str) -> Cow<'_, str> {
    const SMALL: &str = "áƀçðéƒĝĥíĵķļɱñóþǫŕšţúṽŵẋýž";
    const CAPITAL: &str = "ÁƁÇÐÉƑĜĤÍĴĶĻṀÑÓÞǪŔŠŢÚṼŴẊÝŽ";
    let similar = |letter: char| match letter {
        'a'..='z' => SMALL.chars().nth(letter as usize - 'a' as usize),
        'A'..='Z' => CAPITAL.chars().nth(letter as usize - 'A' as usize),
        _ => None,
    };
    text.chars()
        .map(|letter| similar(letter).unwrap_or(letter))
        .collect()
}

thread_local! {
    static CURRENT: Cell<Language> = const { Cell::new(Language::ENGLISH) };
}

/// A language that has translation files.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Language(usize);

impl Language {
    /// The language of terminals and logs, and of readers who have no other.
    pub const ENGLISH: Self = Self(0);
    /// English with an accent on each letter. Plain letters then show what has not been translated.
    /// Its code is `en-XA`, and no menu offers it.
    pub const PSEUDO: Self = Self(LOCALES.len());

    /// The languages that people can choose.
    pub fn all() -> impl Iterator<Item = Self> {
        (0..LOCALES.len()).map(Self)
    }

    /// The language with this code, such as `de`. `de-AT` finds it too, unless that has its own folder.
    #[must_use]
    pub fn find(code: &str) -> Option<Self> {
        let code = code.trim().replace('_', "-");
        let with = |code: &str| {
            Self::all()
                .chain([Self::PSEUDO])
                .find(|one| one.code().eq_ignore_ascii_case(code))
        };
        with(&code).or_else(|| with(code.split('-').next()?))
    }

    /// The best match for a browser's `Accept-Language` header.
    #[must_use]
    pub fn accepted(header: &str) -> Option<Self> {
        let wish = |part: &str| {
            let (code, weight) = part.split_once(';').unwrap_or((part, "q=1"));
            let weight: f32 = weight.trim().strip_prefix("q=")?.parse().ok()?;
            Some((Self::find(code)?, weight)).filter(|_| weight > 0.0)
        };
        let wishes = header.split(',').filter_map(wish);
        wishes
            .min_by(|one, other| other.1.total_cmp(&one.1))
            .map(|(language, _)| language)
    }

    /// The language's code, such as `de`.
    #[must_use]
    pub fn code(self) -> &'static str {
        LOCALES.get(self.0).map_or(PSEUDO_CODE, |(code, _)| code)
    }

    /// What the language calls itself.
    #[must_use]
    pub fn name(self) -> String {
        self.apply(|| t!("language-name"))
    }

    /// The language in which [`t!`](crate::t) writes now.
    #[must_use]
    pub fn current() -> Self {
        CURRENT.get()
    }

    /// Runs `work` in this language.
    pub fn apply<T>(self, work: impl FnOnce() -> T) -> T {
        struct Restore(Language);
        impl Drop for Restore {
            fn drop(&mut self) {
                CURRENT.set(self.0);
            }
        }
        let _restore = Restore(CURRENT.replace(self));
        work()
    }

    /// Runs a future in this language, and in the present [`Surroundings`]. Tasks and threads that it
    /// starts inherit neither.
    pub fn scope<F: Future>(self, future: F) -> impl Future<Output = F::Output> {
        let around = Surroundings::current();
        async move {
            let mut future = pin!(future);
            poll_fn(|context| {
                Surroundings::apply(around.clone(), || {
                    self.apply(|| future.as_mut().poll(context))
                })
            })
            .await
        }
    }

    pub(super) fn position(self) -> usize {
        self.0
    }

    pub(super) fn bundle(self) -> &'static Bundle {
        BUNDLES[self.0].get_or_init(|| match LOCALES.get(self.0) {
            Some(locale) => bundle(*locale),
            None => {
                let mut pseudo = bundle(LOCALES[0]);
                pseudo.set_transform(Some(accented));
                pseudo
            }
        })
    }
}
