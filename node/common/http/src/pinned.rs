//! TLS to a server that must show exactly one certificate.
//!
//! LND and most Electrum servers sign their own certificate. Adding it as a root would not work:
//! rustls refuses a server certificate that is also an authority, or that does not name the host.
//! A pinned certificate is accepted whatever its names and dates are.

use std::{error::Error, path::Path, sync::Arc};

use tokio_rustls::rustls::{
    self, ClientConfig, DigitallySignedStruct, SignatureScheme,
    client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier},
    crypto::{self, WebPkiSupportedAlgorithms},
    pki_types::{CertificateDer, ServerName, UnixTime, pem::PemObject},
};

/// Trusts whoever holds the key of the certificate in a PEM file, and nobody else. Error messages
/// refer to the file by the name of its `setting`.
///
/// # Errors
/// The file cannot be read or holds no certificate.
pub fn config(file: &Path, setting: &str) -> Result<ClientConfig, Box<dyn Error>> {
    let text = std::fs::read_to_string(file)?;
    let certificate =
        CertificateDer::from_pem_slice(text.trim_start_matches('\u{feff}').as_bytes());
    let provider = crypto::ring::default_provider();
    let pinned = Pinned {
        certificate: certificate.map_err(|_| "this is no certificate in PEM")?,
        setting: setting.to_owned(),
        algorithms: provider.signature_verification_algorithms,
    };
    Ok(ClientConfig::builder_with_provider(Arc::new(provider))
        .with_safe_default_protocol_versions()?
        .dangerous()
        .with_custom_certificate_verifier(Arc::new(pinned))
        .with_no_client_auth())
}

#[derive(Debug)]
struct Pinned {
    certificate: CertificateDer<'static>,
    setting: String,
    algorithms: WebPkiSupportedAlgorithms,
}

impl ServerCertVerifier for Pinned {
    fn verify_server_cert(
        &self,
        shown: &CertificateDer<'_>,
        _: &[CertificateDer<'_>],
        _: &ServerName<'_>,
        _: &[u8],
        _: UnixTime,
    ) -> Result<ServerCertVerified, rustls::Error> {
        if *shown != self.certificate {
            let message = format!("another certificate than {}", self.setting);
            return Err(rustls::Error::General(message));
        }
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        shown: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        crypto::verify_tls12_signature(message, shown, signed, &self.algorithms)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        shown: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        crypto::verify_tls13_signature(message, shown, signed, &self.algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }
}
