//! A federation of four nodes in memory: keys, a genesis, one block at a
//! time, and a full audit after each.

pub(crate) mod cached;
pub(crate) mod certified;
pub(crate) mod genesis;
pub(crate) mod nodes;
pub(crate) mod payouts;
mod stored;
pub(crate) mod tape;

use std::sync::OnceLock;

use dctrl_ledger::{Admitted, Applied, BlockInput, MemoryState, admit, apply, audit, query};
use dctrl_proto::action::{Payload, body, encoded_body, signing_bytes};
use dctrl_proto::order::receipt_hash;
use dctrl_proto::protocol_version::approval;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    BusBody, ChainObserve, MachineAccept, MachineHeartbeat, MachineReceipt, Member, MemberId,
    MemberSet, NodeUpgrade, Order, Outcome, Outpoint, PaymentObserve, PaymentView, Receipt,
    Refusal, Sats, SignedAction, TimeTick, Vend, VendQuote, VendState,
};
use prost::Message;
use ring::signature::{Ed25519KeyPair, KeyPair};
use serde_json::Value;

/// When the genesis was made.
pub(crate) const START_MS: u64 = 1_800_000_000_000;
pub(crate) const PRICE: u64 = 1500;

/// A party's signing key, from a seed of one repeated byte.
pub(crate) struct Key(&'static Ed25519KeyPair);

impl Key {
    pub(crate) fn new(seed: u8) -> Self {
        static KEYS: [OnceLock<Ed25519KeyPair>; 256] = [const { OnceLock::new() }; 256];
        let derive = || Ed25519KeyPair::from_seed_unchecked(&[seed; 32]).unwrap();
        Self(KEYS[usize::from(seed)].get_or_init(derive))
    }

    pub(crate) fn public(&self) -> Vec<u8> {
        self.0.public_key().as_ref().to_vec()
    }

    pub(crate) fn sign(&self, bytes: &[u8]) -> Vec<u8> {
        self.0.sign(bytes).as_ref().to_vec()
    }
}

pub(crate) const ALICE: u8 = 31;
pub(crate) const OPERATOR: u8 = 30;
pub(crate) const STAFF: u8 = 32;
pub(crate) const MACHINE: u8 = 20;
pub(crate) const OTHER_MACHINE: u8 = 21;
pub(crate) const NODES: [u8; 4] = [10, 11, 12, 13];

pub(crate) struct Federation {
    pub(crate) state: MemoryState,
    pub(crate) cluster: [u8; 32],
    pub(crate) height: u64,
    pub(crate) now_ms: u64,
    /// Only a test of what a released version has damaged turns this off.
    pub(crate) is_audited: bool,
    pub(crate) last: Option<Applied>,
    /// All events that the blocks have emitted so far.
    pub(crate) emitted: Vec<BusBody>,
    pub(crate) receipt_hash: [u8; 32],
    /// Every block so far: its time and its transactions.
    pub(crate) log: Vec<(u64, Vec<Vec<u8>>)>,
    requests: u128,
    pub(crate) tape: tape::Tape,
}

impl Federation {
    pub(crate) fn new() -> Self {
        Self::with(|_| {})
    }

    /// A federation whose genesis is changed first.
    pub(crate) fn with(change: impl FnOnce(&mut dctrl_proto::v1::Genesis)) -> Self {
        let mut genesis = genesis::genesis();
        change(&mut genesis);
        let applied = dctrl_ledger::genesis(&genesis).unwrap();
        let mut state = MemoryState::default();
        state.apply(&applied.changes);
        audit::full(&state).unwrap();
        let mut federation = Self {
            now_ms: START_MS,
            requests: 0,
            tape: tape::Tape::new(&genesis),
            ..Self::from_state(state)
        };
        federation.heartbeat(true);
        federation
    }

    pub(crate) fn action<P: Payload>(&mut self, seed: u8, payload: &P) -> SignedAction {
        self.requests += 1;
        let request_id = self.requests.to_be_bytes();
        let body = body(&self.cluster, request_id, self.now_ms + 60_000, payload);
        self.sign(seed, body.encode_to_vec())
    }

    pub(crate) fn next_request_id(&mut self) -> [u8; 16] {
        self.requests += 1;
        self.requests.to_be_bytes()
    }

    pub(crate) fn sign(&self, seed: u8, body: Vec<u8>) -> SignedAction {
        let key = Key::new(seed);
        SignedAction {
            signature: key.sign(&signing_bytes(&body)),
            key: key.public(),
            body,
            received_at_ms: 0,
        }
    }

    /// Applies a block of encoded actions, one millisecond after the last
    /// block, and audits everything: also that its frames report all that has
    /// become of the current records.
    pub(crate) fn raw_block(&mut self, transactions: &[&[u8]]) -> Applied {
        self.height += 1;
        self.now_ms += 1;
        let block = BlockInput {
            height: self.height,
            time_ms: self.now_ms,
            transactions,
        };
        let copy = transactions.iter().map(|bytes| bytes.to_vec()).collect();
        self.log.push((self.now_ms, copy));
        self.tape.block(&block);
        let applied = apply(&self.state, &block);
        crate::costs::assert_declared(&applied.underdeclared);
        let before = self.state.clone();
        self.state.apply(&applied.changes);
        if self.is_audited
            && let Err(failure) = audit::full(&self.state)
        {
            panic!("after block {}: {failure}", self.height);
        }
        assert_eq!(applied.state_digest, query::state_digest(&self.state));
        assert_eq!(
            applied.next_deadline_ms,
            query::next_deadline_ms(&self.state)
        );
        self.last = Some(applied.clone());
        let emitted = self.outputs();
        crate::current_records::assert_folds(&before, &emitted, &self.state);
        self.emitted.extend(emitted);
        applied
    }

    pub(crate) fn block(&mut self, actions: &[SignedAction]) -> Vec<Receipt> {
        let bytes: Vec<Vec<u8>> = actions.iter().map(Message::encode_to_vec).collect();
        let slices: Vec<&[u8]> = bytes.iter().map(Vec::as_slice).collect();
        self.raw_block(&slices).receipts
    }

    /// One action in a block of its own.
    #[track_caller]
    pub(crate) fn submit<P: Payload>(&mut self, seed: u8, payload: &P) -> Result<String, Refusal> {
        let action = self.action(seed, payload);
        let receipt = self.block(&[action]).pop().expect("a receipt");
        match receipt.refusal {
            None => Ok(receipt.subject),
            Some(refusal) => Err(refusal),
        }
    }

    /// The operator changes a member's record.
    #[track_caller]
    pub(crate) fn set_member(&mut self, member: Member) {
        let set = MemberSet {
            member: Some(member),
            ..MemberSet::default()
        };
        self.submit(OPERATOR, &set).unwrap();
    }

    /// A signed action whose payload is given as JSON.
    pub(crate) fn written(&mut self, seed: u8, name: &str, json: &Value) -> SignedAction {
        self.requests += 1;
        let action = dctrl_proto::action::find(name).unwrap();
        let payload = action.payload_from_json(&json.to_string()).unwrap();
        let (request_id, expiry) = (self.requests.to_be_bytes(), self.now_ms + 60_000);
        self.sign(
            seed,
            encoded_body(&self.cluster, request_id, expiry, action, payload).encode_to_vec(),
        )
    }

    /// [`Self::submit`] of JSON: the rule that refuses it, or nothing.
    pub(crate) fn says(&mut self, seed: u8, name: &str, json: &Value) -> String {
        let action = self.written(seed, name, json);
        self.block(&[action])
            .remove(0)
            .refusal
            .unwrap_or_default()
            .rule
    }

    /// The same if it must be carried out: the id of what it has made.
    #[track_caller]
    pub(crate) fn makes(&mut self, seed: u8, name: &str, json: Value) -> String {
        let action = self.written(seed, name, &json);
        let receipt = self.block(&[action]).remove(0);
        assert_eq!(receipt.refusal, None, "{name} {json}");
        receipt.subject
    }

    /// Each member accepts what the last block has offered them.
    pub(crate) fn accept_offers(&mut self) {
        for body in self.outputs() {
            if let Some(Event::Offer(offer)) = body.event
                && !offer.ended
            {
                let key = query::member(&self.state, &offer.member_id).unwrap().key;
                let seed = (0..=u8::MAX)
                    .find(|seed| Key::new(*seed).public() == key)
                    .unwrap();
                self.makes(
                    seed,
                    "offer.accept",
                    serde_json::json!({"offer_id": offer.id}),
                );
            }
        }
    }

    /// All nodes approve a protocol version.
    pub(crate) fn upgrade_to(&mut self, rules: u32) {
        let (request_id, expiry) = (approval(rules), self.now_ms + 60_000);
        let body = body(&self.cluster, request_id, expiry, &NodeUpgrade { rules });
        self.block(&NODES.map(|node| self.sign(node, body.encode_to_vec())));
        assert_eq!(query::meta(&self.state).rules, rules);
    }

    /// Whether it would be carried out.
    pub(crate) fn admits(&mut self, seed: u8, name: &str, json: &Value) -> Result<(), Refusal> {
        let action = self.written(seed, name, json);
        self.admit(&action).map(drop)
    }

    /// What a node answers to an action before it is ordered.
    pub(crate) fn admit(&mut self, action: &SignedAction) -> Result<Admitted, Refusal> {
        self.tape.admission(self.height + 1, self.now_ms, action);
        admit(&self.state, self.now_ms, action)
    }

    /// Consensus time passes, and a node ticks.
    pub(crate) fn wait(&mut self, ms: u64) {
        self.now_ms += ms;
        self.submit(NODES[0], &TimeTick {}).unwrap();
    }

    pub(crate) fn heartbeat(&mut self, ready: bool) {
        let heartbeat = MachineHeartbeat {
            machine_id: "m1".into(),
            incarnation: self.incarnation(),
            nonce: vec![7; 16],
            ready,
            detail: if ready { "" } else { "door open" }.into(),
            served: None,
            ..Default::default()
        };
        self.submit(MACHINE, &heartbeat).unwrap();
    }

    pub(crate) fn incarnation(&self) -> u32 {
        query::machine(&self.state, &"m1".into())
            .unwrap()
            .incarnation
    }

    pub(crate) fn try_quote(&mut self, slot: &str) -> Result<Vend, Refusal> {
        let quote = VendQuote {
            machine_id: "m1".into(),
            slot: slot.into(),
            member_id: "alice".into(),
            ..VendQuote::default()
        };
        let id = self.submit(ALICE, &quote)?;
        Ok(self.vend(&id))
    }

    pub(crate) fn quote(&mut self) -> Vend {
        self.try_quote("A1").unwrap()
    }

    /// A quote whose payment is on its way.
    pub(crate) fn hold_unit(&mut self) {
        let vend = self.quote();
        self.see(&NODES, &payment(&vend, 1, PRICE));
    }

    /// The buyer of a paid vend says that they are at the machine.
    pub(crate) fn call(&mut self, seed: u8, vend: &Vend) {
        self.does(seed, "vend.call", serde_json::json!({"vend_id": vend.id}));
    }

    /// A quote for nobody in particular, asked for at the machine.
    pub(crate) fn guest_quote(&mut self) -> Vend {
        let quote = VendQuote {
            machine_id: "m1".into(),
            slot: "A1".into(),
            member_id: MemberId::NONE,
            ..VendQuote::default()
        };
        let id = self.submit(MACHINE, &quote).unwrap();
        self.vend(&id)
    }

    pub(crate) fn vend(&self, id: &str) -> Vend {
        query::vend(&self.state, id).unwrap()
    }

    pub(crate) fn state_of(&self, vend: &Vend) -> VendState {
        self.vend(&vend.id).state()
    }

    /// What the given nodes see of a payment, one block each.
    pub(crate) fn see(&mut self, nodes: &[u8], payment: &PaymentObserve) {
        for node in nodes {
            self.submit(*node, payment).unwrap();
        }
    }

    /// All nodes see `payment` in the block at `height`, and that block as tip.
    pub(crate) fn confirm(&mut self, payment: &PaymentObserve, height: u32) {
        self.see(&NODES, &in_block(payment, height));
        self.tip(height);
    }

    /// All nodes see this tip, and repeat what they have said of the payouts that are now deep enough.
    pub(crate) fn tip(&mut self, height: u32) {
        self.tip_alone(height);
        self.repeat_payout_votes();
    }

    pub(crate) fn tip_alone(&mut self, height: u32) {
        for node in NODES {
            self.submit(node, &tip(height)).unwrap();
        }
    }

    /// A payment of `sats` that all nodes see, one confirmation deep.
    pub(crate) fn pay(&mut self, vend: &Vend, number: u8, sats: u64) -> PaymentObserve {
        let payment = payment(vend, number, sats);
        self.see(&NODES, &payment);
        self.confirm(&payment, 100);
        payment
    }

    /// The order that was issued last.
    pub(crate) fn order(&self) -> Order {
        let mut orders = self.emitted.iter().filter_map(|body| match &body.event {
            Some(Event::Order(order)) => Some(order),
            _ => None,
        });
        orders.next_back().unwrap().clone()
    }

    /// The events of the latest block.
    pub(crate) fn outputs(&self) -> Vec<BusBody> {
        let outputs = &self.last.as_ref().unwrap().outputs;
        outputs
            .iter()
            .map(|bytes| BusBody::decode(&**bytes).unwrap())
            .collect()
    }

    pub(crate) fn accept(&mut self, vend: &Vend) -> Result<String, Refusal> {
        let vend = self.vend(&vend.id);
        let accept = MachineAccept {
            machine_id: vend.machine_id,
            incarnation: vend.incarnation,
            sequence: vend.sequence,
            order_hash: vend.order_hash,
        };
        self.submit(MACHINE, &accept)
    }

    pub(crate) fn receipt(&self, vend: &Vend, outcome: Outcome) -> MachineReceipt {
        let vend = self.vend(&vend.id);
        MachineReceipt {
            machine_id: vend.machine_id,
            incarnation: vend.incarnation,
            sequence: vend.sequence,
            order_hash: vend.order_hash,
            outcome: outcome.into(),
            previous_receipt_hash: self.receipt_hash.to_vec(),
            ..MachineReceipt::default()
        }
    }

    /// The machine's receipt for a vend's order.
    pub(crate) fn finish(&mut self, vend: &Vend, outcome: Outcome) -> MachineReceipt {
        let receipt = self.receipt(vend, outcome);
        self.submit(MACHINE, &receipt).unwrap();
        self.receipt_hash = receipt_hash(&receipt.encode_to_vec());
        receipt
    }

    /// A vend that is paid and whose order is out.
    pub(crate) fn dispatched(&mut self) -> Vend {
        let vend = self.quote();
        let number = u8::try_from(vend.address_index).unwrap();
        self.pay(&vend, 200 - number, PRICE);
        assert_eq!(self.state_of(&vend), VendState::Dispatched);
        self.vend(&vend.id)
    }

    pub(crate) fn balance(&self, account: &str) -> i64 {
        let accounts = query::balances(&self.state, account);
        accounts
            .iter()
            .find(|one| one.name == account)
            .map_or(0, |one| one.balance_sats.0)
    }

    pub(crate) fn stock(&self) -> (u32, u32, u64) {
        let slots = query::slots(&self.state, &"m1".into());
        let slot = slots.iter().find(|slot| slot.slot == "A1").unwrap();
        (slot.stock, slot.held, slot.sold)
    }

    /// The states a vend went through.
    pub(crate) fn path(&self, vend: &Vend) -> Vec<VendState> {
        let history = self.vend(&vend.id).history;
        let mut path: Vec<VendState> = history.iter().map(|step| step.state()).collect();
        path.dedup();
        path
    }
}

/// A payment to a vend's address, in the mempool.
pub(crate) fn payment(vend: &Vend, number: u8, sats: u64) -> PaymentObserve {
    PaymentObserve {
        outpoint: Some(Outpoint {
            txid: vec![number; 32],
            vout: 0,
        }),
        address_index: vend.address_index,
        amount_sats: Sats(sats),
        view: PaymentView::InMempool.into(),
        ..PaymentObserve::default()
    }
}

pub(crate) fn in_block(payment: &PaymentObserve, height: u32) -> PaymentObserve {
    PaymentObserve {
        view: PaymentView::InBlock.into(),
        block_height: height,
        block_hash: tip(height).hash,
        ..payment.clone()
    }
}

pub(crate) fn absent(payment: &PaymentObserve) -> PaymentObserve {
    PaymentObserve {
        view: PaymentView::Absent.into(),
        ..payment.clone()
    }
}

pub(crate) fn tip(height: u32) -> ChainObserve {
    ChainObserve {
        height,
        hash: vec![u8::try_from(height % 256).unwrap(); 32],
    }
}

/// Every order in which sequences can be merged, each kept in its own order,
/// as the position of the sequence that comes next.
pub(crate) fn merges(lengths: &[usize]) -> Vec<Vec<usize>> {
    fn go(left: &mut [usize], before: &mut Vec<usize>, all: &mut Vec<Vec<usize>>) {
        if left.iter().all(|rest| *rest == 0) {
            all.push(before.clone());
            return;
        }
        for position in 0..left.len() {
            if left[position] > 0 {
                left[position] -= 1;
                before.push(position);
                go(left, before, all);
                before.pop();
                left[position] += 1;
            }
        }
    }
    let mut all = Vec::new();
    go(&mut lengths.to_vec(), &mut Vec::new(), &mut all);
    all
}
