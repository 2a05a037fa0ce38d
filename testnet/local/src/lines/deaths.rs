//! Scenes in which the agent dies.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};
use dctrl_agent::crash::CRASH_POINTS;
use dctrl_proto::v1::VendState;
use nix::sys::signal::Signal;
use serde_json::{Value, json};

use super::{
    analysis::{LATE_US_MAX, Output, Pulse},
    inside::{End, Whom},
    stage::{SLOTS, Settings, Stage},
};
use crate::federation::MACHINE;

/// Only a death at a point with one of these words may leave a vend uncertain.
const AROUND_THE_PULSE: [&str; 3] = ["firing", "pulse", "settled"];

/// A busy host prolongs some pulses, but not most of them by more than this.
const USUALLY_LATE_US_MAX: u64 = 20_000;

/// What else happens when the agent is killed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Twist {
    None,
    /// Its first guard was killed before the order.
    SecondGuard,
    /// The guard is signalled to end, as by a service manager.
    GuardTold,
    /// The next agent starts at once.
    Successor,
}

/// One vend for each crash point and each slot.
pub(super) async fn at_each_point(stage: &mut Stage) -> Result<Value> {
    let (mut outcomes, mut lengths_us) = (BTreeMap::<String, u32>::new(), Vec::new());
    let settings = Settings::with("");
    stage.run(&settings).await?;
    for point in CRASH_POINTS {
        for (slot, _) in SLOTS {
            let (state, pulse) = at_point(stage, point, slot)
                .await
                .with_context(|| format!("{point}, slot {slot}"))?;
            let with = if pulse.is_some() { "with" } else { "without" };
            *outcomes
                .entry(format!("{state:?} {with} a pulse"))
                .or_default() += 1;
            lengths_us.extend(
                pulse
                    .filter(|_| state == VendState::Dispensed)
                    .map(Pulse::length_us),
            );
        }
    }
    let is_exact = |length_us: &&u64| **length_us <= settings.pulse_ms * 1000 + USUALLY_LATE_US_MAX;
    ensure!(
        lengths_us.iter().filter(is_exact).count() * 2 > lengths_us.len(),
        "most pulses are too long: {lengths_us:?}"
    );
    Ok(json!({
        "points": CRASH_POINTS.len(),
        "vends": outcomes,
        "set_pulse_ms": settings.pulse_ms,
        "pulse_us": spread(lengths_us),
    }))
}

async fn at_point(
    stage: &mut Stage,
    point: &str,
    slot: &str,
) -> Result<(VendState, Option<Pulse>)> {
    let is_about = |words: &[&str]| words.iter().any(|word| point.contains(word));
    stage.federation.sells().await?;
    let vend = stage.federation.quote(slot).await?;
    stage.guest.kill().await?;
    // These are passed once in an incarnation.
    if is_about(&["adopted", "begun"]) {
        stage
            .federation
            .cli()
            .json(&["machines", "reset", MACHINE])
            .await?;
    }
    let mut environment = vec![("DCTRL_CRASH", point)];
    if is_about(&["summary"]) {
        environment.push(("DCTRL_AGENT__JOURNAL_BYTES_MAX", "1"));
    }
    stage.pay(&vend).await?;
    stage.guest.start(&[], &environment)?;
    let end = stage.guest.ended().await?;
    ensure!(
        end == End::Signal(Signal::SIGABRT as i32),
        "the agent has ended otherwise: {end:?}"
    );
    stage.all_rest()?;
    stage.run(&Settings::with("")).await?;
    let (vend, pulse) = stage.judged(&vend, false).await?;
    let state = vend.state();
    let is_excused = state == VendState::Uncertain && is_about(&AROUND_THE_PULSE);
    ensure!(
        state == VendState::Dispensed || is_excused,
        "{state:?}: {}",
        vend.reason
    );
    Ok((state, pulse))
}

/// Measures from SIGKILL to rest.
pub(super) async fn in_a_pulse(stage: &mut Stage) -> Result<Value> {
    let settings = Settings {
        pulse_ms: 5_000,
        ..Settings::with("")
    };
    stage.run(&settings).await?;
    let mut rests_us = Vec::new();
    for twist in [
        Twist::None,
        Twist::SecondGuard,
        Twist::GuardTold,
        Twist::Successor,
    ] {
        for slot in SLOTS {
            let rest_us = kill(stage, &settings, slot, twist).await;
            rests_us.push(rest_us.with_context(|| format!("slot {}, twist {twist:?}", slot.0))?);
        }
    }
    Ok(json!({ "kills": rests_us.len(), "kill_to_rest_us": spread(rests_us) }))
}

async fn kill(
    stage: &mut Stage,
    settings: &Settings,
    (slot, output): (&str, Output),
    twist: Twist,
) -> Result<u64> {
    if twist == Twist::SecondGuard {
        stage.guest.signal(Whom::Guard, Signal::SIGKILL)?;
    }
    let vend = stage.federation.quote(slot).await?;
    stage.pay(&vend).await?;
    stage.switched(output, true).await?;
    // Left to itself, the line would now stay on.
    stage.guest.pull(output.line, !output.active_low)?;
    if twist == Twist::GuardTold {
        stage.guest.signal(Whom::Guard, Signal::SIGTERM)?;
    }
    let killed_us = stage.guest.signal(Whom::Agent, Signal::SIGKILL)?;
    if twist != Twist::Successor {
        stage.guest.ended().await?;
        stage.all_rest()?;
    }
    stage.run(settings).await?;
    let (vend, pulse) = stage.judged(&vend, false).await?;
    ensure!(
        vend.state() == VendState::Uncertain,
        "the vend is {:?}",
        vend.state()
    );
    let rest_us = pulse.and_then(|pulse| pulse.end_us.checked_sub(killed_us));
    let rest_us = rest_us.context("the kill has missed the pulse")?;
    ensure!(
        rest_us <= LATE_US_MAX,
        "the line was on for {rest_us} µs after the kill"
    );
    Ok(rest_us)
}

fn spread(mut values: Vec<u64>) -> Value {
    values.sort_unstable();
    json!({ "min": values.first(), "median": values.get(values.len() / 2), "max": values.last() })
}
