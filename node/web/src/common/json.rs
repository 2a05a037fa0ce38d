//! JSON requests and responses, for scripts and other programs.

use axum::{
    Json,
    response::{IntoResponse, Response},
};
use dctrl_http::problem;
use dctrl_proto::v1::{Refusal, RefusalCode};
use serde::{Serialize, de::DeserializeOwned};

/// A refusal in the format of the REST API.
pub(crate) struct Problem(Refusal);

impl From<Refusal> for Problem {
    fn from(refusal: Refusal) -> Self {
        Self(refusal)
    }
}

impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        problem::refused(&Refusal {
            message: dctrl_ui::text::refusal(&self.0),
            ..self.0
        })
    }
}

pub(crate) fn read<T: DeserializeOwned>(body: &[u8]) -> Result<T, Refusal> {
    let body = body.strip_prefix("\u{feff}".as_bytes()).unwrap_or(body);
    serde_json::from_slice(body)
        .map_err(|error| Refusal::rule(RefusalCode::Invalid, "http.json", format!("{error}.")))
}

pub(crate) fn answer<T: Serialize>(result: Result<T, Refusal>) -> Result<Response, Problem> {
    Ok(Json(result?).into_response())
}
