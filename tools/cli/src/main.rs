//! The program `dctrl`.

use std::process::ExitCode;

fn main() -> ExitCode {
    let arguments: Vec<_> = std::env::args_os().collect();
    dctrl_cli::entry::main(&arguments).into()
}
