//! Agrees on one choice, although up to f voters lie. Pure: time is an argument.
//!
//! Voters that have heard different reports may favour different blocks, and a signature on a switch
//! block cannot be taken back. So they decide first, as in Tendermint (Buchman, Kwon and Milosevic,
//! 2018). In each round, one voter *prepares* a choice, and the others follow if they can. Whoever
//! sees a quorum of these votes *commits*, and a quorum of commits decides. After committing, a voter
//! prepares another choice only if a quorum has prepared that in a later round. Any two quorums share
//! an honest voter, so there is only one decision.

use std::{collections::BTreeMap, time::Duration};

use dctrl_consensus::NodeIndex;

use super::{
    voters::{Statement, Voters},
    wire::{Choice, Position, Votes},
};

/// How long the first round lasts once a quorum is in it. Each further one gets a second more.
const ROUND_S: u64 = 2;
const ROUND_S_MAX: u64 = 20;

/// How long a leader waits for the rest, who may be bound by votes that it has not seen.
const LEADER_WAIT: Duration = Duration::from_millis(500);

type Kind = fn(u64, &Choice) -> Statement<'_>;
const PREPARE: Kind = |round, choice| Statement::Prepare(round, choice);
const COMMIT: Kind = |round, choice| Statement::Commit(round, choice);

pub(super) struct Agreement {
    pub(super) own: Position,
    /// The latest position of each other voter, with only its own valid votes.
    others: BTreeMap<NodeIndex, Position>,
    /// When a quorum had reached the present round.
    began: Option<Duration>,
}

/// The voters who have validly signed.
fn signers(voters: &Voters, kind: Kind, votes: &Votes) -> Vec<NodeIndex> {
    let has_signed = |voter: &NodeIndex| {
        let signature = votes.signatures.get(&voter.0.into());
        let statement = kind(votes.round, &votes.choice);
        signature.is_some_and(|it| voters.check(statement, *voter, it).is_some())
    };
    voters.roster.indices().filter(has_signed).collect()
}

/// Keeps only the signatures of these voters.
fn only(mut votes: Votes, signers: &[NodeIndex]) -> Votes {
    let is_signer = |voter: u32| signers.iter().any(|it| voter == u32::from(it.0));
    votes.signatures.retain(|voter, _| is_signer(*voter));
    votes
}

fn round_of(votes: Option<&Votes>) -> Option<u64> {
    votes.map(|it| it.round)
}

impl Agreement {
    /// Goes on from a saved position, unless that is about another roster.
    pub(super) fn new(voters: &Voters, saved: Option<Position>) -> Self {
        let roster = voters.roster.hash().0.to_vec();
        Self {
            own: saved.filter(|it| it.roster == roster).unwrap_or(Position {
                roster,
                ..Position::default()
            }),
            others: BTreeMap::new(),
            began: None,
        }
    }

    pub(super) fn decided(&self) -> Option<&Choice> {
        self.own.decided.as_ref().map(|it| &it.choice)
    }

    /// Whether this voter has told its position.
    pub(super) fn has_heard(&self, voters: &Voters, voter: NodeIndex) -> bool {
        voters.me == Some(voter) || self.others.contains_key(&voter)
    }

    pub(super) fn hear(&mut self, voters: &Voters, from: NodeIndex, position: Position) {
        if position.roster != self.own.roster || voters.me == Some(from) {
            return;
        }
        let of_quorum = |kind, votes: Votes| {
            let signers = signers(voters, kind, &votes);
            (signers.len() >= voters.roster.quorum()).then(|| only(votes, &signers))
        };
        let own = &mut self.own;
        if round_of(position.prepared.as_ref()) > round_of(own.prepared.as_ref()) {
            let later = position.prepared.and_then(|it| of_quorum(PREPARE, it));
            own.prepared = later.or(own.prepared.take());
        }
        if own.decided.is_none() {
            own.decided = position.decided.and_then(|it| of_quorum(COMMIT, it));
        }
        let of_sender = |kind, votes| {
            Some(only(votes, &[from])).filter(|it| !signers(voters, kind, it).is_empty())
        };
        let checked = Position {
            round: position.round,
            prepare: position.prepare.and_then(|it| of_sender(PREPARE, it)),
            commit: position.commit.and_then(|it| of_sender(COMMIT, it)),
            ..Position::default()
        };
        self.others.insert(from, checked);
    }

