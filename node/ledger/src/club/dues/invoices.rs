//! Finds, saves and emits invoices.

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    Billing, DuesInvoice, DuesState, DuesStep, MailKind, MemberId, Membership, Refusal,
};
use prost::Message;

use super::keys;
use crate::StateRead;
use crate::club::clubs;
use crate::core::audience::{Audience, Whose};
use crate::core::keys::text;
use crate::core::records::{DataCopy, RecordEvent, Source};
use crate::core::recovery;
use crate::core::refuse::{ensure, not_found, precond};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::club_records;
use crate::jobs::email;

const STEPS_MAX: usize = 24;

/// After a recovery, the counters in invoice ids resume from a multiple of this.
const COUNT_STEP: u32 = 1000;

pub(super) const INVOICE_RECORDS: Source = Source {
    number: 23,
    topic: "dues",
    audience: Audience::Member(|_, event| match event {
        Event::Dues(it) => Whose::AtSite {
            member_id: it.member_id.clone(),
            site_id: it.site_id.clone(),
        },
        _ => Whose::Members(Vec::new()),
    }),
    table: keys::INVOICES,
    record: |_, key, value| Some(record(tables::decode(key, value))),
    data_copy: DataCopy::Indexed(|event| match event {
        Event::Dues(it) => Some(text(keys::INVOICES, &it.id)),
        _ => None,
    }),
    ..Source::DEFAULT
};

pub(crate) fn record(invoice: DuesInvoice) -> RecordEvent {
    RecordEvent::new("dues", Event::Dues(invoice))
}

pub(super) fn id(member_id: &MemberId, count: u32) -> String {
    format!("{member_id}.{count:04}")
}

/// The count of a member's next invoice. After each recovery the counts go on at the next thousand,
/// since lost blocks may have issued invoices.
pub(super) fn next_count(state: &dyn StateRead, membership: &Membership) -> u32 {
    membership.invoices.max(recovery::count(state) * COUNT_STEP) + 1
}

/// Advances counters that are too high for [`next_count`] to skip ahead. This happens to members
/// imported from a federation that has had a recovery.
pub(super) fn skip_high_counts(scope: &mut Scope<'_>) {
    let floor = recovery::count(scope) * COUNT_STEP;
    let all: Vec<Membership> = tables::rows(scope, club_records::MEMBERSHIPS).collect();
    for mut membership in all {
        let unused = membership.invoices + COUNT_STEP / 2;
        if unused > floor {
            membership.invoices = unused.next_multiple_of(COUNT_STEP);
            clubs::keep(scope, &membership);
        }
    }
}

/// The count of the invoice before the one with this count; 0 if there is none.
fn count_before(state: &dyn StateRead, member_id: &MemberId, count: u32) -> u32 {
    // Recoveries and imports leave gaps.
    if count == 1
        || state
            .get(&text(keys::INVOICES, &id(member_id, count - 1)))
            .is_some()
    {
        return count - 1;
    }
    let prefix = text(keys::INVOICES, &format!("{member_id}."));
    let counts = tables::walk(state, &prefix)
        .filter_map(|(key, _)| str::from_utf8(&key[prefix.len()..]).ok()?.parse().ok());
    counts.filter(|earlier| *earlier < count).max().unwrap_or(0)
}

pub(crate) fn find(state: &dyn StateRead, id: &str) -> Result<DuesInvoice, Refusal> {
    tables::read(state, &text(keys::INVOICES, id))
        .ok_or_else(|| not_found(reason!("dues.invoice/unknown", id)))
}

/// An invoice and up to `most` of the same member's next ones, each decoded as `M`. Empty if there is none
/// with this id.
pub(crate) fn with_later<M: Message + Default>(
    state: &dyn StateRead,
    id: &str,
    most: usize,
) -> Vec<M> {
    let key = text(keys::INVOICES, id);
    let Some(asked) = tables::read(state, &key) else {
        return Vec::new();
    };
    let own = text(keys::INVOICES, &format!("{}.", DuesInvoice::member_in(id)));
    let later = state.scan(&own, Some(&key), most);
    let later = later.iter().map(|(key, value)| tables::decode(key, value));
    std::iter::once(asked).chain(later).collect()
}

pub(crate) fn require_open(state: &dyn StateRead, id: &str) -> Result<DuesInvoice, Refusal> {
    let invoice = find(state, id)?;
    ensure(invoice.is_open(), || precond(reason!("dues.settled")))?;
    Ok(invoice)
}

pub(crate) fn open(state: &dyn StateRead, membership: &Membership) -> Vec<DuesInvoice> {
    membership
        .open
        .iter()
        .map(|id| tables::must(find(state, id)))
        .collect()
}

