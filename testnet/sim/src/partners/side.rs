//! One federation: its ledger, and what each of its nodes knows.

use std::collections::{BTreeMap, VecDeque};

use anyhow::{Context, Result, anyhow, ensure};
use dctrl_consensus::certificate::{HEADER_VERSION, signing_bytes};
use dctrl_consensus::{
    BlockHeader, Certificate, Digest, Ed25519Signer, NodeIndex, Roster, RosterStep, Signer,
    Timestamp, recovery,
};
use dctrl_ledger::audience::Reader;
use dctrl_ledger::{BlockInput, MemoryState, admit_all, query, replay};
use dctrl_proto::action::{Payload, encoded_body, find};
use dctrl_proto::genesis::cluster_id;
use dctrl_proto::order::NO_RECEIPT;
use dctrl_proto::partner::dispatch_key;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    BusBody, CallState, Machine, MachineReceipt, Outcome, Partner, PartnerCard, PartnerDeliver,
    PartnerStatement, Recovery, Refusal, SignedAction, Vend, VendState,
};
use prost::Message;
use serde_json::{Value, from_value, json};

use crate::costs::apply_with;
use crate::payouts::founding::{Party, START_MS, Trusted, bare, key, member, node, seed};
use crate::prng::Prng;

pub(crate) const NODES: usize = 4;
pub(super) const MEMBERS: usize = 3;
pub(super) const CASH_SATS: u64 = 20_000;
const MACHINE: Party = Party::Member(99);
/// Old proofs that a liar keeps.
const HOARD_MAX: usize = 32;

pub(crate) struct Side {
    number: usize,
    /// Four, or one that stands for all four seats.
    voters: usize,
    /// The recoveries so far, encoded.
    steps: Vec<Vec<u8>>,
    pub(super) state: MemoryState,
    pub(crate) cluster: [u8; 32],
    pub(super) liar: usize,
    pub(super) away_until_ms: [u64; NODES],
    /// What each node would carry.
    pub(super) known: [Option<PartnerDeliver>; NODES],
    pub(super) hoard: VecDeque<PartnerDeliver>,
    /// The most that it has ever let the other one owe.
    pub(super) credit_sats: u64,
    pub(super) statements: Vec<PartnerStatement>,
    /// By its id.
    pub(super) sold: BTreeMap<String, Vend>,
    /// Whether each has ended.
    pub(super) calls: BTreeMap<u64, bool>,
    waiting: Vec<(Party, &'static str, Vec<u8>)>,
    requests: u128,
}

impl Side {
    pub(crate) fn new(number: usize, run: u64, voters: usize) -> Result<Self> {
        let members = (0..MEMBERS).map(|one| {
            member(
                format!("m{one}").into(),
                Party::Member(10 * number + one),
                "member",
            )
        });
        let mut genesis = bare(
            members
                .chain([member("ann".into(), Party::Operator, "operator")])
                .collect(),
        );
        genesis.name = format!("side {number} of {run}");
        genesis.nodes = (0..voters)
            .map(|seat| node(NODES * number + seat))
            .collect();
        genesis.sites = from_value(json!([{"site_id": "hall", "operator_id": "ann"}]))?;
        genesis.machines = vec![Machine {
            id: "m1".into(),
            site: "hall".into(),
            key: key(MACHINE),
            curve_key: vec![0x77; 32],
            enabled: true,
            ..Machine::default()
        }];
        genesis.products =
            from_value(json!([{"id": "mate", "name": "Mate", "price": {"price_sats": 1_500}}]))?;
        genesis.slots = from_value(
            json!([{"machine_id": "m1", "slot": "A1", "product_id": "mate", "capacity": 200, "stock": 200}]),
        )?;
        let mut state = MemoryState::default();
        state.apply(
            &dctrl_ledger::genesis(&genesis)
                .map_err(|why| anyhow!("{why:?}"))?
                .changes,
        );
        let mut side = Self {
            number,
            voters,
            steps: Vec::new(),
            state,
            cluster: cluster_id(&genesis),
            // A sole voter does not lie.
            liar: if voters == 1 {
                NODES
            } else {
                (run as usize / 4 + number) % NODES
            },
            away_until_ms: [0; NODES],
            known: Default::default(),
            hoard: VecDeque::new(),
            credit_sats: 0,
            statements: Vec::new(),
            sold: BTreeMap::new(),
            calls: BTreeMap::new(),
            waiting: Vec::new(),
            requests: 0,
        };
        for one in 0..MEMBERS {
            side.sign(
                Party::Operator,
                "tab.cash",
                &json!({"member_id": format!("m{one}"), "sats": CASH_SATS, "reason": "cash"}),
            )?;
        }
        side.block(START_MS, &mut Prng::new(run))?;
        Ok(side)
    }

