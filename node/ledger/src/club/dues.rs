//! Dues: invoices, what pays them, and what happens if nothing does.
//!
//! Whatever concerns a member opens their [`File`], and closing it draws all conclusions from the
//! day that it is. So it does not matter how long ago the last review was.

mod actions {
    pub(super) mod billed;
    pub(super) mod decide;
    pub(super) mod dispute;
    pub(super) mod pay;
    pub(super) mod statement;
    pub(super) mod transfer;
}
mod audit;
pub(crate) mod card;
pub(crate) mod chain;
mod dated;
mod dunning;
pub(crate) mod former;
pub(crate) mod in_currency;
pub(crate) mod invoices;
pub(crate) mod issue;
pub(crate) mod keys;
pub(crate) mod money;
pub(crate) mod rebilling;
pub(crate) mod status;
mod upcoming;

use dctrl_proto::account::books;
use dctrl_proto::calendar::{Day, Zone};
use dctrl_proto::v1::{Club, DuesInvoice, MemberId, Membership, SiteId};

use crate::StateRead;
use crate::club::clubs;
use crate::core::deadlines::Queue;
use crate::core::feature::Feature;
use crate::core::scope::Scope;
use crate::core::{clock, tables};
use crate::identity::club_records;
use crate::identity::responsibility::shares;

pub(crate) use actions::transfer::{
    apply_transfer, forget_transfer, record_transfer, recorded_transfer, require_transfer,
    require_unrecorded, returnable,
};

/// Of a plan or a transfer, in a currency's smallest unit.
pub(crate) const AMOUNT_MAX: u64 = 100_000_000_000;
const HOUR_MS: u64 = 60 * 60 * 1000;

pub(crate) static FEATURE: Feature = Feature {
    name: "dues",
    tables: &[keys::TABLES],
    actions: actions![
        DuesBilled,
        DuesDecide,
        DuesDispute,
        DuesPay,
        DuesStatement,
        DuesTransfer
    ],
    records: &[invoices::INVOICE_RECORDS],
    deadlines: &[&REVIEWS],
    audit: audit::full,
    member_status_changed: review,
    tip_moved: chain::tip_moved,
    dues_payment_changed: chain::follow,
    dues_received: money::receive,
    recovered: |scope, _| invoices::skip_high_counts(scope),
    waits_after_leap: true,
    ..Feature::NONE
};

static REVIEWS: Queue = Queue {
    table: keys::REVIEWS,
    times: Some(keys::REVIEW_TIMES),
    operator_of: Some(shares::of_member),
    fire: |scope, id| {
        // A review reads the club, the household and its open invoices, often without changing them.
        let id = id.into();
        // Version 3 counts every read, so it must not look the household up.
        let size = match scope.has(dctrl_proto::protocol_version::Change::DeclaredCosts) {
            true => household_size(scope, &id),
            false => 1,
        };
        scope.meter().declare(150 * size);
        review(scope, &id);
    },
};

/// How many people are billed together with a member, including them.
fn household_size(state: &dyn StateRead, id: &MemberId) -> u64 {
    let find = |id: &MemberId| club_records::membership(state, id).unwrap_or_default();
    let own = find(id);
    let payer_id = own.terms.unwrap_or_default().payer_id;
    1 + (own.family.len() + find(&payer_id).family.len()) as u64
}

/// A day that the ledger has written.
pub(crate) fn day(written: &str) -> Day {
    Day::parse(written).expect("a day is as it was written")
}

/// The membership of somebody in a household. An old record of a payer can still list
/// somebody who has left, and who has no billing day once they apply to another club.
fn dependant(state: &dyn StateRead, id: &MemberId) -> Option<Membership> {
    Some(tables::must(club_records::membership(state, id))).filter(|it| !it.next_on.is_empty())
}

/// All that concerns one member's dues.
pub(crate) struct File {
    pub(crate) club: Club,
    pub(crate) today: Day,
    pub(crate) membership: Membership,
    /// The oldest first.
    pub(crate) open: Vec<DuesInvoice>,
    /// The day on which the bank booked the transfer that is being applied, if any is.
    pub(crate) booked_on: String,
    /// The account of the club's books that the payment comes from.
    pub(crate) account: &'static str,
    /// That transfer was booked by mistake, and is being undone.
    pub(crate) is_undoing: bool,
    /// The invoice whose payment that transfer takes back, if it names one.
    pub(crate) returned_invoice_id: String,
    /// The address of the invoice that was issued last while the file was open. A payment goes to the
    /// member's oldest invoice wherever it arrives, so those that are issued together share one.
    address: String,
    zone: Zone,
    /// When time alone may change something.
    next_ms: Option<u64>,
    /// The day is in doubt, so only payments have consequences.
    has_leapt: bool,
}

