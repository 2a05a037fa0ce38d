//! Describes a webhook's state and scope.

use dctrl_proto::v1::Webhook;

/// A chat names no senders, because its club's data custodians send it.
fn lacks_senders(hook: &Webhook) -> bool {
    hook.senders.is_empty() && hook.chat.is_none()
}

/// Whether somebody has to do something about it.
#[must_use]
pub fn needs_a_person(hook: &Webhook) -> bool {
    lacks_senders(hook) || (hook.paused && !hook.trouble.is_empty())
}

/// How it fares, in a sentence or two.
#[must_use]
pub fn state(hook: &Webhook) -> String {
    let trouble = crate::text::recorded(&hook.trouble);
    match (hook.paused, hook.failures) {
        _ if lacks_senders(hook) => {
            t!("webhook-none-of-its-senders")
        }
        (true, _) if trouble.is_empty() => t!("webhook-paused-its-events-wait"),
        (true, _) => t!("webhook-paused-after-trouble", trouble = trouble),
        (false, 0) => t!("webhook-running"),
        (false, tries) => t!(
            "webhook-try-has-failed-it",
            tries = tries,
            trouble = trouble
        ),
    }
}

/// Says what a webhook sends, and who sends it.
#[must_use]
pub fn scope(hook: &Webhook) -> String {
    let topics = if hook.topics.is_empty() {
        t!("webhook-all-topics")
    } else {
        t!("webhook-topics", topics = hook.topics.join(" "))
    };
    let senders: Vec<String> = match hook.chat {
        Some(_) => vec![t!("webhook-custodians")],
        None => hook.senders.iter().map(|wrap| wrap.node.clone()).collect(),
    };
    t!(
        "webhook-sent-by-delivered",
        topics = topics,
        senders = senders.join(", "),
        delivered = hook.delivered
    )
}
