//! Actions and queries × roles × transports × what is wrong with the proof that is shown.
//!
//! A query's proof is a token, and an action's is its envelope. Each action carries a payload that
//! cannot be read: who gets through is told that, and nothing changes.

use std::time::Duration;

use anyhow::{Result, ensure};
use dctrl_auth::{
    fresh_request_id,
    token::{self, Terms},
};
use dctrl_host::clock;
use dctrl_proto::{action, v1::SignedAction};
use dctrl_testnet::now_ms;

use super::{
    cast::{Cast, REVOKED, Who},
    expected::{ACTIONS, EVERYDAY, KNOWN, QUERIES, Those},
};
use crate::ways::{ASKING, Question, WAYS, Way, words};
use Proof::*;

const HOUR: Duration = Duration::from_secs(60 * 60);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Proof {
    Valid,
    Expired,
    Early,
    Revoked,
    OtherAudience,
    OtherFederation,
    OtherKey,
    Replayed,
    Missing,
}

/// How much of the matrix is tried. Everybody tries every row with a valid proof in any case.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Cells {
    /// A valid proof goes over every transport, and everybody tries each wrong one.
    All,
    /// Transports and wrong proofs take turns, so that each meets every row and everybody.
    InTurns,
}

fn cells(which: Cells, row: usize) -> impl Iterator<Item = (Who, Proof)> {
    let proofs = [
        Valid,
        Expired,
        Early,
        Revoked,
        OtherAudience,
        OtherFederation,
        OtherKey,
        Replayed,
        Missing,
    ];
    Who::ALL
        .iter()
        .flat_map(move |who| proofs.map(|proof| (*who, proof)))
        .filter(move |(who, proof)| {
            let turn = 1 + (row + *who as usize) % (proofs.len() - 1);
            which == Cells::All || [Valid, proofs[turn]].contains(proof)
        })
}

/// The transports of one cell. Rows and proofs shift the turn, so that each meets each.
fn ways(which: Cells, all: &'static [Way], row: usize, who: Who, proof: Proof) -> &'static [Way] {
    let turn = (row + who as usize + proof as usize) % all.len();
    if proof == Valid && which == Cells::All {
        all
    } else {
        &all[turn..=turn]
    }
}

fn envelope(cast: &Cast, name: &str, who: Who, proof: Proof) -> Result<SignedAction> {
    let (own, former) = (&cast.keys[&who], &cast.former[&who]);
    let cluster = if proof == OtherFederation {
        [9; 32]
    } else {
        cast.cluster
    };
    let expiry = match proof {
        Expired => now_ms() - 600_000,
        Early => now_ms() + 25 * 3_600_000,
        _ => now_ms() + 60_000,
    };
    let signer = if matches!(proof, Revoked | OtherKey) {
        former
    } else {
        own
    };
    let mut signed = signer.sign_encoded(
        &cluster,
        fresh_request_id(),
        expiry,
        action::find(name)?,
        vec![0xff],
    );
    match proof {
        OtherKey => signed.key = own.public_key().to_vec(),
        OtherAudience => {
            signed.signature = own
                .sign(&[b"dctrl/message/1\0", &signed.body[..]].concat())
                .to_vec()
        }
        Missing => signed.signature.clear(),
        _ => {}
    }
    Ok(signed)
}

fn of_action(name: &str, those: Those, who: Who, proof: Proof) -> &'static str {
    match proof {
        Missing => "INVALID action.envelope",
        OtherFederation => "UNAUTH action.cluster",
        OtherKey | OtherAudience => "UNAUTH action.signature",
        Revoked => "UNAUTH action.key",
        _ if who == Who::Stranger => "UNAUTH action.key",
        Expired => "PRECOND action.expired",
        Early => "PRECOND action.expiry",
        _ if who == Who::EverydayKey && !EVERYDAY.split(' ').any(|one| one == name) => {
            "DENIED key.everyday"
        }
        Valid | Replayed if who.is_of(those) => "INVALID action.payload",
        Valid | Replayed => match who {
            Who::Suspended => "DENIED member.status",
            Who::LimitedKey if Who::Operator.is_of(those) => "DENIED key.action",
            _ => "DENIED action.role",
        },
    }
}

