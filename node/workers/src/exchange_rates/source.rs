//! One HTTP source of a price.

use std::time::Duration;

use dctrl_http::outgoing;
use dctrl_proto::decimal::{DecimalError, minor_units};

use super::{
    agree::Quote,
    json,
    shape::{Shape, TimeAt, is_bitcoin_in},
    words::own_words,
};

/// Largest answer, bytes; a ticker has a few hundred.
const ANSWER_BYTES_MAX: u64 = 256 * 1024;
/// What is shown of an answer that is about something else, characters.
const FOUND_CHARACTERS_MAX: usize = 40;
/// How long one answer may take, connecting included.
const CALL_TIMEOUT: Duration = Duration::from_secs(5);

/// Where a price is read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Source {
    /// A unique display name.
    pub name: String,
    /// Answers a GET with JSON.
    pub url: String,
    /// The form of its answers.
    pub shape: Shape,
    /// For [`Shape::Pointer`]: JSON pointer to the price of one bitcoin in units
    /// of the currency, a number or a string.
    pub pointer: String,
    /// Where the response has the price's timestamp. With `None`, the time of the response is used.
    pub time: Option<TimeAt>,
    /// ISO 4217.
    pub currency: String,
    /// By how many decimals the number is shifted to be in hundredths: 2 unless
    /// the source counts in something else than the currency's unit.
    pub decimals: u8,
}

/// Why a source gave no price.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SourceError {
    /// No answer within the time.
    #[error("unreachable: {0}")]
    Unreachable(String),
    /// HTTP 429: asked too often.
    #[error("rate limited, retry after {retry_after_s:?} s")]
    RateLimited {
        /// How many seconds the source asks us to wait.
        retry_after_s: Option<u64>,
    },
    /// Any other HTTP status but 200.
    #[error("HTTP {status}{}", behind(words))]
    Status {
        /// The HTTP status code.
        status: u16,
        /// The source's error message. May be empty.
        words: String,
    },
    /// The answer has no price, and says why in the source's own words.
    #[error("it says {0:?}")]
    Refused(String),
    /// The answer is too long.
    #[error("the answer is longer than {ANSWER_BYTES_MAX} bytes")]
    TooLong,
    /// The answer is something else, such as a page of HTML.
    #[error("the answer is not JSON: {0}")]
    NotJson(String),
    /// The pointer leads nowhere, or to no number.
    #[error("there is no number at {0}")]
    NoNumber(String),
    /// The response is for a different currency pair.
    #[error("the answer has {found:?} at {pointer}, not {expected:?}")]
    WrongPair {
        /// The JSON pointer to the value.
        pointer: String,
        /// The expected value.
        expected: String,
        /// The actual value.
        found: String,
    },
    /// The response has no timestamp for its price.
    #[error("there is no time at {0}")]
    NoTime(String),
    /// The timestamp is invalid.
    #[error("the time of the quote: {0}")]
    Time(DecimalError),
    /// The number is not a valid price.
    #[error(transparent)]
    Decimal(#[from] DecimalError),
}

fn behind(words: &str) -> String {
    if words.is_empty() {
        String::new()
    } else {
        format!(", it says {words:?}")
    }
}

/// The client for all sources.
pub(super) fn agent() -> ureq::Agent {
    agent_with(CALL_TIMEOUT)
}

fn agent_with(timeout: Duration) -> ureq::Agent {
    outgoing::config(timeout)
        .max_redirects(2)
        .user_agent(concat!("dctrl/", env!("CARGO_PKG_VERSION")))
        .build()
        .new_agent()
}

/// Asks a source once.
pub(super) fn fetch(agent: &ureq::Agent, source: &Source) -> Result<Quote, SourceError> {
    read(source, &answer(agent, source)?)
}

