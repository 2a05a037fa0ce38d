//! The history before a report's first month, added up once and kept by the node.
//!
//! A report reads its [`Opening`] and the rows that came after it, so it takes no longer in an old
//! federation than in a young one. What cannot be added up, such as the entries of an invoice that
//! is still open, is remembered by its number and read again.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use dctrl_proto::account::books::DUES_OWED;
use dctrl_proto::calendar::{Day, Zone};
use dctrl_proto::v1::{JournalEntry, MemberId, Posting, SignedSats, SiteEntry, SiteId};
use prost::Message;
use serde::{Deserialize, Serialize};

use super::currencies::Carried;
use super::log::Summary;
use super::money::dues_of;
use super::period::ANY;
use crate::StateRead;
use crate::core::tables;
use crate::money::{accounts, books};

/// An opening ends this many days before a month begins in UTC, and so before it does anywhere.
const MARGIN_DAYS: i64 = 2;

/// Everything that happened before a time.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Opening {
    until_ms: u64,
    pub(super) log: Summary,
    journal: Journal,
    sites: SiteBooks,
    pub(super) carried: Carried,
}

/// The federation's journal.
#[derive(Clone, Default, Serialize, Deserialize)]
struct Journal {
    /// The number of the last entry that is taken in.
    last: u64,
    sums: BTreeMap<String, i64>,
    /// By invoice: the entries that are not in the sums.
    open: BTreeMap<String, Vec<u64>>,
}

/// The sites' own books.
#[derive(Clone, Default, Serialize, Deserialize)]
struct SiteBooks {
    /// By site: the number of the last entry that is taken in.
    last: BTreeMap<SiteId, u64>,
    /// One encoded entry for all that no report tells apart.
    sums: BTreeMap<Alike, Vec<u8>>,
    /// By invoice: the entries that are not in the sums.
    open: BTreeMap<(Alike, String), Vec<u64>>,
}

/// An entry's site, currency and member, and the site at which its machine stood.
type Alike = (SiteId, String, MemberId, Option<SiteId>);

/// The openings that a node keeps.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Kept {
    /// One for each of the [`usual_months`].
    usual: [Arc<Opening>; 3],
    /// The one that was used last.
    #[serde(skip)]
    recent: Arc<Opening>,
}

impl Kept {
    /// The latest one that does not go beyond a time.
    fn nearest(&self, until_ms: u64) -> Arc<Opening> {
        let all = self.usual.iter().chain([&self.recent]);
        let earlier = all.filter(|one| one.until_ms <= until_ms);
        let nearest = earlier.max_by_key(|one| one.until_ms);
        nearest.cloned().unwrap_or_default()
    }

    /// Takes one of the usual openings a month further. Returns false if all are up to date.
    pub(super) fn prepare(&mut self, state: &dyn StateRead) -> bool {
        let mut ends = usual_months(state).map(before_ms).into_iter().enumerate();
        let Some((at, end_ms)) = ends.find(|(at, end_ms)| self.usual[*at].until_ms < *end_ms)
        else {
            return false;
        };
        let nearest = self.nearest(end_ms);
        let from_ms = nearest.until_ms.max(tables::genesis(state).created_at_ms);
        let until_ms = before_ms(Zone::default().day(from_ms).plus(MARGIN_DAYS).first(1));
        self.usual[at] = nearest.extended(state, until_ms.min(end_ms));
        true
    }
}

fn before_ms(month: Day) -> u64 {
    Zone::default().at_ms(month.plus(-MARGIN_DAYS), 0)
}

/// The months with which most reports begin: last year's January, the first of the last twelve, and
/// this one. They are reckoned as in [`Opening::of`], by a day that has begun everywhere.
pub(super) fn usual_months(state: &dyn StateRead) -> [Day; 3] {
    let today = Zone::default().day(tables::meta(state).time_ms);
    let today = today.plus(-MARGIN_DAYS);
    let january = today.first(1 - today.0.month());
    [january.first(-12), today.first(-11), today.first(0)]
}

