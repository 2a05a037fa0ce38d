//! Works out what sessions cost, and reports only each day's sums, so that the ledger does not show
//! when anybody used a tool.

use std::collections::{BTreeMap, VecDeque};

use dctrl_proto::calendar::{Day, Zone};
use dctrl_proto::door::is_listed;
use dctrl_proto::v1::{
    BillShare, ListedTool, ListedUser, MemberId, SiteId, ToolList, ToolSession, ToolUse,
    WorkshopReport,
};
use dctrl_proto::workshop::Permit;
use dctrl_proto::workshop_sums::Sums;
use ring::digest::{SHA256, digest};
use serde::{Deserialize, Serialize};

use super::controller::Session;
use super::{ENDED_MAX, Effect, Time, Workshop};

/// A day is closed so much before midnight, so that the books have it under its own date.
const EARLY_MS: u64 = 300_000;

/// Who pays for a session, and on which terms it began.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Payer {
    pub(super) user: ListedUser,
    /// They started it with a key that has a daily limit.
    is_limited: bool,
    site_id: SiteId,
    tool: ListedTool,
}

/// The sums of the day that is open.
#[derive(Debug, Default, Serialize, Deserialize)]
struct Bill {
    /// From that of its first session, so that it is the same again after a crash.
    id: String,
    site_id: SiteId,
    day: String,
    sums: Sums,
    /// When the last session began whose cost may be waived.
    offline_ms: u64,
    /// What each member's keys with limits have cost.
    limited: BTreeMap<MemberId, u64>,
}

#[derive(Debug, Default, Serialize, Deserialize)]
pub(super) struct Bills {
    open: Option<Bill>,
    /// By month, and then by `tool/member`: the free minutes that are used up.
    free_minutes: BTreeMap<String, BTreeMap<String, u32>>,
    /// The latest, for after a restore.
    reported: VecDeque<WorkshopReport>,
}

impl Bills {
    pub(super) fn reported(&self) -> impl Iterator<Item = WorkshopReport> {
        self.reported.iter().cloned()
    }

    /// Takes up to `minutes` from the free hours of a member's plan, and returns how many it took.
    fn take_free(
        &mut self,
        tool: &ListedTool,
        user: &ListedUser,
        month: String,
        minutes: u32,
    ) -> u32 {
        let Some(free) = tool.free_hours.iter().find(|it| it.plan_id == user.plan_id) else {
            return 0;
        };
        let mut in_clear = tool.free_minutes_used.iter();
        let in_clear = in_clear.find(|it| it.month == month && it.member_id == user.member_id);
        let of_month = self.free_minutes.entry(month).or_default();
        let used = of_month
            .entry(format!("{}/{}", tool.id, user.member_id))
            .or_default();
        let taken = minutes
            .min((free.hours * 60).saturating_sub(*used + in_clear.map_or(0, |it| it.minutes)));
        *used += taken;
        while self.free_minutes.len() > 2 {
            self.free_minutes.pop_first();
        }
        taken
    }
}

/// Whether a fob had not been blocked at a time, because a later list still has it.
fn is_confirmed(list: &ToolList, fob_id: &[u8], time_ms: u64) -> bool {
    list.issued_ms > time_ms && list.users.iter().any(|it| is_listed(&it.fobs, fob_id))
}

impl Payer {
    fn entry(&self, session: &Session) -> ToolSession {
        ToolSession {
            id: session.id.clone(),
            tool_id: self.tool.id.clone(),
            member_id: self.user.member_id.clone(),
            started_ms: session.started_ms,
            has_started: true,
            ..ToolSession::default()
        }
    }
}

impl Workshop {
    pub(super) fn day(&self, time_ms: u64) -> Day {
        Zone::parse(&self.list.zone_rule)
            .unwrap_or_default()
            .day(time_ms)
    }

    /// A session for somebody whom the list allows to start it.
    pub(super) fn permitted(&self, tool_id: &str, permit: Permit, is_limited: bool) -> Session {
        let tool = self
            .list
            .tool(tool_id)
            .filter(|_| self.list.log_key.is_some());
        Session {
            fobs: permit.user.fobs.clone(),
            is_trainer: permit.is_trainer,
            is_repair: permit.is_repair,
            payer: tool.map(|tool| Payer {
                user: permit.user,
                is_limited,
                site_id: self.list.site_id.clone(),
                tool: ListedTool {
                    bookings: Vec::new(),
                    ..tool.clone()
                },
            }),
            ..Session::default()
        }
    }

    /// The members whose keys with limits have used up today's limit.
    #[must_use]
    pub fn spent_ids(&self) -> Vec<MemberId> {
        let costs = self.saved.bills.open.iter().flat_map(|it| &it.limited);
        let spent = costs.filter(|(_, limited)| **limited >= self.list.key_limit.max(1));
        spent.map(|(id, _)| id.clone()).collect()
    }

