//! A blocking HTTP client for the processes under test.

use std::{io::Read, sync::LazyLock, time::Duration};

use anyhow::Result;
use serde_json::Value;

static AGENT: LazyLock<ureq::Agent> = LazyLock::new(|| {
    let config = ureq::Agent::config_builder().timeout_global(Some(Duration::from_secs(30)));
    config
        .http_status_as_error(false)
        .max_redirects(0)
        .proxy(None)
        .build()
        .into()
});

/// An HTTP response.
#[derive(Debug)]
pub struct Answer {
    /// Its status.
    pub status: u16,
    /// The body as JSON, or as a single string if it is not JSON.
    pub body: Value,
}

impl Answer {
    /// A field of the body; empty if there is none.
    #[must_use]
    pub fn text(&self, name: &str) -> &str {
        self.body[name].as_str().unwrap_or_default()
    }
}

/// Sends a request, and returns the status and the body as a stream.
///
/// # Errors
/// If no answer begins.
pub fn stream(
    method: &str,
    url: &str,
    headers: &[(&str, &str)],
    body: &str,
) -> Result<(u16, impl Read + use<>)> {
    let mut request = http::Request::builder().method(method).uri(url);
    for (name, value) in headers {
        request = request.header(*name, *value);
    }
    let answer = match method {
        "GET" => AGENT.run(request.body(())?)?,
        _ => AGENT.run(request.body(body)?)?,
    };
    Ok((answer.status().as_u16(), answer.into_body().into_reader()))
}

/// Sends a request, and reads the whole response.
///
/// # Errors
/// If there is no response.
pub fn ask(method: &str, url: &str, headers: &[(&str, &str)], body: &str) -> Result<Answer> {
    let (status, body) = stream(method, url, headers, body)?;
    let text = std::io::read_to_string(body)?;
    Ok(Answer {
        status,
        body: serde_json::from_str(&text).unwrap_or(Value::String(text)),
    })
}

/// Sends JSON.
///
/// # Errors
/// As [`ask`].
pub fn post(url: &str, body: &Value) -> Result<Answer> {
    ask(
        "POST",
        url,
        &[("content-type", "application/json")],
        &body.to_string(),
    )
}
