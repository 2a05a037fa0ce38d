//! A changer and a validator, as the person before the machine sees them.

use std::io::{self, ErrorKind};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread::{self, JoinHandle};
use std::time::Instant;

use super::TIMEOUT;
use super::bus::{Bus, Mishap};
use super::changer::COINS;
use super::line::Line;
use super::validator::NOTES;
use crate::POLL_INTERVAL;

/// How long a person tries to insert a piece: a second or more.
const TRY_POLLS: u64 = 40;
/// How long a hand needs for the next piece.
const HAND_POLLS: u64 = 3;

/// Coins of 10, 20, 50, 100 and 200, twenty of each in the tubes; notes of 500 and 1000.
pub struct CashBus {
    path: String,
    bus: Arc<Mutex<Bus>>,
    thread: Option<JoinHandle<()>>,
}

impl CashBus {
    /// Switches both peripherals on.
    ///
    /// # Errors
    /// If a pseudo-terminal or thread cannot be created.
    pub fn start() -> io::Result<Self> {
        let line = Line::open()?;
        let path = line.path.clone();
        let mut bus = Bus::default();
        bus.changer.tubes.fill(20);
        bus.power_on();
        let bus = Arc::new(Mutex::new(bus));
        let served = Arc::clone(&bus);
        let thread = Some(thread::Builder::new().spawn(move || serve(line, &served))?);
        Ok(Self { path, bus, thread })
    }

    /// The arguments for the example program.
    pub fn arguments(&self) -> Vec<String> {
        let options = ["--escaped", "--notes", "--answer-ms", "4000"];
        ["cash", &self.path]
            .into_iter()
            .chain(options)
            .map(str::to_owned)
            .collect()
    }

    /// Whether such a coin or note is enabled at this moment.
    pub fn takes(&self, minor: u32) -> bool {
        takes(&lock(&self.bus), minor)
    }

    /// Tries for forty polls; false if the coin was not enabled in that time.
    /// Returns when the driver has heard of it.
    pub fn insert_coin(&self, minor: u32) -> bool {
        self.insert(&COINS, minor, |bus, kind| bus.changer.insert(kind))
    }

    /// As for a coin; also false if the note came back from escrow.
    pub fn insert_note(&self, minor: u32) -> bool {
        let stacked = lock(&self.bus).validator.stacked;
        self.insert(&NOTES, minor, |bus, kind| bus.validator.insert(kind))
            && lock(&self.bus).validator.stacked > stacked
    }

    /// A coin or note that was already on its way when its type was disabled.
    /// Does not wait for the driver.
    pub fn slip_in(&self, minor: u32) {
        if let Some(kind) = kind_of(&COINS, minor) {
            lock(&self.bus).changer.insert(kind);
        } else if let Some(kind) = kind_of(&NOTES, minor) {
            lock(&self.bus).validator.hold(kind);
        }
    }

    /// Presses the lever, and returns when the driver has heard of it.
    pub fn press_return(&self) {
        lock(&self.bus).changer.news.push(0x01);
        self.settle();
    }

    /// All that has fallen from the tubes, in minor units.
    pub fn paid_out(&self) -> u32 {
        lock(&self.bus).changer.paid_out
    }

    /// Takes both peripherals off bus and power, or puts them back.
    pub fn unplug(&self, unplugged: bool) {
        let mut bus = lock(&self.bus);
        if std::mem::replace(&mut bus.unplugged, unplugged) != unplugged {
            bus.power_on();
        }
    }

    /// Sets how many coins each tube has, the smallest coin first, and frees jammed tubes.
    pub fn fill_tubes(&self, counts: [u8; 5]) {
        let changer = &mut lock(&self.bus).changer;
        changer.tubes = counts;
        changer.jammed_tubes = 0;
    }

    /// Jams the coins' way in, which the changer reports once, or clears it without a report.
    pub fn jam(&self, jammed: bool) {
        let changer = &mut lock(&self.bus).changer;
        changer.jammed = jammed;
        changer.news.extend(jammed.then_some(0x0C));
    }

    /// Drops in a coin that the changer rejects, as staff do to try it after a jam.
    pub fn drop_test_coin(&self) {
        let changer = &mut lock(&self.bus).changer;
        if !changer.jammed {
            changer.news.extend([0x70, changer.tubes[0]]);
        }
    }

    /// Jams the validator, or clears it. It reports the jam once, and then that it is disabled.
    pub fn jam_notes(&self, jammed: bool) {
        let validator = &mut lock(&self.bus).validator;
        validator.jammed = jammed;
        validator.news.extend(jammed.then_some(0x05));
    }

    /// Lets these happen, one after another.
    pub fn plan(&self, mishaps: &[Mishap]) {
        lock(&self.bus).mishaps.0.extend(mishaps);
    }

    /// The driver's violations of MDB, and the planned mishaps that never happened.
    pub fn faults(&self) -> Vec<String> {
        let bus = lock(&self.bus);
        let spared = bus
            .mishaps
            .0
            .iter()
            .map(|mishap| format!("{mishap:?} has not happened"));
        bus.faults.iter().cloned().chain(spared).collect()
    }

    /// Waits until the driver has heard all news, and has had time to act on it.
    pub fn settle(&self) {
        let heard = |bus: &Bus| {
            bus.changer.news.is_empty()
                && bus.validator.news.is_empty()
                && bus.validator.held.is_none()
        };
        if self.wait(TRY_POLLS, heard).is_some() {
            drop(self.wait(HAND_POLLS, |_| false));
        }
    }

    fn insert(&self, pieces: &[u32], minor: u32, insert: impl Fn(&mut Bus, usize)) -> bool {
        let Some(kind) = kind_of(pieces, minor) else {
            return false;
        };
        match self.wait(TRY_POLLS, |bus| takes(bus, minor)) {
            Some(mut bus) => insert(&mut bus, kind),
            None => return false,
        }
        self.settle();
        true
    }

    fn wait(&self, polls: u64, awaited: impl Fn(&Bus) -> bool) -> Option<MutexGuard<'_, Bus>> {
        let last_poll = lock(&self.bus).polls + polls;
        let began = Instant::now();
        loop {
            let bus = lock(&self.bus);
            if awaited(&bus) {
                return Some(bus);
            }
            if bus.unplugged || bus.polls >= last_poll || began.elapsed() > TIMEOUT {
                return None;
            }
            drop(bus);
            thread::sleep(POLL_INTERVAL);
        }
    }
}

impl Drop for CashBus {
    fn drop(&mut self) {
        lock(&self.bus).stopping = true;
        drop(self.thread.take().map(JoinHandle::join));
    }
}

fn lock(bus: &Mutex<Bus>) -> MutexGuard<'_, Bus> {
    bus.lock().unwrap_or_else(PoisonError::into_inner)
}

fn kind_of(pieces: &[u32], minor: u32) -> Option<usize> {
    pieces.iter().position(|piece| *piece == minor)
}

fn takes(bus: &Bus, minor: u32) -> bool {
    let has = |pieces, bits: u16| kind_of(pieces, minor).is_some_and(|kind| bits >> kind & 1 == 1);
    !bus.changer.jammed && has(&COINS, bus.changer.enabled)
        || !bus.validator.jammed && has(&NOTES, bus.validator.enabled)
}

fn serve(mut line: Line, bus: &Mutex<Bus>) {
    while !lock(bus).stopping {
        let served = line
            .read(POLL_INTERVAL)
            .and_then(|word| line.write(&lock(bus).hear(word)));
        if let Err(error) = served
            && error.kind() != ErrorKind::WouldBlock
        {
            lock(bus).fault(error.to_string());
        }
    }
}
