//! What a report is asked for, and how things were up to its height.

use std::collections::BTreeMap;

use dctrl_proto::calendar::{Day, Zone};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    BusBody, Club, GetReportRequest, JournalEntry, MachineChanged, MachineId, MemberId, Membership,
    Refusal, SiteEntry, SiteId,
};

use super::log;
use crate::StateRead;
use crate::club::dues;
use crate::core::refuse::{ensure, invalid, not_found};
use crate::core::tables;
use crate::identity::sites;
use crate::money::{accounts, books, vend_records, wallet};

/// Of one report: a hundred years.
const MONTHS_MAX: i64 = 1_200;

pub(super) struct Past<'s> {
    pub(super) state: &'s dyn StateRead,
    /// With all filled in.
    pub(super) request: GetReportRequest,
    /// Its zone and currency.
    pub(super) club: Option<Club>,
    pub(super) zone: Zone,
    /// The first day of each month.
    pub(super) months: Vec<Day>,
    /// From the first month's beginning to the last one's end.
    pub(super) span_ms: std::ops::Range<u64>,
    /// The last day of which anything is known, within that.
    pub(super) last: Day,
    /// As they were at its end.
    pub(super) memberships: BTreeMap<MemberId, Membership>,
    /// False if the federation was founded without bitcoin, and had booked none by then.
    pub(super) has_bitcoin: bool,
    /// The entries of the sites' own books that concern the site and group, up to the last month's end.
    pub(super) site_entries: Vec<SiteEntry>,
    /// By machine: from which height on it stood at which site.
    places: BTreeMap<MachineId, Vec<(u64, SiteId)>>,
}

fn month(field: &str, typed: &str, otherwise: Day) -> Result<Day, Refusal> {
    match typed {
        "" => Ok(otherwise),
        _ => Day::parse(&format!("{typed}-01"))
            .ok_or_else(|| invalid("report.month", field, "A month is written like 2027-01.")),
    }
}

/// The first and the last month that are asked for.
fn span(request: &GetReportRequest, today: Day) -> Result<(Day, Day), Refusal> {
    let to = month("to", &request.to, today.first(0))?;
    let from = month("from", &request.from, to.first(-11))?;
    ensure((from..from.first(MONTHS_MAX)).contains(&to), || {
        invalid(
            "report.range",
            "from",
            "The first month comes before the last, by a hundred years at most.",
        )
    })?;
    Ok((from, to))
}

/// The time of the journal's last entry up to a height, by halving.
fn booked_ms(state: &dyn StateRead, height: u64) -> u64 {
    let (mut low, mut high, mut found_ms) = (1, tables::meta(state).next_journal_number, 0);
    while low < high {
        let middle = u64::midpoint(low, high);
        match tables::read::<JournalEntry>(state, &books::keys::journal(middle)) {
            Some(entry) if entry.height <= height => (low, found_ms) = (middle + 1, entry.time_ms),
            _ => high = middle,
        }
    }
    found_ms
}

