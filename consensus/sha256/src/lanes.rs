//! Shares messages out among lanes. A lane takes the next message as soon as it has finished one.

use std::array;

use crate::constants::START;

const BLOCK_BYTES: usize = 64;

/// A longer message is hashed alone, because the other lanes would soon have nothing left to do.
const SHORT_BYTES_MAX: usize = 4096;

pub(crate) type Block = [u8; BLOCK_BYTES];
pub(crate) type State = [u32; 8];

#[derive(Default)]
struct Lane {
    padded: Vec<u8>,
    /// How many of its blocks are hashed.
    done: usize,
    /// The position of its message, if it has one.
    position: Option<usize>,
}

impl Lane {
    fn begin(&mut self, prefix: &[u8], message: &[u8], position: usize) {
        let length = prefix.len() + message.len();
        let padded = (length + 9).next_multiple_of(BLOCK_BYTES);
        self.padded.clear();
        self.padded.reserve(padded);
        self.padded.extend_from_slice(prefix);
        self.padded.extend_from_slice(message);
        self.padded.push(0x80);
        self.padded.resize(padded - 8, 0);
        self.padded.extend((8 * length as u64).to_be_bytes());
        (self.done, self.position) = (0, Some(position));
    }

    fn left(&self) -> Option<&[Block]> {
        self.position
            .map(|_| &self.padded.as_chunks().0[self.done..])
    }
}

/// The digest of each message. `compress` takes in the same number of blocks for each of `N` lanes.
pub(crate) fn each<const N: usize>(
    prefix: &[u8],
    messages: &[&[u8]],
    compress: impl Fn(&mut [State; N], [&[Block]; N]),
) -> Vec<[u8; 32]> {
    let is_short = |message: &[u8]| 2 * messages.len() > N && message.len() <= SHORT_BYTES_MAX;
    let alone = |message: &&[u8]| match is_short(message) {
        true => [0; 32],
        false => crate::one(prefix, &[message]),
    };
    let mut digests = Vec::from_iter(messages.iter().map(alone));
    let mut waiting = messages.iter().enumerate().filter(|it| is_short(it.1));
    let (mut lanes, mut states) = (array::from_fn::<_, N, _>(|_| Lane::default()), [START; N]);
    loop {
        for (lane, state) in lanes.iter_mut().zip(&mut states) {
            if lane.position.is_none()
                && let Some((position, message)) = waiting.next()
            {
                lane.begin(prefix, message, position);
                *state = START;
            }
        }
        let Some(least) = lanes
            .iter()
            .filter_map(Lane::left)
            .min_by_key(|it| it.len())
        else {
            return digests;
        };
        // A lane without a message repeats the work of another one.
        let count = least.len();
        let blocks = array::from_fn(|at| &lanes[at].left().unwrap_or(least)[..count]);
        compress(&mut states, blocks);
        for (lane, state) in lanes.iter_mut().zip(&states) {
            lane.done += count;
            let is_over = lane.done * BLOCK_BYTES == lane.padded.len();
            if let Some(position) = lane.position.take_if(|_| is_over) {
                digests[position].copy_from_slice(state.map(u32::to_be_bytes).as_flattened());
            }
        }
    }
}
