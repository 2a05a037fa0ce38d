//! How a TLS link begins: TLS, the dialler's ticket, and one byte of welcome.

use std::io;
use std::net::Ipv4Addr;
use std::sync::Arc;

use subtle::ConstantTimeEq;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio_rustls::rustls::pki_types::ServerName;
use tokio_rustls::{TlsAcceptor, TlsConnector};

use super::{address, tune};
use crate::gossip::offer::{Offer, Ticket};
use crate::gossip::peers::{Link, Peers};
use crate::gossip::tls_link::TlsLink;

const WELCOME: u8 = 1;

pub(super) async fn dial(endpoint: &str, offer: &Offer) -> io::Result<TlsLink> {
    let stream = TcpStream::connect(address::bare(endpoint)).await?;
    tune(&stream)?;
    let connector = TlsConnector::from(Arc::new(offer.client().map_err(io::Error::other)?));
    // The key counts, and no name.
    let name = ServerName::from(Ipv4Addr::UNSPECIFIED);
    let mut tls = connector.connect(name, stream).await?;
    tls.write_all(&offer.ticket).await?;
    tls.flush().await?;
    tls.read_u8().await?;
    let (stream, connection) = tls.into_inner();
    Ok(TlsLink::new(stream.into_std()?, connection.into()))
}

/// The TLS link and whose it is; nothing if the ticket is no peer's.
pub(super) async fn accept(
    acceptor: &TlsAcceptor,
    stream: TcpStream,
    peers: &Peers,
) -> io::Result<Option<(Arc<Link>, TlsLink)>> {
    let mut tls = acceptor.accept(stream).await?;
    let mut ticket = Ticket::default();
    tls.read_exact(&mut ticket).await?;
    let table = peers.table();
    let mut links = table.iter().map(|entry| &entry.link);
    let Some(link) = links.find(|link| link.ticket.ct_eq(&ticket).into()) else {
        return Ok(None);
    };
    tls.write_u8(WELCOME).await?;
    tls.flush().await?;
    let (stream, connection) = tls.into_inner();
    let tls_link = TlsLink::new(stream.into_std()?, connection.into());
    Ok(Some((Arc::clone(link), tls_link)))
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use dctrl_consensus::PublicKey;
    use tokio::net::TcpListener;

    use super::*;
    use crate::gossip::{Peer, offer};
    use crate::socket::{Bounds, curve_public};
    use crate::zap::{AllowList, Zap};

    #[tokio::test]
    async fn a_tls_link_needs_the_listeners_key_and_the_ticket_of_a_present_peer() {
        let zap = Zap::start(&zmq::Context::new(), AllowList::new()).unwrap();
        let bounds = Bounds {
            message_bytes_max: 1024,
            send_queue: 1,
            receive_queue: 1,
            curve: true,
        };
        let peers = Peers::new(zap, PublicKey([0; 32]), [0; 32], bounds, Duration::ZERO);
        let silent = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let peer = |name| Peer {
            is_shut_out: false,
            key: PublicKey([name; 32]),
            endpoint: format!("tcp://{}", silent.local_addr().unwrap()),
            curve_public: curve_public(&[name; 32]),
        };
        let now = std::time::Instant::now();
        peers.set(vec![peer(1), peer(2)], now).unwrap();
        let (server, key) = offer::server().unwrap();
        let acceptor = TlsAcceptor::from(Arc::new(server));
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let endpoint = format!("tcp://{}", listener.local_addr().unwrap());
        let taken_for = async |ticket, key| {
            let offer = Offer { ticket, key };
            let accepted = async { accept(&acceptor, listener.accept().await?.0, &peers).await };
            let (dialled, accepted) = tokio::join!(dial(&endpoint, &offer), accepted);
            let accepted = accepted.ok().flatten();
            assert_eq!(dialled.is_ok(), accepted.is_some());
            accepted.map(|(link, _)| link.peer.key.0[0])
        };
        let [first, second] = [0, 1].map(|at| peers.table()[at].link.ticket);
        assert_eq!(taken_for(first, key).await, Some(1));
        assert_eq!(taken_for(second, key).await, Some(2));
        assert_eq!(taken_for(offer::ticket().unwrap(), key).await, None);
        assert_eq!(taken_for(first, offer::server().unwrap().1).await, None);
        peers.set(vec![peer(2)], now).unwrap();
        peers.expire(now);
        assert_eq!(taken_for(first, key).await, None);
    }
}
