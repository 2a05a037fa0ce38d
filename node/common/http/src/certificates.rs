//! A certificate that is replaced while its server runs.

use std::sync::{Arc, PoisonError, RwLock};

use tokio_rustls::{
    TlsAcceptor,
    rustls::{
        self, ServerConfig,
        crypto::ring,
        pki_types::{CertificateDer, PrivateKeyDer, pem::PemObject},
        server::{ClientHello, ResolvesServerCert},
        sign::CertifiedKey,
    },
};

use crate::HttpError;

/// The protocol by which a certificate authority checks a domain (RFC 8737).
const ACME: &[u8] = b"acme-tls/1";

type Slot = RwLock<Option<Arc<CertifiedKey>>>;

/// What a server shows to browsers, and to a certificate authority that checks its domain.
#[derive(Debug, Default)]
pub struct Certificates {
    shown: Slot,
    challenge: Slot,
}

fn fill(slot: &Slot, pem: &str) -> Result<(), HttpError> {
    let unfit = |error: rustls::pki_types::pem::Error| {
        HttpError::Tls(rustls::Error::General(error.to_string()))
    };
    let chain = CertificateDer::pem_slice_iter(pem.as_bytes())
        .collect::<Result<_, _>>()
        .map_err(unfit)?;
    let key = PrivateKeyDer::from_pem_slice(pem.as_bytes()).map_err(unfit)?;
    let key = ring::sign::any_supported_type(&key).map_err(HttpError::Tls)?;
    *slot.write().unwrap_or_else(PoisonError::into_inner) =
        Some(Arc::new(CertifiedKey::new(chain, key)));
    Ok(())
}

impl Certificates {
    /// Serves the certificate chain in this PEM text from now on. The text must include the key.
    ///
    /// # Errors
    /// If it holds no usable key.
    pub fn show(&self, pem: &str) -> Result<(), HttpError> {
        fill(&self.shown, pem)
    }

    /// Sets the certificate that answers a certificate authority's challenge.
    ///
    /// # Errors
    /// As [`Self::show`].
    pub fn answer_challenge(&self, pem: &str) -> Result<(), HttpError> {
        fill(&self.challenge, pem)
    }

    pub(crate) fn acceptor(self: Arc<Self>) -> Result<TlsAcceptor, HttpError> {
        let builder = ServerConfig::builder_with_provider(Arc::new(ring::default_provider()));
        let builder = builder
            .with_safe_default_protocol_versions()
            .map_err(HttpError::Tls)?;
        let mut config = builder.with_no_client_auth().with_cert_resolver(self);
        config.alpn_protocols = vec![b"http/1.1".to_vec(), ACME.to_vec()];
        Ok(TlsAcceptor::from(Arc::new(config)))
    }
}

impl ResolvesServerCert for Certificates {
    fn resolve(&self, hello: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        let is_challenge = hello
            .alpn()
            .is_some_and(|mut all| all.any(|one| one == ACME));
        let slot = if is_challenge {
            &self.challenge
        } else {
            &self.shown
        };
        slot.read().unwrap_or_else(PoisonError::into_inner).clone()
    }
}
