//! WebSocket (RFC 6455), on the same listener as the pages.

use std::{io, sync::Arc};

use axum::{
    Router,
    body::Bytes,
    extract::{Request, State},
    http::{HeaderMap, HeaderValue, StatusCode, header},
    response::{IntoResponse, Response},
    routing::get,
};
use dctrl_http::{Awaited, Client, Stream, problem};
use dctrl_proto::v1::{Refusal, RefusalCode};
use futures_util::SinkExt;
use hyper_util::rt::TokioIo;
use tokio_stream::StreamExt;
use tokio_tungstenite::{
    WebSocketStream,
    tungstenite::{
        Error, Message,
        error::ProtocolError,
        handshake::server::create_response_with_body,
        protocol::{
            CloseFrame, Role, WebSocketConfig,
            frame::{
                Frame,
                coding::{Data, OpCode},
            },
        },
    },
};

use super::{
    CALL_BYTES_MAX, End, Shared, Wire,
    coding::{Answer, Call},
    session,
};
use crate::{Service, refusal::wrong_field, watched::Watched};

/// The WebSocket's path on the listener that serves the pages.
pub const PATH: &str = "/api/v1/socket";
/// The subprotocol in protobuf.
pub const BINARY: &str = "dctrl.v1.proto";
/// The JSON subprotocol, which is the default if the client names none.
pub const JSON: &str = "dctrl.v1.json";

/// What an idle connection keeps for reading.
const BUFFER_BYTES: usize = 1024;
/// Of a client's ping or pong, with its mask.
const CONTROL_HEAD_BYTES: usize = 6;
/// A long answer goes in parts, so that no buffer grows with it.
const PART_BYTES: usize = 8 << 10;

/// The route. Scripts may connect from the node's own pages, and from these `origins`.
pub fn router(service: Arc<Service>, origins: Vec<String>) -> Router {
    Router::new()
        .route(PATH, get(upgrade))
        .with_state((Shared::new(service), Arc::from(origins)))
}

async fn upgrade(
    State((shared, origins)): State<(Arc<Shared>, Arc<[String]>)>,
    mut request: Request,
) -> Response {
    if !is_welcome(request.headers(), &origins) {
        let message = "Pages of this origin may not connect; `web.origins` names those that may.";
        return problem::refused(&Refusal::rule(
            RefusalCode::Denied,
            "socket.origin",
            message,
        ));
    }
    let mut response = match create_response_with_body(&request, axum::body::Body::empty) {
        Ok(response) => response,
        Err(error) => {
            let message = format!("This address speaks WebSocket. {error}.");
            let refused = problem::of(
                StatusCode::UPGRADE_REQUIRED,
                RefusalCode::Invalid,
                "socket.upgrade",
                &message,
            );
            return (
                [("upgrade", "websocket"), ("sec-websocket-version", "13")],
                refused,
            )
                .into_response();
        }
    };
    let protocol = match protocol(request.headers()) {
        Ok(protocol) => protocol,
        Err(refusal) => return problem::refused(&refusal),
    };
    if let Some(name) = protocol {
        response.headers_mut().insert(
            header::SEC_WEBSOCKET_PROTOCOL,
            HeaderValue::from_static(name),
        );
    }
    let client = request
        .extensions()
        .get::<Client>()
        .copied()
        .unwrap_or_default();
    let Some(ticket) = shared.connections.enter(client.0) else {
        let message = "Too many connections are open; end one, or ask another node.";
        return problem::refused(&Refusal::rule(
            RefusalCode::Exhausted,
            "socket.room",
            message,
        ));
    };
    let awaited = request.extensions_mut().remove::<Awaited>();
    let upgraded = hyper::upgrade::on(&mut request);
    tokio::spawn(async move {
        let Ok(stream) = upgraded.await else { return };
        let stream = shared.watch(Box::new(TokioIo::new(stream)), client);
        let socket = WebSocketStream::from_raw_socket(stream, Role::Server, Some(config())).await;
        session::run(
            shared,
            client,
            Web {
                socket,
                is_binary: protocol == Some(BINARY),
            },
        )
        .await;
        drop((ticket, awaited));
    });
    response
}

