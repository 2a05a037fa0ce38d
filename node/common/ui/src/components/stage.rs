//! A status badge: an icon, a word or two, and a sentence that explains them.
//!
//! The steps are named after those of a purchase. Invoices, contracts and tasks use them too.

use maud::{Markup, html};

use super::icon;

/// Where a purchase stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// It waits for money.
    Pay,
    /// Money is on its way.
    Seen,
    /// The machine is at work.
    Coming,
    /// It came out.
    Take,
    /// It did not, or nobody knows yet: the money is the payer's.
    Held,
    /// Nothing was paid, and nothing comes.
    Over,
}

/// A step with its text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stage {
    /// Decides the icon and the colour.
    pub step: Step,
    /// In a word or two.
    pub word: String,
    /// What happened, whether money moved, and what to do now.
    pub sentence: String,
}

impl Step {
    /// Its name in markup and for programs.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Pay => "pay",
            Self::Seen => "seen",
            Self::Coming => "coming",
            Self::Take => "take",
            Self::Held => "held",
            Self::Over => "over",
        }
    }

    /// Whether nothing more happens by itself.
    #[must_use]
    pub fn is_end(self) -> bool {
        matches!(self, Self::Take | Self::Held | Self::Over)
    }
}

impl Stage {
    /// Renders the icon and the word. A screen reader announces them when they change.
    #[must_use]
    pub fn mark(&self) -> Markup {
        html! {
            p class={"mark " (self.step.name())} role="status" { (icon::of(self.step)) (self.word) }
        }
    }
}
