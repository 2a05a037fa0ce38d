//! Compiles the example, wherever the test runs.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{fs, io};

macro_rules! sources {
    ($($path:literal,)*) => { &[$(($path, include_str!(concat!("../../", $path)))),*] };
}

const SOURCES: &[(&str, &str)] = sources![
    "include/dctrl_driver.c",
    "include/dctrl_driver.h",
    "mdb/cash.c",
    "mdb/cash.h",
    "mdb/cashless.c",
    "mdb/cashless.h",
    "mdb/change.c",
    "mdb/changer.c",
    "mdb/exchange.c",
    "mdb/line.c",
    "mdb/main.c",
    "mdb/mdb.h",
    "mdb/payout.c",
    "mdb/peripheral.c",
    "mdb/qibixx.c",
    "mdb/reader.c",
    "mdb/sale.c",
    "mdb/sale.h",
    "mdb/validator.c",
];

/// Builds the MDB driver in `dir`, and returns the program.
///
/// # Errors
/// If `dir` cannot be written, or `cc` is missing or complains.
pub fn build_example(dir: &Path) -> io::Result<PathBuf> {
    build_example_with(dir, &[])
}

/// As [`build_example`], with further flags for `cc`.
///
/// # Errors
/// The same as for `build_example`.
pub fn build_example_with(dir: &Path, flags: &[&str]) -> io::Result<PathBuf> {
    let dir = std::path::absolute(dir)?;
    fs::create_dir_all(dir.join("include"))?;
    fs::create_dir_all(dir.join("mdb"))?;
    for (path, text) in SOURCES {
        fs::write(dir.join(path), text)?;
    }
    let paths = SOURCES.iter().map(|(path, _)| path);
    let output = Command::new("cc")
        .current_dir(&dir)
        .args(["-std=c11", "-Wall", "-Wextra", "-Werror", "-Iinclude"])
        .args(flags)
        .args(paths.filter(|path| path.ends_with(".c")))
        .args(["-o", "dctrl-mdb"])
        .output()?;
    if !output.status.success() {
        return Err(io::Error::other(String::from_utf8_lossy(&output.stderr)));
    }
    Ok(dir.join("dctrl-mdb"))
}
