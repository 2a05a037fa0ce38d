//! Replacing the values that differ from run to run.

use std::sync::LazyLock;

use regex_lite::Regex;

/// Patterns and their replacements, applied in this order.
const RULES: &[(&str, &str)] = &[
    (r"127\.0\.0\.1:\d+", "<host>"),
    (r"\(data:application/json[^)]*\)", "(<file>)"),
    (r"\bversion \d+\.\d+\.\d+", "version <version>"),
    (
        r"/(apply|sign-in/email|confirm-email)/[\w-]{40,}",
        "/$1/<ticket>",
    ),
    // Bitcoin addresses, keys and ids. The id of a vend or a list begins with a letter for its kind.
    (r"\[[0-9a-f]{8}/[^\]]*\]tpub\w+", "<public key>"),
    (r"(?i)\bbcrt1[0-9a-z]{20,}", "<address>"),
    (r"\b[a-z]?[0-9a-f]{12,}\b|\b[0-9a-f]{6,}…", "<hex>"),
    (r"(?m)^[0-9a-f]{8}  ", "<hex>     "),
    (r"Year \{[\d*, ]+\}", "Year {<years>}"),
    (r"\[\d{4}( \d+\]\([^)]*show=)\d{4}", "[<year>$1<year>"),
    (r"\bm-\d{8}\b", "<member>"),
    // Pairing codes, recovery codes and the secrets of authenticator apps.
    (r"\b[0-9A-Z]{4}(-[0-9A-Z]{4})+\b|\b[A-Z2-7]{32}\b", "<code>"),
    (r"\bcode=[0-9a-z]{4}-[0-9a-z]{4}\b", "code=<code>"),
    // Times and dates.
    (r"\d{4}-\d\d-\d\dT[\d:.]+Z", "<time>"),
    (
        r"(today|tomorrow|yesterday|in \d+ days|\d+ days ago), \d+ \w+ \d+, [\d:]+ UTC",
        "<time>",
    ),
    (r"\b\d\d?:\d\d\b", "<time>"),
    (
        r"\b\d{4}-\d\d-\d\d\b|\b\d\d? [A-Z][a-z]{2} \d{4}\b",
        "<date>",
    ),
    (r"\b[A-Z][a-z]+day, <date>", "<day>"),
    (r"<date> to <date>|\b\d{4}-\d\d\b", "<period>"),
    (
        r"\b(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]* \d{4}\b",
        "<period>",
    ),
    // Nodes add blocks of their own, so heights depend on timing.
    (r#"\b(height|final|round|block)("?:? ?|/)\d+"#, "$1$2<n>"),
    (r"(?m)^.* is busy with block .*\n", ""),
    (r"\b(pool|undecided events) \d+", "$1 <n>"),
];

static PATTERNS: LazyLock<Vec<(Regex, &str)>> = LazyLock::new(|| {
    let compile = |(pattern, replacement): &(&str, &'static str)| {
        (Regex::new(pattern).expect("a valid pattern"), *replacement)
    };
    RULES.iter().map(compile).collect()
});

/// Replaces keys, ids, times, ports and heights with placeholders such as `<hex>` and `<time>`.
#[must_use]
pub fn redact(text: &str) -> String {
    let replace = |text: String, (pattern, replacement): &(Regex, &str)| {
        pattern.replace_all(&text, *replacement).into_owned()
    };
    PATTERNS.iter().fold(text.to_owned(), replace)
}
