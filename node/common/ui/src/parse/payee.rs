//! Parses the recipient of a payment: a bitcoin address, or a BIP-21 URI with an amount.

use bitcoin::{Address, Amount, Denomination, address::NetworkUnchecked};
use dctrl_proto::v1::Sats;
use thiserror::Error;

use super::{sats, visible};
use crate::terminal::text;

/// How URIs of bitcoin begin, in any case.
const SCHEME: &str = "bitcoin:";
/// How bech32 addresses begin, by network.
const BECH32: [&str; 3] = ["bc1", "tb1", "bcrt1"];

/// Whom to pay, and how much if the URI said so.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Payee {
    /// The address, as it is written in the state: bech32 in small letters.
    pub address: String,
    /// The amount that a URI asks for.
    pub sats: Option<Sats>,
}

/// Why the amount to pay is not clear.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub enum AmountError {
    /// Neither the person nor the URI gave an amount.
    #[error("say how much, in satoshi behind the address")]
    Missing,
    /// The person and the URI gave different amounts.
    #[error("the URI asks for {}, and you pay {}", text::sats(*asked), text::sats(*given))]
    Differs {
        /// The amount in the URI, in satoshi.
        asked: Sats,
        /// The amount that the person gave, in satoshi.
        given: Sats,
    },
}

impl Payee {
    /// The address for a payment of `sats`.
    ///
    /// # Errors
    /// The URI asks for another amount.
    pub fn paid(self, sats: Sats) -> Result<String, AmountError> {
        match self.sats.filter(|asked| *asked != sats) {
            None => Ok(self.address),
            Some(asked) => Err(AmountError::Differs { asked, given: sats }),
        }
    }

    /// Address and amount of a payment, which the URI may have said.
    ///
    /// # Errors
    /// There is no amount, or the URI asks for another one.
    pub fn payment(self, sats: Option<Sats>) -> Result<(String, Sats), AmountError> {
        let sats = sats.or(self.sats).ok_or(AmountError::Missing)?;
        Ok((self.paid(sats)?, sats))
    }
}

/// An address or a URI, also in the capitals of QR codes.
///
/// # Errors
/// What is wrong with it.
pub fn payee(text: &str) -> Result<Payee, String> {
    let text = visible(text);
    let start = text.get(..SCHEME.len());
    let has_scheme = start.is_some_and(|start| start.eq_ignore_ascii_case(SCHEME));
    let rest = if has_scheme {
        &text[SCHEME.len()..]
    } else {
        &text
    };
    let (address, query) = rest.split_once('?').unwrap_or((rest, ""));
    // Devices show addresses in groups.
    let address: String = address.split_whitespace().collect();
    if address.is_empty() || !address.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
        return Err(t!("payee-is-no-bitcoin-address", text = text));
    }
    Ok(Payee {
        address: canonical(&address)?,
        sats: asked(query)?,
    })
}

/// Extracts the address from a payment URI or a plain address.
///
/// # Errors
/// As [`payee`].
pub fn address(text: &str) -> Result<String, String> {
    payee(text).map(|payee| payee.address)
}

/// Who gets how much: `ADDRESS=AMOUNT`, or a URI with an amount.
///
/// # Errors
/// What is wrong with it.
pub fn recipient(text: &str) -> Result<(String, Sats), String> {
    let (payee, typed) = match text.find(['=', '?']) {
        Some(at) if text[at..].starts_with('=') => {
            (payee(&text[..at])?, Some(sats(&text[at + 1..])?))
        }
        _ => (payee(text)?, None),
    };
    let sats = typed.or(payee.sats);
    let sats = sats.ok_or_else(|| t!("payee-say-how-much-write"))?;
    Ok((payee.address, sats))
}

/// The one spelling of an address. Bech32 is written in small letters or in
/// capitals, never in both (BIP-173); the older addresses mean both.
fn canonical(address: &str) -> Result<String, String> {
    let small = address.to_ascii_lowercase();
    let is_bech32 = BECH32.iter().any(|start| small.starts_with(start));
    if is_bech32 && address != small && address != address.to_ascii_uppercase() {
        return Err(t!("payee-has-small-letters-and", address = address));
    }
    let address = if is_bech32 { &small } else { address };
    let known: Address<NetworkUnchecked> = address
        .parse()
        .map_err(|_| t!("payee-is-no-bitcoin-address-it", address = address))?;
    // Which network it must be of is the federation's to say.
    Ok(known.assume_checked().to_string())
}

