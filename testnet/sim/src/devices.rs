//! Two devices that edit one list without a network, on the real ledger.
//!
//! For a day each changes, adds, tags, deletes and settles what it knows; now and then one has a
//! moment of a bad network, in which requests and answers get lost. Then both send what waits, in
//! any order. In some runs one stays away for weeks more. [`truth`] knows what was typed.

mod device;
mod server;
mod truth;

use anyhow::{Context, Result, ensure};
use dctrl_proto::task_list::Replica;

pub use crate::dues::Counts;
use crate::prng::Prng;
use device::Device;
use server::Server;
use truth::Truth;

const HOUR_MS: u64 = 60 * 60 * 1000;

/// One run for each seed, and how often each thing has happened in all.
///
/// # Errors
/// The first thing that is wrong, with its seed.
pub fn run(seeds: std::ops::Range<u64>) -> Result<Counts> {
    let (founded, mut counts) = (Server::new()?, Counts::new());
    for seed in seeds {
        let mut world = World {
            server: founded.clone(),
            prng: Prng::new(seed),
            truth: Truth::default(),
            counts: &mut counts,
        };
        world
            .live()
            .with_context(|| format!("`--world devices --first {seed} --seeds 1` fails"))?;
        world.count("runs");
    }
    Ok(counts)
}

struct World<'c> {
    server: Server,
    prng: Prng,
    truth: Truth,
    counts: &'c mut Counts,
}

impl World<'_> {
    fn count(&mut self, what: &'static str) {
        *self.counts.entry(what).or_default() += 1;
    }

    fn live(&mut self) -> Result<()> {
        // Of one member, or of two.
        let mut devices = [
            Device::new(0, 0),
            Device::new(1, usize::from(self.prng.chance(500))),
        ];
        for device in &mut devices {
            while device.hear(self)? {}
        }
        let moments_per_mille = if self.prng.chance(500) { 150 } else { 0 };
        for _ in 0..24 {
            self.server.now_ms += HOUR_MS;
            for device in &mut devices {
                if self.prng.chance(600) {
                    device.edit(self);
                }
                if self.prng.chance(moments_per_mille) {
                    while device.send(self)? && self.prng.chance(800) {}
                    while self.prng.chance(800) && device.hear(self)? {}
                }
            }
        }
        if self.prng.chance(100) {
            while !devices[0].is_idle() {
                devices[0].send(self)?;
            }
            // One block empties the trash, and the next one forgets that.
            for _ in 0..2 {
                self.server.now_ms += 31 * 24 * HOUR_MS;
                self.server.block(None);
            }
            self.truth.empty_trash();
        }
        while !devices.iter().all(Device::is_idle) {
            self.server.now_ms += self.prng.below(40_000);
            devices[usize::from(self.prng.chance(500))].send(self)?;
        }
        let mut fresh = Replica::default();
        while fresh.hear(
            self.server
                .changes(0, &fresh.question(&self.server.list_id))?,
        ) {}
        for device in &mut devices {
            while device.hear(self)? {}
            ensure!(
                device.replica.promises == fresh.promises,
                "a device has {:?}, not {:?}",
                device.replica.promises,
                fresh.promises
            );
        }
        fresh
            .promises
            .values()
            .flat_map(|one| &one.conflicts)
            .for_each(|_| self.count("conflicts_shown"));
        self.truth.verify(&fresh.promises)
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn two_devices_converge_and_lose_nothing() {
        let counts = super::run(0..300).unwrap();
        for what in [
            "conflicts_shown",
            "conflicts_settled",
            "answers_lost",
            "signed_anew",
            "began_anew",
            "refused_and_kept",
        ] {
            assert!(counts.get(what) > Some(&0), "{what}: {counts:?}");
        }
    }
}
