//! Checks the imports between our crates against the table of crates in the manual.
//!
//! Only `[dependencies]` count. A test may drive what its crate may not import,
//! but a crate's product code may not.

use std::{fs, path::Path};

use anyhow::{Context, Result};
use cargo_metadata::{DependencyKind, Metadata, MetadataCommand};

use super::Finding;
use crate::project::Project;

/// The page that has the table.
const PAGE: &str = "docs/contributors/architecture.md";
/// How the table begins.
const HEADING: &str = "| Crate | Folder | What it does | May import |";
/// What the names of our crates begin with; the last column leaves it out.
const OURS: &str = "dctrl-";
/// The last column of a test tool, which may import any crate.
const WHAT_IT_DRIVES: &str = "what it drives";
/// The folders of the crates that only measure or test the product.
const TEST_FOLDERS: [&str; 2] = ["benches", "testnet"];

/// A crate of ours and the crates of ours that it may import.
#[derive(Debug, PartialEq, Eq)]
struct Row<'a> {
    name: &'a str,
    /// `None` for any.
    may: Option<Vec<&'a str>>,
}

/// A dependency of one workspace member on another.
#[derive(Debug)]
struct Edge {
    from: String,
    to: String,
}

/// Findings for every import that the table does not allow.
///
/// # Errors
/// If the page is missing, or cargo cannot read the workspace.
pub(super) fn check(project: &Project) -> Result<Vec<Finding>> {
    let page = fs::read_to_string(project.root.join(PAGE));
    let page = page.with_context(|| format!("cannot read {PAGE}"))?;
    let metadata = MetadataCommand::new()
        .current_dir(&project.root)
        .no_deps()
        .exec()?;
    let mut manifests = Vec::new();
    for package in &metadata.packages {
        let path = package
            .manifest_path
            .strip_prefix(&metadata.workspace_root)?;
        manifests.push((package.name.as_str(), path.as_std_path()));
    }
    let edges = edges(&metadata);
    let mut findings = compare(&rows(&page), &edges);
    findings.extend(shipped_test_code(&manifests, &edges));
    Ok(findings)
}

/// Finds imports of [`TEST_FOLDERS`] from outside them, which no row of the table can allow.
fn shipped_test_code(manifests: &[(&str, &Path)], edges: &[Edge]) -> Vec<Finding> {
    let is_test_code = |wanted: &str| {
        manifests.iter().any(|(name, path)| {
            *name == wanted && TEST_FOLDERS.iter().any(|folder| path.starts_with(folder))
        })
    };
    edges
        .iter()
        .filter(|edge| !is_test_code(&edge.from) && is_test_code(&edge.to))
        .map(|Edge { from, to }| Finding {
            location: from.clone(),
            fault: format!("is shipped, but imports {to} from benches/ or testnet/"),
            remedy: "let the benchmark or test import the product, or use [dev-dependencies]",
        })
        .collect()
}

fn rows(page: &str) -> Vec<Row<'_>> {
    let lines = page.lines().skip_while(|line| *line != HEADING);
    let table = lines.skip(2).take_while(|line| line.starts_with('|'));
    table.filter_map(row).collect()
}

fn row(line: &str) -> Option<Row<'_>> {
    let cells: Vec<&str> = line.split('|').map(str::trim).collect();
    let [_, name, _, _, may, _] = cells[..] else {
        return None;
    };
    let may = (may != WHAT_IT_DRIVES).then(|| quoted(may).collect());
    let name = quoted(name).next()?;
    Some(Row { name, may })
}

/// The words between backticks.
fn quoted(cell: &str) -> impl Iterator<Item = &str> {
    cell.split('`').skip(1).step_by(2)
}

/// The members of the workspace and what each imports of ours. A member
/// without imports gives one edge to itself, so that it is known to exist.
fn edges(metadata: &Metadata) -> Vec<Edge> {
    let mut edges = Vec::new();
    for package in &metadata.packages {
        let from = package.name.to_string();
        edges.push(Edge {
            from: from.clone(),
            to: from.clone(),
        });
        for dependency in &package.dependencies {
            if dependency.path.is_some() && dependency.kind == DependencyKind::Normal {
                edges.push(Edge {
                    from: from.clone(),
                    to: dependency.name.clone(),
                });
            }
        }
    }
    edges
}

