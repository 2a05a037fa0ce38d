//! `dctrl-agent`: actuate one machine.

use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{Receiver, sync_channel};

use anyhow::Context;
use clap::{CommandFactory, Parser};
use dctrl_agent::agent::{Agent, AgentError};
use dctrl_agent::check::check;
use dctrl_agent::config::{Config, SCHEMA};
use dctrl_agent::reader::{self, Read};
use dctrl_agent::screen::restore_terminal;
use dctrl_agent::stopping::{Phase, STOP_MAX, UNSTOPPED};
use dctrl_host::process::{log_to_stderr, write_manual};
use nix::sys::signal::{SigSet, Signal};

/// Exit code of a process that was signalled twice, as a shell shows SIGINT.
const SIGNALLED_TWICE: i32 = 130;

/// Whether the agent was told to stop. It must not start again then.
static SIGNALLED: AtomicBool = AtomicBool::new(false);

/// The command line of `dctrl-agent`.
#[derive(Parser)]
#[command(
    version,
    about = "Control a vending machine, fridge, door or workshop, and connect it to your club's server"
)]
struct Arguments {
    /// The agent's settings file.
    #[arg(long, value_name = "FILE", required_unless_present_any = ["document", "manual", "guard", "broker_add"])]
    config: Option<PathBuf>,
    /// Check the settings, key and actuator without moving anything, and print what each output
    /// would do.
    #[arg(long)]
    check: bool,
    /// Print fob numbers and key presses until Ctrl-C, without moving anything. Stop the agent
    /// first, because only one program can use a reader.
    #[arg(long, conflicts_with = "check")]
    read: bool,
    /// With --read: a fob's number, as printed on it or in your list. Hold that fob to each reader
    /// to see which settings produce this number.
    #[arg(long, value_name = "NUMBER", requires = "read")]
    known: Option<String>,
    /// Be the process that an agent starts to put its lines to rest when it dies.
    #[arg(long, hide = true, exclusive = true)]
    guard: bool,
    /// Print every setting with its meaning and default.
    #[arg(long)]
    document: bool,
    /// Write man pages and shell completions to a folder, such as ~/.local/share.
    #[arg(long, value_name = "FOLDER")]
    manual: Option<PathBuf>,
    /// Give NAME a new password and its own topics at the MQTT broker Mosquitto, and print the
    /// settings for it. NAME is `agent`, `home-assistant`, or a device such as tasmota:laser,
    /// shelly1:saw, shelly2:lathe or esphome:laser-reader. Restart Mosquitto afterwards.
    #[arg(long, value_name = "NAME", conflicts_with = "config")]
    broker_add: Option<String>,
    /// With --broker-add: the folder of Mosquitto's settings.
    #[arg(long, value_name = "FOLDER", default_value = "/etc/mosquitto")]
    broker_folder: PathBuf,
    /// Write the log as JSON lines.
    #[arg(long)]
    log_json: bool,
}

fn main() -> anyhow::Result<()> {
    let arguments = Arguments::parse();
    if arguments.guard {
        return dctrl_agent::actuator::stand_guard().context("the guard of the GPIO lines");
    }
    if let Some(share) = arguments.manual {
        return Ok(write_manual(Arguments::command(), &share)?);
    }
    if let Some(name) = arguments.broker_add {
        print!(
            "{}",
            dctrl_agent::mqtt::setup::add(&arguments.broker_folder, &name)?
        );
        eprintln!("It counts once you have run: sudo systemctl restart mosquitto");
        return Ok(());
    }
    let file = match arguments.config {
        Some(file) if !arguments.document => file,
        _ => {
            print!("{}", dctrl_host::settings::document(SCHEMA));
            return Ok(());
        }
    };
    log_to_stderr(arguments.log_json);
    let mut config = Config::load(&file, std::env::vars())?;
    let doors = doors(&file, &config)?;
    if config.machine.is_empty() && !arguments.read && !arguments.check {
        // Pairing takes as long as the operator does, so the service manager must not wait for it.
        dctrl_host::process::ready();
        dctrl_agent::pairing::pair(&mut config, &mut |line| println!("{line}"))?;
    }
    if arguments.check {
        for config in [&config].into_iter().chain(&doors) {
            check(config, &mut |sentence| println!("{sentence}"))?;
        }
        return Ok(());
    }
    if arguments.read {
        return print_reads(&config, arguments.known.as_deref());
    }
    let (stop, phase) = (Arc::new(AtomicBool::new(false)), Arc::new(Phase::default()));
    stop_on_signal(Arc::clone(&stop), Arc::clone(&phase))?;
    dctrl_agent::pairing::fetch_fob_key(&config);
    let doors = Vec::from_iter(doors.into_iter().map(|door| serve_door(door, &stop)));
    let agent = Agent::start(&config, Arc::clone(&stop));
    let ended = agent.and_then(|agent| {
        tracing::info!(machine = config.machine.as_str(), "the agent runs");
        dctrl_host::process::ready();
        agent.with_phase(phase).run()
    });
    stop.store(true, Ordering::Relaxed);
    let running = Vec::from_iter(doors.iter().filter_map(|it| it.try_recv().ok()));
    let ended = running
        .into_iter()
        .filter_map(|it| it.recv().ok())
        .fold(ended, Result::and);
    restore_terminal();
    if let Err(reason @ AgentError::Recovered(_)) = &ended {
        if SIGNALLED.load(Ordering::Relaxed) {
            return Ok(());
        }
        tracing::warn!("{reason}; starting again");
        return Err(dctrl_host::process::restart()).context("the agent cannot start again");
    }
    ended?;
    tracing::info!("the agent has stopped");
    Ok(())
}

