//! Reads the federation's genesis file, in any encoding of [`crate::settings::spelling`].
//!
//! All programs read it here. The caller supplies the type, because this crate does not know the
//! protobuf messages.

use std::{
    io,
    path::{Path, PathBuf},
};

use serde::de::DeserializeOwned;
use thiserror::Error;

use crate::settings::spelling;

/// Longest genesis file, bytes: thousands of members and machines.
const BYTES_MAX: u64 = 16 * 1024 * 1024;

/// Why a genesis file cannot be used.
#[derive(Debug, Error)]
#[error("the genesis file {} {fault}", .file.display())]
pub struct GenesisError {
    /// The file.
    pub file: PathBuf,
    /// What is wrong with it.
    pub fault: GenesisFault,
}

/// What is wrong with a genesis file, as a sentence without its subject.
#[derive(Debug, Error)]
pub enum GenesisFault {
    /// The file cannot be read.
    #[error("cannot be read: {0}")]
    Unreadable(#[from] io::Error),
    /// Larger than any genesis.
    #[error("has {0} bytes, more than {BYTES_MAX}")]
    TooLong(u64),
    /// The text encoding is not recognised.
    #[error("is no text: save it as UTF-8")]
    NoText,
    /// The text is not a valid genesis. The error gives the line and column.
    #[error("is not valid: {0}")]
    Malformed(#[from] serde_json::Error),
}

/// Reads a genesis file.
///
/// # Errors
/// If the file is missing, too long or not a valid genesis.
pub fn read_genesis<T: DeserializeOwned>(file: &Path) -> Result<T, GenesisError> {
    read(file).map_err(|fault| GenesisError {
        file: file.to_owned(),
        fault,
    })
}

fn read<T: DeserializeOwned>(file: &Path) -> Result<T, GenesisFault> {
    let length = std::fs::metadata(file)?.len();
    if length > BYTES_MAX {
        return Err(GenesisFault::TooLong(length));
    }
    let text = spelling::text(&std::fs::read(file)?).map_err(|_| GenesisFault::NoText)?;
    Ok(serde_json::from_str(&text)?)
}

#[cfg(test)]
mod tests {
    use serde::Deserialize;

    use super::*;

    #[derive(Debug, Deserialize, PartialEq)]
    struct Genesis {
        name: String,
    }

    fn read(bytes: &[u8]) -> Result<Genesis, String> {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("genesis.json");
        std::fs::write(&file, bytes).unwrap();
        read_genesis(&file).map_err(|error| error.to_string())
    }

    #[test]
    fn a_genesis_is_read_in_every_encoding_and_with_every_line_end() {
        let text = "\u{feff}{\r\n  \"name\": \"Werkstatt Süd\"\r\n}\r\n";
        let name = "Werkstatt Süd".to_owned();
        let utf_16 = |bytes: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(bytes).collect();
        let little: Vec<u8> = utf_16(u16::to_le_bytes);
        let big: Vec<u8> = utf_16(u16::to_be_bytes);
        let plain = text.trim_start_matches('\u{feff}').replace('\r', "");
        for bytes in [plain.as_bytes(), text.as_bytes(), &little, &big] {
            assert_eq!(read(bytes), Ok(Genesis { name: name.clone() }));
        }
    }

    #[test]
    fn what_is_no_genesis_is_refused_with_its_file_and_position() {
        for (bytes, expected) in [
            (b"".as_slice(), "is not valid: EOF"),
            (b"\n{\"name\": 7}", "line 2 column"),
            (b"{\"name\": \"S\xfcd\"}", "save it as UTF-8"),
        ] {
            let message = read(bytes).unwrap_err();
            assert!(message.starts_with("the genesis file /"), "{message}");
            assert!(message.contains(expected), "{message}");
        }
        let missing = read_genesis::<Genesis>(Path::new("nowhere.json")).unwrap_err();
        let expected = "the genesis file nowhere.json cannot be read: ";
        assert!(missing.to_string().starts_with(expected), "{missing}");
    }

    #[test]
    fn a_file_larger_than_any_genesis_is_refused_unread() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("genesis.json");
        let sparse = std::fs::File::create(&file).unwrap();
        sparse.set_len(1 << 40).unwrap();
        let message = read_genesis::<Genesis>(&file).unwrap_err().to_string();
        assert!(message.contains("more than 16777216"), "{message}");
    }
}