    pub(super) fn member(&self, one: usize) -> Party {
        Party::Member(10 * self.number + one)
    }

    fn node(&self, seat: usize) -> Party {
        Party::Node(NODES * self.number + seat % self.voters)
    }

    fn roster(&self) -> Result<Roster> {
        dctrl_pipeline::roster_of(&query::roster(&self.state)).context("no roster")
    }

    pub(crate) fn card(&self) -> Result<PartnerCard> {
        Ok(PartnerCard {
            name: "Other".into(),
            cluster: self.cluster.to_vec(),
            network: "regtest".into(),
            roster: self.roster()?.encode(),
            endpoints: vec!["192.0.2.1:7008".into()],
            pages_url: String::new(),
        })
    }

    pub(super) fn partner(&self) -> Result<Partner> {
        Ok(query::partners_of(&self.state, "")
            .pop()
            .map(|(it, _)| it)
            .unwrap_or_default())
    }

    pub(super) fn sign(&mut self, by: Party, name: &'static str, payload: &Value) -> Result<()> {
        self.waiting.push((
            by,
            name,
            find(name)?.payload_from_json(&payload.to_string())?,
        ));
        Ok(())
    }

    pub(super) fn agree(&mut self, now_ms: u64, card: PartnerCard, prng: &mut Prng) -> Result<()> {
        let credit = prng.between(1, 6) * 5_000;
        self.credit_sats = self.credit_sats.max(credit);
        let agree = json!({"id": "other", "card": card, "terms": {"credit_sats_max": credit, "deadline_s": prng.between(10, 40)}});
        self.sign(Party::Operator, "decision.propose", &json!({"decision": {"expires_at_ms": now_ms + 86_400_000, "kind": {"partner": agree}}}))?;
        self.sign(
            Party::Operator,
            "partner.open",
            &json!({"partner_id": "other", "site_id": "hall"}),
        )
    }

    pub(super) fn buy(&mut self, guest: Party, number: usize) -> Result<()> {
        let incarnation = query::machine(&self.state, &"m1".into())?.incarnation;
        self.sign(
            MACHINE,
            "machine.heartbeat",
            &json!({"machine_id": "m1", "incarnation": incarnation, "nonce": "07".repeat(16), "ready": true}),
        )?;
        self.sign(guest, "vend.quote", &json!({"machine_id": "m1", "slot": "A1", "member_id": format!("other-m{number}"), "from_tab": true}))
    }

    pub(super) fn hand_in(&mut self, seat: usize, deliver: &PartnerDeliver) {
        self.waiting.push((
            self.node(seat),
            PartnerDeliver::NAME,
            deliver.encode_to_vec(),
        ));
    }

    fn signed(&mut self, now_ms: u64, (by, name, payload): (Party, &str, Vec<u8>)) -> SignedAction {
        self.requests += 1;
        let action = find(name).expect("it is one of ours");
        let body = encoded_body(
            &self.cluster,
            self.requests.to_be_bytes(),
            now_ms + 60_000,
            action,
            payload,
        );
        SignedAction {
            key: key(by),
            signature: vec![0; 64],
            body: body.encode_to_vec(),
            received_at_ms: 0,
        }
    }

    pub(super) fn admits(&mut self, seat: usize, deliver: &PartnerDeliver) -> Result<(), Refusal> {
        let now_ms = query::meta(&self.state).time_ms;
        let action = self.signed(
            now_ms,
            (
                self.node(seat),
                PartnerDeliver::NAME,
                deliver.encode_to_vec(),
            ),
        );
        admit_all(&self.state, now_ms, &[action], &Trusted)
            .remove(0)
            .map(drop)
    }

    /// These seats sign that the state has this digest.
    pub(super) fn certify(&self, state_digest: [u8; 32], seats: &[usize]) -> Result<Vec<u8>> {
        let meta = query::meta(&self.state);
        let header = BlockHeader {
            version: HEADER_VERSION,
            cluster: replay::cluster(&self.cluster),
            epoch: 0,
            index: meta.height,
            round: meta.height,
            time: Timestamp::from_millis(meta.time_ms),
            previous: Digest::ZERO,
            payload_root: Digest::ZERO,
            state_digest: Digest(state_digest),
            outputs_root: Digest::ZERO,
            roster: self.roster()?.hash(),
            next_roster: Digest::ZERO,
        };
        let bytes = signing_bytes(&header.hash());
        let sign = |seat: &usize| {
            (
                NodeIndex(*seat as u16),
                Ed25519Signer::from_seed(&seed(self.node(*seat))).sign(&bytes),
            )
        };
        Ok(Certificate {
            standby: None,
            signatures: seats.iter().map(sign).collect(),
            header,
        }
        .encode())
    }

