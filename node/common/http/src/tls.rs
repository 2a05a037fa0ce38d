//! The certificate of a server.

use std::{path::PathBuf, sync::Arc};

use tokio_rustls::{
    TlsAcceptor,
    rustls::{
        ServerConfig,
        crypto::ring,
        pki_types::{CertificateDer, PrivateKeyDer, pem::PemObject},
    },
};

use crate::HttpError;

/// Takes TLS connections by the certificate chain and key in these PEM files.
pub(crate) fn acceptor(
    (chain, key): &(PathBuf, PathBuf),
    protocols: &[&[u8]],
) -> Result<TlsAcceptor, HttpError> {
    let unfit = |path: &PathBuf, problem: String| HttpError::TlsFile {
        path: path.clone(),
        problem,
    };
    let certificates = CertificateDer::pem_file_iter(chain).and_then(Iterator::collect);
    let certificates: Vec<CertificateDer<'static>> =
        certificates.map_err(|error| unfit(chain, error.to_string()))?;
    if certificates.is_empty() {
        return Err(unfit(chain, "there is no certificate in it".to_owned()));
    }
    let secret =
        PrivateKeyDer::from_pem_file(key).map_err(|error| unfit(key, error.to_string()))?;
    let mut config = ServerConfig::builder_with_provider(Arc::new(ring::default_provider()))
        .with_safe_default_protocol_versions()
        .map_err(HttpError::Tls)?
        .with_no_client_auth()
        .with_single_cert(certificates, secret)
        .map_err(HttpError::Tls)?;
    config.alpn_protocols = protocols.iter().map(|name| name.to_vec()).collect();
    Ok(TlsAcceptor::from(Arc::new(config)))
}
