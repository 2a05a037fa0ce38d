//! The controller of an existing machine, whose commands a test chooses.

use std::io;
use std::thread;
use std::time::Instant;

use super::TIMEOUT;
use super::line::{ACK, Line, RET, Word, checksum};
use crate::POLL_INTERVAL;

const POLL: u8 = 0x12;
const DATA_BYTES_MAX: usize = 35;

/// The master of a bus on which the driver is the cashless device. Its methods
/// fail if an answer is missing or malformed.
pub struct Controller {
    line: Line,
}

impl Controller {
    /// Opens the bus, and says nothing yet.
    pub fn start() -> io::Result<Self> {
        Line::open().map(|line| Self { line })
    }

    /// The arguments for the example program, which also needs a `--slot`.
    pub fn arguments(&self) -> Vec<String> {
        ["cashless", &self.line.path, "--escaped"]
            .map(str::to_owned)
            .to_vec()
    }

    /// Sends a command, and acknowledges the answer: empty for a bare ACK.
    pub fn ask(&mut self, command: &[u8]) -> io::Result<Vec<u8>> {
        let answer = self.ask_without_ack(command)?;
        if !answer.is_empty() {
            self.line.write(&[Word::Plain(ACK)])?;
        }
        Ok(answer)
    }

    /// The same, but the acknowledgement is lost.
    pub fn ask_without_ack(&mut self, command: &[u8]) -> io::Result<Vec<u8>> {
        self.say(&[command, &[checksum(command)]].concat())?;
        self.answer()
    }

    /// Asks with RET for the last answer.
    pub fn ask_again(&mut self) -> io::Result<Vec<u8>> {
        self.line.write(&[Word::Plain(RET)])?;
        self.answer()
    }

    /// Polls until the device has something to say.
    pub fn news(&mut self) -> io::Result<Vec<u8>> {
        let began = Instant::now();
        while began.elapsed() < TIMEOUT {
            let answer = self.ask(&[POLL])?;
            if !answer.is_empty() {
                return Ok(answer);
            }
            thread::sleep(POLL_INTERVAL);
        }
        Err(io::ErrorKind::TimedOut.into())
    }

    /// Sends these bytes, the first as an address, and awaits nothing.
    pub fn say(&mut self, bytes: &[u8]) -> io::Result<()> {
        let address = bytes.first().copied().map(Word::Marked);
        let rest = bytes.iter().skip(1).copied().map(Word::Plain);
        self.line
            .write(&address.into_iter().chain(rest).collect::<Vec<_>>())
    }

    fn answer(&mut self) -> io::Result<Vec<u8>> {
        let mut data = Vec::new();
        loop {
            match self.line.read(TIMEOUT)? {
                Word::Plain(byte) if data.len() < DATA_BYTES_MAX => data.push(byte),
                Word::Marked(sum) if sum == checksum(&data) => return Ok(data),
                word => return Err(io::Error::other(format!("{word:02X?} after {data:02X?}"))),
            }
        }
    }
}