impl Opening {
    /// The opening for a report that begins with this month, which must have begun in `state`.
    pub(super) fn of(state: &dyn StateRead, month: Day) -> Arc<Self> {
        let until_ms = before_ms(month);
        let Some((cache, _)) = state.cache() else {
            return Arc::<Self>::default().extended(state, until_ms);
        };
        cache.with(|kept: &mut Kept| {
            kept.recent = kept.nearest(until_ms).extended(state, until_ms);
            Arc::clone(&kept.recent)
        })
    }

    /// This one, or a later one that the node has ready for a month that has begun.
    pub(super) fn or_later(self: &Arc<Self>, state: &dyn StateRead, month: Day) -> Arc<Self> {
        let nearest = |kept: &mut Kept| kept.nearest(before_ms(month));
        let ready = state.cache().map(|(cache, _)| cache.with(nearest));
        (ready.filter(|it| it.until_ms > self.until_ms)).unwrap_or_else(|| Arc::clone(self))
    }

    /// This one, taken further if it ends before `until_ms`.
    fn extended(self: &Arc<Self>, state: &dyn StateRead, until_ms: u64) -> Arc<Self> {
        if until_ms <= self.until_ms {
            return Arc::clone(self);
        }
        let mut next = Self {
            until_ms,
            ..Self::clone(self)
        };
        next.log.extend(state, until_ms);
        for entry in self
            .journal
            .later(state, ANY)
            .take_while(|one| one.time_ms < until_ms)
        {
            next.journal.take(state, entry);
        }
        for site_id in accounts::journal::sites(state) {
            for entry in self
                .sites
                .later(state, &site_id, |_| true)
                .take_while(|one| one.time_ms < until_ms)
            {
                let place = next
                    .log
                    .places
                    .site_of(&entry.machine_id, entry.height)
                    .cloned();
                next.sites.take(state, entry, place);
            }
        }
        Arc::new(next)
    }

    /// One that ends with `state` and has no sums, so a report from it shows only what comes later.
    pub(super) fn closed(state: &dyn StateRead, carried: Carried) -> Self {
        let last = |site_id: SiteId| (site_id.clone(), accounts::journal::last(state, &site_id));
        Self {
            until_ms: tables::meta(state).time_ms,
            log: Summary::closed(state),
            journal: Journal {
                last: tables::meta(state).next_journal_number.saturating_sub(1),
                ..Journal::default()
            },
            sites: SiteBooks {
                last: accounts::journal::sites(state).map(last).collect(),
                ..SiteBooks::default()
            },
            carried,
        }
    }

    /// One entry with the sums of all that [`Self::journal`] leaves out.
    pub(super) fn carried_over(&self) -> JournalEntry {
        let posting = |(account, sats): (&String, &i64)| Posting {
            account: account.clone(),
            amount_sats: SignedSats(*sats),
        };
        JournalEntry {
            postings: self.journal.sums.iter().map(posting).collect(),
            ..JournalEntry::default()
        }
    }

    /// The earlier entries of the invoices that are not settled, and then the later entries that contain `text`.
    pub(super) fn journal<'a>(
        &'a self,
        state: &'a dyn StateRead,
        text: &'static str,
    ) -> impl Iterator<Item = JournalEntry> {
        let open: BTreeSet<u64> = self.journal.open.values().flatten().copied().collect();
        let open = tables::read_all(state, open.into_iter().map(books::keys::journal));
        open.chain(self.journal.later(state, text))
    }

    /// The entries of all sites' books in no order, with sums in the place of most earlier ones. Later ones
    /// are decoded only if their encoding `is_wanted`.
    pub(super) fn site_entries<'a>(
        &'a self,
        state: &'a dyn StateRead,
        is_wanted: impl Fn(&[u8]) -> bool + Clone,
    ) -> impl Iterator<Item = SiteEntry> {
        let SiteBooks { sums, open, .. } = &self.sites;
        let open = open.iter().flat_map(move |(((site_id, ..), _), numbers)| {
            numbers
                .iter()
                .map(move |number| accounts::journal::entry(state, site_id, *number))
        });
        let later = accounts::journal::sites(state)
            .flat_map(move |site_id| self.sites.later(state, &site_id, is_wanted.clone()));
        sums.values()
            .map(|sum| decode(sum))
            .chain(open)
            .chain(later)
    }
}

fn journal_entry(state: &dyn StateRead, number: u64) -> JournalEntry {
    tables::read(state, &books::keys::journal(number)).expect("an entry is never removed")
}

