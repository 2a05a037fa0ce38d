//! The simulated chip with the kernel's trace of it, and a simulated keyboard.

use std::{
    fs::{self, File},
    io::{ErrorKind, Read},
    os::unix::fs::{FileExt, OpenOptionsExt},
    time::Duration,
};

use anyhow::{Context, Result};
use evdev::{AttributeSet, KeyCode, KeyEvent, uinput::VirtualDevice};
use nix::fcntl::OFlag;

use super::{Pull, now_us, write};
use crate::lines::trace::{self, Change};

/// Followed by a line's offset: the folder of its `pull` and `value`.
pub(crate) const LINES: &str = "/sys/devices/platform/gpio-sim.0/gpiochip0/sim_gpio";
/// With 0 in this file the chip is gone.
pub(crate) const LIVE: &str = "/config/gpio-sim/machine/live";
/// The keyboard, while it is plugged in.
pub(crate) const KEYBOARD: &str = "/dev/input/event0";

/// A power of two: the kernel numbers lines from a multiple of it on, so the number in
/// the trace gives the offset.
const LINE_COUNT: u32 = 32;

pub(super) struct Devices {
    pulls: Vec<File>,
    trace: File,
    keyboard: Option<VirtualDevice>,
}

impl Devices {
    pub(super) fn make() -> Result<Self> {
        fs::create_dir_all("/config/gpio-sim/machine/bank")?;
        write(
            "/config/gpio-sim/machine/bank/num_lines",
            LINE_COUNT.to_string(),
        )?;
        write(LIVE, "1")?;
        write("/tracing/trace_clock", "mono")?;
        write("/tracing/events/gpio/gpio_value/filter", "get == 0")?;
        write("/tracing/events/gpio/gpio_value/enable", "1")?;
        let pull = |line| {
            File::options()
                .write(true)
                .open(format!("{LINES}{line}/pull"))
        };
        Ok(Self {
            pulls: (0..LINE_COUNT).map(pull).collect::<Result<_, _>>()?,
            trace: File::options()
                .read(true)
                .custom_flags(OFlag::O_NONBLOCK.bits())
                .open("/tracing/trace_pipe")?,
            keyboard: None,
        })
    }

    pub(super) fn play(&self, pulls: &[Pull]) -> Result<Vec<u64>> {
        let mut times_us = vec![now_us()?];
        for pull in pulls {
            let word = if pull.high { "pull-up" } else { "pull-down" };
            let file = self.pulls.get(pull.line as usize).context("no such line")?;
            file.write_all_at(word.as_bytes(), 0)?;
            times_us.push(now_us()?);
            std::thread::sleep(Duration::from_micros(pull.then_us));
        }
        Ok(times_us)
    }

    pub(super) fn trace(&mut self) -> Result<Vec<Change>> {
        let mut text = Vec::new();
        match self.trace.read_to_end(&mut text) {
            Err(error) if error.kind() != ErrorKind::WouldBlock => Err(error.into()),
            _ => trace::parse(&String::from_utf8(text)?, LINE_COUNT),
        }
    }

    pub(super) fn plug(&mut self, is_in: bool) -> Result<()> {
        self.keyboard = None;
        if is_in {
            let keys: AttributeSet<KeyCode> = (1..128).map(KeyCode::new).collect();
            self.keyboard = Some(
                VirtualDevice::builder()?
                    .name("reader")
                    .with_keys(&keys)?
                    .build()?,
            );
        }
        Ok(())
    }

    pub(super) fn press(&mut self, keys: &[u16]) -> Result<bool> {
        let keyboard = self
            .keyboard
            .as_mut()
            .context("no keyboard is plugged in")?;
        let is_grabbed = evdev::Device::open(KEYBOARD)?.grab().is_err();
        for key in keys {
            for is_down in [1, 0] {
                keyboard.emit(&[*KeyEvent::new(KeyCode::new(*key), is_down)])?;
                std::thread::sleep(Duration::from_millis(2));
            }
        }
        Ok(is_grabbed)
    }
}
