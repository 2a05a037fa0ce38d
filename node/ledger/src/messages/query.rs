//! Reads of messages.

use dctrl_proto::v1::{ListMessagesRequest, MessageList, Refusal, SiteMessage};

use crate::core::audience::{self, Reader};
use crate::core::refuse::denied;
use crate::core::{page, tables};
use crate::{StateRead, messages};

/// Those of a site before a time, the newest first.
///
/// # Errors
/// UNAUTH for strangers, DENIED for who is no member there, whether there is such a site or not.
pub fn messages(
    state: &dyn StateRead,
    reader: &Reader,
    asked: &ListMessagesRequest,
) -> Result<MessageList, Refusal> {
    audience::require_known(reader)?;
    let site_id = &asked.site_id;
    let any = || {
        messages::fact(SiteMessage {
            site_id: site_id.clone(),
            ..SiteMessage::default()
        })
    };
    if !audience::shows(state, reader, any) {
        return Err(denied(
            "reader.role",
            "Messages are for the members of their site.",
        ));
    }
    let after = (asked.before_ms > 0).then(|| messages::key(site_id, asked.before_ms));
    let time = |one: &SiteMessage| one.time_ms.to_string();
    let page = page::filtered(
        state,
        &messages::of(site_id),
        after,
        page::few(asked.limit),
        tables::decode,
        |_| true,
        time,
    )
    .within_bytes(time);
    Ok(MessageList {
        height: tables::meta(state).height,
        next_before_ms: page.next.parse().unwrap_or_default(),
        messages: page.rows,
    })
}
