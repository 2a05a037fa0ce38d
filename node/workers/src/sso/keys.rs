//! Derives a club's signing keys, and signs and verifies JSON Web Tokens with them.
//!
//! The vault has one short secret, from which the key of each period of 90 days follows. So the keys
//! rotate without anything being stored, and are the same after a restore, after a takeover and once
//! a wrong clock has been corrected. The key set has the next key too, so that an application knows it
//! before it is used.

use std::collections::BTreeMap;
use std::sync::Arc;

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD as BASE64};
use chacha20::ChaCha20Rng;
use dctrl_api::node_client::unavailable;
use dctrl_host::clock::now_s;
use dctrl_proto::sso::secret_digest;
use dctrl_proto::v1::{Refusal, SiteId};
use dctrl_vault::{Asker, Secret};
use ring::rsa::{KeyPair, KeyPairComponents, PublicKeyComponents};
use ring::signature::{RSA_PKCS1_2048_8192_SHA256, RSA_PKCS1_SHA256};
use ring::{hmac, rand::SystemRandom};
use rsa::rand_core::SeedableRng;
use rsa::traits::{PrivateKeyParts, PublicKeyParts};
use serde_json::{Value, json};
use tokio::sync::Mutex;

use super::{Provider, lock};

const PERIOD_S: u64 = 90 * 24 * 60 * 60;
const BITS: usize = 2048;

/// The key of one period.
pub(super) struct Key {
    id: String,
    pair: KeyPair,
    public: PublicKeyComponents<Vec<u8>>,
}

impl Key {
    /// ring cannot generate RSA keys, so another library does. It never signs or decrypts.
    fn derive(secret: &Secret, period: u64) -> Option<Self> {
        let key = hmac::Key::new(hmac::HMAC_SHA256, secret.expose().as_bytes());
        let seed = hmac::sign(&key, format!("dctrl/sso-key/1 {period}").as_bytes());
        let mut random = ChaCha20Rng::from_seed(seed.as_ref().try_into().ok()?);
        let made = rsa::PrivateKey::new(&mut random, BITS).ok()?;
        let bytes = |number: &rsa::BoxedUint| number.to_be_bytes_trimmed_vartime().into_vec();
        let public = PublicKeyComponents {
            n: bytes(made.n()),
            e: bytes(made.e()),
        };
        let pair = KeyPair::from_components(&KeyPairComponents {
            public_key: public.clone(),
            d: bytes(made.d()),
            p: bytes(made.primes().first()?),
            q: bytes(made.primes().get(1)?),
            dP: bytes(made.dp()?),
            dQ: bytes(made.dq()?),
            qInv: bytes(&made.crt_coefficient()?),
        });
        Some(Self {
            id: hex::encode(&secret_digest(&hex::encode(&public.n))[..8]),
            pair: pair.ok()?,
            public,
        })
    }

    fn jwk(&self) -> Value {
        let (n, e) = (BASE64.encode(&self.public.n), BASE64.encode(&self.public.e));
        json!({"kty": "RSA", "use": "sig", "alg": "RS256", "kid": self.id, "n": n, "e": e})
    }

    fn header(&self, kind: &str) -> String {
        BASE64.encode(json!({"alg": "RS256", "kid": self.id, "typ": kind}).to_string())
    }

    /// A token whose header has the `typ` `kind`.
    pub(super) fn sign(&self, kind: &str, claims: &Value) -> String {
        let text = format!(
            "{}.{}",
            self.header(kind),
            BASE64.encode(claims.to_string())
        );
        let mut signature = [0; BITS / 8];
        (self.pair)
            .sign(
                &RSA_PKCS1_SHA256,
                &SystemRandom::new(),
                text.as_bytes(),
                &mut signature,
            )
            .expect("the buffer is as long as the key");
        format!("{text}.{}", BASE64.encode(signature))
    }

    /// The claims of a token of this kind that this key has signed. The header is only compared, so
    /// a token cannot choose its algorithm, or pass for another kind.
    fn verify(&self, kind: &str, token: &str) -> Option<Value> {
        let (text, signature) = token.rsplit_once('.')?;
        let claims = text.strip_prefix(&self.header(kind))?.strip_prefix('.')?;
        let signature = BASE64.decode(signature).ok()?;
        let verified =
            (self.public).verify(&RSA_PKCS1_2048_8192_SHA256, text.as_bytes(), &signature);
        serde_json::from_slice(&BASE64.decode(claims).ok().filter(|_| verified.is_ok())?).ok()
    }
}

/// The keys of the last, the present and the next period.
pub(super) struct Keys([Key; 3]);

impl Keys {
    fn derive(secret: &Secret, period: u64) -> Option<Self> {
        let key = |period| Key::derive(secret, period);
        Some(Self([
            key(period.wrapping_sub(1))?,
            key(period)?,
            key(period + 1)?,
        ]))
    }

