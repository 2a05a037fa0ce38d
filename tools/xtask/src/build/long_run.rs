//! Optimises the libraries in which long test runs spend their time.
//!
//! Simulations and campaigns win back much more than that takes. A profile cannot do it, because it
//! would also optimise these crates' test programs, which triples the cost. So a wrapper around the
//! compiler adds the flags. Its path is part of cargo's hashes, which keeps the two builds apart.

use std::{
    fs, io,
    os::unix::fs::PermissionsExt,
    path::{Path, PathBuf},
};

/// The environment variable that asks for it in any command.
pub(crate) const VARIABLE: &str = "DCTRL_LONG_RUN";

/// Count up the number when you change the script.
const NAME: &str = "long-run-1";

/// Optimising would switch assertions off. Where the profile does so, cargo's later flag wins.
/// Debian's `sh` would drop cargo's environment variables that have a hyphen in their name.
const SCRIPT: &str = r#"#!/usr/bin/env bash
rustc=$1
shift
case " $* " in *" --test "* | *" opt-level="*) exec "$rustc" "$@" ;; esac
case $CARGO_CRATE_NAME in
dctrl_consensus | dctrl_ledger | dctrl_proto | dctrl_sim | dctrl_wallet)
    exec "$rustc" -Copt-level=1 -Ccodegen-units=1 -Cdebug-assertions=on "$@" ;;
esac
exec "$rustc" "$@"
"#;

/// Writes the wrapper into the build folder, and returns its path.
pub(crate) fn wrapper(target: &Path) -> io::Result<PathBuf> {
    let path = target.join(NAME);
    if !path.exists() {
        let draft = path.with_extension("new");
        fs::create_dir_all(target)?;
        fs::write(&draft, SCRIPT)?;
        fs::set_permissions(&draft, fs::Permissions::from_mode(0o755))?;
        fs::rename(draft, &path)?;
    }
    Ok(path)
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    use super::*;

    #[test]
    fn the_ledger_is_optimised_but_not_its_tests_a_release_build_or_other_crates() {
        let is_changed = |name: &str, flags: &str| {
            let mut wrapper = Command::new("sh");
            wrapper
                .args(["-c", SCRIPT, NAME, "echo", flags])
                .env("CARGO_CRATE_NAME", name);
            crate::command::output(&mut wrapper).unwrap().trim() != flags
        };
        assert!(is_changed("dctrl_ledger", "lib.rs"));
        assert!(!is_changed("dctrl_ledger", "lib.rs --test"));
        assert!(!is_changed("dctrl_ledger", "-C opt-level=3"));
        assert!(!is_changed("dctrl_web", "lib.rs"));
    }
}
