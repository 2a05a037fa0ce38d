//! Delivers events to webhooks, following the Standard Webhooks specification. [`WebhookSender`]
//! decides what is due, and [`WebhookClient`] makes the requests.
//!
//! The URL comes from an operator of some site, and the network is that of this node's operator.
//! So a node goes only to public addresses and only by TLS, unless its own settings say otherwise.

mod chat;
mod delivery;
mod notices;
mod public;
mod sender;

use std::time::{Duration, UNIX_EPOCH};

use dctrl_host::clock::now_s;
use dctrl_http::outgoing;
use dctrl_proto::v1::{BusBody, BusFrame, Webhook};
use serde::Deserialize;
use serde_json::json;
use ureq::{
    Agent, Body, Error,
    http::{Response, Uri},
    unversioned::transport::DefaultConnector,
};

pub use chat::{ChatAddress, Chats};
pub use notices::NOTICES;
use public::OnlyPublic;
pub use sender::WebhookSender;

/// The timeout for one whole delivery attempt.
pub const TIMEOUT: Duration = Duration::from_secs(15);

/// The keys of `[webhooks]`.
#[derive(Clone, Debug, Deserialize)]
pub struct WebhookClient {
    /// Whether this node sends webhooks.
    pub send: bool,
    /// `HOST:PORT` of receivers that may be on the local network, or without TLS.
    #[serde(default)]
    pub private: Vec<String>,
}

/// What is posted.
#[derive(Clone, Debug)]
pub struct Message {
    /// The message's id, which is the same on every attempt and on every node.
    pub id: String,
    /// JSON.
    pub body: String,
}

/// What a receiver has answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reply {
    /// The HTTP status code.
    pub code: u16,
    /// The seconds in `Retry-After`, or 0 if it gives none.
    pub retry_after_s: u32,
}

impl Message {
    /// Builds the message for one event.
    #[must_use]
    pub fn new(hook: &Webhook, bus_body: &BusBody, frame: &BusFrame) -> Self {
        let (data, cluster) = (json!(bus_body), hex::encode(&bus_body.cluster));
        let kind = data["event"]
            .as_object()
            .and_then(|event| event.keys().next());
        let time =
            humantime::format_rfc3339_millis(UNIX_EPOCH + Duration::from_millis(bus_body.time_ms));
        Self {
            // After a restore, a height can come again with other events.
            id: format!(
                "msg_{cluster:.16}_{}_{}_{}_{}_{}",
                hook.site_id, hook.id, bus_body.height, bus_body.sub_index, bus_body.time_ms
            ),
            body:
                json!({"type": kind, "timestamp": time.to_string(), "data": data, "frame": frame})
                    .to_string(),
        }
    }
}

impl WebhookClient {
    /// Posts it once, and follows no redirect. `sign` is given the time of this try.
    ///
    /// # Errors
    /// Why there is no answer, for the site's operators.
    pub fn post(
        &self,
        url: &str,
        message: &Message,
        sign: impl FnOnce(u64) -> String,
    ) -> Result<Reply, &'static str> {
        let time_s = now_s();
        let answer = self
            .agent(url)?
            .post(url)
            .header("content-type", "application/json")
            .header("webhook-id", &message.id)
            .header("webhook-timestamp", time_s)
            .header("webhook-signature", sign(time_s))
            .send(&message.body);
        reply(answer)
    }

    /// Posts a form with one field, with the same restrictions as a webhook.
    pub(crate) fn post_form(
        &self,
        url: &str,
        name: &str,
        value: &str,
    ) -> Result<Reply, &'static str> {
        reply(self.agent(url)?.post(url).send_form([(name, value)]))
    }

    /// Fetches a URL for a program, with the same restrictions as a webhook and without redirects.
    ///
    /// # Errors
    /// Why there is no answer, for the site's operators.
    pub fn get(&self, url: &str, bytes_max: usize) -> Result<Vec<u8>, &'static str> {
        let mut answer = self
            .agent(url)?
            .get(url)
            .call()
            .map_err(|error| trouble(&error))?;
        if !answer.status().is_success() {
            return Err("the server has answered with an error or a redirect");
        }
        let body = answer
            .body_mut()
            .with_config()
            .limit(bytes_max as u64 + 1)
            .read_to_vec();
        body.map_err(|_| "the answer is too long or cut off")
    }

    /// False if the URL alone shows that this node will not connect to it.
    #[must_use]
    pub fn may_go(&self, url: &str) -> bool {
        self.agent(url).is_ok()
    }

    fn agent(&self, url: &str) -> Result<Agent, &'static str> {
        let url: Uri = url.parse().map_err(|_| "the URL cannot be read")?;
        let is_tls = url.scheme_str() == Some("https");
        let port = url.port_u16().unwrap_or(if is_tls { 443 } else { 80 });
        let endpoint = format!("{}:{port}", url.host().unwrap_or_default());
        let config = outgoing::config(TIMEOUT).build();
        if self
            .private
            .iter()
            .any(|one| one.trim().eq_ignore_ascii_case(&endpoint))
        {
            Ok(config.new_agent())
        } else if is_tls {
            Ok(Agent::with_parts(
                config,
                DefaultConnector::new(),
                OnlyPublic,
            ))
        } else {
            Err("the URL has no TLS, and `webhooks.private` does not name its host and port")
        }
    }
}

