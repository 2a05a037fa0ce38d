//! Who sends an email, and when.
//!
//! The data custodians that can read its address and send email stand in a ring. The email's id
//! elects the first; after a try it is the one behind who has tried. Each further one may take it a
//! little later, and the order of the blocks lets only one have it.

use dctrl_proto::email_template::Lane;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{DataKeeper, MemberMail};

use crate::StateRead;
use crate::core::scope::View;
use crate::identity::club_records;
use crate::identity::persons::consent::Consent;
use crate::identity::persons::{self, custodians};
use crate::jobs::executors::{self, First};

/// How much later than the one before it a successor may take an email.
const TURN_MS: u64 = 15_000;

/// The nodes that have a vault, and whom they work for.
pub(super) struct Senders {
    all: Vec<DataKeeper>,
    /// `None` if the protocol version asks for nobody's consent.
    consent: Option<Consent>,
}

impl Senders {
    pub(super) fn of(view: &View<'_>) -> Self {
        Self {
            all: custodians::of_club(view.state, None),
            consent: view.has(Change::AgreedCustody).then(|| Consent::of(view)),
        }
    }
}

/// From when on a node may take an email; never, if it is not in the ring.
pub(super) fn from_ms(
    state: &dyn StateRead,
    senders: &Senders,
    email: &MemberMail,
    node: &str,
) -> Option<u64> {
    let person = persons::person(state, &email.member_id);
    let serves = |one: &DataKeeper| {
        one.mail_sites.is_empty()
            || email.site_id.is_empty()
            || one.mail_sites.contains(&email.site_id)
    };
    let willing = (senders.consent.as_ref()).and_then(|it| it.nodes_for(state, &person));
    let able = senders.all.iter().filter(|one| {
        one.sends_mail
            && serves(one)
            && custodians::holds(one, custodians::wraps(&person))
            && willing.as_ref().is_none_or(|all| all.contains(&one.node))
    });
    let ring: Vec<&str> = able.map(|one| one.node.as_str()).collect();
    let first = First::Last {
        node: &email.sender,
        has_failed: true,
        or: email.id,
    };
    Some(email.due_ms + executors::rank(state, &ring, first, node)? * TURN_MS)
}

/// `at_ms`, or the end of the club's quiet hours in which that lies.
pub(super) fn after_quiet(state: &dyn StateRead, email: &MemberMail, at_ms: u64) -> u64 {
    let Some(club) =
        club_records::find(state, &email.site_id).filter(|_| email.kind().lane() != Lane::Urgent)
    else {
        return at_ms;
    };
    let zone = club.clocks();
    let (day, hour) = zone.clock(at_ms);
    let into = |hour| (hour + 24 - club.quiet_from) % 24;
    if into(hour) >= into(club.quiet_until) {
        return at_ms;
    }
    zone.at_ms(day.plus(hour >= club.quiet_until), club.quiet_until)
        .max(at_ms)
}
