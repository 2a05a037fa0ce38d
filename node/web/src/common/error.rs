//! Error pages. They say what went wrong, whether money moved, and what to do next.

use axum::response::{IntoResponse, Response};
use dctrl_http::problem;
use dctrl_proto::v1::{Refusal, RefusalCode};
use dctrl_ui::components::page::Page;
use maud::html;

/// A refusal as a page.
pub(crate) struct Fault {
    refusal: Refusal,
    back: String,
    /// What has become of the reader's money.
    money: &'static str,
}

impl Fault {
    /// Before anything could be paid, with the place to go back to.
    pub(crate) fn unpaid(refusal: Refusal, back: impl Into<String>) -> Self {
        Self {
            refusal,
            back: back.into(),
            money: "No money has moved. ",
        }
    }

    /// Of an action that was handed in.
    pub(crate) fn of_action(refusal: Refusal, back: impl Into<String>) -> Self {
        let mut fault = Self::unpaid(refusal, back);
        if fault.refusal.code() == RefusalCode::Unavailable {
            fault.money =
                "It may still happen. If you reload this very page, it happens only once. ";
        }
        fault
    }

    /// Of a purchase that may have been paid.
    pub(crate) fn of_purchase(refusal: Refusal, back: impl Into<String>) -> Self {
        Self {
            refusal,
            back: back.into(),
            money: "What you have paid is not lost: keep the address of this page. ",
        }
    }
}

impl From<Refusal> for Fault {
    fn from(refusal: Refusal) -> Self {
        Self {
            refusal,
            back: "/".to_owned(),
            money: "",
        }
    }
}

impl IntoResponse for Fault {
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
            p { (self.refusal.message) }
            p class="quiet" { (self.money) (advice) }
            div class="acts" { a class="act" href=(self.back) { "Back" } }
        };
        let headers = [("content-type", "text/html; charset=utf-8")];
        let text = page.with(&main).into_string();
        (problem::status(&self.refusal), headers, text).into_response()
    }
}
