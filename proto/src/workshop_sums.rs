//! Adds up a day's tool sessions. An agent and a data custodian arrive at the same ids, so either can report a sum.

use std::collections::BTreeMap;

use ring::digest::{SHA256, digest};

use crate::v1::{ToolCharge, ToolSession, ToolTotals, ToolUser, WorkshopReport};

/// Sums in an order that says nothing about who came first.
pub type Sums = BTreeMap<String, WorkshopReport>;

impl ToolTotals {
    /// Combines each figure with the other's.
    #[must_use]
    pub fn combined(&self, other: &Self, combine: fn(u64, u64) -> u64) -> Self {
        let small = |own: u32, other: u32| {
            u32::try_from(combine(own.into(), other.into())).unwrap_or(u32::MAX)
        };
        Self {
            tool_id: self.tool_id.clone(),
            sessions: small(self.sessions, other.sessions),
            visitor_sessions: small(self.visitor_sessions, other.visitor_sessions),
            minutes: small(self.minutes, other.minutes),
            seconds: small(self.seconds, other.seconds),
            watt_hours: combine(self.watt_hours, other.watt_hours),
            income: combine(self.income, other.income),
        }
    }
}

impl WorkshopReport {
    /// Combines its figures with those of another report about the same.
    #[must_use]
    pub fn combined(&self, other: &Self, combine: fn(u64, u64) -> u64) -> Self {
        let mut it = self.clone();
        if let Some((own, other)) = it.charge.as_mut().zip(other.charge.as_ref()) {
            own.amount = combine(own.amount, other.amount);
        }
        if let Some((own, other)) = it.totals.as_mut().zip(other.totals.as_ref()) {
            *own = own.combined(other, combine);
        }
        it
    }

    /// Adds it to the sum of its kind in this bill.
    pub fn add_to(mut self, sums: &mut Sums, bill_id: &str) {
        let subject = match (&self.charge, &self.totals, &self.user) {
            (Some(it), ..) => format!(
                "charge/{}/{}",
                it.member_id,
                hex::encode(&it.offline_fob_id)
            ),
            (_, Some(it), _) => format!("totals/{}", it.tool_id),
            (.., Some(it)) => format!("user/{}/{}", it.tool_id, it.member_id),
            _ => return,
        };
        let key = format!("{bill_id}/{subject}");
        self.id = hex::encode(&digest(&SHA256, key.as_bytes()).as_ref()[..12]);
        let sum = match sums.get(&key) {
            Some(before) => before.combined(&self, u64::saturating_add),
            None => self,
        };
        sums.insert(key, sum);
    }
}

impl ToolSession {
    /// Adds a session that has ended to its bill. If its cost may be waived, that counts only under the
    /// id of its fob, which the log does not have.
    pub fn add_to(&self, sums: &mut Sums, fob_id: Option<&[u8]>) {
        let (Some(share), Some(used)) = (&self.share, &self.used) else {
            return;
        };
        let (member_id, tool_id) = (|| self.member_id.clone(), || self.tool_id.clone());
        let fob_id = if share.may_be_waived {
            fob_id
        } else {
            Some(&[][..])
        };
        let charge = fob_id.filter(|_| self.cost > 0).map(|fob_id| ToolCharge {
            member_id: member_id(),
            amount: self.cost,
            offline_fob_id: fob_id.to_vec(),
        });
        let totals = Some(ToolTotals {
            tool_id: tool_id(),
            sessions: 1,
            visitor_sessions: share.is_visitor.into(),
            minutes: used.minutes,
            seconds: share.seconds,
            watt_hours: used.watt_hours,
            income: self.cost,
        });
        let user = share.counts_use.then(|| ToolUser {
            tool_id: tool_id(),
            member_id: member_id(),
        });
        for (charge, totals, user) in [
            (charge, None, None),
            (None, totals, None),
            (None, None, user),
        ] {
            let part = WorkshopReport {
                site_id: share.site_id.clone(),
                day: share.day.clone(),
                charge,
                totals,
                user,
                ..WorkshopReport::default()
            };
            part.add_to(sums, &share.bill_id);
        }
    }
}
