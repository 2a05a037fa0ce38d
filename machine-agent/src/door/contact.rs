//! Whether a door was forced, or is held open.

use dctrl_proto::v1::Verdict;

#[derive(Default)]
pub(super) struct Contact {
    can_be_forced: bool,
    held_ms: u64,
    /// Nobody knows how a door was opened that stands open at the start.
    is_known: bool,
    open_since_ms: Option<u64>,
    alarm: Option<Verdict>,
    is_news: bool,
}

impl Contact {
    pub(super) fn new(can_be_forced: bool, held_ms: u64) -> Self {
        Self {
            can_be_forced,
            held_ms,
            ..Self::default()
        }
    }

    pub(super) fn is_open(&self) -> bool {
        self.open_since_ms.is_some()
    }

    pub(super) fn alarm(&self) -> Option<Verdict> {
        self.alarm
    }

    pub(super) fn set(&mut self, now_ms: u64, is_open: bool, is_allowed: bool) {
        if self.is_known && is_open == self.is_open() {
            return;
        }
        let is_forced = is_open && self.is_known && self.can_be_forced && !is_allowed;
        // Each closing, since an alarm may be from before the start.
        self.is_news = is_forced || !is_open;
        self.alarm = is_forced.then_some(Verdict::Forced);
        self.open_since_ms = is_open.then_some(now_ms);
        self.is_known = true;
    }

    /// At this moment it may stand open, for however long.
    pub(super) fn excuse(&mut self, now_ms: u64) {
        self.open_since_ms = self.open_since_ms.map(|_| now_ms);
        self.is_news |= self.alarm.take().is_some();
    }

    pub(super) fn has_news(&mut self, now_ms: u64) -> bool {
        let is_held = self.held_ms > 0
            && self
                .open_since_ms
                .is_some_and(|since| now_ms >= since + self.held_ms);
        if is_held && self.alarm.is_none() {
            (self.alarm, self.is_news) = (Some(Verdict::HeldOpen), true);
        }
        std::mem::take(&mut self.is_news)
    }
}
