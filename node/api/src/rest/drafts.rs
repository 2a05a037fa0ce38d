//! Drafts of lately, by their idempotency key: whoever asks again gets the same bytes, and
//! with them the same answer.

use std::{
    collections::HashMap,
    sync::{Mutex, PoisonError},
    time::{Duration, Instant},
};

use dctrl_proto::v1::{Refusal, RefusalCode};
use serde_json::Value;

/// How long a draft may wait for its signature and its order.
pub(super) const DRAFT_LIFE: Duration = Duration::from_secs(15 * 60);
/// Drafts that are remembered; of later ones each is new.
const DRAFTS_MAX: usize = 10_000;

/// Drafts by request id.
#[derive(Default)]
pub(crate) struct Drafts(Mutex<HashMap<Vec<u8>, Draft>>);

struct Draft {
    asked: Vec<u8>,
    made: Value,
    at: Instant,
}

impl Drafts {
    /// What was made when the same was `asked` with this request id.
    pub(super) fn find(&self, id: &[u8], asked: &[u8]) -> Option<Value> {
        let all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let draft = all
            .get(id)
            .filter(|one| one.asked == asked && one.at.elapsed() < DRAFT_LIFE)?;
        Some(draft.made.clone())
    }

    /// What was made when the same was `asked` with this request id, or else `made`.
    ///
    /// # Errors
    /// The key was used for something else.
    pub(super) fn keep(&self, id: &[u8], asked: Vec<u8>, made: Value) -> Result<Value, Refusal> {
        let (mut all, at) = (
            self.0.lock().unwrap_or_else(PoisonError::into_inner),
            Instant::now(),
        );
        all.retain(|_, draft| at - draft.at < DRAFT_LIFE);
        match all.get(id) {
            Some(draft) if draft.asked == asked => return Ok(draft.made.clone()),
            Some(_) => {
                let message = "This key was used for another draft: take a new one.";
                let (code, rule) = (RefusalCode::Exists, "action.request_id");
                return Err(Refusal::field(code, rule, "Idempotency-Key", message));
            }
            None => {}
        }
        if all.len() < DRAFTS_MAX {
            let draft = Draft {
                asked,
                made: made.clone(),
                at,
            };
            all.insert(id.to_vec(), draft);
        }
        Ok(made)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn whoever_asks_again_gets_the_same_bytes() {
        let drafts = Drafts::default();
        let keep = |asked: &[u8], made: i32| drafts.keep(b"id", asked.to_vec(), json!(made));
        assert_eq!(keep(b"a", 1).unwrap(), json!(1));
        assert_eq!(keep(b"a", 2).unwrap(), json!(1));
        assert_eq!(keep(b"b", 3).unwrap_err().rule, "action.request_id");
    }
}
