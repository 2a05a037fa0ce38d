//! Validates webhook URLs and tracks delivery progress.

use crate::position::Cursor;
use crate::reason;
use crate::v1::{Refusal, RefusalCode, Webhook, WebhookReport};

/// How long one node holds a webhook exclusively, after claiming it or after its last report.
pub const LEASE_MS: u64 = 30_000;
/// How long each fallback node waits after the previous one before it claims a webhook.
pub const TURN_MS: u64 = 3_000;
const URL_BYTES_MAX: usize = 500;

/// Checks the form of a URL. Each node still decides for itself whether to connect to it.
///
/// # Errors
/// INVALID unless it is a plain HTTP or HTTPS URL.
pub fn check_url(url: &str) -> Result<(), Refusal> {
    let rest = ["https://", "http://"]
        .iter()
        .find_map(|scheme| url.strip_prefix(scheme));
    let host = rest
        .and_then(|rest| rest.split(['/', '?']).next())
        .unwrap_or_default();
    let plain = |byte: u8| byte.is_ascii_graphic() && !br#"\"<>`#"#.contains(&byte);
    let reason = if host.is_empty() {
        reason!("webhook.url/host")
    } else if host.contains('@') {
        reason!("webhook.url/password")
    } else if url.len() > URL_BYTES_MAX || !url.bytes().all(plain) {
        reason!("webhook.url/characters", max = URL_BYTES_MAX)
    } else {
        return Ok(());
    };
    Err(Refusal::new(RefusalCode::Invalid, reason).at("url"))
}

impl Webhook {
    /// The position up to which all events have been handled.
    #[must_use]
    pub fn cursor(&self) -> Cursor {
        Cursor {
            height: self.after_height,
            sub_index: self.after_sub_index,
        }
    }

    /// Advances the cursor to `to`. It never moves backwards.
    pub fn pass(&mut self, to: Cursor) {
        let to = to.max(self.cursor());
        (self.after_height, self.after_sub_index) = (to.height, to.sub_index);
    }
}

impl WebhookReport {
    /// Whether the receiver has taken an event.
    #[must_use]
    pub fn is_delivered(&self) -> bool {
        (200..300).contains(&self.code)
    }

    /// Whether the event has to be tried again.
    #[must_use]
    pub fn is_failure(&self) -> bool {
        !self.is_delivered() && (self.code != 0 || !self.trouble.is_empty())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_url_has_a_host_and_nothing_hidden() {
        for good in [
            "https://example.org",
            "https://example.org/a@b?c=%20",
            "http://[::1]:80/",
        ] {
            assert_eq!(check_url(good), Ok(()));
        }
        let long = format!("https://example.org/{}", "a".repeat(500));
        for bad in [
            "example.org",
            "https:///a",
            "ftp://a",
            "https://u:p@a/",
            "https://a/\r\nX: y",
            "https://ä.org",
            &long,
        ] {
            assert_eq!(check_url(bad).unwrap_err().rule, "webhook.url", "{bad}");
        }
    }
}
