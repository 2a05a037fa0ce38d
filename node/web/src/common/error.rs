//! Error pages. They say what went wrong, whether money moved, and what to do next.

use axum::response::{IntoResponse, Response};
use dctrl_http::problem;
use dctrl_proto::v1::{Refusal, RefusalCode};
use dctrl_ui::text::Surroundings;
use dctrl_ui::{components::page::Page, text};
use maud::html;

/// Refuses what somebody has entered.
pub(crate) fn invalid(message: impl Into<String>) -> Refusal {
    Refusal::rule(RefusalCode::Invalid, "form.field", message.into())
}

/// Refuses a form that would overwrite what somebody else has saved in the meantime.
pub(crate) fn changed_meanwhile() -> Refusal {
    let message = t!("error-somebody-else-has-changed");
    Refusal::rule(RefusalCode::Aborted, "form.changed", message)
}

/// Says that a page has nothing to show.
pub(crate) fn not_found(message: impl Into<String>) -> Refusal {
    Refusal::rule(RefusalCode::Notfound, "http.path", message.into())
}

/// A refusal, shown as a page.
pub(crate) struct ErrorPage {
    refusal: Refusal,
    back: String,
    /// Says what has happened to the visitor's money.
    money: String,
    /// The form that was refused, to be corrected.
    form: Option<Box<maud::Markup>>,
}

impl ErrorPage {
    pub(crate) fn with(self, form: maud::Markup) -> Self {
        Self {
            form: Some(Box::new(form)),
            ..self
        }
    }

    /// An error that happened before anything could be paid. `back` is the page to return to.
    pub(crate) fn before_payment(refusal: Refusal, back: impl Into<String>) -> Self {
        Self {
            refusal,
            back: back.into(),
            money: t!("error-no-money-has-moved"),
            form: None,
        }
    }

    /// An error that happened after an action was submitted.
    pub(crate) fn after_action(refusal: Refusal, back: impl Into<String>) -> Self {
        let mut error = Self::before_payment(refusal, back);
        match (error.refusal.code(), error.refusal.rule.as_str()) {
            (_, "node.halted") => {}
            (_, super::service::UNCONFIRMED) => error.money.clear(),
            (RefusalCode::Unavailable, _) => error.money = t!("error-it-may-still-happen"),
            _ => {}
        }
        error
    }

    /// An error from another program, which may have moved money all the same.
    pub(crate) fn unsure(refusal: Refusal, back: impl Into<String>) -> Self {
        Self {
            refusal,
            back: back.into(),
            money: t!("error-check-before-trying-again"),
            form: None,
        }
    }

    /// An error about a purchase that may have been paid.
    pub(crate) fn after_purchase(refusal: Refusal, back: impl Into<String>) -> Self {
        Self {
            refusal,
            back: back.into(),
            money: t!("error-what-you-have-paid"),
            form: None,
        }
    }
}

impl From<Refusal> for ErrorPage {
    fn from(refusal: Refusal) -> Self {
        Self {
            refusal,
            back: "/".to_owned(),
            money: String::new(),
            form: None,
        }
    }
}

impl IntoResponse for ErrorPage {
    fn into_response(self) -> Response {
        let (title, advice) = match self.refusal.code() {
            RefusalCode::Notfound => (
                t!("error-there-is-nothing-here"),
                t!("error-link-may-be-old"),
            ),
            RefusalCode::Exhausted | RefusalCode::Unavailable => (
                t!("error-not-at-this-moment"),
                t!("error-try-again-in-little"),
            ),
            _ => (
                t!("error-that-does-not-work"),
                t!("error-try-something-else-or"),
            ),
        };
        let page = Page {
            title: &title,
            site: "DCTRL",
            ..Page::default()
        };
        let sentence = text::refusal(&self.refusal);
        let main = html! {
            h1 { (title) }
            p id="problem" role="alert" { (sentence) @if self.refusal.code() == RefusalCode::Unavailable { " " (self.money) }
            }
            p class="quiet" { @if self.refusal.code() != RefusalCode::Unavailable { (self.money) " " } (advice) }
            // A sentence for a whole error code leaves out names and numbers.
            @if Surroundings::apply(None, || text::refusal(&self.refusal)) != self.refusal.message {
                details { summary { (t!("error-technical-details")) } p lang="en" { (self.refusal.message) } }
            }
            @if let Some(form) = &self.form { (form) }
            div class="acts" { a class="act" href=(self.back) { (t!("common-back")) } }
        };
        let headers = [("content-type", "text/html; charset=utf-8")];
        let text = page.with(&main).into_string();
        (problem::status(&self.refusal), headers, text).into_response()
    }
}
