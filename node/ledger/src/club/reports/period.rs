//! The scope of a report, and the data as of its height.

use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::Arc;

use dctrl_proto::calendar::{Day, Zone};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    BusBody, Club, GetReportRequest, JournalEntry, MachineChanged, MachineId, MemberId, Membership,
    Refusal, ReportKind, SiteEntry,
};
use prost::Message;

use super::currencies::Carried;
use super::invoices::{Invoice, Invoices};
use super::log::{self, Places};
use super::opening::Opening;
use crate::StateRead;
use crate::core::money::DAY_MS;
use crate::core::refuse::{ensure, invalid, not_found};
use crate::core::tables;
use crate::identity::sites;
use crate::money::{books, vend_records, wallet};

/// The longest span of one report: a hundred years.
const MONTHS_MAX: i64 = 1_200;

/// Texts that are in all entries, and in those that can move an invoice.
pub(super) const ANY: &str = "";
pub(super) const OF_DUES: &str = ":dues";

/// The months and sites that a report covers, with the records that it needs.
pub(super) struct Period<'s> {
    pub(super) state: &'s dyn StateRead,
    /// The request, with defaults filled in.
    pub(super) request: GetReportRequest,
    /// The club, which supplies the time zone and currency.
    pub(super) club: Option<Club>,
    pub(super) zone: Zone,
    /// The first day of each month.
    pub(super) months: Vec<Day>,
    /// From the first month's beginning to the last one's end.
    pub(super) span_ms: std::ops::Range<u64>,
    /// The last day within the span for which there is data.
    pub(super) last: Day,
    /// Read only for the reports that need them.
    memberships: OnceCell<BTreeMap<MemberId, Membership>>,
    /// False if the federation was founded without bitcoin, and had booked none by then.
    pub(super) has_bitcoin: bool,
    /// Running state for the currency columns, updated as they are built.
    pub(super) carried: RefCell<Carried>,
    opening: Arc<Opening>,
    places: Places,
    invoices: Invoices,
}

/// The one field of a [`SiteEntry`] that every report needs, because each currency gets columns.
#[derive(Message)]
struct InCurrency {
    #[prost(string, tag = "5")]
    currency: String,
}

fn month(field: &str, typed: &str, otherwise: Day) -> Result<Day, Refusal> {
    match typed {
        "" => Ok(otherwise),
        _ => Day::parse(&format!("{typed}-01"))
            .ok_or_else(|| invalid(field, reason!("report.month"))),
    }
}

/// The first and the last month that are asked for.
fn span(request: &GetReportRequest, today: Day) -> Result<(Day, Day), Refusal> {
    let to = month("to", &request.to, today.first(0))?;
    let from = month("from", &request.from, to.first(-11))?;
    ensure((from..from.first(MONTHS_MAX)).contains(&to), || {
        invalid("from", reason!("report.range"))
    })?;
    Ok((from, to))
}

/// Binary-searches `count` numbered rows for the time of the last one at or below `height`. `read`
/// returns a row's height and time.
pub(super) fn last_time_ms(
    count: u64,
    height: u64,
    read: impl Fn(u64) -> Option<(u64, u64)>,
) -> u64 {
    let (mut low, mut high, mut found_ms) = (1, count + 1, 0);
    while low < high {
        let middle = u64::midpoint(low, high);
        match read(middle) {
            Some((at, time_ms)) if at <= height => (low, found_ms) = (middle + 1, time_ms),
            _ => high = middle,
        }
    }
    found_ms
}

/// The time of the journal's last entry up to a height.
fn booked_ms(state: &dyn StateRead, height: u64) -> u64 {
    let count = tables::meta(state).next_journal_number.saturating_sub(1);
    last_time_ms(count, height, |number| {
        let entry: JournalEntry = tables::read(state, &books::keys::journal(number))?;
        Some((entry.height, entry.time_ms))
    })
}

/// A month that has begun and is not after the report's first one, in whatever zone that is.
fn earliest_month(request: &GetReportRequest, known_ms: u64) -> Day {
    let today = Zone::default().day(known_ms.saturating_sub(2 * DAY_MS));
    // These show how things stand at the end, wherever they begin.
    let is_of_end = match request.kind() {
        ReportKind::Balances => !super::is_whole(request),
        kind => kind == ReportKind::Aging,
    };
    span(request, today).map_or(today.first(-11), |(from, to)| {
        today.first(0).min(if is_of_end { to } else { from })
    })
}

