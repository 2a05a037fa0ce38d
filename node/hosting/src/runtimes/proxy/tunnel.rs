//! Carry a WebSocket, and end what is open for too long.

use std::{io, time::Duration};

use hyper::upgrade::OnUpgrade;
use hyper_util::rt::TokioIo;
use tokio::{
    io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, split},
    sync::Notify,
    time::timeout,
};

use crate::runtimes::limits::PIECE_BYTES;

/// Does `work` until it ends, has had no `pulse` for `idle`, or is `life` old.
pub(super) async fn bounded(work: impl Future, pulse: &Notify, idle: Duration, life: Duration) {
    let silence = async { while timeout(idle, pulse.notified()).await.is_ok() {} };
    tokio::select! {
        _ = timeout(life, work) => {}
        () = silence => {}
    }
}

/// Until either side closes.
pub(super) async fn join(client: OnUpgrade, server: OnUpgrade, pulse: &Notify) {
    let Ok((client, server)) = tokio::try_join!(client, server) else {
        return;
    };
    let (from_client, to_client) = split(TokioIo::new(client));
    let (from_server, to_server) = split(TokioIo::new(server));
    tokio::select! {
        _ = carry(from_client, to_server, pulse) => {}
        _ = carry(from_server, to_client, pulse) => {}
    }
}

async fn carry(
    mut from: impl AsyncRead + Unpin,
    mut to: impl AsyncWrite + Unpin,
    pulse: &Notify,
) -> io::Result<()> {
    let mut piece = vec![0; PIECE_BYTES];
    while let length @ 1.. = from.read(&mut piece).await? {
        to.write_all(&piece[..length]).await?;
        to.flush().await?;
        pulse.notify_one();
    }
    to.shutdown().await
}

#[cfg(test)]
mod tests {
    use std::future::pending;

    use super::*;

    #[tokio::test]
    async fn silence_ends_a_tunnel_and_so_does_age_however_lively_it_is() {
        let (short, long) = (Duration::from_millis(5), Duration::from_secs(3600));
        let pulse = Notify::new();
        let lively = async {
            loop {
                pulse.notify_one();
                tokio::task::yield_now().await;
            }
        };
        let both = async {
            bounded(pending::<()>(), &pulse, short, long).await;
            bounded(lively, &pulse, long, short).await;
        };
        assert!(timeout(Duration::from_secs(60), both).await.is_ok());
    }
}
