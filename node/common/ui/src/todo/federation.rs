//! What waits for a signature or a decision, and what is wrong with the federation's services.

use dctrl_proto::{
    site::Permission,
    v1::{
        CallerReply, FederationRules, Genesis, MemberId, OpenDecision, Payout, PayoutState, Status,
        bus_body::Event,
    },
};

use super::{Person, Source, Todo};
use crate::{
    features::{cover, decisions, names::Names, offer, partner, program, wallet},
    format::money,
    text::recorded,
};

const FEDERATION: &str = "/desk/federation";

pub(super) async fn list<S: Source>(
    source: &S,
    person: &Person<'_>,
    status: &Status,
    records: &[Event],
) -> Result<Vec<Todo>, S::Error> {
    let is_officer = person.caller.is_none_or(CallerReply::is_officer);
    let mut payouts = if is_officer {
        source.payouts().await?
    } else {
        Vec::new()
    };
    payouts.retain(|one| {
        matches!(
            one.state(),
            PayoutState::Proposed | PayoutState::Approved | PayoutState::Signing
        )
    });
    let named = records
        .iter()
        .filter_map(author)
        .chain(payouts.iter().map(|one| one.creator.clone()));
    let names = source.names(named.collect()).await?;
    let mut all: Vec<Todo> = payouts.iter().map(|one| payout(one, &names)).collect();
    let (rules, genesis) = (
        rules(records).cloned().unwrap_or_default(),
        source.genesis(),
    );
    all.extend(
        records
            .iter()
            .flat_map(|event| consent(event, person, &names, &rules, genesis)),
    );
    if let Some(caller) = person.caller {
        let contracts = source.contracts().await?;
        all.extend(
            contracts
                .iter()
                .filter(|one| caller.is_awaited(one))
                .map(|one| {
                    Todo::new(t!("to-do-contract-waits-for-your", title = one.title), "")
                        .at(format!("/me/contracts/{}", one.id), t!("to-do-review"))
                        .by(format!("dctrl contracts show {}", one.id))
                }),
        );
    }
    if is_officer && !status.network.is_empty() {
        all.extend(genesis.and_then(|genesis| copayers(records, genesis)));
        let alerts = cover::alerts(&Names::default(), &source.cover().await?);
        all.extend(alerts.into_iter().map(|what| {
            Todo::new(what, "")
                .at("/desk/bitcoin", t!("to-do-review"))
                .by("dctrl debts list")
        }));
    }
    all.extend(records.iter().flat_map(|event| services(event, person)));
    Ok(all)
}

fn rules(records: &[Event]) -> Option<&FederationRules> {
    records.iter().find_map(|event| match event {
        Event::Rules(changed) => changed.rules.as_ref(),
        _ => None,
    })
}

/// What a proposal would change. The proposer's own words come last, and are marked as such.
fn content(open: &OpenDecision, rules: &FederationRules, genesis: Option<&Genesis>) -> String {
    let decision = open.decision.clone().unwrap_or_default();
    let mut lines = genesis.map_or_else(Vec::new, |it| decisions::lines(&decision, rules, it));
    lines.extend(decisions::dispute(open));
    if !decision.reason.is_empty() {
        lines.push(t!("to-do-reason", reason = decision.reason));
    }
    let lines = Vec::from_iter(lines.iter().map(|line| line.trim_end_matches('.')));
    lines.join("; ")
}

/// Too few copayers are left to pay anything out.
fn copayers(records: &[Event], genesis: &Genesis) -> Option<Todo> {
    let todo = Todo::new(wallet::shortage(rules(records)?, genesis, None)?, "");
    Some(
        todo.at("/desk/wallet", t!("to-do-review"))
            .by("dctrl decisions propose-wallet"),
    )
}

