//! The supervisor of a micro-VM: it starts a hypervisor, records its console, and ends it in time.

mod firecracker;
mod hall;
mod hypervisor;
mod record;
mod tape;
#[cfg(test)]
mod tests;

use std::{io, path::Path, process::ExitStatus, time::Duration};

use bytes::Bytes;
use dctrl_host::clock;
use thiserror::Error;
use tokio::{
    io::{AsyncRead, AsyncReadExt, AsyncWriteExt},
    process::{Child, ChildStdin},
    sync::mpsc,
    time::sleep,
};

pub(crate) use self::{
    hall::Hall,
    tape::{Tape, console},
};
use self::{
    hypervisor::{Guest, Hypervisor, Process},
    record::Record,
};
use crate::runtimes::{
    Health,
    addon::{Addon, Leave},
    limits::{PIECE_BYTES, POLL_INTERVAL_SHORT},
};

/// A kernel that panics resets the machine, and to a hypervisor that is a good end.
const PANIC: &[u8] = b"Kernel panic - not syncing";

/// What ended a run badly.
#[derive(Debug, Error)]
enum Trouble {
    #[error("Its hypervisor cannot be started or reached: {0}.")]
    Start(#[from] io::Error),
    #[error("Firecracker refuses it: {0}")]
    Refused(String),
    #[error("Its hypervisor ended with {0}: see its log.")]
    Died(ExitStatus),
    #[error("Its kernel panicked: see its log.")]
    Panic,
}

/// Until it is dismissed; then its hypervisor is gone.
pub(crate) async fn keep(hall: &Hall, addon: &Addon) {
    let Some(guest) = Guest::of(&addon.spec) else {
        return;
    };
    let home = hall.home(addon);
    let mut record = Record::open(&home, addon).await;
    if record.ended.is_none() {
        let mut process = None;
        record.ended = tokio::select! {
            biased;
            _ = addon.dismissed() => None,
            words = live(hall, addon, &guest, &mut record, &mut process) => Some(words),
        };
        end(&mut process).await;
        if let Some(words) = &record.ended {
            addon.tape.note(words);
        }
        record.save(&home, addon).await;
    }
    addon.tape.close();
    if let Some(words) = &record.ended {
        addon.set_health(Health::Ended, words);
    }
    if addon.dismissed().await == Leave::Unwanted {
        // The sweep tries again.
        let _ = tokio::fs::remove_dir_all(home).await;
    }
}

/// Runs it, and again where it fails; why it is over.
async fn live(
    hall: &Hall,
    addon: &Addon,
    guest: &Guest,
    record: &mut Record,
    process: &mut Option<Process>,
) -> String {
    let home = hall.home(addon);
    hall.reached(addon).await;
    let began = *record.began.get_or_insert_with(clock::now);
    record.save(&home, addon).await;
    let life = Duration::from_secs(guest.life_s.into());
    let left = life.saturating_sub(began.elapsed().unwrap_or_default());
    let over = format!("It was stopped at its time limit of {} s.", guest.life_s);
    if guest.life_s != 0 && left.is_zero() {
        return over;
    }
    let running = async {
        loop {
            let hypervisor = hall.reached(addon).await;
            let outcome = run(&hypervisor, addon, guest, &home, process).await;
            end(process).await;
            let Err(trouble) = outcome else { return };
            addon.tape.note(&trouble.to_string());
            addon.fail(&trouble.to_string()).await;
        }
    };
    tokio::select! {
        () = sleep(left), if guest.life_s != 0 => over,
        () = running => "It powered off by itself.".to_owned(),
    }
}

/// One run; good where the guest powered off.
async fn run(
    hypervisor: &Hypervisor,
    addon: &Addon,
    guest: &Guest,
    home: &Path,
    process: &mut Option<Process>,
) -> Result<(), Trouble> {
    addon.starting("It is being started.");
    let mark = addon.tape.end();
    let child = &mut process.insert(hypervisor.spawn(guest, home).await?).child;
    let keyboard = child.stdin.take();
    let attending = async {
        hypervisor.boot(guest, home).await?;
        sleep(POLL_INTERVAL_SHORT).await;
        addon.set_health(Health::Healthy, "It runs.");
        type_in(keyboard, &mut *addon.tape.typed.lock().await).await;
        std::future::pending().await
    };
    let status = tokio::select! {
        status = record_console(child, &addon.tape) => status?,
        failure = attending => return failure,
    };
    if !status.success() {
        Err(Trouble::Died(status))
    } else if addon.tape.has_since(mark, PANIC) {
        Err(Trouble::Panic)
    } else {
        Ok(())
    }
}

async fn record_console(child: &mut Child, tape: &Tape) -> io::Result<ExitStatus> {
    async fn copy(from: Option<impl AsyncRead + Unpin>, tape: &Tape) {
        let (Some(mut from), mut piece) = (from, vec![0; PIECE_BYTES]) else {
            return;
        };
        while let Ok(length @ 1..) = from.read(&mut piece).await {
            tape.write(&piece[..length]);
        }
    }
    tokio::join!(
        copy(child.stdout.take(), tape),
        copy(child.stderr.take(), tape)
    );
    child.wait().await
}

async fn type_in(keyboard: Option<ChildStdin>, typed: &mut mpsc::Receiver<Bytes>) {
    let Some(mut keyboard) = keyboard else { return };
    while let Some(piece) = typed.recv().await {
        if keyboard.write_all(&piece).await.is_err() {
            return;
        }
    }
}

async fn end(process: &mut Option<Process>) {
    if let Some(process) = process {
        // It fails where it has ended already.
        let _ = process.child.kill().await;
    }
    *process = None;
}
