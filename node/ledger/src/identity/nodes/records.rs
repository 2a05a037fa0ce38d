//! The events that publish the current records of the nodes.

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{NodeProposal, NodeRoster, ProposalChanged, ProposalState, RosterChanged};

use crate::core::audience::Audience;
use crate::core::records::{RecordEvent, Source};
use crate::core::tables;
use crate::identity::nodes::keys;

pub(crate) const ROSTERS: Source = Source {
    number: 2,
    topic: "roster",
    audience: Audience::Everybody,
    table: keys::ROSTERS,
    record: |state, key, value| {
        let one: NodeRoster = tables::decode(key, value);
        (one.number == tables::meta(state).roster_number).then(|| roster(one))
    },
    ..Source::DEFAULT
};

pub(crate) const PROPOSALS: Source = Source {
    number: 3,
    topic: "proposal",
    audience: Audience::Everybody,
    table: keys::NODE_PROPOSALS,
    record: |_, key, value| {
        let open: NodeProposal = tables::decode(key, value);
        Some(proposal(open, ProposalState::Open, ""))
    },
    ..Source::DEFAULT
};

pub(crate) fn roster(roster: NodeRoster) -> RecordEvent {
    let roster = Some(roster);
    RecordEvent::new("roster", Event::Roster(RosterChanged { roster }))
}

pub(crate) fn proposal(proposal: NodeProposal, state: ProposalState, detail: &str) -> RecordEvent {
    let changed = ProposalChanged {
        proposal: Some(proposal),
        state: state.into(),
        detail: detail.to_owned(),
    };
    RecordEvent::new("proposal", Event::Proposal(changed))
}
