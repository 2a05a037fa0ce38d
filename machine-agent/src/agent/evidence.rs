//! Keeps two orders that contradict each other, with their certificates.

use std::path::Path;

use crate::machine::OrderInHand;

/// Files of evidence that are kept.
const EVIDENCE_MAX: usize = 256;

pub(super) fn write(folder: &Path, pair: &(OrderInHand, OrderInHand)) -> std::io::Result<()> {
    let (incarnation, sequence) = (pair.1.order.incarnation, pair.1.order.sequence);
    let hash = hex::encode(&pair.1.hash()[..8]);
    let path = folder.join(format!("evidence-{incarnation}-{sequence}-{hash}.json"));
    let kept = std::fs::read_dir(folder)?
        .filter_map(Result::ok)
        .filter(|entry| entry.file_name().to_string_lossy().starts_with("evidence-"));
    if path.exists() || kept.count() >= EVIDENCE_MAX {
        return Ok(());
    }
    let file = std::fs::File::create(&path)?;
    serde_json::to_writer_pretty(&file, pair)?;
    file.sync_all()
}
