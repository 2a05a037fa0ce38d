//! Watch exchanges for the price of a bitcoin.
//!
//! Sources are polled, compared ([`agree`]) and their median is reported as `price.observe`; a
//! fixed rate needs no source. The federation takes the median of all nodes; this module only keeps
//! one node's view honest.
//!
//! If a source dates its price, the age counts from that time. Otherwise it counts from the
//! response, so a frozen price is noticed only once it deviates from the other sources.
//!
//! Rates are in hundredths of the currency's unit for one bitcoin, whatever the
//! currency.
//!
//! A price is reported when there is none yet, when it has moved by more than 0.1 %, and when what
//! this node reported last, or what the federation agreed on, is half as old as the policy allows.
//! So an idle federation with fixed rates stays quiet for half of that age.

mod agree;
mod decimals;
mod fixed;
mod json;
mod notifier;
mod shape;
mod source;
mod words;

pub use agree::{Excluded, Limits, Quote};
pub use decimals::rate_decimals;
pub use fixed::{FixedRate, FixedRateError};
pub use notifier::{PriceNotifierConfig, start};
pub use shape::{Shape, ShapeError, TimeAt, TimeUnit};
pub use source::{Source, SourceError};
