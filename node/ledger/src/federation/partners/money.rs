//! Who owes whom.
//!
//! A side books a transfer when it writes it, the other when it reads it, so their running sums differ
//! by what is on its way. Nothing of that is due. A statement names both sums, one side makes it and
//! the other checks it; only its difference is due, and that is the same on both sides.

use dctrl_proto::calendar::Zone;
use dctrl_proto::v1::partner_letter::Kind;
use dctrl_proto::v1::{MemberId, Partner, PartnerStatement, PartnerTransfer, Sats, SignedSats};

use super::{all, catch_up, change, guests, keys, messages, visits};
use crate::StateRead;
use crate::core::audit::Findings;
use crate::core::deadlines::Queue;
use crate::core::money::SATS_MAX;
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::foreign_members;
use crate::money::books::{self, balance_sats};
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};
use crate::money::{payouts, provisional};

/// Sent, and received, since the last statement.
const SENT: &str = "liability:partner:";
const RECEIVED: &str = "asset:partner:";
/// By statements.
const DUE_TO: &str = "liability:partner-due:";
const DUE_FROM: &str = "asset:partner-due:";
/// Received and on no tab yet, by partner and member.
const HELD: &str = "liability:partner-held:";

pub(super) static MONTHS: Queue = Queue {
    table: keys::MONTHS,
    times: Some(keys::MONTH_TIMES),
    operator_of: None,
    fire: |scope, id| {
        change(scope, id, |scope, partner| {
            settle(scope, partner);
            plan_month(scope, partner);
        });
    },
};

fn account(kind: &str, partner: &Partner) -> String {
    format!("{kind}{}", partner.id)
}

fn held(partner: &Partner, member_id: &MemberId) -> String {
    format!("{HELD}{}:{member_id}", partner.id)
}

pub(super) fn held_sats(state: &dyn StateRead, partner: &Partner, member_id: &MemberId) -> Sats {
    balance_sats(state, &held(partner, member_id)).unsigned_abs()
}

/// The account that a payout pays off, and how much of it may be paid.
///
/// That is never more than is owed in all. A statement can leave out money that has come back, and
/// after a restore the partner chooses the statement.
pub(super) fn payable(view: &View<'_>, partner: &Partner) -> (String, Sats) {
    let name = account(DUE_TO, partner);
    let mut sats = balance_sats(view.state, &name).unsigned_abs();
    sats = sats.min((-net_sats(view.state, partner)).positive_part());
    (name, sats)
}

/// What the partner owes, less what it is owed.
fn net_sats(state: &dyn StateRead, partner: &Partner) -> SignedSats {
    let tab = PrepaidBalance::tab(&partner.member_id());
    let own = [SENT, RECEIVED, DUE_TO, DUE_FROM].map(|kind| account(kind, partner));
    own.into_iter()
        .chain([tab.credit(), tab.debt()])
        .map(|name| balance_sats(state, &name))
        .sum()
}

/// What is owed to partners, in the place of the accounts that begin with [`books::PARTNER_LIABILITIES`]: these are
/// not set off, and a partner can fill some of them by its word alone.
pub(crate) fn owed_sats(state: &dyn StateRead) -> SignedSats {
    let owed = |partner: Partner| {
        (partner.held_sats.signed() - net_sats(state, &partner)).max(SignedSats::ZERO)
    };
    all(state).into_iter().map(owed).sum()
}

/// How much more the partner lets us owe.
pub(super) fn credit_left(state: &dyn StateRead, partner: &Partner) -> Sats {
    let credit = partner
        .theirs
        .as_ref()
        .map_or(Sats::ZERO, |it| it.credit_sats_max);
    // A payout has paid nothing before it is in the chain.
    let unpaid = payouts::reserved_of(state, &account(DUE_TO, partner));
    let left = (credit.signed() + net_sats(state, partner) - unpaid.signed()).positive_part();
    left.min(SATS_MAX.saturating_sub(partner.sent_sats))
}

