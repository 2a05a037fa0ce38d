//! A federation without a wallet, a bitcoin backend or an exchange rate.

use std::collections::BTreeSet;

use dctrl_in_process::{Browser, Federation, Options, snapshot};
use regex_lite::Regex;

use crate::club::found_club;

/// The page on which an operator adds a wallet, and the API's reference and a club's export, whose
/// fields are the same in every federation.
const MAY_MENTION: [&str; 3] = ["/desk/wallet", "/api", "/desk/export"];

fn mentions(name: &str, text: &str) -> Vec<String> {
    let words = Regex::new(
        r"(?i)bitcoin|\b(sats?|btc|lightning|copayers?|wallets?|payouts?|tabs?|exchange rates?)\b",
    )
    .unwrap();
    let lines = text
        .lines()
        .filter(|line| words.is_match(line) && !line.contains("/desk/wallet"));
    lines
        .map(|line| format!("{name}: {}", line.trim()))
        .collect()
}

/// Follows every link, and returns the lines that mention bitcoin.
fn crawl(mut browser: Browser, start: &[&str]) -> Vec<String> {
    let mut paths: Vec<String> = start.iter().map(|path| (*path).to_owned()).collect();
    let (mut seen, mut found) = (BTreeSet::new(), Vec::new());
    while let Some(path) = paths.pop() {
        let is_other = !path.starts_with('/')
            || path.starts_with("/help")
            || path.contains("format=")
            || path.contains("filter=")
            || MAY_MENTION.iter().any(|it| path.starts_with(it));
        if is_other || !seen.insert(path.clone()) {
            continue;
        }
        browser.open(&path);
        assert!(browser.response().status < 500, "{browser}");
        found.extend(mentions(&path, &format!("{}\n{browser}", browser.menus())));
        if !path.contains('?') {
            paths.extend(browser.links());
        }
    }
    found
}

#[test]
fn no_page_email_or_alert_mentions_bitcoin() {
    let options = Options {
        has_bitcoin: false,
        ..Options::default()
    };
    let shop = Federation::start_with(&options);
    shop.add_site();
    let without_club = crawl(shop.operator().browser(), &["/desk"]);
    let federation = found_club(Federation::start_with(&options));
    let (operator, alice) = (federation.operator(), federation.user("alice"));
    operator.cli("balances set alpha --currency EUR");
    operator.cli("balances deposit alpha alice 7");
    operator.cli("members enrol alpha alice --plan full --email alice@example.org");
    operator.cli("key new ./fob.key");
    operator.cli("fobs add alice 0012345678 --site alpha --fob-key ./fob.key");
    let _machine = federation.start_machine();
    alice.cli("balances buy alice --machine m1 --slot A1");

    let invoice = federation.mailbox().take("carla@example.org", "your dues");
    snapshot!("email_invoice_without_bitcoin", invoice);
    let mut found = mentions("the invoice", &invoice.to_string());
    for command in ["doctor", "status"] {
        found.extend(mentions(command, &operator.try_cli(command).to_string()));
    }
    found.extend(crawl(federation.browser(), &["/", "/m/m1"]));
    found.extend(crawl(alice.browser(), &["/me"]));
    found.extend(crawl(operator.browser(), &["/desk"]));
    found.extend(without_club);
    found.sort();
    found.dedup();
    assert!(found.is_empty(), "{}", found.join("\n"));
}
