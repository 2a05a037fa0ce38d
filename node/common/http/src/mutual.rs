//! TLS 1.3 in which both ends show a bare Ed25519 key (RFC 7250), and no authority is asked.
//!
//! The handshake proves that the other end holds its key. **The caller must check whose key that
//! is** before sending or trusting anything.

use std::{future::Future, io, net::SocketAddr, sync::Arc};

use tokio::{net::TcpStream, task::JoinSet};
use tokio_rustls::{
    TlsAcceptor, TlsConnector,
    rustls::{
        self, ClientConfig, CommonState, DigitallySignedStruct, DistinguishedName, ServerConfig,
        SignatureScheme,
        client::{
            AlwaysResolvesClientRawPublicKeys, Resumption,
            danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier},
        },
        crypto::{ring, verify_tls13_signature_with_raw_key},
        pki_types::{
            CertificateDer, PrivatePkcs8KeyDer, ServerName, SubjectPublicKeyInfoDer, UnixTime,
        },
        server::{
            AlwaysResolvesServerRawPublicKeys,
            danger::{ClientCertVerified, ClientCertVerifier},
        },
        sign::CertifiedKey,
        version::TLS13,
    },
};

use crate::{Client, Entrance, Http, HttpError, Rates, Stream, handshake, limits};

/// What stands before an Ed25519 key in DER (RFC 8410): a public one, and a seed.
const PUBLIC: &[u8] = b"\x30\x2a\x30\x05\x06\x03\x2b\x65\x70\x03\x21\x00";
const PRIVATE: &[u8] = b"\x30\x2e\x02\x01\x00\x30\x05\x06\x03\x2b\x65\x70\x04\x22\x04\x20";

/// A connection, and the key that its other end holds.
pub type Met = (Box<dyn Stream>, [u8; 32]);

/// One end of a mutual TLS connection, as client or server.
#[derive(Clone)]
pub struct Mutual {
    server: TlsAcceptor,
    client: TlsConnector,
}

/// Takes whoever signs the handshake with the key that they show.
#[derive(Debug)]
struct AnyKeyVerifier;

type Verdict<T> = Result<T, rustls::Error>;

fn signed(
    message: &[u8],
    key: &CertificateDer<'_>,
    signature: &DigitallySignedStruct,
) -> Verdict<HandshakeSignatureValid> {
    let algorithms = ring::default_provider().signature_verification_algorithms;
    verify_tls13_signature_with_raw_key(
        message,
        &SubjectPublicKeyInfoDer::from(key.as_ref()),
        signature,
        &algorithms,
    )
}

/// What both verifiers have.
macro_rules! verifier_methods {
    () => {
        fn verify_tls12_signature(
            &self,
            _: &[u8],
            _: &CertificateDer<'_>,
            _: &DigitallySignedStruct,
        ) -> Verdict<HandshakeSignatureValid> {
            Err(rustls::PeerIncompatible::Tls12NotOffered.into())
        }

        fn verify_tls13_signature(
            &self,
            message: &[u8],
            key: &CertificateDer<'_>,
            signature: &DigitallySignedStruct,
        ) -> Verdict<HandshakeSignatureValid> {
            signed(message, key, signature)
        }

        fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
            vec![SignatureScheme::ED25519]
        }

        fn requires_raw_public_keys(&self) -> bool {
            true
        }
    };
}

impl ServerCertVerifier for AnyKeyVerifier {
    fn verify_server_cert(
        &self,
        _: &CertificateDer<'_>,
        _: &[CertificateDer<'_>],
        _: &ServerName<'_>,
        _: &[u8],
        _: UnixTime,
    ) -> Verdict<ServerCertVerified> {
        Ok(ServerCertVerified::assertion())
    }

    verifier_methods!();
}

impl ClientCertVerifier for AnyKeyVerifier {
    fn root_hint_subjects(&self) -> &[DistinguishedName] {
        &[]
    }

