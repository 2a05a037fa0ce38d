//! The peripherals' side of the bus, word by word, without clock or device.

use std::collections::VecDeque;

use super::changer::Changer;
use super::line::{ACK, NAK, RET, Word, checksum};
use super::validator::Validator;

/// The first ones say enough.
const FAULTS_MAX: usize = 100;
const CHANGER_POLL: u8 = 0x0B;
const DISPENSE: u8 = 0x0D;
const VALIDATOR_POLL: u8 = 0x33;

/// Data, none for a bare ACK; or what the controller did wrong.
pub(super) type Answer = Result<Vec<u8>, &'static str>;

/// What goes wrong once, at the next occasion.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mishap {
    /// A bit flips in the report of a coin, note or lever.
    Noise,
    /// The ACK for such a report is lost, so it comes again.
    LostAck,
    /// The changer answers DISPENSE with NAK.
    DispenseRefused,
    /// The changer obeys DISPENSE, but its answer is lost.
    DispenseUnanswered,
    /// The changer takes DISPENSE, and loses power before the coin falls.
    ResetBeforeCoin,
    /// It loses power when the coin has fallen.
    ResetAfterCoin,
    /// The coin sticks in its tube, which stays jammed until the tubes are filled.
    TubeJam,
}

/// They strike in their order.
#[derive(Default)]
pub(super) struct Mishaps(pub(super) VecDeque<Mishap>);

impl Mishaps {
    pub(super) fn strikes(&mut self, mishap: Mishap) -> bool {
        self.0.pop_front_if(|next| *next == mishap).is_some()
    }
}

#[derive(Default)]
pub(super) struct Bus {
    pub(super) changer: Changer,
    pub(super) validator: Validator,
    pub(super) mishaps: Mishaps,
    pub(super) faults: Vec<String>,
    pub(super) unplugged: bool,
    pub(super) stopping: bool,
    /// Polls of the changer: the simulation's only measure of time.
    pub(super) polls: u64,
    command: Vec<u8>,
    sent: Option<Sent>,
}

/// An answer that waits for ACK, RET or NAK.
struct Sent {
    code: u8,
    data: Vec<u8>,
    /// How much news an ACK clears.
    news_bytes: usize,
    garbled: bool,
}

impl Bus {
    pub(super) fn power_on(&mut self) {
        self.changer.reset();
        self.validator.reset();
        if let Some(sent) = &mut self.sent {
            sent.news_bytes = 0;
        }
    }

    pub(super) fn fault(&mut self, fault: String) {
        if self.faults.len() < FAULTS_MAX {
            self.faults.push(fault);
        }
    }

    /// Takes a word of the controller, and returns the words that answer it.
    pub(super) fn hear(&mut self, word: Word) -> Vec<Word> {
        match word {
            Word::Marked(code) => {
                if !self.command.is_empty() {
                    self.fault(format!("{:02X?}: cut short", self.command));
                }
                // No word on an answer counts as NAK.
                self.sent = None;
                self.command = vec![code];
            }
            Word::Plain(byte) if self.command.is_empty() => return self.hear_verdict(byte),
            Word::Plain(byte) if self.command.len() < length_of(self.command[0]) => {
                self.command.push(byte);
            }
            Word::Plain(sum) => {
                let command = std::mem::take(&mut self.command);
                return self.obey(&command, sum).unwrap_or_else(|fault| {
                    self.fault(format!("{command:02X?}: {fault}"));
                    vec![Word::Silence]
                });
            }
            Word::Silence => {}
        }
        Vec::new()
    }

    fn obey(&mut self, command: &[u8], sum: u8) -> Result<Vec<Word>, &'static str> {
        let code = command[0];
        let data = match code {
            _ if sum != checksum(command) => return Err("wrong checksum"),
            _ if self.unplugged => return Ok(vec![Word::Silence]),
            DISPENSE if self.mishaps.strikes(Mishap::DispenseRefused) => {
                return Ok(vec![Word::Marked(NAK)]);
            }
            0x08..=0x0D => self.changer.obey(command, &mut self.mishaps)?,
            0x30..=0x36 => self.validator.obey(command)?,
            _ => return Err("nobody has this command"),
        };
        self.polls += u64::from(code == CHANGER_POLL);
        if code == DISPENSE && self.mishaps.strikes(Mishap::DispenseUnanswered) {
            return Ok(vec![Word::Silence]);
        }
        let news_bytes = self.news(code).map_or(0, |news| news.len());
        Ok(self.send(Sent {
            code,
            data,
            news_bytes,
            garbled: false,
        }))
    }

    fn send(&mut self, mut sent: Sent) -> Vec<Word> {
        let mut words: Vec<Word> = sent.data.iter().copied().map(Word::Plain).collect();
        words.push(Word::Marked(checksum(&sent.data)));
        sent.garbled = sent.news_bytes > 0 && self.mishaps.strikes(Mishap::Noise);
        if sent.garbled {
            words[0] = Word::Plain(sent.data[0] ^ 1);
        }
        self.sent = Some(sent).filter(|sent| !sent.data.is_empty());
        words
    }

    fn hear_verdict(&mut self, verdict: u8) -> Vec<Word> {
        match (verdict, self.sent.take()) {
            (RET, Some(sent)) => return self.send(sent),
            (NAK, Some(_)) => {}
            (ACK, Some(sent)) if sent.garbled => self.fault("ACK for a wrong checksum".to_owned()),
            (ACK, Some(sent)) => {
                let lost = sent.news_bytes > 0 && self.mishaps.strikes(Mishap::LostAck);
                if !lost && let Some(news) = self.news(sent.code) {
                    news.drain(..sent.news_bytes);
                }
            }
            _ => self.fault(format!("{verdict:02X}: neither a command nor awaited")),
        }
        Vec::new()
    }

    fn news(&mut self, code: u8) -> Option<&mut Vec<u8>> {
        match code {
            CHANGER_POLL => Some(&mut self.changer.news),
            VALIDATOR_POLL => Some(&mut self.validator.news),
            _ => None,
        }
    }
}

/// Of a command, without its checksum.
fn length_of(code: u8) -> usize {
    match code {
        0x0C | 0x34 => 5,
        DISPENSE | 0x35 => 2,
        _ => 1,
    }
}
