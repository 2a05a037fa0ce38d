//! A note validator of level 1 with escrow, which counts in whole units.

use super::bus::Answer;

pub(super) const NOTES: [u32; 2] = [500, 1000];

#[derive(Default)]
pub(super) struct Validator {
    pub(super) enabled: u16,
    /// Kept until the controller has acknowledged it.
    pub(super) news: Vec<u8>,
    /// The type of the note in escrow.
    pub(super) held: Option<u8>,
    pub(super) stacked: u16,
    pub(super) jammed: bool,
    escrowed: u8,
    set_up: bool,
}

impl Validator {
    pub(super) fn reset(&mut self) {
        *self = Self {
            news: vec![0x06],
            stacked: self.stacked,
            jammed: self.jammed,
            ..Self::default()
        };
        self.news.extend(self.jammed.then_some(0x05));
    }

    pub(super) fn insert(&mut self, kind: usize) {
        if self.escrowed >> kind & 1 == 1 {
            self.hold(kind);
        } else {
            self.held = Some(kind as u8);
            self.release(true);
        }
    }

    pub(super) fn hold(&mut self, kind: usize) {
        self.held = Some(kind as u8);
        self.news.push(0x90 | kind as u8);
    }

    pub(super) fn obey(&mut self, command: &[u8]) -> Answer {
        match *command {
            [0x30] => self.reset(),
            [0x31] => {
                self.set_up = true;
                let credits = NOTES.map(|note| (note / 100) as u8);
                let head = [1, 0x19, 0x78, 0, 1, 0, 1, 0x2C, 0, 0, 0xFF];
                return Ok([&head[..], &credits, &[0; 14]].concat());
            }
            [0x33] => {
                let disabled = (self.enabled == 0 || self.jammed).then_some(0x09);
                return Ok(self.news.iter().copied().chain(disabled).collect());
            }
            // The controller cannot know of a reset before it has been told.
            _ if !self.set_up && self.news.first() == Some(&0x06) => {}
            _ if !self.set_up => return Err("the validator is not set up"),
            [0x34, 0, kinds @ ..0b100, _, escrowed] => {
                self.enabled = kinds.into();
                self.escrowed = escrowed;
            }
            [0x35, stack] => self.release(stack & 1 == 1),
            [0x36] => return Ok(self.stacked.to_be_bytes().to_vec()),
            _ => return Err("the validator has no such notes"),
        }
        Ok(Vec::new())
    }

    fn release(&mut self, stack: bool) {
        self.stacked += u16::from(stack && self.held.is_some());
        let route = if stack { 0x80 } else { 0xA0 };
        self.news
            .push(self.held.take().map_or(0x0A, |kind| route | kind));
    }
}
