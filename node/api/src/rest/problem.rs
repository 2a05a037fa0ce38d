//! What the service refuses, as problems after RFC 9457.

use axum::{http::StatusCode, response::Response};
use dctrl_http::problem;
use tonic::{Code, Status};

/// The same refusal as on gRPC.
pub(super) fn problem(status: &Status) -> Response {
    let refusal = crate::refusal::of(status);
    match status.code() {
        Code::DeadlineExceeded => problem::answer(StatusCode::GATEWAY_TIMEOUT, &refusal),
        _ => problem::refused(&refusal),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn who_waited_too_long_gets_no_report_of_failure() {
        let late = problem(&Status::deadline_exceeded("too late"));
        assert_eq!(late.status(), StatusCode::GATEWAY_TIMEOUT);
        let fault = problem(&Status::internal("broken"));
        assert_eq!(fault.status(), StatusCode::INTERNAL_SERVER_ERROR);
    }
}