    /// The sessions that are running, and are not reported in clear.
    #[must_use]
    pub fn running(&self) -> Vec<ToolSession> {
        let sessions = self.saved.tools.values().filter_map(|it| it.session());
        let entry = |it: &Session| {
            let payer = it
                .payer
                .as_ref()
                .filter(|payer| it.was_on && payer.site_id == self.list.site_id)?;
            Some(ToolSession {
                is_ending: it.is_ending,
                ..payer.entry(it)
            })
        };
        sessions.filter_map(entry).collect()
    }

    /// The free minutes that the member of a session in clear has used up in encrypted ones.
    pub(super) fn other_free_minutes(&self, tool_id: &str, session: &Session) -> u32 {
        let month = self.day(session.started_ms).month();
        let of_month = self.saved.bills.free_minutes.get(&month);
        let used = of_month.and_then(|it| it.get(&format!("{tool_id}/{}", session.member_id)));
        used.copied().unwrap_or(0)
    }

    /// Adds a session that has ended to the day's sums, and to the access log. The controller saves next.
    pub(super) fn bill(&mut self, time: Time, tool_id: &str, session: &Session) {
        // What happened at one club is neither told to the next, nor charged there.
        let Some(payer) = session
            .payer
            .as_ref()
            .filter(|it| it.site_id == self.list.site_id)
        else {
            return;
        };
        let ended_ms = time
            .federation_ms
            .unwrap_or(session.started_ms + session.used_ms);
        let (month, day) = (
            self.day(session.started_ms).month(),
            self.day(ended_ms + EARLY_MS),
        );
        let (tool, bills) = (
            self.list.tool(tool_id).unwrap_or(&payer.tool),
            &mut self.saved.bills,
        );
        let seconds = u32::try_from(session.used_ms / 1_000).unwrap_or(u32::MAX);
        let mut used = ToolUse::measured(&tool.name, seconds, session.milliwatt_hours / 1_000);
        let (is_mistake, mut cost) = (used.is_mistake(seconds), 0);
        if !is_mistake && !session.is_repair {
            let former = Some(payer.tool.prices.unwrap_or_default());
            let free = |minutes| bills.take_free(tool, &payer.user, month, minutes);
            cost = used.charge(tool.prices.unwrap_or_default(), former, free);
        }
        let mut entry = ToolSession {
            ended_ms: ended_ms.max(session.started_ms),
            used: Some(used),
            cost,
            currency: self.list.currency.clone(),
            ..payer.entry(session)
        };
        if !is_mistake {
            let bill = bills.open.get_or_insert_with(|| Bill {
                id: hex::encode(&digest(&SHA256, session.id.as_bytes()).as_ref()[..8]),
                site_id: payer.site_id.clone(),
                day: day.to_string(),
                ..Bill::default()
            });
            let may_be_waived = session.is_offline
                && !is_confirmed(&self.list, &session.fob_id, session.started_ms);
            if may_be_waived {
                bill.offline_ms = bill.offline_ms.max(session.started_ms);
            }
            if payer.is_limited && cost > 0 {
                *bill.limited.entry(entry.member_id.clone()).or_default() += cost;
            }
            entry.share = Some(BillShare {
                bill_id: bill.id.clone(),
                site_id: bill.site_id.clone(),
                day: bill.day.clone(),
                seconds,
                is_visitor: payer.user.is_visitor,
                counts_use: tool.counts_use,
                may_be_waived,
            });
            entry.add_to(&mut bill.sums, Some(&session.fob_id));
        }
        self.out.push(Effect::Log(entry));
    }

    /// Takes a new list. What it confirms is no longer waived if that fob is blocked later.
    pub(super) fn set_list(&mut self, list: ToolList) {
        if let Some(bill) = &mut self.saved.bills.open {
            let is_sure = |_: &String, it: &mut WorkshopReport| {
                let fob_id = it.charge.as_ref().map(|it| &it.offline_fob_id);
                fob_id.is_some_and(|id| !id.is_empty() && is_confirmed(&list, id, bill.offline_ms))
            };
            for (_, mut it) in Vec::from_iter(bill.sums.extract_if(.., is_sure)) {
                it.charge
                    .iter_mut()
                    .for_each(|it| it.offline_fob_id.clear());
                it.add_to(&mut bill.sums, &bill.id);
                self.out.push(Effect::Save);
            }
        }
        self.list = list;
    }

    /// Reports the sums of a day that is over.
    pub(super) fn close_day(&mut self, time: Time) {
        let (Some(open), Some(time_ms)) = (&self.saved.bills.open, time.federation_ms) else {
            return;
        };
        if open.day == self.day(time_ms + EARLY_MS).to_string() && open.site_id == self.list.site_id
        {
            return;
        }
        let bills = &mut self.saved.bills;
        for report in bills
            .open
            .take()
            .into_iter()
            .flat_map(|it| it.sums.into_values())
        {
            bills.reported.push_back(report.clone());
            self.out.push(Effect::Tell(report));
        }
        (bills.reported).drain(..bills.reported.len().saturating_sub(ENDED_MAX));
        self.out.push(Effect::Save);
    }
}
