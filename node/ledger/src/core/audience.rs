//! Who may see what is told. Each kind of record says it once, beside its table, and
//! queries, streams and the bus obey that.

use dctrl_proto::site::Permission;
use dctrl_proto::topic::matches;
use dctrl_proto::v1::Refusal;
use dctrl_proto::v1::bus_body::Event;

use crate::core::caller::Principal;
pub(crate) use crate::core::circles::{Among, Circle};
use crate::core::facts::{Fact, sources};
pub use crate::core::reader::{Reader, reader};
use crate::core::refuse::{denied, unauth};
use crate::sites::{people, rights};
use crate::{StateRead, machines};

/// Who may see what has a topic, beside officers.
#[derive(Clone, Copy)]
pub(crate) enum Audience {
    /// Everybody: prices, goods, who the nodes are.
    Everybody,
    /// Whoever may know of its site, by their id if they are a member; and the machine that
    /// the topic names.
    Visitors(fn(&dyn StateRead, Option<&str>, &Event) -> bool),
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
    Members(Vec<String>),
    /// One member's, at a site that need not be their home.
    AtSite { member_id: String, site_id: String },
    /// Theirs alone: staff of their homes has no part in it.
    Circle(Circle),
    /// A guest's, who is known by nothing but the record's id.
    Guests,
}

impl Whose {
    pub(super) fn includes(&self, state: &dyn StateRead, id: &String) -> bool {
        match self {
            Self::Members(ids) => ids.contains(id),
            Self::AtSite { member_id, .. } => member_id == id,
            Self::Circle(circle) => circle.has(state, id),
            Self::Guests => false,
        }
    }

    /// All who have it; `with_homes` the staff who look after its members, too.
    pub(super) fn circle(self, state: &dyn StateRead, with_homes: bool) -> Circle {
        let (members, staff_of) = match self {
            Self::Members(ids) => {
                let homes = ids
                    .iter()
                    .filter(|_| with_homes)
                    .map(|id| people::home(state, id))
                    .collect();
                (ids, homes)
            }
            Self::AtSite { member_id, site_id } => (vec![member_id], vec![site_id]),
            Self::Circle(circle) => return circle,
            Self::Guests => (Vec::new(), Vec::new()),
        };
        Circle {
            members,
            staff_of,
            ..Circle::default()
        }
    }

    /// Those that are named, and who signed, if a member did.
    pub(crate) fn of<'a>(ids: impl IntoIterator<Item = &'a String>, signer: &str) -> Self {
        let signer = match Principal::decode(signer.as_bytes()) {
            Some(Principal::Member(id)) => Some(id),
            _ => None,
        };
        let ids = ids.into_iter().filter(|id| !id.is_empty()).cloned();
        Self::Members(ids.chain(signer).collect())
    }
}

/// What happens and leaves no row, but for that of machines.
const HAPPENINGS: [(&str, Audience); 2] = [
    ("block", Audience::Everybody),
    ("evidence", Audience::Everybody),
];

