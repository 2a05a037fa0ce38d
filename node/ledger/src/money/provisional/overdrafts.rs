//! Puts back on credit what a vanished payment had repaid of an overdrawn tab.
//!
//! Otherwise anybody could freeze such a tab, by paying into it and taking the payment back.

use dctrl_proto::v1::{MemberId, Sats};
use prost::Message;

use super::marks::Mark;
use super::{TRACES, Trace, payer, trace, withheld};
use crate::core::keys::text;
use crate::core::scope::Scope;
use crate::money::books::{self, TAKEN_BACK};
use crate::money::tabs;
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};

/// The most tabs that are remembered for one payment. Its payer owes what it has repaid of others.
const REPAID_TABS_MAX: usize = 8;

#[derive(Clone, PartialEq, Message)]
pub(super) struct Repaid {
    #[prost(string, tag = "1")]
    member_id: String,
    #[prost(uint64, tag = "2")]
    sats: u64,
}

/// Records that these marks have repaid up to `most` of the overdraft in a tab's account.
pub(super) fn note(scope: &mut Scope<'_>, account: &str, marks: &[Mark], Sats(mut most): Sats) {
    let Some(member_id) = account.strip_prefix(books::TABS) else {
        return;
    };
    for mark in marks
        .iter()
        .filter(|it| !it.is_earned && it.conversion == 0)
    {
        let sats = mark.sats.min(most);
        most -= sats;
        if sats > 0
            && let Some(mut trace) = trace(scope, &mark.payment)
        {
            match trace.repaid.iter_mut().find(|it| it.member_id == member_id) {
                Some(known) => known.sats += sats,
                None => trace.repaid.push(Repaid {
                    member_id: member_id.to_owned(),
                    sats,
                }),
            }
            trace.repaid.truncate(REPAID_TABS_MAX);
            scope.put(text(TRACES, &mark.payment), &trace);
        }
    }
}

/// These marks have made up for the payment `gone`, so they repay the overdraft in its place.
pub(super) fn inherit(scope: &mut Scope<'_>, gone: &str, account: &str, marks: &[Mark]) {
    let trace = trace(scope, gone).filter(|it| it.charged == account);
    for repaid in trace.unwrap_or_default().repaid {
        if account.strip_prefix(books::TABS) == Some(repaid.member_id.as_str()) {
            note(scope, account, marks, Sats(repaid.sats));
        }
    }
}

/// Moves the debt for a reversed payment to the tabs that it had repaid, within their credit limits.
pub(super) fn reopen(scope: &mut Scope<'_>, reference: &str, trace: &Trace) {
    let Some(payer) = payer::owner(&trace.charged) else {
        return;
    };
    let debtor =
        payer::passed_on(scope, &payer).map_or(payer.clone(), |it| PrepaidBalance::of(&it));
    for repaid in &trace.repaid {
        let member_id = MemberId::from(repaid.member_id.as_str());
        let tab = PrepaidBalance::tab(&member_id);
        let limit = tabs::tab(scope, &member_id)
            .credit_limit_sats
            .saturating_signed();
        let room = prepaid_balance::balance_sats(scope, &tab).saturating_add(limit);
        let mut sats = Sats(repaid.sats)
            .min(room.positive_part())
            .min(prepaid_balance::debt_sats(scope, &debtor));
        for waiting_for in [&payer, &debtor] {
            sats = withheld::put_on_credit(scope, reference, waiting_for, &debtor, &tab, sats);
        }
        prepaid_balance::spend(scope, reference, TAKEN_BACK, &tab, &debtor.debt(), sats);
        tabs::emit_record(scope, &debtor);
    }
}
