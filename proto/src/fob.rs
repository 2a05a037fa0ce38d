//! A fob as a key. Its seed is HMAC-SHA256 of the fob's number under the site's fob key, which the
//! site's readers have and the ledger does not: numbers are so short that a plain hash hides nothing.

use ring::hmac;
use ring::signature::{Ed25519KeyPair, KeyPair};

use crate::claim::parts;
use crate::v1::{BasketLine, Fob, FobPay, MachineId, SaleCharge};

/// The subject of the receipt for a wrong PIN.
pub const WRONG_PIN: &str = "wrong-pin";

/// The field that a refusal names if the PIN is to be combined with the machine's [`PinSecret`].
pub const PIN_SECRET_FIELD: &str = "pin_secret_id";
/// The length of the id of a [`PinSecret`].
pub const PIN_SECRET_ID_BYTES: usize = 8;

/// A vending machine's own secret. Without it, nobody can test PINs against the ledger, even with
/// the site's fob key.
#[derive(Clone)]
pub struct PinSecret(Tap);

impl PinSecret {
    /// Derives it from the seed of a key file.
    #[must_use]
    pub fn new(seed: &[u8; 32]) -> Self {
        Self(Tap::derived(seed, b"dctrl/pin-secret/1\0", &[]))
    }

    /// Lets the ledger tell whether a PIN was chosen at a machine with this secret.
    #[must_use]
    pub fn id(&self) -> Vec<u8> {
        self.0.id()[..PIN_SECRET_ID_BYTES].to_vec()
    }
}

/// The key that a reader derives from a fob when it is tapped.
#[derive(Clone, PartialEq, Eq)]
pub struct Tap([u8; 32]);

impl std::fmt::Debug for Tap {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&short(&self.id()))
    }
}

impl Tap {
    /// Derives the key of the fob with this number.
    #[must_use]
    pub fn new(fob_key: &[u8; 32], number: u128) -> Self {
        Self::derived(fob_key, b"dctrl/fob/1\0", &number.to_be_bytes())
    }

    /// The fob that had this id before its site changed to `fob_key`. That needs no number, so a
    /// site can change its key without collecting the fobs.
    #[must_use]
    pub fn rekeyed(fob_key: &[u8; 32], former_id: &[u8]) -> Self {
        Self::derived(fob_key, b"dctrl/fob-rekey/1\0", former_id)
    }

    fn derived(key: &[u8; 32], domain: &[u8], of: &[u8]) -> Self {
        let tag = hmac::sign(
            &hmac::Key::new(hmac::HMAC_SHA256, key),
            &[domain, of].concat(),
        );
        Self(tag.as_ref().try_into().expect("SHA-256 has 32 bytes"))
    }

    fn pair(&self) -> Ed25519KeyPair {
        Ed25519KeyPair::from_seed_unchecked(&self.0).expect("any 32 bytes are a seed")
    }

    /// The fob's id in the ledger, which is its public key.
    #[must_use]
    pub fn id(&self) -> Vec<u8> {
        self.pair().public_key().as_ref().to_vec()
    }

    /// Pays for one sale from a site account, and for no other.
    #[must_use]
    pub fn charge(
        &self,
        cluster: &[u8],
        machine_id: &MachineId,
        sale_id: &str,
        lines: Vec<BasketLine>,
    ) -> SaleCharge {
        let proof = self.pair().sign(&sale_bytes(cluster, machine_id, sale_id));
        SaleCharge {
            machine_id: machine_id.clone(),
            sale_id: sale_id.to_owned(),
            lines,
            fob_id: self.id(),
            proof: proof.as_ref().to_vec(),
        }
    }

    /// Pays for one vend, and for no other. `secret` is missing only for an old PIN that was set
    /// without one.
    #[must_use]
    pub fn pay(
        &self,
        cluster: &[u8],
        vend_id: &str,
        pin: Option<&str>,
        secret: Option<&PinSecret>,
    ) -> FobPay {
        let prove = |key: &Self| {
            (
                key.id(),
                key.pair()
                    .sign(&pay_bytes(cluster, vend_id))
                    .as_ref()
                    .to_vec(),
            )
        };
        let pin = pin.map(|pin| Self::derived(&self.0, b"dctrl/fob-pin/1\0", pin.as_bytes()));
        let pin = pin.map(|pin| match secret {
            Some(PinSecret(secret)) => Self::derived(&secret.0, b"dctrl/fob-pin/2\0", &pin.0),
            None => pin,
        });
        let ((fob_id, proof), (pin_key, pin_proof)) =
            (prove(self), pin.as_ref().map(prove).unwrap_or_default());
        FobPay {
            vend_id: vend_id.to_owned(),
            fob_id,
            proof,
            pin_key,
            pin_proof,
            pin_secret_id: secret.map(PinSecret::id).unwrap_or_default(),
        }
    }
}

/// What the keys of fob and PIN sign.
#[must_use]
pub fn pay_bytes(cluster: &[u8], vend_id: &str) -> Vec<u8> {
    parts(b"dctrl/fob-pay/1\0", &[cluster, vend_id.as_bytes()])
}

/// What a fob's key signs for a sale from a site account.
#[must_use]
pub fn sale_bytes(cluster: &[u8], machine_id: &MachineId, sale_id: &str) -> Vec<u8> {
    parts(
        b"dctrl/fob-sale/1\0",
        &[cluster, machine_id.as_bytes(), sale_id.as_bytes()],
    )
}

/// The short form of a fob id, for display.
#[must_use]
pub fn short(id: &[u8]) -> String {
    hex::encode(&id[..id.len().min(4)])
}

impl Fob {
    /// Whether its PIN was wrong too often.
    #[must_use]
    pub fn is_pin_blocked(&self) -> bool {
        self.wrong_pins >= 3
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The expected id is OpenSSL's. With another one, no door would know any fob.
    #[test]
    fn the_id_of_a_fob_never_changes() {
        assert_eq!(
            hex::encode(Tap::new(&[7; 32], 12_345_678).id()),
            "9a31e64e67d2c2845597d487c868cac1d8b756887f5e1cff498a8205e3849b23"
        );
    }
}
