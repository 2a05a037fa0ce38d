//! A client of `socket.proto`, over WebSocket and TLS frames, that can also send invalid data.

use std::{
    io::{Read, Write},
    net::{SocketAddr, TcpStream},
    sync::Arc,
    time::Duration,
};

use anyhow::{Result, anyhow, bail};
use dctrl_proto::v1::{Refusal, SocketAnswer, SocketCall};
use prost::Message as _;
use serde::Deserialize;
use serde_json::{Value, json};
use tokio_rustls::rustls::{
    ClientConfig, ClientConnection, RootCertStore, StreamOwned, crypto::ring,
    pki_types::CertificateDer,
};
use tokio_tungstenite::tungstenite::{
    ClientRequestBuilder, Message, WebSocket, client::client_with_config, protocol::WebSocketConfig,
};

/// For each answer.
const TIMEOUT: Duration = Duration::from_secs(30);

/// How calls travel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// TLS frames.
    Frames,
    /// A WebSocket with protobuf.
    Binary,
    /// A WebSocket with JSON.
    Json,
}

/// A request or a reply.
#[derive(Clone, Debug, PartialEq)]
pub enum Body {
    /// Protobuf.
    Binary(Vec<u8>),
    /// JSON.
    Json(Value),
}

/// A `SocketAnswer`.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct Answer {
    /// The call's id.
    pub id: u64,
    /// The reply, on success.
    #[serde(skip)]
    pub reply: Option<Body>,
    /// The refusal, on failure.
    pub refusal: Option<Refusal>,
    /// Whether more answers follow.
    pub more: bool,
}

/// The listeners of one node.
#[derive(Clone, Debug)]
pub struct Listeners {
    pages: SocketAddr,
    frames: SocketAddr,
    tls: Arc<ClientConfig>,
}

/// One connection.
pub enum Socket {
    /// TLS frames.
    Frames(Box<StreamOwned<ClientConnection, TcpStream>>),
    /// A WebSocket, and whether it speaks JSON.
    Web(Box<WebSocket<TcpStream>>, bool),
}

impl Listeners {
    pub(crate) fn new(
        pages: SocketAddr,
        frames: SocketAddr,
        certificate: &CertificateDer<'static>,
    ) -> Result<Self> {
        let mut roots = RootCertStore::empty();
        roots.add(certificate.clone())?;
        let tls = ClientConfig::builder_with_provider(Arc::new(ring::default_provider()))
            .with_safe_default_protocol_versions()?
            .with_root_certificates(roots)
            .with_no_client_auth();
        Ok(Self {
            pages,
            frames,
            tls: Arc::new(tls),
        })
    }

    /// Where such connections go.
    #[must_use]
    pub fn address(&self, kind: Kind) -> SocketAddr {
        if kind == Kind::Frames {
            self.frames
        } else {
            self.pages
        }
    }

    /// # Errors
    /// If the node refuses the connection.
    pub fn open(&self, kind: Kind) -> Result<Socket> {
        self.open_from(kind, None)
    }

    /// Connects as a browser would for a page of this origin.
    ///
    /// # Errors
    /// If the node refuses the connection.
    pub fn open_from(&self, kind: Kind, origin: Option<&str>) -> Result<Socket> {
        let mut stream = TcpStream::connect(self.address(kind))?;
        stream.set_nodelay(true)?;
        stream.set_read_timeout(Some(TIMEOUT))?;
        stream.set_write_timeout(Some(TIMEOUT))?;
        if kind == Kind::Frames {
            let mut tls = ClientConnection::new(Arc::clone(&self.tls), "localhost".try_into()?)?;
            tls.complete_io(&mut stream)?;
            return Ok(Socket::Frames(Box::new(StreamOwned::new(tls, stream))));
        }
        let protocol = if kind == Kind::Json {
            "dctrl.v1.json"
        } else {
            "dctrl.v1.proto"
        };
        let mut request =
            ClientRequestBuilder::new(format!("ws://{}/api/v1/socket", self.pages).parse()?)
                .with_sub_protocol(protocol);
        if let Some(origin) = origin {
            request = request.with_header("origin", origin);
        }
        let config = WebSocketConfig::default().read_buffer_size(4096);
        let (socket, _) = client_with_config(request, stream, Some(config))
            .map_err(|error| anyhow!("{error}"))?;
        Ok(Socket::Web(Box::new(socket), kind == Kind::Json))
    }
}

impl Socket {
    /// Sends a call. A connection in JSON has `request` in the place of the call's own.
    ///
    /// # Errors
    /// The connection is closed.
    pub fn send(&mut self, call: &SocketCall, request: &Value) -> Result<()> {
        if let Self::Web(_, true) = self {
            let mut call = json!(call);
            call["request"] = request.clone();
            return self.say(call.to_string().as_bytes());
        }
        self.say(&call.encode_to_vec())
    }

    /// Sends any bytes as one message.
    ///
    /// # Errors
    /// The connection is closed.
    pub fn say(&mut self, bytes: &[u8]) -> Result<()> {
        match self {
            Self::Frames(_) => {
                self.write(&[&u32::try_from(bytes.len())?.to_be_bytes()[..], bytes].concat())
            }
            Self::Web(socket, true) => {
                Ok(socket.send(Message::text(String::from_utf8_lossy(bytes).into_owned()))?)
            }
            Self::Web(socket, false) => Ok(socket.send(Message::binary(bytes.to_vec()))?),
        }
    }

    /// Sends bytes as they are, without any frame.
    ///
    /// # Errors
    /// The connection is closed.
    pub fn write(&mut self, bytes: &[u8]) -> Result<()> {
        let stream: &mut dyn Write = match self {
            Self::Frames(stream) => stream,
            Self::Web(socket, _) => socket.get_mut(),
        };
        stream.write_all(bytes)?;
        Ok(stream.flush()?)
    }

    /// The next answer.
    ///
    /// # Errors
    /// The connection is closed, as in `closed with 1003`, or nothing comes.
    pub fn hear(&mut self) -> Result<Answer> {
        let bytes = match self {
            Self::Frames(stream) => {
                let mut length = [0; 4];
                stream.read_exact(&mut length)?;
                let mut bytes = vec![0; u32::from_be_bytes(length).try_into()?];
                stream.read_exact(&mut bytes)?;
                bytes
            }
            Self::Web(socket, _) => loop {
                match socket.read()? {
                    Message::Binary(bytes) => break bytes.into(),
                    Message::Text(text) => {
                        let said: Value = serde_json::from_str(&text)?;
                        let reply = said.get("reply").cloned().map(Body::Json);
                        return Ok(Answer {
                            reply,
                            ..serde_json::from_value(said)?
                        });
                    }
                    Message::Close(frame) => {
                        bail!("closed with {}", frame.map_or(0, |it| u16::from(it.code)))
                    }
                    _ => {}
                }
            },
        };
        let SocketAnswer {
            id,
            reply,
            refusal,
            more,
        } = SocketAnswer::decode(bytes.as_slice())?;
        Ok(Answer {
            id,
            reply: (!reply.is_empty()).then_some(Body::Binary(reply)),
            refusal,
            more,
        })
    }
}
