//! Keeps the ledger from releasing a booking as unused. It hears of that at a time that the booking
//! sets, so it learns that somebody came, but not when.

use std::collections::BTreeSet;

use dctrl_proto::v1::{KeptBooking, ListedBooking, WorkshopReport};
use serde::{Deserialize, Serialize};

use super::{Effect, Time, Workshop};

/// The report is made so long before the release.
const AHEAD_MS: u64 = 60_000;

/// Each by tool and start.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(super) struct Bookings {
    used: BTreeSet<(String, u64)>,
    #[serde(skip)]
    reported: BTreeSet<(String, u64)>,
}

impl Workshop {
    pub(super) fn keep_bookings(&mut self, time: Time) {
        let Some(time_ms) = time.federation_ms else {
            return;
        };
        let (mut now, mut told) = (Bookings::default(), Vec::new());
        for tool in &self.list.tools {
            let payer = self.session(&tool.id).and_then(|it| it.payer.as_ref());
            let is_open = |it: &&ListedBooking| {
                it.release_ms > 0 && (it.from_ms..it.until_ms).contains(&time_ms)
            };
            for it in tool.bookings.iter().filter(is_open) {
                let (key, before) = ((tool.id.clone(), it.from_ms), &self.saved.bookings);
                let owner = (it.user as usize)
                    .checked_sub(1)
                    .and_then(|at| self.list.users.get(at));
                let is_here = payer
                    .zip(owner)
                    .is_some_and(|(payer, it)| payer.user.member_id == it.member_id);
                let is_due = time_ms + AHEAD_MS >= it.release_ms;
                // Whoever has booked may be waiting for somebody else to finish.
                if before.used.contains(&key) || is_here || (is_due && payer.is_some()) {
                    if is_due && !before.reported.contains(&key) {
                        told.push(Effect::Tell(WorkshopReport {
                            id: "kept".to_owned(),
                            site_id: self.list.site_id.clone(),
                            day: self.day(it.from_ms).to_string(),
                            kept: Some(KeptBooking {
                                tool_id: tool.id.clone(),
                                from_ms: it.from_ms,
                            }),
                            ..WorkshopReport::default()
                        }));
                    }
                    now.reported.extend(is_due.then(|| key.clone()));
                    now.used.insert(key);
                }
            }
        }
        self.out.append(&mut told);
        if std::mem::replace(&mut self.saved.bookings, now).used != self.saved.bookings.used {
            self.out.push(Effect::Save);
        }
    }
}
