//! Four ledgers that run the same random programs, most of them hostile.
//!
//! The nodes get the same blocks and differ in all else: one answers questions in between, one works
//! on a thread with a small stack, and one executes each block twice. Their digests must be equal,
//! and a machine must sell in each run, for a price within the terms.

mod module;

use anyhow::{Context, Result, anyhow, ensure};
use dctrl_ledger::audience::Reader;
use dctrl_ledger::{Applied, BlockInput, MemoryState, query, records};
use dctrl_proto::action::{encoded_body, find};
use dctrl_proto::genesis::cluster_id;
use dctrl_proto::v1::{GetPricesRequest, SignedAction, bus_body::Event};
use prost::Message;
use serde_json::{Value, from_value, json};

use crate::costs::apply_with;
use crate::dues::Counts;
use crate::payouts::founding::{Party, START_MS, Trusted, bare, key, member};
use crate::prng::Prng;

const MACHINE: Party = Party::Member(0);
const PRICE: u64 = 1_500;
/// Unoptimised, the interpreter's own frames are too large for the stack that long runs allow.
const SMALL_STACK_BYTES: usize = match option_env!("DCTRL_LONG_RUN") {
    Some(_) => 256 << 10,
    None => 2 << 20,
};

#[derive(Clone)]
struct World {
    nodes: [MemoryState; 4],
    cluster: [u8; 32],
    now_ms: u64,
}

/// One run for each seed. It prints how they have ended, and a digest of all their digests, which
/// is the same on each processor and in each profile.
///
/// # Errors
/// The first thing that is wrong, with its seed.
pub fn report(seeds: std::ops::Range<u64>) -> Result<()> {
    let (counts, digest) = run(seeds)?;
    println!(
        "{}",
        json!({"ok": true, "counts": counts, "digest": format!("{digest:016x}")})
    );
    Ok(())
}

fn run(seeds: std::ops::Range<u64>) -> Result<(Counts, u64)> {
    let (founded, mut counts, mut all) = (World::new()?, Counts::new(), 0_u64);
    for seed in seeds {
        let mut world = founded.clone();
        let end = world
            .live(&mut Prng::new(seed))
            .with_context(|| format!("`--world programs --first {seed} --seeds 1` fails"))?;
        for what in [end, "runs"] {
            *counts.entry(what).or_default() += 1;
        }
        all = query::state_digest(&world.nodes[0])
            .iter()
            .fold(all, |all, byte| all.wrapping_mul(257) ^ u64::from(*byte));
    }
    Ok((counts, all))
}

impl World {
    fn new() -> Result<Self> {
        let mut genesis = bare(vec![member("ann".into(), Party::Operator, "operator")]);
        let hex = |bytes: Vec<u8>| {
            bytes
                .iter()
                .map(|byte| format!("{byte:02x}"))
                .collect::<String>()
        };
        genesis.sites = from_value(json!([{"site_id": "hall", "operator_id": "ann"}]))?;
        genesis.machines = from_value(
            json!([{"id": "m1", "site": "hall", "key": hex(key(MACHINE)), "curve_key": "77".repeat(32), "enabled": true}]),
        )?;
        genesis.products =
            from_value(json!([{"id": "mate", "name": "Mate", "price": {"price_sats": PRICE}}]))?;
        genesis.slots = from_value(json!(["A1", "A2"].map(|slot| json!({"machine_id": "m1", "slot": slot, "product_id": "mate", "capacity": 20, "stock": 9}))))?;
        let mut state = MemoryState::default();
        state.apply(
            &dctrl_ledger::genesis(&genesis)
                .map_err(|why| anyhow!("{why:?}"))?
                .changes,
        );
        Ok(Self {
            nodes: [(); 4].map(|()| state.clone()),
            cluster: cluster_id(&genesis),
            now_ms: START_MS,
        })
    }

