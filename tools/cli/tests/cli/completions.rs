//! The shell completes the commands that are derived from actions, like all others.

use crate::support::dctrl;

#[test]
fn a_derived_command_and_its_options_are_completed() {
    let folder = tempfile::tempdir().unwrap();
    let output = dctrl(folder.path(), &["completions", "fish"]);
    let script = String::from_utf8(output.stdout).unwrap();
    for words in [["equipment", "-a \"move\""], ["equipment", "-l arrived"]] {
        let offers = |line: &str| words.iter().all(|word| line.contains(word));
        assert!(script.lines().any(offers), "{words:?}");
    }
}
