//! Keeps within the number of emails that a provider accepts in 24 hours.
//!
//! News stops first and other email later, so that the rest is left for codes and alarms. The times
//! of sending are kept in a file, because the provider does not forget them when the node restarts.

use std::{
    fmt::Write as _,
    fs,
    io::Write as _,
    path::PathBuf,
    sync::{Arc, Mutex, PoisonError},
    time::Duration,
};

use dctrl_proto::email_template::Lane;

/// How often the limit is checked while it holds emails back.
pub(super) const LIMIT_POLL: Duration = Duration::from_secs(60);
const DAY_S: u64 = 24 * 60 * 60;
/// What Gmail allows a private account.
const GMAIL: (&str, u32) = ("smtp.gmail.com", 500);

/// A daily limit, and what has been used of it.
#[derive(Clone, Debug, Default)]
pub struct Allowance {
    /// 0 for none.
    limit: u32,
    /// One line for each email, with seconds since the Unix epoch.
    file: Arc<Mutex<PathBuf>>,
}

impl Allowance {
    pub(super) fn new(host: &str, limit: Option<u32>, file: PathBuf) -> Self {
        let known = host.eq_ignore_ascii_case(GMAIL.0).then_some(GMAIL.1);
        Self {
            limit: limit.or(known).unwrap_or_default(),
            file: Arc::new(Mutex::new(file)),
        }
    }

    /// The limit, if there is one.
    #[must_use]
    pub fn limit(&self) -> Option<u32> {
        Some(self.limit).filter(|limit| *limit > 0)
    }

    /// How many emails have gone out in the last 24 hours. Without a limit, none is counted.
    #[must_use]
    pub fn used(&self, now_s: u64) -> u32 {
        if self.limit == 0 {
            return 0;
        }
        let file = self.file.lock().unwrap_or_else(PoisonError::into_inner);
        let text = fs::read_to_string(&*file).unwrap_or_default();
        let times = text.lines().filter_map(|line| line.parse::<u64>().ok());
        // What a wrong clock has dated far ahead must not count until then.
        let recent = Vec::from_iter(times.filter(|at_s| at_s.abs_diff(now_s) < DAY_S));
        if text.lines().count() > recent.len() + self.limit as usize {
            let kept = recent.iter().fold(String::new(), |mut all, at_s| {
                let _ = writeln!(all, "{at_s}");
                all
            });
            let _ = fs::write(&*file, kept);
        }
        recent.len().try_into().unwrap_or(u32::MAX)
    }

    /// The daily count at which this priority stops sending. Urgent emails are always tried.
    #[must_use]
    pub fn share(&self, lane: Lane) -> u32 {
        match lane {
            Lane::Bulk if self.limit > 0 => self.limit - self.limit * 2 / 5,
            Lane::Usual if self.limit > 0 => {
                self.limit - self.limit.div_ceil(10).min(self.limit - 1)
            }
            _ => u32::MAX,
        }
    }

    /// Counts an email that the server has taken.
    pub(super) fn count(&self, now_s: u64) {
        if self.limit == 0 {
            return;
        }
        let file = self.file.lock().unwrap_or_else(PoisonError::into_inner);
        let opened = fs::File::options().create(true).append(true).open(&*file);
        if let Err(error) = opened.and_then(|mut it| it.write_all(format!("{now_s}\n").as_bytes()))
        {
            tracing::warn!(%error, "an email was not counted towards the daily limit");
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn emails_count_for_24_hours_also_after_a_restart_and_the_file_stays_small() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("sent");
        let start = || Allowance::new("mail.example.org", Some(2), file.clone());
        for at_s in [0, 0, 0, 100] {
            start().count(at_s);
        }
        assert_eq!([DAY_S - 1, DAY_S].map(|now_s| start().used(now_s)), [4, 1]);
        assert_eq!(fs::read_to_string(&file).unwrap(), "100\n");
    }

    #[test]
    fn news_leaves_room_for_invoices_and_those_for_alarms() {
        let shares = |host, limit| {
            [Lane::Bulk, Lane::Usual, Lane::Urgent]
                .map(|lane| Allowance::new(host, limit, PathBuf::new()).share(lane))
        };
        assert_eq!(shares("SMTP.gmail.com", None), [300, 450, u32::MAX]);
        assert_eq!(shares("smtp.gmail.com", Some(0)), [u32::MAX; 3]);
        assert_eq!(shares("mail.example.org", None), [u32::MAX; 3]);
        assert_eq!(shares("mail.example.org", Some(1)), [1, 1, u32::MAX]);
    }
}
