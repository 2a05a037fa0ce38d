//! What happens in an hour.

use anyhow::Context;
use std::collections::BTreeMap;

use anyhow::Result;
use dctrl_proto::calendar::{Day, Zone};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    ClubSet, DuesStatement, DuesTransfer, MemberId, MembershipSet, MembershipTerms, PriceObserve,
    TopUpIssued,
};

use super::chain::Chain;
use super::ledger::{Ledger, PLANS, club};
use super::truth::{Payer, Truth};
use super::{HOUR_MS, SITE};
use crate::prng::Prng;

/// What can be away.
const OUTAGES: [&str; 3] = ["quorum_outages", "price_outages", "chain_outages"];

pub(super) struct World {
    pub(super) ledger: Ledger,
    pub(super) truth: Truth,
    prng: Prng,
    zone: Zone,
    chain: Chain,
    has_bitcoin: bool,
    hour: u64,
    to_join: usize,
    /// By hour: who pays how many percent of what they owe then.
    plans: BTreeMap<u64, Vec<(MemberId, u64)>>,
    /// Whose each payment is.
    payments: Vec<MemberId>,
    /// At the bank, and in no statement so far.
    transfers: Vec<DuesTransfer>,
    /// Until which hour each of [`OUTAGES`] lasts.
    away: [u64; 3],
    /// When a price and a tip were ordered last.
    heard_ms: [u64; 2],
}

impl World {
    pub(super) fn new(seed: u64, members: usize, has_bitcoin: bool) -> Result<Self> {
        let mut world = Self {
            ledger: Ledger::new(has_bitcoin)?,
            has_bitcoin,
            truth: Truth::default(),
            prng: Prng::new(seed),
            zone: club().clocks(),
            chain: Chain::default(),
            hour: 0,
            to_join: members,
            plans: BTreeMap::new(),
            payments: Vec::new(),
            transfers: Vec::new(),
            away: [0; 3],
            heard_ms: [0; 2],
        };
        world.report()?;
        world.ledger.operator(&ClubSet { club: Some(club()) });
        world.block(0)?;
        Ok(world)
    }

    fn today(&self) -> Day {
        self.zone.day(self.ledger.now_ms)
    }

    /// In calm times nothing fails, and a tenth of the members pay no more.
    pub(super) fn live(&mut self, hours: u64, is_rough: bool) -> Result<()> {
        for _ in 0..hours {
            self.hour += 1;
            self.ledger.now_ms += HOUR_MS;
            self.chain.mine();
            if is_rough {
                self.mishaps();
            }
            for (id, percent) in self.plans.remove(&self.hour).unwrap_or_default() {
                if is_rough || !id.ends_with('7') {
                    self.pay(&id, percent);
                }
            }
            if self.hour >= self.away[0] {
                self.report()
                    .with_context(|| format!("on {}", self.today()))?;
            }
        }
        Ok(())
    }

    /// Until all that was paid counts.
    pub(super) fn settle(&mut self) -> Result<()> {
        self.statement();
        (0..8).try_for_each(|_| {
            self.plans.clear();
            self.live(1, false)
        })
    }

    fn mishaps(&mut self) {
        let possible = &OUTAGES[..if self.has_bitcoin { OUTAGES.len() } else { 1 }];
        for (until, name) in self.away.iter_mut().zip(possible) {
            if self.prng.chance(1) {
                let most = [6, 48, 48, 1_000][self.prng.below(4) as usize];
                *until = self.hour + self.prng.between(1, most);
                self.truth.count(name);
            }
        }
        if self.has_bitcoin && self.prng.chance(20) {
            self.truth.count("reorganisations");
            for number in self.chain.reorganise(&mut self.prng) {
                self.undo(number);
            }
        }
        if self.prng.chance(10) && !self.payments.is_empty() {
            let number = (self.payments.len() - 1).saturating_sub(self.prng.below(30) as usize);
            let member_id = self.payments[number].clone();
            if self.truth.payer(&member_id).at_bank
                && let Some(amount) = self.undo(number)
            {
                self.transfers.push(DuesTransfer {
                    member_id,
                    amount,
                    id: format!("back-{number}"),
                    returned: true,
                    ..Default::default()
                });
            }
        }
    }

    fn undo(&mut self, number: usize) -> Option<u64> {
        let id = self.payments[number].clone();
        let (_, amount) = self.truth.payer(&id).paid.remove(&number)?;
        self.truth.count("payments_undone");
        self.intend(&id);
        Some(amount)
    }

