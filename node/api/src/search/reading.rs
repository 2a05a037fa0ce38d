//! Fills the index: first with all current records, then with each new event.

use std::time::Instant;

use dctrl_ledger::{audience::Reader, records, search};
use dctrl_proto::v1::BusBody;
use dctrl_store::{Snapshot, StoreError};
use prost::Message;

use super::index::Index;
use crate::{Decryptor, read::ReadError};

const STEP: usize = 500;

/// The progress of indexing.
#[derive(Default)]
pub(super) struct Reading {
    /// The position up to which events have been read. `None` before indexing starts.
    position: Option<(u64, u32)>,
    /// Where the next page of the state begins, until all are read.
    cursor: Option<Vec<u8>>,
}

impl Reading {
    /// Indexes until `until`, and returns whether it has caught up. An event may be older than the
    /// page that contained its record. That is harmless, because the newer events follow.
    pub(super) fn go_on(
        &mut self,
        index: &Index,
        snapshot: &Snapshot<'_>,
        decryptor: &Decryptor<'_>,
        until: Instant,
    ) -> Result<bool, ReadError> {
        let topics = search::topics();
        let followed = [&topics[..], &["role".to_owned()]].concat();
        while Instant::now() < until {
            let Some(position) = self.position else {
                index.clear()?;
                (self.position, self.cursor) =
                    (Some((snapshot.height()?, u32::MAX)), Some(Vec::new()));
                continue;
            };
            if let Some(cursor) = &self.cursor {
                let page = records::page(snapshot, &Reader::Officer, &topics, cursor, STEP)?;
                index.hear(decryptor, &page.events)?;
                self.cursor = Some(page.next).filter(|next| !next.is_empty());
                continue;
            }
            let portion = match snapshot.frames(position, &followed, STEP) {
                Err(StoreError::Pruned { .. }) => {
                    self.position = None;
                    continue;
                }
                portion => portion?,
            };
            let bodies = portion
                .frames
                .iter()
                .map(|frame| BusBody::decode(frame.body.as_slice()));
            let bodies = bodies.collect::<Result<Vec<_>, _>>()?;
            index.hear(decryptor, &bodies)?;
            let last = bodies
                .last()
                .map_or(position, |body| (body.height, body.sub_index));
            self.position = Some(last.max((portion.covered_height, u32::MAX)));
            if !portion.more {
                return Ok(true);
            }
        }
        Ok(false)
    }
}
