//! What a refusal of a transaction means. Codes are those of bitcoind's
//! `rpc/protocol.h`, words those of its `validation.cpp` and its RPC, which servers
//! in front of a bitcoind pass on.

use super::{ChainError, Sent};

/// "Transaction already in block chain", "… outputs already in utxo set".
const ALREADY_IN_CHAIN: i64 = -27;
/// "Inputs missing or spent", and what is above a limit of the server's own.
const TRANSACTION_ERROR: i64 = -25;
const KNOWN: [&str; 4] = [
    "txn-already-in-mempool",
    "txn-already-known",
    "already in block chain",
    "already in utxo set",
];
const CONFLICT: [&str; 4] = [
    "missingorspent",
    "missing-inputs",
    "txn-mempool-conflict",
    "insufficient fee",
];
/// Limits of the server's own say nothing of the chain.
const OWN_LIMIT: &str = "exceeds maximum configured";
const FEE_LIMIT: [&str; 3] = [
    "fee exceeds maximum",
    "max-fee-exceeded",
    "absurdly-high-fee",
];

/// Sorts a refusal; `code` is 0 if only words are known.
pub(super) fn classify(what: &'static str, code: i64, message: String) -> Result<Sent, ChainError> {
    let lower = message.to_lowercase();
    let says = |words: &[&str]| words.iter().any(|one| lower.contains(one));
    let refused = |message: String| ChainError::Refused {
        what,
        code,
        message,
    };
    if code == ALREADY_IN_CHAIN || says(&KNOWN) {
        Ok(Sent::Known)
    } else if says(&FEE_LIMIT) {
        Err(refused(format!(
            "the fee that the federation has ordered is above the server's own limit \
             (maxtxfee, maxfeerate): {message}"
        )))
    } else if says(&CONFLICT) || (code == TRANSACTION_ERROR && !says(&[OWN_LIMIT])) {
        Ok(Sent::Conflict(message))
    } else {
        Err(refused(message))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn classified(code: i64, message: &str) -> Result<Sent, ChainError> {
        classify("send", code, message.to_owned())
    }

    #[test]
    fn a_known_transaction_is_success_and_a_spent_coin_is_a_conflict() {
        assert_eq!(classified(-27, "anything"), Ok(Sent::Known));
        assert_eq!(classified(0, "x: txn-already-in-mempool"), Ok(Sent::Known));
        assert!(matches!(classified(-25, "?"), Ok(Sent::Conflict(_))));
        let spent = classified(0, "{-25: bad-txns-inputs-missingorspent}");
        assert!(matches!(spent, Ok(Sent::Conflict(_))));
        assert!(matches!(
            classified(-26, "dust"),
            Err(ChainError::Refused { .. })
        ));
    }

    #[test]
    fn what_is_above_a_servers_own_limit_is_named_and_is_no_conflict() {
        let words = "Fee exceeds maximum configured by user (e.g. -maxtxfee, maxfeerate)";
        for code in [-25, 0] {
            let refused = classified(code, words).unwrap_err().to_string();
            assert!(refused.contains("the federation has ordered"), "{refused}");
        }
        let burnt = "Unspendable output exceeds maximum configured by user (maxburnamount)";
        assert!(matches!(
            classified(-25, burnt),
            Err(ChainError::Refused { .. })
        ));
    }
}
