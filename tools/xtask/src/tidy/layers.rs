//! Checks that no layer of the ledger imports from a higher one.
//!
//! Every path into another layer starts with `crate`, `super` or `self`, so it is enough to resolve
//! those. The check reads tokens, which include macro arguments and exclude comments and strings.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use anyhow::{Result, anyhow};
use proc_macro2::{Delimiter, TokenStream, TokenTree};

use super::Finding;

const SOURCES: &str = "node/ledger/src";

/// The folders of the layers, lowest first. Everything else in the crate is above all of them.
const LAYERS: [&str; 9] = [
    "core",
    "identity",
    "jobs",
    "money",
    "vending",
    "club",
    "community",
    "hosting",
    "federation",
];

/// The one exception: this file calls the hooks, so it reads this list of all features.
const HOOK_CALLER: (&str, &str) = ("core/feature.rs", "FEATURES");

const REMEDY: &str = "move what both need down to the lower layer, or add a hook to `Feature` \
                      (see \"Layers\" in docs/contributors/ledger.md)";

/// The segments of a path, such as `["money", "tabs"]`.
type Segments = Vec<String>;

/// For each name that `lib.rs` imports or re-exports, the top-level module that it comes from.
type Origins = BTreeMap<String, String>;

/// Returns a finding for each upward import in the ledger.
///
/// # Errors
/// If `lib.rs` cannot be read, or a source file is not made of Rust tokens.
pub(super) fn check(root: &Path, tracked: &[PathBuf]) -> Result<Vec<Finding>> {
    let origins = origins(&std::fs::read_to_string(root.join(SOURCES).join("lib.rs"))?)?;
    let mut findings = Vec::new();
    for path in tracked {
        // A deleted file is still listed until the deletion is committed.
        if let Ok(file) = path.strip_prefix(SOURCES)
            && file.extension().is_some_and(|ending| ending == "rs")
            && let Ok(text) = std::fs::read_to_string(root.join(path))
        {
            findings.extend(check_file(&file.to_string_lossy(), &text, &origins)?);
        }
    }
    Ok(findings)
}

fn check_file(file: &str, text: &str, origins: &Origins) -> Result<Vec<Finding>> {
    let module = file.trim_end_matches(".rs").trim_end_matches("/mod");
    let module: Segments = module.split('/').map(str::to_owned).collect();
    let mut paths = BTreeSet::new();
    collect_paths(&tokens(file, text)?, &module, &mut paths);
    let is_upward = |path: &Segments| {
        // A name for the crate root itself would give access to everything in it.
        let first = path.first().map_or("", String::as_str);
        let target = origins.get(first).map_or(first, String::as_str);
        rank(target) > rank(&module[0]) && (file, first) != HOOK_CALLER
    };
    let finding = |path: Segments| Finding {
        location: format!("{SOURCES}/{file}"),
        fault: format!(
            "imports `{}`, which is above the layer `{}`",
            [vec!["crate".to_owned()], path].concat().join("::"),
            module[0]
        ),
        remedy: REMEDY,
    };
    Ok(paths.into_iter().filter(is_upward).map(finding).collect())
}

fn rank(module: &str) -> usize {
    let position = LAYERS.iter().position(|layer| *layer == module);
    position.unwrap_or(LAYERS.len())
}

fn tokens(file: &str, text: &str) -> Result<Vec<TokenTree>> {
    let stream = text.parse::<TokenStream>();
    let stream = stream.map_err(|error| anyhow!("{SOURCES}/{file}: {error}"))?;
    Ok(stream.into_iter().collect())
}

fn origins(lib: &str) -> Result<Origins> {
    let tokens = tokens("lib.rs", lib)?;
    let mut origins = Origins::new();
    for at in (0..tokens.len()).filter(|at| is_word(&tokens[*at], "use")) {
        for (path, alias) in read_tree(&tokens[at + 1..]) {
            let path = resolve(&path, &[]);
            if let (Some(first), Some(last)) = (path.first(), path.last()) {
                origins.insert(alias.unwrap_or_else(|| last.clone()), first.clone());
            }
        }
    }
    Ok(origins)
}

/// Adds the paths that start with `crate`, `super` or `self`, as seen from the crate root.
fn collect_paths(tokens: &[TokenTree], module: &[String], paths: &mut BTreeSet<Segments>) {
    let mut rest = tokens;
    while let [first, after @ ..] = rest {
        match rest {
            [keyword, TokenTree::Ident(name), TokenTree::Group(body), ..]
                if is_word(keyword, "mod") =>
            {
                let inner = [module, &[name.to_string()]].concat();
                collect_paths(&Vec::from_iter(body.stream()), &inner, paths);
                rest = &rest[3..];
            }
            [TokenTree::Group(group), ..] => {
                collect_paths(&Vec::from_iter(group.stream()), module, paths);
                rest = after;
            }
            [_, next, ..]
                if ["crate", "super", "self"]
                    .iter()
                    .any(|it| is_word(first, it))
                    && (after_separator(after).is_some() || is_word(next, "as")) =>
            {
                let tree = read_tree(rest);
                paths.extend(tree.iter().map(|(path, _)| resolve(path, module)));
                rest = after;
                while let Some([_, more @ ..]) = after_separator(rest) {
                    rest = more;
                }
            }
            _ => rest = after,
        }
    }
}

