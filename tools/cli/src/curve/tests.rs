//! Against libzmq, as the nodes have it.

use std::{io::Write, net::TcpListener, thread};

use super::*;

/// A server of libzmq on a free port: its endpoint.
fn server(context: &zmq::Context, key: &Identity) -> (zmq::Socket, String) {
    let socket = context.socket(zmq::ROUTER).unwrap();
    socket.set_linger(0).unwrap();
    socket.set_zap_domain("test").unwrap();
    socket.set_curve_server(true).unwrap();
    socket.set_curve_secretkey(&key.curve_secret()).unwrap();
    socket.bind("tcp://127.0.0.1:*").unwrap();
    let endpoint = socket.get_last_endpoint().unwrap().unwrap();
    (socket, endpoint)
}

/// Lets in whom it knows, and says "try later" to others, as a node does.
fn doorkeeper(context: &zmq::Context, knows: [u8; 32]) {
    let socket = context.socket(zmq::REP).unwrap();
    socket.bind("inproc://zeromq.zap.01").unwrap();
    thread::spawn(move || {
        while let Ok(request) = socket.recv_multipart(0) {
            let code = if request[6] == knows { "200" } else { "300" };
            let reply = [&b"1.0"[..], &request[1], code.as_bytes(), b"", b"", b""];
            if socket.send_multipart(reply, 0).is_err() {
                break;
            }
        }
    });
}

#[tokio::test]
async fn who_holds_the_key_is_told_from_who_does_not() {
    let context = zmq::Context::new();
    let [node, friend, other] = std::array::from_fn(|_| Identity::generate().unwrap());
    doorkeeper(&context, friend.curve_public());
    let (socket, endpoint) = server(&context, &node);
    thread::spawn(move || {
        while let Ok(parts) = socket.recv_multipart(0) {
            if socket.send_multipart(parts, 0).is_err() {
                break;
            }
        }
    });

    let welcome = start_handshake(&endpoint, &node.curve_public())
        .await
        .unwrap();
    let mut session = welcome.enter(&friend).await.unwrap();
    for message in [&b"a question"[..], &[7; 70_000], b""] {
        assert_eq!(session.ask(message).await.unwrap(), message);
    }
    let welcome = start_handshake(&endpoint, &node.curve_public())
        .await
        .unwrap();
    let refused = welcome.enter(&other).await.unwrap_err();
    assert!(matches!(refused, Silence::Shut), "{refused:?}");
    let wrong = start_handshake(&endpoint, &other.curve_public())
        .await
        .unwrap_err();
    assert!(matches!(wrong, Silence::OtherKey), "{wrong:?}");
}

#[tokio::test]
async fn what_is_no_node_is_told_from_nothing() {
    let key = Identity::generate().unwrap().curve_public();
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let endpoint = format!("tcp://{}", listener.local_addr().unwrap());
    let web = thread::spawn(move || {
        let (mut stream, _) = listener.accept().unwrap();
        stream
            .write_all(b"HTTP/1.1 400 Bad Request\r\n\r\n")
            .unwrap();
    });
    let stranger = start_handshake(&endpoint, &key).await.unwrap_err();
    assert!(matches!(stranger, Silence::Stranger), "{stranger:?}");
    web.join().unwrap();
    let closed = start_handshake(&endpoint, &key).await.unwrap_err();
    assert!(matches!(closed, Silence::Closed), "{closed:?}");
}

#[test]
fn a_name_that_leads_nowhere_is_told_from_a_silent_computer() {
    // As tokio words it; no name is looked up here.
    let unknown = std::io::Error::other("failed to lookup address information: unknown");
    assert!(matches!(Silence::from(unknown), Silence::NoName));
    let silent = std::io::Error::from(std::io::ErrorKind::HostUnreachable);
    assert!(matches!(Silence::from(silent), Silence::NoAnswer));
}
