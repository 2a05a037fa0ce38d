//! Reads the files of a node.

use std::{fs, io, path::Path};

/// A file's bytes without the zeros at its end, which are most of a journal segment.
///
/// # Errors
/// If it cannot be read.
pub fn read_used(path: &Path) -> io::Result<Vec<u8>> {
    let mut bytes = fs::read(path)?;
    for zeros in [&[0; 4096][..], &[0]] {
        while bytes.ends_with(zeros) {
            bytes.truncate(bytes.len() - zeros.len());
        }
    }
    Ok(bytes)
}
