//! Starts a driver again and again, the more slowly the more often it fails.

use std::time::{Duration, Instant};

use crate::fault::Fault;
use crate::log::Log;
use crate::process::Process;
use crate::queues::Shared;
use crate::run::Run;
use crate::{Event, Program};

const PAUSE_MIN: Duration = Duration::from_millis(100);
const PAUSE_MAX: Duration = Duration::from_secs(30);
/// After a life so long, earlier failures are forgotten.
const STEADY: Duration = Duration::from_secs(60);

pub(crate) fn supervise(program: &Program, shared: &Shared) {
    let _span = tracing::warn_span!("driver", name = program.name).entered();
    let mut log = Log::new();
    let mut pause = PAUSE_MIN;
    while !shared.lock().stopping {
        if shared.lock().is_full() {
            shared.pause(PAUSE_MIN);
            continue;
        }
        let began = Instant::now();
        match Process::start(program, &mut log) {
            Ok(process) => Run::new(process, shared, program.silence_max).live(),
            Err(source) => {
                let path = program.path.clone();
                degrade(shared, Fault::Start { path, source }.to_string());
            }
        }
        if began.elapsed() >= STEADY {
            pause = PAUSE_MIN;
        }
        shared.pause(pause);
        pause = (pause * 2).min(PAUSE_MAX);
    }
    shared.change(|queues| queues.stopped = true);
}

pub(crate) fn degrade(shared: &Shared, reason: String) {
    tracing::warn!("{reason}");
    shared.emit(Event::Health(Err(reason)));
}
