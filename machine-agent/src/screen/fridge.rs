//! What somebody is taking from a fridge, or from a machine that is offline: a pure state machine.

use dctrl_proto::account::{COUNT_MAX, LINES_MAX};
use dctrl_proto::v1::BasketLine;

/// A basket that nobody touches for this long is emptied, so that the next person does not pay for it.
const FORGOTTEN_MS: u64 = 90_000;
/// How long a purchase stays on the screen, and can be undone there.
const RECEIPT_MS: u64 = 30_000;

/// A purchase that is paid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Paid {
    pub(super) total: i64,
    /// Unknown for an offline sale.
    pub(super) balance: Option<i64>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Progress {
    #[default]
    Choosing,
    Paying,
    Paid(Paid),
}

#[derive(Clone, Debug, Default)]
pub(super) struct Basket {
    pub(super) lines: Vec<BasketLine>,
    /// It changes with the lines, and stays through failed attempts to pay them.
    pub(super) sale_id: String,
    pub(super) progress: Progress,
    /// What has just happened or gone wrong; may be empty.
    pub(super) note: String,
    until_ms: u64,
}

impl Basket {
    /// Starts over with a note.
    pub(super) fn clear(&mut self, now_ms: u64, note: String) {
        *self = Self {
            note,
            until_ms: now_ms + RECEIPT_MS,
            ..Self::default()
        };
    }

    /// Says something without changing the goods.
    pub(super) fn say(&mut self, now_ms: u64, note: String) {
        if matches!(self.progress, Progress::Paid(_)) {
            *self = Self::default();
        }
        (self.note, self.until_ms) = (note, now_ms + FORGOTTEN_MS);
    }

    /// Adds one unit of a line, or removes one. Returns whether the basket has changed.
    pub(super) fn change(
        &mut self,
        now_ms: u64,
        line: &BasketLine,
        is_more: bool,
        fresh_id: String,
    ) -> bool {
        if self.progress == Progress::Paying {
            return false;
        }
        self.say(now_ms, String::new());
        let has_room = self.lines.len() < LINES_MAX;
        let same = self
            .lines
            .iter_mut()
            .find(|it| (&it.slot, it.returned) == (&line.slot, line.returned));
        match (same, is_more) {
            (Some(same), true) if same.count < COUNT_MAX => same.count += 1,
            (Some(same), false) => same.count -= 1,
            (None, true) if has_room => self.lines.push(BasketLine {
                count: 1,
                ..line.clone()
            }),
            _ => return false,
        }
        self.lines.retain(|it| it.count > 0);
        self.sale_id = fresh_id;
        true
    }

    /// A fob was read. Returns whether it is to pay now.
    pub(super) fn begin_paying(&mut self, now_ms: u64) -> bool {
        let can = self.progress == Progress::Choosing && !self.lines.is_empty();
        if can {
            self.say(now_ms, String::new());
            self.progress = Progress::Paying;
        }
        can
    }

    /// How an attempt to pay has ended. That of an earlier basket is ignored.
    pub(super) fn end(&mut self, now_ms: u64, sale_id: &str, end: Result<Paid, String>) {
        match end {
            _ if sale_id != self.sale_id || self.lines.is_empty() => {}
            Ok(paid) => {
                (self.progress, self.note, self.until_ms) =
                    (Progress::Paid(paid), String::new(), now_ms + RECEIPT_MS)
            }
            Err(_) if matches!(self.progress, Progress::Paid(_)) => {}
            Err(why) => {
                self.progress = Progress::Choosing;
                self.say(now_ms, why);
            }
        }
    }

    /// Time has passed. Returns whether something was forgotten.
    pub(super) fn tick(&mut self, now_ms: u64) -> bool {
        let is_over = now_ms >= self.until_ms && self.until_ms > 0;
        if is_over {
            *self = Self::default();
        }
        is_over
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAID: Paid = Paid {
        total: 300,
        balance: None,
    };

    fn with_two() -> (Basket, BasketLine) {
        let (mut basket, line) = (
            Basket::default(),
            BasketLine {
                slot: "1".into(),
                ..BasketLine::default()
            },
        );
        basket.change(0, &line, true, "a".into());
        basket.change(0, &line, true, "b".into());
        (basket, line)
    }

    #[test]
    fn a_second_try_pays_under_the_same_id_and_nothing_is_added_meanwhile() {
        let (mut basket, line) = with_two();
        assert!(basket.begin_paying(0) && !basket.begin_paying(0));
        assert!(!basket.change(0, &line, true, "c".into()));
        basket.end(0, "b", Err("no answer".into()));
        assert!(basket.begin_paying(0));
        assert_eq!((basket.sale_id.as_str(), basket.lines[0].count), ("b", 2));
    }

    #[test]
    fn the_next_person_never_pays_for_what_is_paid_or_was_left() {
        let (mut basket, line) = with_two();
        basket.end(0, "a", Ok(PAID));
        assert_eq!(basket.progress, Progress::Choosing);
        basket.end(0, "b", Ok(PAID));
        assert!(!basket.begin_paying(0));
        basket.change(0, &line, true, "c".into());
        assert_eq!(basket.lines[0].count, 1);
        assert!(!basket.tick(FORGOTTEN_MS - 1) && basket.tick(FORGOTTEN_MS));
        assert!(!basket.begin_paying(FORGOTTEN_MS));
    }
}
