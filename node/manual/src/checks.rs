//! Keeps the project's Markdown files true: their links, pictures, labels and paths must exist.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::Path,
    process::Command,
};

use crate::{ARTICLES, CONTENTS, DOCS, article::Article};

/// Tests run in their crate's folder.
const PROJECT: &str = "../..";
const PICTURE_BYTES_MAX: usize = 80_000;
const VOLUNTEERS_WORDS_MAX: usize = 20_000;

/// The project's files that match any of these patterns, with their text.
fn files(patterns: &[&str]) -> BTreeMap<String, String> {
    let listed = Command::new("git")
        .args(["-C", PROJECT, "ls-files", "-co", "--exclude-standard"])
        .args(patterns)
        .output();
    let listed = String::from_utf8(listed.unwrap().stdout).unwrap();
    assert!(!listed.is_empty(), "git lists no {patterns:?}");
    let read = |path: &str| fs::read_to_string(Path::new(PROJECT).join(path)).ok();
    let files = listed.lines().filter_map(|it| Some((it.into(), read(it)?)));
    files.collect()
}

fn targets(article: &Article) -> impl Iterator<Item = &str> {
    let targets = article.sections.iter().flat_map(|it| &it.targets);
    targets.map(String::as_str)
}

/// The text of each such HTML element in the manual, after the path of its article.
fn elements(tag: &str) -> BTreeSet<(&'static str, String)> {
    let mut found = BTreeSet::new();
    for (path, article) in ARTICLES.iter() {
        for rest in article.html.split(&format!("<{tag}>")).skip(1) {
            let text = rest.split('<').next().unwrap();
            found.insert((*path, text.replace('\n', " ").replace("&amp;", "&")));
        }
    }
    found
}

#[test]
fn every_link_leads_to_a_file_and_heading_that_exist() {
    let sources = files(&["*.md"]);
    let pages: BTreeMap<_, _> = (sources.iter())
        .map(|(path, text)| (path.as_str(), Article::render(path, text)))
        .collect();
    let mut broken = Vec::new();
    for (path, page) in &pages {
        for target in targets(page) {
            let exists = match target.split_once('#') {
                Some((file, anchor)) => (pages.get(file))
                    .is_some_and(|it| it.sections.iter().any(|it| it.anchor == anchor)),
                None => Path::new(PROJECT).join(target).exists(),
            };
            // Neither `/help` nor the package has the rest of the project.
            let leaves_manual = path.starts_with("docs/") && !target.starts_with("docs/");
            if !exists || leaves_manual {
                broken.push(format!("{path}: {target}"));
            }
        }
    }
    assert!(broken.is_empty(), "{broken:#?}");
}

#[test]
fn the_table_of_contents_lists_every_article() {
    let groups = ARTICLES[CONTENTS].sections.iter().skip(1);
    let mut unlisted = files(&["docs/*.md", ":!docs/README.md"]);
    for target in groups.flat_map(|it| &it.targets) {
        assert!(ARTICLES.contains_key(target.as_str()), "{target}");
        unlisted.remove(&format!("docs/{target}"));
    }
    assert!(unlisted.is_empty(), "{:#?}", unlisted.keys());
}

#[test]
fn a_volunteers_pages_can_be_read_in_one_evening_and_do_not_speak_of_protocol_versions() {
    let pages = files(&[
        "docs/club",
        "docs/members",
        "docs/treasurers",
        "docs/tutorials",
    ]);
    let mut count = 0;
    for (path, text) in pages {
        let words = Vec::from_iter(text.split_whitespace());
        let is_current = !words.join(" ").to_lowercase().contains("protocol version");
        assert!(is_current, "move that from {path} to the upgrade page");
        count += words.len();
    }
    assert!(count <= VOLUNTEERS_WORDS_MAX, "they have {count} words");
}

#[test]
fn every_picture_is_used_and_small() {
    let used: BTreeSet<_> = ARTICLES.values().flat_map(targets).collect();
    for folder in ["diagrams", "screenshots"] {
        for file in DOCS.get_dir(folder).unwrap().files() {
            let path = file.path().to_str().unwrap();
            assert!(used.contains(path), "no article shows {path}");
            assert!(file.contents().len() <= PICTURE_BYTES_MAX, "{path}");
        }
    }
}

#[test]
fn every_label_in_bold_is_a_text_of_the_pages() {
    let texts: String = files(&["*/locales/en/*.ftl", "*.proto", "*.snap"])
        .into_values()
        .collect();
    let mut unknown = elements("strong");
    // The tutorials also have names that the reader has entered. A journey follows them.
    unknown.retain(|(path, _)| !path.starts_with("tutorials/"));
    // An ellipsis stands for a name or a number.
    unknown.retain(|(_, label)| {
        label != "Warning:" && !label.split('…').all(|part| texts.contains(part.trim()))
    });
    assert!(unknown.is_empty(), "{unknown:#?}");
}

#[test]
fn every_source_file_that_the_manual_names_exists() {
    let roots = [
        "benches",
        "consensus",
        "docs",
        "machine-agent",
        "node",
        "proto",
        "testnet",
        "tools",
    ];
    let mut missing = elements("code");
    missing.retain(|(_, text)| {
        text.split_once('/').is_some_and(|it| roots.contains(&it.0))
            && !text.contains(|it: char| it.is_uppercase() || " *{…&".contains(it))
            && !Path::new(PROJECT).join(text).exists()
    });
    assert!(missing.is_empty(), "{missing:#?}");
}
