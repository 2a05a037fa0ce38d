//! Refuses comparisons of protocol versions in the ledger, which has to ask for a named `Change`.

use super::{Finding, words};

/// The files that handle version numbers as such, and decide no behaviour by them.
const EXEMPT: &[&str] = &[
    // Select the features and fields of a version, and find the version of a block.
    "core/feature.rs",
    "core/protocol_version.rs",
    "core/wire/schema.rs",
    // Refuse a version that is newer than the program.
    "core/genesis/check.rs",
    "replay.rs",
    // Switch to a version, or approve an upgrade.
    "core/switch.rs",
    "identity/nodes/actions/upgrade.rs",
    "identity/nodes/audit.rs",
    "identity/nodes/query.rs",
];

/// Findings for one Rust file.
pub(super) fn check(path: &str, source: &str) -> Vec<Finding> {
    let file = path.strip_prefix("node/ledger/src/");
    if file.is_none_or(|file| EXEMPT.contains(&file)) {
        return Vec::new();
    }
    // rustfmt puts spaces around operators, so an operand is one word once its arguments are joined.
    let code = words::code(source).replace(", ", ",");
    let lines = (1..).zip(code.lines());
    let words: Vec<(usize, &str)> = lines
        .flat_map(|(number, line)| line.split_whitespace().map(move |word| (number, word)))
        .collect();
    let compares = |it: &&[(usize, &str)]| match (it[0].1, it[1].1, it[2].1) {
        (left, "<" | "<=" | ">" | ">=" | "==" | "!=", right) => {
            is_version(left) || is_version(right)
        }
        (_, "match", value) => is_version(value),
        // Under another name, it could be compared unseen.
        (name, "=", value) if is_version(value) && value.ends_with(';') => !is_version(name),
        (_, call, _) => ["matches!(", ".contains(&"].iter().any(|start| {
            let argument = call
                .split_once(start)
                .and_then(|(_, rest)| rest.split(',').next());
            argument.is_some_and(is_version)
        }),
    };
    let finding = |it: &[(usize, &str)]| Finding {
        location: format!("{path}:{}", it[1].0),
        fault: "compares or renames a protocol version".to_owned(),
        remedy: "name the change in proto/src/protocol_version.rs, and ask `view.has(Change::…)`",
    };
    words.windows(3).filter(compares).map(finding).collect()
}

/// Whether an expression yields a protocol version, and does not only pass one to a function.
fn is_version(operand: &str) -> bool {
    // What follows a bracket that closes an outer expression is no part of the operand.
    let mut depth = 0;
    let end = operand.find(|sign| {
        depth += i32::from(sign == '(') - i32::from(sign == ')');
        depth < 0
    });
    let name = operand[..end.unwrap_or(operand.len())].trim_end_matches([';', ',']);
    let name = name.strip_suffix("()").unwrap_or(name);
    let endings = ["protocol_version", ".rules", "since_rules", "::NEWEST"];
    name == "NEWEST"
        || name.starts_with("protocol_version::at(")
        || endings.iter().any(|it| name.ends_with(it))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn count(code: &str) -> usize {
        check(
            "node/ledger/src/club/dues.rs",
            &format!("fn a() {{ {code} }}"),
        )
        .len()
    }

    #[test]
    fn every_usual_way_to_compare_a_version_is_refused() {
        for code in [
            "if view.protocol_version > 0 {}",
            "ensure(scope.protocol_version()\n    >= SINCE, refuse)",
            "(2 <= view.protocol_version).then(run)",
            "tables::meta(state).rules == 0",
            "protocol_version::at(state, height) < 2",
            "match view.protocol_version { 0 => {} }",
            "matches!(view.protocol_version, 0 | 1)",
            "(0..2).contains(&view.protocol_version)",
            "let number = scope.protocol_version();",
        ] {
            assert_eq!(count(code), 1, "{code}");
        }
    }

    #[test]
    fn changes_other_versions_and_comments_pass() {
        for code in [
            "view.has(Change::DeclaredCosts) && asset.version > 0",
            "match find(name, scope.protocol_version()) {}",
            "let kind = find(name, view.protocol_version);",
            "let protocol_version = tables::meta(state).rules;",
            "// protocol_version > 0\n",
        ] {
            assert_eq!(count(code), 0, "{code}");
        }
    }
}
