//! A certificate in files, which a program such as certbot may replace at any time.

use std::{
    fs,
    os::unix::fs::MetadataExt,
    path::PathBuf,
    sync::{Arc, Mutex, PoisonError},
};

use tokio_rustls::{
    TlsAcceptor,
    rustls::{
        ServerConfig,
        crypto::ring,
        pki_types::{CertificateDer, PrivateKeyDer, pem::PemObject},
        server::{ClientHello, ResolvesServerCert},
        sign::CertifiedKey,
    },
};

use crate::HttpError;

/// The PEM files of the certificate chain and its key.
type Files = (PathBuf, PathBuf);
type Versions = [Option<(u64, u64, i64, i64)>; 2];

#[derive(Debug)]
struct Reloading {
    files: Files,
    loaded: Mutex<(Versions, Arc<CertifiedKey>)>,
}

fn versions((chain, key): &Files) -> Versions {
    [chain, key].map(|file| {
        fs::metadata(file)
            .ok()
            .map(|it| (it.ino(), it.len(), it.ctime(), it.ctime_nsec()))
    })
}

impl Reloading {
    fn new(files: &Files) -> Result<Self, HttpError> {
        Ok(Self {
            loaded: Mutex::new((versions(files), load(files)?)),
            files: files.clone(),
        })
    }

    fn current(&self) -> Arc<CertifiedKey> {
        let (now, mut loaded) = (
            versions(&self.files),
            self.loaded.lock().unwrap_or_else(PoisonError::into_inner),
        );
        if std::mem::replace(&mut loaded.0, now) != now {
            match load(&self.files) {
                Ok(new) => loaded.1 = new,
                Err(error) => tracing::warn!(%error, "the previous certificate stays in use"),
            }
        }
        Arc::clone(&loaded.1)
    }
}

impl ResolvesServerCert for Reloading {
    fn resolve(&self, _: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        Some(self.current())
    }
}

fn load((chain, key): &Files) -> Result<Arc<CertifiedKey>, HttpError> {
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
    let both = CertifiedKey::from_der(certificates, secret, &ring::default_provider());
    both.map(Arc::new).map_err(HttpError::Tls)
}

/// Takes TLS connections with the certificate that is in these files at that moment.
pub(crate) fn acceptor(files: &Files, protocols: &[&[u8]]) -> Result<TlsAcceptor, HttpError> {
    let mut config = ServerConfig::builder_with_provider(Arc::new(ring::default_provider()))
        .with_safe_default_protocol_versions()
        .map_err(HttpError::Tls)?
        .with_no_client_auth()
        .with_cert_resolver(Arc::new(Reloading::new(files)?));
    config.alpn_protocols = protocols.iter().map(|name| name.to_vec()).collect();
    Ok(TlsAcceptor::from(Arc::new(config)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_renewed_certificate_is_served_once_its_key_is_there_too() {
        let folder = tempfile::tempdir().unwrap();
        let files = (folder.path().join("chain"), folder.path().join("key"));
        let [old, new] = ["old", "new"]
            .map(|name| rcgen::generate_simple_self_signed([name.to_owned()]).unwrap());
        let replace = |file: &PathBuf, text: String| {
            fs::write(file.with_extension("new"), text).unwrap();
            fs::rename(file.with_extension("new"), file).unwrap();
        };
        replace(&files.0, old.cert.pem());
        replace(&files.1, old.signing_key.serialize_pem());
        let served = Reloading::new(&files).unwrap();
        replace(&files.0, new.cert.pem());
        assert_eq!(&served.current().cert[0], old.cert.der());
        replace(&files.1, new.signing_key.serialize_pem());
        assert_eq!(&served.current().cert[0], new.cert.der());
    }
}
