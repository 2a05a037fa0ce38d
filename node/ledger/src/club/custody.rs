//! A node keeps a club's keys, sends its email, signs its members in and charges its cards only for as
//! long as its operator agrees.
//!
//! `club.set` makes an [offer](crate::identity::offers) to the operator of each new custodian. One's own
//! nodes need none.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{Club, CustodyEnd, MemberId, Offer, Refusal, SiteId};

use crate::club::{cards, clubs};
use crate::core::caller::Caller;
use crate::core::credential::{Announcement, Recipients};
use crate::core::feature::Feature;
use crate::core::ids;
use crate::core::refuse::{denied, ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::persons::consent::Consent;
use crate::identity::persons::custodians;
use crate::identity::sites::{self, rights};
use crate::identity::{club_records, nodes, offers, responsibility};

pub(crate) static FEATURE: Feature = Feature {
    name: "custody",
    tables: &[custodians::SETTLING_TABLES],
    actions: actions![CustodyEnd],
    deadlines: &[&custodians::SETTLING],
    ..Feature::NONE
};

/// How many custodians a club can have.
pub(super) const CUSTODIANS_MAX: usize = 32;
const EMAILS_MAX: u64 = 3;

/// Takes the custodians who have yet to agree out of a club's new settings, and returns the offers to them.
pub(super) fn ask(
    view: &View<'_>,
    caller: &Caller,
    before: &Club,
    club: &mut Club,
) -> Result<Vec<Offer>, Refusal> {
    if !view.has(Change::AgreedCustody) || club.keepers.iter().all(|it| before.keepers.contains(it))
    {
        return Ok(Vec::new());
    }
    let consent = Consent::of(view);
    let own = [
        caller.member_id()?,
        &responsibility::for_site(view.state, &club.site_id),
    ];
    let is_agreed = |node: &String| {
        before.keepers.contains(node) || consent.operator(node).is_some_and(|id| own.contains(&id))
    };
    let asked = Vec::from_iter(club.keepers.extract_if(.., |node| !is_agreed(node)));
    let offer = |node: String| {
        ensure(
            before.keepers.is_empty() || !club.keepers.is_empty(),
            || precond(reason!("custody.last", node)),
        )?;
        let member_id = consent.operator(&node).cloned();
        let offer = Offer {
            member_id: member_id.ok_or_else(|| precond(reason!("custody.operator", node)))?,
            site_id: club.site_id.clone(),
            node,
            ..Offer::default()
        };
        offers::prepare(view, caller, offer)
    };
    asked.into_iter().map(offer).collect()
}

/// Saves an offer from [`ask`], and returns the subject for the receipt.
pub(super) fn offer(scope: &mut Scope<'_>, offer: Offer) -> String {
    let announcement = Announcement {
        topic: "custody-offered",
        id: &offer.site_id,
        site_id: &offer.site_id,
        to: Recipients::Member(&offer.member_id),
        per_day: EMAILS_MAX,
    };
    announcement.send(scope);
    offers::save(scope, offer)
}

/// The club with the custodian whose operator accepts.
pub(super) fn accepted(view: &View<'_>, offer: &Offer) -> Result<Club, Refusal> {
    let (by, site_id) = (&offer.offered_by, &offer.site_id);
    ensure(
        rights::has_while_active(view.state, by, site_id, Permission::Manage),
        || precond(reason!("offer.void/maker", by, site_id)),
    )?;
    require_operator(view, &offer.member_id, &offer.node)?;
    let mut club = club_records::require(view.state, site_id)?;
    club.keepers.retain(|it| *it != offer.node);
    ensure(club.keepers.len() < CUSTODIANS_MAX, || {
        precond(reason!("club.terms/custodians"))
    })?;
    club.keepers.push(offer.node.clone());
    Ok(club)
}

fn require_operator(view: &View<'_>, id: &MemberId, node: &str) -> Result<(), Refusal> {
    ensure(Consent::of(view).operator(node) == Some(id), || {
        denied(reason!("custody.node", node))
    })
}

/// Has the keys and the card payments follow a club's new custodians.
pub(super) fn follow(scope: &mut Scope<'_>, club: &Club) {
    custodians::settle_club(scope, &club.site_id);
    cards::custodians_changed(scope, club);
}

pub(super) fn save(scope: &mut Scope<'_>, club: &Club) {
    clubs::save(scope, club.clone());
    follow(scope, club);
}

pub(super) fn tell_board(scope: &mut Scope<'_>, topic: &'static str, site_id: &SiteId, node: &str) {
    let announcement = Announcement {
        topic,
        id: node,
        site_id,
        to: Recipients::Board,
        per_day: EMAILS_MAX,
    };
    announcement.send(scope);
}

/// Leaves only the new operator's nodes in the clubs of a site that is handed over, because the former
/// one's could name anybody as their operator. If the new one has none, those of third parties stay. So
/// does the only node of a federation, since the club could choose no other.
pub(crate) fn hand_over(scope: &mut Scope<'_>, site_id: &SiteId, from: &MemberId, to: &MemberId) {
    if from == to || nodes::names(scope).len() == 1 {
        return;
    }
    let consent = Consent::of(&scope.view());
    let (former, own) = (consent.nodes_of(from), consent.nodes_of(to));
    let stays = |node: &String| own.contains(node) || (own.is_empty() && !former.contains(node));
    for site in sites::subtree(scope, site_id) {
        if let Some(mut club) = club_records::find(scope, &site.id)
            && !club.keepers.iter().all(stays)
        {
            if former.contains(&club.biller)
                || (club.keepers.contains(&club.biller) && !stays(&club.biller))
            {
                club.biller.clear();
            }
            club.keepers.retain(stays);
            if club.keepers.is_empty() {
                club.keepers
                    .extend(own.iter().take(CUSTODIANS_MAX).cloned());
            }
            save(scope, &club);
        }
    }
}

impl Action for CustodyEnd {
    type Plan = Club;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id("node", &self.node)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Club, Refusal> {
        ensure(caller.has_admin_key(), || {
            denied(reason!("key.limited/admin"))
        })?;
        require_operator(view, caller.member_id()?, &self.node)?;
        club_records::find(view.state, &self.site_id)
            .filter(|club| club.keepers.contains(&self.node))
            .ok_or_else(|| precond(reason!("custody.none", node = self.node)))
    }

    fn execute(self, mut club: Club, scope: &mut Scope<'_>, _: &Caller) -> String {
        club.keepers.retain(|it| *it != self.node);
        save(scope, &club);
        tell_board(scope, "custody-ended", &self.site_id, &self.node);
        self.site_id.into()
    }
}
