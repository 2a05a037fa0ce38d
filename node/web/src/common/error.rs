//! Error pages. They say what went wrong, whether money moved, and what to do next.

use axum::response::{IntoResponse, Response};
use dctrl_http::problem;
use dctrl_proto::v1::{Refusal, RefusalCode};
use dctrl_ui::components::page::Page;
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
    money: &'static str,
}

impl ErrorPage {
    /// An error that happened before anything could be paid. `back` is the page to return to.
    pub(crate) fn before_payment(refusal: Refusal, back: impl Into<String>) -> Self {
        Self {
            refusal,
            back: back.into(),
            money: "No money has moved. ",
        }
    }

    /// An error that happened after an action was submitted.
    pub(crate) fn after_action(refusal: Refusal, back: impl Into<String>) -> Self {
        let mut error = Self::before_payment(refusal, back);
        if error.refusal.code() == RefusalCode::Unavailable {
            error.money =
                "It may still happen. If you reload this very page, it happens only once. ";
        }
        error
    }

    /// An error about a purchase that may have been paid.
    pub(crate) fn after_purchase(refusal: Refusal, back: impl Into<String>) -> Self {
        Self {
            refusal,
            back: back.into(),
            money: "What you have paid is not lost: keep the address of this page. ",
        }
    }
}

impl From<Refusal> for ErrorPage {
    fn from(refusal: Refusal) -> Self {
        Self {
            refusal,
            back: "/".to_owned(),
            money: "",
        }
    }
}

impl IntoResponse for ErrorPage {
    fn into_response(self) -> Response {
        let (title, advice) = match self.refusal.code() {
            RefusalCode::Notfound => ("There is nothing here", "The link may be old or mistyped."),
            RefusalCode::Exhausted | RefusalCode::Unavailable => {
                ("Not at this moment", "Try again in a little while.")
            }
            _ => (
                "That does not work",
                "Try something else, or ask whoever runs this place.",
            ),
        };
        let page = Page {
            title,
            site: "DCTRL",
            ..Page::default()
        };
        let main = html! {
            h1 { (title) }
            p id="problem" {
                (self.refusal.message)
                @if self.refusal.code() == RefusalCode::Unavailable { " " (self.money) }
            }
            p class="quiet" { @if self.refusal.code() != RefusalCode::Unavailable { (self.money) } (advice) }
            div class="acts" { a class="act" href=(self.back) { "Back" } }
        };
        let headers = [("content-type", "text/html; charset=utf-8")];
        let text = page.with(&main).into_string();
        (problem::status(&self.refusal), headers, text).into_response()
    }
}