fn compare(rows: &[Row<'_>], edges: &[Edge]) -> Vec<Finding> {
    let mut findings = Vec::new();
    for Edge { from, to } in edges {
        match rows.iter().find(|row| row.name == *from) {
            None if from == to => findings.push(Finding {
                location: from.clone(),
                fault: "is a crate that the table of crates does not know".to_owned(),
                remedy: "prefer a module; where an import must be impossible, add a row to the \
                         table in docs/contributors/architecture.md",
            }),
            Some(row) if from != to && !allows(row, to) => findings.push(Finding {
                location: from.clone(),
                fault: format!("may not import {to}"),
                remedy: "neighbours meet in `node`: hand over a channel or a closure there, or \
                         move the shared type down to proto or consensus; what may import what \
                         stands in docs/contributors/architecture.md",
            }),
            _ => {}
        }
    }
    let is_there = |row: &&Row<'_>| edges.iter().any(|edge| edge.from == row.name);
    findings.extend(rows.iter().filter(|row| !is_there(row)).map(|row| Finding {
        location: PAGE.to_owned(),
        fault: format!("names the crate {}, which is not there", row.name),
        remedy: "take the row out, or write the crate's present name",
    }));
    findings
}

fn allows(row: &Row<'_>, to: &str) -> bool {
    let to = to.strip_prefix(OURS).unwrap_or(to);
    row.may.as_ref().is_none_or(|may| may.contains(&to))
}

#[cfg(test)]
mod tests {
    use super::*;

    const TABLE: &str = "\
Words.

| Crate | Folder | What it does | May import |
| --- | --- | --- | --- |
| `dctrl-proto` | `proto` | Define messages. | nothing |
| `dctrl-api` | `node/api` | Show state. | `proto`, `store` |
| `dctrl-sim` | `testnet/sim` | Simulate. | what it drives |

| `dctrl-other` | of | another | table |
";

    fn found(edges: &[(&str, &str)]) -> Vec<String> {
        let all = ["dctrl-proto", "dctrl-api", "dctrl-sim"].map(|name| (name, name));
        let edges = all.iter().chain(edges).map(|(from, to)| Edge {
            from: (*from).to_owned(),
            to: (*to).to_owned(),
        });
        let findings = compare(&rows(TABLE), &edges.collect::<Vec<_>>());
        let said = |finding: Finding| format!("{}: {}", finding.location, finding.fault);
        findings.into_iter().map(said).collect()
    }

    #[test]
    fn what_the_table_allows_passes() {
        let allowed = [("dctrl-api", "dctrl-store"), ("dctrl-sim", "dctrl-api")];
        assert!(found(&allowed).is_empty(), "{:?}", found(&allowed));
    }

    #[test]
    fn what_the_table_does_not_allow_is_named() {
        let refused = ["dctrl-api: may not import dctrl-net"];
        assert_eq!(found(&[("dctrl-api", "dctrl-net")]), refused);
        let refused = ["dctrl-proto: may not import dctrl-api"];
        assert_eq!(found(&[("dctrl-proto", "dctrl-api")]), refused);
    }

    #[test]
    fn a_shipped_crate_may_not_import_a_benchmark_or_a_test_tool() {
        let manifests = [
            ("node", Path::new("node/Cargo.toml")),
            ("api", Path::new("node/api/Cargo.toml")),
            ("bench", Path::new("benches/Cargo.toml")),
            ("sim", Path::new("testnet/sim/Cargo.toml")),
        ];
        let is_refused = |from: &str, to: &str| {
            let (from, to) = (from.to_owned(), to.to_owned());
            !shipped_test_code(&manifests, &[Edge { from, to }]).is_empty()
        };
        assert!(is_refused("node", "bench") && is_refused("api", "sim"));
        assert!(!is_refused("node", "api"));
        assert!(!is_refused("bench", "node") && !is_refused("bench", "sim"));
    }

    #[test]
    fn table_and_workspace_have_the_same_crates() {
        let new = found(&[("dctrl-utils", "dctrl-utils")]);
        assert_eq!(new.len(), 1);
        assert!(new[0].starts_with("dctrl-utils: is a crate"), "{new:?}");
        let gone = compare(&rows(TABLE), &[]);
        assert_eq!(gone.len(), 3);
    }

    #[test]
    fn the_page_has_the_table() {
        let page = include_str!("../../../../docs/contributors/architecture.md");
        let rows = rows(page);
        let itself = rows.iter().find(|row| row.name == "xtask");
        assert_eq!(itself.and_then(|row| row.may.as_deref()), Some(&[][..]));
    }
}
