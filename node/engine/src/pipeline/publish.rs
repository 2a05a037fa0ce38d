//! Publishes final events on the bus, in order, from a thread of its own.
//!
//! The bus only saves subscribers time: whoever misses an event replays it. So the
//! publisher never falls far behind. It sends a limited amount each time blocks become
//! final and skips the rest, which subscribers then fetch at their own pace, each only
//! its own topics. A machine's order therefore does not queue behind a huge block.

use std::{
    sync::{
        Arc,
        mpsc::{SyncSender, TrySendError, sync_channel},
    },
    thread::{self, JoinHandle},
};

use dctrl_ledger::audience;
use dctrl_net::{
    NetError,
    bus::Bus,
    limits::{FRAME_BYTES_MAX, PUBLISH_QUEUE_BYTES_MAX},
};
use dctrl_proto::v1::BusBody;
use dctrl_store::{Store, StoreError};
use prost::Message;

use super::PipelineError;

/// Frames read from the store at once.
const FRAMES_PER_READ: usize = 256;

/// Bytes of frames after which one round stops. They fit into the queue of the bus.
const ROUND_BYTES_MAX: usize = PUBLISH_QUEUE_BYTES_MAX / 2;

/// The pipeline's end of the thread. Dropping it ends the thread.
pub struct Publisher {
    /// `None` only while it is dropped.
    wake: Option<SyncSender<()>>,
    thread: Option<JoinHandle<Result<(), PipelineError>>>,
}

impl Publisher {
    /// Starts after `height`, which is final already: followers catch up by
    /// replay, not by a second publication.
    pub fn start(bus: Arc<Bus>, store: Store, mut height: u64) -> Result<Self, NetError> {
        let (wake, woken) = sync_channel(1);
        let run = move || {
            for () in woken {
                let publish = |topic: &str, frame: Vec<u8>| bus.publish(topic, frame.into());
                height = round(&store, height, ROUND_BYTES_MAX, publish)?;
                // The height beacon repeats it with the roster's number.
                bus.tip_hint(height, None);
            }
            Ok(())
        };
        let thread = thread::Builder::new().name("publisher".to_owned());
        Ok(Self {
            wake: Some(wake),
            thread: Some(thread.spawn(run)?),
        })
    }

    /// Notifies the thread that more blocks are final. Does not wait for it.
    ///
    /// # Errors
    /// The thread has ended because it could not read the store.
    pub(super) fn wake(&mut self) -> Result<(), PipelineError> {
        match self.wake.as_ref().map(|wake| wake.try_send(())) {
            Some(Err(TrySendError::Disconnected(()))) => self.join(),
            _ => Ok(()),
        }
    }

    fn join(&mut self) -> Result<(), PipelineError> {
        let ended = self.thread.take().map(JoinHandle::join);
        ended.map_or(Ok(()), |it| it.unwrap_or(Err(PipelineError::Leaf)))
    }
}

impl Drop for Publisher {
    fn drop(&mut self) {
        self.wake = None;
        if let Err(error) = self.join() {
            tracing::error!(%error, "the publisher had failed");
        }
    }
}

/// Publishes the final blocks after `height`, until `bytes_max` is used up. Returns the
/// final height, after which the next round begins.
fn round(
    store: &Store,
    height: u64,
    bytes_max: usize,
    mut publish: impl FnMut(&str, Vec<u8>),
) -> Result<u64, PipelineError> {
    let snapshot = store.snapshot();
    let (mut position, mut bytes) = ((height, u32::MAX), 0);
    while bytes < bytes_max {
        let read = match snapshot.frames(position, &[], FRAMES_PER_READ) {
            // The node has taken over a later state, without the blocks before it.
            Err(StoreError::Pruned { first }) => {
                position = (first - 1, u32::MAX);
                continue;
            }
            read => read?,
        };
        for frame in read.frames {
            let body = BusBody::decode(frame.body.as_slice()).map_err(|_| PipelineError::Leaf)?;
            position = (body.height, body.sub_index);
            let length = frame.encoded_len();
            bytes += length;
            // The others are only replayed. The bus goes by topics, which a moved machine takes along.
            if length <= FRAME_BYTES_MAX && !audience::is_hidden_from_machine(&snapshot, &body) {
                publish(&body.topic, frame.encode_to_vec());
            }
        }
        if !read.more {
            return Ok(read.covered_height);
        }
        position = position.max((read.covered_height, u32::MAX));
    }
    let final_height = snapshot.final_height()?;
    tracing::info!(
        final_height,
        "too many events for the bus; subscribers replay the rest"
    );
    Ok(final_height)
}

