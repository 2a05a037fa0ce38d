//! The latest income report of each site, which a node keeps and adds new entries to.
//!
//! The admin start page shows one. Without this, each visit would read half a year of books.

use std::collections::BTreeMap;
use std::sync::Arc;

use dctrl_proto::v1::{Club, GetReportRequest, Refusal, Report, ReportKind, SiteId};

use super::opening::Opening;
use super::period::Period;
use super::{log, make};
use crate::StateRead;

/// The maximum number of sites with a cached report.
const SITES_MAX: usize = 64;

struct Running {
    report: Report,
    club: Option<Club>,
    /// Leaves out everything that is in `report`.
    opening: Arc<Opening>,
}

/// Whether a report is a sum over all entries, for months that do not depend on the time.
pub(super) fn is_kept(state: &dyn StateRead, request: &GetReportRequest) -> bool {
    request.kind() == ReportKind::Income
        && request.group.is_empty()
        && request.height == 0
        && !(request.from.is_empty() || request.to.is_empty())
        // The log's first rows tell where the machines stood before.
        && log::has_begun(state)
}

pub(super) fn report(state: &dyn StateRead, request: GetReportRequest) -> Result<Report, Refusal> {
    let Some((cache, height)) = state.cache() else {
        return make(&Period::read(state, request, None)?);
    };
    cache.with(|all: &mut BTreeMap<SiteId, Running>| {
        let fits = |it: &Running| {
            it.report
                .request
                .iter()
                .any(|it| (&it.from, &it.to) == (&request.from, &request.to) && it.height <= height)
        };
        let known = all.remove(&request.site_id).filter(fits);
        let running = match known.and_then(|it| it.extended(state, request.clone())) {
            Some(running) => running,
            None => Running::of(Period::read(state, request.clone(), None)?)?,
        };
        if all.len() >= SITES_MAX {
            all.pop_first();
        }
        let report = running.report.clone();
        all.insert(request.site_id, running);
        Ok(report)
    })
}

impl Running {
    fn of(period: Period<'_>) -> Result<Self, Refusal> {
        let report = make(&period)?;
        Ok(Self {
            report,
            club: period.club.clone(),
            opening: Arc::new(period.into_closing()),
        })
    }

    /// Adds the entries made since. Returns `None` if the report's columns or days have changed.
    fn extended(self, state: &dyn StateRead, request: GetReportRequest) -> Option<Self> {
        let mut next = Self::of(Period::read(state, request, Some(self.opening)).ok()?).ok()?;
        let (before, sum) = (self.report, &mut next.report);
        if (&before.numbers, &self.club) != (&sum.numbers, &next.club) {
            return None;
        }
        let add = |sums: &mut [i64], more: &[i64]| {
            sums.iter_mut()
                .zip(more)
                .for_each(|(sum, more)| *sum = sum.saturating_add(*more));
        };
        add(&mut sum.totals, &before.totals);
        for (row, before) in sum.rows.iter_mut().zip(&before.rows) {
            add(&mut row.numbers, &before.numbers);
        }
        Some(next)
    }
}
