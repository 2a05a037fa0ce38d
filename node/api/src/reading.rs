//! Feeds an index: first with all current records, then with the events of each new block.

use dctrl_ledger::{audience::Reader, records};
use dctrl_proto::v1::BusBody;
use dctrl_store::{Snapshot, StoreError};

use crate::read::ReadError;

/// About as many events are indexed together, and at most as many blocks are read for them.
const STEP: usize = 500;

/// How far an index has read.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Reading {
    /// The last block whose events are read. An event may be older than the page that contained its
    /// record. That is harmless, because the newer events follow.
    pub(crate) height: u64,
    /// Where the next page of the state begins, until all are read.
    pub(crate) cursor: Option<Vec<u8>>,
}

/// What an index has to do next.
pub(crate) enum Next {
    Take(Vec<BusBody>),
    /// Nothing, because it has caught up.
    Rest,
    /// It has to be made anew, because the node no longer has the blocks that it lacks.
    StartAgain,
}

impl Reading {
    /// For an empty index.
    pub(crate) fn new(snapshot: &Snapshot<'_>) -> Result<Self, StoreError> {
        Ok(Self {
            height: snapshot.height()?,
            cursor: Some(Vec::new()),
        })
    }

    /// Reads on, for the records of these topics. No snapshot may be older than the one before.
    pub(crate) fn next(
        &mut self,
        snapshot: &Snapshot<'_>,
        topics: &[String],
    ) -> Result<Next, ReadError> {
        if let Some(cursor) = &self.cursor {
            let page = records::page(snapshot, &Reader::Officer, topics, cursor, STEP)?;
            self.cursor = Some(page.next).filter(|next| !next.is_empty());
            return Ok(Next::Take(page.events));
        }
        let newest = snapshot.height()?;
        if self.height >= newest {
            return Ok(Next::Rest);
        }
        let mut events = Vec::new();
        for height in (self.height + 1..=newest).take(STEP) {
            match snapshot.events(height, topics) {
                Err(StoreError::Pruned { .. }) => return Ok(Next::StartAgain),
                more => events.extend(more?),
            }
            self.height = height;
            if events.len() >= STEP {
                break;
            }
        }
        Ok(Next::Take(events))
    }
}
