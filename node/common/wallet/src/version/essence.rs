//! What is left of a PSBT when only the transaction and its signatures count.

use super::fields::{
    Field, INPUT_COUNT, OF_HEAD, OF_INPUT, OF_OUTPUT, OF_SIGNERS, OUTPUT_COUNT, UNSIGNED_TX,
    VERSION, missing, needed, read_number, read_u32, value,
};
use super::{VersionError, counts, old};
use crate::maps::{Map, Reader, write};

/// A PSBT as version 0, with its transaction and its signatures and without a
/// field that says anything else, whatever that may be.
pub(crate) fn essence(bytes: &[u8]) -> Result<Vec<u8>, VersionError> {
    let place = "the head";
    let mut reader = Reader::open(bytes)?;
    let mut head = reader.map(place)?;
    // Version 2 says in fields of its own what its transaction is.
    let (inputs, outputs, of_input, of_output) = match read_u32(&head, place, &VERSION)? {
        None | Some(0) => {
            let transaction = value(&head, &UNSIGNED_TX);
            let transaction = transaction.ok_or_else(|| missing(place, &UNSIGNED_TX))?;
            let (inputs, outputs) = counts(transaction)?;
            keep(&mut head, &[&UNSIGNED_TX]);
            (inputs, outputs, OF_SIGNERS.to_vec(), Vec::new())
        }
        Some(2) => {
            let inputs = needed(&head, place, &INPUT_COUNT, read_number)?;
            let outputs = needed(&head, place, &OUTPUT_COUNT, read_number)?;
            keep(&mut head, &[&OF_HEAD[..], &[&VERSION]].concat());
            let of_input = [&OF_SIGNERS[..], &OF_INPUT].concat();
            (inputs, outputs, of_input, OF_OUTPUT.to_vec())
        }
        Some(other) => return Err(VersionError::Unknown(other)),
    };
    let mut maps = vec![head];
    // Every map has a byte at least, so that what is read bounds what is kept.
    for (count, place, fields) in [(inputs, "input", of_input), (outputs, "output", of_output)] {
        for position in 0..count {
            let mut map = reader.map(&format!("{place} {position}"))?;
            keep(&mut map, &fields);
            maps.push(map);
        }
    }
    reader.end()?;
    old(&write(&maps))
}

fn keep(map: &mut Map, fields: &[&Field]) {
    map.retain(|key, _| fields.iter().any(|field| field.kind == key[0]));
}
