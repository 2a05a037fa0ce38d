//! Two federations of four nodes, whose members visit and buy at each other.
//!
//! Each orders a block whenever three of its nodes hear each other, and these sign it with real
//! keys; consensus itself is left to the other worlds. Each node knows only the last block that it
//! has heard of, and carries that. The link between the two loses, delays and duplicates messages,
//! and gets cut. One node of each lies. In every fourth run all nodes of one federation sign
//! made-up partner messages instead. In another fourth each has a single server, and one of the two
//! is restored from a backup at random moments.

mod books;
pub(crate) mod lies;
pub(crate) mod side;

use anyhow::{Context, Result, ensure};
use dctrl_ledger::{MemoryState, query};
use dctrl_proto::v1::PartnerDeliver;
use serde_json::json;

use crate::dues::Counts;
use crate::payouts::founding::{Party, START_MS};
use crate::prng::Prng;
use side::{MEMBERS, NODES, Side};

const STEPS: u64 = 120;
/// In which all is healed; enough for every pause and deadline.
const CALM_STEPS: u64 = 12;
const HOUR_MS: u64 = 3_600_000;

/// A call on its way.
struct Call {
    at_ms: u64,
    to: usize,
    node: usize,
    deliver: PartnerDeliver,
    is_forged: bool,
}

struct World {
    sides: [Side; 2],
    prng: Prng,
    now_ms: u64,
    calls: Vec<Call>,
    cut_until_ms: u64,
    /// The second federation as a whole lies.
    is_rogue: bool,
    /// The side that is restored now and then, and its backup.
    restored: Option<usize>,
    backup: Option<MemoryState>,
    counts: Counts,
}

/// One run for each seed; prints what has happened in them.
///
/// # Errors
/// The first thing that is wrong, with its seed.
pub fn report(seeds: std::ops::Range<u64>) -> Result<()> {
    println!("{}", json!({"ok": true, "counts": run(seeds)?}));
    Ok(())
}

fn run(seeds: std::ops::Range<u64>) -> Result<Counts> {
    let mut counts = Counts::new();
    for seed in seeds {
        let lived = World::new(seed).and_then(World::live);
        for (what, count) in
            lived.with_context(|| format!("`--world partners --first {seed} --seeds 1` fails"))?
        {
            *counts.entry(what).or_default() += count;
        }
    }
    Ok(counts)
}

impl World {
    fn new(seed: u64) -> Result<Self> {
        let mut prng = Prng::new(seed);
        let restored = (seed % 4 == 1).then_some(usize::from(seed % 8 == 1));
        let voters = if restored.is_some() { 1 } else { NODES };
        let mut sides = [Side::new(0, seed, voters)?, Side::new(1, seed, voters)?];
        for own in 0..2 {
            let card = sides[1 - own].card()?;
            sides[own].agree(START_MS, card, &mut prng)?;
            // Else the proposal could expire in a first long pause.
            sides[own].block(START_MS + 1, &mut prng)?;
            sides[own].partner()?;
        }
        Ok(Self {
            sides,
            prng,
            now_ms: START_MS,
            calls: Vec::new(),
            cut_until_ms: 0,
            is_rogue: seed % 4 == 3,
            restored,
            backup: None,
            counts: Counts::new(),
        })
    }

    fn count(&mut self, what: &'static str, count: u64) {
        *self.counts.entry(what).or_default() += count;
    }

    fn live(mut self) -> Result<Counts> {
        for _ in 0..STEPS {
            let pause_ms = if self.prng.chance(15) {
                300 * HOUR_MS
            } else {
                4_000
            };
            self.now_ms += self.prng.between(1, pause_ms);
            self.weather();
            self.back_up_or_restore()?;
            for own in 0..2 {
                self.people(own)?;
            }
            self.step(false)?;
        }
        self.cut_until_ms = 0;
        self.sides
            .iter_mut()
            .for_each(|side| side.away_until_ms = [0; NODES]);
        self.calm()?;
        for own in 0..2 {
            for member in 0..MEMBERS {
                let by = self.sides[own].member(member);
                self.sides[own].sign(by, "visit.end", &json!({"partner_id": "other"}))?;
            }
        }
        self.calm()?;
        self.sides[0].sign(
            Party::Operator,
            "partner.settle",
            &json!({"partner_id": "other"}),
        )?;
        self.calm()?;
        match self.restored {
            Some(_) => books::after_restores(&self.sides)?,
            None => books::in_the_end(&self.sides, self.is_rogue)?,
        }
        let first = self.sides[0].partner()?;
        self.count(
            if self.is_rogue {
                "runs with a rogue federation"
            } else {
                "runs"
            },
            1,
        );
        self.count("statements", first.statement.map_or(0, |it| it.number));
        self.count("deadlines", first.deadlines);
        self.count("late answers", first.late_answers);
        self.count("letters without sense", first.unfit_letters);
        self.count(
            "purchases",
            self.sides.iter().map(|side| side.sold.len() as u64).sum(),
        );
        Ok(self.counts)
    }

