//! Topics of the bus: segments joined by `.`, and how a subscription matches.
//!
//! A subscription is an exact topic, or a prefix that ends in `.`, or empty
//! for everything. Matching is by whole segments: `site1` never matches
//! `site10`.

use crate::reason;
use crate::v1::{Refusal, RefusalCode};

/// Patterns of one inbox or webhook.
const PATTERNS_MAX: usize = 32;

/// Longest topic, bytes.
pub const TOPIC_BYTES_MAX: usize = 64;

/// Topic of the uncertified hint that names the last final height.
pub const TIP_HINT: &str = "_tip";

/// Topic of the empty hint that tells a node's mailer that an email is ready.
pub const MAIL_HINT: &str = "_mail";

/// The prefix of a subscriber's private topic; see [`own`].
pub const OWN: &str = "@me.";

/// Whether `subscription` covers `topic`.
#[must_use]
pub fn matches(subscription: &str, topic: &str) -> bool {
    if subscription.is_empty() {
        return !topic.starts_with('_');
    }
    if subscription.ends_with('.') {
        topic.starts_with(subscription)
    } else {
        topic == subscription
    }
}

/// Whether any of `subscriptions` covers `topic`; no subscription means all.
#[must_use]
pub fn matches_any(subscriptions: &[String], topic: &str) -> bool {
    subscriptions.is_empty() || subscriptions.iter().any(|one| matches(one, topic))
}

/// [`matches_any`] for patterns, in which `*` stands for one whole segment.
#[must_use]
pub fn fits_any(patterns: &[String], topic: &str) -> bool {
    patterns.is_empty() || patterns.iter().any(|pattern| meets(pattern, topic))
}

/// Whether a pattern matches a topic. A topic that ends in `.` stands for any topic below it.
#[must_use]
pub fn meets(pattern: &str, topic: &str) -> bool {
    let mut segments = topic.split('.');
    for wanted in pattern.split('.') {
        match (wanted, segments.next()) {
            ("", Some(_)) | (_, Some("")) => return true,
            (_, Some(segment)) if wanted == "*" || wanted == segment => {}
            _ => return false,
        }
    }
    segments.next().is_none()
}

/// # Errors
/// INVALID if there are too many patterns, or one is malformed.
pub fn check_patterns(patterns: &[String]) -> Result<(), Refusal> {
    let refuse = |field: &str, reason| Err(Refusal::new(RefusalCode::Invalid, reason).at(field));
    if patterns.len() > PATTERNS_MAX {
        return refuse("topics", reason!("topic.pattern/count", max = PATTERNS_MAX));
    }
    let plain = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_');
    let is_segment = |one: &str| one == "*" || (!one.is_empty() && one.bytes().all(plain));
    for (at, pattern) in patterns.iter().enumerate() {
        let bare = pattern.strip_suffix('.').unwrap_or(pattern);
        if pattern.len() > TOPIC_BYTES_MAX || !bare.split('.').all(is_segment) {
            return refuse(&format!("topics[{at}]"), reason!("topic.pattern/format"));
        }
    }
    Ok(())
}

/// The subscriptions that a subscriber is allowed. It receives only topics that they cover.
pub type Grants = std::sync::Arc<[String]>;

/// The intersection of the requested subscriptions (none means all) with the granted ones.
#[must_use]
pub fn within(asked: &[String], granted: &[String]) -> Vec<String> {
    let all = [String::new()];
    let asked = if asked.is_empty() { &all } else { asked };
    let narrower = |one: &String, grant: &String| {
        let narrower = if covers(grant, one) { one } else { grant };
        (covers(grant, one) || covers(one, grant)).then(|| narrower.clone())
    };
    let both = |one| granted.iter().filter_map(move |grant| narrower(one, grant));
    asked.iter().flat_map(both).collect()
}

/// Whether all that `other` covers is covered by `subscription`.
fn covers(subscription: &str, other: &str) -> bool {
    other == subscription || (!other.is_empty() && matches(subscription, other))
}

