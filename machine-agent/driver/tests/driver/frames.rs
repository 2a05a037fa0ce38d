//! Drivers that write given bytes. These bytes are the protocol, frozen.

use std::fs;
use std::path::Path;

use dctrl_driver::Event;
use tempfile::TempDir;

use crate::rig::{Rig, program, scratch, until};

const HELLO: &[u8] = b"\0\0\0\x0a\x01\0\x01\0\0DCTRL";
const HELLO_1_1: &[u8] = b"\0\0\0\x0a\x01\0\x01\0\x01DCTRL";
const HEALTHY: &[u8] = b"\0\0\0\x01\x03";
const LISTEN: &str = "/bin/cat >heard";

/// Writes the frames, and then runs a command of the shell.
fn says(frames: &[&[u8]], then: &str) -> (TempDir, Rig) {
    let dir = scratch();
    fs::write(dir.path().join("frames"), frames.concat()).unwrap();
    let script = format!("cd \"$0\" || exit; echo >>starts; /bin/cat frames; {then}; exit");
    let arguments = vec!["-c".to_owned(), script, dir.path().display().to_string()];
    (dir, Rig::start(program(Path::new("/bin/sh"), arguments)))
}

fn is_restarted(dir: &TempDir) {
    until(|| fs::read(dir.path().join("starts")).unwrap().len() >= 2);
}

#[test]
fn another_major_version_is_not_listened_to() {
    let coin = b"\0\0\0\x05\x06\0\0\0\x32";
    let (dir, rig) = says(&[b"\0\0\0\x0a\x01\0\x02\0\x03DCTRL", HEALTHY, coin], LISTEN);
    rig.is_degraded("version 2.3, and the agent needs 1.x");
    is_restarted(&dir);
    rig.driver.pay_out(10);
    assert_eq!(rig.next(), Event::CashOut { minor: 0 });
}

#[test]
fn a_newer_minor_version_works_without_what_is_new() {
    let hello = b"\0\0\0\x0a\x01\0\x01\0\x09DCTRL";
    let (dir, rig) = says(&[hello, b"\0\0\0\x02\x63x", HEALTHY], LISTEN);
    assert_eq!(rig.next(), Event::Health(Ok(())));
    until(|| fs::read(dir.path().join("heard")).is_ok_and(|heard| heard.starts_with(HELLO_1_1)));
}

#[test]
fn a_reply_of_a_gigabyte_is_not_read() {
    let then = "/usr/bin/head -c 1073741824 /dev/zero && echo >read";
    let (dir, rig) = says(&[HELLO, HEALTHY, b"\x40\0\0\0"], then);
    rig.becomes_healthy();
    rig.is_degraded("a frame of 1073741824 bytes");
    rig.becomes_healthy();
    assert!(!dir.path().join("read").exists());
}

#[test]
fn a_program_that_does_not_greet_is_no_driver() {
    for garbage in [b"Usage: something else\n", HEALTHY] {
        let (dir, rig) = says(&[garbage], LISTEN);
        rig.is_degraded("broke the protocol");
        is_restarted(&dir);
    }
}

#[test]
fn a_frame_that_is_malformed_or_out_of_turn_is_no_event() {
    let bodies: [&[u8]; 15] = [
        b"",
        &HELLO[4..],
        b"\x04\0\0\0\x01",
        b"\x05\0",
        b"\x06\0\0\0\0",
        b"\x06\x01",
        b"\x08\0\0\0\0\0\0\0\0Door",
        b"\x08\0\0\0\0\0\0\0\0-door",
        b"\x08\0\0\0\0\0\0\0\0a23456789012345678901234567890123",
        b"\x09ab",
        b"\x09abcdefghijk",
        b"\x0aa b",
        b"\x0aabcdefghijklmnopq",
        b"\x0bA1",
        b"\x63",
    ];
    for body in bodies {
        let (_dir, rig) = says(&[HELLO, &[0, 0, 0, body.len() as u8], body], LISTEN);
        rig.is_degraded("broke the protocol");
    }
}

#[test]
fn the_frames_of_version_1_1_are_checked_too() {
    let bodies: [&[u8]; 6] = [
        b"\x0b",
        b"\x0cx",
        b"\x0dA1",
        b"\x0ea b",
        b"\x0f\0\0\0\x01",
        b"\x10",
    ];
    for body in bodies {
        let (_dir, rig) = says(&[HELLO_1_1, &[0, 0, 0, body.len() as u8], body], LISTEN);
        rig.is_degraded("broke the protocol");
    }
}

#[test]
fn a_driver_is_sent_a_decline_only_while_its_choice_is_waiting() {
    let (chosen, cancelled): (&[u8], &[u8]) = (b"\0\0\0\x03\x0bA1", b"\0\0\0\x01\x0c");
    for (frames, expected) in [
        (vec![HELLO, HEALTHY], false),
        (vec![HELLO_1_1, chosen, HEALTHY], true),
        (vec![HELLO_1_1, chosen, cancelled, HEALTHY], false),
        (vec![HELLO_1_1, chosen, chosen, HEALTHY], false),
    ] {
        let (dir, rig) = says(&frames, LISTEN);
        let heard = |frame: &[u8]| {
            let heard = fs::read(dir.path().join("heard")).unwrap_or_default();
            heard.windows(frame.len()).any(|bytes| bytes == frame)
        };
        let mut first = None;
        loop {
            match rig.next() {
                Event::Chosen { id, .. } => first = first.or(Some(id)),
                Event::Health(Ok(())) => break,
                _ => {}
            }
        }
        rig.driver.decline(first.unwrap_or_default());
        for due in [77, 78] {
            rig.driver.accept(due.into());
            until(|| heard(&[0, 0, 0, 5, 3, 0, 0, 0, due]));
        }
        assert_eq!(heard(b"\0\0\0\x01\x06"), expected);
    }
}

#[test]
fn a_cash_sale_counts_while_the_driver_is_ended() {
    let (unknown, chosen, sold) = (b"\0\0\0\x01\x63", b"\0\0\0\x03\x0bA1", b"\0\0\0\x03\x0eA1");
    let (_dir, rig) = says(&[HELLO_1_1, unknown, chosen, sold], LISTEN);
    let slot = "A1".to_owned();
    assert_eq!(rig.next(), Event::SoldForCash { slot });
    rig.is_degraded("broke the protocol");
}
