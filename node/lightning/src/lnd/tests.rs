//! Against a stand-in whose answers are written after LND's API description.

use std::{
    fs,
    io::{self, BufRead, BufReader, Read, Write},
    net::TcpListener,
    sync::{
        Arc,
        mpsc::{Receiver, channel},
    },
    thread,
};

use rcgen::{BasicConstraints, Certificate, CertificateParams, IsCa, KeyPair};
use tempfile::TempDir;
use tokio_rustls::rustls::{ServerConfig, ServerConnection, StreamOwned, pki_types::PrivateKeyDer};

use super::*;

const HASH: Hash = [0xfb; 32];
const HASH_BASE64: &str = "+/v7+/v7+/v7+/v7+/v7+/v7+/v7+/v7+/v7+/v7+/s=";

/// Its own authority, as LND makes it.
fn certificate() -> (Certificate, KeyPair) {
    let key = KeyPair::generate().unwrap();
    let mut params = CertificateParams::new(["lnd".to_owned()]).unwrap();
    params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    (params.self_signed(&key).unwrap(), key)
}

fn request(from: impl Read) -> io::Result<(String, Value)> {
    let (mut from, mut head) = (BufReader::new(from), String::new());
    while from.read_line(&mut head)? > 2 {}
    let length = head
        .lines()
        .find_map(|line| line.strip_prefix("content-length: "));
    let mut body = vec![0; length.map_or(0, |text| text.parse().unwrap())];
    from.read_exact(&mut body)?;
    Ok((head, serde_json::from_slice(&body).unwrap_or_default()))
}

/// Gives these answers in turn, and reports what it was asked.
fn lnd(answers: Vec<(u16, Value)>) -> (Lnd, Receiver<(String, Value)>, TempDir) {
    let (folder, (certificate, key)) = (tempfile::tempdir().unwrap(), certificate());
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let settings = Settings {
        url: format!("https://{}/", listener.local_addr().unwrap()),
        certificate: folder.path().join("tls.cert"),
        macaroon: folder.path().join("macaroon"),
    };
    fs::write(&settings.certificate, certificate.pem()).unwrap();
    fs::write(&settings.macaroon, [2, 1, 0xff]).unwrap();
    let key = PrivateKeyDer::try_from(key.serialize_der()).unwrap();
    let tls = ServerConfig::builder()
        .with_no_client_auth()
        .with_single_cert(vec![certificate.der().clone()], key);
    let (tls, (request_sender, asked)) = (Arc::new(tls.unwrap()), channel());
    thread::spawn(move || {
        for (status, body) in answers {
            let mut stream = StreamOwned::new(
                ServerConnection::new(tls.clone()).unwrap(),
                listener.accept().unwrap().0,
            );
            let Ok(request) = request(&mut stream) else {
                continue;
            };
            request_sender.send(request).unwrap();
            let length = body.to_string().len();
            let answer = format!(
                "HTTP/1.1 {status} X\r\nconnection: close\r\ncontent-length: {length}\r\n\r\n{body}"
            );
            stream.write_all(answer.as_bytes()).unwrap();
        }
    });
    (Lnd::new(settings), asked, folder)
}

fn channels() -> (u16, Value) {
    let channel = |active, private, balance| {
        let limits = json!({"chan_reserve_sat": "1000", "max_pending_amt_msat": "30000000"});
        json!({"active": active, "private": private, "remote_balance": balance, "remote_constraints": limits})
    };
    (
        200,
        json!({"channels": [channel(true, true, "51000"), channel(true, false, "2000"), channel(false, false, "900000")]}),
    )
}

