//! Works out the incidents from what a node knows. Each names a cause, and hides what follows from it.

use std::collections::BTreeMap;

use dctrl_api::{LiveStatus, Ousted, SideTrouble};
use dctrl_consensus::{Behind, Standing};
use dctrl_proto::{
    roster::VOTERS_MIN,
    v1::{Incident, MemberId, NodeRoster, RecoveryCause, RosterNode, Sats, Status},
};
use dctrl_ui::t;

/// Clocks may differ by this much. Actions are signed for about as long.
const CLOCK_MS_MAX: u64 = 60_000;

const TAKE_OVER: &str = "dctrl-node take-over";
const JOIN: &str = "dctrl-node setup --join LINK";
const REWIND: &str = "dctrl-node rewind";

/// The alerts that are incidents, by a part of their text.
const ALERTS: [(&str, &str); 3] = [
    ("disk", "the disk is nearly full"),
    ("bitcoin", "abstaining from votes"),
    ("bitcoin", "cannot watch the wallet"),
];

#[derive(Default)]
pub(super) struct Facts<'a> {
    /// This node's.
    pub(super) key: &'a [u8],
    pub(super) status: Status,
    pub(super) live: LiveStatus,
    pub(super) roster: NodeRoster,
    /// The node has run for long enough to have heard the others.
    pub(super) has_waited: bool,
    /// By how much this clock is ahead of the others'.
    pub(super) skew_ms: i64,
    /// The roster that a recent recovery has made.
    pub(super) recovered: Option<NodeRoster>,
    pub(super) unclaimed: Vec<(MemberId, Sats)>,
    /// What others have found, by id.
    pub(super) raised: BTreeMap<String, String>,
}

/// A time as incidents write it.
#[must_use]
pub fn utc(time_ms: u64) -> String {
    let time = std::time::UNIX_EPOCH + std::time::Duration::from_millis(time_ms);
    format!(
        "{:.16} UTC",
        humantime::format_rfc3339_seconds(time)
            .to_string()
            .replace('T', " ")
    )
}

/// Whether an alert says that this node sees no bitcoin.
pub(crate) fn is_about_bitcoin(alert: &str) -> bool {
    ALERTS
        .iter()
        .any(|(id, part)| *id == "bitcoin" && alert.contains(part))
}

/// What anybody may be told about an incident that halts the node.
pub(super) fn for_buyers(halt: &Incident) -> String {
    match halt.id.as_str() {
        "clock" => t!("recorded-halted-by-clock"),
        _ => t!("recorded-halted"),
    }
}

fn incident(id: &str, sentences: &[String], command: &str) -> Incident {
    Incident {
        id: id.to_owned(),
        text: sentences.join(" "),
        is_halt: false,
        command: command.to_owned(),
    }
}

fn halt(id: &str, sentences: &[String], command: &str) -> Incident {
    Incident {
        is_halt: true,
        ..incident(id, sentences, command)
    }
}

