//! Unpacks a ZIP archive in memory, within limits.

use std::io::{Cursor, Read};

use zip::ZipArchive;

use crate::{BYTES_MAX, SheetError};

/// The XML of a workbook or of a bank statement is many times as large as its CSV.
const UNPACKED_BYTES_MAX: u64 = 128 << 20;
/// A statement for each day of ten years.
const FILES_MAX: usize = 4_000;

/// The name and the content of each file.
pub type Files = Vec<(String, Vec<u8>)>;

/// The files of a ZIP archive, without folders and what a file manager has added.
/// `None` if the bytes are no archive, or a workbook.
#[must_use]
pub fn files(bytes: &[u8]) -> Option<Result<Files, SheetError>> {
    if !is_zip(bytes) || crate::workbook::format(bytes).is_some() {
        return None;
    }
    let is_added = |name: &str| {
        name.starts_with("__MACOSX/") || name.ends_with(".DS_Store") || name.ends_with("Thumbs.db")
    };
    let mut files = unpack(bytes);
    if let Ok(files) = &mut files {
        files.retain(|(name, _)| !is_added(name));
    }
    Some(files)
}

pub(crate) fn is_zip(bytes: &[u8]) -> bool {
    bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"PK\x05\x06")
}

pub(crate) fn unpack(bytes: &[u8]) -> Result<Files, SheetError> {
    if bytes.len() > BYTES_MAX {
        return Err(SheetError::TooLarge);
    }
    let damaged = || SheetError::Format(t!("archive-is-damaged"));
    let too_large = || SheetError::Format(t!("archive-too-large", size = UNPACKED_BYTES_MAX >> 20));
    let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(|_| damaged())?;
    if archive.len() > FILES_MAX {
        return Err(SheetError::Format(t!("archive-too-many", most = FILES_MAX)));
    }
    let mut declared = 0_u64;
    for at in 0..archive.len() {
        let file = archive.by_index_raw(at).map_err(|_| damaged())?;
        if file.encrypted() {
            return Err(SheetError::Format(t!("archive-is-encrypted")));
        }
        declared = declared.saturating_add(file.size());
    }
    if declared > UNPACKED_BYTES_MAX {
        return Err(too_large());
    }
    let mut files = Vec::new();
    for at in 0..archive.len() {
        let file = archive.by_index(at).map_err(|_| damaged())?;
        let name = String::from_utf8_lossy(file.name_raw()).into_owned();
        let (size, mut content) = (file.size(), Vec::new());
        // The declared size may be a lie.
        let read = file.take(size + 1).read_to_end(&mut content);
        if read.ok().is_none_or(|read| read as u64 != size) {
            return Err(damaged());
        }
        if !name.ends_with('/') {
            files.push((name, content));
        }
    }
    Ok(files)
}
