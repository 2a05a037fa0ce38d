//! Signatures of the ordered transaction, each of them checked.

use bitcoin::bip32::Fingerprint;
use bitcoin::psbt::Input;
use bitcoin::secp256k1::{Message, Secp256k1, Verification, VerifyOnly};
use bitcoin::sighash::{EcdsaSighashType, SighashCache};
use bitcoin::{Psbt, PublicKey, Transaction, Witness, ecdsa};

use crate::deviation::Deviation;
use crate::finish::PartialSignature;

/// All that `returned` has of them, if each holds and each key has one for
/// every input.
pub(crate) fn signatures(
    ordered: &Psbt,
    returned: &[Input],
) -> Result<Vec<PartialSignature>, Deviation> {
    let mut check = Check::new(ordered);
    let mut found = Vec::new();
    for (input, after) in returned.iter().enumerate() {
        found.extend(check.partial(input, after)?);
    }
    if found.is_empty() {
        return Err(Deviation::Unsigned);
    }
    match found.iter().find(|one| !is_complete(ordered, &found, one)) {
        Some(one) => Err(Deviation::Incomplete(one.fingerprint)),
        None => Ok(found),
    }
}

/// As [`signatures`], also out of the witnesses of inputs that are finished. Of
/// those only the keys that have signed every input count: whoever finishes an
/// input drops what is beyond the threshold.
pub(crate) fn finished(
    ordered: &Psbt,
    returned: &[Input],
) -> Result<Vec<PartialSignature>, Deviation> {
    let mut check = Check::new(ordered);
    let mut found = Vec::new();
    for (input, after) in returned.iter().enumerate() {
        found.extend(match &after.final_script_witness {
            Some(witness) => check.finished(input, witness)?,
            None => check.partial(input, after)?,
        });
    }
    let complete = found.iter().filter(|one| is_complete(ordered, &found, one));
    let complete: Vec<PartialSignature> = complete.cloned().collect();
    match found.first() {
        Some(one) if complete.is_empty() => Err(Deviation::Incomplete(one.fingerprint)),
        _ => Ok(complete),
    }
}

/// Whether the key of `one` has signed every input.
fn is_complete(ordered: &Psbt, found: &[PartialSignature], one: &PartialSignature) -> bool {
    let same = found.iter().filter(|it| it.fingerprint == one.fingerprint);
    same.count() == ordered.inputs.len()
}

/// What signatures are checked with.
struct Check<'a> {
    ordered: &'a Psbt,
    curve: Secp256k1<VerifyOnly>,
    cache: SighashCache<&'a Transaction>,
}

impl<'a> Check<'a> {
    fn new(ordered: &'a Psbt) -> Self {
        Self {
            ordered,
            curve: Secp256k1::verification_only(),
            cache: SighashCache::new(&ordered.unsigned_tx),
        }
    }

    /// What is signed of an input: the whole transaction.
    fn digest(&mut self, input: usize) -> Message {
        let described = &self.ordered.inputs[input];
        let script = described.witness_script.as_ref();
        let spent = described.witness_utxo.as_ref();
        let (script, spent) = script.zip(spent).expect("we have built it with both");
        let digest = self
            .cache
            .p2wsh_signature_hash(input, script, spent.value, EcdsaSighashType::All)
            .expect("the input is there");
        Message::from(digest)
    }

    /// Those of an input that still waits for others.
    fn partial(&mut self, input: usize, after: &Input) -> Result<Vec<PartialSignature>, Deviation> {
        if after.partial_sigs.is_empty() {
            return Ok(Vec::new());
        }
        let digest = self.digest(input);
        let all = after.partial_sigs.iter();
        all.map(|(key, signature)| self.one(input, &digest, key, signature))
            .collect()
    }

    /// Those in a finished input's witness, which does not say whose they are.
    fn finished(
        &mut self,
        input: usize,
        witness: &Witness,
    ) -> Result<Vec<PartialSignature>, Deviation> {
        let digest = self.digest(input);
        let keys = self.ordered.inputs[input].bip32_derivation.keys();
        let keys: Vec<PublicKey> = keys.map(|key| PublicKey::new(*key)).collect();
        let signatures = witness.iter().map(ecdsa::Signature::from_slice);
        let found = signatures.flatten().filter_map(|signature| {
            let mut of = keys.iter();
            of.find_map(|key| self.one(input, &digest, key, &signature).ok())
        });
        let found: Vec<PartialSignature> = found.collect();
        if found.is_empty() {
            return Err(Deviation::Final(input));
        }
        Ok(found)
    }

    fn one(
        &self,
        input: usize,
        digest: &Message,
        key: &PublicKey,
        signature: &ecdsa::Signature,
    ) -> Result<PartialSignature, Deviation> {
        let fingerprint = fingerprint(&self.ordered.inputs[input], key).ok_or_else(|| {
            let key = key.to_string();
            Deviation::UnknownKey { input, key }
        })?;
        if signature.sighash_type != EcdsaSighashType::All {
            return Err(Deviation::Sighash(input));
        }
        if !holds(&self.curve, digest, signature, key) {
            return Err(Deviation::Invalid { input, fingerprint });
        }
        Ok(PartialSignature {
            input,
            fingerprint,
            key: *key,
            signature: *signature,
        })
    }
}

/// Of the master key; uncompressed spellings of a key are strangers.
fn fingerprint(described: &Input, key: &PublicKey) -> Option<Fingerprint> {
    let source = described.bip32_derivation.get(&key.inner);
    source.filter(|_| key.compressed).map(|(print, _)| *print)
}

/// Whether it holds; a signature with a high S does not, since nodes would
/// not pass it on.
fn holds<C: Verification>(
    curve: &Secp256k1<C>,
    digest: &Message,
    signature: &ecdsa::Signature,
    key: &PublicKey,
) -> bool {
    curve
        .verify_ecdsa(digest, &signature.signature, &key.inner)
        .is_ok()
}
