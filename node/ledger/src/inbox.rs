//! Which events concern a member, a site or a machine. That follows from who may see a record now,
//! so somebody who has left a site no longer finds its earlier events either.

use dctrl_proto::site::Permission;
use dctrl_proto::topic::{check_patterns, meets};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{BusBody, InboxRequest, MachineId, MemberId, Refusal, SiteId};

use crate::StateRead;
use crate::core::audience::{Audience, Reader, audience_of, audiences, require_known};
use crate::core::refuse::{denied, ensure, invalid, not_found};
use crate::identity::sites::{self, rights};
use crate::identity::{machine_records, visibility};

/// The owner of an inbox.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Owner {
    /// A member's own events and messages to them, excluding what they see only as an officer.
    Member(MemberId),
    /// The events that a site's staff see, including those of the sites below it.
    Site(SiteId),
    /// The events whose topic names this machine.
    Machine(MachineId),
}

/// Resolves which inbox a request is for. `principal` names the reader, such as `member/alice`.
///
/// # Errors
/// DENIED if the reader may not read that inbox, whether or not it exists.
pub fn owner(
    state: &dyn StateRead,
    reader: &Reader,
    principal: &str,
    asked: &InboxRequest,
) -> Result<Owner, Refusal> {
    require_known(reader)?;
    let reads = |site_id: &SiteId| match reader {
        Reader::Staff(id) => rights::has(state, id, site_id, Permission::Read),
        Reader::Program(key) => visibility::reaches(state, key, site_id),
        _ => *reader == Reader::Officer,
    };

    match (&*asked.member_id, &*asked.site_id, &*asked.machine_id) {
        ("", "", "") => match principal.split_once('/') {
            Some(("member", id)) => Ok(Owner::Member(id.into())),
            Some(("machine", id)) => Ok(Owner::Machine(id.into())),
            _ => Err(denied(reason!("reader.role/no_inbox"))),
        },
        (id, "", "") => {
            ensure(principal.strip_prefix("member/") == Some(id), || {
                denied(reason!("reader.role/member_inbox"))
            })?;
            Ok(Owner::Member(id.into()))
        }
        ("", _, "") => {
            let id = &asked.site_id;
            ensure(reads(id), || denied(reason!("reader.role/site_inbox")))?;
            sites::find(state, id).ok_or_else(|| not_found(reason!("site/no_such")))?;
            Ok(Owner::Site(id.clone()))
        }
        ("", "", _) => {
            let id = &asked.machine_id;
            let machine = machine_records::find(state, id);
            let may = matches!(reader, Reader::Machine(own) if own == id)
                || reads(machine.as_ref().map_or(&SiteId::NONE, |one| &one.site));
            ensure(may, || denied(reason!("reader.role/machine_inbox")))?;
            Ok(Owner::Machine(machine?.id))
        }
        _ => Err(invalid("", reason!("inbox.owner"))),
    }
}

impl Owner {
    /// The subscriptions that cover every event this inbox can contain.
    #[must_use]
    pub fn topics(&self) -> Vec<String> {
        let mut all = Vec::new();
        for (topic, audience) in audiences() {
            match (self, audience) {
                (_, Audience::Everybody | Audience::Officers)
                | (Self::Member(_), Audience::Machine | Audience::Visitors(_))
                | (Self::Machine(_), Audience::Member(_)) => {}
                (Self::Machine(id), _) if topic.ends_with('.') => {
                    all.extend([format!("{topic}{id}"), format!("{topic}{id}.")]);
                }
                (Self::Machine(_), _) => {}
                _ => all.push(topic.to_owned()),
            }
        }
        all
    }

    /// Validates topic patterns. Actions must not call this, because new releases add topics.
    ///
    /// # Errors
    /// INVALID if a pattern cannot match anything in this inbox, such as `vend` without its dot.
    pub fn check_topics(&self, patterns: &[String]) -> Result<(), Refusal> {
        check_patterns(patterns)?;
        let mut topics = self.topics();
        let Some(at) = patterns
            .iter()
            .position(|pattern| !topics.iter().any(|topic| meets(pattern, topic)))
        else {
            return Ok(());
        };
        topics.sort();
        Err(invalid(
            format!("topics[{at}]"),
            reason!(
                "topic.unknown",
                pattern = patterns[at],
                topics = topics.join(" ")
            ),
        ))
    }

    /// Whether an event belongs in this inbox.
    #[must_use]
    pub fn is_concerned(&self, state: &dyn StateRead, body: &BusBody) -> bool {
        let (topic, Some(event)) = (body.topic.as_str(), &body.event) else {
            return false;
        };
        // Signs of life, and lists that the next one replaces.
        if matches!(
            event,
            Event::Beacon(_) | Event::DoorList(_) | Event::Allowance(_) | Event::ToolList(_)
        ) {
            return false;
        }
        match (self, audience_of(topic)) {
            (Self::Member(id), Audience::Member(whose) | Audience::Sale(whose)) => {
                !is_written_by(event, id) && visibility::includes(state, &whose(state, event), id)
            }
            (Self::Member(_), _) => false,
            (Self::Machine(id), _) => visibility::machine_in(topic) == Some(id),
            (Self::Site(id), _) => visibility::locations(state, topic, event, body.time_ms)
                .iter()
                .any(|at| sites::is_within(state, at, id)),
        }
    }
}

/// Nobody is notified of what they have said themselves.
fn is_written_by(event: &Event, member_id: &MemberId) -> bool {
    match event {
        Event::Message(it) if it.removed_by.is_empty() => it.author_id == member_id,
        Event::Message(it) => it.removed_by == member_id,
        _ => false,
    }
}
