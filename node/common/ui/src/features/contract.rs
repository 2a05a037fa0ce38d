//! Describes a contract's terms, signatures and state.

use dctrl_proto::contract::FEDERATION;
use dctrl_proto::v1::{
    Contract, ContractKind, ContractState, ContractTerms, ContractVersion, Sats,
};

use crate::{
    components::stage::{Stage, Step},
    format::{date::day, money, number::counted},
};

/// `12.5 %`, of thousandths.
#[must_use]
pub fn percent(per_mille: u32) -> String {
    match per_mille % 10 {
        0 => format!("{}\u{a0}%", per_mille / 10),
        tenth => format!("{}.{tenth}\u{a0}%", per_mille / 10),
    }
}

/// All that the ledger carries out, each with its name.
#[must_use]
pub fn terms(terms: &ContractTerms) -> Vec<(String, String)> {
    let mut all = Vec::new();
    let mut say = |name: &str, words: String| all.push((name.to_owned(), words));
    say(
        "Site",
        Some(&terms.site_id)
            .filter(|id| !id.is_empty())
            .map_or("all that have no shares of their own", |id| id)
            .to_owned(),
    );
    if let Some(price) = &terms.price {
        let how = match terms.kind() {
            ContractKind::Membership => format!("as dues by the plan {}", terms.plan_id),
            _ => "in advance, from the tab into the site's budget".to_owned(),
        };
        say("Pays", terms.member_id.to_string());
        say("Price", format!("{} a month, {how}", money::cost(price)));
    }
    if !terms.machine_id.is_empty() {
        say("Machine", terms.machine_id.to_string());
    }
    for share in &terms.shares {
        say(
            &percent(share.per_mille),
            format!("{}, paid to {}", share.member_id, share.address),
        );
    }
    for (per_mille, whose) in [
        (terms.budget_per_mille, "the site's budget"),
        (terms.federation_per_mille, "the federation"),
    ] {
        if per_mille > 0 {
            say(&percent(per_mille), whose.to_owned());
        }
    }
    say(
        "Begins",
        if terms.starts_on.is_empty() {
            "when it is agreed".to_owned()
        } else {
            day(&terms.starts_on)
        },
    );
    if !terms.ends_on.is_empty() {
        say("Last day", day(&terms.ends_on));
    }
    if terms.term_months > 0 {
        say("Least term", counted(terms.term_months, "month"));
    }
    let period = if terms.kind() == ContractKind::Membership {
        "period of the plan"
    } else {
        "month"
    };
    say(
        "Notice",
        format!(
            "{}, to the end of a {period}",
            counted(terms.notice_days, "day")
        ),
    );
    all
}

/// The same of a version: nobody can give notice of one that the operators have decided.
#[must_use]
pub fn of_version(version: &ContractVersion) -> Vec<(String, String)> {
    let mut all = terms(version.says());
    all.retain(|(name, _)| !version.is_decided() || !["Begins", "Notice"].contains(&name.as_str()));
    all
}

/// Who has signed a version and who has not, or what has become of it.
#[must_use]
pub fn signing(version: &ContractVersion) -> String {
    if version.is_decided() {
        return format!(
            "Decided by the operators, from {} on.",
            day(&version.from_on)
        );
    }
    let signed: Vec<&str> = version
        .signatures
        .iter()
        .map(|one| one.member_id.as_str())
        .collect();
    let party = |party: &String| match party.split_once('/') {
        _ if party == FEDERATION => "more than half of the operators".to_owned(),
        Some(("site", id)) => format!("an operator of {id}"),
        Some((_, id)) => id.to_owned(),
        None => party.clone(),
    };
    let end = match (version.dropped.as_str(), version.awaits.as_slice()) {
        ("", []) => format!("Agreed from {} on.", day(&version.from_on)),
        ("", awaits) => format!(
            "It waits for {}.",
            awaits
                .iter()
                .map(party)
                .collect::<Vec<_>>()
                .join(", and for ")
        ),
        (why, _) => why.to_owned(),
    };
    let signed = if signed.is_empty() {
        String::new()
    } else {
        format!(" Signed by {}.", signed.join(", "))
    };
    format!("Proposed by {}.{signed} {end}", version.proposed_by)
}

/// Where it stands.
#[must_use]
pub fn state(contract: &Contract) -> Stage {
    let (step, word, mut sentence) = match contract.state() {
        ContractState::Agreed => (
            Step::Take,
            "Agreed",
            format!("It begins on {}.", day(&contract.first_on)),
        ),
        ContractState::Active => (
            Step::Take,
            "In force",
            format!("Since {}.", day(&contract.first_on)),
        ),
        ContractState::Ended => (Step::Over, "Ended", String::new()),
        ContractState::Void => (Step::Over, "Not agreed", String::new()),
        _ => (
            Step::Seen,
            "To be signed",
            "It binds nobody until all have signed.".to_owned(),
        ),
    };
    if !contract.notice_by.is_empty() {
        sentence += &format!(" {} has given notice.", contract.notice_by);
    }
    if !contract.last_on.is_empty() {
        sentence += &format!(" Last day: {}.", day(&contract.last_on));
    }
    if contract.owed_sats > Sats::ZERO {
        sentence += &format!(
            " {} are owed; they are taken from the tab when they are there.",
            money::sats(contract.owed_sats)
        );
    }
    let is_troubled = contract.owed_sats > Sats::ZERO || !contract.trouble.is_empty();
    let sentence = format!("{sentence} {}", contract.trouble).trim().to_owned();
    Stage {
        step: if is_troubled { Step::Held } else { step },
        word,
        sentence,
    }
}
