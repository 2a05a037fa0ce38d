//! Sends a large download while it is written.

use std::{
    io::{self, BufWriter, Write},
    time::Duration,
};

use axum::body::Body;
use tokio::{runtime::Handle, sync::mpsc};

const PIECE_BYTES: usize = 256 << 10;
/// A download that takes nothing for this long is ended.
const STALL_MAX: Duration = Duration::from_secs(120);

/// Hands what is written to the response.
pub(crate) struct Pieces(mpsc::Sender<Vec<u8>>);

impl Write for Pieces {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let sent = Handle::current().block_on(self.0.send_timeout(bytes.to_vec(), STALL_MAX));
        sent.map(|()| bytes.len()).map_err(io::Error::other)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// A body with what `write` writes. It runs on a thread that may block.
pub(crate) fn written(
    write: impl FnOnce(&mut BufWriter<Pieces>) -> io::Result<()> + Send + 'static,
) -> Body {
    let (sender, pieces) = mpsc::channel(2);
    let writer = tokio::task::spawn_blocking(move || {
        let mut out = BufWriter::with_capacity(PIECE_BYTES, Pieces(sender));
        write(&mut out)?;
        out.flush()
    });
    let body = futures_util::stream::try_unfold((pieces, writer), async |(mut pieces, writer)| {
        match pieces.recv().await {
            Some(piece) => Ok(Some((piece, (pieces, writer)))),
            // An error breaks the connection, so the browser does not keep half a file.
            None => writer.await?.map(|()| None),
        }
    });
    Body::from_stream(body)
}

#[cfg(test)]
mod tests {
    use axum::body::to_bytes;

    use super::*;

    #[tokio::test]
    async fn a_download_arrives_whole_or_fails() {
        let line = *b"0123456789";
        let whole = written(move |out| (0..100_000).try_for_each(|_| out.write_all(&line)));
        assert!(to_bytes(whole, usize::MAX).await.unwrap() == line.repeat(100_000));
        let broken = written(move |out| out.write_all(&line).and(Err(io::Error::other("lost"))));
        assert!(to_bytes(broken, usize::MAX).await.is_err());
    }
}