/// What the parameters of a URI ask for.
fn asked(query: &str) -> Result<Option<Sats>, String> {
    let mut sats = None;
    for parameter in query.split('&').filter(|parameter| !parameter.is_empty()) {
        let (name, value) = parameter.split_once('=').unwrap_or((parameter, ""));
        let name = name.to_ascii_lowercase();
        if name == "amount" {
            let amount = Amount::from_str_in(value, Denomination::Bitcoin);
            let amount = amount.map_err(|_| t!("payee-uris-amount-is-no", value = value))?;
            if sats.replace(amount.to_sat()).is_some() {
                return Err(t!("payee-uri-asks-for-two"));
            }
        } else if name.starts_with("req-") {
            return Err(t!("payee-uri-demands-which-is", name = name));
        }
    }
    Ok(sats.map(Sats))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The example of BIP-173 for the hash of a key.
    const ADDRESS: &str = "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4";
    const OLD: &str = "1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2";

    #[test]
    fn who_gets_how_much_is_read_as_it_is_copied() {
        let capitals = ADDRESS.to_uppercase();
        for text in [
            format!("{ADDRESS}=30000"),
            format!("{ADDRESS}=30,000"),
            format!("{ADDRESS}=30 000 sats"),
            format!(" {ADDRESS} = 0.0003 BTC"),
            format!("bitcoin:{ADDRESS}=30000"),
            format!("bitcoin:{ADDRESS}?amount=0.00030000"),
            format!("bitcoin:{ADDRESS}?label=Rent%3D5&amount=0.0003&message=a%20b"),
            format!("{capitals}=30000"),
            format!("BITCOIN:{capitals}?AMOUNT=0.0003"),
            "bc1q w508 d6qe jxtd g4y5 r3za rvar y0c5 xw7k v8f3 t4=30000".to_owned(),
        ] {
            let expected = Ok((ADDRESS.to_owned(), Sats(30_000)));
            assert_eq!(recipient(&text), expected, "{text}");
        }
        assert_eq!(
            recipient(&format!("{OLD}=5")),
            Ok((OLD.to_owned(), Sats(5)))
        );
    }

    #[test]
    fn what_nobody_should_pay_is_refused_with_its_reason() {
        let mixed = ADDRESS.replacen('q', "Q", 1);
        for (text, reason) in [
            (ADDRESS.to_owned(), "say how much"),
            (format!("bitcoin:{ADDRESS}?label=x"), "say how much"),
            (format!("{mixed}=5"), "small letters and capitals"),
            (format!("{ADDRESS}=30.000"), "`30000`"),
            (format!("{ADDRESS}=ten"), "no amount"),
            (format!("bitcoin:{ADDRESS}?amount=0,1"), "with a point"),
            (
                format!("bitcoin:{ADDRESS}?amount=1&amount=2"),
                "two amounts",
            ),
            (format!("bitcoin:{ADDRESS}?req-x=1&amount=1"), "`req-x`"),
            (format!("{}=5", &ADDRESS[..41]), "cut off or mistyped"),
            ("=5".to_owned(), "no bitcoin address"),
            ("ether:0x52=5".to_owned(), "no bitcoin address"),
        ] {
            let refusal = recipient(&text).unwrap_err();
            assert!(refusal.contains(reason), "{text}: {refusal}");
        }
    }

    #[test]
    fn an_amount_given_with_a_uri_must_match_it() {
        let payee = || payee(&format!("bitcoin:{ADDRESS}?amount=0.0003")).unwrap();
        let paid = (ADDRESS.to_owned(), Sats(30_000));
        assert_eq!(payee().payment(None).unwrap(), paid);
        assert_eq!(payee().payment(Some(Sats(30_000))).unwrap(), paid);
        let refusal = payee().payment(Some(Sats(5))).unwrap_err().to_string();
        assert!(refusal.contains("asks for 30,000 sats"), "{refusal}");
    }
}
