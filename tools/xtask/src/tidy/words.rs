//! Refuses retired words in names, comments and log lines.
//!
//! Other string literals are not checked, because many are released: routes, flags, settings and
//! the text of refusals. Names from the `.proto` files are released as well, so code may use them,
//! though not for anything new. Comments may quote anything in backticks.

use std::collections::BTreeSet;

use super::Finding;

/// Each retired word, in the singular, and what to say instead.
const RETIRED: &[(&str, &str)] = &[
    ("cage", "say sandbox"),
    ("clerk", "say client, or name it after what it does"),
    ("deed", "say operation, or change"),
    ("desk", "say admin, or name it after what it does"),
    ("errand", "say job"),
    (
        "keeper",
        "say data custodian, or name it after what it does",
    ),
    ("patience", "say timeout"),
    ("porter", "say acceptor"),
    ("premises", "say hosting"),
    ("purse", "say prepaid balance"),
    ("teller", "say invoice worker"),
    ("till", "say checkout, cash box or until"),
];

/// Type names that once meant many different things each.
const RETIRED_TYPES: &[&str] = &["House", "Office", "Place"];

/// The keywords that give something a name.
const DEFINERS: &[&str] = &[
    "const", "enum", "fn", "let", "mod", "static", "struct", "trait", "type",
];

/// The names in the `.proto` files, without regard to case and underscores.
#[derive(Default)]
pub(super) struct WireNames(BTreeSet<Vec<String>>);

impl WireNames {
    pub(super) fn add(&mut self, proto: &str) {
        let code = pieces(proto).into_iter().filter(|it| it.kind == Kind::Code);
        self.0.extend(code.flat_map(|it| names(it.text)).map(words));
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    Code,
    /// A comment, or the message of a log line.
    Prose,
    Literal,
}

struct Piece<'a> {
    kind: Kind,
    line: usize,
    text: &'a str,
}

/// Findings for one Rust file.
pub(super) fn check(path: &str, source: &str, wire: &WireNames) -> Vec<Finding> {
    let mut findings = Vec::new();
    // Splitting a file into words is slow, and few have anything like a retired one.
    let lower = source.to_ascii_lowercase();
    let suspects = RETIRED
        .iter()
        .map(|(word, _)| *word)
        .filter(|it| lower.contains(it));
    let types = RETIRED_TYPES
        .iter()
        .copied()
        .filter(|it| source.contains(it));
    let suspects: Vec<_> = suspects.chain(types).map(str::to_ascii_lowercase).collect();
    if suspects.is_empty() {
        return findings;
    }
    for Piece { kind, line, text } in pieces(source) {
        let lower = text.to_ascii_lowercase();
        if !suspects.iter().any(|it| lower.contains(it)) {
            continue;
        }
        let names: Vec<&str> = match kind {
            Kind::Code => own_names(text, wire),
            Kind::Prose => text.split('`').step_by(2).flat_map(names).collect(),
            Kind::Literal => continue,
        };
        for name in names {
            let is_retired_type = kind == Kind::Code && RETIRED_TYPES.contains(&name);
            let remedy = is_retired_type.then_some("name the type after what it holds");
            findings.extend(remedy.or_else(|| remedy_for(name)).map(|remedy| Finding {
                location: format!("{path}:{line}"),
                fault: format!("`{name}` uses a retired word"),
                remedy,
            }));
        }
    }
    findings
}

/// The names in a piece of code, except for those that it only takes from the `.proto` files.
fn own_names<'a>(code: &'a str, wire: &WireNames) -> Vec<&'a str> {
    let before = std::iter::once("").chain(names(code));
    let is_own =
        |(name, before): &(&str, &str)| DEFINERS.contains(before) || !wire.0.contains(&words(name));
    let own = names(code).zip(before).filter(is_own);
    own.map(|(name, _)| name).collect()
}

fn remedy_for(name: &str) -> Option<&'static str> {
    let words = words(name);
    let has = |retired: &str| {
        (words.iter()).any(|word| word == retired || word.strip_suffix('s') == Some(retired))
    };
    let found = RETIRED.iter().find(|(retired, _)| has(retired));
    found.map(|(_, remedy)| *remedy)
}

fn names(text: &str) -> impl Iterator<Item = &str> {
    let names = text.split(|it: char| !it.is_alphanumeric() && it != '_');
    names.filter(|name| !name.is_empty())
}

/// The words of a name in snake case, camel case or capitals, in lower case.
fn words(name: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut after_lower = false;
    for letter in name.chars() {
        if letter.is_uppercase() && after_lower {
            spaced.push('_');
        }
        after_lower = letter.is_lowercase();
        spaced.extend(letter.to_lowercase());
    }
    let words = spaced.split('_').filter(|word| !word.is_empty());
    words.map(str::to_owned).collect()
}