/// Takes from the tab of `member_id`, who is `home_id` at home, for the partner.
pub(super) fn send(
    scope: &mut Scope<'_>,
    partner: &mut Partner,
    member_id: &MemberId,
    home_id: &MemberId,
    sats: Sats,
) {
    let homeward = foreign_members::guest(scope, member_id).is_some();
    let text = format!(
        "{} {}",
        if homeward {
            "back home to"
        } else {
            "taken along to"
        },
        partner.id
    );
    prepaid_balance::spend(
        scope,
        member_id,
        &text,
        &PrepaidBalance::tab(member_id),
        &account(SENT, partner),
        sats,
    );
    emit_record(scope, partner, home_id, sats, homeward);
}

/// What is held for who is a guest no more goes home; that takes no credit.
pub(super) fn send_back(
    scope: &mut Scope<'_>,
    partner: &mut Partner,
    member_id: &MemberId,
    home_id: &MemberId,
) {
    let sats = held_sats(scope, partner, member_id);
    if sats > Sats::ZERO {
        let (from, to) = (held(partner, member_id), account(SENT, partner));
        books::transfer(
            scope,
            &partner.id,
            &format!("back home to {}", partner.id),
            &from,
            &to,
            sats,
        );
        partner.held_sats -= sats;
        emit_record(scope, partner, home_id, sats, true);
    }
}

fn emit_record(
    scope: &mut Scope<'_>,
    partner: &mut Partner,
    home_id: &MemberId,
    sats: Sats,
    homeward: bool,
) {
    partner.sent_sats += sats;
    let transfer = PartnerTransfer {
        member_id: home_id.to_owned(),
        sats,
        homeward,
    };
    messages::write(scope, partner, Kind::Transfer(transfer));
}

/// The partner's transfer; whether it made sense.
pub(super) fn receive(
    scope: &mut Scope<'_>,
    partner: &mut Partner,
    transfer: &PartnerTransfer,
) -> bool {
    let (id, mut sats) = (&transfer.member_id, transfer.sats);
    if sats > SATS_MAX - partner.received_sats {
        return false;
    }
    let (member_id, has_left) = if transfer.homeward {
        let claimed = catch_up::set_off(scope, partner, id, sats);
        if claimed > Sats::ZERO {
            hold(scope, partner, &partner.member_id(), claimed);
            sats -= claimed;
            if sats == Sats::ZERO {
                return true;
            }
        }
        let Some(mut visit) = visits::find(scope, &partner.id, id) else {
            return false;
        };
        visit.returned_sats += sats;
        visits::save(scope, visit);
        (id.clone(), false)
    } else {
        let Some(guest) = guests::find(scope, &partner.id, id) else {
            return false;
        };
        (guest.member_id, guest.projection.is_none_or(|it| it.ended))
    };
    hold(scope, partner, &member_id, sats);
    if has_left && !catch_up::is_running(scope, partner) {
        send_back(scope, partner, &member_id, id);
    }
    release(scope, partner);
    true
}

fn hold(scope: &mut Scope<'_>, partner: &mut Partner, member_id: &MemberId, sats: Sats) {
    let (from, to) = (account(RECEIVED, partner), held(partner, member_id));
    books::transfer(
        scope,
        &partner.id,
        &format!("sent by {}", partner.id),
        &from,
        &to,
        sats,
    );
    partner.received_sats += sats;
    partner.held_sats += sats;
}

