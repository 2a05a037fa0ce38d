//! The resources that processes use, as reported by the kernel.

use std::fs;

use anyhow::{Context, Result};

/// What a process has used since its start.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Usage {
    pub(super) cpu_us: f64,
    pub(super) disk_bytes: f64,
}

/// Kernel clock ticks in a second, as `/proc` counts on Linux.
const TICKS_PER_SECOND: f64 = 100.0;

/// Fields of `/proc/<id>/stat` behind the command, from 0: time in user and in
/// system mode.
const USER_TICKS: usize = 11;
const SYSTEM_TICKS: usize = 12;

/// Bytes in a page on the platforms that DCTRL runs on.
const PAGE_BYTES: f64 = 4096.0;

pub(super) fn of(id: u32) -> Result<Usage> {
    let stat = read(&format!("/proc/{id}/stat"))?;
    let (_, fields) = stat.rsplit_once(')').context("an unknown form of stat")?;
    let fields: Vec<f64> = fields
        .split_whitespace()
        .map(|field| field.parse().unwrap_or(0.0))
        .collect();
    let ticks = |at: usize| fields.get(at).copied().unwrap_or(0.0);
    let io = read(&format!("/proc/{id}/io"))?;
    let written = io
        .lines()
        .find_map(|line| line.strip_prefix("write_bytes: "));
    Ok(Usage {
        cpu_us: (ticks(USER_TICKS) + ticks(SYSTEM_TICKS)) / TICKS_PER_SECOND * 1e6,
        disk_bytes: written.and_then(|bytes| bytes.parse().ok()).unwrap_or(0.0),
    })
}

/// Resident memory now, bytes.
pub(super) fn resident_bytes(id: u32) -> f64 {
    let pages = read(&format!("/proc/{id}/statm"))
        .ok()
        .and_then(|text| text.split_whitespace().nth(1)?.parse::<f64>().ok());
    pages.unwrap_or(0.0) * PAGE_BYTES
}

fn read(path: &str) -> Result<String> {
    fs::read_to_string(path).with_context(|| format!("cannot read {path}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn this_process_uses_memory_and_time() {
        let own = std::process::id();
        assert!(resident_bytes(own) > 0.0);
        assert!(of(own).is_ok());
    }
}