/// A source without its comments and string literals, with each line where it was.
pub(super) fn code(source: &str) -> String {
    let kept = pieces(source).into_iter().map(|piece| match piece.kind {
        Kind::Code => piece.text.to_owned(),
        _ => "\n".repeat(piece.text.matches('\n').count()),
    });
    kept.collect()
}

/// Splits a source into comments, literals and code. A piece of code never spans lines.
fn pieces(source: &str) -> Vec<Piece<'_>> {
    let (mut pieces, mut rest) = (Vec::new(), source);
    let (mut line, mut in_log_call) = (1, false);
    while !rest.is_empty() {
        let (kind, length) = match next_piece(rest) {
            (Kind::Literal, length) if in_log_call => (Kind::Prose, length),
            other => other,
        };
        let (text, after) = rest.split_at(length);
        match kind {
            Kind::Code if text.contains("tracing::") => in_log_call = true,
            Kind::Code if !text.contains(';') => {}
            _ => in_log_call = false,
        }
        pieces.push(Piece { kind, line, text });
        line += text.matches('\n').count();
        rest = after;
    }
    pieces
}

/// The kind and the length in bytes of the piece that `rest` begins with.
fn next_piece(rest: &str) -> (Kind, usize) {
    let through = |from: usize, end: &str| {
        let found = rest[from..].find(end);
        found.map_or(rest.len(), |at| from + at + end.len())
    };
    if rest.starts_with("//") {
        return (Kind::Prose, through(0, "\n"));
    }
    if let Some(quote) = ["'\"'", "'\\\"'"].iter().find(|it| rest.starts_with(**it)) {
        return (Kind::Literal, quote.len());
    }
    let hashes = rest.len() - rest.trim_start_matches('#').len();
    if hashes > 0 && rest[hashes..].starts_with('"') {
        let end = format!("\"{}", &rest[..hashes]);
        return (Kind::Literal, through(hashes + 1, &end));
    }
    if rest.starts_with('"') {
        let mut is_escaped = true;
        let end = rest.find(|letter| {
            let is_end = letter == '"' && !is_escaped;
            is_escaped = letter == '\\' && !is_escaped;
            is_end
        });
        return (Kind::Literal, end.map_or(rest.len(), |at| at + 1));
    }
    if rest.starts_with('\n') {
        return (Kind::Code, 1);
    }
    let mut letters = rest.char_indices().skip(1);
    let end = letters.find(|(_, letter)| "/'\"#\n".contains(*letter));
    (Kind::Code, end.map_or(rest.len(), |(at, _)| at))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(source: &str) -> Vec<String> {
        let mut wire = WireNames::default();
        wire.add("// The teller.\nmessage DataKeeper { uint32 patience_s = 1; }");
        let findings = check("a.rs", source, &wire).into_iter();
        let show = |it: Finding| format!("{} {}", it.location, it.fault.split('`').nth(1).unwrap());
        findings.map(show).collect()
    }

    #[test]
    fn a_retired_word_is_found_in_every_style_of_name() {
        let source = "mod teller;\nconst READ_PATIENCE: u8 = 1;\nstruct OldClerks(Place);\n";
        let expected = [
            "a.rs:1 teller",
            "a.rs:2 READ_PATIENCE",
            "a.rs:3 OldClerks",
            "a.rs:3 Place",
        ];
        assert_eq!(found(source), expected);
    }

    #[test]
    fn comments_and_log_lines_are_checked_but_other_literals_are_not() {
        assert_eq!(found("let a = 1; // The porter.\n"), ["a.rs:1 porter"]);
        assert_eq!(
            found("tracing::warn!(\n%a, \"no porter\");"),
            ["a.rs:2 porter"]
        );
        let literals = r###"a("/desk \" till", '"', r#"a "desk""#, '\"'); purse()"###;
        assert_eq!(found(literals), ["a.rs:1 purse"]);
    }

    #[test]
    fn a_released_name_is_not_given_to_anything_else() {
        let source = "struct DataKeeper;\nfn a() { let patience_s = b.patience_s; }";
        assert_eq!(found(source), ["a.rs:1 DataKeeper", "a.rs:2 patience_s"]);
    }

    #[test]
    fn released_names_quotations_and_longer_words_pass() {
        let source = "// See `/desk`. Place it still.\nfn until(a: DataKeeper) { a.patience_s; }";
        assert_eq!(found(source), [""; 0]);
    }
}
