//! Encrypts a door's access log for its club: `SealedLog` in `door.proto`.
//!
//! A door has only the public key, so whoever steals it cannot read what it has reported.

use dctrl_proto::v1::{DoorEntries, LogKey, MachineId, Passage, SealedLog};
use dryoc::classic::crypto_box::{crypto_box_seal, crypto_box_seal_open};
use dryoc::constants::CRYPTO_BOX_SEALBYTES;
use prost::Message;

use crate::curve_public_of;
use crate::text_cipher::TextCipher;

/// A batch of up to some thirty entries is as long as an empty one.
const PADDING_BYTES: usize = 2_048;
/// So many of the longest entries fit into the longest batch.
const ENTRIES_MAX: usize = 90;

/// The batches for these entries, which is one even for none. `None` if the key is not valid.
#[must_use]
pub fn seal(key: &LogKey, machine_id: &MachineId, passages: &[Passage]) -> Option<Vec<SealedLog>> {
    let public = key.public_key.as_slice().try_into().ok()?;
    let batch = |passages: &[Passage]| {
        let entries = DoorEntries {
            machine_id: machine_id.clone(),
            passages: passages.to_vec(),
            public_ms: Vec::new(),
        };
        let mut plain = entries.encode_length_delimited_to_vec();
        plain.resize(plain.len().next_multiple_of(PADDING_BYTES), 0);
        let mut sealed = vec![0; plain.len() + CRYPTO_BOX_SEALBYTES];
        crypto_box_seal(&mut sealed, &plain, public).ok()?;
        Some(SealedLog {
            key_id: key.key_id.clone(),
            sealed,
        })
    };
    let empty = passages.is_empty().then_some(passages);
    passages
        .chunks(ENTRIES_MAX)
        .chain(empty)
        .map(batch)
        .collect()
}

impl TextCipher {
    /// The entries of a batch. `None` if it was changed, or is for another key or machine.
    #[must_use]
    pub fn open_log(&self, machine_id: &MachineId, log: &SealedLog) -> Option<Vec<Passage>> {
        let (secret, length) = (&self.log_secret, log.sealed.len());
        let mut plain = vec![0; length.checked_sub(CRYPTO_BOX_SEALBYTES)?];
        crypto_box_seal_open(&mut plain, &log.sealed, &curve_public_of(secret), secret).ok()?;
        let entries = DoorEntries::decode_length_delimited(&*plain).ok()?;
        (entries.machine_id == *machine_id).then_some(entries.passages)
    }
}

#[cfg(test)]
mod tests {
    use dctrl_proto::door::SEALED_LOG_BYTES_MAX;
    use dctrl_proto::v1::{TextKeyKind, TextOwner, Verdict};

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
        let [none, some, many] =
            [0, 20, 200].map(|count| seal(&key, &front, &vec![longest.clone(); count]).unwrap());
        assert_eq!(none[0].sealed.len(), some[0].sealed.len());
        assert!(
            many.iter()
                .all(|it| it.sealed.len() <= SEALED_LOG_BYTES_MAX)
        );
        let opened = many.iter().map(|it| cipher.open_log(&front, it).unwrap());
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
