//! Each site's income by month, which a node keeps and adds new entries to.
//!
//! The admin start page shows it. Without this, each visit would read half a year of books.

use std::collections::BTreeMap;
use std::sync::Arc;

use dctrl_proto::calendar::Zone;
use dctrl_proto::v1::{Club, GetReportRequest, Refusal, Report, ReportKind, SiteId};
use prost::Message;
use serde::{Deserialize, Serialize};

use super::opening::{Opening, usual_months};
use super::period::Period;
use super::{add_up, log, make};
use crate::StateRead;
use crate::core::tables;
use crate::identity::club_records;

/// The maximum number of sites whose income is kept.
const SITES_MAX: usize = 64;

#[derive(Default, Serialize, Deserialize)]
pub(super) struct Incomes(BTreeMap<SiteId, Running>);

/// The income from a month on, with every entry up to a height.
#[derive(Serialize, Deserialize)]
struct Running {
    from: String,
    height: u64,
    /// The names of the columns, and the encoded club with its time zone.
    form: (Vec<String>, Vec<u8>),
    by_month: BTreeMap<String, Vec<i64>>,
    /// Leaves out everything that is in the sums.
    opening: Arc<Opening>,
}

/// Whether a report is a sum over all entries.
pub(super) fn is_kept(state: &dyn StateRead, request: &GetReportRequest) -> bool {
    request.kind() == ReportKind::Income
        && request.group.is_empty()
        && request.height == 0
        // The log's first rows tell where the machines stood before.
        && log::has_begun(state)
}

pub(super) fn report(state: &dyn StateRead, request: GetReportRequest) -> Result<Report, Refusal> {
    let kept = state.cache().and_then(|(cache, _)| {
        cache.with(|all: &mut Incomes| {
            all.update(state, &request.site_id)?
                .report(state, request.clone())
        })
    });
    kept.map_or_else(|| make(&Period::read(state, request, None)?), Ok)
}

impl Incomes {
    /// Brings a site's income up to date. Returns `None` for an unknown site, or an older state.
    fn update(&mut self, state: &dyn StateRead, site_id: &SiteId) -> Option<&Running> {
        let height = tables::meta(state).height;
        if self.0.get(site_id).is_some_and(|it| it.height > height) {
            return None;
        }
        let known = self.0.remove(site_id);
        let running = (known.and_then(|known| known.extended(state, site_id)))
            .or_else(|| Running::read(state, site_id, usual_months(state)[0].month(), None))?;
        if self.0.len() >= SITES_MAX {
            self.0.pop_first();
        }
        Some(self.0.entry(site_id.clone()).or_insert(running))
    }

    /// Adds up the income of one more club. Once there is none, it updates all and returns false.
    pub(super) fn prepare(&mut self, state: &dyn StateRead) -> bool {
        if !log::has_begun(state) {
            return false;
        }
        let clubs = tables::rows::<Club>(state, club_records::CLUBS);
        for club in clubs.take(SITES_MAX) {
            let is_missing = self.0.len() < SITES_MAX && !self.0.contains_key(&club.site_id);
            if is_missing && self.update(state, &club.site_id).is_some() {
                return true;
            }
        }
        for site_id in Vec::from_iter(self.0.keys().cloned()) {
            self.update(state, &site_id);
        }
        false
    }
}

impl Running {
    /// Adds up all entries that `opening` does not leave out.
    fn read(
        state: &dyn StateRead,
        site_id: &SiteId,
        from: String,
        opening: Option<Arc<Opening>>,
    ) -> Option<Self> {
        let meta = tables::meta(state);
        let request = GetReportRequest {
            kind: ReportKind::Income.into(),
            site_id: site_id.clone(),
            from: from.clone(),
            // No time zone is a whole day ahead.
            to: Zone::default().day(meta.time_ms).plus(1).month(),
            ..GetReportRequest::default()
        };
        let period = Period::read(state, request, opening).ok()?;
        let report = make(&period).ok()?;
        let club = period.club.clone().unwrap_or_default().encode_to_vec();
        let rows = report.rows.into_iter();
        Some(Self {
            from,
            height: meta.height,
            form: (report.numbers, club),
            by_month: rows.map(|row| (row.labels.concat(), row.numbers)).collect(),
            opening: Arc::new(period.into_closing()),
        })
    }

    /// Adds the entries made since. Returns `None` if the report's columns or days have changed.
    fn extended(self, state: &dyn StateRead, site_id: &SiteId) -> Option<Self> {
        if self.height == tables::meta(state).height {
            return Some(self);
        }
        let mut next = Self::read(state, site_id, self.from, Some(self.opening))?;
        for (month, before) in &self.by_month {
            add_up(next.by_month.get_mut(month)?, before);
        }
        (next.form == self.form).then_some(next)
    }

    /// The report for some of its months. Returns `None` if it has to be made from the books.
    fn report(&self, state: &dyn StateRead, request: GetReportRequest) -> Option<Report> {
        let period = Period::read(state, request, Some(Arc::clone(&self.opening))).ok()?;
        // A currency gets its columns only with its first entry, but the club's own always has them.
        let own = period.club.as_ref().map(|club| &club.currency);
        let mut currencies = self.opening.carried.currencies.iter();
        let has_same_columns = tables::meta(state).time_ms < period.span_ms.end
            || currencies.all(|it| Some(it) == own);
        if period.request.from < self.from || !has_same_columns {
            return None;
        }
        let mut report = make(&period).ok()?;
        for row in &mut report.rows {
            if let Some(sums) = self.by_month.get(&row.labels.concat()) {
                add_up(&mut row.numbers, sums);
                add_up(&mut report.totals, sums);
            }
        }
        Some(report)
    }
}
