//! A day on which Alice's data custodian and her club's staff both sign in as her.
//!
//! They give themselves everyday keys, and sign whatever the ledger accepts. She must lose no more
//! than her daily limits, and keep her own key.

use std::sync::Arc;

use anyhow::Result;
use bitcoin::hex::DisplayHex;
use dctrl_ledger::{audit, query};
use serde_json::json;

use super::cast::{self, Side};
use super::federation::{Act, Federation};
use super::world::World;
use crate::payouts::founding::key;

const VICTIM: &str = "alice";
/// Her club's data custodian, and a member whom the club has made staff.
const ISSUERS: [&str; 2] = ["node-0", "eve"];
/// The standard limits, as the manual states them.
pub const LIMITS: Loss = Loss {
    sats: 50_000,
    cents: 5_000,
};
const TURNS: u64 = 40;
/// All waits together stay within one day, for which the machines' heartbeats hold.
const WAIT_MS: u64 = 23 * 3_600_000 / TURNS;
/// Far from the numbers of the keys that the generator makes up.
const FIRST_KEY: usize = 1_000_000;

/// What is missing from her tab and from her site account.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Loss {
    /// From the tab.
    pub sats: i64,
    /// From the site account.
    pub cents: i64,
}

fn balances(federation: &Federation) -> Loss {
    let state = &federation.state;
    let tab = query::balances(state, &format!("liability:tab:{VICTIM}"));
    let terms = query::account_terms(state, &"north".into()).unwrap_or_default();
    Loss {
        sats: tab.iter().map(|account| -account.balance_sats.0).sum(),
        cents: query::site_account(state, &terms, &VICTIM.into()).balance,
    }
}

/// Her keys that nobody else has let in.
fn own_keys(federation: &Federation) -> Vec<Vec<u8>> {
    let member = query::member(&federation.state, &VICTIM.into()).unwrap_or_default();
    let further = member.keys.into_iter().filter(|one| !one.is_everyday());
    further.map(|one| one.key).chain([member.key]).collect()
}

impl World {
    /// Plays that day in a copy of the world, because the other checks take Alice's keys for hers.
    pub(super) fn impersonate(&mut self) -> Result<()> {
        let mut day = self.clone();
        day.attention.checks = false;
        let purchases = day.offer_dear_goods()?;
        let (before, keys) = (balances(&day.federation), own_keys(&day.federation));
        let (mut stolen, mut loss) = (Vec::new(), Loss::default());
        for turn in 0..TURNS {
            day.federation.now_ms += day.generator.prng.below(WAIT_MS);

            if turn == 0 || day.chance(150) {
                stolen.push(day.issue_key(FIRST_KEY + usize::try_from(turn)?));
            }
            day.misuse(&stolen, &purchases);
            let now = balances(&day.federation);
            loss.sats = loss.sats.max(before.sats - now.sats);
            loss.cents = loss.cents.max(before.cents - now.cents);
        }
        let faults = [
            (loss.sats > LIMITS.sats, "spend more than a tab's limit"),
            (
                loss.cents > LIMITS.cents,
                "spend more than an account's limit",
            ),
            (
                own_keys(&day.federation) != keys,
                "change a member's own keys",
            ),
            (
                audit::full(&day.federation.state).is_err(),
                "fail the audit",
            ),
        ];
        for (_, what) in faults.into_iter().filter(|(is_fault, _)| *is_fault) {
            self.report.story.append(&mut day.report.story);
            self.violate(format!("impostors {what}"), format!("{loss:?}"));
        }
        self.report.impersonation = loss;
        Ok(())
    }

    /// Makes Eve staff, and gives Alice more than her limits and things to spend it on.
    fn offer_dear_goods(&mut self) -> Result<Vec<Act>> {
        let office = json!({"site_id": "north", "member_id": "eve", "roles": ["member", "staff"]});
        self.must("olga", "site.grant", &office)?;
        let cash = json!({"site_id": "north", "member_id": VICTIM, "amount": 50_000});
        self.must("olga", "account.deposit", &cash)?;
        let mut purchases = Vec::new();
        let in_euros = json!({"price_fiat": {"currency": "EUR", "minor_units": 1_200}});
        for (by, machine, product, price, source) in [
            (
                "mallory",
                "m-south",
                "a-gold",
                json!({"price_sats": 12_000}),
                "from_tab",
            ),
            ("olga", "m-north", "h-crate", in_euros, "from_account"),
        ] {
            let goods = json!({"product": {"id": product, "name": "Dear", "price": price}});
            self.must(by, "product.set", &goods)?;
            let slot = json!({"machine_id": machine, "slot": "A3", "product_id": product, "capacity": 200});
            self.must(by, "slot.set", &slot)?;
            let refill = json!({"machine_id": machine, "slot": "A3", "added": 150});
            self.must(by, "slot.restock", &refill)?;
            let quote =
                json!({"machine_id": machine, "slot": "A3", "member_id": VICTIM, source: true});
            purchases.push(Act::new(Vec::new(), "vend.quote", &quote.to_string()));
        }
        Ok(purchases)
    }

    fn issue_key(&mut self, number: usize) -> Vec<u8> {
        let new = key(cast::newcomer(number));
        let issuer = self.generator.prng.pick(&ISSUERS).unwrap_or(&ISSUERS[0]);
        let issue = json!({"member_id": VICTIM, "key": new.to_lower_hex_string(), "requested_ms": self.federation.now_ms});
        let act = Act::new(cast::key(issuer), "key.issue", &issue.to_string());
        self.carry_out(Side::Neutral, &[act]);
        new
    }

    /// Buys something with one of the stolen keys, or signs any action that would be accepted.
    fn misuse(&mut self, stolen: &[Vec<u8>], purchases: &[Act]) {
        let Some(signer) = self.generator.prng.pick(stolen).cloned() else {
            return;
        };
        let signed = |act: Act| Act {
            key: signer.clone(),
            ..act
        };
        let act = if self.chance(500) {
            self.generator.prng.pick(purchases).cloned().map(signed)
        } else {
            let actions = Arc::clone(&self.actions);
            (0..actions.len()).find_map(|_| {
                let action = *self.generator.prng.pick(&actions)?;
                let side = *self.generator.prng.pick(&[Side::Honest, Side::Hostile])?;
                let act = signed(self.generator.act(side, action, &self.federation)?);
                let admitted = self.federation.admit(&self.federation.state, &act);
                admitted.is_ok().then_some(act)
            })
        };
        self.carry_out(Side::Honest, act.as_slice());
    }
}