impl<'s> Period<'s> {
    /// Resolves a request. If `opening` is given, only the entries after it are read.
    pub(super) fn read(
        state: &'s dyn StateRead,
        mut request: GetReportRequest,
        opening: Option<Arc<Opening>>,
    ) -> Result<Self, Refusal> {
        let newest = tables::meta(state).height;
        ensure(request.height <= newest, || {
            invalid("height", reason!("report.height", newest))
        })?;
        if request.height == 0 {
            request.height = newest;
        }
        let height = request.height;
        let known_ms = (booked_ms(state, height).max(log::time_ms(state, height)))
            .max(tables::genesis(state).created_at_ms);
        let opening =
            opening.unwrap_or_else(|| Opening::of(state, earliest_month(&request, known_ms)));
        let (mut club, mut places) = (None, Places::default());
        for row in log::outline(state, height) {
            match row.event {
                Some(Event::Club(it)) if it.site_id == request.site_id => club = Some(it),
                Some(Event::Machine(MachineChanged { machine: Some(it) })) => {
                    places.add(row.height, it);
                }
                _ => {}
            }
        }
        let site_id = &request.site_id;
        let has_machines = places.has_site(site_id);
        ensure(
            site_id.is_empty() || has_machines || sites::find(state, site_id).is_some(),
            || not_found(reason!("site/no_such")),
        )?;
        let has_group = request.group.is_empty() || {
            let rows = opening
                .log
                .rows(state)
                .take_while(|row| row.height <= height);
            rows.filter_map(membership)
                .any(|one| is_meant(&request, &one))
        };
        ensure(has_group, || not_found(reason!("club.group/never_used")))?;

        let zone = club.as_ref().map(Club::clocks).unwrap_or_default();
        let (from, to) = span(&request, zone.day(known_ms))?;
        (request.from, request.to) = (from.month(), to.month());
        let span_ms = zone.at_ms(from, 0)..zone.at_ms(to.first(1), 0);
        let months = (0..MONTHS_MAX).map(|count| from.first(count));
        let months = Vec::from_iter(months.take_while(|one| *one <= to));

        let has_bitcoin = !wallet::is_optional(state) || booked_ms(state, request.height) > 0;
        Ok(Self {
            has_bitcoin,
            carried: RefCell::new(opening.carried.clone()),
            opening,
            state,
            request,
            club,
            invoices: Invoices::new(months.len()),
            months,
            last: zone.day(known_ms).min(to.first(1).plus(-1)),
            memberships: OnceCell::new(),
            zone,
            span_ms,
            places,
        })
    }

    /// The opening for an income report that continues this one. The height must be the newest.
    pub(super) fn into_closing(self) -> Opening {
        Opening::closed(self.state, self.carried.into_inner())
    }

    /// An invoice that an entry is about.
    pub(super) fn invoice(&self, id: &str) -> Invoice {
        let found = self.invoices.find(self.state, id);
        found.expect("an invoice is never removed")
    }

    /// The memberships as they were at the last month's end.
    pub(super) fn memberships(&self) -> &BTreeMap<MemberId, Membership> {
        self.memberships.get_or_init(|| {
            let (mut all, height) = (BTreeMap::new(), self.request.height);
            // Only each member's last row matters, so the latest opening will do.
            let latest = self.opening.or_later(self.state, self.last.first(0));
            let rows = latest.log.rows(self.state);
            let rows =
                rows.take_while(|row| row.height <= height && row.time_ms < self.span_ms.end);
            for one in rows.filter_map(membership) {
                all.insert(one.member_id.clone(), one);
            }
            all
        })
    }

    /// When an entry counts: on the bank's day, if that was before it was booked here.
    pub(super) fn time_of(&self, entry: &SiteEntry) -> u64 {
        Day::parse(&entry.booked_on).map_or(entry.time_ms, |day| {
            self.zone.at_ms(day, 12).min(entry.time_ms)
        })
    }