fn config() -> WebSocketConfig {
    WebSocketConfig::default()
        .read_buffer_size(BUFFER_BYTES)
        .write_buffer_size(0)
        // Pongs that the client does not read.
        .max_write_buffer_size(4 * PART_BYTES)
        .max_message_size(Some(CALL_BYTES_MAX))
        .max_frame_size(Some(CALL_BYTES_MAX))
}

/// Programs name no origin, and browsers always do.
fn is_welcome(headers: &HeaderMap, origins: &[String]) -> bool {
    let text = |name| {
        headers
            .get(name)
            .map(|value: &HeaderValue| value.to_str().unwrap_or_default())
    };
    text(header::ORIGIN).is_none_or(|origin| {
        let is_own = origin
            .split_once("://")
            .zip(text(header::HOST))
            .is_some_and(|((_, from), host)| from.eq_ignore_ascii_case(host));
        is_own || origins.iter().any(|one| one.eq_ignore_ascii_case(origin))
    })
}

/// The first of ours that the client offers.
fn protocol(headers: &HeaderMap) -> Result<Option<&'static str>, Refusal> {
    let lines = headers.get_all(header::SEC_WEBSOCKET_PROTOCOL);
    let mut offered = lines
        .iter()
        .flat_map(|line| line.to_str().unwrap_or_default().split(','))
        .peekable();
    if offered.peek().is_none() {
        return Ok(None);
    }
    let ours =
        offered.find_map(|name| [BINARY, JSON].into_iter().find(|ours| *ours == name.trim()));
    ours.map(Some).ok_or_else(|| {
        wrong_field(
            "socket.protocol",
            "Sec-WebSocket-Protocol",
            format!("The subprotocols are {BINARY} and {JSON}."),
        )
    })
}

struct Web {
    socket: WebSocketStream<Watched<Box<dyn Stream>>>,
    is_binary: bool,
}

impl Wire for Web {
    async fn receive(&mut self) -> Result<Call, End> {
        loop {
            let message =
                self.socket
                    .next()
                    .await
                    .ok_or(End::Gone)?
                    .map_err(|error| match error {
                        Error::Io(error) => End::of(&error),
                        Error::Capacity(_) => End::TooLong,
                        Error::Protocol(ProtocolError::ResetWithoutClosingHandshake) => End::Gone,
                        Error::Protocol(_) | Error::Utf8(_) => End::Malformed(error.to_string()),
                        _ => End::Gone,
                    })?;
            let call = match message {
                Message::Binary(bytes) if self.is_binary => Call::binary(&bytes),
                Message::Text(text) if !self.is_binary => Call::json(&text),
                Message::Binary(_) | Message::Text(_) => Err(End::OtherKind),
                Message::Close(_) => Err(End::Gone),
                // These can stand between the parts of a call, so they end none.
                Message::Ping(bytes) | Message::Pong(bytes) => {
                    self.socket
                        .get_mut()
                        .took_bytes(CONTROL_HEAD_BYTES + bytes.len());
                    continue;
                }
                Message::Frame(_) => continue,
            };
            self.socket.get_mut().took_message();
            return call;
        }
    }

    async fn send(&mut self, answer: Answer) -> io::Result<()> {
        let (mut rest, mut kind) = if self.is_binary {
            (Bytes::from(answer.binary()), Data::Binary)
        } else {
            (Bytes::from(answer.json()), Data::Text)
        };
        while !rest.is_empty() {
            let part = rest.split_to(rest.len().min(PART_BYTES));
            let frame = Frame::message(part, OpCode::Data(kind), rest.is_empty());
            self.socket
                .send(Message::Frame(frame))
                .await
                .map_err(io::Error::other)?;
            kind = Data::Continue;
        }
        Ok(())
    }

    async fn ping(&mut self) -> io::Result<()> {
        self.socket
            .send(Message::Ping(Bytes::new()))
            .await
            .map_err(io::Error::other)
    }

    async fn close(&mut self, code: Option<u16>, rule: &str) -> &mut Watched<Box<dyn Stream>> {
        let _ = match code {
            Some(code) => {
                self.socket
                    .close(Some(CloseFrame {
                        code: code.into(),
                        reason: rule.into(),
                    }))
                    .await
            }
            // The answer to the client's own goodbye.
            None => self.socket.flush().await,
        };
        self.socket.get_mut()
    }
}
