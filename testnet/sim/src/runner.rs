//! Many jobs on all cores, with one result however many cores there are.
//!
//! Jobs go over the threads in batches, so that memory does not grow with a
//! campaign. What came of each is handed over in the order of the jobs.

use std::any::Any;
use std::panic::{RefUnwindSafe, catch_unwind};
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use dctrl_consensus::Digest;

/// How jobs are spread.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Runner {
    pub(crate) threads: usize,
    /// Jobs between two times at which reports are handed over.
    pub(crate) batch: usize,
}

/// A run whose report lists all that happened in it.
pub(crate) trait Run: Sync + RefUnwindSafe {
    type Report: Send;

    fn play(&self) -> Self::Report;

    /// What is reported if the run ended in a panic with this text.
    fn panicked(&self, text: &str) -> Self::Report;

    /// The digest of all that happened, and what went wrong.
    fn found(report: &mut Self::Report) -> (Digest, &mut Vec<String>);

    /// Whether it is played twice, to see that it happens the same way.
    fn is_repeated(&self) -> bool;
}

impl Runner {
    /// Plays each run, and hands over its report. A panic is a violation as any
    /// other.
    pub(crate) fn play<R: Run>(
        self,
        runs: impl IntoIterator<Item = R>,
        mut each: impl FnMut(R::Report),
    ) {
        self.spread(runs, play, |_, report| each(report));
    }

    /// Does the work for each job, and hands over what came of it.
    ///
    /// # Panics
    /// If the work did.
    pub(crate) fn spread<J: Sync, D: Send>(
        self,
        jobs: impl IntoIterator<Item = J>,
        work: impl Fn(&J) -> D + Sync,
        mut each: impl FnMut(&J, D),
    ) {
        let mut jobs = jobs.into_iter();
        loop {
            let batch: Vec<J> = jobs.by_ref().take(self.batch.max(1)).collect();
            if batch.is_empty() {
                return;
            }
            for (position, done) in self.spread_batch(&batch, &work) {
                each(&batch[position], done);
            }
        }
    }

    fn spread_batch<J: Sync, D: Send>(
        self,
        jobs: &[J],
        work: &(impl Fn(&J) -> D + Sync),
    ) -> Vec<(usize, D)> {
        let next = AtomicUsize::new(0);
        let done = Mutex::new(Vec::with_capacity(jobs.len()));
        std::thread::scope(|scope| {
            for _ in 0..self.threads.clamp(1, jobs.len()) {
                scope.spawn(|| {
                    loop {
                        let position = next.fetch_add(1, Ordering::Relaxed);
                        let Some(job) = jobs.get(position) else { break };
                        let came = work(job);
                        done.lock()
                            .expect("no thread panics")
                            .push((position, came));
                    }
                });
            }
        });
        let mut done = done.into_inner().expect("no thread panicked");
        done.sort_by_key(|(position, _)| *position);
        done
    }
}

fn play<R: Run>(run: &R) -> R::Report {
    let mut report =
        catch_unwind(|| run.play()).unwrap_or_else(|panic| run.panicked(text_of(&*panic)));
    let (digest, violations) = R::found(&mut report);
    if run.is_repeated() && violations.is_empty() && R::found(&mut run.play()).0 != digest {
        violations.push("the same run happened another way".to_owned());
    }
    report
}

/// What a panic said.
pub(crate) fn text_of(panic: &(dyn Any + Send)) -> &str {
    let text = panic.downcast_ref::<String>().map(String::as_str);
    let text = text.or_else(|| panic.downcast_ref::<&str>().copied());
    text.unwrap_or("without a word")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// What a run of this number does.
    struct Numbered(usize);

    impl Run for Numbered {
        type Report = (Digest, Vec<String>);

        fn play(&self) -> Self::Report {
            static PLAYED: AtomicUsize = AtomicUsize::new(0);
            assert_ne!(self.0, 5, "five");
            let differs = if self.0 == 7 {
                PLAYED.fetch_add(1, Ordering::Relaxed)
            } else {
                self.0
            };
            let byte = u8::try_from(differs).expect("few are played");
            (Digest([byte; 32]), Vec::new())
        }

        fn panicked(&self, text: &str) -> Self::Report {
            (Digest::ZERO, vec![text.to_owned()])
        }

        fn found(report: &mut Self::Report) -> (Digest, &mut Vec<String>) {
            (report.0, &mut report.1)
        }

        fn is_repeated(&self) -> bool {
            true
        }
    }

    #[test]
    fn reports_come_in_order_and_show_panics_and_runs_that_differ() {
        let runner = Runner {
            threads: 3,
            batch: 4,
        };
        let mut reports = Vec::new();
        runner.play((0..10).map(Numbered), |report| reports.push(report));
        for (number, (digest, violations)) in reports.iter().enumerate() {
            match number {
                5 => assert!(violations[0].contains("five")),
                7 => assert_eq!(violations, &["the same run happened another way"]),
                _ => assert_eq!(usize::from(digest.0[0]), number),
            }
        }
        assert_eq!(reports.len(), 10);
    }
}
