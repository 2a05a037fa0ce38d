//! An installer tries the readers with `dctrl-agent --read`.

use anyhow::{Result, ensure};
use nix::sys::signal::Signal;
use serde_json::{Value, json};

use super::{
    guest::{Guest, LIMIT},
    inside::Whom,
    inside::{KEYBOARD, LOG, OUTPUT},
    stage::{Settings, Stage},
};
use crate::wait::until;

const WIRES: [u32; 2] = [20, 21];

const FRAMES: [(&str, &str); 5] = [
    ("1 101010111100 110111101111 1", "fob 11259375 "),
    ("0 1000000000000001 0000000000000111 0", "fob 2147549191 "),
    ("1 00000000000000000 1 00000000000000001 1", "fob 131073 "),
    ("0111", "key 7"),
    ("0100 1011", "key Enter"),
];

/// Fob 65539 with a wrong last bit.
const DAMAGED: &str = "1 000000010000 000000000011 0";

const TYPED: [(&str, &str); 2] = [
    ("0 1 2 3 4 5 6 7 8 9 ENTER", "fob 123456789 "),
    (
        "KP9 KP8 KP7 KP6 KP5 KP4 KP3 KP2 KP1 KP0 KPENTER",
        "fob 9876543210 ",
    ),
];

pub(super) async fn read(stage: &mut Stage) -> Result<Value> {
    let [d0, d1] = WIRES;
    stage.configure(&Settings::with(format!(
        "[[reader]]\nkind = 'wiegand'\nd0 = {d0}\nd1 = {d1}\n\
         [[reader]]\nkind = 'keyboard'\ndevice = '{KEYBOARD}'"
    )))?;
    let (is_v2, guest) = (stage.interface == "v2", &mut stage.guest);
    guest.pull(d0, true)?;
    guest.pull(d1, true)?;
    guest.start(&["--read"], &[])?;
    says(guest, 1, "ready").await?;
    guest.wiegand(WIRES, DAMAGED)?;
    for (bits, meaning) in FRAMES {
        guest.wiegand(WIRES, bits)?;
        says(guest, 1, meaning).await?;
    }
    // By the first interface, the kernel keeps only 16 edges for a program that is busy.
    if is_v2 {
        let (bits, meaning) = FRAMES[1];
        guest.signal(Whom::Agent, Signal::SIGSTOP)?;
        guest.wiegand(WIRES, bits)?;
        guest.signal(Whom::Agent, Signal::SIGCONT)?;
        says(guest, 1, meaning).await?;
    }
    for (keys, meaning) in TYPED {
        says(guest, 2, "not ready").await?;
        guest.plug(true)?;
        says(guest, 2, "ready").await?;
        ensure!(guest.press(keys)?, "others can read the keyboard, too");
        says(guest, 2, meaning).await?;
        guest.plug(false)?;
    }
    ensure!(
        !guest.read(OUTPUT)?.contains("65539"),
        "a damaged frame was read"
    );
    let log = guest.read(LOG)?;
    ensure!(
        !log.contains("11259375") && !log.contains("123456789"),
        "a fob is in the log"
    );
    ensure!(guest.trace()?.is_empty(), "--read has driven a line");
    Ok(json!({ "wiegand_frames": FRAMES.len(), "typed_fobs": TYPED.len() }))
}

/// Waits until the last words about a reader begin so.
async fn says(guest: &mut Guest, reader: u32, words: &str) -> Result<()> {
    let about = format!("reader {reader}: ");
    until(LIMIT, format!("`{about}{words}`"), async || {
        let output = guest.read(OUTPUT)?;
        let last = output
            .lines()
            .rev()
            .find_map(|line| line.strip_prefix(&about));
        ensure!(last.is_some_and(|last| last.starts_with(words)), "{last:?}");
        Ok(Some(()))
    })
    .await
}
