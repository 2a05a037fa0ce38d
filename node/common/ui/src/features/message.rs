//! Describes who a message is addressed to.

use dctrl_proto::v1::SiteMessage;

use super::names::Names;

/// What follows the author's name, such as ` to staff`; nothing for one to all.
#[must_use]
pub fn readers(message: &SiteMessage, names: &Names) -> String {
    let group = (!message.group.is_empty()).then(|| t!("inventory-group", group = message.group));
    let all: Vec<String> = group
        .into_iter()
        .chain(message.member_ids.iter().map(|id| names.of(id).to_owned()))
        .collect();
    if all.is_empty() {
        String::new()
    } else {
        format!(" {}", t!("message-to", readers = all.join(", ")))
    }
}