#[cfg(test)]
mod tests {
    use dctrl_proto::v1::BusFrame;
    use dctrl_store::Options;

    use super::*;

    /// Adds a final block whose events are padded to these lengths.
    fn commit(store: &Store, height: u64, lengths: &[usize]) {
        let body = |(sub_index, length): (u32, &usize)| BusBody {
            topic: "contract".to_owned(),
            cluster: vec![0; *length],
            height,
            sub_index,
            ..BusBody::default()
        };
        let bodies = (0..).zip(lengths).map(body);
        let outputs: Vec<_> = bodies.map(|body| body.encode_to_vec()).collect();
        let mut batch = store.begin();
        if height == 1 {
            batch.executed(0);
        }
        batch.block(height, b"", b"").outputs(height, &outputs);
        batch.executed(height).certificate(height, b"");
        store.commit(batch).unwrap();
    }

    fn published(store: &Store, after: u64, bytes_max: usize) -> (u64, Vec<(u64, u32)>) {
        let mut positions = Vec::new();
        let note = |_: &str, frame: Vec<u8>| {
            let frame = BusFrame::decode(frame.as_slice()).unwrap();
            let body = BusBody::decode(frame.body.as_slice()).unwrap();
            positions.push((body.height, body.sub_index));
        };
        (round(store, after, bytes_max, note).unwrap(), positions)
    }

    #[test]
    fn later_blocks_do_not_queue_behind_one_that_is_too_large_for_the_bus() {
        let folder = tempfile::tempdir().unwrap();
        let store = Store::open(folder.path(), &Options::default()).unwrap();
        commit(&store, 1, &[400_000; 20]);
        assert_eq!(published(&store, 0, 700_000), (1, vec![(1, 0), (1, 1)]));
        commit(&store, 2, &[10, FRAME_BYTES_MAX, 10]);
        let all = published(&store, 1, ROUND_BYTES_MAX);
        assert_eq!(all, (2, vec![(2, 0), (2, 2)]));
    }

    #[test]
    fn a_sale_from_before_a_machine_moved_is_not_pushed_to_its_new_club() {
        use dctrl_proto::v1::{Machine, bus_body::Event};

        let folder = tempfile::tempdir().unwrap();
        let store = Store::open(folder.path(), &Options::default()).unwrap();
        let machine = Machine {
            site: "new".into(),
            ..Machine::default()
        };
        // The ledger's rows for a move from `old` at the time 10.
        let left = [&b"machine-left/2/m1/"[..], &10_u64.to_be_bytes()].concat();
        let rows = [
            (b"machine/m1".to_vec(), machine.encode_to_vec()),
            (
                b"machine-place/m1".to_vec(),
                b"\x0a\x03new\x10\x0a".to_vec(),
            ),
            (left, "old".to_owned().encode_to_vec()),
        ];
        let sale = |(sub_index, time_ms)| BusBody {
            topic: "machine.m1.sale".to_owned(),
            event: Some(Event::Sale(Default::default())),
            height: 1,
            sub_index,
            time_ms,
            ..BusBody::default()
        };
        let outputs = [(0, 5), (1, 15)].map(|it| sale(it).encode_to_vec());
        let mut batch = store.begin();
        batch.state(&rows.map(|(key, value)| (key, Some(value))).into());
        batch.executed(0).block(1, b"", b"").outputs(1, &outputs);
        batch.executed(1).certificate(1, b"");
        store.commit(batch).unwrap();
        assert_eq!(published(&store, 0, ROUND_BYTES_MAX), (1, vec![(1, 1)]));
    }

    #[test]
    fn blocks_that_the_node_no_longer_has_are_passed_over() {
        let folder = tempfile::tempdir().unwrap();
        let store = Store::open(folder.path(), &Options::default()).unwrap();
        (1..=3).for_each(|height| commit(&store, height, &[10]));
        store.prune_blocks(3).unwrap();
        assert_eq!(published(&store, 0, ROUND_BYTES_MAX), (3, vec![(3, 0)]));
    }
}
