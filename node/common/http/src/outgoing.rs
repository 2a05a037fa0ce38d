//! The settings that all outgoing HTTP requests start from.
//!
//! - Every request has a deadline, from the name lookup to the last byte of the response.
//! - Redirects are not followed, because they could carry a token or a password to another host.
//! - Proxy variables in the environment are ignored: a request goes to the configured address.
//! - An error status is returned as a response, so that the caller can read its body.
//! - Certificates are checked against Mozilla's root certificates, which are compiled in.
//!
//! A caller changes what it needs on the builder, and limits the size of the body that it reads.

use std::time::Duration;

use ureq::{Agent, config::ConfigBuilder, typestate::AgentScope};

/// Starts the configuration of an agent whose requests fail after `timeout`.
pub fn config(timeout: Duration) -> ConfigBuilder<AgentScope> {
    streaming_config().timeout_global(Some(timeout))
}

/// Like [`config`], for responses that may go on for ever. The caller must set a timeout for each
/// step before the response's body.
pub fn streaming_config() -> ConfigBuilder<AgentScope> {
    Agent::config_builder()
        .max_redirects(0)
        .proxy(None)
        .http_status_as_error(false)
        .user_agent("dctrl")
}
