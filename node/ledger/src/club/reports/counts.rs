//! The reports that count people and goods.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::v1::MemberId;

use super::{Period, Table, log, period::is_meant};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Report, Slot, SlotChanged, Standing};

/// Each change of a member's status, oldest first. Somebody who was entered after the day on which
/// they joined, as by an import, counts as active from that day. Somebody who was imported by
/// mistake never counts.
fn status_changes(period: &Period<'_>) -> Vec<(u64, MemberId, Standing)> {
    let (mut changes, mut joined) = (Vec::new(), BTreeSet::new());
    let (mut dated, mut struck) = (BTreeSet::new(), BTreeMap::new());
    let mut absent = BTreeSet::new();
    for row in period.whole_log() {
        let Some(Event::Membership(one)) = row.event else {
            continue;
        };
        let now = if is_meant(&period.request, &one) {
            one.standing()
        } else {
            Standing::Left
        };
        let key = (one.member_id.clone(), one.site_id.clone());
        if !one.joined_on.is_empty() {
            dated.insert(key);
        } else if dated.remove(&key) {
            joined.remove(&one.member_id);
            struck.insert(one.member_id.clone(), changes.len());
            absent.insert(one.member_id.clone());
        }
        // It would count as leaving if they are imported again with an earlier day of joining.
        if one.standing().has_ended() && absent.contains(&one.member_id) {
            continue;
        }
        absent.remove(&one.member_id);
        let is_first = one.standing().runs() && joined.insert(one.member_id.clone());
        let joined_on = (is_first && now.runs())
            .then(|| log::joined_on(period.state, &one, period.request.height));
        if let Some(day) = joined_on
            .flatten()
            .filter(|day| *day < period.zone.day(row.time_ms))
        {
            changes.push((
                period.zone.at_ms(day, 0),
                one.member_id.clone(),
                Standing::Active,
            ));
        }
        changes.push((row.time_ms, one.member_id, now));
    }
    let changes = changes.into_iter().enumerate();
    let changes = changes.filter(|(at, (_, id, _))| struck.get(id).is_none_or(|until| at >= until));
    let mut changes = Vec::from_iter(changes.map(|(_, change)| change));
    changes.sort_by_key(|(time_ms, ..)| *time_ms);
    changes
}

pub(super) fn members(period: &Period<'_>) -> Report {
    use Standing::{Active, Applied, Grace, Locked, Overdue, PendingPayment, Suspended};
    let counted = [
        Active,
        PendingPayment,
        Grace,
        Overdue,
        Locked,
        Suspended,
        Applied,
    ];
    let (mut table, mut standings) = (Table::new(), BTreeMap::new());
    let mut changes = status_changes(period).into_iter().peekable();
    for month in period
        .months
        .iter()
        .take_while(|month| **month <= period.last)
    {
        let (row, end_ms) = (
            table.row(&[&month.month()]),
            period.zone.at_ms(month.first(1), 0),
        );
        while let Some((time_ms, member_id, now)) = changes.next_if(|one| one.0 < end_ms) {
            let ran = standings.insert(member_id, now).is_some_and(Standing::runs);
            if ran != now.runs() && period.span_ms.contains(&time_ms) {
                row[counted.len() + usize::from(ran)] += 1;
            }
        }
        for column in standings
            .values()
            .filter_map(|one| counted.iter().position(|it| it == one))
        {
            row[column] += 1;
        }
    }
    let numbers = [
        "active",
        "pending_payment",
        "grace",
        "overdue",
        "locked",
        "suspended",
        "applied",
        "came",
        "went",
    ];
    Report {
        totals: Vec::new(),
        ..table.report(&["month"], numbers, "Members at the end of each month.")
    }
}

pub(super) fn stock(period: &Period<'_>) -> Report {
    let (mut table, mut slots, mut first) = (Table::new(), BTreeMap::<_, Slot>::new(), None);
    let mut height = 0;
    for row in period.log() {
        height = row.height;
        let begins = *first.get_or_insert(height) == height;
        let Some(Event::Slot(SlotChanged { slot: Some(now) })) = row.event else {
            continue;
        };
        let before = slots
            .insert((now.machine_id.clone(), now.slot.clone()), now.clone())
            .unwrap_or_default();
        if !begins
            && period.span_ms.contains(&row.time_ms)
            && period.has_machine(&now.machine_id, height)
        {
            let [was, is] = [&before, &now]
                .map(|one| [one.received, one.sold, one.shrinkage].map(u64::cast_signed));
            for (at, sum) in table
                .row(&[&now.machine_id, &now.slot, &now.product_id])
                .iter_mut()
                .take(3)
                .enumerate()
            {
                *sum += is[at] - was[at];
            }
        }
    }
    for slot in slots
        .values()
        .filter(|slot| period.has_machine(&slot.machine_id, height))
    {
        table.row(&[&slot.machine_id, &slot.slot, &slot.product_id])[3] = slot.stock.into();
    }
    let note = format!("In units; what is left was there on {}.", period.last);
    table.report(
        &["machine", "slot", "product"],
        ["put_in", "sold", "missing", "left"],
        &note,
    )
}
