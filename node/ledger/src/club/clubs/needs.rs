//! What a club's staff have to look into. A node keeps it in memory, and follows the changes.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, PoisonError};

use dctrl_proto::refusal::recorded_words;
use dctrl_proto::v1::{
    ClubNeed, DataKeeper, DuesState, MemberId, Membership, Sats, SiteId, Standing, WrappedKey,
};

use crate::StateRead;
use crate::club::{directory, dues};
use crate::identity::persons::{self, custodians};
use crate::identity::{club_records, texts};

const SHOWN_MAX: usize = 100;

/// Those of one club.
#[derive(Default)]
struct Needs {
    height: u64,
    custodians: Vec<DataKeeper>,
    /// The members whose data none of the custodians can decrypt.
    out_of_reach: BTreeSet<MemberId>,
    /// Each with its rank: the lower, the more urgent.
    by_member: BTreeMap<MemberId, Vec<(u8, String)>>,
}

type Kept = Arc<Mutex<Option<Needs>>>;

/// The most urgent ones.
pub(super) fn of(state: &dyn StateRead, site_id: &SiteId) -> Vec<ClubNeed> {
    let custodians = custodians::of_club(state, club_records::find(state, site_id).as_ref());
    let Some((cache, height)) = state.cache() else {
        return Needs::read(state, site_id, custodians).list();
    };
    // Each club has its own lock, so that none waits while another one is read.
    let kept = cache.with(|all: &mut BTreeMap<SiteId, Kept>| {
        Arc::clone(all.entry(site_id.clone()).or_default())
    });
    let mut kept = kept.lock().unwrap_or_else(PoisonError::into_inner);
    let known = kept.take().filter(|it| it.custodians == custodians);
    let updated = known.and_then(|mut needs| {
        for id in directory::members_changed(state, needs.height)? {
            needs.out_of_reach.remove(&id);
            needs.by_member.remove(&id);
            if state.get(&club_records::listed(site_id, &id)).is_some() {
                needs.add(state, site_id, &club_records::membership(state, &id).ok()?);
            }
        }
        Some(needs)
    });
    let needs = updated.unwrap_or_else(|| Needs::read(state, site_id, custodians));
    kept.insert(Needs { height, ..needs }).list()
}

impl Needs {
    fn read(state: &dyn StateRead, site_id: &SiteId, custodians: Vec<DataKeeper>) -> Self {
        let mut needs = Self {
            custodians,
            ..Self::default()
        };
        for one in club_records::memberships(state, site_id) {
            needs.add(state, site_id, &one);
        }
        needs
    }

    fn add(&mut self, state: &dyn StateRead, site_id: &SiteId, one: &Membership) {
        let (id, person) = (&one.member_id, persons::person(state, &one.member_id));
        let is_out_of_reach = |wraps: &[WrappedKey]| {
            !wraps.is_empty()
                && !self
                    .custodians
                    .iter()
                    .any(|one| custodians::holds(one, wraps))
        };
        let lacks_key = is_out_of_reach(custodians::wraps(&person))
            || texts::of(state, id).iter().any(|key| {
                texts::site_of_key(state, key) == site_id && is_out_of_reach(&key.wraps)
            });
        if lacks_key && !one.released {
            self.out_of_reach.insert(id.clone());
        }
        let mut add = |rank, what| {
            self.by_member
                .entry(id.clone())
                .or_default()
                .push((rank, what))
        };
        if !one.erasure_asked_on.is_empty() && !one.standing().runs() && !one.released {
            add(
                0,
                format!("{id} has left and asks you to erase their data."),
            );
        }
        if one.standing() == Standing::Applied && !one.is_waiting {
            add(0, format!("{id} applies."));
        }
        if one.standing().runs() && person.bounced {
            add(
                1,
                format!(
                    "Mail to {id} has come back: they get none until their details are saved again."
                ),
            );
        }
        if one.standing().runs() && person.has_mail() && !persons::addresses::is_vouched(state, id)
        {
            add(
                1,
                format!("{id} cannot sign in by email until you have checked their address."),
            );
        }
        for invoice in dues::invoices::open(state, one) {
            match (invoice.state(), invoice.history.last()) {
                (DuesState::Disputed, _) => add(1, format!("Invoice {} is disputed.", invoice.id)),
                (DuesState::Paused, Some(last)) if one.coming_sats == Sats::ZERO => {
                    add(
                        2,
                        format!("Invoice {} is paused. {}", invoice.id, last.cause),
                    );
                }
                _ => {}
            }
        }
        if !one.paused.is_empty() {
            add(
                3,
                format!(
                    "The next invoice of {id} waits. {}",
                    recorded_words(&one.paused)
                ),
            );
        }
    }

    fn list(&self) -> Vec<ClubNeed> {
        let count = self.out_of_reach.len();
        let custody = (count > 0).then(|| ClubNeed {
            what: format!("No data custodian has the keys to the personal data of {count} of the members. A former one hands them over while it runs with its vault unsealed."),
            ..ClubNeed::default()
        });
        let mut all = Vec::from_iter(
            self.by_member
                .iter()
                .flat_map(|(id, own)| own.iter().map(move |need| (id, need))),
        );
        all.sort_by_key(|(_, (rank, _))| *rank);
        let of_members = all.into_iter().map(|(id, (_, what))| ClubNeed {
            member_id: id.clone(),
            what: what.clone(),
        });
        custody
            .into_iter()
            .chain(of_members)
            .take(SHOWN_MAX)
            .collect()
    }
}
