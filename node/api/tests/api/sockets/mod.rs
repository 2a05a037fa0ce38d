//! WebSockets: how they are slowed down, and how they end.

use std::{
    sync::Arc,
    time::{Duration, Instant},
};

use dctrl_api::{Access, Service, sockets};
use dctrl_http::{Endpoint, Http};
use futures_util::{SinkExt, StreamExt};
use serde_json::{Value, json};
use tokio::{
    net::TcpStream,
    sync::{oneshot, watch},
};
use tokio_tungstenite::{WebSocketStream, client_async, tungstenite::client::IntoClientRequest};

use crate::support::TestNode;

struct Server {
    http: Http,
    stop_listening: oneshot::Sender<()>,
    stop_service: watch::Sender<bool>,
}

struct Client(WebSocketStream<TcpStream>);

async fn connect(node: &TestNode) -> (Server, Client) {
    let (stop_service, stopped) = watch::channel(false);
    let routes = sockets::router(
        Arc::new(Service::new(node.gateway(), Access::Everything, stopped)),
        Vec::new(),
    );
    let endpoint = Endpoint {
        listen: "127.0.0.1:0".parse().unwrap(),
        tls: None,
    };
    let (stop_listening, shutdown) = oneshot::channel();
    let shutdown = async { shutdown.await.unwrap_or_default() };
    let http = dctrl_http::serve(endpoint, routes, shutdown).await.unwrap();

    let url = format!("ws://{}{}", http.address(), sockets::PATH);
    let mut request = url.into_client_request().unwrap();
    // Programs on the node's own computer have no rate limit, so this one poses as a proxy.
    request
        .headers_mut()
        .insert("x-forwarded-for", "192.0.2.7".parse().unwrap());
    let stream = TcpStream::connect(http.address()).await.unwrap();
    let (socket, _) = client_async(request, stream).await.unwrap();
    (
        Server {
            http,
            stop_listening,
            stop_service,
        },
        Client(socket),
    )
}

impl Client {
    async fn ping(&mut self, id: u64) {
        let call = json!({"id": id, "method": "Ping"}).to_string();
        self.0.send(call.into()).await.unwrap();
    }

    async fn answer(&mut self) -> Value {
        loop {
            let message = self.0.next().await.unwrap().unwrap();
            if !message.is_ping() {
                return serde_json::from_str(message.to_text().unwrap()).unwrap();
            }
        }
    }
}

#[tokio::test]
async fn a_client_that_sends_too_fast_is_slowed_down_and_not_refused() {
    let node = TestNode::start().await;
    let (_server, mut client) = connect(&node).await;
    // An address may send 200 calls at once, and then 20 a second.
    let (calls, begun) = (1..=208, Instant::now());
    for id in calls.clone() {
        client.ping(id).await;
    }
    for _ in calls {
        assert_eq!(client.answer().await["refusal"], Value::Null);
    }
    assert!(begun.elapsed() >= Duration::from_millis(300));
}

#[tokio::test]
async fn a_stop_waits_until_each_websocket_has_been_told_why_it_ends() {
    let node = TestNode::start().await;
    let (server, mut client) = connect(&node).await;
    server.stop_listening.send(()).unwrap();
    let ended = tokio::spawn(server.http.join());
    // All tasks share this thread, so each round trip gives the server a chance to end.
    for id in 1..=5 {
        client.ping(id).await;
        assert_eq!(client.answer().await["id"], id);
    }
    assert!(!ended.is_finished());

    server.stop_service.send_replace(true);
    assert_eq!(client.answer().await["refusal"]["rule"], "node.stopping");
    drop(client);
    ended.await.unwrap().unwrap();
}