fn reply(answer: Result<Response<Body>, Error>) -> Result<Reply, &'static str> {
    let answer = answer.map_err(|error| trouble(&error))?;
    let wait = answer
        .headers()
        .get("retry-after")
        .and_then(|value| value.to_str().ok()?.trim().parse().ok());
    Ok(Reply {
        code: answer.status().as_u16(),
        retry_after_s: wait.unwrap_or_default(),
    })
}

/// Never the receiver's own words: they would stand in the ledger.
fn trouble(error: &Error) -> &'static str {
    match error {
        Error::HostNotFound => {
            "the host has no public address, and `webhooks.private` does not name it"
        }
        Error::Timeout(_) => "the receiver has not answered in 15 seconds",
        Error::Io(error) if error.kind() == std::io::ErrorKind::InvalidData => {
            "the receiver's certificate or TLS is not good"
        }
        Error::Protocol(_) | Error::LargeResponseHeader(..) => "the receiver speaks no HTTP",
        _ => "the receiver cannot be reached",
    }
}

#[cfg(test)]
mod tests {
    use std::{
        io::{Read, Write},
        net::TcpListener,
        thread,
    };

    use super::*;

    fn post(private: &[String], url: &str) -> Result<Reply, &'static str> {
        let message = Message {
            id: "msg_1".into(),
            body: "{}".into(),
        };
        WebhookClient {
            send: true,
            private: private.to_vec(),
        }
        .post(url, &message, |_| "v1,x".into())
    }

    #[test]
    fn the_own_network_is_reached_only_where_it_is_named_and_no_redirect_is_followed() {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let endpoint = listener.local_addr().unwrap();
        for url in [
            format!("http://{endpoint}/"),
            format!("https://{endpoint}/"),
            format!("https://localhost:{}/", endpoint.port()),
        ] {
            assert!(
                post(&["127.0.0.1".into()], &url)
                    .unwrap_err()
                    .contains("webhooks.private"),
                "{url}"
            );
        }
        let receiver = thread::spawn(move || {
            let (mut stream, mut heard) = (listener.accept().unwrap().0, Vec::new());
            while !heard.ends_with(b"{}") {
                let mut byte = [0];
                stream.read_exact(&mut byte).unwrap();
                heard.extend(byte);
            }
            write!(stream, "HTTP/1.1 307 x\r\nlocation: http://{endpoint}/on\r\nretry-after: 7\r\ncontent-length: 0\r\n\r\n").unwrap();
            String::from_utf8(heard).unwrap()
        });
        assert_eq!(
            post(&[endpoint.to_string()], &format!("http://{endpoint}/first")),
            Ok(Reply {
                code: 307,
                retry_after_s: 7
            })
        );
        assert!(
            receiver.join().unwrap().starts_with("POST /first"),
            "nobody came before"
        );
    }
}
