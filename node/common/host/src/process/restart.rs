//! Starts the program again in the same process.

use std::{env, io, os::unix::process::CommandExt, path::PathBuf, process::Command};

/// Replaces this process by a fresh start with the same arguments. It keeps its id, so a service
/// manager or a container notices nothing. Returns only if that fails.
#[must_use]
pub fn restart() -> io::Error {
    let mut arguments = env::args_os();
    let called = PathBuf::from(arguments.next().unwrap_or_default());
    // After an upgrade the file that is running has been replaced.
    let program = env::current_exe().ok().filter(|file| file.exists());
    Command::new(program.as_ref().unwrap_or(&called))
        .arg0(&called)
        .args(arguments)
        .exec()
}