    fn verify_client_cert(
        &self,
        _: &CertificateDer<'_>,
        _: &[CertificateDer<'_>],
        _: UnixTime,
    ) -> Verdict<ClientCertVerified> {
        Ok(ClientCertVerified::assertion())
    }

    verifier_methods!();
}

fn key_of(connection: &CommonState) -> io::Result<[u8; 32]> {
    let shown = connection.peer_certificates().and_then(<[_]>::first);
    let key = shown.and_then(|der| der.strip_prefix(PUBLIC)?.try_into().ok());
    key.ok_or_else(|| io::Error::other("the other end shows no Ed25519 key"))
}

impl Mutual {
    /// Sets up TLS to sign with this seed and present this public key.
    ///
    /// # Errors
    /// If TLS cannot be set up.
    pub fn new(seed: &[u8; 32], public: &[u8; 32]) -> Result<Self, HttpError> {
        let signer =
            ring::sign::any_eddsa_type(&PrivatePkcs8KeyDer::from([PRIVATE, seed].concat()))
                .map_err(HttpError::Tls)?;
        let key = Arc::new(CertifiedKey::new(
            vec![[PUBLIC, public].concat().into()],
            signer,
        ));
        let provider = Arc::new(ring::default_provider());
        let server = ServerConfig::builder_with_provider(Arc::clone(&provider))
            .with_protocol_versions(&[&TLS13]);
        let mut server = server
            .map_err(HttpError::Tls)?
            .with_client_cert_verifier(Arc::new(AnyKeyVerifier))
            .with_cert_resolver(Arc::new(AlwaysResolvesServerRawPublicKeys::new(
                Arc::clone(&key),
            )));
        server.send_tls13_tickets = 0;
        let client =
            ClientConfig::builder_with_provider(provider).with_protocol_versions(&[&TLS13]);
        let mut client = client
            .map_err(HttpError::Tls)?
            .dangerous()
            .with_custom_certificate_verifier(Arc::new(AnyKeyVerifier))
            .with_client_cert_resolver(Arc::new(AlwaysResolvesClientRawPublicKeys::new(key)));
        client.resumption = Resumption::disabled();
        Ok(Self {
            server: Arc::new(server).into(),
            client: Arc::new(client).into(),
        })
    }

    /// Connects to `HOST:PORT`. The caller must apply a timeout.
    ///
    /// # Errors
    /// If the connection fails, or the peer presents no key.
    pub async fn connect(&self, endpoint: &str) -> io::Result<Met> {
        let stream = TcpStream::connect(endpoint).await?;
        stream.set_nodelay(true)?;
        let stream = self
            .client
            .connect(stream.peer_addr()?.ip().into(), stream)
            .await?;
        let key = key_of(stream.get_ref().1)?;
        Ok((Box::new(stream), key))
    }

    /// Hands each connection to `talk` until `shutdown` ends, which cuts them off.
    ///
    /// # Errors
    /// If the address cannot be bound.
    pub fn serve<F: Future<Output = ()> + Send + 'static>(
        &self,
        listen: SocketAddr,
        talk: impl Fn(Met) -> F + Send + Sync + 'static,
        shutdown: impl Future<Output = ()> + Send + 'static,
    ) -> Result<Http, HttpError> {
        let bind = |source| HttpError::Bind { listen, source };
        let entrance = Entrance::bind(listen, limits::CONNECTIONS_EACH_MAX).map_err(bind)?;
        let (address, tls, talk) = (
            entrance.address().map_err(bind)?,
            self.server.clone(),
            Arc::new(talk),
        );
        let task = tokio::spawn(async move {
            let (mut open, rates) = (JoinSet::new(), Rates::default());
            tokio::pin!(shutdown);
            loop {
                let stream = tokio::select! {
                    stream = entrance.next() => stream,
                    Some(_) = open.join_next() => continue,
                    () = &mut shutdown => return open.shutdown().await,
                };
                if rates.allow(Client::of(stream.peer.ip(), &axum::http::HeaderMap::new())) {
                    let (tls, talk) = (tls.clone(), Arc::clone(&talk));
                    open.spawn(async move {
                        let stream = handshake::accept(&tls, stream, limits::TIMEOUTS.head).await?;
                        let key = key_of(stream.get_ref().1)?;
                        talk((stream, key)).await;
                        io::Result::Ok(())
                    });
                }
            }
        });
        Ok(Http { address, task })
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use tokio::sync::mpsc;

    use super::*;

    fn public(seed: u8) -> [u8; 32] {
        let key = ring::sign::any_eddsa_type(&[PRIVATE, &[seed; 32]].concat().into()).unwrap();
        key.public_key().unwrap()[PUBLIC.len()..]
            .try_into()
            .unwrap()
    }

    fn listen(end: &Mutual) -> (String, mpsc::UnboundedReceiver<[u8; 32]>) {
        let (key_sender, key_receiver) = mpsc::unbounded_channel();
        let talk = move |(_, key): Met| {
            key_sender.send(key).unwrap();
            std::future::ready(())
        };
        let http = end
            .serve(([127, 0, 0, 1], 0).into(), talk, std::future::pending())
            .unwrap();
        (http.address().to_string(), key_receiver)
    }

    #[tokio::test]
    async fn each_end_learns_the_others_key_and_nobody_shows_one_that_is_not_theirs() {
        let end = |seed, shown| Mutual::new(&[seed; 32], &public(shown)).unwrap();
        let (address, mut met) = listen(&end(1, 1));
        let _pretender = end(3, 2).connect(&address).await;
        assert!(
            tokio::time::timeout(Duration::from_millis(300), met.recv())
                .await
                .is_err()
        );
        let (_stream, key) = end(2, 2).connect(&address).await.unwrap();
        assert_eq!((key, met.recv().await), (public(1), Some(public(2))));
        assert!(end(2, 2).connect(&listen(&end(3, 1)).0).await.is_err());
    }
}