/// All of a member's invoices, newest first.
pub(crate) fn newest<'s>(
    state: &'s dyn StateRead,
    membership: &'s Membership,
) -> impl Iterator<Item = DuesInvoice> + 's {
    let before =
        move |count: &u32| (*count > 0).then(|| count_before(state, &membership.member_id, *count));
    std::iter::successors(before(&(membership.invoices + 1)), before)
        .take_while(|count| *count > 0)
        .map(move |count| tables::must(find(state, &id(&membership.member_id, count))))
}

/// Names an invoice by its first day, because a restore issues it again under another id. A count tells
/// it from earlier invoices for that day.
pub(crate) fn period_key(
    state: &dyn StateRead,
    membership: &Membership,
    it: &DuesInvoice,
) -> String {
    let earlier = super::money::recent(state, membership).into_iter();
    let earlier = earlier.filter(|one| one.id < it.id && one.from_on == it.from_on);
    format!("{}.{}.{}", it.member_id, it.from_on, earlier.count() + 1)
}

/// The invoices that the named node should send to its biller.
#[must_use]
pub fn invoices_to_bill(state: &dyn StateRead, node: &str) -> Vec<DuesInvoice> {
    tables::rows(state, keys::ASKED)
        .filter_map(|id: String| invoice_to_bill(state, node, &id))
        .collect()
}

/// The invoice with this id, if the named node should send it to its biller.
#[must_use]
pub fn invoice_to_bill(state: &dyn StateRead, node: &str, id: &str) -> Option<DuesInvoice> {
    let invoice = state
        .get(&text(keys::ASKED, id))
        .and_then(|_| find(state, id).ok())?;
    (club_records::find(state, &invoice.site_id)?.biller == node).then_some(invoice)
}

/// Saves and emits the invoice if it has changed.
pub(super) fn save(scope: &mut Scope<'_>, invoice: &DuesInvoice) {
    if find(scope, &invoice.id).is_ok_and(|before| before == *invoice) {
        return;
    }
    let asked = text(keys::ASKED, &invoice.id);
    if invoice.billing() == Billing::Asked
        && invoice.is_open()
        && invoice.state() != DuesState::Disputed
    {
        scope.put(asked, &invoice.id);
    } else if invoice.billing() != Billing::None {
        scope.delete(asked);
    }
    super::card::follow(scope, invoice);
    scope.put(text(keys::INVOICES, &invoice.id), invoice);
    scope.emit_record(record(invoice.clone()));
}

/// Moves an invoice to a new state, records the cause in its history, and emits it.
pub(crate) fn step(
    scope: &mut Scope<'_>,
    invoice: &mut DuesInvoice,
    state: DuesState,
    cause: &str,
) {
    invoice.set_state(state);
    if (DuesState::Issued..=DuesState::Locked).contains(&state) {
        invoice.set_stage(state);
    }
    invoice.history.push(DuesStep {
        state: state.into(),
        height: scope.height(),
        time_ms: scope.time_ms(),
        cause: cause.to_owned(),
    });
    invoice
        .history
        .drain(..invoice.history.len().saturating_sub(STEPS_MAX));
    save(scope, invoice);
}

/// Detaches the invoice from its direct debit.
pub(crate) fn end_debit(invoice: &mut DuesInvoice) {
    (invoice.debit_number, invoice.debit_amount) = (0, 0);
    invoice.debit_on.clear();
}

/// Sets a new payment date, and restarts the steps that lead up to a lockout.
pub(crate) fn give_time(
    scope: &mut Scope<'_>,
    invoice: &mut DuesInvoice,
    pay_by: Day,
    cause: &str,
) {
    invoice.pay_by = pay_by.to_string();
    invoice.lock_on.clear();
    if invoice.billing() == Billing::Refused {
        invoice.set_billing(Billing::Excused);
    }
    step(scope, invoice, DuesState::Issued, cause);
}

/// Emails the member about an invoice, replacing any unsent email about it. A reminder never
/// replaces one, and is skipped instead.
pub(super) fn write(scope: &mut Scope<'_>, invoice: &mut DuesInvoice, kind: MailKind, today: Day) {
    invoice.mailed_on = today.to_string();
    if kind != MailKind::Reminder || !email::waits(scope, invoice.mail_id) {
        email::withdraw(scope, invoice.mail_id);
        invoice.mail_id = email::enqueue(
            scope,
            &invoice.member_id,
            &invoice.site_id,
            kind,
            &invoice.id,
        );
    }
}
