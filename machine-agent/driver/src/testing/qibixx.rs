//! A vending machine behind a Qibixx adapter, as the person in front of it sees it.

use std::collections::BTreeMap;
use std::io;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread::{self, JoinHandle};
use std::time::Instant;

use super::TIMEOUT;
use super::line::Line;
use crate::POLL_INTERVAL;

/// What the machine asks for every item.
const PRICE: &str = "1.50";

/// A vending machine with a Qibixx adapter as its card reader, on a pseudo-terminal. It dispenses
/// as soon as a vend is approved. Dropping it unplugs the adapter.
pub struct QibixxMachine {
    path: String,
    machine: Arc<Mutex<Machine>>,
    thread: Option<JoinHandle<()>>,
}

#[derive(Default, Clone, Copy, PartialEq)]
enum State {
    #[default]
    Off,
    Enabled,
    Session,
    Waiting,
}

#[derive(Default)]
struct Machine {
    has_always_idle: bool,
    settings: BTreeMap<String, String>,
    state: State,
    /// The line that ends the next approved vend, if it is not to succeed.
    mishap: Option<String>,
    frozen: bool,
    stopping: bool,
    dispensed: u32,
    denied: u32,
    faults: Vec<String>,
    unsent: String,
}

impl QibixxMachine {
    /// Starts a machine of level 3, on which buyers can choose at any time.
    ///
    /// # Errors
    /// If a pseudo-terminal or thread cannot be created.
    pub fn start() -> io::Result<Self> {
        Self::with(true)
    }

    /// Starts an older machine, whose keys work only within a session.
    ///
    /// # Errors
    /// As for [`Self::start`].
    pub fn start_without_always_idle() -> io::Result<Self> {
        Self::with(false)
    }

    /// The adapter's serial device.
    pub fn path(&self) -> &str {
        &self.path
    }

    /// The role and device for `dctrl-mdb`. Add a `--slot` for each slot.
    pub fn arguments(&self) -> Vec<String> {
        vec!["qibixx".to_owned(), self.path.clone()]
    }

    /// Presses an item's key as soon as the keys work. Returns false if they do not within 30 s.
    pub fn press(&self, item: u16) -> bool {
        self.when(Machine::takes_keys, |machine| {
            machine.state = State::Waiting;
            machine.say(&format!("c,STATUS,VEND,{PRICE},{item}"));
        })
    }

    /// Presses the return lever, which cancels a waiting choice and ends a session.
    pub fn cancel(&self) {
        let mut machine = lock(&self.machine);
        if machine.state == State::Waiting {
            machine.say("c,ERR,VEND 1");
        }
        machine.end_session();
    }

    /// Stops waiting for a payment, as a machine does when the buyer has walked off.
    pub fn time_out(&self) {
        lock(&self.machine).end_session();
    }

    /// Sells an item for coins as soon as the driver has asked for such reports. Returns false if
    /// it has not within 30 s.
    pub fn sell_for_cash(&self, item: u16) -> bool {
        self.when(
            |machine| machine.state != State::Off && machine.is_set("mdb-cashsale-enabled"),
            |machine| machine.say(&format!("c,SALE,{PRICE},{item}")),
        )
    }

    /// Whether a choice is waiting for the driver's answer.
    pub fn is_waiting(&self) -> bool {
        lock(&self.machine).state == State::Waiting
    }

    /// How many approved items have come out. Cash sales are not counted.
    pub fn dispensed(&self) -> u32 {
        lock(&self.machine).dispensed
    }

    /// How many choices the driver has denied.
    pub fn denied(&self) -> u32 {
        lock(&self.machine).denied
    }

    /// The next approved item does not come out, and the adapter sends this line in place of the
    /// success. `c,ERR,VEND 3` is a failed vend.
    pub fn fail_next_vend(&self, line: &str) {
        lock(&self.machine).mishap = Some(line.to_owned());
    }

    /// Makes the adapter send any line.
    pub fn say(&self, line: &str) {
        lock(&self.machine).say(line);
    }

    /// Cuts the adapter's power while its serial port stays, as on a Pi Hat, or restores it.
    pub fn freeze(&self, frozen: bool) {
        let mut machine = lock(&self.machine);
        machine.frozen = frozen;
        machine.state = State::Off;
        machine.settings.clear();
    }

