//! The bytes to and from an Electrum server, over TCP or TLS.
//!
//! TLS is driven by hand instead of through `rustls::Stream`, for two reasons. A read waits for the
//! socket only once, so a server that sends byte by byte cannot outlast a call's deadline. And no
//! decrypted bytes stay behind in rustls, so polling the socket shows whether there is more to read.

use std::{
    io::{self, ErrorKind, Read, Write},
    net::{TcpStream, ToSocketAddrs},
    sync::Arc,
    time::Duration,
};

use dctrl_http::pinned;
use tokio_rustls::rustls::{
    self, CertificateError, ClientConfig, ClientConnection, RootCertStore, crypto::ring,
    pki_types::ServerName,
};

use super::{super::ChainError, ElectrumConfig};

const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
const WRITE_TIMEOUT: Duration = Duration::from_secs(20);
/// The most bytes that one read takes from the socket.
pub(super) const CHUNK_BYTES: usize = 64 << 10;

/// A server's checked settings.
pub(super) struct Endpoint {
    /// `HOST:PORT`
    address: String,
    tls: Option<(ClientConfig, ServerName<'static>)>,
}

impl Endpoint {
    /// Checks the URL and reads the certificate file, if there is one.
    pub(super) fn new(config: &ElectrumConfig) -> Result<Self, ChainError> {
        let invalid = |field: &str, problem: String| ChainError::Config {
            field: format!("{}.{field}", config.key),
            problem,
        };
        let url = &config.url;
        let bad_url = || {
            invalid(
                "url",
                format!("{url} is not tcp://HOST:PORT or ssl://HOST:PORT"),
            )
        };
        let (scheme, address) = url.split_once("://").ok_or_else(bad_url)?;
        let (host, _port) = address.rsplit_once(':').ok_or_else(bad_url)?;
        let tls = match (scheme, &config.certificate) {
            ("tcp", None) => None,
            ("tcp", Some(_)) => {
                let problem = "needs a URL that begins with ssl://".to_owned();
                return Err(invalid("certificate", problem));
            }
            ("ssl", None) => {
                Some(public_roots().map_err(|error| invalid("url", error.to_string()))?)
            }
            ("ssl", Some(file)) => {
                let pinned = pinned::config(file, &format!("{}.certificate", config.key));
                let unreadable =
                    |error| invalid("certificate", format!("{}: {error}", file.display()));
                Some(pinned.map_err(unreadable)?)
            }
            _ => return Err(bad_url()),
        };
        let name = || ServerName::try_from(host.trim_matches(['[', ']']).to_owned());
        let tls = tls.map(|tls| name().map(|name| (tls, name))).transpose();
        Ok(Self {
            address: address.to_owned(),
            tls: tls.map_err(|_| bad_url())?,
        })
    }

    /// Opens the socket. The TLS handshake follows with the first request and its answer.
    pub(super) fn connect(self) -> Result<Connection, ChainError> {
        let connect = || {
            let address = self.address.to_socket_addrs()?.next();
            let address = address.ok_or_else(|| io::Error::other("no such host"))?;
            let socket = TcpStream::connect_timeout(&address, CONNECT_TIMEOUT)?;
            socket.set_nodelay(true)?;
            socket.set_write_timeout(Some(WRITE_TIMEOUT))?;
            let mut tls = (self.tls)
                .map(|(config, name)| ClientConnection::new(Arc::new(config), name))
                .transpose()
                .map_err(tls_error)?;
            if let Some(tls) = &mut tls {
                // It holds only our own requests, and only until `send` has written them.
                tls.set_buffer_limit(None);
            }
            io::Result::Ok(Connection { socket, tls })
        };
        connect().map_err(|error| ChainError::Unreachable(format!("{}: {error}", self.address)))
    }
}

fn public_roots() -> Result<ClientConfig, rustls::Error> {
    let roots: RootCertStore = webpki_roots::TLS_SERVER_ROOTS.iter().cloned().collect();
    Ok(
        ClientConfig::builder_with_provider(Arc::new(ring::default_provider()))
            .with_safe_default_protocol_versions()?
            .with_root_certificates(roots)
            .with_no_client_auth(),
    )
}

/// An open connection.
#[derive(Debug)]
pub(super) struct Connection {
    socket: TcpStream,
    tls: Option<ClientConnection>,
}

impl Connection {
    /// The socket, for polling only.
    pub(super) fn socket(&self) -> &TcpStream {
        &self.socket
    }

    /// Sends `bytes`. During the TLS handshake they are held back until the server is verified.
    pub(super) fn send(&mut self, bytes: &[u8]) -> io::Result<()> {
        let Some(tls) = &mut self.tls else {
            return self.socket.write_all(bytes);
        };
        tls.writer().write_all(bytes)?;
        flush(tls, &mut self.socket)
    }

    /// Waits up to `timeout` for bytes and appends what has arrived, which may be nothing.
    pub(super) fn receive(&mut self, buffer: &mut Vec<u8>, timeout: Duration) -> io::Result<()> {
        self.socket.set_read_timeout(Some(timeout))?;
        let mut chunk = [0; CHUNK_BYTES];
        let mut received = match self.socket.read(&mut chunk) {
            Ok(0) => return Err(ended()),
            Ok(count) => chunk.get(..count).unwrap_or_default(),
            Err(error) if is_transient(&error) => return Ok(()),
            Err(error) => return Err(error),
        };
        let Some(tls) = &mut self.tls else {
            buffer.extend_from_slice(received);
            return Ok(());
        };
        while !received.is_empty() {
            if tls.read_tls(&mut received)? == 0 {
                return Err(ended());
            }
            let state = tls.process_new_packets().map_err(tls_error)?;
            let count = state.plaintext_bytes_to_read() as u64;
            tls.reader().take(count).read_to_end(buffer)?;
        }
        flush(tls, &mut self.socket)
    }
}

fn flush(tls: &mut ClientConnection, socket: &mut TcpStream) -> io::Result<()> {
    while tls.wants_write() {
        tls.write_tls(socket)?;
    }
    Ok(())
}

fn is_transient(error: &io::Error) -> bool {
    matches!(
        error.kind(),
        ErrorKind::WouldBlock | ErrorKind::TimedOut | ErrorKind::Interrupted
    )
}

fn ended() -> io::Error {
    io::Error::other("the server ended the connection")
}

fn tls_error(error: rustls::Error) -> io::Error {
    let advice = match error {
        // `Other` is what a certificate gives that is its own authority.
        rustls::Error::InvalidCertificate(
            CertificateError::UnknownIssuer | CertificateError::Other(_),
        ) => "; if the server has signed its own certificate, set `certificate` to a copy of it",
        _ => "",
    };
    io::Error::other(format!("TLS: {error}{advice}"))
}

#[cfg(test)]
mod tests;
