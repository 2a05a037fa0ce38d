//! Who may see which events. Each kind of record declares its audience once, next to its table.
//! Queries, streams and the bus all enforce it.

use dctrl_proto::topic::matches;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{ApiKey, MachineId, MemberId, Refusal, SiteId};

use crate::StateRead;
use crate::core::caller::Principal;
use crate::core::records::sources;
use crate::core::refuse::{denied, unauth};

/// The identity that a read request is checked against.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reader {
    /// A node, or an active federation operator, copayer, staff member or auditor. Sees everything.
    Officer,
    /// The agent of the machine with this id.
    Machine(MachineId),
    /// A member who also has the `read` permission at some sites.
    Staff(MemberId),
    /// The member with this id.
    Member(MemberId),
    /// A program with this API key.
    Program(Box<ApiKey>),
    /// Somebody whom the federation does not know.
    Anybody,
}

impl Reader {
    pub(crate) fn member_id(&self) -> Option<&MemberId> {
        match self {
            Self::Staff(id) | Self::Member(id) => Some(id),
            _ => None,
        }
    }
}

/// Who may see the events of a topic, in addition to officers.
#[derive(Clone, Copy)]
pub(crate) enum Audience {
    /// Public data, such as prices, products and the list of nodes.
    Everybody,
    /// Anyone who may see the record's site, and the machine named in the topic. The function is
    /// given the reader's member id, if they have one.
    Visitors(fn(&dyn StateRead, Option<&MemberId>, &Event) -> bool),
    /// The machine that the topic names, and staff of its site.
    Machine,
    /// The members who own the record, and the staff of their home sites.
    Member(fn(&dyn StateRead, &Event) -> Whose),
    /// The audiences of `Member` and `Machine` combined.
    Sale(fn(&dyn StateRead, &Event) -> Whose),
    /// Nobody else.
    Officers,
}

/// The owners of a record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Whose {
    /// These members. If the list is empty, the record belongs to the federation.
    Members(Vec<MemberId>),
    /// One member, at a site that need not be their home site.
    AtSite {
        member_id: MemberId,
        site_id: SiteId,
    },
    /// Only this circle. The staff of its members' home sites are not included.
    Circle(Circle),
    /// A guest, whose only credential is the record's id.
    Guests,
}

impl Whose {
    /// The given members, plus the signer if that is a member.
    pub(crate) fn of<'a>(ids: impl IntoIterator<Item = &'a MemberId>, signer: &str) -> Self {
        let signer = match Principal::decode(signer.as_bytes()) {
            Some(Principal::Member(id)) => Some(id),
            _ => None,
        };
        let ids = ids.into_iter().filter(|id| !id.is_empty()).cloned();
        Self::Members(ids.chain(signer).collect())
    }
}

/// A set of people, given by member id or by their role at a site.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Circle {
    pub(crate) members: Vec<MemberId>,
    /// Includes everyone with the `read` permission at these sites.
    pub(crate) staff_of: Vec<SiteId>,
    /// Includes the active members of these sites.
    pub(crate) people_of: Vec<SiteId>,
    pub(crate) among: Option<Among>,
}

/// Selected members of a site, who are included only while they belong to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Among {
    pub(crate) site_id: SiteId,
    /// May be empty.
    pub(crate) group: String,
    pub(crate) member_ids: Vec<MemberId>,
}

impl Circle {
    /// The members of one site.
    pub(crate) fn people(site_id: &SiteId) -> Self {
        Self {
            people_of: vec![site_id.to_owned()],
            ..Self::default()
        }
    }

    /// Everyone with the `read` permission at one site.
    pub(crate) fn staff(site_id: &SiteId) -> Self {
        Self {
            staff_of: vec![site_id.to_owned()],
            ..Self::default()
        }
    }
}

/// Topics whose events have no stored record. Machines' topics are not listed here.
const HAPPENINGS: [(&str, Audience); 2] = [
    ("block", Audience::Everybody),
    ("evidence", Audience::Everybody),
];

pub(crate) fn audiences() -> impl Iterator<Item = (&'static str, Audience)> {
    let of_records = sources().map(|source| (source.topic, source.audience));
    of_records.chain(HAPPENINGS)
}

/// Lists each topic and describes its audience. A topic ending in `.` is followed by an id.
#[must_use]
pub fn described() -> Vec<(&'static str, &'static str)> {
    let words = |audience| match audience {
        Audience::Everybody => "everybody",
        Audience::Visitors(_) => "whoever may know of its site",
        Audience::Machine => "the machine, and staff of its site",
        Audience::Member(_) => "those whose it is",
        Audience::Sale(_) => "the buyer, the machine, and staff of its site",
        Audience::Officers => "officers",
    };
    audiences()
        .map(|(topic, audience)| (topic, words(audience)))
        .collect()
}

/// The audience of a topic. Unknown topics are for officers only.
pub(crate) fn audience_of(topic: &str) -> Audience {
    let found = audiences().find(|(of, _)| matches(of, topic));
    found.map_or(Audience::Officers, |(_, audience)| audience)
}