/// Reads the path that `tokens` start with. Returns one path for each entry of its `{…}` groups,
/// with the name that `as` gives it.
fn read_tree(tokens: &[TokenTree]) -> Vec<(Segments, Option<String>)> {
    match tokens {
        [TokenTree::Group(group), ..] if group.delimiter() == Delimiter::Brace => {
            let inner = Vec::from_iter(group.stream());
            let entries = inner.split(|token| is_punctuation(token, ','));
            entries.flat_map(read_tree).collect()
        }
        [segment, after @ ..] => {
            let mut tails = match (after_separator(after), after) {
                (Some(tail), _) => read_tree(tail),
                (None, [keyword, alias, ..]) if is_word(keyword, "as") => {
                    vec![(Vec::new(), Some(alias.to_string()))]
                }
                (None, _) => vec![(Vec::new(), None)],
            };
            for (path, _) in &mut tails {
                path.insert(0, segment.to_string());
            }
            tails
        }
        [] => Vec::new(),
    }
}

/// Turns a path that is written in `module` into one from the crate root.
fn resolve(path: &[String], module: &[String]) -> Segments {
    let mut resolved = module.to_vec();
    for segment in path {
        match segment.as_str() {
            "crate" => resolved.clear(),
            "super" => drop(resolved.pop()),
            "self" => {}
            _ => resolved.push(segment.clone()),
        }
    }
    resolved
}

/// What follows the `::` that `tokens` start with.
fn after_separator(tokens: &[TokenTree]) -> Option<&[TokenTree]> {
    let (colons, rest) = tokens.split_at_checked(2)?;
    let is_separator = colons.iter().all(|token| is_punctuation(token, ':'));
    is_separator.then_some(rest)
}

fn is_word(token: &TokenTree, word: &str) -> bool {
    matches!(token, TokenTree::Ident(ident) if ident == word)
}

fn is_punctuation(token: &TokenTree, character: char) -> bool {
    matches!(token, TokenTree::Punct(punct) if punct.as_char() == character)
}

#[cfg(test)]
mod tests {
    use super::*;

    const LIB: &str = "pub use core::state::{Overlay, StateRead};
        pub use club::contracts::{verify, sign as seal};
        pub use crate::hosting::files::{self};";

    /// The paths that are refused in a file.
    fn refused(file: &str, text: &str) -> Vec<String> {
        let findings = check_file(file, text, &origins(LIB).unwrap()).unwrap();
        let path = |finding: &Finding| finding.fault.split('`').nth(1).unwrap().to_owned();
        findings.iter().map(path).collect()
    }

    #[test]
    fn a_layer_may_import_from_itself_and_from_below() {
        let text = "use crate::{StateRead, core::keys, money::{self, books}};
            use super::super::identity::members;
            pub(crate) fn f(&self) { self::g(super::payouts::most()) }
            mod tests { use super::*; use super::super::books; }";
        assert_eq!(refused("money/tabs.rs", text), [""; 0]);
    }

    #[test]
    fn an_upward_import_is_refused_with_its_file_and_a_remedy() {
        let found = check_file("money/tabs.rs", "use crate::club::dues;", &Origins::new()).unwrap();
        let expected = Finding {
            location: "node/ledger/src/money/tabs.rs".to_owned(),
            fault: "imports `crate::club::dues`, which is above the layer `money`".to_owned(),
            remedy: REMEDY,
        };
        assert_eq!(found, [expected]);
    }

    #[test]
    fn it_is_found_however_it_is_written() {
        for text in [
            "use crate::{core::keys, club::{dues as d}};",
            "use {std::fmt, crate::club::dues};",
            "pub(crate) use super::super::club::dues;",
            "use super::{books, super::club::dues};",
            "use self::super::super::club::dues;",
            "mod inner { use super::super::super::club::dues; }",
            "fn f() { assert!(crate::club::dues()) }",
            "macro_rules! m { () => { $crate::club::dues } }",
        ] {
            assert_eq!(
                refused("money/tabs.rs", text),
                ["crate::club::dues"],
                "{text}"
            );
        }
    }

    #[test]
    fn a_re_export_at_the_crate_root_counts_as_its_origin() {
        let text = "use crate::{Overlay, files, seal, verify};";
        let all = ["crate::files", "crate::seal", "crate::verify"];
        assert_eq!(refused("money/tabs.rs", text), all);
        assert_eq!(refused("club/dues.rs", text), ["crate::files"]);
        assert_eq!(refused("hosting/addons.rs", text), [""; 0]);
    }

    #[test]
    fn the_crate_root_and_its_own_modules_are_above_all_layers() {
        let file = "federation.rs";
        assert_eq!(refused(file, "use crate::query;"), ["crate::query"]);
        assert_eq!(refused(file, "use super::*;"), ["crate::*"]);
        assert_eq!(refused(file, "use crate as root;"), ["crate"]);
        assert_eq!(
            refused("query.rs", "use crate::federation::partners;"),
            [""; 0]
        );
    }

    #[test]
    fn only_the_caller_of_the_hooks_reads_the_list_of_features() {
        let text = "fn all() { crate::FEATURES }";
        assert_eq!(refused("core/feature.rs", text), [""; 0]);
        assert_eq!(refused("core/index.rs", text), ["crate::FEATURES"]);
    }

    #[test]
    fn comments_and_strings_are_not_imports() {
        let text = "/// See [`crate::club`].\nconst A: &str = \"crate::club\"; // crate::club";
        assert_eq!(refused("core/keys.rs", text), [""; 0]);
    }
}
