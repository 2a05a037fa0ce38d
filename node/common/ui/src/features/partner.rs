//! Describes partner federations, and jobs that a node got wrong.

use dctrl_proto::v1::{
    ExecutorFault, ExecutorFaultKind, Partner, PartnerAgree, PartnerTerms, Sats,
};

use crate::format::money::sats;

/// A partner message that has waited this long needs attention.
const SILENT_MS: u64 = 300_000;

fn terms(terms: &PartnerTerms) -> String {
    t!(
        "partner-it-may-owe-answers",
        credit = sats(terms.credit_sats_max),
        deadline = terms.deadline_ms() / 1000,
        silence = terms.silence_ms() / 1000
    )
}

/// What a decision on a contract does.
#[must_use]
pub fn agree(agree: &PartnerAgree) -> Vec<String> {
    let card = agree.card.clone().unwrap_or_default();
    vec![
        t!(
            "partner-is-partner-at",
            name = card.name,
            id = agree.id,
            endpoints = card.endpoints.join(", ")
        ),
        t!(
            "partner-its-card-has-fingerprint",
            fingerprint = card.fingerprint()
        ),
        terms(&agree.terms.unwrap_or_default()),
    ]
}

/// Describes the state of the contract with a partner.
#[must_use]
pub fn state(it: &Partner) -> String {
    match &it.theirs {
        _ if !it.ended_by.is_empty() => t!(
            "partner-ended-by",
            ended_by = it.ended_by,
            reason = it.reason
        )
        .trim_end()
        .to_owned(),
        None => t!("partner-waits-for-their-half"),
        Some(offer) if offer.ended => t!("partner-ended-by-them"),
        Some(_) => t!("partner-in-force"),
    }
}

/// All that there is to say, by name.
#[must_use]
pub fn rows(it: &Partner) -> Vec<(String, String)> {
    let guests = if it.guests > 0 && !it.welcomes {
        t!("partner-shut-out-until-it", count = it.guests)
    } else {
        it.guests.to_string()
    };
    let sites = if it.site_ids.is_empty() {
        t!("partner-no-site")
    } else {
        it.site_ids.join(", ")
    };
    let mut rows = vec![
        (t!("partner-contract"), state(it)),
        (t!("partner-terms"), terms(&it.terms())),
        (t!("status-open-to-partner"), sites),
        (t!("partner-guests"), guests),
        (
            t!("partner-in-all"),
            t!(
                "partner-sent-received",
                sent = sats(it.sent_sats),
                received = sats(it.received_sats)
            ),
        ),
    ];
    rows.extend(it.statement.map(|last| {
        (
            t!("common-due"),
            t!(
                "partner-by-statement-to-them",
                number = last.number,
                due_to_them = sats(it.due_to_them_sats),
                due_from_them = sats(it.due_from_them_sats)
            ),
        )
    }));
    if it.deadlines + it.late_answers + it.unfit_letters > 0 {
        rows.push((
            t!("partner-missed"),
            t!(
                "partner-deadlines-late-answers-letters",
                deadlines = it.deadlines,
                late_answers = it.late_answers,
                unfit_letters = it.unfit_letters
            ),
        ));
    }
    rows
}

/// Lists what needs somebody's attention at a partner.
#[must_use]
pub fn needs(it: &Partner, now_ms: u64) -> Vec<String> {
    let (waiting, silent_ms) = (
        it.written - it.acknowledged,
        now_ms.saturating_sub(it.waiting_since_ms),
    );
    let all = [
        (
            it.due_to_them_sats > Sats::ZERO,
            t!(
                "partner-are-due-to-them",
                due_to_them = sats(it.due_to_them_sats)
            ),
        ),
        (
            it.held_sats > Sats::ZERO,
            t!("partner-are-held-they-are", held = sats(it.held_sats)),
        ),
        (
            waiting > 0 && silent_ms > SILENT_MS,
            t!(
                "partner-it-has-taken-no",
                waiting = waiting,
                minutes = silent_ms / 60_000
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
        ExecutorFaultKind::Differed => t!(
            "partner-differed-in",
            job = it.errand,
            keys = it.keys.join(", ")
        ),
        ExecutorFaultKind::Late => t!("partner-answered-late", job = it.errand),
        ExecutorFaultKind::Silent | ExecutorFaultKind::Unspecified => {
            t!("partner-took-it-and-fell", job = it.errand)
        }
    }
}