    fn calm(&mut self) -> Result<()> {
        (0..CALM_STEPS).try_for_each(|_| {
            self.now_ms += 1_000;
            self.step(true)
        })
    }

    fn back_up_or_restore(&mut self) -> Result<()> {
        let Some(own) = self.restored.filter(|_| self.prng.chance(60)) else {
            return Ok(());
        };
        let side = &mut self.sides[own];
        if let Some(backup) = self.backup.take() {
            side.restore(backup, self.now_ms)?;
            self.count("restores", 1);
        } else if query::can_catch_up(&side.state, &side.partner()?) {
            self.backup = Some(side.state.clone());
        }
        Ok(())
    }

    fn weather(&mut self) {
        if self.prng.chance(30) {
            self.cut_until_ms = self.now_ms + self.prng.below(90_000);
            self.count("partitions between", 1);
        }
        for own in 0..2 {
            if self.prng.chance(80) {
                let node = self.prng.below(NODES as u64) as usize;
                self.sides[own].away_until_ms[node] = self.now_ms + self.prng.below(40_000);
                self.count("nodes cut off", 1);
            }
        }
    }

    fn people(&mut self, own: usize) -> Result<()> {
        let (prng, partner) = (&mut self.prng, json!({"partner_id": "other"}));
        let member = prng.below(MEMBERS as u64) as usize;
        let (guest, card) = (
            self.sides[1 - own].member(member),
            self.sides[1 - own].card()?,
        );
        let (side, prepaid_balance) = (&mut self.sides[own], prng.below(8) * 1_000);
        let by = side.member(member);
        match prng.below(100) {
            0..12 => side.sign(by, "visit.begin", &json!({"partner_id": "other", "purse_sats": prepaid_balance, "day_sats": prepaid_balance * prng.between(1, 4)})),
            12..14 => side.sign(by, "visit.end", &partner),
            14..18 => side.sign(Party::Operator, "partner.settle", &partner),
            18..21 => side.sign(Party::Operator, "partner.ask", &partner),
            21 if prng.chance(400) => side.sign(Party::Operator, "partner.end", &partner),
            22..26 => side.agree(self.now_ms, card, prng),
            26..70 => side.buy(guest, member),
            _ => Ok(()),
        }
    }

    fn step(&mut self, is_calm: bool) -> Result<()> {
        for own in 0..2 {
            self.carry(own, is_calm)?;
        }
        let (now_ms, is_cut) = (self.now_ms, self.now_ms < self.cut_until_ms);
        let due: Vec<Call> = self
            .calls
            .extract_if(.., |call| call.at_ms <= now_ms || is_calm)
            .collect();
        for call in due.into_iter().filter(|call| !is_cut || call.is_forged) {
            let side = &mut self.sides[call.to];
            if call.is_forged {
                let verdict = side.admits(call.node, &call.deliver);
                ensure!(
                    verdict.is_err(),
                    "a forged letter is taken: {:?}",
                    call.deliver
                );
            }
            if side.away_until_ms[call.node] <= now_ms {
                side.hand_in(call.node, &call.deliver);
            }
            self.count(if call.is_forged { "forgeries" } else { "calls" }, 1);
        }
        for own in 0..2 {
            if !self.sides[own].block(now_ms, &mut self.prng)? {
                self.count("steps without a quorum", 1);
            }
            if self.restored.is_none() {
                books::always(&self.sides, self.is_rogue)?;
            }
        }
        Ok(())
    }

    fn carry(&mut self, own: usize, is_calm: bool) -> Result<()> {
        let (side, prng) = (&self.sides[own], &mut self.prng);
        let node = if is_calm {
            (side.liar + 1) % NODES
        } else {
            prng.below(NODES as u64) as usize
        };
        let (deliver, is_forged) = if own == 1 && self.is_rogue {
            (
                Some(lies::made_up(
                    side,
                    &self.sides[0].partner()?,
                    &self.sides[0].cluster,
                    prng,
                )?),
                false,
            )
        } else if node == side.liar {
            lies::of_a_node(side, prng)?
        } else {
            (side.known[node].clone(), false)
        };
        let Some(deliver) = deliver else {
            return Ok(());
        };
        for _ in 0..if is_calm { 1 } else { prng.below(3) } {
            let (to, node) = (1 - own, prng.below(NODES as u64) as usize);
            // A liar hands on forgeries, and nothing else.
            if is_calm || is_forged || node != self.sides[to].liar {
                let at_ms = self.now_ms
                    + if prng.chance(100) {
                        prng.below(60_000)
                    } else {
                        0
                    };
                self.calls.push(Call {
                    at_ms,
                    to,
                    node,
                    deliver: deliver.clone(),
                    is_forged,
                });
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn two_federations_never_owe_each_other_different_sums() {
        let counts = super::run(0..8).unwrap();
        for what in [
            "purchases",
            "statements",
            "deadlines",
            "late answers",
            "forgeries",
            "partitions between",
            "restores",
            "steps without a quorum",
            "letters without sense",
        ] {
            assert!(counts.get(what) > Some(&0), "{what}: {counts:?}");
        }
    }
}