pub(super) async fn actions(cast: &Cast, which: Cells) -> Result<()> {
    for (row, (name, those)) in ACTIONS.into_iter().enumerate() {
        for (who, proof) in cells(which, row) {
            for &way in ways(which, &WAYS, row, who, proof) {
                let signed = envelope(cast, name, who, proof)?;
                if proof == Replayed {
                    cast.ways.submit(way, &signed).await?;
                }
                let (said, expected) = (
                    cast.ways.submit(way, &signed).await?,
                    of_action(name, those, who, proof),
                );
                ensure!(
                    said == expected,
                    "{name} {who:?} {proof:?} {way:?}: {said:?}, not {expected:?}"
                );
            }
        }
    }
    Ok(())
}

fn shown(cast: &Cast, who: Who, proof: Proof) -> Option<String> {
    let (mut terms, mut cluster, mut at) = (Terms::fresh(), cast.cluster, clock::now());
    match proof {
        Missing => return None,
        Expired => at -= HOUR,
        Early => at += HOUR,
        Revoked => terms.id = REVOKED.into(),
        OtherAudience => terms.audience = "wiki".into(),
        OtherFederation => cluster = [9; 32],
        Replayed => terms.once = true,
        Valid | OtherKey => {}
    }
    let mut token = token::issue_on(&terms, &cast.keys[&who], &cluster, at);
    if proof == OtherKey {
        // The signature stands before the footer.
        let (end, other) = (
            token.rfind('.')?,
            token::issue_on(&terms, &cast.former[&who], &cluster, at),
        );
        token.replace_range(end - 86..end, &other[end - 86..end]);
    }
    Some(token)
}

fn of_query(those: Those, who: Who, proof: Proof) -> &'static str {
    let who = if proof == Missing { Who::Stranger } else { who };
    match proof {
        Expired => "UNAUTH token.expired",
        Early => "UNAUTH token.early",
        OtherAudience => "UNAUTH token.audience",
        OtherFederation => "UNAUTH token.federation",
        OtherKey => "UNAUTH token.signature",
        Revoked if who.is_of(KNOWN) => "UNAUTH token.revoked",
        Replayed if who.is_of(KNOWN) => "UNAUTH token.replay",
        _ if who.is_of(those) => "",
        _ if who.is_of(KNOWN) => "DENIED reader.role",
        _ => "UNAUTH reader.unknown",
    }
}

pub(super) async fn queries(cast: &Cast, which: Cells) -> Result<()> {
    for (row, (method, text, those)) in QUERIES.iter().enumerate() {
        let request = serde_json::from_str(text)?;
        for (who, proof) in cells(which, row) {
            for &way in ways(which, ASKING, row, who, proof) {
                let token = shown(cast, who, proof);
                let question = Question::new(method, &request, token.as_deref()).first(0);
                let mut asked = vec![(way, proof)];
                if proof == Replayed {
                    asked.insert(0, (ways(which, ASKING, row + 1, who, proof)[0], Valid));
                }
                for (way, proof) in asked {
                    let said = cast
                        .ways
                        .ask(way, &question)
                        .await?
                        .err()
                        .as_ref()
                        .map(words)
                        .unwrap_or_default();
                    let expected = match those.map_or("", |those| of_query(those, who, proof)) {
                        "DENIED reader.role" if *method == "GetPersonalData" => {
                            "DENIED person.reader"
                        }
                        other => other,
                    };
                    let is_none = expected.is_empty()
                        && (text.contains("none")
                            || matches!(
                                *method,
                                "GetAction"
                                    | "GetBank"
                                    | "GetBooks"
                                    | "GetClub"
                                    | "ListMemberships"
                            ));
                    let holds = if is_none {
                        said.starts_with("NOTFOUND")
                    } else {
                        said == expected
                    };
                    ensure!(
                        holds,
                        "{method} {who:?} {proof:?} {way:?}: {said:?}, not {expected:?}"
                    );
                }
            }
        }
    }
    Ok(())
}
