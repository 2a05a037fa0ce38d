//! The decision on this side's half of a contract.

use dctrl_consensus::Roster;
use dctrl_proto::refusal::Reason;
use dctrl_proto::v1::{
    Member, MemberId, MemberStatus, Partner, PartnerAgree, PartnerCard, Refusal,
};

use super::{all, find, money, save};
use crate::core::money::SATS_MAX;
use crate::core::refuse::{ensure, exhausted, exists, invalid, precond};
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::{foreign_members, members};

/// Each block reads all of them.
const PARTNERS_MAX: usize = 16;
/// It leaves room for a guest's own id.
const ID_BYTES_MAX: usize = 16;
const ENDPOINTS_MAX: usize = 16;

fn is_plain(host: &str) -> bool {
    let plain = |sign: char| sign.is_ascii_alphanumeric() || ".-:[]".contains(sign);
    (1..=ids::TEXT_BYTES_MAX).contains(&host.len()) && host.chars().all(plain)
}

fn require(holds: bool, field: &str, reason: Reason) -> Result<(), Refusal> {
    ensure(holds, || {
        invalid(format!("decision.kind.partner.{field}"), reason)
    })
}

fn check_card(view: &View<'_>, card: &PartnerCard) -> Result<(), Refusal> {
    ids::name("decision.kind.partner.card.name", &card.name)?;
    ids::bytes32("decision.kind.partner.card.cluster", &card.cluster)?;
    require(
        card.cluster != tables::meta(view.state).cluster,
        "card",
        reason!("partner.terms/own_card"),
    )?;
    require(
        card.network == view.genesis.network,
        "card.network",
        reason!("partner.terms/network"),
    )?;
    require(
        Roster::decode(&card.roster).is_ok(),
        "card.roster",
        reason!("partner.terms/nodes"),
    )?;
    let is_endpoint = |one: &String| {
        is_plain(one)
            && one
                .rsplit_once(':')
                .is_some_and(|(host, port)| !host.is_empty() && port.parse::<u16>().is_ok())
    };
    let fit = (1..=ENDPOINTS_MAX).contains(&card.endpoints.len())
        && card.endpoints.iter().all(is_endpoint);
    require(fit, "card.endpoints", reason!("partner.terms/endpoints"))?;
    let host = ["https://", "http://"]
        .iter()
        .find_map(|scheme| card.pages_url.strip_prefix(scheme));
    require(
        card.pages_url.is_empty() || host.is_some_and(is_plain),
        "card.pages_url",
        reason!("partner.terms/pages"),
    )
}

/// Refuses what could not be carried out now.
pub(crate) fn check(view: &View<'_>, agree: &PartnerAgree) -> Result<(), Refusal> {
    let (card, terms) = (
        agree.card.clone().unwrap_or_default(),
        agree.terms.unwrap_or_default(),
    );
    ids::id("decision.kind.partner.id", &agree.id)?;
    require(
        agree.id.len() <= ID_BYTES_MAX,
        "id",
        reason!("partner.terms/id"),
    )?;
    check_card(view, &card)?;
    require(
        terms.credit_sats_max <= SATS_MAX,
        "terms.credit_sats_max",
        reason!("partner.terms/amount"),
    )?;
    require(
        terms.deadline_s <= 3_600,
        "terms.deadline_s",
        reason!("partner.terms/answer_time"),
    )?;
    require(
        (15_000..=2_592_000_000).contains(&terms.silence_ms()),
        "terms.silence_s",
        reason!("partner.terms/silence"),
    )?;
    let known = all(view.state);
    if let Some(other) = known
        .iter()
        .find(|one| (one.id == agree.id) != (one.cluster() == card.cluster))
    {
        return Err(precond(reason!("partner.identity", id = other.id)));
    }
    if find(view.state, &agree.id).is_ok() {
        return Ok(());
    }
    ensure(
        members::find(view.state, &agree.id.as_str().into()).is_none(),
        || exists(reason!("member.id/invited")),
    )?;
    ensure(known.len() < PARTNERS_MAX, || {
        exhausted(reason!("partner.count", max = PARTNERS_MAX))
    })
}

pub(crate) fn carry_out(scope: &mut Scope<'_>, agree: &PartnerAgree) {
    let mut card = agree.card.clone().unwrap_or_default();
    let mut partner = find(scope, &agree.id).unwrap_or_else(|_| Partner {
        id: agree.id.clone(),
        ..Partner::default()
    });
    let number = |card: &PartnerCard| Roster::decode(&card.roster).map_or(0, |it| it.number);
    // A sole voter's numbers go back when it is restored from before a change of its nodes.
    let sole_voter = |card: &PartnerCard| match &Roster::decode(&card.roster).ok()?.members[..] {
        [only] => Some(only.key),
        _ => None,
    };
    let voter = sole_voter(&card);
    let may_go_back = |known: &PartnerCard| voter.is_some() && sole_voter(known) == voter;
    match partner.card.take() {
        // An old card brings no nodes back that have gone.
        Some(known) if number(&known) > number(&card) && !may_go_back(&known) => {
            card.roster = known.roster;
        }
        Some(known) if known.roster == card.roster => {}
        Some(_) => partner.roster_after = 0,
        None => {
            let id = MemberId::from(agree.id.as_str());
            scope.put_bytes(foreign_members::key(&id), &[]);
            let member = Member {
                id,
                name: card.name.clone(),
                roles: vec!["member".to_owned()],
                status: MemberStatus::Active.into(),
                ..Member::default()
            };
            members::save(scope, member);
        }
    }
    (partner.card, partner.terms) = (Some(card), agree.terms);
    (partner.ended_by, partner.reason) = (MemberId::NONE, String::new());
    money::plan_month(scope, &partner);
    save(scope, &partner);
}
