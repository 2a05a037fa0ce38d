//! Text that is no invoice for the sale.

use super::*;

#[test]
fn an_invoice_that_is_damaged_or_asks_for_something_else_is_refused() {
    let mut federation = taking(1_000_000);
    let id = federation.quote().id;
    assert_eq!(federation.gives_hash(&id), "");
    let (right, other) = (hash(&id), hash("other"));
    let good = bolt11("lnbcrt15u", &[right]);
    let prefixes = [
        "lnbc15u",
        "lnbcrt",
        "lnbcrt16u",
        "lnbcrt15x",
        "lnbcrt99999999999999999999",
    ];
    let others = [
        good.to_uppercase(),
        good.repeat(6),
        good.replacen('q', "p", 1),
        good.replacen('q', "b", 1),
        good[..good.len() - 1].to_owned(),
        format!("lightning:{good}"),
        "lnbcrt".into(),
        bolt11("lnbcrt15u", &[]),
        bolt11("lnbcrt15u", &[other]),
        bolt11("lnbcrt15u", &[right, right]),
    ];
    let wrong = prefixes.map(|prefix| bolt11(prefix, &[right]));
    for text in wrong.into_iter().chain(others) {
        let issue = json!({"invoice_id": id, "bolt11": text});
        assert_eq!(
            federation.says(SITE, "lightning.issue", &issue),
            "lightning.bolt11",
            "{text}"
        );
    }
    let issue = json!({"invoice_id": id, "bolt11": bolt11("lnbcrt15000000p", &[right])});
    assert_eq!(federation.says(SITE, "lightning.issue", &issue), "");
}