pub(super) fn audiences() -> impl Iterator<Item = (&'static str, Audience)> {
    let told = sources().map(|source| (source.topic, source.audience));
    told.chain(HAPPENINGS)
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
pub(super) fn audience_of(topic: &str) -> Audience {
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

/// Whether a reader may see what is told under a topic.
#[must_use]
pub fn sees(state: &dyn StateRead, reader: &Reader, topic: &str, event: &Event) -> bool {
    let machine_id = topic.split('.').nth(1).unwrap_or_default();
    let reads = |id: &str, site: &str| rights::has(state, id, site, Permission::Read);
    let tends =
        |id| machines::find(state, machine_id).is_ok_and(|machine| reads(id, &machine.site));
    match (reader, audience_of(topic)) {
        (Reader::Officer, _) | (_, Audience::Everybody) => true,
        (Reader::Machine(id), Audience::Machine | Audience::Sale(_) | Audience::Visitors(_))
            if id == machine_id =>
        {
            true
        }
        (_, Audience::Visitors(is_shown)) => is_shown(state, reader.member_id(), event),
        (Reader::Member(id), Audience::Member(whose) | Audience::Sale(whose)) => {
            whose(state, event).includes(state, id)
        }
        (Reader::Staff(id), Audience::Machine) => tends(id),
        (Reader::Staff(id), Audience::Sale(whose)) => {
            whose(state, event).includes(state, id) || tends(id)
        }
        (Reader::Staff(id), Audience::Member(whose)) => {
            let whose = whose(state, event);
            whose.includes(state, id)
                || whose
                    .circle(state, true)
                    .staff_of
                    .iter()
                    .any(|site| reads(id, site))
        }
        _ => false,
    }
}

/// [`sees`] for whoever names the record by its id, which nobody can guess: a guest has
/// nothing else to show.
#[must_use]
pub fn finds(state: &dyn StateRead, reader: &Reader, topic: &str, event: &Event) -> bool {
    let guests = match audience_of(topic) {
        Audience::Member(whose) | Audience::Sale(whose) => whose(state, event) == Whose::Guests,
        _ => false,
    };
    guests || sees(state, reader, topic, event)
}

/// Whether a reader may see the row of a list that is told so.
pub(crate) fn shows(state: &dyn StateRead, reader: &Reader, told: impl FnOnce() -> Fact) -> bool {
    *reader == Reader::Officer || {
        let fact = told();
        sees(state, reader, &fact.topic, &fact.event)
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
pub(crate) fn require_self(reader: &Reader, member_id: &str) -> Result<(), Refusal> {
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
    use dctrl_proto::v1::{Tab, TabChanged, TabView, Vend, VendChanged};

    use super::*;
    use crate::MemoryState;

    #[test]
    fn a_machine_sees_itself_and_what_is_everybodys() {
        let granted = topics(&Reader::Machine("m1".to_owned()));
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
    fn a_tab_is_shown_to_its_member_and_a_sale_to_buyer_and_machine() {
        let member = |id: &str| Reader::Member(id.to_owned());
        let machine = |id: &str| Reader::Machine(id.to_owned());
        let tab = Tab {
            member_id: "alice".to_owned(),
            ..Tab::default()
        };
        let tab = Some(TabView {
            tab: Some(tab),
            ..TabView::default()
        });
        let tab = Event::Tab(TabChanged { tab });
        let state = MemoryState::default();
        let sees = |reader: &Reader, topic, event| sees(&state, reader, topic, event);
        assert!(sees(&member("alice"), "tab", &tab) && sees(&Reader::Officer, "tab", &tab));
        for other in [member("bob"), machine("m1"), Reader::Anybody] {
            assert!(!sees(&other, "tab", &tab), "{other:?}");
        }
        let sale = |member: &str, quoted_by: &str| {
            let vend = Some(Vend {
                member_id: member.to_owned(),
                quoted_by: quoted_by.to_owned(),
                ..Vend::default()
            });
            Event::Vend(VendChanged { vend })
        };
        let hers = sale("alice", "node/1");
        assert!(sees(&member("alice"), "vend.m1", &hers) && sees(&machine("m1"), "vend.m1", &hers));
        assert!(!sees(&member("bob"), "vend.m1", &hers) && !sees(&machine("m"), "vend.m1", &hers));
        let by_alice = sale("", "member/alice");
        assert!(
            sees(&member("alice"), "vend.m1", &by_alice),
            "who asked for the price"
        );
        let guests = sale("", "machine/m1");
        for (reader, event) in [
            (Reader::Anybody, &by_alice),
            (Reader::Anybody, &guests),
            (member("alice"), &guests),
        ] {
            assert!(!sees(&reader, "vend.m1", event), "{reader:?}");
        }
        let found = |event| finds(&state, &Reader::Anybody, "vend.m1", event);
        assert!(found(&guests) && !found(&by_alice) && !found(&hers));
    }

    #[test]
    fn who_can_see_nothing_of_what_is_asked_for_is_told() {
        let topics =
            |all: &[&str]| -> Vec<String> { all.iter().map(|one| (*one).into()).collect() };
        let alice = Reader::Member("alice".to_owned());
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