/// Books a transfer that lost blocks had sent. The payer gives what they have, up to their limit,
/// and the rest becomes the partner's own debt. Returns the payer's part.
pub(super) fn sent_before(
    scope: &mut Scope<'_>,
    partner: &mut Partner,
    sats: Sats,
    payer: Option<(&MemberId, Sats)>,
) -> Sats {
    let (to, text) = (
        account(SENT, partner),
        format!("taken along to {}", partner.id),
    );
    let mut paid = Sats::ZERO;
    if let Some((member_id, limit)) = payer {
        let from_held = sats.min(limit).min(held_sats(scope, partner, member_id));
        if from_held > Sats::ZERO {
            books::transfer(
                scope,
                &partner.id,
                &text,
                &held(partner, member_id),
                &to,
                from_held,
            );
            partner.held_sats -= from_held;
        }
        let from_tab = (sats.min(limit) - from_held).min(visits::portable_sats(scope, member_id));
        if from_tab > Sats::ZERO {
            prepaid_balance::spend(
                scope,
                member_id,
                &text,
                &PrepaidBalance::tab(member_id),
                &to,
                from_tab,
            );
        }
        paid = from_held + from_tab;
    }
    if paid < sats {
        let tab = PrepaidBalance::tab(&partner.member_id());
        prepaid_balance::take_back(scope, &partner.id, &text, &to, &tab, sats - paid);
    }
    partner.sent_sats += sats;
    paid
}

/// Puts what is held on the tabs, as far as the partner's credit goes.
fn release(scope: &mut Scope<'_>, partner: &mut Partner) {
    let prefix = held(partner, &MemberId::NONE);
    let tab = PrepaidBalance::tab(&partner.member_id());
    let mut room = partner.terms().credit_sats_max.signed()
        - provisional::sats(&scope.view(), &tab.credit()).signed()
        - provisional::sats(&scope.view(), &tab.debt()).signed()
        - net_sats(scope, partner)
        + partner.held_sats.signed();
    if partner.held_sats == Sats::ZERO || room <= SignedSats::ZERO {
        return;
    }
    for account in books::query::balances(scope, &prefix) {
        let (member_id, sats) = (
            &account.name[prefix.len()..],
            room.min(-account.balance_sats).unsigned_abs(),
        );
        if sats > Sats::ZERO {
            prepaid_balance::give(
                scope,
                member_id,
                &format!("from {}", partner.id),
                &account.name,
                &PrepaidBalance::tab(&member_id.into()),
                sats,
            );
            room -= sats.signed();
            partner.held_sats -= sats;
        }
    }
}

/// Sets off what the partner has paid, what is due to it and what from it, so that one sum is left.
/// Else it could be paid for what it has sent and taken back, and never pay itself.
pub(super) fn square(scope: &mut Scope<'_>, partner: &mut Partner) {
    let (tab, to, from) = (
        PrepaidBalance::tab(&partner.member_id()),
        account(DUE_TO, partner),
        account(DUE_FROM, partner),
    );
    let owed = prepaid_balance::debt_sats(scope, &tab).min(balance_sats(scope, &to).unsigned_abs());
    if owed > Sats::ZERO {
        prepaid_balance::give(scope, &partner.id, "set off", &to, &tab, owed);
    }
    let paid = prepaid_balance::own_sats(scope, &tab);
    let paid = provisional::final_part(&scope.view(), &tab.credit(), paid);
    if paid > Sats::ZERO {
        prepaid_balance::spend(scope, &partner.id, "paid for statements", &tab, &to, paid);
    }
    let [to_sats, from_sats] = [&to, &from].map(|name| balance_sats(scope, name).unsigned_abs());
    let both = to_sats.min(from_sats);
    if both > Sats::ZERO {
        books::transfer(scope, &partner.id, "set off", &to, &from, both);
    }
    release(scope, partner);
    (partner.due_to_them_sats, partner.due_from_them_sats) = (to_sats - both, from_sats - both);
}

pub(super) fn is_first(state: &dyn StateRead, partner: &Partner) -> bool {
    tables::meta(state).cluster.as_slice() < partner.cluster()
}

pub(super) fn plan_month(scope: &mut Scope<'_>, partner: &Partner) {
    let utc = Zone::default();
    let next_ms = utc.at_ms(utc.day(scope.time_ms()).first(1), 0);
    MONTHS.set(
        scope,
        &partner.id,
        Some(next_ms).filter(|_| is_first(scope, partner)),
    );
}