    fn has_entry(&self, entry: &SiteEntry) -> bool {
        let GetReportRequest {
            site_id,
            group,
            height,
            ..
        } = &self.request;
        let is_here = site_id.is_empty()
            || *site_id == entry.site_id
            || self.has_machine(&entry.machine_id, entry.height);
        is_here
            && entry.height <= *height
            && self.time_of(entry) < self.span_ms.end
            && (group.is_empty() || self.member(&entry.member_id).is_some())
    }

    /// The entries of the sites' own books that concern the site and group, up to the last month's end.
    /// Before the first month, sums stand for most of them. Once a currency is known, its entries may be left
    /// out unless they have `text` in the name of an account.
    pub(super) fn site_entries(&self, text: &'static str) -> impl Iterator<Item = SiteEntry> {
        let own = self.club.iter().map(|club| club.currency.clone());
        let known = Rc::new(RefCell::new(BTreeSet::from_iter(own)));
        let (finder, so_far) = (memchr::memmem::Finder::new(text), Rc::clone(&known));
        let is_wanted = move |encoded: &[u8]| {
            finder.find(encoded).is_some()
                || !InCurrency::decode(encoded)
                    .is_ok_and(|it| so_far.borrow().contains(&it.currency))
        };
        self.opening
            .site_entries(self.state, is_wanted)
            .filter(|entry| self.has_entry(entry))
            .inspect(move |entry| {
                if !known.borrow().contains(&entry.currency) {
                    known.borrow_mut().insert(entry.currency.clone());
                }
            })
    }

    /// The journal up to the height, and to the last month's end. Before the first month, it may have
    /// only the entries of unsettled invoices. Entries that do not contain `text` may be left out.
    pub(super) fn journal(&self, text: &'static str) -> impl Iterator<Item = JournalEntry> {
        self.opening
            .journal(self.state, text)
            .take_while(|one| one.height <= self.request.height && one.time_ms < self.span_ms.end)
    }

    /// [`Self::journal`], preceded by one entry that sums up everything it omits.
    pub(super) fn whole_journal(&self) -> impl Iterator<Item = JournalEntry> {
        std::iter::once(self.opening.carried_over()).chain(self.journal(ANY))
    }

    /// The log up to the height. Before the first month, it may have only the rows that still matter.
    pub(super) fn whole_log(&self) -> impl Iterator<Item = BusBody> {
        self.opening
            .log
            .rows(self.state)
            .take_while(|row| row.height <= self.request.height)
    }

    /// The log up to the height and to the end of the last month.
    pub(super) fn log(&self) -> impl Iterator<Item = BusBody> {
        self.whole_log()
            .take_while(|row| row.time_ms < self.span_ms.end)
    }

    /// Looks up a member, if they belong to the requested site and group.
    pub(super) fn member(&self, id: &str) -> Option<&Membership> {
        self.memberships()
            .get(id)
            .filter(|one| is_meant(&self.request, one))
    }

    /// Whether a machine was at the requested site at this height.
    pub(super) fn has_machine(&self, id: &MachineId, height: u64) -> bool {
        let site_id = &self.request.site_id;
        site_id.is_empty() || self.places.site_of(id, height) == Some(site_id)
    }

    /// Whether an entry's invoice or vend is in the site and group, judging by its fixed fields.
    pub(super) fn concerns(&self, entry: &JournalEntry) -> bool {
        let GetReportRequest { site_id, group, .. } = &self.request;
        let in_group = |id: &str| group.is_empty() || self.member(id).is_some();
        if site_id.is_empty() && group.is_empty() {
            true
        } else if let Some(invoice) = self.invoices.find(self.state, &entry.reference) {
            (site_id.is_empty() || *site_id == invoice.debtor.site_id)
                && in_group(&invoice.debtor.member_id)
        } else {
            vend_records::find(self.state, &entry.reference).is_ok_and(|vend| {
                let height = vend.history.first().map_or(entry.height, |it| it.height);
                self.has_machine(&vend.machine_id, height) && in_group(&vend.member_id)
            })
        }
    }
}

fn membership(row: BusBody) -> Option<Membership> {
    match row.event {
        Some(Event::Membership(one)) => Some(one),
        _ => None,
    }
}

pub(super) fn is_meant(request: &GetReportRequest, one: &Membership) -> bool {
    (request.site_id.is_empty() || one.site_id == request.site_id)
        && (request.group.is_empty() || one.groups().contains(&request.group))
}
