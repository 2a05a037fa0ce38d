//! The proxy between a client and an add-on that both speak HTTP by hand.

use axum::Router;
use futures_util::{SinkExt, StreamExt};
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpListener,
};
use tokio_tungstenite::tungstenite::Message;

use super::*;
use crate::runtimes::{Spec, addon::Leave, limits::CONNECTIONS_EACH_MAX};

const VISIT: Visit = Visit {
    prefix: "/addons/T",
    rest: "/page?a=1",
    member: "ann",
};

async fn addon() -> (Arc<Addon>, TcpListener) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let spec = Spec {
        name: "a/b".to_owned(),
        revision: 1,
        memory_mib: 8,
        cpu_percent: 1,
        sandbox: Sandbox::Container {
            image: String::new(),
            command: Vec::new(),
            environment: Vec::new(),
            port: 1,
            health_path: String::new(),
            network: false,
        },
    };
    let addon = Arc::new(Addon::new("one", spec));
    addon.set_pages(listener.local_addr().ok());
    (addon, listener)
}

/// A connection to a node that forwards all to `addon`.
async fn client(addon: Arc<Addon>) -> TcpStream {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    let routes = Router::new().fallback(async move |request: Request| {
        Proxy::new().forward(addon, &VISIT, request).await.unwrap()
    });
    tokio::spawn(async { axum::serve(listener, routes).await });
    TcpStream::connect(address).await.unwrap()
}

async fn send(stream: &mut TcpStream, text: &str) {
    let text = text.replace('\n', "\r\n");
    stream.write_all(text.as_bytes()).await.unwrap();
}

/// The lines up to `end`, sorted, but for empty ones and the date.
async fn read(stream: &mut TcpStream, end: &str) -> Vec<String> {
    let mut text = String::new();
    while !text.ends_with(end) {
        text.push(stream.read_u8().await.unwrap().into());
    }
    let lines = text
        .lines()
        .filter(|it| !it.is_empty() && !it.starts_with("date"));
    let mut lines: Vec<String> = lines.map(String::from).collect();
    lines.sort();
    lines
}

#[tokio::test]
async fn an_addon_learns_no_credential_and_sets_nothing_that_lasts() {
    let (addon, listener) = addon().await;
    let mut client = client(addon).await;
    let request = "POST /whatever HTTP/1.1\nHost: node\nAuthorization: secret\nCookie: secret\n\
        X-Dctrl-Member: bob\nX_Dctrl_Member: bob\nX-Forwarded-For: a\nProxy-Authorization: secret\n\
        Connection: upgrade, X-Hop, X-Dctrl-Member\nX-Hop: 1\nUpgrade: h2c\nRange: bytes=1-\n\
        Content-Length: 4\n\nbody";
    send(&mut client, request).await;
    let mut server = listener.accept().await.unwrap().0;
    let expected = [
        "Content-Length: 4",
        &format!("Host: {}", listener.local_addr().unwrap()),
        "POST /page?a=1 HTTP/1.1",
        "Range: bytes=1-",
        "X-Dctrl-Member: ann",
        "X-Forwarded-Prefix: /addons/T",
        "body",
    ];
    assert_eq!(read(&mut server, "body").await, expected);

    let answer = "HTTP/1.1 302 Found\nLocation: /next\nSet-Cookie: a=b\nService-Worker-Allowed: /\n\
        Clear-Site-Data: \"*\"\nStrict-Transport-Security: max-age=0\nAlt-Svc: clear\n\
        Content-Security-Policy: sandbox allow-same-origin\nWWW-Authenticate: Basic\n\
        Content-Type: text/html\nContent-Length: 3\n\nend";
    send(&mut server, answer).await;
    let expected = [
        "HTTP/1.1 302 Found",
        "access-control-allow-origin: *",
        "content-length: 3",
        "content-security-policy: sandbox allow-scripts allow-forms",
        "content-type: text/html",
        "end",
        "location: /addons/T/next",
        "referrer-policy: no-referrer",
        "x-content-type-options: nosniff",
    ];
    assert_eq!(read(&mut client, "\nend").await, expected);
}

#[tokio::test]
async fn bodies_are_passed_on_before_they_have_ended() {
    let (addon, listener) = addon().await;
    let mut client = client(addon).await;
    let chunked = "Transfer-Encoding: chunked\n\n";
    send(&mut client, &format!("PUT / HTTP/1.1\n{chunked}3\nup!\n")).await;
    let mut server = listener.accept().await.unwrap().0;
    assert!(read(&mut server, "up!").await.contains(&"up!".into()));
    send(
        &mut server,
        &format!("HTTP/1.1 200 OK\n{chunked}5\ndown!\n"),
    )
    .await;
    assert!(read(&mut client, "down!").await.contains(&"down!".into()));
}

