//! What a trace may show, given what the ledger says.

use std::collections::BTreeMap;

use anyhow::{Context, Result, bail, ensure};
use dctrl_proto::v1::VendState;

use super::trace::Change;

/// How late a line may come to rest. The host may give the guest no time for a while.
pub(super) const LATE_US_MAX: u64 = 250_000;

/// A line that switches something on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Output {
    pub(super) line: u32,
    pub(super) active_low: bool,
}

/// A time in which an output was on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Pulse {
    pub(super) line: u32,
    pub(super) begin_us: u64,
    pub(super) end_us: u64,
}

impl Pulse {
    pub(super) fn length_us(self) -> u64 {
        self.end_us - self.begin_us
    }
}

/// The one order in the time of a trace.
#[derive(Debug, Clone, Copy)]
pub(super) struct Order {
    pub(super) line: u32,
    pub(super) pulse_ms: u64,
    /// How it has ended, by the ledger.
    pub(super) state: VendState,
    /// There is a drop sensor, and nothing has passed it.
    pub(super) is_jammed: bool,
}

/// The pulses of a trace that begins at rest. It must end so, and drive only `outputs`.
pub(super) fn pulses(trace: &[Change], outputs: &[Output]) -> Result<Vec<Pulse>> {
    let (mut on, mut pulses) = (BTreeMap::new(), Vec::new());
    for &Change { at_us, line, high } in trace {
        let output = outputs.iter().find(|output| output.line == line);
        let output = output.with_context(|| format!("line {line} is no output, but was driven"))?;
        if high != output.active_low {
            on.entry(line).or_insert(at_us);
        } else if let Some(begin_us) = on.remove(&line) {
            pulses.push(Pulse {
                line,
                begin_us,
                end_us: at_us,
            });
        }
    }
    ensure!(
        on.is_empty(),
        "lines {:?} were never put to rest",
        on.keys()
    );
    Ok(pulses)
}

/// The order's pulse, if it had one.
pub(super) fn assess(pulses: &[Pulse], order: Option<Order>) -> Result<Option<Pulse>> {
    let (pulse, order) = match (pulses, order) {
        ([], None) => return Ok(None),
        (_, None) => bail!("a pulse without an order: {pulses:?}"),
        (
            [],
            Some(Order {
                state, is_jammed, ..
            }),
        ) => {
            let is_fair = matches!(state, VendState::Credited | VendState::Uncertain);
            ensure!(is_fair && !is_jammed, "{state:?} without a pulse");
            return Ok(None);
        }
        ([pulse], Some(order)) => (*pulse, order),
        _ => bail!("more than one pulse for an order: {pulses:?}"),
    };
    let (length_us, due_us) = (pulse.length_us(), order.pulse_ms * 1000);
    ensure!(
        pulse.line == order.line,
        "another line has moved: {pulse:?}"
    );
    ensure!(
        length_us <= due_us + LATE_US_MAX,
        "a pulse of {length_us} µs is too long"
    );
    match (order.state, order.is_jammed) {
        (VendState::Uncertain, _) => {}
        (VendState::Dispensed, false) | (VendState::Credited, true) => {
            ensure!(
                length_us >= due_us,
                "a pulse of {length_us} µs is too short"
            );
        }
        _ => bail!("the ledger contradicts the machine: {order:?}, {pulse:?}"),
    }
    Ok(Some(pulse))
}

#[cfg(test)]
mod tests {
    use super::*;
    use VendState::{Accepted, Credited, Dispensed, Uncertain};

    /// `A` drives line 0 high and `a` low; a dot is 100 ms. Line 1 is active low. The
    /// order is for 200 ms on line 0.
    fn verdict(drawing: &str, state: Option<VendState>, is_jammed: bool) -> Result<Option<Pulse>> {
        let (mut trace, mut at_us) = (Vec::new(), 0);
        for sign in drawing.chars() {
            match sign.to_digit(16) {
                Some(digit) => trace.push(Change {
                    at_us,
                    line: digit - 10,
                    high: sign.is_uppercase(),
                }),
                None => at_us += 100_000,
            }
        }
        let outputs = [0, 1].map(|line| Output {
            line,
            active_low: line == 1,
        });
        let order = state.map(|state| Order {
            line: 0,
            pulse_ms: 200,
            state,
            is_jammed,
        });
        assess(&pulses(&trace, &outputs)?, order)
    }

    #[test]
    fn what_an_honest_machine_does_passes() {
        for (drawing, state) in [
            ("aB.aB", None),
            ("aB.A..a.aB", Some(Dispensed)),
            ("AaB", Some(Uncertain)),
            ("aB", Some(Uncertain)),
            ("aB", Some(Credited)),
        ] {
            assert!(verdict(drawing, state, false).is_ok(), "{drawing}");
        }
    }

    #[test]
    fn each_bad_trace_is_found_for_its_own_reason() {
        for (drawing, state, reason) in [
            ("abB", None, "without an order"),
            ("c", None, "no output"),
            ("Aa.A..a", Some(Uncertain), "more than one"),
            ("A.bB.a", Some(Dispensed), "more than one"),
            ("b..B", Some(Dispensed), "another line"),
            ("A..", Some(Uncertain), "never put to rest"),
            ("A...A..a", Some(Uncertain), "too long"),
            ("A.a", Some(Dispensed), "too short"),
            ("aB", Some(Dispensed), "without a pulse"),
            ("A..a", Some(Credited), "contradicts"),
            ("A..a", Some(Accepted), "contradicts"),
        ] {
            let found = verdict(drawing, state, false).unwrap_err().to_string();
            assert!(found.contains(reason), "{drawing}: {found}");
        }
    }

    #[test]
    fn a_jam_is_a_whole_pulse_and_the_money_back() {
        assert!(verdict("A..a", Some(Credited), true).is_ok());
        assert!(verdict("A..a", Some(Dispensed), true).is_err());
        assert!(verdict("a", Some(Credited), true).is_err());
    }
}
