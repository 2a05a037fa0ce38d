use std::time::Duration;

use axum::routing::{get, post};
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpStream,
    sync::oneshot,
};

use super::*;

fn endpoint() -> Endpoint {
    Endpoint {
        listen: SocketAddr::from(([127, 0, 0, 1], 0)),
        tls: None,
    }
}

async fn server(routes: Router) -> (Http, oneshot::Sender<()>) {
    let (stop, stopped) = oneshot::channel();
    let stopped = async {
        let _ = stopped.await;
    };
    let timeouts = Timeouts {
        head: Duration::from_millis(200),
        answer: Duration::from_millis(200),
    };
    let http = serve_with(endpoint(), routes, timeouts, stopped).await;
    (http.unwrap(), stop)
}

async fn say(address: SocketAddr, text: &str) -> String {
    let mut stream = TcpStream::connect(address).await.unwrap();
    stream.write_all(text.as_bytes()).await.unwrap();
    let mut answer = String::new();
    stream.read_to_string(&mut answer).await.unwrap();
    answer
}

#[tokio::test]
async fn a_request_is_answered_and_a_stop_ends_the_server() {
    let routes = Router::new().route("/", get(|| async { "hello" }));
    let (http, stop) = server(routes).await;
    let request = "GET / HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n";
    assert!(say(http.address(), request).await.ends_with("hello"));
    stop.send(()).unwrap();
    http.join().await.unwrap();
}

#[tokio::test]
async fn whoever_never_ends_a_head_is_hung_up_on() {
    let (http, _stop) = server(Router::new()).await;
    assert_eq!(say(http.address(), "GET / HTTP/1.1\r\nhost: ").await, "");
}

#[tokio::test]
async fn whoever_never_ends_a_body_is_told_so() {
    let read = |body: Body| async {
        let _ = axum::body::to_bytes(body, 10).await;
    };
    let (http, _stop) = server(Router::new().route("/", post(read))).await;
    let request = "POST / HTTP/1.1\r\nhost: a\r\ncontent-length: 5\r\nconnection: close\r\n\r\nab";
    let answer = say(http.address(), request).await;
    assert!(
        answer.starts_with("HTTP/1.1 504") && answer.contains("http.time"),
        "{answer}"
    );
}

#[tokio::test]
async fn nothing_is_served_in_clear_to_the_network() {
    let outside = Endpoint {
        listen: SocketAddr::from(([0, 0, 0, 0], 0)),
        ..endpoint()
    };
    let refused = serve(outside, Router::new(), async {}).await;
    assert!(matches!(refused, Err(HttpError::PlainOutside(_))));
    let folder = tempfile::tempdir().unwrap();
    let files = ["certificate.pem", "key.pem"].map(|name| folder.path().join(name));
    std::fs::write(&files[0], "no certificate").unwrap();
    let [certificate, key] = files;
    let unfit = Endpoint {
        tls: Some((certificate.clone(), key)),
        ..endpoint()
    };
    match serve(unfit, Router::new(), async {}).await {
        Err(HttpError::TlsFile { path, .. }) => assert_eq!(path, certificate),
        other => panic!("{other:?}"),
    }
}

#[tokio::test]
async fn a_phone_that_knows_the_certificate_talks_in_secret() {
    let made = rcgen::generate_simple_self_signed(vec!["localhost".to_owned()]).unwrap();
    let folder = tempfile::tempdir().unwrap();
    let files = ["certificate.pem", "key.pem"].map(|name| folder.path().join(name));
    std::fs::write(&files[0], made.cert.pem()).unwrap();
    std::fs::write(&files[1], made.signing_key.serialize_pem()).unwrap();
    let [certificate, key] = files;
    let secret = Endpoint {
        tls: Some((certificate, key)),
        ..endpoint()
    };
    let routes = Router::new().route("/", get(|| async { "hello" }));
    let (_stop, stopped) = oneshot::channel::<()>();
    let stopped = async {
        let _ = stopped.await;
    };
    let http = serve(secret, routes, stopped).await.unwrap();

    let mut known = rustls::RootCertStore::empty();
    known.add(made.cert.der().clone()).unwrap();
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let client = rustls::ClientConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .unwrap()
        .with_root_certificates(known)
        .with_no_client_auth();
    let stream = TcpStream::connect(http.address()).await.unwrap();
    let name = "localhost".try_into().unwrap();
    let connector = tokio_rustls::TlsConnector::from(Arc::new(client));
    let mut stream = connector.connect(name, stream).await.unwrap();
    let request = b"GET / HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n";
    stream.write_all(request).await.unwrap();
    let mut answer = Vec::new();
    // The server may hang up without a word.
    let _ = stream.read_to_end(&mut answer).await;
    assert!(answer.ends_with(b"hello"));
}

#[tokio::test]
async fn an_upload_is_waited_for_while_it_makes_progress_but_not_if_it_trickles() {
    // At least four seconds, where the handler has three.
    let is_answered = async |piece: usize| {
        let (sender, pieces) = tokio::sync::mpsc::channel::<io::Result<Vec<u8>>>(1);
        tokio::spawn(async move {
            for _ in 0..80 {
                tokio::time::sleep(Duration::from_millis(50)).await;
                let _ = sender.send(Ok(vec![0; piece])).await;
            }
        });
        let body = Body::from_stream(tokio_stream::wrappers::ReceiverStream::new(pieces));
        let read = |request: Request| axum::body::to_bytes(request.into_body(), usize::MAX);
        let answer = handling::answer(Request::new(body), Duration::from_secs(3), read);
        answer.await.is_some()
    };
    assert_eq!(
        tokio::join!(is_answered(40_000), is_answered(1)),
        (true, false)
    );
}

#[test]
fn a_handler_that_blocks_holds_up_no_other_request() {
    let mut builder = tokio::runtime::Builder::new_multi_thread();
    let runtime = builder.worker_threads(1).enable_all().build().unwrap();
    let meeting = Arc::new(std::sync::Barrier::new(2));
    let (met, has_met) = std::sync::mpsc::channel();
    // Neither request ends unless the other one is handled meanwhile.
    let meet = move || async move {
        meeting.wait();
        met.send(()).unwrap();
    };
    let (http, _stop) = runtime.block_on(server(Router::new().route("/", get(meet))));
    let _requests = [(); 2].map(|()| {
        let mut stream = std::net::TcpStream::connect(http.address()).unwrap();
        io::Write::write_all(&mut stream, b"GET / HTTP/1.1\r\nhost: a\r\n\r\n").unwrap();
        stream
    });
    let outcome = has_met.recv_timeout(Duration::from_secs(20));
    runtime.shutdown_background();
    outcome.unwrap();
}
