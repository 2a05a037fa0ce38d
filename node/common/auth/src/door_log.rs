//! Encrypts an agent's access log for its club: `SealedLog` in `door.proto`.
//!
//! An agent has only the public key, so whoever steals it cannot read what it has reported.

use dctrl_proto::v1::{DoorEntries, LogKey, MachineId, SealedLog};
use prost::Message;

use crate::padded_box;
use crate::text_cipher::TextCipher;

/// The longest batch has room for one more entry of any length.
const FULL_BYTES: usize = 7_168;

/// The batches for these entries, which is one even for none. `None` if the key is not valid.
#[must_use]
pub fn seal(key: &LogKey, all: &DoorEntries) -> Option<Vec<SealedLog>> {
    let empty = DoorEntries {
        machine_id: all.machine_id.clone(),
        ..DoorEntries::default()
    };
    let (mut passages, mut sessions) = (all.passages.iter(), all.sessions.iter());
    let mut batches = Vec::new();
    while batches.is_empty() || passages.len() + sessions.len() > 0 {
        let mut some = empty.clone();
        while some.encoded_len() < FULL_BYTES && passages.len() + sessions.len() > 0 {
            match passages.next() {
                Some(it) => some.passages.push(it.clone()),
                None => some.sessions.extend(sessions.next().cloned()),
            }
        }
        batches.push(SealedLog {
            key_id: key.key_id.clone(),
            sealed: padded_box::seal(&key.public_key, &some)?,
        });
    }
    Some(batches)
}

impl TextCipher {
    /// The entries of a batch. `None` if it was changed, or is for another key or machine.
    #[must_use]
    pub fn open_log(&self, machine_id: &MachineId, log: &SealedLog) -> Option<DoorEntries> {
        padded_box::open(&self.log_secret, &log.sealed)
            .filter(|it: &DoorEntries| it.machine_id == *machine_id)
    }
}

#[cfg(test)]
mod tests {
    use dctrl_proto::door::SEALED_LOG_BYTES_MAX;
    use dctrl_proto::v1::{Passage, TextKeyKind, TextOwner, Verdict};

    use super::*;

    #[test]
    fn a_batch_does_not_show_whether_anybody_came_and_opens_only_as_its_own_doors() {
        let owner = TextOwner {
            kind: TextKeyKind::Log.into(),
            ..TextOwner::default()
        };
        let (cipher, add) = TextCipher::generate(&owner, &[]);
        let key = LogKey {
            public_key: add.public_key,
            ..LogKey::default()
        };
        let longest = Passage {
            time_ms: 1 << 45,
            fob_id: vec![7; 32],
            member_id: "m".repeat(32).into(),
            verdict: Verdict::OutsideHours.into(),
            offline: true,
            ..Passage::default()
        };
        let front = MachineId::from("f".repeat(32));
        let [none, some, many] = [0, 20, 200].map(|count| {
            let all = DoorEntries {
                machine_id: front.clone(),
                passages: vec![longest.clone(); count],
                ..DoorEntries::default()
            };
            seal(&key, &all).unwrap()
        });
        assert_eq!(none[0].sealed.len(), some[0].sealed.len());
        assert!(
            many.iter()
                .all(|it| it.sealed.len() <= SEALED_LOG_BYTES_MAX)
        );
        let opened = many
            .iter()
            .map(|it| cipher.open_log(&front, it).unwrap().passages);
        assert_eq!(opened.flatten().filter(|it| *it == longest).count(), 200);
        assert_eq!(cipher.open_log(&"back".into(), &some[0]), None);
        assert_eq!(
            TextCipher::generate(&owner, &[])
                .0
                .open_log(&front, &some[0]),
            None
        );
    }
}
