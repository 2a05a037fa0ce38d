//! Finds the test programs that can have a test of some name, so that no others are built.

use std::{collections::BTreeSet, fs, io, path::Path};

use anyhow::Result;
use cargo_metadata::MetadataCommand;

/// The checks with these prefixes are in no test program.
const NO_TESTS: [&str; 2] = ["journey::", "campaign::"];

/// The options with which cargo builds all tests that can match one of the filters.
///
/// # Errors
/// If cargo cannot read the workspace.
pub(super) fn select(root: &Path, filters: &[&str]) -> Result<BTreeSet<String>> {
    let everything = || ["--tests".to_owned()].into();
    if filters.is_empty() {
        return Ok(everything());
    }
    let workspace = MetadataCommand::new().current_dir(root).no_deps().exec()?;
    let mut programs = Vec::new();
    for target in workspace.packages.iter().flat_map(|it| &it.targets) {
        let Some(folder) = target.src_path.parent().filter(|_| target.test) else {
            continue;
        };
        let sources = sources_with_tests(folder.as_std_path(), "")?;
        // Cargo cannot select one crate's unit tests without changing the features.
        let option = match (target.is_test(), target.is_lib()) {
            (true, _) => format!("--test={}", target.name),
            (_, true) => "--lib".to_owned(),
            _ => format!("--bin={}", target.name),
        };
        programs.push((target.name.replace('-', "_"), sources, option));
    }
    let mut options = BTreeSet::new();
    for filter in filters
        .iter()
        .filter(|it| !NO_TESTS.iter().any(|no| it.starts_with(no)))
    {
        let filter = filter.replace('-', "_");
        let found = programs
            .iter()
            .filter(|(name, sources, _)| sources.iter().any(|it| can_match(name, it, &filter)));
        let found = Vec::from_iter(found.map(|(.., option)| option.clone()));
        // A macro may have made the name.
        if found.is_empty() {
            return Ok(everything());
        }
        options.extend(found);
    }
    Ok(options)
}

/// The text of each file that has tests, after a `mod` line for each module that leads to it.
fn sources_with_tests(folder: &Path, parents: &str) -> io::Result<Vec<String>> {
    let mut sources = Vec::new();
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        let name = path.file_stem().unwrap_or_default().display();
        let modules = format!("{parents}mod {name};\n");
        if path.is_dir() {
            sources.extend(sources_with_tests(&path, &modules)?);
        } else if path.extension().is_some_and(|it| it == "rs") {
            let text = fs::read_to_string(path)?;
            if text.contains("#[test]") || text.contains("#[tokio::test") {
                sources.push(modules + &text);
            }
        }
    }
    Ok(sources)
}

/// Whether each part of the filter occurs in the name of the program or of one of its modules. The
/// last part may also name a function.
fn can_match(program: &str, source: &str, filter: &str) -> bool {
    let declares = |keyword: &str, part: &str| {
        let names = source.split(keyword).skip(1);
        let mut names = names.filter_map(|it| it.split([' ', '(', ';']).next());
        names.any(|name| name.contains(part))
    };
    let mut parts = filter.rsplit("::").enumerate();
    parts.all(|(from_end, part)| {
        program.contains(part) || declares("mod ", part) || (from_end == 0 && declares("fn ", part))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_program_is_built_only_if_it_has_every_part_of_the_name() {
        let source = "mod vends;\n#[test]\nfn a_can_is_sold() { open_door(); }";
        for filter in [
            "ledger",
            "ledger::",
            "ger::vends::a_can",
            "vends",
            "is_sold",
        ] {
            assert!(can_match("ledger", source, filter), "{filter}");
        }
        for filter in ["door", "system::vends", "is_sold::", "vends::refund"] {
            assert!(!can_match("ledger", source, filter), "{filter}");
        }
    }

    #[test]
    fn a_module_without_unit_tests_does_not_build_those_of_every_crate() {
        let root = tempfile::tempdir().unwrap();
        for (path, text) in [
            ("Cargo.toml", "[workspace]\n[package]\nname = 'a-ledger'"),
            ("src/lib.rs", "mod money;"),
            ("src/money.rs", "mod coins; mod tabs;"),
            ("src/money/coins.rs", "mod tests { #[test] fn adds() {} }"),
            ("src/money/tabs.rs", "fn top_up() {}"),
            ("tests/ledger/main.rs", "mod tabs;"),
            ("tests/ledger/tabs.rs", "#[tokio::test] async fn pays() {}"),
        ] {
            let path = root.path().join(path);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        }
        let built = |filter| Vec::from_iter(select(root.path(), &[filter]).unwrap());
        assert_eq!(built("ledger::tabs"), ["--test=ledger"]);
        assert_eq!(built("ledger::money::coins::tests::adds"), ["--lib"]);
        assert_eq!(built("ledger::"), ["--lib", "--test=ledger"]);
    }
}
