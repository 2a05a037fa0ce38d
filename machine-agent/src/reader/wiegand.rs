//! Wiegand: a short low pulse on one line is a zero, on the other one a one, and silence
//! ends the frame. The highest bit comes first, and the length says what it is.

use std::time::Duration;

use super::Read;

/// Silence that ends a frame. Readers leave 0.2 to 20 milliseconds between two bits.
pub(super) const GAP: Duration = Duration::from_millis(25);

/// The bits between two silences; of more than 64 the last ones.
#[derive(Clone, Copy, Default)]
pub(super) struct Frame {
    bits: u64,
    pub(super) length: u32,
}

/// Gathers bits into frames.
#[derive(Default)]
pub(super) struct Framer {
    frame: Frame,
    last: Duration,
}

impl Framer {
    /// Takes a bit; returns the frame before, if this bit begins another one.
    pub(super) fn bit(&mut self, is_one: bool, at: Duration) -> Option<Frame> {
        let ended = self.silent_until(at);
        self.frame.bits = self.frame.bits << 1 | u64::from(is_one);
        self.frame.length = self.frame.length.saturating_add(1);
        self.last = at;
        ended
    }

    /// No bit came before `now`; returns the frame that this ends.
    pub(super) fn silent_until(&mut self, now: Duration) -> Option<Frame> {
        (self.is_busy() && now >= self.last + GAP).then(|| std::mem::take(&mut self.frame))
    }

    pub(super) fn is_busy(&self) -> bool {
        self.frame.length > 0
    }
}

impl Frame {
    /// Nothing for an unknown length or a wrong parity.
    pub(super) fn decode(self) -> Option<Read> {
        let Self { bits, length } = self;
        match length {
            4 => key(bits),
            // The key follows its complement.
            8 if bits >> 4 == !bits & 0xf => key(bits & 0xf),
            // A card's serial number of four or seven bytes, without parity.
            32 | 56 => Some(Read::Fob(bits.into())),
            26 | 34 | 37 | 58 => {
                // The first bit makes the first half even, the last one the second half
                // odd. The middle one of 37 bits is in both.
                let half = length.div_ceil(2);
                let is_even = |part: u64| part.count_ones().is_multiple_of(2);
                let is_whole = is_even(bits >> (length - half)) && !is_even(lowest(bits, half));
                is_whole.then(|| Read::Fob(lowest(bits >> 1, length - 2).into()))
            }
            35 | 48 => is_corporate_1000(bits, length)
                .then(|| Read::Fob(lowest(bits >> 1, length - 3).into())),
            _ => None,
        }
    }
}

/// HID's Corporate 1000 has three parity bits. The first makes the whole frame odd. The second and
/// the last one each cover two of every three bits, and make them even and odd.
fn is_corporate_1000(bits: u64, length: u32) -> bool {
    // Positions count from the last bit.
    let is_odd = |covers: &dyn Fn(u32) -> bool| {
        (0..length)
            .filter(|at| covers(*at) && bits >> at & 1 == 1)
            .count()
            % 2
            == 1
    };
    let second = length - 2;
    is_odd(&|_| true)
        && !is_odd(&|at| at == second || (at < second && at % 3 != 0))
        && is_odd(&|at| at <= second && at % 3 != 1)
}

fn lowest(bits: u64, count: u32) -> u64 {
    bits & ((1 << count) - 1)
}

fn key(code: u64) -> Option<Read> {
    match u8::try_from(code).ok()? {
        digit @ 0..=9 => Some(Read::Digit(digit)),
        10 => Some(Read::Clear),
        11 => Some(Read::Enter),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FOBS: [(&str, u128); 6] = [
        (
            "01 100100101001 11010101111111111111 0",
            2345 << 20 | 876_543,
        ),
        (
            "01 1011011100011011000001 11101001100101110110001 0",
            3_000_001 << 23 | 7_654_321,
        ),
        ("1 000000010000 000000000011 1", 0x01_0003),
        ("0 1000000000000001 0000000000000111 0", 0x8001_0007),
        ("1 00000000000000000 1 00000000000000001 1", 0x2_0001),
        (
            "1 1000000000000000000000000000 0000000000000000000000000001 0",
            1 << 55 | 1,
        ),
    ];

    /// Two milliseconds for each character; `|` is a silence.
    fn frames(drawing: &str) -> Vec<Frame> {
        let (mut framer, mut now, mut frames) = (Framer::default(), Duration::ZERO, Vec::new());
        for sign in drawing.chars() {
            now += if sign == '|' {
                GAP
            } else {
                Duration::from_millis(2)
            };
            if sign.is_ascii_digit() {
                frames.extend(framer.bit(sign == '1', now));
            }
        }
        frames.extend(framer.silent_until(now + GAP));
        frames
    }

    fn reads(drawing: &str) -> Vec<Read> {
        frames(drawing)
            .into_iter()
            .filter_map(Frame::decode)
            .collect()
    }

    #[test]
    fn a_fob_is_its_bits_without_the_parity() {
        for (drawing, number) in FOBS {
            assert_eq!(reads(drawing), [Read::Fob(number)], "{drawing}");
        }
        assert_eq!(reads(&"1010".repeat(8)), [Read::Fob(0xaaaa_aaaa)]);
    }

    #[test]
    fn any_wrong_or_lost_bit_spoils_a_frame() {
        for (drawing, _) in FOBS {
            let Frame { bits, length } = frames(drawing)[0];
            for bit_index in 0..length {
                let bits = bits ^ 1 << bit_index;
                assert_eq!(
                    Frame { bits, length }.decode(),
                    None,
                    "{drawing} {bit_index}"
                );
            }
            assert_eq!(reads(&drawing[1..]), []);
        }
    }

    #[test]
    fn keys_come_in_four_bits_or_behind_their_complement() {
        let keys = [Read::Digit(7), Read::Clear, Read::Enter];
        assert_eq!(reads("0111|1010|1011|1100"), keys);
        assert_eq!(reads("1000 0111|0101 1010|0100 1011|0000 0111"), keys);
    }

    #[test]
    fn noise_is_nothing_and_does_not_spoil_the_next_frame() {
        assert_eq!(
            reads(&format!("1|{}|0001", "10".repeat(500))),
            [Read::Digit(1)]
        );
    }
}