    pub(super) fn current(&self) -> &Key {
        &self.0[1]
    }

    pub(super) fn verify(&self, kind: &str, token: &str) -> Option<Value> {
        self.0.iter().find_map(|key| key.verify(kind, token))
    }
}

/// A club's keys, with the secret and the period that they were derived from.
type Derived = (Secret, u64, Arc<Keys>);

/// Each club has a lock of its own, so that deriving its keys holds up no other.
pub(super) type Cache = std::sync::Mutex<BTreeMap<SiteId, Arc<Mutex<Option<Derived>>>>>;

impl Provider {
    /// Secrets below `club/` are shared for a takeover. The path depends on the address, so that a
    /// standby with a secret of its own still adopts the lost server's.
    fn secret_path(&self, site_id: &SiteId) -> String {
        format!(
            "club/sso/{site_id}/{}",
            hex::encode(&secret_digest(&self.url)[..4])
        )
    }

    /// A club's keys. Their secret is created when it is first needed.
    pub(super) async fn keys(&self, site_id: &SiteId) -> Result<Arc<Keys>, Refusal> {
        let path = self.secret_path(site_id);
        let secret = self.vault.ask(move |kept, now| {
            let vault = kept.vault.unsealed()?;
            if let Some(secret) = vault.below(&[&path]).remove(&path) {
                return Ok(secret);
            }
            let secret = Secret::fresh();
            vault
                .put(&Asker::Node, &path, secret.clone(), now)
                .map(|_| secret)
        });
        let (secret, period) = (secret.await?, now_s() / PERIOD_S);
        let slot = Arc::clone(lock(&self.keys).entry(site_id.clone()).or_default());
        let mut slot = slot.lock().await;
        if let Some(known) = slot.as_ref().filter(|it| it.0 == secret && it.1 == period) {
            return Ok(Arc::clone(&known.2));
        }
        let own = secret.clone();
        let keys = tokio::task::spawn_blocking(move || Keys::derive(&own, period)).await;
        let keys = keys.ok().flatten().map(Arc::new);
        let keys = keys.ok_or_else(|| unavailable("The signing keys cannot be derived."))?;
        *slot = Some((secret, period, Arc::clone(&keys)));
        Ok(keys)
    }

    /// A club's public keys, as a JSON Web Key Set.
    ///
    /// # Errors
    /// If the vault is sealed.
    pub async fn key_set(&self, site_id: &SiteId) -> Result<Value, Refusal> {
        let [last, current, next] = &self.keys(site_id).await?.0;
        Ok(json!({"keys": [current.jwk(), next.jwk(), last.jwk()]}))
    }

    /// Replaces all of a club's keys at once, because their secret may have leaked.
    ///
    /// # Errors
    /// If the vault is sealed.
    pub async fn replace_keys(&self, site_id: &SiteId) -> Result<(), Refusal> {
        let path = self.secret_path(site_id);
        let replaced = (self.vault).ask(move |kept, now| {
            kept.vault
                .unsealed()?
                .put(&Asker::Node, &path, Secret::fresh(), now)
        });
        replaced.await.map(drop)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_is_published_a_period_before_and_after_it_signs() {
        let keys = |period| Keys::derive(&"secret".into(), period).unwrap();
        let token = keys(7).current().sign("JWT", &json!({"sub": "alice"}));
        let accepts = [5, 6, 8, 9].map(|period| keys(period).verify("JWT", &token).is_some());
        assert_eq!(accepts, [false, true, true, false]);
    }

    /// An update of the library that changes this would replace every club's keys unannounced.
    #[test]
    fn a_secret_always_gives_the_same_key() {
        assert_eq!(
            Key::derive(&"secret".into(), 7).unwrap().id,
            "d5dae82e8d9d6ea2"
        );
    }

    #[test]
    fn a_token_counts_only_unchanged_and_as_its_own_kind() {
        let [key, other] = ["a", "b"].map(|it| Key::derive(&it.into(), 0).unwrap());
        let claims = json!({"sub": "alice"});
        let token = key.sign("JWT", &claims);
        assert_eq!(key.verify("JWT", &token), Some(claims.clone()));
        let [header, body, signature] = token.split('.').collect::<Vec<_>>()[..] else {
            panic!("{token}");
        };
        let foreign = other.sign("JWT", &claims);
        for forged in [
            format!("{header}.{}.{signature}", BASE64.encode(r#"{"sub":"bob"}"#)),
            format!("{}.{body}.", BASE64.encode(r#"{"alg":"none"}"#)),
            format!("{header}.{body}.{}", foreign.rsplit('.').next().unwrap()),
            key.sign("at+jwt", &claims),
        ] {
            assert_eq!(key.verify("JWT", &forged), None, "{forged}");
        }
    }
}