fn decode(sum: &[u8]) -> SiteEntry {
    SiteEntry::decode(sum).expect("a sum was encoded here")
}

impl Journal {
    fn later<'s>(
        &self,
        state: &'s dyn StateRead,
        text: &'static str,
    ) -> impl Iterator<Item = JournalEntry> + use<'s> {
        let (finder, last) = (
            memchr::memmem::Finder::new(text),
            books::keys::journal(self.last),
        );
        tables::walk_after(state, books::keys::JOURNAL, Some(last))
            .filter(move |(_, value)| finder.find(value).is_some())
            .map(|(key, value)| tables::decode(&key, &value))
    }

    fn take(&mut self, state: &dyn StateRead, entry: JournalEntry) {
        self.last = entry.number;
        if dues_of(&entry) == (0, 0) {
            return self.add(entry);
        }
        let mut numbers = self.open.remove(&entry.reference).unwrap_or_default();
        let mut all = Vec::from_iter(numbers.iter().map(|number| journal_entry(state, *number)));
        let reference = entry.reference.clone();
        numbers.push(entry.number);
        all.push(entry);
        let (billed, paid) = all
            .iter()
            .map(dues_of)
            .fold((0, 0), |sum, one| (sum.0 + one.0, sum.1 + one.1));
        // If a payment is undone later, its worth is rounded by how much of the invoice was waived.
        let is_partly_waived = billed != 0 && all.iter().any(|one| dues_of(one).0 < 0);
        if billed == paid && !is_partly_waived {
            all.into_iter().for_each(|one| self.add(one));
        } else {
            self.open.insert(reference, numbers);
        }
    }

    fn add(&mut self, entry: JournalEntry) {
        for Posting {
            account,
            amount_sats,
        } in entry.postings
        {
            let sum = self.sums.remove(&account).unwrap_or(0) + amount_sats.0;
            self.sums.extend((sum != 0).then_some((account, sum)));
        }
    }
}

impl SiteBooks {
    fn later<'s, F: Fn(&[u8]) -> bool>(
        &self,
        state: &'s dyn StateRead,
        site_id: &SiteId,
        is_wanted: F,
    ) -> impl Iterator<Item = SiteEntry> + use<'s, F> {
        accounts::journal::entries_after(
            state,
            site_id,
            self.last.get(site_id).copied().unwrap_or(0),
            is_wanted,
        )
    }

    fn take(&mut self, state: &dyn StateRead, entry: SiteEntry, place: Option<SiteId>) {
        self.last.insert(entry.site_id.clone(), entry.number);
        let alike = (
            entry.site_id.clone(),
            entry.currency.clone(),
            entry.member_id.clone(),
            place,
        );
        if entry.debit(DUES_OWED) == 0 {
            return self.add(alike, vec![entry]);
        }
        let key = (alike, entry.reference.clone());
        let mut numbers = self.open.remove(&key).unwrap_or_default();
        let read = |number: &u64| accounts::journal::entry(state, &entry.site_id, *number);
        let mut all = Vec::from_iter(numbers.iter().map(read));
        numbers.push(entry.number);
        all.push(entry);
        if all.iter().map(|one| one.debit(DUES_OWED)).sum::<i64>() == 0 {
            self.add(key.0, all);
        } else {
            self.open.insert(key, numbers);
        }
    }

    /// The first entry's machine and height stand for the place.
    fn add(&mut self, alike: Alike, entries: Vec<SiteEntry>) {
        let first = &entries[0];
        let empty = || SiteEntry {
            site_id: first.site_id.clone(),
            currency: first.currency.clone(),
            member_id: first.member_id.clone(),
            machine_id: first.machine_id.clone(),
            height: first.height,
            ..SiteEntry::default()
        };
        let mut sum = self.sums.get(&alike).map_or_else(empty, |sum| decode(sum));
        for posting in entries.into_iter().flat_map(|entry| entry.postings) {
            match sum
                .postings
                .iter_mut()
                .find(|one| one.account == posting.account)
            {
                Some(one) => one.amount = one.amount.saturating_add(posting.amount),
                None => sum.postings.push(posting),
            }
        }
        self.sums.insert(alike, sum.encode_to_vec());
    }
}
