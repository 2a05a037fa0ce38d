//! Who may see which events. Each kind of record says it once, next to its table, and
//! queries, streams and the bus obey that.

use dctrl_proto::topic::matches;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{MachineId, MemberId, Refusal, SiteId};

use crate::StateRead;
use crate::core::caller::Principal;
use crate::core::records::sources;
use crate::core::refuse::{denied, unauth};

/// Who reads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reader {
    /// Who answers for the federation: a node, and active members who are its operators,
    /// copayers, staff or auditors. They see everything.
    Officer,
    /// The agent of the machine with this id.
    Machine(MachineId),
    /// The member with this id, who may read the records of some sites, too.
    Staff(MemberId),
    /// The member with this id.
    Member(MemberId),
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
    /// Everybody: prices, goods, who the nodes are.
    Everybody,
    /// Whoever may know of its site, by their id if they are a member; and the machine that
    /// the topic names.
    Visitors(fn(&dyn StateRead, Option<&MemberId>, &Event) -> bool),
    /// The machine that the topic names, and staff of its site.
    Machine,
    /// The members whose it is, and staff of their homes.
    Member(fn(&dyn StateRead, &Event) -> Whose),
    /// As well the members whose it is as the machine that the topic names, and its staff.
    Sale(fn(&dyn StateRead, &Event) -> Whose),
    /// Nobody else.
    Officers,
}

/// Whose a record is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Whose {
    /// The members' with these ids; with none the federation's.
    Members(Vec<MemberId>),
    /// One member's, at a site that need not be their home.
    AtSite {
        member_id: MemberId,
        site_id: SiteId,
    },
    /// Theirs alone: staff of their homes has no part in it.
    Circle(Circle),
    /// A guest's, who is known by nothing but the record's id.
    Guests,
}

impl Whose {
    /// Those that are named, and who signed, if a member did.
    pub(crate) fn of<'a>(ids: impl IntoIterator<Item = &'a MemberId>, signer: &str) -> Self {
        let signer = match Principal::decode(signer.as_bytes()) {
            Some(Principal::Member(id)) => Some(id),
            _ => None,
        };
        let ids = ids.into_iter().filter(|id| !id.is_empty()).cloned();
        Self::Members(ids.chain(signer).collect())
    }
}

/// Some members, and some of those at some sites.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Circle {
    pub(crate) members: Vec<MemberId>,
    /// Who may read there.
    pub(crate) staff_of: Vec<SiteId>,
    /// Who is an active member there.
    pub(crate) people_of: Vec<SiteId>,
    pub(crate) among: Option<Among>,
}

/// Some of a site's members, for as long as they are that.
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

    /// Those who may read at one site.
    pub(crate) fn staff(site_id: &SiteId) -> Self {
        Self {
            staff_of: vec![site_id.to_owned()],
            ..Self::default()
        }
    }
}

/// What happens and leaves no row, but for that of machines.
const HAPPENINGS: [(&str, Audience); 2] = [
    ("block", Audience::Everybody),
    ("evidence", Audience::Everybody),
];

pub(crate) fn audiences() -> impl Iterator<Item = (&'static str, Audience)> {
    let of_records = sources().map(|source| (source.topic, source.audience));
    of_records.chain(HAPPENINGS)
}

/// Every topic, with who may see it in words. One that ends in `.` is followed by whose it is.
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

/// Who may see what has a topic.
pub(crate) fn audience_of(topic: &str) -> Audience {
    let found = audiences().find(|(of, _)| matches(of, topic));
    found.map_or(Audience::Officers, |(_, audience)| audience)
}

/// Whether a reader may see some of what has this audience.
pub(crate) fn may(reader: &Reader, audience: Audience) -> bool {
    match reader {
        Reader::Officer => true,
        Reader::Machine(_) => !matches!(audience, Audience::Member(_) | Audience::Officers),
        Reader::Member(_) => !matches!(audience, Audience::Machine | Audience::Officers),
        Reader::Staff(_) => !matches!(audience, Audience::Officers),
        Reader::Anybody => matches!(audience, Audience::Everybody | Audience::Visitors(_)),
    }
}

/// Refuses a reader who asks for topics of which it can see nothing.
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

/// The subscriptions that cover what a machine or an officer may see: on the bus a
/// subscriber has a topic or not, and there are no others.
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
            // Some topics end with the machine, others go on.
            (Reader::Machine(id), Audience::Machine | Audience::Sale(_)) => {
                granted.extend([format!("{topic}{id}"), format!("{topic}{id}.")]);
            }
            _ => {}
        }
    }
    granted
}

/// Refuses whoever is not an officer.
///
/// # Errors
/// UNAUTH for strangers, DENIED for the others.
pub fn require_officer(reader: &Reader) -> Result<(), Refusal> {
    require_known(reader)?;
    if *reader == Reader::Officer {
        return Ok(());
    }
    let message = "This is for operators, copayers, staff and auditors.";
    Err(denied("reader.role", message))
}

/// Refuses whoever is neither this member nor an officer.
///
/// # Errors
/// UNAUTH or DENIED.
pub fn require_self(reader: &Reader, member_id: &MemberId) -> Result<(), Refusal> {
    if reader.member_id() == Some(member_id) {
        return Ok(());
    }
    require_officer(reader)
}

/// Refuses strangers.
///
/// # Errors
/// UNAUTH.
pub fn require_known(reader: &Reader) -> Result<(), Refusal> {
    if *reader != Reader::Anybody {
        return Ok(());
    }
    let message = "This is for members: show a token of your key, as `dctrl --key FILE` does.";
    Err(unauth("reader.unknown", message))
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
