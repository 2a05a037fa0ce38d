//! Against the fake Electrum server behind TLS on loopback.

use std::{net::TcpListener, path::Path};

use rcgen::{BasicConstraints, CertificateParams, IsCa, KeyPair};
use tempfile::TempDir;
use tokio_rustls::{
    TlsAcceptor,
    rustls::{ServerConfig, pki_types::PrivateKeyDer},
};

use super::{super::fake::Server, *};
use crate::{Backend, Backends, ChainAdaptor, ChainSource, Electrum, Hint, Hints};

const WAIT: Duration = Duration::from_secs(20);

/// Writes a certificate as `openssl req -x509` makes it: its own authority, for no host name.
fn self_signed(file: &Path) -> ServerConfig {
    let key = KeyPair::generate().unwrap();
    let mut params = CertificateParams::default();
    params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    let certificate = params.self_signed(&key).unwrap();
    std::fs::write(file, certificate.pem()).unwrap();
    let key = PrivateKeyDer::try_from(key.serialize_der()).unwrap();
    ServerConfig::builder_with_provider(Arc::new(ring::default_provider()))
        .with_safe_default_protocol_versions()
        .unwrap()
        .with_no_client_auth()
        .with_single_cert(vec![certificate.der().clone()], key)
        .unwrap()
}

/// Puts TLS in front of `server`, and returns the settings that pin its certificate.
fn behind_tls(server: &Server, folder: &TempDir) -> ElectrumConfig {
    let certificate = folder.path().join("server.crt");
    let acceptor = TlsAcceptor::from(Arc::new(self_signed(&certificate)));
    let plain = server.config().url.replace("tcp://", "");
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    listener.set_nonblocking(true).unwrap();
    let url = format!("ssl://{}", listener.local_addr().unwrap());
    let relay = async move {
        let listener = tokio::net::TcpListener::from_std(listener).unwrap();
        while let Ok((client, _)) = listener.accept().await {
            let (acceptor, plain) = (acceptor.clone(), plain.clone());
            tokio::spawn(async move {
                let mut client = acceptor.accept(client).await?;
                let mut server = tokio::net::TcpStream::connect(plain).await?;
                tokio::io::copy_bidirectional(&mut client, &mut server).await
            });
        }
    };
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_io()
        .build()
        .unwrap();
    std::thread::spawn(move || runtime.block_on(relay));
    ElectrumConfig {
        key: "chain".to_owned(),
        url,
        certificate: Some(certificate),
    }
}

fn adaptor(config: ElectrumConfig) -> ChainAdaptor {
    ChainAdaptor::new(&Backends::from(Backend::Electrum(config))).unwrap()
}

/// Why the first call to the server fails.
fn failure(config: &ElectrumConfig) -> String {
    let opened = super::super::Session::open(config);
    match opened.unwrap_err() {
        ChainError::Unreachable(why) => why,
        other => panic!("{other}"),
    }
}

#[test]
fn a_payment_is_followed_over_tls() {
    let (server, folder) = (Server::start(), tempfile::tempdir().unwrap());
    // Their headers take several TLS records.
    (0..500).for_each(|_| server.mine(None));
    let adaptor = adaptor(behind_tls(&server, &folder));
    let mut hints = adaptor.hints(&zmq::Context::new()).unwrap().remove(0);
    // A wait may end early.
    let next = |hints: &mut Hints| (0..100).find_map(|_| hints.next(WAIT));
    assert_eq!(adaptor.tip().unwrap().height, 500);
    let scripts: Vec<Vec<u8>> = (0..300).map(|n| format!("script {n}").into()).collect();
    adaptor.follow(&scripts).unwrap();
    while hints.next(Duration::ZERO).is_some() {}

    let paid = server.pay(&scripts[7]);
    assert!(matches!(next(&mut hints), Some(Hint::Gap { .. })));
    while hints.next(Duration::ZERO).is_some() {}
    server.mine(Some(paid));
    assert!(next(&mut hints).is_some());
    let tip = adaptor.tip().unwrap();
    let block = adaptor.block(tip.height, tip.hash).unwrap();
    assert_eq!(block.transactions[0].txid, paid);
    assert_eq!(server.state().sessions(), 1);
}

#[test]
fn nothing_is_sent_to_a_server_whose_certificate_is_not_trusted() {
    let (server, folder) = (Server::start(), tempfile::tempdir().unwrap());
    let mut config = behind_tls(&server, &folder);
    let other = folder.path().join("other.crt");
    self_signed(&other);
    config.certificate = Some(other);
    let why = failure(&config);
    assert!(
        why.contains("another certificate than chain.certificate"),
        "{why}"
    );

    config.certificate = None;
    let why = failure(&config);
    assert!(why.contains("set `certificate`"), "{why}");
    assert_eq!(server.state().sessions(), 0);
}

#[test]
fn wrong_settings_are_refused_by_name() {
    let folder = tempfile::tempdir().unwrap();
    let (good, missing) = (folder.path().join("a.crt"), folder.path().join("b.crt"));
    self_signed(&good);
    for (url, certificate, expected) in [
        ("tcp://127.0.0.1:50001", None, None),
        ("ssl://localhost:50002", None, None),
        ("ssl://[::1]:50002", Some(&good), None),
        ("ssl://localhost", None, Some("chain.url")),
        ("ssl://no name:50002", None, Some("chain.url")),
        ("https://localhost:50002", None, Some("chain.url")),
        (
            "tcp://127.0.0.1:50001",
            Some(&good),
            Some("chain.certificate"),
        ),
        (
            "ssl://localhost:50002",
            Some(&missing),
            Some("chain.certificate"),
        ),
    ] {
        let config = ElectrumConfig {
            key: "chain".to_owned(),
            url: url.to_owned(),
            certificate: certificate.cloned(),
        };
        let refused = Electrum::new(&config, None).err().map(|error| match error {
            ChainError::Config { field, .. } => field,
            other => panic!("{other}"),
        });
        assert_eq!(refused.as_deref(), expected, "{url}");
    }
}