/// Whether the reader may see at least some events with this audience.
pub(crate) fn may(reader: &Reader, audience: Audience) -> bool {
    match reader {
        Reader::Officer => true,
        Reader::Machine(_) => !matches!(audience, Audience::Member(_) | Audience::Officers),
        Reader::Member(_) => !matches!(audience, Audience::Machine | Audience::Officers),
        Reader::Staff(_) | Reader::Program(_) => !matches!(audience, Audience::Officers),
        Reader::Anybody => matches!(audience, Audience::Everybody | Audience::Visitors(_)),
    }
}

/// Checks that the reader may see at least part of the requested topics.
///
/// # Errors
/// UNAUTH for strangers, DENIED for the others.
pub fn require_some(reader: &Reader, topics: &[String]) -> Result<(), Refusal> {
    let may = |audience| may(reader, audience);
    let sees_some = |topic: &String| {
        let mut within = audiences().filter(|(of, _)| of.starts_with(topic.as_str()));
        may(audience_of(topic)) || within.any(|(_, audience)| may(audience))
    };
    match topics.is_empty() || topics.iter().any(sees_some) {
        true => Ok(()),
        false => require_officer(reader),
    }
}

/// The bus subscriptions that cover what a machine or officer may see, and otherwise what is public.
/// The bus grants access by whole topics.
#[must_use]
pub fn topics(reader: &Reader) -> Vec<String> {
    let mut granted = Vec::new();
    for (topic, audience) in audiences() {
        match (reader, audience) {
            (Reader::Officer, _) => return vec![String::new()],
            (_, Audience::Everybody) => granted.push(topic.to_owned()),
            (Reader::Machine(id), Audience::Visitors(_)) if topic.ends_with('.') => {
                granted.push(format!("{topic}{id}"));
            }
            // Some topics end with the machine's id, and others have further segments.
            (Reader::Machine(id), Audience::Machine | Audience::Sale(_)) => {
                granted.extend([format!("{topic}{id}"), format!("{topic}{id}.")]);
            }
            _ => {}
        }
    }
    granted
}

/// Checks that the reader is an officer.
///
/// # Errors
/// UNAUTH for strangers, DENIED for the others.
pub fn require_officer(reader: &Reader) -> Result<(), Refusal> {
    require_known(reader)?;
    if *reader == Reader::Officer {
        return Ok(());
    }
    if let Reader::Program(key) = reader {
        let sites = Vec::from_iter(key.site_ids().map(SiteId::as_str)).join(", ");
        let topics = key.topics.join(" ");
        return Err(denied(reason!("api_key.site/limited", sites, topics)));
    }
    Err(denied(reason!("reader.role/officer")))
}

/// Checks that the reader is this member or an officer.
///
/// # Errors
/// UNAUTH or DENIED.
pub fn require_self(reader: &Reader, member_id: &MemberId) -> Result<(), Refusal> {
    if reader.member_id() == Some(member_id) {
        return Ok(());
    }
    require_officer(reader)
}

/// Checks that the federation knows the reader.
///
/// # Errors
/// UNAUTH.
pub fn require_known(reader: &Reader) -> Result<(), Refusal> {
    if *reader != Reader::Anybody {
        return Ok(());
    }
    Err(unauth(reason!("reader.unknown")))
}

#[cfg(test)]
mod tests {
    use dctrl_proto::topic::matches_any;

    use super::*;

    #[test]
    fn a_machine_sees_itself_and_what_is_everybodys() {
        let granted = topics(&Reader::Machine("m1".into()));
        for topic in [
            "machine.m1.order",
            "vend.m1",
            "slot.m1",
            "price.EUR",
            "roster",
        ] {
            assert!(matches_any(&granted, topic), "{topic}");
        }
        for topic in [
            "tab",
            "member",
            "refund",
            "payout",
            "vend.m10",
            "slot.m2",
            "machine.m2.order",
        ] {
            assert!(!matches_any(&granted, topic), "{topic}");
        }
        assert!(matches_any(&topics(&Reader::Officer), "tab"));
    }

    #[test]
    fn who_can_see_nothing_of_what_is_asked_for_is_told() {
        let topics =
            |all: &[&str]| -> Vec<String> { all.iter().map(|one| (*one).into()).collect() };
        let alice = Reader::Member("alice".into());
        let rule = |reader, asked| require_some(reader, &topics(asked)).unwrap_err().rule;
        assert_eq!(rule(&Reader::Anybody, &["tab"]), "reader.unknown");
        assert_eq!(rule(&alice, &["payout", "machine.m1.order"]), "reader.role");
        for (reader, asked) in [
            (&Reader::Anybody, &["tab", "price.EUR"][..]),
            (&Reader::Anybody, &["price."]),
            (&Reader::Anybody, &[""]),
            (&Reader::Anybody, &[]),
            (&alice, &["vend."]),
            (&alice, &["vend.m1"]),
            (&Reader::Officer, &["payout"]),
        ] {
            assert!(require_some(reader, &topics(asked)).is_ok(), "{asked:?}");
        }
    }
}
