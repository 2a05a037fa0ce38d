//! What the two ends of a TLS link know each other by.
//!
//! A listener draws a TLS key at each start, and a ticket for each peer. It sends both in its
//! answers over CURVE, if both ends are proven. The dialler takes no other key, and shows its
//! ticket inside TLS. So a TLS link is open to exactly those to whom the CURVE connection is, and
//! nothing is stored.

use std::io;
use std::sync::Arc;

use ring::rand::{SecureRandom, SystemRandom};
use ring::signature::Ed25519KeyPair;
use tokio_rustls::rustls::{
    self, ClientConfig, DigitallySignedStruct, ServerConfig, SignatureScheme,
    client::Resumption,
    client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier},
    crypto::ring::{cipher_suite, default_provider, sign::any_eddsa_type},
    crypto::{CryptoProvider, WebPkiSupportedAlgorithms, verify_tls13_signature_with_raw_key},
    pki_types::{CertificateDer, ServerName, UnixTime},
    server::AlwaysResolvesServerRawPublicKeys,
    sign::CertifiedKey,
    version::TLS13,
};

/// The first byte of an offer. Any other answer only says that the listener is there.
const VERSION: u8 = 1;

/// An Ed25519 key as `SubjectPublicKeyInfo`.
const KEY_BYTES: usize = 44;

/// What a dialler shows to be taken for one peer.
pub(super) type Ticket = [u8; 32];

/// A listener's word to one peer: the version, the ticket, the key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Offer {
    pub(super) ticket: Ticket,
    pub(super) key: [u8; KEY_BYTES],
}

impl Offer {
    pub(super) fn encode(&self) -> Vec<u8> {
        [&[VERSION][..], &self.ticket, &self.key].concat()
    }

    pub(super) fn decode(bytes: &[u8]) -> Option<Self> {
        let (ticket, key) = bytes.strip_prefix(&[VERSION])?.split_first_chunk()?;
        Some(Self {
            ticket: *ticket,
            key: key.try_into().ok()?,
        })
    }

    /// For dialling the one who has made it.
    pub(super) fn client(&self) -> Result<ClientConfig, rustls::Error> {
        let provider = provider();
        let pinned = Pinned(self.key, provider.signature_verification_algorithms);
        let mut config = ClientConfig::builder_with_provider(provider)
            .with_protocol_versions(&[&TLS13])?
            .dangerous()
            .with_custom_certificate_verifier(Arc::new(pinned))
            .with_no_client_auth();
        config.resumption = Resumption::disabled();
        config.enable_sni = false;
        Ok(config)
    }
}

pub(super) fn ticket() -> io::Result<Ticket> {
    let mut ticket = Ticket::default();
    SystemRandom::new().fill(&mut ticket).map_err(no_key)?;
    Ok(ticket)
}

/// A listener with a new key, and that key.
pub(super) fn server() -> io::Result<(ServerConfig, [u8; KEY_BYTES])> {
    let secret = Ed25519KeyPair::generate_pkcs8(&SystemRandom::new()).map_err(no_key)?;
    let signer = any_eddsa_type(&secret.as_ref().into()).map_err(no_key)?;
    let key = signer.public_key().ok_or_else(|| no_key(()))?.to_vec();
    let certified = CertifiedKey::new(vec![key.clone().into()], signer);
    let keys = AlwaysResolvesServerRawPublicKeys::new(Arc::new(certified));
    let mut config = ServerConfig::builder_with_provider(provider())
        .with_protocol_versions(&[&TLS13])
        .map_err(io::Error::other)?
        .with_no_client_auth()
        .with_cert_resolver(Arc::new(keys));
    config.send_tls13_tickets = 0;
    Ok((config, key.try_into().map_err(no_key)?))
}

fn no_key<E>(_: E) -> io::Error {
    io::Error::other("no key can be drawn")
}

/// AES only if both processors help with it: a Raspberry Pi 4 is several times as fast without.
fn provider() -> Arc<CryptoProvider> {
    let aes = has_aes().then_some(cipher_suite::TLS13_AES_256_GCM_SHA384);
    let chacha = cipher_suite::TLS13_CHACHA20_POLY1305_SHA256;
    Arc::new(CryptoProvider {
        cipher_suites: aes.into_iter().chain([chacha]).collect(),
        ..default_provider()
    })
}

fn has_aes() -> bool {
    std::cfg_select! {
        target_arch = "x86_64" => { std::arch::is_x86_feature_detected!("aes") }
        target_arch = "aarch64" => { std::arch::is_aarch64_feature_detected!("aes") }
        _ => { false }
    }
}

/// Takes the holder of one raw key (RFC 7250), and nobody else.
#[derive(Debug)]
struct Pinned([u8; KEY_BYTES], WebPkiSupportedAlgorithms);

impl ServerCertVerifier for Pinned {
    fn verify_server_cert(
        &self,
        key: &CertificateDer<'_>,
        _: &[CertificateDer<'_>],
        _: &ServerName<'_>,
        _: &[u8],
        _: UnixTime,
    ) -> Result<ServerCertVerified, rustls::Error> {
        if **key == self.0 {
            Ok(ServerCertVerified::assertion())
        } else {
            Err(rustls::CertificateError::UnknownIssuer.into())
        }
    }

    fn verify_tls12_signature(
        &self,
        _: &[u8],
        _: &CertificateDer<'_>,
        _: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        Err(rustls::PeerIncompatible::Tls12NotOffered.into())
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        _: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        verify_tls13_signature_with_raw_key(message, &self.0[..].into(), signature, &self.1)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        vec![SignatureScheme::ED25519]
    }

    fn requires_raw_public_keys(&self) -> bool {
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_whole_offer_of_this_version_is_one() {
        let offer = Offer {
            ticket: ticket().unwrap(),
            key: server().unwrap().1,
        };
        let mut bytes = offer.encode();
        assert_eq!(Offer::decode(&bytes), Some(offer));
        assert!((0..bytes.len()).all(|cut| Offer::decode(&bytes[..cut]).is_none()));
        bytes[0] += 1;
        assert_eq!(Offer::decode(&bytes), None);
    }
}
