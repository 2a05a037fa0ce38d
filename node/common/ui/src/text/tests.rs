use std::{collections::BTreeSet, fs, path::Path};

use super::*;

mod complete;

/// Messages whose ids are put together at run time.
const SETS: [&str; 26] = [
    "credential-",
    "security-email-",
    "chat-notice-",
    "sso-scope-",
    "member-event-",
    "one-server-",
    "book-account-",
    "category-",
    "data-section-",
    "search-kind-",
    "email-kind-",
    "role-",
    "recorded-",
    "refusal-",
    "date-day",
    "date-month",
    "month-",
    "action-",
    "api-key-reads-",
    "books-",
    "choice-",
    "column-",
    "mail-kind-",
    "payout-state-",
    "report-",
    "status-",
];

fn sources(folder: &Path, all: &mut String) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            sources(&path, all);
        } else if path.extension().is_some_and(|it| it == "rs") {
            let text = fs::read_to_string(path).unwrap();
            all.extend(
                text.lines()
                    .filter(|line| !line.trim_start().starts_with("//")),
            );
        }
    }
}

#[test]
fn the_code_and_the_translation_files_have_the_same_messages_and_variables() {
    let (root, mut code) = (
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../../.."),
        String::new(),
    );
    for folder in [
        "node/certificates/src",
        "node/common/documents/src",
        "node/common/email-templates/src",
        "node/common/ui/src",
        "node/import/src",
        "node/recovery/src",
        "node/settings/src",
        "node/setup/src",
        "node/src",
        "node/web/src",
        "node/workers/src",
        "tools/cli/src",
        "machine-agent/src",
    ] {
        sources(&root.join(folder), &mut code);
    }
    let mut used = BTreeSet::new();
    for (at, call) in code.match_indices(concat!("t!", "(")) {
        let rest = code[at + call.len()..].trim_start();
        if code[..at].ends_with(char::is_alphanumeric) || !rest.starts_with('"') {
            continue;
        }
        let (id, rest) = rest[1..].split_once('"').unwrap();
        let mut depth = 1;
        let end = rest.find(|sign| {
            depth += i32::from(sign == '(') - i32::from(sign == ')');
            depth == 0
        });
        let names = rest[..end.unwrap()]
            .split(" = ")
            .filter_map(|part| part.rsplit([' ', ',']).next());
        let variables: Vec<_> = names.map(|name| (name, "2".to_owned())).collect();
        assert!(
            find(id, &variables).is_some(),
            "{id} is missing, or lacks a variable"
        );
        used.extend(id.split('.').next());
    }
    let ids = language::LOCALES[0]
        .1
        .lines()
        .filter(|line| line.starts_with(char::is_alphabetic));
    let ids = ids.filter_map(|line| line.split(' ').next());
    let unused: Vec<_> = ids
        .filter(|id| !used.contains(id) && !SETS.iter().any(|set| id.starts_with(set)))
        .collect();
    assert!(unused.is_empty(), "nothing uses {unused:?}");
}
