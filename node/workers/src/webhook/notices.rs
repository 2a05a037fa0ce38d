//! Puts an event into a sentence for a club's chat.
//!
//! An event is the whole record, whatever has changed. It is news only if the time in the record is
//! that of its block. A chat is another company's server, so a notice names nobody but the
//! author of a message, and has no text that is meant for only some members.

use dctrl_api::Decryptor;
use dctrl_ledger::query;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{BusBody, Condition, PromiseKind, PromiseState, SiteId, Standing};
use dctrl_ui::{
    t,
    text::{Language, recorded},
};

/// The topics that have notices, each with a name for translations.
pub const NOTICES: [(&str, &str); 6] = [
    ("space", "space"),
    ("message.", "messages"),
    ("promise.", "tasks"),
    ("tool-fault", "tools"),
    ("condition.", "alarms"),
    ("membership", "applications"),
];

/// The notice for an event whose texts are decrypted, in the club's language.
pub(super) fn of(decryptor: &Decryptor<'_>, site_id: &SiteId, body: &BusBody) -> Option<String> {
    let club = query::club_facts(decryptor.state, site_id);
    let language = Language::find(&club.language).unwrap_or_else(Language::current);
    language.apply(|| sentence(decryptor, site_id, &club.name, body))
}

fn sentence(
    decryptor: &Decryptor<'_>,
    site_id: &SiteId,
    club: &str,
    body: &BusBody,
) -> Option<String> {
    let (state, now_ms) = (decryptor.state, body.time_ms);
    Some(match body.event.as_ref()? {
        Event::Space(it) if it.site_id == site_id && it.changed_ms == now_ms => match it.is_open {
            true => t!("notice-open", club = club),
            false => t!("notice-closed", club = club),
        },
        Event::Message(it) => {
            let is_for_all =
                it.site_id == site_id && it.group.is_empty() && it.member_ids.is_empty();
            if !is_for_all || it.version > 1 || !it.removed_by.is_empty() {
                return None;
            }
            let mut name = query::member(state, &it.author_id)?.name;
            decryptor.text(&mut name);
            if name.is_empty() || dctrl_proto::text::is_withheld(&name) {
                name = t!("notice-a-member");
            }
            t!("notice-message", name = name, text = it.text)
        }
        Event::Promise(it) => {
            let is_free = it.kind() == PromiseKind::Chore
                && it.state() == PromiseState::Pending
                && it.by_id.is_empty();
            let is_new = it.round == 1 && it.round_since_ms == now_ms;
            if !(is_free && is_new && query::is_site_list(state, &it.list_id, site_id)) {
                return None;
            }
            t!("notice-task", title = it.fields.as_ref()?.title)
        }
        Event::ToolFault(it) if it.site_id == site_id => {
            let tool = query::tool(state, &it.tool_id)?;
            match it.removed {
                false if it.time_ms == now_ms => {
                    t!("notice-tool-locked", tool = tool.name(), reason = it.reason)
                }
                true if !tool.is_locked => t!(
                    "notice-tool-repaired",
                    tool = tool.name(),
                    reason = it.reason
                ),
                _ => return None,
            }
        }
        Event::Condition(it) => of_machine(it, now_ms)?,
        Event::Membership(it)
            if it.site_id == site_id
                && it.standing() == Standing::Applied
                && it.applied_ms == now_ms =>
        {
            t!("notice-application", club = club)
        }
        _ => return None,
    })
}

/// What has just begun or ended at a machine.
fn of_machine(condition: &Condition, now_ms: u64) -> Option<String> {
    let mut raised = condition.readings.iter();
    let alarm = raised
        .find(|it| it.alarm && it.mailed_ms == now_ms)
        .map(|it| {
            let (machine, words) = (&condition.machine_id, recorded(&it.words));
            t!("notice-alarm", machine = machine, words = words)
        });
    alarm.or_else(|| {
        let mut all = condition.incidents.iter();
        let it = all.rfind(|it| it.since_ms.max(it.ended_ms) == now_ms)?;
        Some(match it.ended_ms {
            0 => recorded(&it.text),
            _ => t!("recorded-incident-over", why = recorded(&it.text)),
        })
    })
}
