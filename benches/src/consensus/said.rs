//! What another program says of its own speed, as a line of JSON, in words or as a table.

use serde::{Deserialize, Serialize};

/// What two programs are compared by.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
pub(super) struct Figures {
    pub(super) committed_tx_per_s: f64,
    pub(super) p50_ms: Option<f64>,
    pub(super) p99_ms: Option<f64>,
}

const BARS: [char; 2] = ['|', '│'];

/// The last figures in this output; nothing if it names no rate.
pub(super) fn read(output: &str) -> Option<Figures> {
    let mut lines = output.lines().rev();
    lines
        .find_map(|line| serde_json::from_str(line).ok())
        .or_else(|| {
            let output = output.to_lowercase();
            let lines: Vec<&str> = output.lines().collect();
            Some(Figures {
                committed_tx_per_s: figure(&lines, "tx/s")?,
                p50_ms: figure(&lines, "p50"),
                p99_ms: figure(&lines, "p99"),
            })
        })
}

fn figure(lines: &[&str], name: &str) -> Option<f64> {
    let mut named = lines.iter().enumerate().rev();
    named.find_map(|(at, line)| {
        let (before, behind) = line.split_once(name)?;
        if behind
            .trim_start_matches('.')
            .starts_with(|it: char| it.is_ascii_digit())
        {
            return None;
        }
        if before.contains(BARS) {
            return column(&lines[at + 1..], before.matches(BARS).count());
        }
        // "tx/s=95k" and "p50 7 ms", but "95,000 tx/s of 100,000".
        let leading = || number(before.split_whitespace().next_back()?);
        match behind.trim_start().strip_prefix(['=', ':']) {
            Some(behind) => number(behind),
            None if name == "tx/s" => leading(),
            None => number(behind),
        }
    })
}

/// The mean of a column, whose rows are nodes.
fn column(rows: &[&str], index: usize) -> Option<f64> {
    let rows = rows
        .iter()
        .take_while(|row| row.contains(BARS) || row.trim_start().starts_with(['├', '+']));
    let cells = rows.filter_map(|row| number(row.split(BARS).nth(index)?));
    let cells: Vec<f64> = cells.collect();
    (!cells.is_empty()).then(|| cells.iter().sum::<f64>() / cells.len() as f64)
}

/// The number that this begins with; of a time, in milliseconds.
fn number(text: &str) -> Option<f64> {
    let text = text.trim_start().replace([',', '_'], "");
    let unit = text.trim_start_matches(|it: char| it.is_ascii_digit() || it == '.');
    let number: f64 = text[..text.len() - unit.len()].parse().ok()?;
    let factor = match unit
        .trim_start()
        .split(|it: char| !it.is_alphabetic())
        .next()
    {
        Some("k" | "s") => 1e3,
        Some("m" | "ks") => 1e6,
        Some("kms") => 1e3,
        Some("us" | "µs") => 1e-3,
        _ => 1.0,
    };
    Some(number * factor)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn json_words_and_tables_say_the_same() {
        let figures = Figures {
            committed_tx_per_s: 95_000.0,
            p50_ms: Some(250.0),
            p99_ms: None,
        };
        for output in [
            "12 tx/s\n{\"ok\":true,\"committed_tx_per_s\":95000,\"p50_ms\":250}\n",
            "Load: 100000 tx/s\n[t=  15s] · commits/s= 310 · tx/s= 95k · p50= 250ms · p90=1.1kms\n",
            "committed 95,000 TX/s of 100,000 offered\r\nafter p50 0.25 s\r\np99.9 2 s\r\n",
            "100000 tx/s\n│ node │ tx/s │ p50 latency │\n├──┼──┤\n│ A │ 94000 │ 240 ms │\n│ B │ 96000 │ 260 ms │\n\n│ C │ 1 │ 1 │\n",
        ] {
            assert_eq!(read(output), Some(figures), "{output}");
        }
        assert_eq!(read("no tx/s here\n{\"p50_ms\":1}"), None);
    }
}
