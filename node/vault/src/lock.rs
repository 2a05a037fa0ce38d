//! What opens a vault: a passphrase, some of several shares, or a key in a file.
//!
//! Each opens the vault's own key, which stays when the lock is changed.

use blahaj::{Share, Sharks};
use dctrl_auth::random;
use dctrl_proto::v1::{Refusal, RefusalCode::Invalid};
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

use crate::Secret;
use crate::cipher::{self, Key, Salt};

/// Fewest characters of a passphrase.
const PASSPHRASE_MIN: usize = 12;
/// A share's number, and as much as a key has.
const SHARE_BYTES: usize = 33;

/// How a vault is to be locked.
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Locking {
    /// A passphrase that somebody types.
    Passphrase(Secret),
    /// Some people type a share each.
    Shares {
        /// How many shares are needed to unseal the vault.
        needed: u8,
        /// The total number of shares.
        of: u8,
    },
    /// A key that is read from a file.
    Key(Secret),
}

#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Kind {
    Passphrase(Salt),
    Shares(u8),
    Key,
}

/// The vault's key, sealed.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Lock {
    kind: Kind,
    #[serde(with = "hex")]
    key: Vec<u8>,
}

impl Lock {
    /// A lock, and the shares if it has some.
    pub(crate) fn new(locking: &Locking, own: &Key) -> Result<(Self, Vec<Secret>), Refusal> {
        let mut shares = Vec::new();
        let (kind, outer) = match locking {
            Locking::Passphrase(text) | Locking::Key(text)
                if text.expose().chars().count() < PASSPHRASE_MIN =>
            {
                let message =
                    format!("A passphrase or key has {PASSPHRASE_MIN} characters or more.");
                return Err(Refusal::rule(Invalid, "vault.passphrase", message));
            }
            Locking::Passphrase(text) => {
                let salt = Salt::fresh();
                let outer = salt.stretch(text.expose());
                (Kind::Passphrase(salt), outer)
            }
            Locking::Key(text) => (Kind::Key, text.key()),
            Locking::Shares { needed, of } if !(2..=*of).contains(needed) => {
                let message = "Two shares or more are needed, and no more than there are.";
                return Err(Refusal::rule(Invalid, "vault.shares", message));
            }
            Locking::Shares { needed, of } => {
                let (outer, dealer) = (Key::new(random()), Sharks(*needed));
                let text = |share| Secret::from(hex::encode(Zeroizing::new(Vec::from(&share))));
                shares.extend(dealer.dealer(&*outer).take(usize::from(*of)).map(text));
                (Kind::Shares(*needed), outer)
            }
        };
        let key = cipher::seal(&outer, &**own);
        Ok((Self { kind, key }, shares))
    }

    /// How many different things must be shown.
    pub(crate) fn needed(&self) -> usize {
        match self.kind {
            Kind::Shares(needed) => needed.into(),
            Kind::Passphrase(_) | Kind::Key => 1,
        }
    }

    /// One of them in its one spelling.
    pub(crate) fn read(&self, typed: Secret) -> Result<Secret, Refusal> {
        let Kind::Shares(_) = self.kind else {
            return Ok(typed);
        };
        let mut digits = String::with_capacity(typed.expose().len());
        digits.extend(typed.expose().chars().filter(char::is_ascii_alphanumeric));
        digits.make_ascii_lowercase();
        let digits = Secret::from(digits);
        share(&digits).map(|_| digits).ok_or_else(|| {
            let message = format!("A share has {} characters of 0-9 and a-f.", 2 * SHARE_BYTES);
            Refusal::rule(Invalid, "vault.share", message)
        })
    }

    /// The vault's key, if these open it.
    pub(crate) fn open(&self, shown: &[Secret]) -> Option<Key> {
        let outer = match &self.kind {
            Kind::Passphrase(salt) => salt.stretch(shown.first()?.expose()),
            Kind::Key => shown.first()?.key(),
            Kind::Shares(needed) => {
                let shares: Vec<Share> = shown.iter().filter_map(share).collect();
                key(&Zeroizing::new(Sharks(*needed).recover(&shares).ok()?))?
            }
        };
        key(&cipher::open(&outer, &self.key)?)
    }
}

fn key(bytes: &[u8]) -> Option<Key> {
    bytes.try_into().ok().map(Key::new)
}

fn share(digits: &Secret) -> Option<Share> {
    let mut bytes = Zeroizing::new([0; SHARE_BYTES]);
    hex::decode_to_slice(digits.expose(), &mut *bytes).ok()?;
    Share::try_from(&bytes[..]).ok()
}