/// A payout that waits for approvals or signatures.
#[must_use]
pub fn payout(payout: &Payout, names: &Names) -> Todo {
    let amount = money::sats(payout.amount_sats);
    let title = match payout.state() {
        PayoutState::Proposed => t!("to-do-payout-of-needs-approval", amount = amount),
        PayoutState::Approved | PayoutState::Signing => {
            t!("to-do-payout-of-needs-signatures", amount = amount)
        }
        _ => t!("to-do-payout-of-needs-nothing", amount = amount),
    };
    let mut detail = match wallet::purpose(payout).as_str() {
        "" => t!("to-do-proposed-by", name = names.of(&payout.creator)),
        purpose => t!(
            "to-do-proposed-by-for",
            purpose = purpose,
            name = names.of(&payout.creator)
        ),
    };
    if !payout.awaits.is_empty() {
        detail = format!(
            "{detail} {}",
            t!("to-do-it-waits-for", what = recorded(&payout.awaits))
        );
    }
    Todo::new(title, detail)
        .at(format!("/desk/bitcoin/{}", payout.id), t!("to-do-review"))
        .by(format!("dctrl payout review {}", payout.id))
}

fn author(event: &Event) -> Option<MemberId> {
    match event {
        Event::Decision(changed) => Some(changed.decision.as_ref()?.proposed_by.clone()),
        Event::Offer(offer) => Some(offer.offered_by.clone()),
        _ => None,
    }
}

fn consent(
    event: &Event,
    person: &Person<'_>,
    names: &Names,
    rules: &FederationRules,
    genesis: Option<&Genesis>,
) -> Vec<Todo> {
    let name = author(event)
        .map(|id| names.of(&id).to_owned())
        .unwrap_or_default();
    match event {
        Event::Decision(changed) => Vec::from_iter(changed.decision.iter().map(|open| {
            Todo::new(decisions::title(open, &name), content(open, rules, genesis))
                .at(FEDERATION, t!("to-do-review"))
                .by(format!("dctrl decisions approve {}", open.id))
        })),
        Event::Rules(changed) => {
            Vec::from_iter(changed.rules.iter().flat_map(|it| &it.paused).map(|pause| {
                let part = decisions::part(pause.part());
                Todo::new(
                    t!(
                        "to-do-all-are-paused",
                        part = decisions::part_name(pause.part())
                    ),
                    format!("{}: {}", pause.by, pause.reason),
                )
                .at(FEDERATION, t!("to-do-review"))
                .by(format!("dctrl decisions propose-resume {part}"))
            }))
        }
        Event::Offer(one) if !one.accepted && person.is(&one.member_id) => vec![
            Todo::new(
                t!("to-do-asks-for-your-consent", name = name),
                offer::terms(&Names::default(), one),
            )
            .at("/me", t!("to-do-answer"))
            .by(format!("dctrl offers accept|decline {}", one.id)),
        ],
        _ => Vec::new(),
    }
}

fn services(event: &Event, person: &Person<'_>) -> Vec<Todo> {
    let manages = |site_id| person.sites(Permission::Manage).contains(site_id);
    match event {
        Event::Partner(it) => {
            Vec::from_iter(partner::needs(it, person.now_ms).into_iter().map(|need| {
                let command = match it.due_to_them_sats.0 {
                    0 => "dctrl partners list".to_owned(),
                    _ => format!("dctrl partners pay {}", it.id),
                };
                Todo::new(t!("to-do-partner", need = need, id = it.id), "")
                    .at("/desk/partners", t!("to-do-review"))
                    .by(command)
            }))
        }
        Event::Program(it) if manages(&it.site_id) && !program::trouble(it).is_empty() => vec![
            Todo::new(
                t!("to-do-pricing-script-fails", id = it.id, site = it.site_id),
                program::trouble(it),
            )
            .at("/desk/programs", t!("to-do-review"))
            .by("dctrl scripts list"),
        ],
        Event::Addon(it) if manages(&it.site_id) && program::is_unwell(it) => vec![
            Todo::new(
                t!("to-do-add-on-is-not", id = it.id, site = it.site_id),
                program::health(it),
            )
            .at("/desk/addons", t!("to-do-review")),
        ],
        Event::Faults(it) if it.quarantined_until_ms > person.now_ms => vec![
            Todo::new(t!("to-do-node-had-another-result", node = it.node), "")
                .by("dctrl federation faults"),
        ],
        _ => Vec::new(),
    }
}
