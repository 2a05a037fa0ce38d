//! Reads of messages.

use std::cell::Cell;

use dctrl_proto::v1::{ListMessagesRequest, MessageList, Refusal, SiteMessage};

use crate::StateRead;
use crate::community::messages;
use crate::core::audience::{self, Reader};
use crate::core::refuse::denied;
use crate::core::{page, tables};
use crate::identity::visibility;

/// A site's messages before a given time, newest first.
///
/// # Errors
/// UNAUTH for strangers. DENIED for non-members, whether or not the site exists.
pub fn messages(
    state: &dyn StateRead,
    reader: &Reader,
    asked: &ListMessagesRequest,
) -> Result<MessageList, Refusal> {
    audience::require_known(reader)?;
    let site_id = &asked.site_id;
    let any = || {
        messages::record(SiteMessage {
            site_id: site_id.clone(),
            ..SiteMessage::default()
        })
    };
    if !visibility::shows(state, reader, any) {
        return Err(denied(reason!("reader.role/messages")));
    }
    let after = (asked.before_ms > 0).then(|| messages::key(site_id, asked.before_ms));
    let time = |one: &SiteMessage| one.time_ms.to_string();
    let looked_at = Cell::new(0);
    let page = page::filtered(
        state,
        &messages::of(site_id),
        after,
        page::few(asked.limit),
        tables::decode,
        |one| {
            looked_at.set(one.time_ms);
            visibility::shows(state, reader, || messages::record(one.clone()))
        },
        time,
    )
    .within_bytes(time);
    Ok(MessageList {
        height: tables::meta(state).height,
        next_before_ms: match page.next.as_str() {
            "" => 0,
            // It is no time if the page ends amid very many for others.
            next => next.parse().unwrap_or(looked_at.get()),
        },
        messages: page.rows,
    })
}
