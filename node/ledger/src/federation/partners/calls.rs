//! Questions to a partner. Each ends once: by its answer, or at its deadline.

use dctrl_proto::v1::partner_letter::Kind;
use dctrl_proto::v1::{
    CallState, MemberId, Partner, PartnerAnswer, PartnerCall, PartnerQuestion, Sats,
};

use super::{change, guests, keys, messages, records, visits};
use crate::core::deadlines::Queue;
use crate::core::keys::text;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::responsibility::shares;

pub(super) static DEADLINES: Queue = Queue {
    table: keys::CALL_DEADLINES,
    times: Some(keys::CALL_TIMES),
    operator_of: Some(shares::of_member),
    fire: |scope, id| {
        let call: PartnerCall =
            tables::read(scope, &text(keys::CALLS, id)).expect("a call that waits is kept");
        change(scope, &call.partner_id.clone(), |scope, partner| {
            partner.deadlines += 1;
            end(scope, partner, call, None);
        });
    },
};

/// For money for a guest's prepaid balance; without one, for the books. Returns the call's number.
pub(super) fn ask(
    scope: &mut Scope<'_>,
    partner: &mut Partner,
    home_id: &MemberId,
    sats: Sats,
) -> u64 {
    let deadline_ms = scope.time_ms() + partner.terms().deadline_ms();
    let question = PartnerQuestion {
        deadline_ms,
        member_id: home_id.to_owned(),
        sats,
    };
    let number = messages::write(scope, partner, Kind::Question(question.clone()));
    let call = PartnerCall {
        partner_id: partner.id.clone(),
        number,
        question: Some(question),
        asked_ms: scope.time_ms(),
        ..PartnerCall::default()
    };
    let id = keys::call_id(&partner.id, number);
    scope.put(text(keys::CALLS, &id), &call);
    scope.emit_record(records::call(call));
    DEADLINES.set(scope, &id, Some(deadline_ms));
    number
}

/// The partner's question. Nothing is done for one whose asker has given up.
pub(super) fn answer(
    scope: &mut Scope<'_>,
    partner: &mut Partner,
    number: u64,
    question: &PartnerQuestion,
) {
    let in_time = scope.time_ms() < question.deadline_ms;
    let granted_sats = if in_time {
        visits::grant(scope, partner, &question.member_id, question.sats)
    } else {
        Sats::ZERO
    };
    let answer = PartnerAnswer {
        question: number,
        in_force: partner.is_in_force(),
        granted_sats,
        sent_sats: partner.sent_sats,
        received_sats: partner.received_sats,
    };
    messages::write(scope, partner, Kind::Answer(answer));
}

/// The partner's answer. All that it had to say of its members when it was asked has come before.
pub(super) fn answered(scope: &mut Scope<'_>, partner: &mut Partner, answer: PartnerAnswer) {
    let key = text(keys::CALLS, &keys::call_id(&partner.id, answer.question));
    let Some(call) = tables::read::<PartnerCall>(scope, &key) else {
        partner.late_answers += 1;
        return;
    };
    if answer.in_force {
        partner.vouched_until_ms = partner
            .vouched_until_ms
            .max(call.asked_ms + partner.terms().silence_ms());
    }
    end(scope, partner, call, Some(answer));
}

fn end(
    scope: &mut Scope<'_>,
    partner: &mut Partner,
    mut call: PartnerCall,
    answer: Option<PartnerAnswer>,
) {
    let id = keys::call_id(&partner.id, call.number);
    scope.delete(text(keys::CALLS, &id));
    DEADLINES.set(scope, &id, None);
    call.set_state(answer.map_or(CallState::Deadline, |_| CallState::Answered));
    call.answer = answer;
    scope.emit_record(records::call(call.clone()));
    guests::called_back(scope, partner, &call);
}
