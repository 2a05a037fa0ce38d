//! The claim codes of purchases that have left the screen, in a file that the operator reads
//! when somebody asks for their money.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::time::{Duration, UNIX_EPOCH};

use dctrl_host::files::Replacement;
use dctrl_proto::v1::Vend;

/// Beside the journal.
const FILE: &str = "claim-codes.txt";
/// Lines that are kept, the newest.
const LINES_MAX: usize = 1_000;
/// Whoever reads it can take the money.
const NOTED: Replacement = Replacement {
    mode: 0o600,
    ..Replacement::new([
        "screen.codes.half_written",
        "screen.codes.written",
        "screen.codes.synced",
        "screen.codes.named",
    ])
};

/// The file.
pub(super) struct Codes(PathBuf);

impl Codes {
    pub(super) fn new(folder: &Path) -> Self {
        Self(folder.join(FILE))
    }

    /// Notes a code. A failure to do so is only reported.
    pub(super) fn note(&self, vend: &Vend, code: &str, time_ms: u64) {
        if let Err(error) = self.write(vend, code, time_ms) {
            tracing::warn!(%error, vend = vend.id, "a claim code cannot be noted");
        }
    }

    /// The code that was noted for a vend.
    pub(super) fn find(&self, vend_id: &str) -> Option<String> {
        let all = fs::read_to_string(&self.0).ok()?;
        let line = all
            .lines()
            .find(|it| it.split(' ').nth(1) == Some(vend_id))?;
        Some(line.rsplit_once(' ')?.1.to_owned())
    }

    fn write(&self, vend: &Vend, code: &str, time_ms: u64) -> io::Result<()> {
        let before = fs::read_to_string(&self.0).unwrap_or_default();
        let lines: Vec<&str> = before.lines().collect();
        let time = humantime::format_rfc3339_seconds(UNIX_EPOCH + Duration::from_millis(time_ms));
        let (id, slot, sats) = (&vend.id, &vend.slot, vend.price_sats);
        let line = format!("{time} {id} slot {slot}, {sats} sats: {code}");
        let kept = lines.len().saturating_sub(LINES_MAX - 1);
        let text = [&lines[kept..], &[line.as_str()]].concat().join("\n") + "\n";
        NOTED.write(&self.0, text.as_bytes())
    }
}

#[cfg(test)]
mod tests {
    use dctrl_proto::v1::Sats;

    use super::*;

    #[test]
    fn the_newest_codes_are_kept_for_the_operator() {
        let folder = tempfile::tempdir().unwrap();
        let codes = Codes::new(folder.path());
        let vend = Vend {
            id: "v1".to_owned(),
            slot: "A1".to_owned(),
            price_sats: Sats(5),
            ..Vend::default()
        };
        let file = folder.path().join(FILE);
        fs::write(&file, "old\n".repeat(LINES_MAX)).unwrap();
        codes.note(&vend, "00ff", 0);
        let text = fs::read_to_string(file).unwrap();
        assert_eq!(text.lines().count(), LINES_MAX);
        assert!(
            text.ends_with("1970-01-01T00:00:00Z v1 slot A1, 5 sats: 00ff\n"),
            "{text}"
        );
    }
}
