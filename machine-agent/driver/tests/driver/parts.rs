//! Parts of the MDB driver that the simulated bus cannot reach. `parts.c` calls them.

use std::process::Command;

use crate::rig::scratch;

#[test]
fn parity_switches_without_a_drain_and_the_higher_of_equal_tubes_pays_first() {
    let dir = scratch();
    let program = dir.path().join("parts");
    let built = Command::new("cc")
        .args(["-std=c11", "-Iinclude", "-Imdb", "tests/driver/parts.c"])
        .args(["include/dctrl_driver.c", "-o"])
        .arg(&program)
        .status();
    assert!(built.unwrap().success());
    let printed = Command::new(program).output().unwrap().stderr;
    assert_eq!(
        String::from_utf8_lossy(&printed),
        "mark 0D space 111E 0500FF mark 04 space FF \ntube 1, then 0"
    );
}
