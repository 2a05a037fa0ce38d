//! The events that publish the current records of decisions.

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::decision::Kind;
use dctrl_proto::v1::{DecisionChanged, MemberId, OpenDecision, ProposalState};

use crate::core::audience::{Audience, Whose};
use crate::core::records::{RecordEvent, Source};
use crate::core::tables;
use crate::federation::decisions::keys;

pub(super) const DECISIONS: Source = Source {
    number: 14,
    topic: "decision",
    audience: Audience::Member(|_, event| match event {
        Event::Decision(it) => Whose::of(whom(it.decision.as_ref()), ""),
        _ => Whose::Members(Vec::new()),
    }),
    table: keys::DECISIONS,
    record: |_, key, value| {
        Some(decision(
            tables::decode(key, value),
            ProposalState::Open,
            "",
        ))
    },
    ..Source::DEFAULT
};

/// The member whom a decision concerns.
fn whom(decision: Option<&OpenDecision>) -> Option<&MemberId> {
    match decision?.decision.as_ref()?.kind.as_ref()? {
        Kind::Member(it) => Some(&it.member_id),
        Kind::Recovery(it) => Some(&it.member_id),
        _ => None,
    }
}

pub(super) fn decision(decision: OpenDecision, state: ProposalState, detail: &str) -> RecordEvent {
    let changed = DecisionChanged {
        decision: Some(decision),
        state: state.into(),
        detail: detail.to_owned(),
    };
    RecordEvent::new("decision", Event::Decision(changed))
}
