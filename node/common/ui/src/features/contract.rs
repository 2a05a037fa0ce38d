//! Describes a contract's terms, signatures and state.

use dctrl_proto::contract::FEDERATION;
use dctrl_proto::v1::{
    Contract, ContractKind, ContractState, ContractTerms, ContractVersion, Sats,
};

use crate::{
    components::stage::{Stage, Step},
    format::{date::day, money, number::decimal},
    text::recorded,
};

/// Formats thousandths as a percentage, such as `12.5 %`.
#[must_use]
pub fn percent(per_mille: u32) -> String {
    format!("{}\u{a0}%", decimal(per_mille.into(), 1))
}

/// The terms that the ledger enforces, each with its label.
#[must_use]
pub fn terms(terms: &ContractTerms) -> Vec<(String, String)> {
    [money_terms(terms), time_terms(terms, false)].concat()
}

/// The terms of a version. Nobody can give notice of one that the operators have decided.
#[must_use]
pub fn of_version(version: &ContractVersion) -> Vec<(String, String)> {
    let terms = version.says();
    [money_terms(terms), time_terms(terms, version.is_decided())].concat()
}

fn money_terms(terms: &ContractTerms) -> Vec<(String, String)> {
    let site = match terms.site_id.as_str() {
        "" => t!("contract-all-that-have-no"),
        id => id.to_owned(),
    };
    let mut all = vec![(t!("common-site"), site)];
    if let Some(price) = &terms.price {
        let price = money::cost(price);
        let words = match terms.kind() {
            ContractKind::Membership => t!(
                "contract-month-as-dues-by",
                price = price,
                plan = terms.plan_id
            ),
            _ => t!("contract-month-in-advance-from", price = price),
        };
        all.push((t!("contract-pays"), terms.member_id.to_string()));
        all.push((t!("common-price"), words));
    }
    if !terms.machine_id.is_empty() {
        all.push((t!("machines-machine"), terms.machine_id.to_string()));
    }
    for share in &terms.shares {
        let words = t!(
            "contract-paid-to",
            member = share.member_id,
            address = share.address
        );
        all.push((percent(share.per_mille), words));
    }
    for (per_mille, whose) in [
        (terms.budget_per_mille, t!("contract-sites-budget")),
        (terms.federation_per_mille, t!("contract-federation")),
    ] {
        if per_mille > 0 {
            all.push((percent(per_mille), whose));
        }
    }
    all
}

fn time_terms(terms: &ContractTerms, is_decided: bool) -> Vec<(String, String)> {
    let begins = match terms.starts_on.as_str() {
        "" => t!("contract-when-it-is-agreed"),
        first => day(first),
    };
    let notice = match terms.kind() {
        ContractKind::Membership => t!("contract-days-to-end-of", count = terms.notice_days),
        _ => t!("contract-days-to-end-of-month", count = terms.notice_days),
    };
    let months = t!("contract-months", count = terms.term_months);
    let all = [
        (!is_decided).then(|| (t!("contract-begins"), begins)),
        (!terms.ends_on.is_empty()).then(|| (t!("membership-last-day"), day(&terms.ends_on))),
        (terms.term_months > 0).then(|| (t!("contract-least-term"), months)),
        (!is_decided).then(|| (t!("contract-notice-period"), notice)),
    ];
    all.into_iter().flatten().collect()
}

/// Who has signed a version and who has not, or what has become of it.
#[must_use]
pub fn signing(version: &ContractVersion) -> String {
    if version.is_decided() {
        return t!(
            "contract-decided-by-operators-from",
            day = day(&version.from_on)
        );
    }
    let signed: Vec<&str> = version
        .signatures
        .iter()
        .map(|one| one.member_id.as_str())
        .collect();
    let party = |party: &String| match party.split_once('/') {
        _ if party == FEDERATION => t!("contract-more-than-half-of"),
        Some(("site", id)) => t!("contract-operator-of", site = id),
        Some((_, id)) => id.to_owned(),
        None => party.clone(),
    };
    let awaited = version.awaits.iter().map(party);
    let awaited = awaited.reduce(|first, next| t!("contract-and-for", first = first, next = next));
    let end = match (version.dropped.as_str(), awaited) {
        ("", None) => t!("contract-agreed-from-on", day = day(&version.from_on)),
        ("", Some(parties)) => t!("contract-it-waits-for", parties = parties),
        (why, _) => recorded(why),
    };
    let mut sentences = vec![t!("to-do-proposed-by", name = version.proposed_by)];
    if !signed.is_empty() {
        sentences.push(t!("contract-signed-by", names = signed.join(", ")));
    }
    sentences.push(end);
    sentences.join(" ")
}

/// A contract's state.
#[must_use]
pub fn state(contract: &Contract) -> Stage {
    let (step, word, sentence) = match contract.state() {
        ContractState::Agreed => (
            Step::Take,
            t!("status-contract-agreed"),
            t!("contract-it-begins-on", day = day(&contract.first_on)),
        ),
        ContractState::Active => (
            Step::Take,
            t!("status-contract-active"),
            t!("contract-since", day = day(&contract.first_on)),
        ),
        ContractState::Ended => (Step::Over, t!("status-contract-ended"), String::new()),
        ContractState::Void => (Step::Over, t!("status-contract-void"), String::new()),
        _ => (
            Step::Seen,
            t!("status-contract-proposed"),
            t!("contract-it-binds-nobody-until"),
        ),
    };
    let mut sentences = vec![sentence];
    if !contract.notice_by.is_empty() {
        sentences.push(t!("contract-has-given-notice", name = contract.notice_by));
    }
    if !contract.last_on.is_empty() {
        sentences.push(t!("contract-last-day", day = day(&contract.last_on)));
    }
    if contract.owed_sats > Sats::ZERO {
        sentences.push(t!(
            "contract-are-owed-they-are",
            amount = money::sats(contract.owed_sats)
        ));
    }
    sentences.push(recorded(&contract.trouble));
    let is_troubled = contract.owed_sats > Sats::ZERO || !contract.trouble.is_empty();
    Stage {
        step: if is_troubled { Step::Held } else { step },
        word,
        sentence: sentences.join(" ").trim().to_owned(),
    }
}