/// The body of an answer.
fn answer(agent: &ureq::Agent, source: &Source) -> Result<Vec<u8>, SourceError> {
    let unreachable = |error: ureq::Error| SourceError::Unreachable(error.to_string());
    let mut answer = agent
        .get(&source.url)
        .header("Accept", "application/json")
        .call()
        .map_err(unreachable)?;
    let status = answer.status().as_u16();
    if status == 429 {
        let wait = answer.headers().get("retry-after");
        let wait = wait.and_then(|wait| wait.to_str().ok()?.parse().ok());
        return Err(SourceError::RateLimited {
            retry_after_s: wait,
        });
    }
    let body = answer.body_mut().with_config();
    let body = body.limit(ANSWER_BYTES_MAX).read_to_vec();
    if status != 200 {
        let words = body.ok().and_then(|body| own_words(&body));
        return Err(SourceError::Status {
            status,
            words: words.unwrap_or_default(),
        });
    }
    body.map_err(|error| match error {
        ureq::Error::BodyExceedsLimit(_) => SourceError::TooLong,
        error => unreachable(error),
    })
}

/// What a body says.
fn read(source: &Source, body: &[u8]) -> Result<Quote, SourceError> {
    let body = body.strip_prefix(b"\xef\xbb\xbf").unwrap_or(body);
    let at = |pointer: &str| json::text_at(body, pointer).map_err(not_json);
    let missing = |error| match error {
        SourceError::NoNumber(_) => own_words(body).map_or(error, SourceError::Refused),
        error => error,
    };
    let pointer = price_at(source, body).map_err(missing)?;
    let text = at(&pointer)?.ok_or_else(|| missing(SourceError::NoNumber(pointer)))?;
    let minor_per_bitcoin = minor_units(&text, source.decimals)?;
    let Some(time) = &source.time else {
        return Ok(Quote {
            minor_per_bitcoin,
            at_ms: None,
        });
    };
    let text = at(&time.pointer)?.ok_or_else(|| SourceError::NoTime(time.pointer.clone()))?;
    let at_ms = minor_units(&text, time.unit.decimals()).map_err(SourceError::Time)?;
    Ok(Quote {
        minor_per_bitcoin,
        at_ms: Some(at_ms),
    })
}

/// The JSON pointer to the price, once the answer is known to be of the right
/// pair, as far as it says so.
fn price_at(source: &Source, body: &[u8]) -> Result<String, SourceError> {
    let wrong_pair = |pointer: &str, expected: &str, found: &str| SourceError::WrongPair {
        pointer: pointer.to_owned(),
        expected: expected.to_owned(),
        found: found.chars().take(FOUND_CHARACTERS_MAX).collect(),
    };
    let currency = &source.currency;
    match source.shape {
        Shape::Pointer => Ok(source.pointer.clone()),
        Shape::Bitstamp => Ok("/last".to_owned()),
        Shape::Kraken => {
            let names = json::names_at(body, "/result").map_err(not_json)?;
            let pair = names.iter().find(|name| is_bitcoin_in(name, currency));
            match pair {
                Some(pair) => Ok(format!("/result/{}/c/0", json::segment(pair))),
                None if names.is_empty() => Err(SourceError::NoNumber("/result".to_owned())),
                None => {
                    let expected = format!("XBT{currency}");
                    Err(wrong_pair("/result", &expected, &names.join(" ")))
                }
            }
        }
        Shape::Coinbase => {
            let pair = [("/data/base", "BTC"), ("/data/currency", currency)];
            for (pointer, expected) in pair {
                match json::text_at(body, pointer).map_err(not_json)? {
                    Some(found) if found != expected => {
                        return Err(wrong_pair(pointer, expected, &found));
                    }
                    Some(_) => {}
                    // Its documentation shows answers that do not name the coin.
                    None if pointer == "/data/base" => {}
                    None => return Err(SourceError::NoNumber("/data/amount".to_owned())),
                }
            }
            Ok("/data/amount".to_owned())
        }
    }
}

fn not_json(error: serde_json::Error) -> SourceError {
    SourceError::NotJson(error.to_string())
}

#[cfg(test)]
mod tests;
