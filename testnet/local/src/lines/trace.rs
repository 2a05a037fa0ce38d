//! The kernel's tracepoint `gpio_value`: each level that any process has driven.
//!
//! It does not show what a line does once it is let go. That is asked of the chip.

use anyhow::{Context, Result};
use serde::{Deserialize, Serialize};

/// A line was driven to a level, which it may have had before.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Change {
    pub(super) at_us: u64,
    pub(super) line: u32,
    pub(super) high: bool,
}

/// Any other row, such as one about lost events, is an error.
pub(super) fn parse(text: &str, line_count: u32) -> Result<Vec<Change>> {
    let change = |row: &str| {
        let words: Vec<&str> = row.split_whitespace().collect();
        let [.., time, "gpio_value:", number, "set", level] = words[..] else {
            return None;
        };
        Some(Change {
            at_us: time.replace(['.', ':'], "").parse().ok()?,
            line: number.parse::<u32>().ok()? % line_count,
            high: level != "0",
        })
    };
    text.lines()
        .map(|row| change(row).with_context(|| format!("the trace says {row:?}")))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_trace_is_read_whole_or_not_at_all() {
        let row = "  dctrl-agent-31  [000] .....  2.000417: gpio_value: 997 set 1\n";
        let change = Change {
            at_us: 2_000_417,
            line: 5,
            high: true,
        };
        assert_eq!(parse(row, 32).unwrap(), [change]);
        assert!(parse(&format!("CPU:0 [LOST 3 EVENTS]\n{row}"), 32).is_err());
    }
}
