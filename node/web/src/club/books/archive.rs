//! One ZIP file with a year's papers and receipts. It is sent while it is written, because the
//! receipts may not fit into memory, and must not lie on the disk unencrypted.

use std::{
    io::{self, BufWriter, Write},
    sync::Arc,
    time::Duration,
};

use axum::body::Body;
use dctrl_hosting::Hosting;
use dctrl_proto::v1::Attachment;
use tokio::{runtime::Handle, sync::mpsc};
use zip::{ZipWriter, write::SimpleFileOptions};

const PIECE_BYTES: usize = 256 << 10;
/// A download that takes nothing for this long is ended.
const STALL_MAX: Duration = Duration::from_secs(120);

/// Hands what is written to the response.
struct Pieces(mpsc::Sender<Vec<u8>>);

impl Write for Pieces {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let sent = Handle::current().block_on(self.0.send_timeout(bytes.to_vec(), STALL_MAX));
        sent.map(|()| bytes.len()).map_err(io::Error::other)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Both lists have the names of the files. A receipt's name gets its ending here, and one that
/// cannot be opened leaves a text file that says why.
pub(in crate::club) fn stream(
    hosting: Arc<Hosting>,
    papers: Vec<(String, Vec<u8>)>,
    receipts: Vec<(String, Attachment)>,
) -> Body {
    let receipts = receipts.into_iter().map(move |(name, it)| {
        match Handle::current().block_on(hosting.receipt(it)) {
            Ok((bytes, kind)) => (format!("receipts/{name}.{}", super::ending(kind)), bytes),
            Err(refusal) => (format!("MISSING-{name}.txt"), refusal.message.into_bytes()),
        }
    });
    let (sender, pieces) = mpsc::channel(2);
    let writer = tokio::task::spawn_blocking(move || {
        let mut zip = ZipWriter::new_stream(BufWriter::with_capacity(PIECE_BYTES, Pieces(sender)));
        for (name, bytes) in papers.into_iter().chain(receipts) {
            zip.start_file(
                name,
                SimpleFileOptions::default().compression_level(Some(1)),
            )?;
            zip.write_all(&bytes)?;
        }
        zip.finish()?.flush()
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