#[tokio::test]
async fn a_websocket_passes_until_its_addon_is_removed() {
    let (addon, listener) = addon().await;
    let (client, server) = tokio::join!(
        tokio_tungstenite::client_async("ws://node/", client(addon.clone()).await),
        async { tokio_tungstenite::accept_async(listener.accept().await.unwrap().0).await },
    );
    let (mut client, mut server) = (client.unwrap().0, server.unwrap());
    let (up, down) = (Message::text("up"), Message::binary(vec![7; 20_000]));
    client.send(up.clone()).await.unwrap();
    assert_eq!(server.next().await.unwrap().unwrap(), up);
    server.send(down.clone()).await.unwrap();
    assert_eq!(client.next().await.unwrap().unwrap(), down);
    assert_eq!(
        addon.connections.available_permits(),
        CONNECTIONS_EACH_MAX - 1
    );
    addon.dismiss(Leave::Unwanted);
    assert!(!matches!(client.next().await, Some(Ok(_))));
}

#[tokio::test]
async fn connections_are_bounded_and_free_again_when_their_readers_leave() {
    let ((addon, listener), proxy) = (addon().await, Proxy::new());
    tokio::spawn(async move {
        let mut open = Vec::new();
        while let Ok((mut server, _)) = listener.accept().await {
            read(&mut server, "\r\n\r\n").await;
            send(&mut server, "HTTP/1.1 200 OK\n\n").await;
            open.push(server);
        }
    });
    let get = || proxy.forward(addon.clone(), &VISIT, Request::default());
    let mut answers = Vec::new();
    for _ in 0..CONNECTIONS_EACH_MAX {
        answers.push(get().await.unwrap());
    }
    assert!(matches!(get().await, Err(RuntimeError::Busy(_))));
    drop(answers);
    let all = proxy.connections.acquire_many(CONNECTIONS_MAX as u32);
    drop(timeout(HEAD_TIMEOUT, all).await.unwrap());
    assert!(get().await.is_ok());
}

#[tokio::test]
async fn what_cannot_be_passed_on_is_an_error_of_its_kind() {
    let ((addon, listener), proxy) = (addon().await, Proxy::new());
    let get = async |visit| {
        proxy
            .forward(addon.clone(), &visit, Request::default())
            .await
    };
    for (rest, member) in [("page", "ann"), ("/a b", "ann"), ("/", "ann\r\nCookie: a")] {
        let visit = Visit {
            rest,
            member,
            ..VISIT
        };
        assert!(matches!(get(visit).await, Err(RuntimeError::Wrong(_))));
    }
    for answer in [
        "",
        "nonsense\n\n",
        "HTTP/1.1 101 Go\nUpgrade: websocket\n\n",
    ] {
        let serve = async {
            let mut server = listener.accept().await.unwrap().0;
            read(&mut server, "\r\n\r\n").await;
            send(&mut server, answer).await;
        };
        let outcome = tokio::join!(get(VISIT), serve).0;
        assert!(
            matches!(outcome, Err(RuntimeError::Upstream(_))),
            "{answer}"
        );
    }
    addon.set_pages(None);
    assert!(matches!(
        get(VISIT).await,
        Err(RuntimeError::Unavailable(_))
    ));
}

#[tokio::test]
async fn a_sandboxed_page_may_send_its_addon_any_method() {
    let mut client = client(addon().await.0).await;
    let request = "OPTIONS / HTTP/1.1\nOrigin: null\nAccess-Control-Request-Method: PUT\n\n";
    send(&mut client, request).await;
    let answer = read(&mut client, "\r\n\r\n").await;
    assert!(answer.contains(&"access-control-allow-methods: *".into()));
}

#[test]
fn only_a_location_within_the_addon_gets_the_prefix() {
    for (given, passed) in [
        ("/", "/p/"),
        ("http://127.0.0.1:80/a", "/p/a"),
        ("a/b", "a/b"),
        ("//other.example/a", "//other.example/a"),
    ] {
        let given = [(header::LOCATION, given.parse().unwrap())]
            .into_iter()
            .collect();
        let headers = headers::outward(&given, "/p", ([127, 0, 0, 1], 80).into(), false);
        assert_eq!(headers[header::LOCATION], passed);
    }
}
