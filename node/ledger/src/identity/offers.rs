//! Offers: a role, a club membership, credit, custody or the move of a machine that waits for a member's
//! consent.
//!
//! The action that would have made the change makes the offer. `offer.accept` is in
//! `club::clubs`, which can carry out all kinds.

mod decline;

use dctrl_proto::consent::Pending;
use dctrl_proto::credential::OFFER;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::Credential;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{MachineId, MemberId, Offer, Refusal, SiteId};
use ring::digest::{SHA256, digest};

use crate::StateRead;
use crate::core::audience::{Audience, Whose};
use crate::core::caller::Caller;
use crate::core::credential::Kind;
use crate::core::deadlines::Queue;
use crate::core::feature::{Feature, Reaches};
use crate::core::keys::text;
use crate::core::money::DAY_MS;
use crate::core::records::{RecordEvent, Source};
use crate::core::refuse::{ensure, exhausted, not_found};
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::credentials::{self, Maker};
use crate::identity::responsibility::shares;
use crate::identity::{responsibility, sites};

/// By member, site and subject. A new offer replaces an older one with the same key.
const OFFERS: &[u8] = b"offer/";
const DEADLINES: &[u8] = b"offer-deadline/";
const DUE: &[u8] = b"offer-due/";

const VALID_MS: u64 = 30 * DAY_MS;
/// The maximum number of open offers from one operator to one member.
const OPEN_MAX: usize = 16;

pub(crate) static FEATURE: Feature = Feature {
    name: "offers",
    tables: &[&[OFFERS, DEADLINES, DUE]],
    actions: actions![OfferDecline],
    records: &[Source {
        number: 43,
        topic: "offer",
        audience: Audience::Member(|_, event| match event {
            Event::Offer(it) => Whose::AtSite {
                member_id: it.member_id.clone(),
                site_id: it.site_id.clone(),
            },
            _ => Whose::Members(Vec::new()),
        }),
        table: OFFERS,
        record: |_, key, value| Some(record(tables::decode(key, value))),
        ..Source::DEFAULT
    }],
    deadlines: &[&EXPIRY],
    ..Feature::NONE
};

static EXPIRY: Queue = Queue {
    table: DEADLINES,
    times: Some(DUE),
    operator_of: Some(|state, row| {
        shares::of_site(state, row.split_once('/').unwrap_or_default().1)
    }),
    fire: end_row,
};

/// An offer ends with the device on which it was made.
pub(crate) static KIND: Kind = Kind {
    name: OFFER,
    end: |scope, it| end_row(scope, &it.id),
    ..Kind::DEFAULT
};

fn end_row(scope: &mut Scope<'_>, row: &str) {
    if let Some(offer) = tables::read(scope, &text(OFFERS, row)) {
        end(scope, &offer);
    }
}

/// Who stands behind an offer, and behind what it gives.
pub(crate) fn maker(offer: &Offer) -> Maker {
    Maker {
        key: offer.key.clone(),
        ..Maker::named(&offer.offered_by)
    }
}

fn record(mut offer: Offer) -> RecordEvent {
    if let Some(membership) = &mut offer.membership {
        membership.details = None;
    }
    RecordEvent::new("offer", Event::Offer(offer))
}

fn row(offer: &Offer) -> String {
    let subject = match (&offer.membership, &offer.machine_id) {
        _ if !offer.node.is_empty() => format!("node/{}", offer.node),
        _ if offer.limits.is_some() => format!("limits/{}", offer.offered_by),
        (Some(_), _) => "club".to_owned(),
        (None, id) if *id == MachineId::NONE => "roles".to_owned(),
        (None, id) => format!("machine/{id}"),
    };
    format!("{}/{}/{subject}", offer.member_id, offer.site_id)
}

fn to_member(state: &dyn StateRead, member_id: &MemberId) -> Vec<Offer> {
    tables::rows(state, &text(OFFERS, &format!("{member_id}/"))).collect()
}

/// The refusal for an offer that does not exist, or is somebody else's.
fn unknown() -> Refusal {
    not_found(reason!("offer"))
}

/// The open offer with this id to a member.
pub(crate) fn find(
    state: &dyn StateRead,
    member_id: &MemberId,
    id: &str,
) -> Result<Offer, Refusal> {
    let mut all = to_member(state, member_id).into_iter();
    all.find(|offer| offer.id == id).ok_or_else(unknown)
}

/// One action can ask an operator for several nodes, so the node goes into the id.
fn id(caller: &Caller, offer: &Offer) -> String {
    let fresh = ids::fresh('o', caller);
    if offer.node.is_empty() {
        return fresh;
    }
    let hash = digest(&SHA256, format!("{fresh}/{}", offer.node).as_bytes());
    format!("o{}", hex::encode(&hash.as_ref()[..8]))
}

/// Completes an offer that the signer is about to make, or refuses one too many.
pub(crate) fn prepare(view: &View<'_>, caller: &Caller, offer: Offer) -> Result<Offer, Refusal> {
    let offer = Offer {
        id: id(caller, &offer),
        offered_by: caller.member_id()?.clone(),
        expires_at_ms: view.time_ms + VALID_MS,
        key: match view.has(Change::Credentials) {
            true => caller.key.to_vec(),
            false => Vec::new(),
        },
        ..offer
    };
    let operator_of = |one: &Offer| {
        if sites::find(view.state, &one.site_id).is_none() {
            return one.offered_by.clone();
        }
        responsibility::for_site(view.state, &one.site_id)
    };
    let mut others = to_member(view.state, &offer.member_id);
    others.retain(|one| row(one) != row(&offer) && operator_of(one) == operator_of(&offer));
    ensure(others.len() < OPEN_MAX, || {
        let id = &offer.member_id;
        exhausted(reason!("offer.count", id, max = OPEN_MAX))
    })?;
    Ok(offer)
}

/// Saves and emits an offer, and returns the subject for the receipt.
pub(crate) fn save(scope: &mut Scope<'_>, offer: Offer) -> String {
    let (row, subject) = (row(&offer), Pending::Offer(&offer.id).subject());
    if let Some(before) = tables::read::<Offer>(scope, &text(OFFERS, &row))
        && before.id != offer.id
    {
        end(scope, &before);
    }
    scope.put(text(OFFERS, &row), &offer);
    credentials::record(scope, OFFER, &row, &maker(&offer), Credential::default());
    EXPIRY.set(scope, &row, Some(offer.expires_at_ms));
    scope.emit_record(record(offer));
    subject
}

/// Ends whichever offer is open for the same member, site and subject, if any.
pub(crate) fn end(scope: &mut Scope<'_>, like: &Offer) {
    let row = row(like);
    if let Some(offer) = tables::read(scope, &text(OFFERS, &row)) {
        scope.delete(text(OFFERS, &row));
        EXPIRY.set(scope, &row, None);
        credentials::forget(scope, OFFER, &row);
        scope.emit_record(record(Offer {
            ended: true,
            ..offer
        }));
    }
}

/// Ends all offers to a member from a site and those below it.
pub(crate) fn end_at(scope: &mut Scope<'_>, member_id: &MemberId, site_id: &SiteId) {
    end_from(scope, member_id, &|state, at| {
        sites::is_within(state, at, site_id)
    });
}

/// Ends all offers to a member from some sites.
pub(crate) fn end_from(scope: &mut Scope<'_>, member_id: &MemberId, is_meant: &Reaches<'_>) {
    for offer in to_member(scope, member_id) {
        if is_meant(scope, &offer.site_id) {
            end(scope, &offer);
        }
    }
}