/// Loads the files that `also` names. The environment overrides only the first file's settings.
fn doors(file: &Path, config: &Config) -> anyhow::Result<Vec<Config>> {
    let load = |name: &PathBuf| {
        let door = Config::load(&file.with_file_name("").join(name), std::iter::empty())?;
        anyhow::ensure!(
            door.is_door() && door.also.is_empty(),
            "{} has to be the settings of a door, without `also`",
            name.display()
        );
        Ok(door)
    };
    let doors = config
        .also
        .iter()
        .map(load)
        .collect::<anyhow::Result<Vec<_>>>()?;
    let all = || [config].into_iter().chain(&doors);
    let keys = std::collections::BTreeSet::from_iter(all().map(|it| &it.key));
    anyhow::ensure!(
        keys.len() == all().count(),
        "each file in `also` needs a key of its own: put its `journal` into another folder, such as front/journal"
    );
    Ok(doors)
}

/// Pairs and runs one more door. Once it is paired, it sends where its outcome will arrive. If it
/// fails, all stop, so that the service manager starts them again.
fn serve_door(
    mut config: Config,
    stop: &Arc<AtomicBool>,
) -> Receiver<Receiver<Result<(), AgentError>>> {
    let ((paired, is_paired), (ended, outcome)) = (sync_channel(1), sync_channel(1));
    let stop = Arc::clone(stop);
    std::thread::spawn(move || {
        let name = config.journal.display().to_string();
        if config.machine.is_empty()
            && let Err(error) =
                dctrl_agent::pairing::pair(&mut config, &mut |line| println!("{name}: {line}"))
        {
            return tracing::error!(%error, name, "a door cannot be paired");
        }
        drop(paired.send(outcome));
        drop(ended.send(Agent::start(&config, Arc::clone(&stop)).and_then(Agent::run)));
        stop.store(true, Ordering::Relaxed);
    });
    is_paired
}

/// For installers, and the only place where a fob's number is shown.
fn print_reads(config: &Config, known: Option<&str>) -> anyhow::Result<()> {
    anyhow::ensure!(!config.reader.is_empty(), "the settings have no [[reader]]");
    let (to, reads) = sync_channel(0);
    for (row, reader_number) in config.reader.iter().zip(1..) {
        let to = to.clone();
        let deliver = Box::new(move |read| to.send((reader_number, read)).is_ok());
        let mut row = row.clone();
        if known.is_some() {
            (row.bits, row.reversed) = Default::default();
        }
        reader::start(config, &row, Arc::default(), deliver)?;
    }
    drop(to);
    for (reader_number, read) in reads {
        let said = match read {
            Read::Fob(number) => {
                let advice =
                    known.map(|known| format!(". {}", reader::advice::advice(known, number)));
                format!(
                    "fob {number} (hex {number:X}){}",
                    advice.unwrap_or_default()
                )
            }
            Read::Barcode(code) => format!("barcode {code}"),
            Read::Digit(digit) => format!("key {digit}"),
            Read::Enter => "key Enter".to_owned(),
            Read::Clear => "key Clear".to_owned(),
            Read::Health(Ok(())) => "ready".to_owned(),
            Read::Health(Err(why)) => format!("not ready: {why}"),
        };
        writeln!(std::io::stdout(), "reader {reader_number}: {said}")?;
    }
    Ok(())
}

/// SIGTERM and SIGINT set `stop`. The signals are blocked in every thread and
/// taken by one that waits for them, so nothing runs in a signal handler. A
/// second signal ends the process at once: every step is in the journal before
/// it is done.
fn stop_on_signal(stop: Arc<AtomicBool>, phase: Arc<Phase>) -> anyhow::Result<()> {
    let mut signals = SigSet::empty();
    signals.add(Signal::SIGTERM);
    signals.add(Signal::SIGINT);
    signals
        .thread_block()
        .context("the signals cannot be blocked")?;
    std::thread::spawn(move || {
        if let Ok(signal) = signals.wait() {
            tracing::info!(%signal, "stopping");
        }
        SIGNALLED.store(true, Ordering::Relaxed);
        dctrl_host::process::stopping();
        stop.store(true, Ordering::Relaxed);
        let watched = Arc::clone(&phase);
        std::thread::spawn(move || name_who_stays(&watched));
        if let Ok(signal) = signals.wait() {
            tracing::warn!(%signal, "told twice: ends at once");
            switch_off(&phase);
            std::process::exit(SIGNALLED_TWICE);
        }
    });
    Ok(())
}

fn name_who_stays(phase: &Phase) {
    if let Some(actor) = phase.outlasts(STOP_MAX) {
        tracing::error!(actor, "does not stop; what it did is in the journal");
        switch_off(phase);
        std::process::exit(UNSTOPPED.into());
    }
}

/// Nobody would end a pulse that outlives the process.
fn switch_off(phase: &Phase) {
    if !phase.cut().now() {
        tracing::error!("a line may still be switched on");
    }
    restore_terminal();
}