impl Facts<'_> {
    fn is_down(&self, node: &RosterNode) -> bool {
        let is_heard = self
            .live
            .peer(node.key())
            .is_some_and(|peer| peer.reachable)
            || self
                .status
                .peers
                .iter()
                .any(|peer| peer.reachable && peer.name == node.name());
        self.has_waited && node.key() != self.key && !is_heard
    }

    fn is_sole_voter(&self) -> bool {
        matches!(&self.roster.nodes[..], [only] if only.key() == self.key)
    }

    fn clock(&self) -> Option<Incident> {
        let now_ms = self.status.clock_ms;
        let ahead = |time_ms: u64| {
            (time_ms > now_ms + CLOCK_MS_MAX)
                .then(|| ((time_ms - now_ms).div_ceil(60_000), utc(time_ms)))
        };
        let (last_block, own_event) = (ahead(self.status.time_ms), ahead(self.live.own_time_ms));
        if let Some((minutes, time)) = last_block
            .clone()
            .or(own_event.clone())
            .filter(|_| self.is_sole_voter())
        {
            let sentences = [
                t!(
                    "recorded-incident-future-block",
                    minutes = minutes,
                    time = time
                ),
                t!("recorded-incident-wait-or-rewind"),
            ];
            return Some(halt("clock", &sentences, REWIND));
        }
        if let Some((minutes, _)) = last_block {
            return Some(incident(
                "clock",
                &[t!("recorded-incident-clock-behind", minutes = minutes)],
                "",
            ));
        }
        if let Some((_, time)) = own_event {
            return Some(incident(
                "clock",
                &[t!("recorded-incident-clock-was-ahead", time = time)],
                REWIND,
            ));
        }
        let minutes = self.skew_ms.unsigned_abs().div_ceil(60_000);
        (self.skew_ms > CLOCK_MS_MAX.cast_signed()).then(|| {
            incident(
                "clock",
                &[t!("recorded-incident-clock-ahead", minutes = minutes)],
                "",
            )
        })
    }

    fn no_quorum(&self, down: &[&str]) -> Incident {
        let (all, nodes) = (self.roster.nodes.len(), down.join(", "));
        let cause = match all {
            1 => t!("recorded-incident-only-voter-down", node = nodes),
            // They are a quorum, so they may well be making blocks without this node.
            _ if down.len() >= all - (all - 1) / 3 => {
                let text = t!("recorded-incident-cut-off", nodes = nodes);
                return halt("quorum", &[text], "dctrl federation check");
            }
            _ => t!(
                "recorded-incident-no-quorum",
                down = down.len(),
                all = all,
                nodes = nodes
            ),
        };
        halt(
            "quorum",
            &[cause, t!("recorded-incident-start-or-take-over")],
            TAKE_OVER,
        )
    }

    fn ousted(&self) -> Option<Incident> {
        match self.live.ousted? {
            Ousted::Retired => Some(halt("retired", &[t!("recorded-incident-retired")], JOIN)),
            // Nobody is left who could give a sole voter its seat back.
            Ousted::ByCopy if self.is_sole_voter() => None,
            Ousted::ByCopy => Some(halt(
                "copy",
                &[t!("recorded-incident-copy")],
                "dctrl-node reclaim",
            )),
        }
    }

    fn nodes(&self) -> Vec<Incident> {
        let (voters, standbys) = (&self.roster.nodes, &self.roster.standbys);
        let down: Vec<&str> = voters
            .iter()
            .filter(|one| self.is_down(one))
            .map(RosterNode::name)
            .collect();
        let (may_fail, mut all) = ((voters.len() - 1) / 3, Vec::new());
        match self.live.standing {
            Standing::NoQuorum if down.len() > may_fail => return vec![self.no_quorum(&down)],
            Standing::Behind(behind) => all.push(catching_up(behind)),
            Standing::Stalled => {
                all.push(incident(
                    "stalled",
                    &[t!("recorded-incident-stalled")],
                    "dctrl federation check",
                ));
            }
            Standing::NoQuorum | Standing::Working => {}
        }
        let is_last_straw = down.len() >= may_fail;
        let of_voter = |node: &&str| {
            let sentences = [
                t!("recorded-incident-node-down", node = node),
                t!("recorded-incident-one-more"),
            ];
            incident(
                &format!("node/{node}"),
                &sentences[..1 + usize::from(is_last_straw)],
                "",
            )
        };
        let of_standby = |node: &RosterNode| {
            incident(
                &format!("node/{}", node.name()),
                &[t!("recorded-incident-standby-down", node = node.name())],
                "",
            )
        };
        all.extend(down.iter().map(of_voter));
        all.extend(
            standbys
                .iter()
                .filter(|one| self.is_down(one))
                .map(of_standby),
        );
        if (2..VOTERS_MIN).contains(&voters.len()) {
            let sentences = [
                t!("recorded-incident-few-voters", count = voters.len()),
                t!("recorded-incident-few-voters-advice"),
            ];
            all.push(incident(
                "few-voters",
                &sentences,
                "dctrl nodes propose-sole-voter NODE",
            ));
        }
        all
    }

    fn seat(&self) -> Option<Incident> {
        let sentences = [
            t!("recorded-incident-other-disk"),
            t!("recorded-incident-other-disk-advice"),
        ];
        (self.is_sole_voter() && !self.live.has_seat).then(|| match self.status.height {
            0 => halt(
                "seat",
                &[t!("recorded-incident-no-data")],
                "dctrl-node restore",
            ),
            _ => halt("seat", &sentences, TAKE_OVER),
        })
    }

    fn recovery(&self) -> Option<Incident> {
        let roster = self.recovered.as_ref()?;
        let (recovery, node) = (roster.recovery()?, roster.nodes.first()?.name());
        let (time, kept) = (utc(roster.since_ms), utc(recovery.kept_until_ms));
        let what = match recovery.cause() {
            RecoveryCause::Restore => t!(
                "recorded-incident-restored",
                node = node,
                time = time,
                kept = kept
            ),
            _ => t!(
                "recorded-incident-recovered",
                node = node,
                time = time,
                kept = kept
            ),
        };
        let mut sentences = vec![what, t!("recorded-incident-recovered-advice")];
        sentences.extend((recovery.missing_blocks > 0).then(|| {
            t!(
                "recorded-incident-missing-blocks",
                count = recovery.missing_blocks
            )
        }));
        Some(incident(
            &format!("recovery/{}", roster.number),
            &sentences,
            "",
        ))
    }
}

