//! Describes pricing scripts, add-ons and releases.

use dctrl_proto::v1::{
    Addon, AddonHealth, Program, ProgramDeploy, ProgramTerms, Release, ReleaseState, ShownTo,
};

use crate::text::recorded;

/// Describes a script's deployment to the operators who approve it.
#[must_use]
pub fn deploy(it: &ProgramDeploy) -> Vec<String> {
    let digest = hex::encode(dctrl_proto::program::digest(&it.module));
    vec![
        t!(
            "program-program-at-runs-module",
            digest = digest,
            id = it.id,
            site = it.site_id
        ),
        terms(&it.terms.clone().unwrap_or_default()),
    ]
}

/// Says what a version of a script may do.
#[must_use]
pub fn terms(it: &ProgramTerms) -> String {
    let mut words = t!(
        "program-prices-are-to-of",
        percent_min = it.percent_min,
        percent_max = it.percent_max
    );
    if it.every_s > 0 {
        words = match it.agreed {
            true => t!(
                "program-it-runs-off-chain",
                prices = words,
                seconds = it.every_s
            ),
            false => t!(
                "program-it-runs-off-chain-every",
                prices = words,
                seconds = it.every_s
            ),
        };
    }
    if !it.urls.is_empty() {
        words = t!(
            "program-and-may-ask",
            terms = words,
            urls = it.urls.join(" ")
        );
    }
    words
}

/// Describes a script's state in a sentence.
#[must_use]
pub fn state(it: &Program) -> String {
    it.running().map_or_else(
        || t!("program-off"),
        |running| {
            t!(
                "program-version-runs",
                number = running.number,
                entries = running.entries.join(", ")
            )
        },
    )
}

/// Says what has failed, on-chain or off-chain. Empty if nothing has.
#[must_use]
pub fn trouble(it: &Program) -> String {
    format!("{} {}", recorded(&it.fault), recorded(&it.trouble))
        .trim()
        .to_owned()
}

/// Shows the result of the last off-chain run. Empty if there is none.
#[must_use]
pub fn memos(it: &Program) -> String {
    let memos: Vec<String> = it
        .memos
        .iter()
        .map(|one| format!("{} = {}", one.name, one.value))
        .collect();
    if memos.is_empty() && it.words.is_empty() {
        return String::new();
    }
    t!(
        "program-last-run-at",
        reported_by = it.reported_by,
        memos = memos.join(", "),
        words = it.words
    )
    .trim_end()
    .to_owned()
}

/// Whether somebody has to do something about it.
#[must_use]
pub fn is_unwell(it: &Addon) -> bool {
    matches!(
        it.health(),
        AddonHealth::Failing | AddonHealth::Refused | AddonHealth::Unavailable
    )
}

/// Describes an add-on's health.
#[must_use]
pub fn health(it: &Addon) -> String {
    let (release, node) = (it.release, &it.node);
    let state = match it.health() {
        _ if release == 0 => {
            return t!("program-it-waits-for-release", publisher = it.publisher_id);
        }
        AddonHealth::Healthy => {
            return t!(
                "program-release-is-healthy-at",
                release = release,
                node = node
            );
        }
        AddonHealth::Starting => t!(
            "program-release-starts-at-node",
            release = release,
            node = node
        ),
        AddonHealth::Failing => t!(
            "program-release-fails-at-node",
            release = release,
            node = node
        ),
        AddonHealth::Ended => t!(
            "program-release-has-ended-at",
            release = release,
            node = node
        ),
        AddonHealth::Refused => t!(
            "program-release-is-refused-at",
            release = release,
            node = node
        ),
        AddonHealth::Unavailable => t!(
            "program-release-cannot-run-at",
            release = release,
            node = node
        ),
    };
    format!("{state} {}", recorded(&it.words))
        .trim_end()
        .to_owned()
}

/// How far a release has come.
#[must_use]
pub fn progress(it: &Release) -> String {
    match it.state() {
        ReleaseState::Rolling => t!(
            "program-at-stage-of",
            stage = it.stage,
            stages = it.stages.len()
        ),
        ReleaseState::Done => t!("program-done"),
        ReleaseState::RolledBack => t!("program-rolled-back", reason = recorded(&it.reason)),
    }
}

/// Who may open something.
#[must_use]
pub fn shown_to(it: ShownTo) -> String {
    match it {
        ShownTo::Staff => t!("program-staff"),
        ShownTo::Members => t!("inventory-members"),
        ShownTo::Everybody => t!("inventory-everybody"),
    }
}
