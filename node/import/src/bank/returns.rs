//! Recognise money that comes back, and the amount that first went.

use super::money;
use crate::words::{folded, is_among, key, mentions};

/// The German banks' codes for returned debits and transfers.
pub(super) const GERMAN_CODES: &str = "009 059 108 109 159 181 184";
const RETURNS: &str = "ruecklastschrift rueckbelastung rueckbuchung lastschriftrueckgabe retoure \
    retouren storno stornierung stornering returned reversal chargeback unpaid rejet impaye \
    rueckgabe ruecklastschriften ruecklastschr rueckueberweisung terugboeking";
/// A cheque or debit that was not honoured. These count in a type and in a text alike.
const BOUNCES: &str = "nsf bounced dishonour dishonoured dishonor dishonored rueckscheck \
    scheckrueckgabe retourne devuelto impagado insoluto";
const BOUNCE_PHRASES: [&str; 9] = [
    "sans provision",
    "provision insuffisante",
    "fonds insuffisants",
    "sufficient funds",
    "refer to drawer",
    "return item",
    "item return",
    "charge back",
    "sin fondos",
];
/// People write the text too, so past its first word only these count, for money going out.
const RETURNS_IN_TEXT: &str = "ruecklastschrift rueckbelastung lastschriftrueckgabe ruecklastschr \
    ruecklastschriften rueckbuchung impaye impayee impayes rejet rejete stornering gestorneerd \
    terugboeking chargeback returned unpaid rtrn";
const REFUNDS: &str = "refund dispute rueckzahlung erstattung remboursement terugbetaling";
const ORIGINAL_LABELS: [&str; 6] = [
    "OAMT+",
    "/OCMT/",
    "OCMT+",
    "ORG.BETR",
    "URSPRUNGSBETRAG",
    "ORIGINALBETRAG",
];

/// Whether the type that the bank gave a booking says so.
pub(super) fn in_kind(kind: &str) -> bool {
    mentions(kind, RETURNS) || has_bounced(kind)
}

fn has_bounced(text: &str) -> bool {
    let plain = folded(text);
    plain.split(' ').any(|word| is_among(word, BOUNCES))
        || BOUNCE_PHRASES.iter().any(|phrase| plain.contains(phrase))
}

pub(super) fn is_refund(kind: &str) -> bool {
    let kind = key(kind);
    REFUNDS.split(' ').any(|word| kind.contains(word))
}

pub(super) fn in_text(text: &str, amount: i64) -> bool {
    let opens = || {
        folded(text)
            .split(' ')
            .next()
            .is_some_and(|word| is_among(word, RETURNS))
    };
    amount < 0 && (mentions(text, RETURNS_IN_TEXT) || opens() || has_bounced(text))
}

/// The original amount in a text, or else nothing.
pub(super) fn named_in(text: &str, decimals: u32) -> Option<i64> {
    let text = text.to_uppercase();
    ORIGINAL_LABELS
        .iter()
        .find_map(|label| after(&text, label, decimals))
}

/// The amount that follows a label, perhaps after a currency.
pub(super) fn after(text: &str, label: &str, decimals: u32) -> Option<i64> {
    let rest = text.split_once(label)?.1;
    let start = rest
        .bytes()
        .take(10)
        .position(|byte| byte.is_ascii_digit())?;
    let mut numbers = rest[start..].split(|c: char| !c.is_ascii_digit() && c != ',' && c != '.');
    Some(money::read(numbers.next()?, decimals, None).ok()?.0)
}

/// Fees only add to a returned debit, so a larger amount is that of something else.
pub(super) fn original(named: i64, booked: i64) -> Option<u64> {
    let named = u64::try_from(named).ok()?;
    (booked < 0 && (1..=booked.unsigned_abs()).contains(&named)).then_some(named)
}
