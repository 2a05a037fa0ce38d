//! Detects replays by remembering single-use ids until they expire.

use std::collections::{HashMap, HashSet, VecDeque};
use std::sync::{Mutex, PoisonError};
use std::time::SystemTime;

use dctrl_proto::v1::{Refusal, RefusalCode};

/// Ids of one signer. None is forgotten early: beyond that, this signer alone is refused.
const EACH_MAX: usize = 200_000;

/// The used ids, by signer. Callers must only pass signers that the federation knows.
#[derive(Debug, Default)]
pub struct Seen(Mutex<HashMap<String, Ids>>);

#[derive(Debug, Default)]
struct Ids {
    known: HashSet<String>,
    /// In the order in which they came, which is nearly that of their ends.
    ends: VecDeque<(SystemTime, String)>,
}

impl Seen {
    /// Whether this is the id's first use. The id is remembered up to the time `until`.
    ///
    /// # Errors
    /// EXHAUSTED if the signer has used too many ids.
    pub fn is_first(
        &self,
        signer: &str,
        id: &str,
        until: SystemTime,
        now: SystemTime,
    ) -> Result<bool, Refusal> {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let own = all.entry(signer.to_owned()).or_default();
        while let Some((_, over)) = own.ends.pop_front_if(|(end, _)| *end < now) {
            own.known.remove(&over);
        }
        if own.ends.len() >= EACH_MAX {
            let message = "You have sent more than can be remembered; wait a little.";
            return Err(Refusal::rule(
                RefusalCode::Exhausted,
                "replay.room",
                message,
            ));
        }
        let is_first = own.known.insert(id.to_owned());
        if is_first {
            own.ends.push_back((until, id.to_owned()));
        }
        Ok(is_first)
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn a_flood_shuts_out_its_sender_alone_and_for_a_while() {
        let (seen, now) = (Seen::default(), SystemTime::UNIX_EPOCH);
        for id in 0..EACH_MAX {
            assert!(seen.is_first("a", &id.to_string(), now, now).unwrap());
        }
        assert!(seen.is_first("a", "0", now, now).is_err());
        assert_eq!(
            [(); 2].map(|()| seen.is_first("b", "0", now, now).unwrap()),
            [true, false]
        );
        assert!(
            seen.is_first("a", "0", now, now + Duration::from_secs(1))
                .unwrap()
        );
    }
}