    /// Says what has become of the module.
    fn live(&mut self, prng: &mut Prng) -> Result<&'static str> {
        let module: String = module::draw(prng)?
            .iter()
            .map(|byte| format!("{byte:02x}"))
            .collect();
        let deploy = json!({"site_id": "hall", "id": "rule", "module": module, "terms": {"percent_min": 50, "percent_max": 150}});
        let decision = json!({"decision": {"expires_at_ms": self.now_ms + 60_000, "kind": {"program": deploy}}});
        let deployed = self.block(Party::Operator, "decision.propose", &decision)?;
        self.now_ms += prng.below(7 * 86_400_000);
        let incarnation = query::machine(&self.nodes[0], &"m1".into())?.incarnation;
        self.block(MACHINE, "machine.heartbeat", &json!({"machine_id": "m1", "incarnation": incarnation, "nonce": "07".repeat(16), "ready": true}))??;
        self.block(
            Party::Operator,
            "slot.restock",
            &json!({"machine_id": "m1", "slot": "A1", "added": 1 + prng.below(9)}),
        )??;
        let posted = query::slots(&self.nodes[0], &"m1".into())
            .remove(0)
            .price
            .map_or(PRICE, |cost| cost.sats.0);
        let mut quote = |by, member_id: &str| -> Result<u64> {
            let id = self.block(
                by,
                "vend.quote",
                &json!({"machine_id": "m1", "slot": "A1", "member_id": member_id}),
            )??;
            Ok(query::vend(&self.nodes[0], &id)?.price_sats.0)
        };
        let (guests, own) = (quote(MACHINE, "")?, quote(Party::Operator, "ann")?);
        ensure!(
            guests == posted && (PRICE / 2..=PRICE * 3 / 2).contains(&posted),
            "{guests} is asked, and {posted} posted"
        );
        ensure!(
            (posted / 2..=posted).contains(&own),
            "a member pays {own} of {posted}"
        );
        if let Err(refusal) = deployed {
            ensure!(
                refusal.rule == "program.module" && posted == PRICE,
                "{refusal}"
            );
            return Ok("refused");
        }
        let record = records::page(
            &self.nodes[0],
            &Reader::Officer,
            &["program".to_owned()],
            &[],
            1,
        )?
        .events
        .pop();
        let Some(Event::Program(program)) = record.and_then(|body| body.event) else {
            return Err(anyhow!("it was decided on, and is not there"));
        };
        let fault = [
            "fuel", "deep", "memory", "division", "host", "trapped", "within",
        ]
        .into_iter()
        .find(|word| program.fault.contains(word));
        Ok(fault.unwrap_or("faultless"))
    }

    /// One action at all nodes: what it has made, or why not.
    fn block(
        &mut self,
        by: Party,
        name: &str,
        payload: &Value,
    ) -> Result<Result<String, dctrl_proto::v1::Refusal>> {
        let (height, action) = (query::meta(&self.nodes[0]).height + 1, find(name)?);
        self.now_ms += 1;
        let body = encoded_body(
            &self.cluster,
            u128::from(height).to_be_bytes(),
            self.now_ms + 1_000,
            action,
            action.payload_from_json(&payload.to_string())?,
        );
        let signed = SignedAction {
            key: key(by),
            signature: vec![0; 64],
            body: body.encode_to_vec(),
            received_at_ms: 0,
        }
        .encode_to_vec();
        let block = BlockInput {
            height,
            time_ms: self.now_ms,
            transactions: &[&signed],
        };
        let apply = |node: &MemoryState| apply_with(node, &block, &Trusted);
        let [plain, asked, small, twice] = &self.nodes;
        let question = GetPricesRequest {
            site_id: "hall".into(),
            member_id: "ann".into(),
        };
        query::prices(
            asked,
            &Reader::Officer,
            &question,
            self.now_ms + height * 3_600_000,
        )?;
        let cramped = std::thread::scope(|scope| {
            let thread = std::thread::Builder::new()
                .stack_size(SMALL_STACK_BYTES)
                .spawn_scoped(scope, || apply(small))?;
            thread.join().map_err(|_| anyhow!("a node has panicked"))
        })?;
        apply(twice);
        let all: [Applied; 4] = [apply(plain), apply(asked), cramped, apply(twice)];
        ensure!(
            all.iter().all(|one| *one == all[0]),
            "the nodes differ at {name}"
        );
        for (node, applied) in self.nodes.iter_mut().zip(&all) {
            node.apply(&applied.changes);
        }
        let receipt = all[0].receipts.first().context("no receipt")?.clone();
        Ok(receipt.refusal.map_or(Ok(receipt.subject), Err))
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn all_nodes_agree_and_sell_whatever_a_module_does() {
        let (counts, _) = super::run(0..150).unwrap();
        for what in [
            "refused",
            "faultless",
            "fuel",
            "deep",
            "memory",
            "division",
            "host",
            "trapped",
            "within",
        ] {
            assert!(counts.get(what) > Some(&0), "{what}: {counts:?}");
        }
    }
}
