//! Links that identify their user, since requests for pictures and add-on pages carry no token.
//!
//! A ticket authenticates a key for one resource at this node. Permissions are checked on each use.

use dctrl_api::Who;
use dctrl_ledger::{StateRead, query};
use ring::hmac;

const HOUR_MS: u64 = 3_600_000;

pub(crate) struct Tickets(hmac::Key);

/// A key, and the session in which it was shown; that may be empty.
pub type Shown = ([u8; 32], String);

/// A stranger, once the session has ended.
pub(crate) fn who(state: &dyn StateRead, shown: Option<Shown>) -> Who {
    let shown = shown
        .filter(|(key, session)| session.is_empty() || !query::is_revoked(state, key, session));
    Who::of(state, shown.map(|(key, _)| key))
}

impl Tickets {
    pub(crate) fn new() -> Self {
        let mut secret = [0; 32];
        getrandom::fill(&mut secret).expect("the system has randomness");
        Self(hmac::Key::new(hmac::HMAC_SHA256, &secret))
    }

    /// For one to two hours, so that a page that is looked at again stays the same.
    pub(crate) fn issue(&self, (key, session): &Shown, thing: &str, now_ms: u64) -> String {
        let said = [
            key.as_slice(),
            &(now_ms / HOUR_MS + 2).to_be_bytes(),
            session.as_bytes(),
        ]
        .concat();
        hex::encode(&said)
            + &hex::encode(hmac::sign(
                &self.0,
                &[thing.as_bytes(), &[0], &said].concat(),
            ))
    }

    pub(crate) fn owner_of(&self, ticket: &str, thing: &str, now_ms: u64) -> Option<Shown> {
        let bytes = hex::decode(ticket).ok()?;
        let (said, tag) = bytes.split_at_checked(bytes.len().checked_sub(32)?)?;
        hmac::verify(&self.0, &[thing.as_bytes(), &[0], said].concat(), tag).ok()?;
        let (key, rest) = said.split_first_chunk()?;
        let (end, session) = rest.split_first_chunk()?;
        (now_ms / HOUR_MS < u64::from_be_bytes(*end))
            .then(|| (*key, String::from_utf8_lossy(session).into_owned()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ticket_is_for_one_thing_at_one_node_and_ends() {
        let (tickets, now_ms) = (Tickets::new(), 7 * HOUR_MS - 1);
        let ticket = tickets.issue(&([7; 32], "s".to_owned()), "a", now_ms);
        assert_eq!(
            tickets.owner_of(&ticket, "a", now_ms + HOUR_MS),
            Some(([7; 32], "s".to_owned()))
        );
        assert_eq!(tickets.owner_of(&ticket, "a", now_ms + HOUR_MS + 1), None);
        assert_eq!(tickets.owner_of(&ticket, "b", now_ms), None);
        assert_eq!(
            tickets.owner_of(&ticket.replacen("07", "08", 1), "a", now_ms),
            None
        );
        assert_eq!(Tickets::new().owner_of(&ticket, "a", now_ms), None);
    }
}
