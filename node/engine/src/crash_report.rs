//! Writes panics to a file, so that an automatic restart does not hide them.

use std::{
    backtrace::Backtrace,
    fs::File,
    io::{self, Write},
    path::{Path, PathBuf},
};

use dctrl_host::clock;

/// The report in a node's log folder, if there is one.
#[derive(Clone, Debug)]
pub struct CrashReport(PathBuf);

impl CrashReport {
    /// The crash report in this log folder.
    #[must_use]
    pub fn in_folder(log: &Path) -> Self {
        Self(log.join("crash-report.txt"))
    }

    /// Installs a hook that writes the report when any thread panics.
    pub fn watch(self) {
        let usual = std::panic::take_hook();
        std::panic::set_hook(Box::new(move |panic| {
            // The usual message is all that is left if the disk fails, too.
            let _ = self.write(&format!("{panic}\n\n{}", Backtrace::force_capture()));
            usual(panic);
        }));
    }

    /// The first one stays: later faults often follow from it.
    fn write(&self, what: &str) -> io::Result<()> {
        let time = humantime::format_rfc3339_seconds(clock::now());
        writeln!(
            File::create_new(&self.0)?,
            "dctrl-node {} at {time}\n{what}",
            env!("CARGO_PKG_VERSION")
        )
    }

    /// The alert to show for as long as the report file exists.
    pub fn trouble(&self) -> Option<String> {
        let path = self.0.display();
        self.0.exists().then(|| {
            format!("This node has crashed. Report what {path} says, then delete that file.")
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_crash_is_kept_and_reported() {
        let folder = tempfile::tempdir().unwrap();
        let report = CrashReport::in_folder(folder.path());
        assert_eq!(report.trouble(), None);
        report.clone().watch();
        for what in ["the cause", "what followed"] {
            std::thread::spawn(move || panic!("{what}"))
                .join()
                .unwrap_err();
        }
        let kept = std::fs::read_to_string(&report.0).unwrap();
        assert!(
            kept.contains("panicked at") && !kept.contains("what followed"),
            "{kept}"
        );
        assert!(report.trouble().unwrap().contains("crash-report.txt"));
    }
}