impl File {
    pub(crate) fn open(scope: &Scope<'_>, membership: Membership) -> Self {
        let club = tables::must(club_records::require(scope, &membership.site_id));
        let zone = club.clocks();
        Self {
            today: zone.day(scope.time_ms()),
            open: invoices::open(scope, &membership),
            club,
            membership,
            zone,
            booked_on: String::new(),
            account: books::BANK,
            is_undoing: false,
            returned_invoice_id: String::new(),
            address: String::new(),
            next_ms: None,
            has_leapt: clock::has_leapt(scope),
        }
    }

    /// That of a member who has one.
    pub(crate) fn of(scope: &Scope<'_>, member_id: &MemberId) -> Self {
        Self::open(
            scope,
            tables::must(club_records::membership(scope, member_id)),
        )
    }

    /// Whether a day has come. If not, the file is opened again then.
    fn reaches(&mut self, day: Day) -> bool {
        if day > self.today {
            self.wake(self.zone.at_ms(day, 0));
        }
        day <= self.today && !self.has_leapt
    }

    fn wake(&mut self, at_ms: u64) {
        self.next_ms = Some(self.next_ms.map_or(at_ms, |before| before.min(at_ms)));
    }

    /// With the next full hour, so that one block serves all who wait.
    fn retry(&mut self, scope: &Scope<'_>) {
        self.wake((scope.time_ms() + 1).next_multiple_of(HOUR_MS));
    }

    /// Issues, collects, reminds and locks what is due, and keeps it all.
    pub(crate) fn close(mut self, scope: &mut Scope<'_>) {
        let before = dated::follow_terms(scope, &mut self);
        former::bill(scope, &mut self);
        rebilling::offset(scope, &mut self);
        money::collect(scope, &mut self);
        while (!self.has_leapt && issue::next(scope, &mut self))
            || in_currency::collect(scope, &mut self)
        {
            money::collect(scope, &mut self);
        }
        let has_just_ended = status::end_in_time(scope, &mut self);
        dated::advance(scope, &mut self, &before);
        if self.membership.standing().has_ended() {
            money::waive_fees(scope, &mut self);
        }
        if self.has_leapt {
            self.wake(scope.time_ms() + 1);
        } else {
            dunning::advance(scope, &mut self);
        }
        status::conclude(scope, &mut self);
        if self.membership.standing().has_ended() {
            let id = &self.membership.member_id;
            money::onto_tab(scope, id, money::credit_sats(scope, id));
        }
        self.membership.open = self.open.into_iter().map(|one| one.id).collect();
        clubs::keep(scope, &self.membership);
        // A zone's rule can set the clocks back into the day before.
        let now_ms = scope.time_ms();
        let next_ms = self.next_ms.map(|at_ms| {
            if at_ms > now_ms {
                at_ms
            } else {
                now_ms + HOUR_MS
            }
        });
        schedule(scope, &self.membership, next_ms);
        for id in &self.membership.family {
            review(scope, id);
        }
        if has_just_ended {
            status::end_roles(scope, &self.membership);
        }
    }
}

/// A hundred members a second, so that midnight makes no long block.
fn schedule(scope: &mut Scope<'_>, membership: &Membership, at_ms: Option<u64>) {
    let later_ms = u64::from(membership.number / 100 % 600) * 1000;
    let at_ms = at_ms.map(|at_ms| at_ms.max(scope.time_ms() + 1) + later_ms);
    REVIEWS.set(scope, &membership.member_id, at_ms);
}

/// Draws all conclusions for a member, if they are in a club.
pub(crate) fn review(scope: &mut Scope<'_>, member_id: &MemberId) {
    if let Ok(membership) = club_records::membership(scope, member_id) {
        File::open(scope, membership).close(scope);
    }
}

/// The same in one of the next blocks.
pub(crate) fn review_soon(scope: &mut Scope<'_>, membership: &Membership) {
    schedule(scope, membership, Some(0));
}

/// The same for everybody on a club's list.
pub(crate) fn review_club_soon(scope: &mut Scope<'_>, site_id: &SiteId) {
    for one in club_records::memberships(scope, site_id) {
        review_soon(scope, &one);
    }
}
