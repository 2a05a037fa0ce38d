//! After the decision: signs the switch block and the old blocks that lack a certificate, and stores
//! them once a quorum has.

use dctrl_consensus::{Block, BlockHeader, Certificate, Timestamp, recovery};
use dctrl_ledger::query;
use dctrl_pipeline::roster_of;
use dctrl_proto::protocol_version::is_executable;
use dctrl_store::StoreError;

use super::{
    Switch,
    peers::about,
    plan::names,
    voters::Statement,
    wire::{Choice, Signed},
};
use crate::recovery::{MadeBlock, begin_epoch, damaged};

/// What remains to be certified.
pub(super) struct Conclusion {
    headers: Vec<BlockHeader>,
    /// The last of them, unless the last old block changes the roster. Then the new one decides.
    switch: Option<MadeBlock>,
    pub(super) signatures: Vec<Signed>,
}

impl Switch {
    fn prepare(&self, decided: &Choice) -> Result<Conclusion, StoreError> {
        let (snapshot, mut headers) = (self.store.snapshot(), self.own.tail.clone());
        let is_same_roster = query::meta(&snapshot).roster_number == self.voters.roster.number;
        let mut switch = None;
        if is_same_roster {
            let transactions = dctrl_ledger::switch::transactions(decided.version, None);
            // No clock has a say, so that all nodes make the same block.
            let founded = Timestamp::from_millis(query::genesis(&snapshot).created_at_ms);
            let made =
                MadeBlock::execute(&snapshot, &self.voters.roster, transactions, |last, all| {
                    let block = recovery::block(last, all, last.map_or(founded, |it| it.time));
                    Block { round: 0, ..block }
                })?;
            let made = made.ok_or_else(|| damaged(decided.height))?;
            headers.push(made.header.clone());
            switch = Some(made);
        }
        Ok(Conclusion {
            signatures: self
                .voters
                .sign_all(&headers, |hash| Statement::Block(hash)),
            headers,
            switch,
        })
    }

    fn certificate(&self, header: &BlockHeader, own: &[Signed]) -> Option<Certificate> {
        let (voters, hash) = (&self.voters, header.hash());
        let theirs = self.peers.all.iter().filter_map(|(key, peer)| {
            about(&hash, voters.roster.index_of(key), &peer.report.signatures)
        });
        let all = theirs.chain(about(&hash, voters.me, own));
        let found = voters.collect(header, |hash| Statement::Block(hash), all);
        (found.signatures.len() >= voters.roster.quorum()).then_some(found)
    }

    /// Goes as far as the signatures allow.
    pub(super) fn conclude(&mut self) -> Result<(), StoreError> {
        let Some(decided) = self
            .agreement
            .decided()
            .filter(|it| names(it, self.own.last.as_ref()) && is_executable(it.version))
        else {
            return Ok(());
        };
        let conclusion = match self.conclusion.take() {
            Some(conclusion) => conclusion,
            None => self.prepare(decided)?,
        };
        let certify = |header| self.certificate(header, &conclusion.signatures);
        let certificates: Option<Vec<_>> = conclusion.headers.iter().rev().map(certify).collect();
        let Some(mut certificates) = certificates else {
            self.conclusion = Some(conclusion);
            return Ok(());
        };
        certificates.reverse();
        let (mut batch, steps) = (
            self.store.begin(),
            self.store.snapshot().all_roster_steps()?,
        );
        let last = certificates.pop().ok_or_else(|| damaged(decided.height))?;
        for certificate in &certificates {
            batch.certificate(certificate.header.index, &certificate.encode());
        }
        match conclusion.switch {
            Some(switch) => switch.write(&mut batch, last, steps)?,
            None => {
                let next = roster_of(&query::roster(&self.store.snapshot()));
                let next = next.ok_or_else(|| damaged(decided.height))?;
                begin_epoch(&mut batch, last, next, steps)?;
            }
        }
        self.copying = None;
        self.store.commit(batch)?;
        self.reload()
    }
}
