//! The shapes of public exchanges' tickers: how each names the pair, and where it puts the price's
//! timestamp.
//!
//! Staleness is not guessed from unchanged answers. Kraken's ticker and Coinbase's spot price have
//! no time, and a price that does not move is not necessarily frozen: a source may well be a fixed
//! one.

use std::str::FromStr;

/// The form of a source's answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    /// Whatever the operator's JSON pointer leads to.
    Pointer,
    /// `/0/public/Ticker?pair=XBTEUR`: the answer has a name of its own for the pair.
    Kraken,
    /// `/v2/prices/BTC-EUR/spot`.
    Coinbase,
    /// `/api/v2/ticker/btceur/`: only the URL says which pair it is.
    Bitstamp,
}

/// Where a response has the price's timestamp.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimeAt {
    /// JSON pointer to a number, or a string of one, since the Unix epoch.
    pub pointer: String,
    /// The timestamp's unit.
    pub unit: TimeUnit,
}

/// The unit of a timestamp.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimeUnit {
    /// Seconds, possibly with a fraction.
    Seconds,
    /// Milliseconds.
    Milliseconds,
}

impl TimeUnit {
    /// Decimal places between the unit and a millisecond.
    pub(super) fn decimals(self) -> u8 {
        match self {
            Self::Seconds => 3,
            Self::Milliseconds => 0,
        }
    }
}

impl FromStr for TimeUnit {
    type Err = ShapeError;

    fn from_str(text: &str) -> Result<Self, ShapeError> {
        match text {
            "s" => Ok(Self::Seconds),
            "ms" => Ok(Self::Milliseconds),
            other => Err(ShapeError::Unit(other.to_owned())),
        }
    }
}

/// Why the settings do not describe a valid shape.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ShapeError {
    /// The shape's name is unknown.
    #[error("shape: {0:?} is no known shape: pointer, kraken, coinbase or bitstamp")]
    Unknown(String),
    /// The time unit is unknown.
    #[error("time_unit: {0:?} is no unit of time: s or ms")]
    Unit(String),
    /// A timestamp location was given for an exchange whose format is fixed.
    #[error("time_pointer: it is for shape pointer; the others have a time of their own or none")]
    Time,
    /// The JSON pointer does not begin with a slash.
    #[error("time_pointer: {0:?} is no JSON pointer (RFC 6901): it begins with /")]
    Pointer(String),
}

impl FromStr for Shape {
    type Err = ShapeError;

    fn from_str(text: &str) -> Result<Self, ShapeError> {
        match text {
            "pointer" => Ok(Self::Pointer),
            "kraken" => Ok(Self::Kraken),
            "coinbase" => Ok(Self::Coinbase),
            "bitstamp" => Ok(Self::Bitstamp),
            other => Err(ShapeError::Unknown(other.to_owned())),
        }
    }
}

impl Shape {
    /// Where the response has the price's timestamp. Only the pointer shape uses `given`, in which
    /// an empty pointer means that there is no timestamp.
    ///
    /// # Errors
    /// If a location is given for a shape that would ignore it, or is not a valid JSON pointer.
    pub fn time(self, given: TimeAt) -> Result<Option<TimeAt>, ShapeError> {
        let is_given = !given.pointer.is_empty();
        match self {
            Self::Pointer if is_given && !given.pointer.starts_with('/') => {
                Err(ShapeError::Pointer(given.pointer))
            }
            Self::Pointer => Ok(is_given.then_some(given)),
            Self::Kraken | Self::Coinbase | Self::Bitstamp if is_given => Err(ShapeError::Time),
            Self::Kraken | Self::Coinbase => Ok(None),
            Self::Bitstamp => Ok(Some(TimeAt {
                pointer: "/timestamp".to_owned(),
                unit: TimeUnit::Seconds,
            })),
        }
    }
}

/// Whether Kraken means bitcoin in `currency` by the name of a pair. It has several
/// names for most pairs (`XXBTZEUR`, `XBTEUR`, `XBT/EUR`), answers by another one
/// than it was asked for, and puts an X before old coins and a Z before old
/// currencies only.
pub(super) fn is_bitcoin_in(pair: &str, currency: &str) -> bool {
    let letters = pair.chars().filter(char::is_ascii_alphanumeric);
    let name: String = letters.collect::<String>().to_ascii_uppercase();
    name.strip_suffix(currency).is_some_and(|coin| {
        let coin = coin.strip_suffix('Z').unwrap_or(coin);
        ["XBT", "XXBT", "BTC"].contains(&coin)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pair_of_kraken_is_known_by_any_of_its_names() {
        for (pair, currency) in [
            ("XXBTZEUR", "EUR"),
            ("XBTEUR", "EUR"),
            ("XBT/EUR", "EUR"),
            ("BTC/USD", "USD"),
            ("XBTCHF", "CHF"),
            ("XBTAUD", "AUD"),
            ("XXBTZJPY", "JPY"),
            ("XBTZAR", "ZAR"),
        ] {
            assert!(is_bitcoin_in(pair, currency), "{pair}");
        }
        for pair in [
            "XXBTZUSD", "XETHZEUR", "XBTEURR", "WBTCEUR", "TBTCEUR", "EUR", "",
        ] {
            assert!(!is_bitcoin_in(pair, "EUR"), "{pair}");
        }
    }

    #[test]
    fn a_shape_is_named() {
        assert_eq!("kraken".parse(), Ok(Shape::Kraken));
        assert!("gox".parse::<Shape>().is_err());
    }

    fn given(pointer: &str, unit: &str) -> TimeAt {
        TimeAt {
            pointer: pointer.to_owned(),
            unit: unit.parse().unwrap(),
        }
    }

    #[test]
    fn bitstamp_says_of_when_it_is_and_the_free_shape_where_it_is_told_to_look() {
        let bitstamp = Shape::Bitstamp.time(given("", "ms"));
        assert_eq!(bitstamp, Ok(Some(given("/timestamp", "s"))));
        for shape in [Shape::Kraken, Shape::Coinbase, Shape::Pointer] {
            assert_eq!(shape.time(given("", "s")), Ok(None));
        }
        let mine = Shape::Pointer.time(given("/time", "ms"));
        assert_eq!(mine, Ok(Some(given("/time", "ms"))));
    }

    #[test]
    fn a_time_that_nobody_would_look_at_is_refused() {
        for shape in [Shape::Kraken, Shape::Coinbase, Shape::Bitstamp] {
            assert_eq!(shape.time(given("/time", "s")), Err(ShapeError::Time));
        }
        let error = Shape::Pointer.time(given("time", "s")).unwrap_err();
        assert!(error.to_string().starts_with("time_pointer: \"time\""));
        assert!("minutes".parse::<TimeUnit>().is_err());
    }
}
