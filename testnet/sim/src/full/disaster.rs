//! Every server is lost at a random moment, and one goes on alone from an earlier block.
//!
//! That is a takeover where several nodes voted, and a restore where one did. Machines, buyers and
//! the chain remember what the lost blocks did, and all checks go on: no order is carried out twice,
//! no address is given out twice, every payment is booked, and the machines sell again.

use bytes::Bytes;
use dctrl_consensus::{Certificate, Digest, Outcome, Roster, RosterStep, merkle, recovery};
use dctrl_pipeline::{apply, roster_of};
use dctrl_proto::v1::{Recovery, RecoveryCause};

use super::liars::Mouth;
use super::plan::Planted;
use super::world::{Happening, World};
use crate::disk::Fate;
use crate::people::Seat;
use crate::scenario::{SECOND, pick};

/// How long the club is without a server at most.
pub(super) const OUTAGE_MAX: u64 = 8 * SECOND;
/// How many blocks a server that takes over may have missed. A backup can be of any age.
const LAG_MAX: u64 = 20;

impl World {
    /// The nodes that vote now.
    pub(super) fn voters(&self) -> Vec<Seat> {
        match self.recoveries.last() {
            Some(step) => self.founding.setting.people.seats_of(&step.next),
            None => (0..self.plan.nodes).collect(),
        }
    }

    /// The roster that has to certify the block at this height.
    pub(super) fn roster_at(&self, height: u64) -> &Roster {
        let step = self
            .recoveries
            .iter()
            .rfind(|it| it.certificate.header.index < height);
        step.map_or(&self.founding.setting.genesis, |it| &it.next)
    }

    /// Whether a certificate holds. Everybody has pinned those of the recovery blocks.
    pub(super) fn proves(&self, certificate: &Certificate) -> bool {
        self.recoveries
            .iter()
            .any(|it| it.certificate == *certificate)
            || self
                .founding
                .setting
                .proves(certificate, self.roster_at(certificate.header.index))
    }

    pub(super) fn lose_servers(&mut self) {
        let mut heirs = self.voters();
        heirs
            .retain(|seat| self.plan.cast.sound(*seat) && self.plan.mouths[*seat] == Mouth::Honest);
        let seat = heirs[pick(&mut self.chance, heirs.len())];
        for seat in 0..self.plan.nodes {
            self.crash(seat, Fate::Prefix, true);
        }
        self.agenda.plan(
            self.now + self.chance.below(OUTAGE_MAX),
            Happening::Recover { seat },
        );
    }

    pub(super) fn recover(&mut self, seat: Seat) {
        let oldest = self
            .recoveries
            .last()
            .map_or(0, |it| it.certificate.header.index);
        let newest = self.nodes[seat]
            .store()
            .final_height
            .min(self.checks.agreement.last_final());
        let (cause, oldest) = if self.voters().len() > 1 {
            self.seen.hit("takeovers");
            (RecoveryCause::Takeover, newest.saturating_sub(LAG_MAX))
        } else {
            self.seen.hit("restores");
            (RecoveryCause::Restore, oldest)
        };
        let kept = self.chance.between(oldest, newest);
        if let Err(what) = self.write_recovery(seat, kept, cause) {
            return self.violation(format!(
                "node {seat} cannot go on from block {kept}: {what}"
            ));
        }
        self.checks.recovered(self.nodes[seat].store());
        self.nodes[seat].process.gone = false;
        self.restart(seat);
        // A real agent starts again when it learns of a recovery.
        for machine in 0..self.agents.len() {
            let agent = &mut self.agents[machine];
            agent.go_back_to = agent.go_back_to.min(kept);
            self.kill_agent(machine);
        }
    }

    /// Does to the simulated store what `dctrl_engine::recovery` does to the real one.
    fn write_recovery(
        &mut self,
        seat: Seat,
        kept: u64,
        cause: RecoveryCause,
    ) -> Result<(), String> {
        let (setting, roster) = (&self.founding.setting, self.roster_at(kept + 1).clone());
        let now = self.nodes[seat].process.date(self.now);
        let store = &mut self.nodes[seat].process.around.store;
        store.go_back_to(kept)?;
        let asked = Recovery {
            cause: cause.into(),
            key: self.founding.nodes[seat].key.to_vec(),
            ..Recovery::default()
        };
        let transactions = dctrl_ledger::recovery::transactions(&asked)
            .map(Bytes::from)
            .to_vec();
        let last = store.last_header.as_ref();
        let block = recovery::block(last, transactions, now);
        let mut applied = apply(&block, &store.state, &*self.verifier);
        if self.plan.planted == Some(Planted::ReuseAddresses) {
            super::planted::reuse_addresses(&mut applied);
        }
        let next = applied
            .next_roster
            .as_ref()
            .and_then(roster_of)
            .ok_or("there is no next roster")?;
        let outcome = Outcome {
            state_digest: Digest(applied.state_digest),
            outputs_root: merkle::root(&applied.outputs),
            next_roster: Some(next.clone()),
        };
        let header = block.header(
            &setting.cluster,
            &roster,
            last.map_or(Digest::ZERO, |it| it.hash()),
            &outcome,
        );
        let certificate = recovery::certify(header, &*setting.signer(seat), &roster, &[]);
        let step = RosterStep { certificate, next };
        store.append_recovery(&block, &applied, &roster, &step)?;
        self.recoveries.push(step);
        Ok(())
    }
}
