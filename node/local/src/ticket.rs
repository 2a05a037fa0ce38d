//! Links that say who follows them: a picture or a page of an add-on can show no token.
//!
//! A ticket proves a key for one thing at this node. What that key may do is asked at each use.

use ring::hmac;

const HOUR_MS: u64 = 3_600_000;

pub(crate) struct Tickets(hmac::Key);

impl Tickets {
    pub(crate) fn new() -> Self {
        let mut secret = [0; 32];
        getrandom::fill(&mut secret).expect("the system has randomness");
        Self(hmac::Key::new(hmac::HMAC_SHA256, &secret))
    }

    /// For one to two hours, so that a page that is looked at again stays the same.
    pub(crate) fn issue(&self, key: &[u8; 32], thing: &str, now_ms: u64) -> String {
        let said = [key.as_slice(), &(now_ms / HOUR_MS + 2).to_be_bytes()].concat();
        hex::encode(&said) + &hex::encode(hmac::sign(&self.0, &[&said, thing.as_bytes()].concat()))
    }

    pub(crate) fn holder(&self, ticket: &str, thing: &str, now_ms: u64) -> Option<[u8; 32]> {
        let bytes = hex::decode(ticket).ok()?;
        let (said, tag) = bytes.split_at_checked(40)?;
        hmac::verify(&self.0, &[said, thing.as_bytes()].concat(), tag).ok()?;
        (now_ms / HOUR_MS < u64::from_be_bytes(*said.last_chunk()?)).then_some(*said.first_chunk()?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ticket_is_for_one_thing_at_one_node_and_ends() {
        let (tickets, now_ms) = (Tickets::new(), 7 * HOUR_MS - 1);
        let ticket = tickets.issue(&[7; 32], "a", now_ms);
        assert_eq!(
            tickets.holder(&ticket, "a", now_ms + HOUR_MS),
            Some([7; 32])
        );
        assert_eq!(tickets.holder(&ticket, "a", now_ms + HOUR_MS + 1), None);
        assert_eq!(tickets.holder(&ticket, "b", now_ms), None);
        assert_eq!(
            tickets.holder(&ticket.replacen("07", "08", 1), "a", now_ms),
            None
        );
        assert_eq!(Tickets::new().holder(&ticket, "a", now_ms), None);
    }
}
