//! Peers and invoices as people paste them.

use bitcoin::secp256k1::PublicKey;
use dctrl_lightning::ldk::peer;
use ldk_node::{lightning::ln::msgs::SocketAddress, lightning_invoice::Bolt11Invoice};

use dctrl_lightning::{LightningError, refused};

/// `KEY@HOST`, with a port or without.
pub(super) fn peer_of(typed: &str) -> Result<(PublicKey, SocketAddress), LightningError> {
    let (key, endpoint) = peer::peer_of(typed)?;
    Ok((key, endpoint.parse().map_err(refused)?))
}

/// An invoice, or a link with one.
pub(super) fn invoice_of(typed: &str) -> Result<Bolt11Invoice, LightningError> {
    let text = peer::plain(typed);
    let within = text
        .split(['?', '&'])
        .find_map(|part| part.strip_prefix("lightning="));
    let parsed = within.unwrap_or(&text).parse();
    parsed
        .map_err(|_| refused("this is no whole Lightning invoice, which begins with lnbc or lntb"))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The generator of the curve.
    const KEY: &str = "0279be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798";

    #[test]
    fn a_peer_is_read_however_it_was_pasted_or_the_cause_is_named() {
        let clean = peer_of(&format!("{KEY}@example.org:9735")).unwrap();
        let shouted = format!("\u{feff} lightning:{KEY}\r\n@example.org\n").to_uppercase();
        assert_eq!(peer_of(&shouted).unwrap(), clean);
        assert_eq!(
            peer_of(&format!("{KEY}@[::1]")).unwrap(),
            peer_of(&format!("{KEY}@[::1]:9735")).unwrap()
        );
        for (typed, cause) in [
            (KEY.to_owned(), "KEY@HOST"),
            ("02ab@example.org".to_owned(), "66"),
            (format!("{KEY}@example.org:99999"), "HOST:PORT"),
            (format!("{KEY}@abc.onion:9735"), "Tor"),
        ] {
            assert!(
                peer_of(&typed).unwrap_err().to_string().contains(cause),
                "{typed}"
            );
        }
    }
}
