//! What people do with the program: check, document, stop.

use std::path::Path;
use std::process::{Command, Output};

use dctrl_agent::actuator::PULSE_MS_MAX;
use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;

use crate::world::{World, trace};

fn run(arguments: &[&str], config: &Path) -> Output {
    Command::new(env!("CARGO_BIN_EXE_dctrl-agent"))
        .args(arguments)
        .arg("--config")
        .arg(config)
        .output()
        .unwrap()
}

#[test]
fn a_bad_configuration_names_everything_that_is_wrong_and_a_good_one_checks() {
    let world = World::new();
    let check = |config: &Path| run(&["--check"], config);
    let output = check(&world.path("agent.toml"));
    assert!(output.status.success());
    assert_eq!(output.stdout, b"1 slot, ready\n");
    let bad = world.path("bad.toml");
    std::fs::write(
        &bad,
        "genesiss = 1\n[actuator]\nkind = \"motor\"\npulse_ms = 60000\n",
    )
    .unwrap();
    let output = check(&bad);
    assert!(!output.status.success());
    let text = String::from_utf8_lossy(&output.stderr).into_owned();
    for part in [
        "did you mean `genesis`?",
        "one of fake, script, gpio",
        "from 1 to 5000",
        "`journal` is required",
    ] {
        assert!(text.contains(part), "{part} is not in\n{text}");
    }
}

#[test]
fn a_check_says_what_the_lines_of_a_board_do() {
    let world = World::new();
    let board = world.path("board.toml");
    let plain = std::fs::read_to_string(world.path("agent.toml")).unwrap();
    let (before, _) = plain.split_once("[actuator]").unwrap();
    let gpio = "[actuator]\nkind = \"gpio\"\nactive_low = true\nline = 23\npulse_ms = 70\n";
    std::fs::write(&board, format!("{before}{gpio}")).unwrap();
    // Whether there is a chip depends on the computer; what is said of the line does not.
    let output = run(&["--check"], &board);
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    let line = "A1: line 23 of /dev/gpiochip0 rests high; low for 70 ms is a vend\n";
    assert!(text.starts_with(line), "{text}");
}

#[test]
fn the_settings_are_documented_even_if_a_configuration_is_named() {
    let output = run(&["--document"], Path::new("/nowhere/agent.toml"));
    assert!(output.status.success());
    let text = String::from_utf8(output.stdout).unwrap();
    assert!(text.contains("# active_low") || text.contains("active_low = false"));
}

#[test]
fn an_agent_that_is_signalled_twice_ends_the_pulse_before_itself() {
    let world = World::new();
    let length = PULSE_MS_MAX.to_string();
    let mut agent = world.agent(&[("DCTRL_AGENT__ACTUATOR__PULSE_MS", &length)]);
    world.until_ready();
    world.issue(1);
    world.until("a pulse", |_| world.pulses() == [1]);
    let pid = Pid::from_raw(i32::try_from(agent.0.id()).unwrap());
    // Two different ones, since two alike may be taken for one.
    kill(pid, Signal::SIGTERM).unwrap();
    kill(pid, Signal::SIGINT).unwrap();
    assert_eq!(agent.wait("two signals").code(), Some(130));
    let trace = trace(&world.path("trace"));
    let levels: Vec<u8> = trace.iter().map(|line| line.level).collect();
    assert_eq!(levels, [1, 0]);
    let log = std::fs::read_to_string(world.path("log")).unwrap();
    assert!(!log.contains('\u{1b}'), "colours in a file:\n{log}");
}
