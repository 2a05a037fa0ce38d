//! A stopped node's folder is not touched: opening a store mends and tidies it. So a copy is opened,
//! in which the tables, that never change, are links.

use std::{
    fs::{self, File},
    io,
    os::unix::fs::symlink,
    path::Path,
};

use anyhow::{Context as _, ensure};
use tempfile::TempDir;

pub(crate) struct Shadow {
    pub(crate) folder: TempDir,
    /// Keeps the node from starting, which would delete tables.
    _lock: Option<File>,
}

fn copy(from: &Path, to: &Path) -> io::Result<()> {
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let (from, to, kind) = (entry.path(), to.join(entry.file_name()), entry.file_type()?);
        if entry.file_name() == dctrl_store::INDEX_FOLDER {
            continue;
        } else if kind.is_dir() {
            fs::create_dir(&to)?;
            copy(&from, &to)?;
        } else if from.extension().is_some_and(|it| it == "sst") {
            symlink(from, to)?;
        } else if from.is_file() && !is_reserved_space(&entry.file_name().to_string_lossy()) {
            io::copy(&mut File::open(from)?, &mut File::create(to)?)?;
        }
    }
    Ok(())
}

fn is_reserved_space(name: &str) -> bool {
    name == "ballast" || name.starts_with("spare")
}

impl Shadow {
    pub(crate) fn of(data: &Path) -> anyhow::Result<Self> {
        let name = data.display();
        ensure!(
            data.join("CURRENT").exists(),
            "{name} is no node's data folder"
        );
        let lock = File::open(data.join("dctrl.lock")).ok();
        ensure!(
            lock.iter().all(|it| it.try_lock_shared().is_ok()),
            "{name} is in use: stop its node, or open that node's own pages"
        );
        let folder = tempfile::Builder::new()
            .prefix("dctrl-inspect-")
            .tempdir()?;
        copy(&std::path::absolute(data)?, folder.path())
            .with_context(|| format!("{name} is not copied to {}", folder.path().display()))?;
        Ok(Self {
            folder,
            _lock: lock,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_copy_leaves_out_files_that_only_reserve_space() {
        let data = tempfile::tempdir().unwrap();
        fs::create_dir(data.path().join("journal")).unwrap();
        let files = [
            ("CURRENT", true),
            ("journal/segment", true),
            ("ballast", false),
            ("journal/spare", false),
            ("journal/spare-3", false),
        ];
        for (name, _) in files {
            fs::write(data.path().join(name), name).unwrap();
        }
        let shadow = Shadow::of(data.path()).unwrap();
        for (name, is_copied) in files {
            assert_eq!(
                shadow.folder.path().join(name).exists(),
                is_copied,
                "{name}"
            );
        }
    }
}
