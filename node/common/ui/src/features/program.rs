//! Describes pricing scripts, add-ons and releases.

use dctrl_proto::v1::{
    Addon, AddonHealth, Program, ProgramDeploy, ProgramTerms, Release, ReleaseState, ShownTo,
};

/// What operators approve.
#[must_use]
pub fn deploy(it: &ProgramDeploy) -> Vec<String> {
    let digest = hex::encode(dctrl_proto::program::digest(&it.module));
    vec![
        format!(
            "program {} at {} runs the module with SHA-256 {digest}",
            it.id, it.site_id
        ),
        terms(&it.terms.clone().unwrap_or_default()),
    ]
}

/// What a version may do.
#[must_use]
pub fn terms(it: &ProgramTerms) -> String {
    let mut words = format!(
        "prices are {} to {} % of the list price",
        it.percent_min, it.percent_max
    );
    if it.every_s > 0 {
        words += &format!("; it runs beside the chain every {} s", it.every_s);
        words += if it.agreed {
            ", where nodes must agree"
        } else {
            ", by the word of one node"
        };
    }
    if !it.urls.is_empty() {
        words += &format!(", and may ask {}", it.urls.join(" "));
    }
    words
}

/// What runs, in a sentence.
#[must_use]
pub fn state(it: &Program) -> String {
    it.running().map_or_else(
        || "Off.".to_owned(),
        |running| {
            format!(
                "Version {} runs: {}.",
                running.number,
                running.entries.join(", ")
            )
        },
    )
}

/// Says what has failed, on-chain or off-chain. Empty if nothing has.
#[must_use]
pub fn trouble(it: &Program) -> String {
    format!("{} {}", it.fault, it.trouble).trim().to_owned()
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
    format!(
        "Last run at {}: {} {}",
        it.reported_by,
        memos.join(", "),
        it.words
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

/// How an add-on fares.
#[must_use]
pub fn health(it: &Addon) -> String {
    let word = match it.health() {
        _ if it.release == 0 => return format!("It waits for a release by {}.", it.publisher_id),
        AddonHealth::Starting => "starts",
        AddonHealth::Healthy => {
            return format!("Release {} is healthy at node {}.", it.release, it.node);
        }
        AddonHealth::Failing => "fails",
        AddonHealth::Ended => "has ended",
        AddonHealth::Refused => "is refused",
        AddonHealth::Unavailable => "cannot run",
    };
    format!(
        "Release {} {word} at node {}. {}",
        it.release, it.node, it.words
    )
    .trim_end()
    .to_owned()
}

/// How far a release has come.
#[must_use]
pub fn progress(it: &Release) -> String {
    match it.state() {
        ReleaseState::Rolling => format!("At stage {} of {}.", it.stage, it.stages.len()),
        ReleaseState::Done => "Done.".to_owned(),
        ReleaseState::RolledBack => format!("Rolled back. {}", it.reason),
    }
}

/// Who may open something.
#[must_use]
pub fn shown_to(it: ShownTo) -> &'static str {
    ["staff", "members", "everybody"][it as usize]
}
