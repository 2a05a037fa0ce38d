//! What time and signatures have made of a contract.

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{Contract, ContractKind, ContractState, Sats};

use crate::club::contracts::{self, keys, membership, rent, splits};
use crate::club::dues;
use crate::core::clock;
use crate::core::deadlines::Queue;
use crate::core::money::{DAY_MS, HOUR_MS};
use crate::core::scope::Scope;
use crate::identity::club_records;
use crate::identity::responsibility::shares;

/// For how long a version can be signed.
const OPEN_MS: u64 = 60 * DAY_MS;

pub(super) static REVIEWS: Queue = Queue {
    table: keys::REVIEWS,
    times: Some(keys::REVIEW_TIMES),
    operator_of: Some(|state, id| {
        shares::of_site(state, &super::find(state, id).unwrap_or_default().site_id)
    }),
    fire: |scope, id| {
        let contract = contracts::find(scope, id).expect("no contract is deleted");
        review(scope, contract);
    },
};

/// Draws all conclusions, and keeps it.
pub(super) fn review(scope: &mut Scope<'_>, mut contract: Contract) {
    let (zone, now_ms) = (
        club_records::zone(scope, &contract.site_id),
        scope.time_ms(),
    );
    if clock::has_leapt(scope) {
        REVIEWS.set(scope, &contract.id, Some(now_ms + 1));
        return contracts::save(scope, contract);
    }
    let today = zone.day(now_ms);
    if contract
        .proposed
        .iter()
        .any(|one| one.proposed_at_ms + OPEN_MS <= now_ms)
    {
        contracts::drop_proposed(scope, &mut contract, "Not all have signed in time.");
    }
    contract.trouble.clear();
    if contract.kind() == ContractKind::Hosting {
        rent::settle(scope, &mut contract, today);
    }
    if contract.binds() {
        advance(scope, &mut contract, today);
    }

    let midnight = |day: &str| Day::parse(day).map(|day| zone.at_ms(day, 0));
    let mut times = vec![
        contract
            .proposed
            .as_ref()
            .map(|one| one.proposed_at_ms + OPEN_MS),
        (!contract.trouble.is_empty()).then(|| (now_ms + 1).next_multiple_of(HOUR_MS)),
        (contract.owed_sats > Sats::ZERO).then(|| zone.at_ms(today.plus(1), 0)),
    ];
    if contract.binds() {
        times.extend([
            contract
                .next
                .as_ref()
                .and_then(|next| midnight(&next.from_on)),
            midnight(&contract.next_on).filter(|_| contract.trouble.is_empty()),
            // Behind the start of one that follows it, so that nobody is without shares between.
            Day::parse(&contract.last_on).map(|day| zone.at_ms(day.plus(1), 0) + 1),
        ]);
    }
    // A zone's rule can set the clocks back into the day before.
    let next_ms = times.into_iter().flatten().min().map(|at_ms| {
        if at_ms > now_ms {
            at_ms
        } else {
            now_ms + HOUR_MS
        }
    });
    REVIEWS.set(scope, &contract.id, next_ms);
    contracts::save(scope, contract);
}

/// Lets the version hold whose day has come, or the contract end.
fn advance(scope: &mut Scope<'_>, contract: &mut Contract, today: Day) {
    let begins = contract
        .next
        .iter()
        .any(|next| dues::day(&next.from_on) <= today && contract.reaches(&next.from_on));
    if begins {
        contract.current = contract.next.take();
        contract.set_state(ContractState::Active);
    }
    if !contract.reaches(&today.to_string()) {
        return end(scope, contract, "The contract has ended.");
    }
    match contract.kind() {
        ContractKind::RevenueShare if begins => splits::begin(scope, contract),
        ContractKind::Membership => membership::hold(scope, contract),
        _ => {}
    }
}

/// It binds nobody any more. The caller keeps it.
pub(super) fn end(scope: &mut Scope<'_>, contract: &mut Contract, why: &str) {
    contracts::drop_proposed(scope, contract, why);
    let never_begun = contract.next.take();
    contract.current = contract.current.take().or(never_begun);
    contract.set_state(ContractState::Ended);
    splits::end(scope, contract);
}
