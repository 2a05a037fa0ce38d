//! What an exchange says itself if it gives no price.

use super::json;

/// Where exchanges say what is wrong, by JSON pointer: Kraken and Bitstamp, then
/// Coinbase, CoinGecko, and what many others do.
const POINTERS: [&str; 9] = [
    "/error/0",
    "/error/message",
    "/error",
    "/errors/0/message",
    "/status/error_message",
    "/reason",
    "/message",
    "/detail",
    "/errors/0",
];
/// Most that is repeated, characters.
const WORDS_MAX: usize = 200;

/// The exchange's own words, in one printable line; `None` if it says nothing
/// in a place that is known.
pub(super) fn own_words(body: &[u8]) -> Option<String> {
    let said = POINTERS
        .iter()
        .filter_map(|pointer| json::text_at(body, pointer).ok()?)
        .find(|words| !words.trim().is_empty())?;
    let printable = said.trim().chars().take(WORDS_MAX);
    Some(
        printable
            .map(|sign| if sign.is_control() { ' ' } else { sign })
            .collect(),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_exchange_is_quoted_wherever_it_speaks() {
        for (body, words) in [
            (
                r#"{"error":["EGeneral:Internal error"]}"#,
                "EGeneral:Internal error",
            ),
            (r#"{"error":"Invalid\npair"}"#, "Invalid pair"),
            (
                r#"{"errors":[{"id":"not_found","message":"Invalid base currency"}]}"#,
                "Invalid base currency",
            ),
            (
                r#"{"status":{"error_code":429,"error_message":"Too many calls"}}"#,
                "Too many calls",
            ),
            (r#"{"status":"error","reason":"Not now"}"#, "Not now"),
        ] {
            assert_eq!(own_words(body.as_bytes()).as_deref(), Some(words));
        }
        for silent in [
            r#"{"error":[],"result":{}}"#,
            "[]",
            "<html>",
            r#"{"error":""}"#,
        ] {
            assert_eq!(own_words(silent.as_bytes()), None, "{silent}");
        }
    }
}
