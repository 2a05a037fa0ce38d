//! Man pages and completions, both from the definition that also parses the command line.

use std::{fs, io, path::Path};

use clap::Command;
use clap_complete::Shell;

/// Writes a man page for the program and each of its commands, and completions for bash,
/// zsh and fish, where Debian looks for them below `/usr/share`; `share` stands for that
/// folder. What lies below `~/.local/share` is found, too.
///
/// # Errors
/// If a file cannot be written.
pub fn write_manual(program: Command, share: &Path) -> io::Result<()> {
    let name = program.get_name().to_owned();
    for (shell, folder, file) in [
        (Shell::Bash, "bash-completion/completions", name.clone()),
        (Shell::Zsh, "zsh/vendor-completions", format!("_{name}")),
        (
            Shell::Fish,
            "fish/vendor_completions.d",
            format!("{name}.fish"),
        ),
    ] {
        // Through a buffer, because the generator panics if a write fails.
        let mut script = Vec::new();
        clap_complete::generate(shell, &mut program.clone(), &name, &mut script);
        let folder = share.join(folder);
        fs::create_dir_all(&folder)?;
        fs::write(folder.join(file), script)?;
    }
    let pages = share.join("man/man1");
    fs::create_dir_all(&pages)?;
    clap_mangen::generate_to(program, pages)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_command_has_a_page_and_every_shell_its_completions() {
        let share = tempfile::tempdir().expect("a folder");
        let quote = Command::new("quote").about("Ask for a price");
        let program = Command::new("dctrl").subcommand(quote);
        write_manual(program, share.path()).expect("written");
        for file in [
            "man/man1/dctrl.1",
            "man/man1/dctrl-quote.1",
            "bash-completion/completions/dctrl",
            "zsh/vendor-completions/_dctrl",
            "fish/vendor_completions.d/dctrl.fish",
        ] {
            let text = fs::read_to_string(share.path().join(file)).expect(file);
            assert!(text.contains("quote"), "{file}: {text}");
        }
    }
}
