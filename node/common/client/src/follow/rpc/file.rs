//! Fetches a file from one node, under the same flow control as events, blocks and states.

use std::collections::BTreeMap;
use std::sync::PoisonError;
use std::time::{Duration, Instant};

use dctrl_consensus::Timestamp;
use dctrl_consensus::flow::{Download, Speed};
use dctrl_proto::v1::{DoorReply, GetPiece, door_reply, door_request};

use super::wait::next_reply;
use super::{RpcClient, RpcError, refusal_or};
use crate::follow::socket::send_request;

/// The first piece, and how long to wait for it.
const FIRST_BYTES: u32 = 1 << 10;
const FIRST_TIMEOUT: Duration = Duration::from_secs(20);

impl RpcClient {
    fn piece(&self, digest: &[u8], offset: usize, length: u32) -> Result<Vec<u8>, RpcError> {
        match self.call(request(digest, offset, length), FIRST_TIMEOUT)? {
            door_reply::Reply::Piece(piece) => Ok(piece.bytes),
            other => Err(refusal_or(other, FIRST_TIMEOUT)),
        }
    }

    /// Fetches a file of this length from the client's first node, for another node. `goes_on` learns
    /// how many bytes are left, and can end the transfer. The caller must verify the file's digest.
    #[must_use]
    pub fn file(
        &self,
        digest: &[u8],
        length: usize,
        mut goes_on: impl FnMut(usize) -> bool,
    ) -> Option<Vec<u8>> {
        let first = beginning(length, &mut goes_on, |offset, length| {
            self.piece(digest, offset, length).ok()
        })?;
        let mut links = self.links.lock().unwrap_or_else(PoisonError::into_inner);
        let (mut download, mut speed) = (Download::new(length, &first), Speed::default());
        let (began, mut offsets) = (Instant::now(), BTreeMap::new());
        let now = || Timestamp(u64::try_from(began.elapsed().as_nanos()).unwrap_or(u64::MAX));
        while download.left() > 0 {
            while let Some(range) = download.request(&mut speed, now()) {
                let length = u32::try_from(range.len()).ok()?;
                let (id, bytes) = links.encode(request(digest, range.start, length));
                offsets.insert(id, range.start);
                // A request that cannot be sent is repeated like one that was lost.
                let _ = send_request(links.links.first()?.socket.as_ref()?, &bytes, false);
            }
            if download.is_lost() || !goes_on(download.left()) {
                return None;
            }
            // Sockets wait for whole milliseconds.
            let due =
                Duration::from_nanos(download.due(&speed, now()).0) + Duration::from_millis(1);
            let reply = next_reply(links.links.first()?.socket.as_ref()?, began + due).ok()?;
            if let Some(DoorReply {
                id,
                reply: Some(door_reply::Reply::Piece(piece)),
            }) = reply
                && let Some(offset) = offsets.remove(&id)
            {
                download.take(&mut speed, offset, &piece.bytes, now());
            }
        }
        Some(download.into_bytes())
    }
}

/// The first bytes of a file, if it has this length.
fn beginning(
    length: usize,
    mut goes_on: impl FnMut(usize) -> bool,
    mut piece_at: impl FnMut(usize, u32) -> Option<Vec<u8>>,
) -> Option<Vec<u8>> {
    // One byte shows whether the length is right.
    piece_at(length.checked_sub(1)?, 2).filter(|end| end.len() == 1)?;
    let (mut first, mut piece) = (Vec::new(), usize::MAX);
    // The previous release sends half a megabyte whatever it is asked for, so it gets one request at a time.
    while piece > FIRST_BYTES as usize && first.len() < length {
        let bytes = goes_on(length - first.len()).then(|| piece_at(first.len(), FIRST_BYTES))??;
        piece = bytes.len();
        first.extend(bytes);
    }
    Some(first)
}

fn request(digest: &[u8], offset: usize, length: u32) -> door_request::Request {
    door_request::Request::GetPiece(GetPiece {
        digest: digest.to_vec(),
        offset: offset as u64,
        length,
    })
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_record_with_the_wrong_size_costs_one_request() {
        let file = vec![7; 10_000];
        // How many bytes are there after how many requests, from a node that sends pieces of this length.
        let fetch = |stated: usize, piece: usize| {
            let mut requests = 0;
            let first = super::beginning(
                stated,
                |_| true,
                |offset, _| {
                    requests += 1;
                    let rest = file.get(offset..).unwrap_or_default();
                    Some(rest[..rest.len().min(piece)].to_vec())
                },
            );
            (first.map(|it| it.len()), requests)
        };
        assert_eq!(fetch(10_000, 1_024), (Some(1_024), 2));
        assert_eq!(fetch(10_000, 4_000), (Some(10_000), 4));
        assert_eq!([fetch(9_999, 1_024), fetch(10_001, 1_024)], [(None, 1); 2]);
    }
}