/// Makes a statement if anything has moved, or asks the first side for one.
pub(super) fn settle(scope: &mut Scope<'_>, partner: &mut Partner) {
    if catch_up::is_running(scope, partner) {
        return;
    }
    if !is_first(scope, partner) {
        messages::write(scope, partner, Kind::Settle(true));
        return;
    }
    let last = partner.statement.unwrap_or_default();
    let statement = PartnerStatement {
        number: last.number + 1,
        time_ms: scope.time_ms(),
        first_sats: partner.sent_sats,
        second_sats: partner.received_sats,
    };
    if (statement.first_sats, statement.second_sats) != (last.first_sats, last.second_sats) {
        book(scope, partner, statement);
        messages::write(scope, partner, Kind::Statement(statement));
    }
}

/// The first side's statement; whether it is right.
pub(super) fn stated(
    scope: &mut Scope<'_>,
    partner: &mut Partner,
    statement: PartnerStatement,
) -> bool {
    let last = partner.statement.unwrap_or_default();
    let is_right = !is_first(scope, partner)
        && statement.number == last.number + 1
        && statement.first_sats == partner.received_sats
        && (last.second_sats..=partner.sent_sats).contains(&statement.second_sats);
    if is_right {
        book(scope, partner, statement);
    }
    is_right
}

/// Books the last statement of lost blocks, if it covers only money that is known to have moved.
pub(super) fn stated_before(
    scope: &mut Scope<'_>,
    partner: &mut Partner,
    statement: PartnerStatement,
) {
    let last = partner.statement.unwrap_or_default();
    let (first, second) = match is_first(scope, partner) {
        true => (partner.sent_sats, partner.received_sats),
        false => (partner.received_sats, partner.sent_sats),
    };
    if (last.number + 1..u32::MAX.into()).contains(&statement.number)
        && (last.first_sats..=first).contains(&statement.first_sats)
        && (last.second_sats..=second).contains(&statement.second_sats)
    {
        book(scope, partner, statement);
    }
}

/// What this side has sent by a statement, and what it has received.
fn sums(
    state: &dyn StateRead,
    partner: &Partner,
    statement: PartnerStatement,
) -> (SignedSats, SignedSats) {
    let (first, second) = (
        statement.first_sats.signed(),
        statement.second_sats.signed(),
    );
    if is_first(state, partner) {
        (first, second)
    } else {
        (second, first)
    }
}

fn book(scope: &mut Scope<'_>, partner: &mut Partner, statement: PartnerStatement) {
    let (before, now) = (
        sums(scope, partner, partner.statement.unwrap_or_default()),
        sums(scope, partner, statement),
    );
    let (sent, received) = (now.0 - before.0, now.1 - before.1);
    let [to, from, due] = [
        SENT,
        RECEIVED,
        if sent > received { DUE_TO } else { DUE_FROM },
    ]
    .map(|kind| account(kind, partner));
    let postings = [(&*to, sent), (&*from, -received), (&*due, received - sent)];
    books::post(
        scope,
        &partner.id,
        &format!("statement {}", statement.number),
        &postings,
    );
    partner.statement = Some(statement);
}

/// The books have what the partner messages have said since the last statement.
pub(super) fn audit(state: &dyn StateRead, found: &mut Findings) {
    for partner in all(state) {
        let stated = sums(state, &partner, partner.statement.unwrap_or_default());
        let held: SignedSats = books::query::balances(state, &held(&partner, &MemberId::NONE))
            .iter()
            .map(|one| one.balance_sats)
            .sum();
        let holds = balance_sats(state, &account(SENT, &partner))
            == stated.0 - partner.sent_sats.signed()
            && balance_sats(state, &account(RECEIVED, &partner))
                == partner.received_sats.signed() - stated.1
            && held == -partner.held_sats.signed();
        found.expect(holds, || {
            format!(
                "The books do not have what was sent to {} and by it.",
                partner.id
            )
        });
    }
}