    /// Casts the votes that are due. `acceptable` are the choices that this node has checked and would
    /// vote for by itself, its favourite last.
    pub(super) fn advance(&mut self, voters: &Voters, now: Duration, acceptable: &[Choice]) {
        if self.decided().is_some() {
            return;
        }
        self.follow_round(voters, now);
        let round = self.own.round;
        let vote = |kind: Kind, choice: Choice| {
            let (me, signature) = voters.sign(kind(round, &choice))?;
            Some(Votes {
                round,
                choice,
                signatures: [(me.0.into(), signature.0.to_vec())].into(),
            })
        };
        if round_of(self.own.prepare.as_ref()) < Some(round)
            && let Some(choice) = self.proposal(voters, now, acceptable)
        {
            self.own.prepare = vote(PREPARE, choice);
        }
        let prepared = self.quorum(voters, |it| it.prepare.as_ref());
        if round_of(prepared.as_ref()) > round_of(self.own.prepared.as_ref()) {
            self.own.prepared = prepared;
        }
        if let Some(prepared) = self.own.prepared.as_ref().filter(|it| it.round == round)
            && round_of(self.own.commit.as_ref()) < Some(round)
        {
            self.own.commit = vote(COMMIT, prepared.choice.clone());
        }
        self.own.decided = self.quorum(voters, |it| it.commit.as_ref());
    }

    /// How many voters are in this round or a later one.
    fn arrived(&self, voters: &Voters) -> usize {
        let others = self.others.values().filter(|it| it.round >= self.own.round);
        others.count() + usize::from(voters.me.is_some())
    }

    /// Moves on when the round is over, or an honest voter is in a later one.
    fn follow_round(&mut self, voters: &Voters, now: Duration) {
        let round = self.own.round;
        let mut rounds: Vec<u64> = self.others.values().map(|it| it.round).collect();
        rounds.sort_unstable();
        let of_honest = rounds.into_iter().nth_back(voters.roster.fault_bound());
        let length = Duration::from_secs(ROUND_S.saturating_add(round).min(ROUND_S_MAX));
        let is_over = self.began.is_some_and(|began| now >= began + length);
        let next = of_honest.max(round_of(self.own.prepared.as_ref()));
        let next = next.unwrap_or(0).max(round + u64::from(is_over));
        if next > round {
            (self.own.round, self.began) = (next, None);
        }
        if self.arrived(voters) >= voters.roster.quorum() {
            self.began.get_or_insert(now);
        }
    }

    /// The choice to prepare in this round, once there is one.
    fn proposal(&self, voters: &Voters, now: Duration, acceptable: &[Choice]) -> Option<Choice> {
        let (own, count) = (&self.own, voters.roster.len());
        let prepared = own.prepared.as_ref().map(|it| &it.choice);
        let leader = NodeIndex(u16::try_from(own.round % count as u64).ok()?);
        if voters.me == Some(leader) {
            let has_waited = self.arrived(voters) == count || now >= self.began? + LEADER_WAIT;
            return prepared
                .or(acceptable.last())
                .filter(|_| has_waited)
                .cloned();
        }
        let proposed = self.others.get(&leader)?.prepare.as_ref();
        let proposed = &proposed.filter(|it| it.round == own.round)?.choice;
        let is_free = match &own.commit {
            Some(bound) => bound.choice == *proposed,
            None => acceptable.contains(proposed),
        };
        (is_free || prepared == Some(proposed)).then(|| proposed.clone())
    }

    /// The votes of a quorum for one choice in one round, if there are any among the latest.
    fn quorum(&self, voters: &Voters, of: fn(&Position) -> Option<&Votes>) -> Option<Votes> {
        let all = || self.others.values().chain([&self.own]).filter_map(of);
        all().find_map(|first| {
            let same = all().filter(|it| (it.round, &it.choice) == (first.round, &first.choice));
            let votes = Votes {
                signatures: same.flat_map(|it| it.signatures.clone()).collect(),
                ..first.clone()
            };
            (votes.signatures.len() >= voters.roster.quorum()).then_some(votes)
        })
    }
}
