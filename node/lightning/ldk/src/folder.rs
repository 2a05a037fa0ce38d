//! The built-in node's folder: for one process at a time, and never as an old copy.

use std::{
    fs::{self, File, Permissions},
    io,
    os::unix::fs::{MetadataExt, PermissionsExt},
    path::Path,
    time::UNIX_EPOCH,
};

use dctrl_host::files::Replacement;
use ldk_node::bip39::Mnemonic;

const SEED: &str = "seed";
const LOCK: &str = "lock";
/// Says which file of the file system it is itself, which is not true of a copy.
const MARK: &str = "original";
/// What ldk-node keeps its channels in.
const DATABASE: &str = "ldk_node_data.sqlite";

/// How its files are written.
pub(super) const PRIVATE: Replacement = Replacement {
    mode: 0o600,
    ..Replacement::new([
        "lightning.half_written",
        "lightning.written",
        "lightning.synced",
        "lightning.named",
    ])
};

/// Makes the folder this process's until the file is dropped. It waits for the process before.
pub(super) fn take(folder: &Path) -> io::Result<File> {
    fs::create_dir_all(folder)?;
    fs::set_permissions(folder, Permissions::from_mode(0o700))?;
    let lock = File::create(folder.join(LOCK))?;
    lock.lock()?;
    let mark = folder.join(MARK);
    if !mark.try_exists()? {
        PRIVATE.write_with(&mark, identity)?;
    } else if fs::read(&mark)? != identity(&File::open(&mark)?)? {
        return Err(io::Error::other(format!(
            "this is a copy, and with an old one the peers may take all that is in the channels. \
             Only if the original has not run since it was copied, delete the file `{MARK}` in it"
        )));
    }
    Ok(lock)
}

fn identity(file: &File) -> io::Result<Vec<u8>> {
    let about = file.metadata()?;
    let born = about
        .created()
        .ok()
        .and_then(|at| at.duration_since(UNIX_EPOCH).ok());
    Ok(format!("{} {}\n", about.ino(), born.unwrap_or_default().as_nanos()).into())
}

/// The words from which all its keys follow; made if the folder is new.
pub(super) fn seed(folder: &Path) -> io::Result<Mnemonic> {
    let file = folder.join(SEED);
    if !file.try_exists()? && !folder.join(DATABASE).try_exists()? {
        let words = ldk_node::generate_entropy_mnemonic(None);
        PRIVATE.write(&file, format!("{words}\n").as_bytes())?;
    }
    let words = fs::read_to_string(file).and_then(|text| {
        let words = text.trim_start_matches('\u{feff}').to_lowercase();
        words.parse().map_err(io::Error::other)
    });
    words.map_err(|error| io::Error::other(format!("the file `{SEED}`: {error}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folder_may_be_moved_and_a_copy_starts_only_on_the_operators_word() {
        let all = tempfile::tempdir().unwrap();
        let [first, moved, copy] = ["first", "moved", "copy"].map(|name| all.path().join(name));
        take(&first).unwrap();
        fs::rename(first, &moved).unwrap();
        take(&moved).unwrap();
        fs::create_dir(&copy).unwrap();
        fs::copy(moved.join(MARK), copy.join(MARK)).unwrap();
        assert!(take(&copy).unwrap_err().to_string().contains("a copy"));
        fs::remove_file(copy.join(MARK)).unwrap();
        take(&copy).unwrap();
    }

    #[test]
    fn channels_get_no_other_seed_and_take_theirs_as_it_is_typed() {
        let folder = tempfile::tempdir().unwrap();
        let folder = folder.path();
        let words = seed(folder).unwrap();
        fs::rename(folder.join(SEED), folder.join(DATABASE)).unwrap();
        assert!(seed(folder).is_err());
        let typed = format!("\u{feff}{words}")
            .to_uppercase()
            .replace(' ', "\r\n");
        fs::write(folder.join(SEED), typed).unwrap();
        assert_eq!(seed(folder).unwrap(), words);
    }
}
