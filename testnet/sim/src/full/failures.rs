//! Processes fall and come back, and disks get something wrong.

use super::world::{Happening, World};
use crate::disk::{Damage, Fate};
use crate::people::Seat;
use crate::scenario::MILLISECOND;

/// After which a struck node comes back.
const STRUCK_FOR: u64 = 300 * MILLISECOND;

impl World {
    pub(super) fn strike_node(&mut self, seat: Seat, fate: Fate) {
        self.crash(seat, fate, false);
        self.agenda
            .plan(self.now + STRUCK_FOR, Happening::Restart { seat });
    }

    pub(super) fn crash(&mut self, seat: Seat, fate: Fate, for_good: bool) {
        let node = &mut self.nodes[seat];
        if node.process.gone {
            return;
        }
        node.process.gone = for_good;
        let exchanged = matches!(fate, Fate::Wiped | Fate::Older(_));
        if node.is_up() || exchanged {
            self.seen.hit("node_crashes");
            self.trace.note(&[5, self.now, seat as u64], &[]);
            node.crash(fate, &mut self.chance, &mut self.marks);
            self.checks.agreement.down(seat);
        }
    }

    pub(super) fn restart(&mut self, seat: Seat) {
        if self.nodes[seat].is_up() || self.nodes[seat].process.gone {
            return;
        }
        self.trace.note(&[6, self.now, seat as u64], &[]);
        let harmed = self.harm(seat);
        let store = &mut self.nodes[seat].process.around.store;
        if !store.open() {
            if !harmed {
                return self.violation(format!("the store of node {seat} cannot be read"));
            }
            // The operator gives it an empty disk, and it fetches the rest.
            store.give_up();
        }
        let headers = store.blocks.values().map(|kept| kept.header.clone());
        self.checks.agreement.restarted(seat, headers.collect());
        self.checks.forks.restarted(seat);
        self.start_node(seat);
    }

    /// If the disk is a bad one, something on it may not be as it was; that
    /// must be found.
    fn harm(&mut self, seat: Seat) -> bool {
        let bad = !self.plan.cast.remembers(seat) && self.chance.chance(600);
        if !bad {
            return false;
        }
        let store = &mut self.nodes[seat].process.around.store;
        match store.damage(&mut self.chance) {
            None => return false,
            Some(Damage::Flipped) => self.seen.hit("disks_corrupted"),
            Some(Damage::Misdirected) => self.seen.hit("writes_misdirected"),
        }
        if store.is_readable() {
            self.violation(format!("node {seat} would serve what its disk got wrong"));
        }
        self.seen.hit("damage_detected");
        true
    }
}
