//! A status badge: an icon, a word or two, and a sentence that explains them.
//!
//! The steps are named after those of a purchase. Invoices, contracts and tasks use them too.

use maud::{Markup, html};

use super::icon;

/// The progress of a purchase.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// The purchase is waiting for payment.
    Pay,
    /// Money is on its way.
    Seen,
    /// The machine is dispensing.
    Coming,
    /// The product was dispensed.
    Take,
    /// Dispensing failed or its outcome is unknown. The money still belongs to the payer.
    Held,
    /// The purchase ended without a payment.
    Over,
}

/// A step with its text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stage {
    /// Decides the icon and the colour.
    pub step: Step,
    /// A label of one or two words.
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
