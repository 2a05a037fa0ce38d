//! Run a vendor's driver out of process, and restart it when it dies or hangs.
//!
//! One thread owns the process and never blocks on it; another hands events to
//! the caller. So a caller that is slow to listen holds up neither a vend nor
//! the watch for hangs. Nothing that a driver writes is trusted.
//!
//! This crate writes nothing to disk. The caller stores whatever must survive a restart.

mod fault;
mod log;
mod process;
mod queues;
mod run;
mod supervisor;
#[cfg(feature = "testing")]
pub mod testing;
mod wire;

use std::path::PathBuf;
use std::sync::{Arc, mpsc};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use queues::{Progress, Shared, Vend};

/// The longest that a queued order waits before it is noticed.
const POLL_INTERVAL: Duration = Duration::from_millis(10);
/// How long a drop waits for the threads. Only an `emit` that blocks, or a process that the kernel
/// cannot kill, takes longer.
const STOP_MAX: Duration = Duration::from_millis(1500);
/// The longest timeout that a frame can carry.
const VEND_MAX: Duration = Duration::from_millis(u32::MAX as u64);

/// A driver's program. It is run without a shell, with an empty environment.
#[derive(Debug, Clone)]
pub struct Program {
    /// The driver's name in the log.
    pub name: String,
    /// The executable file.
    pub path: PathBuf,
    /// Its arguments.
    pub arguments: Vec<String>,
    /// The driver counts as hung if a sign of life is outstanding for longer than this.
    pub silence_max: Duration,
}

/// What happened at the board.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Event {
    /// The first result, and each change. An error explains why the
    /// machine is degraded.
    Health(Result<(), String>),
    /// A coin or note is in the machine for good. It may come while nothing is
    /// due, and while the machine is degraded.
    CashIn {
        /// The value in minor units. Never 0.
        minor: u32,
    },
    /// A [`Driver::pay_out`] has finished. Not sent if the driver died during the payout.
    CashOut {
        /// The amount paid out, in minor units. Never more than was requested.
        minor: u32,
    },
    /// Somebody wants their money back.
    ReturnLever,
    /// A sensor's reading.
    Sensor {
        /// 1 to 32 of `a-z`, `0-9` and `-`, beginning with a letter.
        name: String,
        /// In the sensor's own unit.
        value: i64,
    },
    /// The UID of a fob, 3 to 10 bytes.
    Fob(Vec<u8>),
    /// A slot or word: 1 to 16 letters, digits and `-`.
    Key(String),
    /// The buyer has chosen on the machine's own keys, and the machine waits for the payment.
    /// Answer with [`Driver::vend`] or [`Driver::decline`].
    Chosen {
        /// The slot's name.
        slot: String,
        /// Tells this choice from earlier and later ones.
        id: ChoiceId,
    },
    /// The buyer has cancelled that choice at the machine. This is not sent if the wait merely
    /// ran out: a later vend then leads to [`Event::AwaitsChoice`].
    ChoiceCancelled,
    /// A paid vend waits for the buyer to press this slot's key on the machine. `None` always
    /// follows, even if the driver dies, and is queued before [`Driver::vend`] returns.
    AwaitsChoice(Option<String>),
    /// The machine has sold an item for cash that it took itself. Like [`Event::CashIn`], this is
    /// never dropped.
    SoldForCash {
        /// The slot's name.
        slot: String,
    },
}

/// Names one [`Event::Chosen`] of a driver, also across its restarts.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct ChoiceId(u64);

/// How a vend ended.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Vended {
    /// The goods came out.
    Dispensed,
    /// It is certain that nothing came out. Holds the reason.
    Failed(String),
    /// The machine has tried, and it is certain that nothing came out. Holds the reason.
    Jammed(String),
    /// The goods may or may not have come out. Holds the reason.
    Unknown(String),
}

/// A driver that is kept running until this is dropped.
pub struct Driver {
    shared: Arc<Shared>,
    threads: Vec<JoinHandle<()>>,
}

impl Driver {
    /// Starts the program. `emit` gets the events in order, on a thread of its
    /// own. It may block, and may call this driver.
    ///
    /// # Errors
    /// If a thread cannot be spawned. Other failures are reported as [`Event::Health`].
    pub fn start(program: Program, emit: Box<dyn Fn(Event) + Send>) -> std::io::Result<Self> {
        let mut driver = Self {
            shared: Arc::default(),
            threads: Vec::new(),
        };
        driver.spawn("driver", move |shared| {
            supervisor::supervise(&program, shared)
        })?;
        driver.spawn("driver-events", move |shared| {
            while let Some(event) = shared.next_event() {
                emit(event);
            }
        })?;
        Ok(driver)
    }

    /// Checks whether the driver and the board are currently working.
    ///
    /// # Errors
    /// A readable reason if they are not, or if the driver has not reported yet.
    pub fn health(&self) -> Result<(), String> {
        self.shared.lock().health()
    }

    /// Takes cash until `due_minor` has come in, as far as there is change; 0
    /// takes nothing. What is still due is remembered over restarts. Does not
    /// block.
    pub fn accept(&self, due_minor: u32) {
        let mut queues = self.shared.lock();
        queues.due_minor = due_minor;
        queues.due_sent = false;
    }

    /// Pays out cash at most once, without blocking. [`Event::CashOut`] reports the amount, which
    /// is 0 if no driver is running.
    pub fn pay_out(&self, minor: u32) {
        self.shared.change(|queues| queues.order_payout(minor));
    }

    /// Denies a choice that will not be paid. Does not block, and does nothing if that choice is no
    /// longer waiting: the next buyer may have pressed a key already.
    pub fn decline(&self, choice: ChoiceId) {
        self.shared.lock().decline(choice);
    }

    /// Dispenses at most once, and waits for the result. A driver that does not answer within
    /// `timeout` is restarted, so that it does not vend later. The driver can extend the wait once,
    /// to at most 45 s from the moment it asks.
    pub fn vend(&self, slot: &str, timeout: Duration) -> Vended {
        if !wire::is_word(slot) {
            return Vended::Failed(format!("{slot:?} is not the name of a slot"));
        }
        let (answer, answered) = mpsc::channel();
        let mut deadline = Instant::now() + timeout.min(VEND_MAX);
        self.shared.lock().order_vend(Vend {
            slot: slot.to_owned(),
            deadline,
            extended: false,
            answer,
        });
        loop {
            match answered.recv_timeout(deadline + STOP_MAX - Instant::now()) {
                Ok(Progress::Extended(later)) => deadline = later,
                Ok(Progress::Ended(vended)) => return vended,
                Err(_) => return Vended::Unknown(fault::Fault::Overdue("vend").to_string()),
            }
        }
    }

    fn spawn(
        &mut self,
        name: &str,
        work: impl FnOnce(&Shared) + Send + 'static,
    ) -> std::io::Result<()> {
        let shared = Arc::clone(&self.shared);
        let builder = thread::Builder::new().name(name.to_owned());
        self.threads.push(builder.spawn(move || work(&shared))?);
        Ok(())
    }
}

impl Drop for Driver {
    fn drop(&mut self) {
        self.shared.change(|queues| queues.stopping = true);
        let deadline = Instant::now() + STOP_MAX;
        for thread in self.threads.drain(..) {
            while !thread.is_finished() && Instant::now() < deadline {
                thread::sleep(POLL_INTERVAL);
            }
            if thread.is_finished() {
                // If the thread panicked, the panic has already been printed.
                let _ = thread.join();
            }
        }
    }
}
