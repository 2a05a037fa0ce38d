//! Reads blocks and changes of membership in the form in which others can check them.

use dctrl_consensus::{BlockHeader, Certificate, Digest, Roster, RosterChain, RosterStep};
use dctrl_ledger::{query, replay};
use dctrl_proto::v1::{BlockPayload, FinalBlock};
use prost::Message;

use crate::columns;
use crate::error::{StoreError, damaged};
use crate::snapshot::Snapshot;

impl Snapshot<'_> {
    /// The header of a block, if it is kept.
    ///
    /// # Errors
    /// If the disk cannot be read or holds invalid data.
    pub fn decoded_header(&self, height: u64) -> Result<Option<BlockHeader>, StoreError> {
        let decode = |bytes: Vec<u8>| BlockHeader::decode(&bytes).ok();
        let header = self.header(height)?.map(decode);
        header
            .map(|it| it.ok_or_else(|| damaged(columns::HEADERS, height)))
            .transpose()
    }

    /// All changes of membership, oldest first.
    ///
    /// # Errors
    /// If the disk cannot be read or holds invalid data.
    pub fn all_roster_steps(&self) -> Result<Vec<RosterStep>, StoreError> {
        let rows = (1..).zip(self.entries(columns::ROSTERS, &[], None));
        rows.map(|(number, row)| {
            RosterStep::decode(&row?.1).map_err(|_| damaged(columns::ROSTERS, number))
        })
        .collect()
    }

    /// The roster of the genesis.
    ///
    /// # Errors
    /// If the state has none.
    pub fn first_roster(&self) -> Result<Roster, StoreError> {
        let page = query::rosters(self, 1, "").ok();
        let first = page.and_then(|page| replay::committed(page.rows.first()?));
        first.ok_or_else(|| damaged(columns::ROSTERS, 0))
    }

    /// The rosters up to the one that signs the next final block.
    ///
    /// # Errors
    /// If the disk cannot be read or holds invalid data.
    pub fn roster_chain(&self) -> Result<RosterChain, StoreError> {
        let cluster = replay::cluster(&query::meta(self).cluster);
        let mut chain = RosterChain::new(cluster, self.first_roster()?).pinning(self.pinned()?);
        for RosterStep { certificate, next } in self.all_roster_steps()? {
            let number = next.number;
            let advanced = chain.advance(&certificate, next);
            advanced.map_err(|_| damaged(columns::ROSTERS, number))?;
        }
        Ok(chain)
    }

    /// The first height whose transactions are kept. Of older blocks only the rest may be left.
    ///
    /// # Errors
    /// If the disk cannot be read.
    pub fn first_whole_block(&self) -> Result<u64, StoreError> {
        let (mut low, end) = (self.first_block()?, self.height()? + 1);
        // Usually the first one is there.
        let (mut middle, mut high) = (low, end);
        while low < high {
            match self.block(middle)? {
                Some(_) => high = middle,
                None => low = middle + 1,
            }
            middle = low.midpoint(high);
        }
        Ok(low)
    }

    /// The first height that a transfer can use. What is left of the block before the first whole one
    /// may be the seal that began its epoch.
    ///
    /// # Errors
    /// If the disk cannot be read.
    pub fn first_to_transfer(&self) -> Result<u64, StoreError> {
        let first = self.first_whole_block()?;
        Ok(first - u64::from(self.certificate(first - 1)?.is_some()))
    }

    /// A block with what is kept of it. If it is not final, its certificate has no signatures.
    ///
    /// # Errors
    /// If the disk cannot be read or holds invalid data.
    pub fn full_block(
        &self,
        height: u64,
        with_outputs: bool,
    ) -> Result<Option<FinalBlock>, StoreError> {
        let header = self.decoded_header(height)?;
        let executed = self.height()?;
        let Some(header) = header.filter(|_| height <= executed) else {
            return Ok(None);
        };
        let mut block = FinalBlock::default();
        if let Some(payload) = self.block(height)? {
            let payload = BlockPayload::decode(payload.as_slice());
            let payload = payload.map_err(|_| damaged(columns::BLOCKS, height))?;
            block.transactions = payload.transactions;
        }
        if with_outputs {
            block.outputs = self.outputs(height)?.unwrap_or_default();
        }
        if ![Digest::ZERO, header.roster].contains(&header.next_roster) {
            let mut steps = self.all_roster_steps()?.into_iter();
            let step = steps.find(|step| step.certificate.header == header);
            block.next_roster = step.map(|step| step.next.encode()).unwrap_or_default();
        }
        block.certificate = self
            .certificate(height)?
            .unwrap_or_else(|| Certificate::unsigned(header).encode());
        Ok(Some(block))
    }
}
