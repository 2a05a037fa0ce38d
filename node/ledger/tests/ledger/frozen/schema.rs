//! The tables in `src/core/wire/` list exactly the actions and payload fields of each version.

use std::collections::BTreeSet;

use dctrl_proto::action::{ACTIONS, Restricted, Tag};

use dctrl_proto::protocol_version::{NEWEST, OLDEST};
use dctrl_proto::v1::CredentialOrigin;

use super::assert_released;

/// All that the oldest protocol version knows, and what the next one adds.
pub(super) const VERSIONS: [&str; 2] = [
    include_str!("../../../src/core/wire/version-3.txt"),
    include_str!("../../../src/core/wire/version-4.txt"),
];

/// The digests of the tables of the released versions. A release adds one.
const RELEASED: [&str; 1] = ["987beee460cf858d"];

/// What the ledger decodes from outside besides payloads.
const ENVELOPES: [&str; 3] = ["SignedAction", "ActionBody", "Dispatch"];

#[test]
fn the_table_of_a_released_version_never_changes() {
    for (table, expected) in VERSIONS.into_iter().zip(RELEASED) {
        assert_released(&[table.to_owned()], expected);
    }
}

#[test]
fn each_version_has_exactly_the_actions_and_signers_of_its_table() {
    for (version, table) in (OLDEST..).zip(VERSIONS) {
        let actions = ACTIONS
            .iter()
            .filter(|one| one.since_rules.max(OLDEST) == version);
        let actual = actions.map(|one| {
            let signers: Vec<_> = one.signers.iter().map(|role| format!("{role:?}")).collect();
            let (name, payload, signers) = (one.name, one.payload, signers.join(","));
            let (retention, permission) = (one.retention, one.permission);
            format!("action {name} {payload} {retention:?} {permission:?} {signers}")
        });
        assert_same(
            &actual.collect(),
            table.lines().filter(|line| line.starts_with("action ")),
            &format!(
                "Version {version} has other actions than its table. A released action cannot \
                 change. A new one needs `since_rules` and a line in the newest version's table."
            ),
        );
    }
    assert_eq!(
        (OLDEST..=NEWEST).count(),
        VERSIONS.len(),
        "add a table for the new version"
    );
}

/// A release adds its actions, and so is the one occasion on which this digest changes.
#[test]
fn a_released_action_keeps_the_options_that_the_ledger_obeys() {
    let released = ACTIONS
        .iter()
        .filter(|one| (one.since_rules.saturating_sub(OLDEST) as usize) < RELEASED.len());
    let options = released.map(|one| {
        let open_to = one
            .open_to
            .iter()
            .filter(|it| **it != Restricted::PasswordSession);
        let mut open_to = Vec::from_iter(open_to.map(|it| format!("{it:?}")));
        if one.accepts(CredentialOrigin::Email) {
            let at = usize::from(one.is_open_to(Restricted::Standby));
            open_to.insert(at, "EverydayKey".to_owned());
        }
        let open_to = open_to.join(", ");
        // Its only personal text is in a field that the released version does not know.
        let has_personal_texts = one.has_personal_texts && one.name != "file.put";
        let privacy = (one.is_trace, has_personal_texts);
        let tags = [Tag::NeedsWallet, Tag::AtMachine].map(|it| one.tags.contains(&it));
        format!("{} [{open_to}] {tags:?} {privacy:?}", one.name)
    });
    assert_released(&Vec::from_iter(options), "93d177d8e7d1a1b9");
}

#[test]
fn the_tables_have_every_field_and_enum_value_of_every_payload() {
    // A test of the proto crate keeps this file equal to the `.proto` files.
    let schema = include_str!("../../../../../proto/golden/schema.txt").replace("dctrl.v1.", "");
    let mut open: Vec<&str> = ACTIONS
        .iter()
        .map(|one| one.payload)
        .chain(ENVELOPES)
        .collect();
    let mut actual = BTreeSet::new();
    while let Some(name) = open.pop() {
        let prefix = format!("{name} ");
        for line in schema.lines().filter(|line| line.starts_with(&prefix)) {
            if actual.insert(line.to_owned()) {
                let is_type = |word: &&str| word.starts_with(char::is_uppercase);
                open.extend(line.split(' ').skip(3).filter(is_type));
            }
        }
    }
    let listed = VERSIONS.iter().flat_map(|table| table.lines());
    assert_same(
        &actual,
        listed.filter(|line| !line.starts_with("action ")),
        "Add the missing lines to the newest version's table. Older versions then drop a new \
         field by themselves, but your code must treat a new enum value as unknown in them.",
    );
}

#[track_caller]
fn assert_same<'a>(actual: &BTreeSet<String>, listed: impl Iterator<Item = &'a str>, remedy: &str) {
    let listed: BTreeSet<String> = listed.map(str::to_owned).collect();
    let missing: Vec<&str> = actual.difference(&listed).map(String::as_str).collect();
    let gone: Vec<&str> = listed.difference(actual).map(String::as_str).collect();
    assert!(
        missing.is_empty() && gone.is_empty(),
        "{remedy}\nMissing in src/core/wire/:\n{}\nNot in the .proto files:\n{}",
        missing.join("\n"),
        gone.join("\n")
    );
}