    /// The value that the driver has given to a setting of the adapter.
    pub fn setting(&self, name: &str) -> Option<String> {
        lock(&self.machine).settings.get(name).cloned()
    }

    /// Lines of the driver that the adapter does not know, and approvals that nobody asked for.
    pub fn faults(&self) -> Vec<String> {
        lock(&self.machine).faults.clone()
    }

    fn with(has_always_idle: bool) -> io::Result<Self> {
        let line = Line::open()?;
        let path = line.path.clone();
        let machine = Arc::new(Mutex::new(Machine {
            has_always_idle,
            ..Machine::default()
        }));
        let served = Arc::clone(&machine);
        let thread = Some(thread::Builder::new().spawn(move || serve(line, &served))?);
        Ok(Self {
            path,
            machine,
            thread,
        })
    }

    fn when(&self, ready: impl Fn(&Machine) -> bool, act: impl FnOnce(&mut Machine)) -> bool {
        let began = Instant::now();
        while began.elapsed() < TIMEOUT {
            let mut machine = lock(&self.machine);
            if ready(&machine) {
                act(&mut machine);
                return true;
            }
            drop(machine);
            thread::sleep(POLL_INTERVAL);
        }
        false
    }
}

impl Drop for QibixxMachine {
    fn drop(&mut self) {
        lock(&self.machine).stopping = true;
        drop(self.thread.take().map(JoinHandle::join));
    }
}

impl Machine {
    fn say(&mut self, line: &str) {
        self.unsent.extend([line, "\r\n"]);
    }

    fn is_set(&self, name: &str) -> bool {
        self.settings.get(name).is_some_and(|value| value == "1")
    }

    fn takes_keys(&self) -> bool {
        let always_idle = self.has_always_idle && self.is_set("mdb-always-idle");
        self.state == State::Session || self.state == State::Enabled && always_idle
    }

    fn end_session(&mut self) {
        if self.state == State::Waiting {
            self.say("c,STATUS,IDLE");
        }
        if matches!(self.state, State::Waiting | State::Session) {
            self.state = State::Enabled;
            self.say("c,STATUS,ENABLED");
        }
    }

    fn obey(&mut self, line: &str) {
        match (&line.split([',', '=']).collect::<Vec<_>>()[..], self.state) {
            _ if self.frozen => {}
            (["V"], _) => self.say("v,4.0.0.0,simulated"),
            (["C", "0"], _) => self.state = State::Off,
            (["C", "SETCONF", name, value], State::Off) => {
                self.settings.insert((*name).into(), (*value).into());
                self.say("c,SET,OK");
            }
            (["C", "1"], State::Off) => {
                self.state = State::Enabled;
                for status in ["INACTIVE", "DISABLED", "ENABLED"] {
                    self.say(&format!("c,STATUS,{status}"));
                    self.say("r,ACK");
                }
            }
            (["C", ..], State::Off) => self.say("c,ERR,\"cashless is off\""),
            (["C", "START", funds], State::Enabled) => {
                self.state = State::Session;
                self.say(&format!("c,STATUS,IDLE,{funds}"));
            }
            (["C", "START", _], _) => self.say("c,ERR,\"START -3\""),
            (["C", "STOP"], state) => {
                self.denied += u32::from(state == State::Waiting);
                self.end_session();
            }
            (["C", "VEND", PRICE], State::Waiting) => {
                let mishap = self.mishap.take();
                self.dispensed += u32::from(mishap.is_none());
                self.say(mishap.as_deref().unwrap_or("c,VEND,SUCCESS"));
                self.end_session();
            }
            _ => self.faults.push(line.to_owned()),
        }
    }
}

fn lock(machine: &Mutex<Machine>) -> MutexGuard<'_, Machine> {
    machine.lock().unwrap_or_else(PoisonError::into_inner)
}

fn serve(mut line: Line, machine: &Mutex<Machine>) {
    let mut heard = String::new();
    while !lock(machine).stopping {
        match line.byte(POLL_INTERVAL) {
            Ok(b'\n') => lock(machine).obey(&std::mem::take(&mut heard)),
            Ok(byte) => heard.push(byte.into()),
            Err(_) => {}
        }
        let mut machine = lock(machine);
        let unsent = std::mem::take(&mut machine.unsent);
        if let Err(error) = line.write_bytes(unsent.as_bytes()) {
            machine.faults.push(error.to_string());
        }
    }
}
