//! One ZIP file with a year's papers and receipts. It is sent while it is written, because the
//! receipts may not fit into memory, and must not lie on the disk unencrypted.

use std::{io::Write, sync::Arc};

use axum::body::Body;
use dctrl_hosting::Hosting;
use dctrl_proto::v1::Attachment;
use tokio::runtime::Handle;
use zip::{ZipWriter, write::SimpleFileOptions};

use crate::common::stream::written;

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
    written(move |out| {
        let mut zip = ZipWriter::new_stream(out);
        for (name, bytes) in papers.into_iter().chain(receipts) {
            zip.start_file(
                name,
                SimpleFileOptions::default().compression_level(Some(1)),
            )?;
            zip.write_all(&bytes)?;
        }
        zip.finish()?.flush()
    })
}
