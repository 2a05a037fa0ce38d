//! Shows processes another time than now, with libfaketime.

use std::{
    ffi::OsString,
    fs,
    os::unix::fs::PermissionsExt,
    path::{Path, PathBuf},
};

use anyhow::{Context, Result};

use crate::{programs::Programs, trace::now_ms};

/// What a process takes for the time.
pub(crate) enum Clock {
    /// As it is.
    Right,
    /// So many seconds ahead, by libfaketime, in this file.
    Ahead(i64, PathBuf),
}

impl Clock {
    /// A clock that is wrong, if Debian's package `libfaketime` is installed.
    pub(crate) fn ahead(seconds: i64) -> Option<Self> {
        let folders = fs::read_dir("/usr/lib").ok()?.flatten();
        let mut files = folders.map(|one| one.path().join("faketime/libfaketimeMT.so.1"));
        Some(Self::Ahead(seconds, files.find(|file| file.exists())?))
    }

    /// What `env` sets for it.
    pub(crate) fn variables(&self) -> Vec<OsString> {
        let Self::Ahead(seconds, file) = self else {
            return Vec::new();
        };
        let mut preload = OsString::from("LD_PRELOAD=");
        preload.push(file);
        vec![
            preload,
            format!("FAKETIME={seconds:+}").into(),
            "FAKETIME_DONT_FAKE_MONOTONIC=1".into(),
        ]
    }
}

/// Writes scripts below `parent` that run the `real` programs as if it were `time_ms` now. A node
/// believes that time, unless the environment says otherwise.
///
/// # Errors
/// If libfaketime is not installed.
pub fn programs_at(real: &Programs, time_ms: u64, parent: &Path) -> Result<Programs> {
    const LEAPS: &str = "DCTRL_NODE__OPERATOR__CLOCK_LEAPS";
    let clock = Clock::ahead((time_ms.cast_signed() - now_ms().cast_signed()) / 1000)
        .context("this needs libfaketime")?;
    let folder = parent.join(format!("programs-{time_ms}"));
    fs::create_dir(&folder)?;
    for program in [real.node(), real.cli(), real.agent()] {
        let file = folder.join(program.file_name().context("a program has a name")?);
        let words = clock
            .variables()
            .into_iter()
            .chain([std::path::absolute(program)?.into()]);
        let words: String = words
            .map(|word| format!("'{}' ", word.to_string_lossy().replace('\'', "'\\''")))
            .collect();
        let leaps = format!("{LEAPS}=\"${{{LEAPS}:-accept}}\"");
        fs::write(
            &file,
            format!("#!/bin/sh\nexec env {leaps} {words}\"$@\"\n"),
        )?;
        fs::set_permissions(file, fs::Permissions::from_mode(0o755))?;
    }
    Programs::new(folder)
}
