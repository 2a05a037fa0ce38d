//! The build for long test runs, which optimises the libraries that they spend their time in.
//!
//! Other people's crates are listed in [`CONFIG`]. For ours, a profile would also optimise the test
//! programs, which triples the cost, so a wrapper around the compiler adds the flags. Its path is
//! part of cargo's hashes, which keeps this build apart from the unoptimised one.
//!
//! The wrapper also has Clippy compile everything that is not a library, so that no crate has to be
//! read again for [`crate::lints`]. A library's code is linted along with its unit tests. Lints
//! only warn here, so that none keeps the tests from running.

use std::{fs, os::unix::fs::PermissionsExt, path::PathBuf, process::Command};

use anyhow::Result;

use crate::{project::Project, setup};

/// The environment variable that asks for it in any command.
pub(crate) const VARIABLE: &str = "DCTRL_LONG_RUN";

const CONFIG: &str = ".cargo/long-run.toml";

/// Count up the number when you change the script.
const NAME: &str = "long-run-6";

/// LLVM only inlines small functions and tidies up, which takes half the time of its usual passes
/// and gives nearly their speed. Below level 2, a crate would call its dependencies' unoptimised
/// copies of generic code. `dctrl_proto` has level 1 all the same, so that others call its copies.
/// An incremental build would inline less, and could reuse little of a single unit.
///
/// Other crates become incremental when they are compiled a second time, because most never are.
///
/// A run starts thousands of programs, which is quicker if they need no relocation.
/// Debian's `sh` would drop cargo's environment variables that have a hyphen in their name.
const SCRIPT: &str = r#"#!/usr/bin/env bash
unit= folder=
for argument; do
    case $argument in
    metadata=*) unit=${argument#*=} ;;
    incremental=*) folder=${argument#*=} ;;
    esac
done
if [[ -d $folder && ! -e $folder/compiled-$unit ]]; then
    : >"$folder/compiled-$unit"
    set -- "${@/#incremental=*/save-temps=no}"
fi
case " $* " in
*" --test "* | *" --cfg test "* | *" --crate-type bin "*)
    exec clippy-driver "$@" --cap-lints warn -Crelocation-model=static ;;
*" opt-level="*) exec "$@" ;;
esac
case $CARGO_CRATE_NAME in
dctrl_consensus | dctrl_ledger | dctrl_sim | dctrl_wallet) level=2 ;;
dctrl_proto) level=1 ;;
*) exec "$@" ;;
esac
exec "${@/#incremental=*/codegen-units=1}" -Ccodegen-units=1 -Copt-level=$level -Cno-prepopulate-passes \
    -Cpasses='function(sroa,simplifycfg),cgscc(inline,function(sroa,early-cse,simplifycfg,memcpyopt)),globaldce' \
    -Cllvm-args='--inline-threshold=50 --inlinehint-threshold=100 --fast-isel'
"#;

/// What cargo needs for this build.
#[derive(Clone, Debug)]
pub(crate) struct LongRun {
    wrapper: PathBuf,
}

impl LongRun {
    /// Writes the wrapper into the build folder, and installs what the build needs.
    pub(crate) fn prepare(project: &Project) -> Result<Self> {
        let wrapper = project.target.join(NAME);
        if !wrapper.exists() {
            let draft = wrapper.with_extension("new");
            fs::create_dir_all(&project.target)?;
            fs::write(&draft, SCRIPT)?;
            fs::set_permissions(&draft, fs::Permissions::from_mode(0o755))?;
            fs::rename(draft, &wrapper)?;
        }
        setup::prepare(project)?;
        Ok(Self { wrapper })
    }

    /// Makes a development build into this one.
    pub(crate) fn apply(&self, cargo: &mut Command) {
        cargo
            .args(["--config", CONFIG])
            .env("RUSTC_WORKSPACE_WRAPPER", &self.wrapper);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The command that the wrapper makes of a call to `rustc`.
    fn wrapped(name: &str, flags: &[&str]) -> String {
        let script = format!("exec() {{ echo \"$@\"; exit; }}\n{SCRIPT}");
        let mut wrapper = Command::new("bash");
        wrapper.args(["-c", &script, NAME, "rustc"]).args(flags);
        let said = crate::command::output(wrapper.env("CARGO_CRATE_NAME", name));
        said.unwrap().trim().to_owned()
    }

    #[test]
    fn the_ledger_is_optimised_at_once_but_not_another_crate_or_one_that_has_its_level() {
        let ledger = wrapped("dctrl_ledger", &["-C", "incremental=/a b"]);
        let start = "rustc -C codegen-units=1 -Ccodegen-units=1 -Copt-level=2 ";
        assert!(ledger.starts_with(start), "{ledger}");
        let own_level = wrapped("dctrl_ledger", &["-C", "opt-level=3"]);
        assert_eq!(own_level, "rustc -C opt-level=3");
        assert_eq!(wrapped("dctrl_web", &["lib.rs"]), "rustc lib.rs");
    }

    #[test]
    fn a_crate_is_incremental_from_its_second_build_on() {
        let folder = tempfile::tempdir().unwrap();
        let flag = format!("incremental={}", folder.path().display());
        let is_incremental = |unit| wrapped("dctrl_web", &[unit, &flag]).contains(&flag);
        let builds = ["metadata=a", "metadata=b", "metadata=a", "metadata=a"];
        assert_eq!(builds.map(is_incremental), [false, false, true, true]);
    }

    #[test]
    fn clippy_compiles_tests_benchmarks_and_programs_without_optimising_them() {
        for flags in [
            "--test",
            "--test -C opt-level=3",
            "--cfg test",
            "--crate-type bin",
        ] {
            let command = wrapped("dctrl_sim", &Vec::from_iter(flags.split(' ')));
            assert_eq!(
                command,
                format!("clippy-driver rustc {flags} --cap-lints warn -Crelocation-model=static")
            );
        }
    }
}