/// [`within`] for a subscription in its ZeroMQ form, which can be any prefix.
#[must_use]
pub fn wire_within(prefix: &[u8], granted: &[String]) -> Vec<Vec<u8>> {
    let narrower = |grant: &String| {
        let grant = wire_subscription(grant);
        if prefix.starts_with(&grant) {
            Some(prefix.to_vec())
        } else {
            grant.starts_with(prefix).then_some(grant)
        }
    };
    granted.iter().filter_map(narrower).collect()
}

/// The private topic on which a subscriber is told of refused subscriptions. No certified frame
/// uses it.
#[must_use]
pub fn own(curve_key: &[u8; 32]) -> String {
    format!("{OWN}{}", hex::encode(curve_key))
}

/// ZeroMQ part 0 of a frame: the topic and a zero byte, so that ZeroMQ's
/// prefix matching cannot confuse `machine.m1` with `machine.m10`.
#[must_use]
pub fn wire(topic: &str) -> Vec<u8> {
    let mut bytes = topic.as_bytes().to_vec();
    bytes.push(0);
    bytes
}

/// The ZeroMQ subscription prefix of a subscription.
#[must_use]
pub fn wire_subscription(subscription: &str) -> Vec<u8> {
    if subscription.is_empty() || subscription.ends_with('.') {
        subscription.as_bytes().to_vec()
    } else {
        wire(subscription)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_subscription_matches_whole_segments_only() {
        assert!(matches("machine.m1.order", "machine.m1.order"));
        assert!(matches("machine.m1.", "machine.m1.order"));
        assert!(!matches("machine.m1", "machine.m10"));
        assert!(!matches("machine.m1.", "machine.m10.order"));
        assert!(!matches("auth", "authx"));
        assert!(matches("", "vend.m1"));
        assert!(!matches("", TIP_HINT));
    }

    #[test]
    fn a_star_stands_for_one_whole_segment() {
        let fits = |pattern: &str, topic| fits_any(&[pattern.to_owned()], topic);
        assert!(fits("machine.*.status", "machine.m1.status") && fits("*.m1.", "machine.m1.order"));
        assert!(!fits("machine.*", "machine.m1.status") && !fits("machine.*.status", "machine.m1"));
        assert!(!fits("auth", "authx") && !fits("vend.", "vend") && fits_any(&[], "tab"));
        for bad in ["", ".", "a..b", "ma*", "a b", "vend.#"] {
            assert!(check_patterns(&[bad.to_owned()]).is_err(), "{bad}");
        }
    }

    #[test]
    fn what_is_asked_for_is_narrowed_to_what_is_granted() {
        let text = |all: &[&str]| -> Vec<String> { all.iter().map(|one| (*one).into()).collect() };
        let granted = text(&["price.", "machine.m1.", "vend.m1"]);
        let left = |asked: &[&str]| within(&text(asked), &granted);
        assert_eq!(left(&[]), granted, "all means all that is granted");
        assert_eq!(
            left(&["price.EUR", "vend.m1"]),
            text(&["price.EUR", "vend.m1"])
        );
        assert_eq!(left(&["machine."]), text(&["machine.m1."]));
        assert_eq!(left(&["machine.m1.order"]), text(&["machine.m1.order"]));
        assert_eq!(
            left(&["tab", "machine.m10.order", "vend.m10", "price"]),
            text(&[])
        );
        assert_eq!(within(&[], &text(&[""])), text(&[""]));
        assert_eq!(within(&text(&["tab"]), &text(&[""])), text(&["tab"]));
    }

    #[test]
    fn any_prefix_is_narrowed_on_the_wire() {
        let granted = ["price.".to_owned(), "vend.m1".to_owned()];
        assert_eq!(wire_within(b"", &granted), [&b"price."[..], b"vend.m1\0"]);
        assert_eq!(wire_within(b"price.EUR\0", &granted), [b"price.EUR\0"]);
        assert_eq!(wire_within(b"vend.m1", &granted), [b"vend.m1\0"]);
        assert!(wire_within(b"vend.m10\0", &granted).is_empty());
        assert_eq!(wire_within(b"tab\0", &[String::new()]), [b"tab\0"]);
    }

    #[test]
    fn the_wire_form_keeps_zeromq_from_matching_a_longer_topic() {
        assert!(!wire("machine.m10").starts_with(&wire_subscription("machine.m1")));
        assert!(wire("machine.m1.order").starts_with(&wire_subscription("machine.m1.")));
    }
}