    /// Somebody learns that they owe. Many wait until about the day of the lock.
    fn intend(&mut self, id: &MemberId) {
        let operations: &[(u64, u64, u64)] = match self.prng.below(20) {
            0 => &[(0, 14, 200)],
            1 | 2 => &[(0, 20, 50), (20, 50, 100)],
            3..7 => &[(28, 35, 100)],
            7 | 8 => &[(35, 90, 100)],
            _ => &[(0, 20, 100)],
        };
        for (from, to, percent) in operations {
            let hour = self.hour + 1 + self.prng.between(from * 24, to * 24);
            self.plans
                .entry(hour)
                .or_default()
                .push((id.to_owned(), *percent));
        }
    }

    fn pay(&mut self, id: &MemberId, percent: u64) {
        let (today, number) = (self.today(), self.payments.len());
        let payer = self.truth.payer(id);
        let amount = payer
            .billed
            .saturating_sub(payer.paid_before(today.plus(1)))
            * percent
            / 100;
        if amount == 0 {
            return;
        }
        payer.paid.insert(number, (today, amount));
        if payer.at_bank {
            self.transfers.push(DuesTransfer {
                member_id: id.clone(),
                amount,
                id: number.to_string(),
                returned: false,
                ..Default::default()
            });
        } else {
            self.chain.send(number, payer.address_index, amount);
        }
        self.payments.push(id.clone());
        self.truth.count("payments");
    }

    fn enrol(&mut self, terms: MembershipTerms) -> MemberId {
        self.to_join -= 1;
        let id = MemberId::from(format!("m{}", self.to_join));
        self.ledger.operator(&MembershipSet {
            member_id: id.clone(),
            site_id: SITE.into(),
            terms: Some(terms),
            ..Default::default()
        });
        id
    }

    fn join(&mut self) {
        let (plan, reduction) = (
            self.prng.below(10).saturating_sub(7) as usize,
            33 * u32::from(self.prng.chance(200)),
        );
        let id = self.enrol(MembershipTerms {
            plan_id: PLANS[plan].0.to_string(),
            reduction_percent: reduction,
            ..Default::default()
        });
        let partner = (self.to_join > 0 && self.prng.chance(100)).then(|| {
            self.enrol(MembershipTerms {
                payer_id: id.clone(),
                ..Default::default()
            })
        });
        let (at_bank, joined) = (self.prng.chance(300) || !self.has_bitcoin, self.today());
        self.truth.payers.insert(
            id,
            Payer {
                at_bank,
                plan,
                reduction,
                partner,
                next: joined,
                joined,
                ..Payer::default()
            },
        );
    }

    fn statement(&mut self) {
        self.transfers
            .drain(..)
            .for_each(|one| self.ledger.operator(&one));
        self.ledger.operator(&DuesStatement {
            site_id: SITE.into(),
            until: self.today().plus(-1).to_string(),
        });
    }

    /// All who can speak do.
    fn report(&mut self) -> Result<()> {
        let ([_, has_price, has_chain], now_ms) = (
            self.away.map(|until| self.hour >= until),
            self.ledger.now_ms,
        );
        if has_price && self.has_bitcoin {
            let minor_per_bitcoin = self.prng.between(2_000_000, 20_000_000);
            self.ledger.nodes(&PriceObserve {
                currency: "EUR".into(),
                minor_per_bitcoin,
                sources: 1,
            });
            self.heard_ms[0] = now_ms;
        }
        if has_price && self.to_join > 0 && self.hour > 0 && self.prng.chance(400) {
            self.join();
        }
        if self.hour % 100 == 99 {
            self.statement();
        }
        if !has_chain || !self.has_bitcoin {
            return self.block(0);
        }
        self.chain.report_tip(&mut self.ledger);
        // After a gap the tip is known well before the payments are.
        let mut later_ms = 0;
        if now_ms - std::mem::replace(&mut self.heard_ms[1], now_ms) > HOUR_MS {
            self.block(0)?;
            later_ms = HOUR_MS * 3 / 4;
        }
        self.chain.report_payments(&mut self.ledger);
        self.block(later_ms)
    }

    fn block(&mut self, later_ms: u64) -> Result<()> {
        let time_ms = self.ledger.now_ms + later_ms;
        let is_blind =
            self.has_bitcoin && self.heard_ms.iter().any(|at_ms| time_ms - at_ms > HOUR_MS);
        for body in self.ledger.block(time_ms)? {
            match body.event {
                Some(Event::TopUp(TopUpIssued { top_up: Some(it) })) => {
                    self.truth.payer(&it.member_id).address_index = it.address_index
                }
                Some(Event::Dues(it))
                    if self
                        .truth
                        .hear(&it, self.zone.day(time_ms), is_blind)
                        .with_context(|| format!("{it:?}"))? =>
                {
                    self.intend(&it.member_id)
                }
                _ => {}
            }
        }
        Ok(())
    }
}
