//! The string literals in the sources that blocks are carried out by.

use std::path::{Path, PathBuf};

/// The crates whose text can end up in a receipt, an event or the state.
const FOLDERS: [&str; 6] = [
    "node/ledger/src",
    "node/ledger/lthash/src",
    "node/ledger/wasm/src",
    "node/common/wallet/src",
    "proto/src",
    "consensus/src",
];

pub(super) struct Literal {
    /// From the root of the repository.
    pub(super) file: String,
    /// As it is written, but on one line.
    pub(super) text: String,
    /// The code since the start of its statement, without white space and other literals.
    pub(super) before: String,
}

/// All string literals outside of comments and unit tests.
pub(super) fn literals() -> Vec<Literal> {
    let mut literals = Vec::new();
    for (file, code) in files() {
        literals.extend(scan(&code).into_iter().map(|(before, text)| Literal {
            file: file.clone(),
            text,
            before,
        }));
    }
    literals
}

/// Each file's path from the root of the repository, and its code without unit tests.
pub(super) fn files() -> Vec<(String, String)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let mut paths: Vec<PathBuf> = FOLDERS.iter().map(|folder| root.join(folder)).collect();
    let mut files = Vec::new();
    while let Some(path) = paths.pop() {
        if path.file_stem().is_some_and(|stem| stem == "tests") {
            continue;
        }
        if path.is_dir() {
            paths.extend(path.read_dir().unwrap().map(|entry| entry.unwrap().path()));
        } else if path.extension().is_some_and(|ending| ending == "rs") {
            let source = std::fs::read_to_string(&path).unwrap();
            let code = source.split("#[cfg(test)]\nmod tests {").next().unwrap();
            let file = path.strip_prefix(&root).unwrap().to_string_lossy();
            files.push((file.to_string(), code.to_owned()));
        }
    }
    files
}

/// Each literal of a source file, behind the code that leads up to it.
fn scan(mut code: &str) -> Vec<(String, String)> {
    let (mut found, mut before) = (Vec::new(), String::new());
    while let Some(first) = code.chars().next() {
        if code.starts_with("//") {
            code = code.split_once('\n').unwrap_or_default().1;
        } else if let Some(rest) = code.strip_prefix("'\"'").or(code.strip_prefix("'\\\"'")) {
            code = rest;
        } else if let Some(rest) = code.strip_prefix("r#\"") {
            let (text, rest) = rest.split_once("\"#").unwrap();
            found.push((before.clone(), text.replace('\n', "\\n")));
            code = rest;
        } else if let Some(rest) = code.strip_prefix('"') {
            let (text, rest) = quoted(rest);
            found.push((before.clone(), text));
            before.push('"');
            code = rest;
        } else {
            match first {
                ';' | '{' | '}' => before.clear(),
                _ => before.extend(Some(first).filter(|it| !it.is_whitespace())),
            }
            code = &code[first.len_utf8()..];
        }
    }
    found
}

/// The text up to the closing quote, with continued lines joined, and the code behind it.
fn quoted(code: &str) -> (String, &str) {
    let (mut text, mut rest) = (String::new(), code.chars());
    loop {
        match rest.next().unwrap() {
            '"' => return (text, rest.as_str()),
            '\n' => text.push_str("\\n"),
            '\\' => match rest.next().unwrap() {
                '\n' => rest = rest.as_str().trim_start().chars(),
                escaped => text.extend(['\\', escaped]),
            },
            other => text.push(other),
        }
    }
}
