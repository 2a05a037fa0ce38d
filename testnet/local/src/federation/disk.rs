//! Looks at a node's disk as its operator could.

use std::{fs, path::Path};

use anyhow::Result;

use super::Federation;

/// Appends every file below a path, without the zeros.
///
/// # Errors
/// If a folder cannot be listed.
pub fn read_all(path: &Path, all: &mut Vec<u8>) -> Result<()> {
    if path.is_dir() {
        return fs::read_dir(path)?.try_for_each(|entry| read_all(&entry?.path(), all));
    }
    // A socket cannot be read, and the node may have removed the file.
    let bytes = crate::read_used(path).unwrap_or_default();
    all.extend(bytes.into_iter().filter(|byte| *byte != 0));
    Ok(())
}

impl Federation {
    /// A node's whole folder, with the store, the event log and the vault, and what it has printed.
    ///
    /// # Errors
    /// If it has never run.
    pub fn disk(&self, node: usize) -> Result<Vec<u8>> {
        let mut all = fs::read(self.node_log(node))?;
        read_all(&self.node_dir(node), &mut all)?;
        Ok(all)
    }

    /// Whether that has these bytes, or their hexadecimal digits.
    ///
    /// # Errors
    /// If it has never run.
    pub fn has_on_disk(&self, node: usize, bytes: &[u8]) -> Result<bool> {
        let (all, mut raw) = (self.disk(node)?, bytes.to_vec());
        raw.retain(|byte| *byte != 0);
        let has = |it: &[u8]| all.windows(it.len()).any(|part| part == it);
        Ok(has(&raw) || has(hex::encode(bytes).as_bytes()))
    }
}
