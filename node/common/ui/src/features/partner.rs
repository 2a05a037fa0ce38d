//! Describes partner federations, and jobs that a node got wrong.

use dctrl_proto::v1::{
    ExecutorFault, ExecutorFaultKind, Partner, PartnerAgree, PartnerTerms, Sats,
};

use crate::format::money::sats;

/// A partner message that has waited this long needs attention.
const SILENT_MS: u64 = 300_000;

fn terms(terms: &PartnerTerms) -> String {
    format!(
        "it may owe {}; answers are waited for {} s; its members are shut out after {} s of silence",
        sats(terms.credit_sats_max),
        terms.deadline_ms() / 1000,
        terms.silence_ms() / 1000
    )
}

/// What a decision on a contract does.
#[must_use]
pub fn agree(agree: &PartnerAgree) -> Vec<String> {
    let card = agree.card.clone().unwrap_or_default();
    vec![
        format!(
            "{} is the partner {}, at {}",
            card.name,
            agree.id,
            card.endpoints.join(", ")
        ),
        format!(
            "its card has the fingerprint {}: compare it with theirs",
            card.fingerprint()
        ),
        terms(&agree.terms.unwrap_or_default()),
    ]
}

/// How the contract stands.
#[must_use]
pub fn state(it: &Partner) -> String {
    match &it.theirs {
        _ if !it.ended_by.is_empty() => format!("ended by {} {}", it.ended_by, it.reason)
            .trim_end()
            .to_owned(),
        None => "waits for their half".to_owned(),
        Some(offer) if offer.ended => "ended by them".to_owned(),
        Some(_) => "in force".to_owned(),
    }
}

/// All that there is to say, by name.
#[must_use]
pub fn rows(it: &Partner) -> Vec<(&'static str, String)> {
    let shut = if it.guests > 0 && !it.welcomes {
        ", shut out until it vouches for them"
    } else {
        ""
    };
    let sites = if it.site_ids.is_empty() {
        "no site".to_owned()
    } else {
        it.site_ids.join(", ")
    };
    let mut rows = vec![
        ("Contract", state(it)),
        ("Terms", terms(&it.terms())),
        ("Open", sites),
        ("Guests", format!("{}{shut}", it.guests)),
        (
            "In all",
            format!(
                "{} sent, {} received",
                sats(it.sent_sats),
                sats(it.received_sats)
            ),
        ),
    ];
    rows.extend(it.statement.map(|last| {
        (
            "Due",
            format!(
                "by statement {}: {} to them, {} from them",
                last.number,
                sats(it.due_to_them_sats),
                sats(it.due_from_them_sats)
            ),
        )
    }));
    if it.deadlines + it.late_answers + it.unfit_letters > 0 {
        rows.push((
            "Missed",
            format!(
                "{} deadlines; {} late answers; {} letters without sense",
                it.deadlines, it.late_answers, it.unfit_letters
            ),
        ));
    }
    rows
}

/// What needs a person.
#[must_use]
pub fn needs(it: &Partner, now_ms: u64) -> Vec<String> {
    let (waiting, silent_ms) = (
        it.written - it.acknowledged,
        now_ms.saturating_sub(it.waiting_since_ms),
    );
    let all = [
        (
            it.due_to_them_sats > Sats::ZERO,
            format!("{} are due to them", sats(it.due_to_them_sats)),
        ),
        (
            it.held_sats > Sats::ZERO,
            format!(
                "{} are held: they are beyond its credit",
                sats(it.held_sats)
            ),
        ),
        (
            waiting > 0 && silent_ms > SILENT_MS,
            format!(
                "it has taken no letter for {} minutes; {waiting} wait",
                silent_ms / 60_000
            ),
        ),
    ];
    all.into_iter()
        .filter_map(|(is_so, words)| is_so.then_some(words))
        .collect()
}

/// Says what a node did wrong in a job.
#[must_use]
pub fn fault(it: &ExecutorFault) -> String {
    match it.kind() {
        ExecutorFaultKind::Differed => format!("{}: differed in {}", it.errand, it.keys.join(", ")),
        ExecutorFaultKind::Late => format!("{}: answered late", it.errand),
        ExecutorFaultKind::Silent | ExecutorFaultKind::Unspecified => {
            format!("{}: took it and fell silent", it.errand)
        }
    }
}