    /// Goes on from a backup of the state.
    pub(super) fn restore(&mut self, backup: MemoryState, now_ms: u64) -> Result<()> {
        self.state = backup;
        let (before, voter) = (self.roster()?, self.node(0));
        let asked = Recovery {
            key: key(voter),
            instance: now_ms,
            ..Recovery::default()
        };
        let transactions = dctrl_ledger::recovery::transactions(&asked);
        let block = BlockInput {
            height: query::meta(&self.state).height + 1,
            time_ms: now_ms,
            transactions: &transactions.each_ref().map(Vec::as_slice),
        };
        let applied = apply_with(&self.state, &block, &Trusted);
        self.state.apply(&applied.changes);
        let (next, mut header) = (
            self.roster()?,
            Certificate::decode(&self.certify(applied.state_digest, &[0])?)?.header,
        );
        (header.roster, header.next_roster) = (before.hash(), next.hash());
        let certificate = recovery::certify(
            header,
            &Ed25519Signer::from_seed(&seed(voter)),
            &before,
            &[],
        );
        self.steps.push(RosterStep { certificate, next }.encode());
        self.known = Default::default();
        self.waiting.clear();
        Ok(())
    }

    /// The machine answers its order: mostly with a can.
    fn dispense(&mut self, prng: &mut Prng) -> Result<()> {
        let machine = query::machine(&self.state, &"m1".into())?;
        let Ok(vend) = query::vend(&self.state, &machine.outstanding_vend) else {
            return Ok(());
        };
        let receipt = MachineReceipt {
            machine_id: machine.id,
            incarnation: vend.incarnation,
            sequence: vend.sequence,
            order_hash: vend.order_hash,
            outcome: if prng.chance(850) {
                Outcome::Dispensed
            } else {
                Outcome::Failed
            }
            .into(),
            previous_receipt_hash: if machine.last_receipt_hash.is_empty() {
                NO_RECEIPT.to_vec()
            } else {
                machine.last_receipt_hash
            },
            ..MachineReceipt::default()
        };
        self.waiting
            .insert(0, (MACHINE, MachineReceipt::NAME, receipt.encode_to_vec()));
        Ok(())
    }

    /// Orders what waits, if a quorum is there.
    pub(super) fn block(&mut self, now_ms: u64, prng: &mut Prng) -> Result<bool> {
        let present: Vec<usize> = (0..NODES)
            .filter(|seat| self.away_until_ms[*seat] <= now_ms)
            .collect();
        if present.len() < 3 {
            return Ok(false);
        }
        self.dispense(prng)?;
        let waiting = std::mem::take(&mut self.waiting).into_iter();
        let signed: Vec<Vec<u8>> = waiting
            .map(|one| self.signed(now_ms, one).encode_to_vec())
            .collect();
        let transactions: &Vec<&[u8]> = &signed.iter().map(Vec::as_slice).collect();
        let height = query::meta(&self.state).height + 1;
        let applied = apply_with(
            &self.state,
            &BlockInput {
                height,
                time_ms: now_ms,
                transactions,
            },
            &Trusted,
        );
        self.state.apply(&applied.changes);
        applied
            .outputs
            .iter()
            .try_for_each(|bytes| self.hear(BusBody::decode(&**bytes)?))?;
        let mut proof = query::prove(
            &self.state,
            &Reader::Officer,
            &dispatch_key(self.partner()?.cluster()),
        )?;
        if proof.present {
            proof.certificate = self.certify(
                applied.state_digest,
                if self.voters == 1 {
                    &[0]
                } else {
                    &present[..3]
                },
            )?;
            let deliver = PartnerDeliver {
                origin: self.cluster.to_vec(),
                steps: self.steps.clone(),
                proof: Some(proof),
            };
            present
                .iter()
                .for_each(|seat| self.known[*seat] = Some(deliver.clone()));
            self.hoard.push_front(deliver);
            self.hoard.truncate(HOARD_MAX);
        }
        Ok(true)
    }

    fn hear(&mut self, body: BusBody) -> Result<()> {
        match body.event {
            Some(Event::Vend(it)) => self.sold.extend(
                it.vend
                    .filter(|vend| vend.state() == VendState::Dispensed)
                    .map(|vend| (vend.id.clone(), vend)),
            ),
            // A restore makes calls end again, and under other numbers.
            Some(Event::Call(it)) if self.steps.is_empty() => {
                let ends = it.state() != CallState::Waiting;
                let before = self.calls.insert(it.number, ends);
                ensure!(
                    before == ends.then_some(false),
                    "call {} is told as {:?} after {before:?}",
                    it.number,
                    it.state()
                );
            }
            Some(Event::Partner(it)) => self.statements.extend(
                it.statement
                    .filter(|now| self.statements.last() != Some(now)),
            ),
            _ => {}
        }
        Ok(())
    }
}
