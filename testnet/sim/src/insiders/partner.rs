//! A partner federation that works with the hostile side. Its nodes sign whatever suits them.

use std::sync::LazyLock;

use dctrl_ledger::query;
use dctrl_proto::v1::partner_letter::Kind;
use dctrl_proto::v1::{
    Dispatch, Partner, PartnerCard, PartnerDeliver, PartnerLetter, PartnerOffer, PartnerQuestion,
    PartnerStatement, PartnerTransfer, Projection, Sats,
};

use super::cast::{self, ADDRESS, BYSTANDER};
use super::federation::Federation;
use crate::Prng;
use crate::partners::{lies, side};

pub(super) const PARTNER: &str = "a-far";
/// What the operators let it owe.
pub(super) const CREDIT_SATS: Sats = Sats(10_000);

static FAR: LazyLock<side::Side> =
    LazyLock::new(|| side::Side::new(1, 0, side::NODES).expect("a federation can be founded"));

pub(super) fn card() -> PartnerCard {
    FAR.card().expect("it has nodes")
}

/// What our ledger has recorded about it.
pub(super) fn record(federation: &Federation) -> Option<Partner> {
    let all = query::partners_of(&federation.state, "").into_iter();
    all.map(|(partner, _)| partner)
        .find(|one| one.id == PARTNER)
}

pub(super) fn offer(ended: bool) -> Kind {
    Kind::Offer(PartnerOffer {
        ended,
        credit_sats_max: Sats(1_000_000),
        address: ADDRESS.to_owned(),
        ..PartnerOffer::default()
    })
}

/// Its member Gus visits us with this key, or goes home.
pub(super) fn guest(key: Vec<u8>, ended: bool) -> Kind {
    Kind::Member(Projection {
        member_id: "gus".into(),
        name: "Gus".to_owned(),
        key,
        in_good_standing: true,
        ended,
        ..Projection::default()
    })
}

/// Any message that could be of use to it. `freed_keys` are those that others have revoked.
pub(super) fn any_message(seen: &Partner, freed_keys: &[Vec<u8>], prng: &mut Prng) -> Option<Kind> {
    let sats = Sats(*prng.pick(&[1_500, 8_000, 50_000])?);
    let ours = (*prng.pick(&["pupa", "pupa", "mallory", "eve", BYSTANDER])?).into();
    Some(match prng.below(12) {
        0 => offer(prng.chance(300)),
        1..4 => guest(cast::key("a-far-gus"), prng.chance(600)),
        4 => guest(prng.pick(freed_keys)?.clone(), false),
        5 => Kind::Transfer(PartnerTransfer {
            member_id: "gus".into(),
            sats,
            homeward: false,
        }),
        6 => Kind::Transfer(PartnerTransfer {
            member_id: ours,
            sats,
            homeward: true,
        }),
        7..10 => Kind::Question(PartnerQuestion {
            deadline_ms: u64::MAX,
            member_id: ours,
            sats,
        }),
        10 => Kind::Settle(true),
        _ => Kind::Statement(PartnerStatement {
            number: seen.statement.unwrap_or_default().number + 1,
            time_ms: 0,
            first_sats: seen.received_sats,
            second_sats: seen.sent_sats,
        }),
    })
}

/// Its next messages, certified by a quorum of its nodes.
pub(super) fn deliver(federation: &Federation, messages: Vec<Kind>) -> Option<PartnerDeliver> {
    let seen = record(federation)?;
    let numbered = (seen.read + 1..).zip(messages);
    let dispatch = Dispatch {
        origin: FAR.cluster.to_vec(),
        destination: federation.cluster.to_vec(),
        letters: numbered
            .map(|(number, kind)| PartnerLetter {
                number,
                kind: Some(kind),
            })
            .collect(),
        read: seen.written,
        ..Dispatch::default()
    };
    lies::signed(&FAR, &dispatch, &[0, 1, 2]).ok()
}
