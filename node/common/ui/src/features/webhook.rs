//! Describes a webhook's state and scope.

use dctrl_proto::v1::Webhook;

/// Whether somebody has to do something about it.
#[must_use]
pub fn needs_a_person(hook: &Webhook) -> bool {
    hook.senders.is_empty() || (hook.paused && !hook.trouble.is_empty())
}

/// How it fares, in a sentence or two.
#[must_use]
pub fn state(hook: &Webhook) -> String {
    let trouble = &hook.trouble;
    match (hook.paused, hook.failures) {
        _ if hook.senders.is_empty() => {
            "None of its senders is a node any more: name others with `dctrl webhooks set --sender`.".to_owned()
        }
        (true, _) if trouble.is_empty() => "Paused. Its events wait.".to_owned(),
        (true, _) => format!("Paused ({trouble}). Its events wait."),
        (false, 0) => "Running.".to_owned(),
        (false, tries) => format!("Try {tries} has failed ({trouble}). It is tried again."),
    }
}

/// What it sends, and who does.
#[must_use]
pub fn scope(hook: &Webhook) -> String {
    let topics = if hook.topics.is_empty() {
        "All topics".to_owned()
    } else {
        format!("Topics {}", hook.topics.join(" "))
    };
    let senders: Vec<&str> = hook.senders.iter().map(|wrap| wrap.node.as_str()).collect();
    format!(
        "{topics} · sent by {} · {} delivered",
        senders.join(", "),
        hook.delivered
    )
}
