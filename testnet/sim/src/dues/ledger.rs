//! A federation with one club, as nothing but its ledger.

use super::{GRACE_DAYS, HOUR_MS, LOCK_DAYS, NOTICE_DAYS, SITE};
use crate::costs::apply_with;
use crate::payouts::founding::{Party, START_MS, Trusted, bare, key, member, node, policy};
use anyhow::{Result, bail};
use dctrl_ledger::query;
use dctrl_ledger::{BlockInput, MemoryState};
use dctrl_proto::action::{Payload, body};
use dctrl_proto::genesis::cluster_id;
use dctrl_proto::v1::{
    BusBody, Club, DuesPlan, Genesis, GetReportRequest, Policy, Report, SignedAction, SiteOwner,
};
use prost::Message;

/// Months, cents, and cents for one more of the family.
pub(super) const PLANS: [(u32, u64, u64); 3] =
    [(1, 2_300, 700), (3, 6_100, 1_900), (12, 22_000, 5_000)];

pub(super) struct Ledger {
    pub(super) state: MemoryState,
    pub(super) now_ms: u64,
    cluster: [u8; 32],
    /// The operator's, and those of a quorum of nodes.
    keys: [Vec<u8>; 4],
    waiting: Vec<Vec<u8>>,
    requests: u128,
}

pub(super) fn club() -> Club {
    let plan = |(months, amount, family_amount): (u32, u64, u64)| DuesPlan {
        id: months.to_string(),
        name: "plan".into(),
        amount,
        months,
        family_amount,
        ..DuesPlan::default()
    };
    Club {
        site_id: SITE.into(),
        zone: "Europe/Berlin".into(),
        zone_rule: "CET-1CEST,M3.5.0,M10.5.0/3".into(),
        currency: "EUR".into(),
        decimals: 2,
        plans: PLANS.map(plan).into(),
        notice_days: NOTICE_DAYS,
        grace_days: GRACE_DAYS,
        lock_days: LOCK_DAYS,
        keepers: vec![node(0).name],
        bank_account: "the club's".into(),
        ..Club::default()
    }
}

impl Ledger {
    pub(super) fn new(has_bitcoin: bool) -> Result<Self> {
        let mut genesis = Genesis {
            policy: Some(Policy {
                price_age_ms_max: HOUR_MS.try_into()?,
                ..policy()
            }),
            sites: vec![SiteOwner {
                site_id: SITE.into(),
                operator_id: "operator".into(),
                machine_ids: Vec::new(),
            }],
            ..bare(vec![member("operator".into(), Party::Operator, "operator")])
        };
        if !has_bitcoin {
            (
                genesis.descriptor,
                genesis.network,
                genesis.chain_genesis_hash,
            ) = Default::default();
        }
        let mut state = MemoryState::default();
        state.apply(
            &dctrl_ledger::genesis(&genesis)
                .map_err(|why| anyhow::anyhow!("{why:?}"))?
                .changes,
        );
        Ok(Self {
            state,
            now_ms: START_MS + HOUR_MS / 2,
            cluster: cluster_id(&genesis),
            keys: [
                Party::Operator,
                Party::Node(0),
                Party::Node(1),
                Party::Node(2),
            ]
            .map(key),
            waiting: Vec::new(),
            requests: 0,
        })
    }

    fn sign(&mut self, who: usize, payload: &impl Payload) {
        self.requests += 1;
        let body = body(
            &self.cluster,
            self.requests.to_be_bytes(),
            self.now_ms + 2 * HOUR_MS,
            payload,
        )
        .encode_to_vec();
        self.waiting.push(
            SignedAction {
                key: self.keys[who].clone(),
                signature: vec![0; 64],
                body,
                received_at_ms: 0,
            }
            .encode_to_vec(),
        );
    }

    pub(super) fn operator(&mut self, payload: &impl Payload) {
        self.sign(0, payload);
    }

    pub(super) fn nodes(&mut self, payload: &impl Payload) {
        (1..4).for_each(|who| self.sign(who, payload));
    }

    /// Orders what was signed, none of which may be refused, and gives the emitted events.
    pub(super) fn block(&mut self, time_ms: u64) -> Result<Vec<BusBody>> {
        let waiting = std::mem::take(&mut self.waiting);
        let transactions: &Vec<&[u8]> = &waiting.iter().map(Vec::as_slice).collect();
        let block = BlockInput {
            height: query::meta(&self.state).height + 1,
            time_ms,
            transactions,
        };
        let applied = apply_with(&self.state, &block, &Trusted);
        self.state.apply(&applied.changes);
        if let Some(refused) = applied.receipts.iter().find(|one| one.refusal.is_some()) {
            bail!("{refused:?}");
        }
        let events = applied
            .outputs
            .iter()
            .map(|bytes| BusBody::decode(&**bytes));
        let mut events = events.collect::<Result<Vec<_>, _>>()?;
        // A long bank statement does not fit into one block. A node submits the rest again.
        self.waiting = applied
            .deferred
            .iter()
            .map(|at| waiting[*at].clone())
            .collect();
        if !self.waiting.is_empty() {
            events.extend(self.block(time_ms + 1)?);
        }
        Ok(events)
    }

    /// The club's six, income first.
    pub(super) fn reports(&self, height: u64) -> Result<Vec<Report>> {
        let request = |kind| GetReportRequest {
            kind,
            site_id: SITE.into(),
            from: "2027-01".into(),
            height,
            ..Default::default()
        };
        (1..=6)
            .map(|kind| Ok(query::report(&self.state, request(kind))?))
            .collect()
    }
}
