//! A coin changer of level 2, which counts in fives of a hundredth.

use std::time::{Duration, Instant};

use super::bus::{Answer, Mishap, Mishaps};

pub(super) const COINS: [u32; 5] = [10, 20, 50, 100, 200];
const SCALE: u8 = 5;
/// Further coins go to the cash box.
const TUBE_COINS_MAX: u8 = 50;
/// The least time from a reset to the first TUBE STATUS (MDB 5.3).
const RESET_PAUSE: Duration = Duration::from_millis(500);

#[derive(Default)]
pub(super) struct Changer {
    pub(super) tubes: [u8; COINS.len()],
    pub(super) enabled: u16,
    /// Kept until the controller has acknowledged it.
    pub(super) news: Vec<u8>,
    pub(super) paid_out: u32,
    pub(super) jammed: bool,
    /// One bit for each tube. A jammed tube reports "full" and a count of 0.
    pub(super) jammed_tubes: u8,
    reset_at: Option<Instant>,
    set_up: bool,
    busy_polls: u8,
}

impl Changer {
    pub(super) fn reset(&mut self) {
        self.enabled = 0;
        self.set_up = false;
        self.busy_polls = 0;
        self.reset_at = Some(Instant::now());
        self.news = vec![0x0B];
        self.news.extend(self.jammed.then_some(0x0C));
    }

    pub(super) fn insert(&mut self, kind: usize) {
        let to_tube = u8::from(self.tubes[kind] < TUBE_COINS_MAX);
        self.tubes[kind] += to_tube;
        self.news
            .extend([0x40 | to_tube << 4 | kind as u8, self.tubes[kind]]);
    }

    pub(super) fn obey(&mut self, command: &[u8], mishaps: &mut Mishaps) -> Answer {
        match *command {
            [0x08] => self.reset(),
            [0x09] => {
                self.set_up = true;
                let credits = COINS.map(|coin| coin as u8 / SCALE);
                return Ok([&[2, 0x19, 0x78, SCALE, 2, 0, 0b1_1111], &credits[..]].concat());
            }
            [0x0B] => return Ok(self.poll()),
            // The controller cannot know of a reset before it has been told.
            _ if !self.set_up && self.news.first() == Some(&0x0B) => {}
            _ if !self.set_up => return Err("the changer is not set up"),
            [0x0A] => return self.tube_status(),
            [0x0C, 0, kinds @ ..0b10_0000, _, _] => self.enabled = kinds.into(),
            [0x0D, what] => return self.dispense(usize::from(what & 15), what >> 4, mishaps),
            _ => return Err("the changer has no such coins"),
        }
        Ok(Vec::new())
    }

    fn tube_status(&self) -> Answer {
        if self.reset_at.is_some_and(|at| at.elapsed() < RESET_PAUSE) {
            return Err("too soon after a reset");
        }
        let mut answer = vec![0, self.jammed_tubes];
        for (kind, &count) in self.tubes.iter().enumerate() {
            answer[1] |= u8::from(count >= TUBE_COINS_MAX) << kind;
            answer.push(count * (!self.jammed_tubes >> kind & 1));
        }
        Ok(answer)
    }

    fn poll(&mut self) -> Vec<u8> {
        let mut answer = self.news.clone();
        answer.extend((self.busy_polls > 0).then_some(0x02));
        self.busy_polls = self.busy_polls.saturating_sub(1);
        answer
    }

    fn dispense(&mut self, kind: usize, count: u8, mishaps: &mut Mishaps) -> Answer {
        if self.busy_polls > 0 {
            return Err("the changer is still paying out");
        }
        if self.tubes.get(kind).is_none_or(|tube| *tube < count) {
            return Err("the tube has too few coins");
        }
        if self.jammed_tubes >> kind & 1 == 1 || mishaps.strikes(Mishap::TubeJam) {
            self.jammed_tubes |= 1 << kind;
            self.news.push(0x07);
        } else if mishaps.strikes(Mishap::ResetBeforeCoin) {
            self.reset();
        } else {
            self.tubes[kind] -= count;
            self.paid_out += COINS[kind] * u32::from(count);
            self.busy_polls = 1;
            if mishaps.strikes(Mishap::ResetAfterCoin) {
                self.reset();
            }
        }
        Ok(Vec::new())
    }
}