#[test]
fn an_invoice_is_made_settled_and_cancelled_by_its_hash() {
    let (made, done) = ((200, json!({"payment_request": "lnbc1"})), (200, json!({})));
    let (lnd, asked, _folder) = lnd(vec![channels(), made, done.clone(), done]);
    let wanted = Wanted {
        hash: HASH,
        sats: Sats(1500),
        memo: "Hall".into(),
        description_hash: Some(HASH),
        expiry_s: 600,
    };
    assert_eq!(lnd.invoice(&wanted).unwrap(), "lnbc1");
    lnd.claim(&HASH).unwrap();
    lnd.fail(&HASH).unwrap();
    let hold = json!({"hash": HASH_BASE64, "value": "1500", "memo": "Hall", "description_hash": HASH_BASE64, "expiry": "600", "cltv_expiry": "80", "private": true});
    for (line, expected) in [
        ("GET /v1/channels ", Value::Null),
        ("POST /v2/invoices/hodl ", hold),
        (
            "POST /v2/invoices/settle ",
            json!({"preimage": HASH_BASE64}),
        ),
        (
            "POST /v2/invoices/cancel ",
            json!({"payment_hash": HASH_BASE64}),
        ),
    ] {
        let (head, body) = asked.recv().unwrap();
        assert!(
            head.starts_with(line) && head.contains("grpc-metadata-macaroon: 0201ff\r\n"),
            "{head}"
        );
        assert_eq!(body, expected);
    }
}

#[test]
fn the_earliest_part_sets_the_deadline_and_no_failure_counts_as_a_return() {
    let part = |state, expiry| json!({"state": state, "expiry_height": expiry});
    let parts = [
        part("CANCELED", 150),
        part("ACCEPTED", 190),
        part("ACCEPTED", 183),
    ];
    let (answers, expected): (Vec<_>, Vec<_>) = [
        (
            (200, json!({"state": "OPEN", "htlcs": parts})),
            Some(Hold::Unpaid),
        ),
        (
            (200, json!({"state": "ACCEPTED", "htlcs": parts})),
            Some(Hold::Held {
                deadline_height: 143,
            }),
        ),
        ((200, json!({"state": "SETTLED"})), Some(Hold::Claimed)),
        ((200, json!({"state": "CANCELED"})), Some(Hold::Returned)),
        (
            (
                404,
                json!({"code": 5, "message": "unable to locate invoice"}),
            ),
            Some(Hold::Returned),
        ),
        ((404, json!({"code": 5, "message": "Not Found"})), None),
        ((500, json!({"code": 2, "message": "wallet locked"})), None),
    ]
    .into_iter()
    .unzip();
    let (lnd, _asked, _folder) = lnd(answers);
    for expected in expected {
        assert_eq!(lnd.held(&HASH).ok(), expected);
    }
}

#[test]
fn liquidity_is_that_of_active_channels_less_their_reserves() {
    let (lnd, _asked, _folder) = lnd(vec![
        (200, json!({"synced_to_chain": true})),
        (200, json!({})),
        channels(),
    ]);
    let liquidity = lnd.liquidity().unwrap();
    assert_eq!(
        (liquidity.inbound_sats(), liquidity.payment_sats_max()),
        (Sats(51_000), Sats(30_000))
    );
}

#[test]
fn the_macaroon_goes_only_to_the_holder_of_the_certificate_which_may_be_renewed() {
    let (lnd, asked, folder) = lnd(vec![(200, json!({})); 2]);
    let file = folder.path().join("tls.cert");
    let right = fs::read_to_string(&file).unwrap();
    fs::write(&file, certificate().0.pem()).unwrap();
    let error = lnd.fail(&HASH).unwrap_err().to_string();
    assert!(
        error.contains("another certificate") && asked.try_recv().is_err(),
        "{error}"
    );
    // Both as an editor on Windows saves them.
    fs::write(&file, format!("\u{feff}{right}").replace('\n', "\r\n")).unwrap();
    fs::write(folder.path().join("macaroon"), "\u{feff}0201FF\r\n").unwrap();
    lnd.fail(&HASH).unwrap();
    assert!(asked.recv().unwrap().0.contains("macaroon: 0201ff\r\n"));
}