impl<'s> Past<'s> {
    pub(super) fn read(
        state: &'s dyn StateRead,
        mut request: GetReportRequest,
    ) -> Result<Self, Refusal> {
        let newest = tables::meta(state).height;
        ensure(request.height <= newest, || {
            invalid(
                "report.height",
                "height",
                format!("This node is at height {newest}."),
            )
        })?;
        if request.height == 0 {
            request.height = newest;
        }
        let mut known_ms =
            booked_ms(state, request.height).max(tables::genesis(state).created_at_ms);
        let (mut club, mut changes, mut places) = (None, Vec::new(), BTreeMap::<_, Vec<_>>::new());
        for row in log::rows(state, request.height) {
            known_ms = known_ms.max(row.time_ms);
            match row.event {
                Some(Event::Club(it)) if it.site_id == request.site_id => club = Some(it),
                Some(Event::Membership(it)) => changes.push((row.time_ms, it)),
                Some(Event::Machine(MachineChanged { machine: Some(it) })) => {
                    places.entry(it.id).or_default().push((row.height, it.site))
                }
                _ => {}
            }
        }
        let site_id = &request.site_id;
        let has_machines = places.values().flatten().any(|(_, site)| site == site_id);
        ensure(
            site_id.is_empty() || has_machines || sites::find(state, site_id).is_some(),
            || not_found("site", "There is no such site."),
        )?;
        ensure(
            request.group.is_empty() || changes.iter().any(|(_, one)| is_meant(&request, one)),
            || not_found("club.group", "Nobody was ever in this group."),
        )?;

        let zone = club.as_ref().map(Club::clocks).unwrap_or_default();
        let (from, to) = span(&request, zone.day(known_ms))?;
        (request.from, request.to) = (from.month(), to.month());
        let span_ms = zone.at_ms(from, 0)..zone.at_ms(to.first(1), 0);
        let changes = changes
            .into_iter()
            .take_while(|(at_ms, _)| *at_ms < span_ms.end);
        let has_bitcoin = !wallet::is_optional(state) || booked_ms(state, request.height) > 0;
        let mut past = Self {
            has_bitcoin,
            site_entries: Vec::new(),
            state,
            request,
            club,
            months: (0..MONTHS_MAX)
                .map(|count| from.first(count))
                .take_while(|one| *one <= to)
                .collect(),
            last: zone.day(known_ms).min(to.first(1).plus(-1)),
            memberships: changes
                .map(|(_, one)| (one.member_id.clone(), one))
                .collect(),
            zone,
            span_ms,
            places,
        };
        past.site_entries = tables::rows(state, accounts::keys::ENTRIES)
            .filter(|entry| past.has_entry(entry))
            .collect();
        Ok(past)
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

    /// Those of [`Self::site_entries`] that are in one currency.
    pub(super) fn entries(&self, currency: &str) -> impl Iterator<Item = &SiteEntry> {
        self.site_entries
            .iter()
            .filter(move |entry| entry.currency == currency)
    }

    /// The journal up to the height, and to the last month's end.
    pub(super) fn journal(&self) -> impl Iterator<Item = JournalEntry> {
        tables::rows(self.state, books::keys::JOURNAL).take_while(|one: &JournalEntry| {
            one.height <= self.request.height && one.time_ms < self.span_ms.end
        })
    }

    /// The same of the log.
    pub(super) fn log(&self) -> impl Iterator<Item = BusBody> {
        log::rows(self.state, self.request.height).take_while(|row| row.time_ms < self.span_ms.end)
    }

    /// A member of the site and group that are asked for.
    pub(super) fn member(&self, id: &str) -> Option<&Membership> {
        self.memberships
            .get(id)
            .filter(|one| is_meant(&self.request, one))
    }

    /// Whether a machine stood at the site then. Before the log, it stood where that first saw it.
    pub(super) fn has_machine(&self, id: &MachineId, height: u64) -> bool {
        let places = self.places.get(id).map_or(&[][..], Vec::as_slice);
        let place = places
            .iter()
            .rfind(|(since, _)| *since <= height)
            .or(places.first());
        self.request.site_id.is_empty()
            || place.is_some_and(|(_, site)| *site == self.request.site_id)
    }

    /// Whether an entry rests on an invoice or vend of the site and group. It asks only for what
    /// never changes of them.
    pub(super) fn concerns(&self, entry: &JournalEntry) -> bool {
        let GetReportRequest { site_id, group, .. } = &self.request;
        let in_group = |id: &str| group.is_empty() || self.member(id).is_some();
        if site_id.is_empty() && group.is_empty() {
            true
        } else if let Ok(invoice) = dues::invoices::find(self.state, &entry.reference) {
            (site_id.is_empty() || *site_id == invoice.site_id) && in_group(&invoice.member_id)
        } else {
            vend_records::find(self.state, &entry.reference).is_ok_and(|vend| {
                self.has_machine(&vend.machine_id, entry.height) && in_group(&vend.member_id)
            })
        }
    }
}

pub(super) fn is_meant(request: &GetReportRequest, one: &Membership) -> bool {
    (request.site_id.is_empty() || one.site_id == request.site_id)
        && (request.group.is_empty() || one.groups().contains(&request.group))
}