fn catching_up(Behind { blocks, seconds }: Behind) -> Incident {
    let left = match seconds {
        None => None,
        Some(..60) => Some(t!("recorded-incident-behind-a-minute")),
        Some(seconds) => Some(t!(
            "recorded-incident-behind-minutes",
            minutes = seconds.div_ceil(60).max(2)
        )),
    };
    let sentences = [t!("recorded-incident-behind", blocks = blocks)]
        .into_iter()
        .chain(left);
    incident("behind", &Vec::from_iter(sentences), "")
}

fn side_chain((name, trouble): &(String, SideTrouble)) -> Incident {
    let text = match trouble {
        SideTrouble::Failed(why) => t!(
            "recorded-incident-side-chain-failed",
            name = name,
            why = why
        ),
        SideTrouble::Stalled(silent) if silent.is_empty() => {
            t!("recorded-incident-side-chain-stalled", name = name)
        }
        SideTrouble::Stalled(silent) => {
            t!(
                "recorded-incident-side-chain-silent",
                name = name,
                nodes = silent.join(", ")
            )
        }
    };
    incident(&format!("side-chain/{name}"), &[text], "")
}

fn command_for(id: &str) -> &'static str {
    match id {
        "clock-leap" => "dctrl-node confirm-time",
        "address" => "dctrl-node sign-in",
        _ => "",
    }
}

/// All incidents, the gravest first.
pub(super) fn all(facts: &Facts<'_>) -> Vec<Incident> {
    if let Some(text) = facts.raised.get("shut-out") {
        return vec![halt("shut-out", std::slice::from_ref(text), JOIN)];
    }
    if let Some(ousted) = facts.ousted() {
        return vec![ousted];
    }
    let mut all = Vec::from_iter(facts.clock().into_iter().chain(facts.seat()));
    if facts.roster.with_key(facts.key).is_some() {
        all.extend(facts.nodes());
    }
    // Without a quorum, side chains lack the same nodes.
    if facts.live.standing != Standing::NoQuorum {
        all.extend(facts.live.side_chains.iter().map(side_chain));
    }
    for (id, part) in ALERTS {
        let alert = facts
            .status
            .alerts
            .iter()
            .find(|alert| alert.contains(part));
        let cause = (id == "bitcoin").then(|| t!("recorded-incident-bitcoin"));
        all.extend(alert.map(|alert| {
            incident(
                id,
                &Vec::from_iter(cause.into_iter().chain([alert.clone()])),
                "",
            )
        }));
    }
    all.extend(
        facts
            .raised
            .iter()
            .map(|(id, text)| incident(id, std::slice::from_ref(text), command_for(id))),
    );
    all.extend(facts.recovery());
    all.extend(facts.unclaimed.iter().map(|(id, sats)| {
        incident(
            id,
            &[t!("recorded-incident-unclaimed", sats = sats.0, id = id)],
            &format!("dctrl tab show {id}"),
        )
    }));
    all.sort_by_key(|one| !one.is_halt);
    all
}

#[cfg(test)]
mod tests;
