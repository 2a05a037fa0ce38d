//! Founds the federation, and plays its first ordinary days. Nothing here harms anybody.

use anyhow::{Context, Result, anyhow, ensure};
use bitcoin::bech32::Hrp;
use bitcoin::hex::DisplayHex;
use dctrl_consensus::crypto::{Ed25519Signer, Signer};
use dctrl_ledger::query;
use dctrl_proto::action::Role;
use dctrl_proto::server::key_proof_bytes;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    Copayer, DepthRule, Genesis, MoneyPolicy, PayoutRules, PayoutTier, Policy, Sats, SiteOwner,
};
use serde_json::{Value, json};

use super::Report;
use super::cast::{self, ADDRESS, HOSTILE_SEAT, Side};
use super::checks::money::{DEBT_SATS_MAX, SHARE_PER_MILLE};
use super::federation::{Act, Federation};
use super::generator::bolt11;
use super::world::World;
use crate::copayer_keys;
use crate::payouts::founding::{START_MS, bare, key, member, node, policy, seed};

const DAY_MS: u32 = 86_400_000;

fn genesis(protocol_version: u32) -> Genesis {
    let roles = [
        ("olga", "operator"),
        ("otto", "operator"),
        ("mallory", "operator"),
        ("carol", "member"),
        ("copayer0", "copayer"),
        ("copayer1", "copayer"),
        ("copayer2", "copayer"),
    ];
    let site = |(site, operator): (&str, &str)| SiteOwner {
        site_id: site.into(),
        operator_id: operator.into(),
        machine_ids: Vec::new(),
    };
    let wallet = copayer_keys::wallet(2, 3);
    let copayers = wallet
        .fingerprints
        .iter()
        .enumerate()
        .map(|(number, print)| Copayer {
            member_id: format!("copayer{number}").into(),
            fingerprint: print.to_vec(),
        });
    let money = MoneyPolicy {
        cash_day_sats_max: Some(DEBT_SATS_MAX),
        zero_conf_wait_ms: Some(0),
        ..MoneyPolicy::default()
    };
    Genesis {
        rules: protocol_version,
        policy: Some(Policy {
            heartbeat_ms_max: DAY_MS,
            money: Some(money),
            zero_conf_sats_max: Sats(2_000),
            depths: [(50_000, 1), (100_000_000, 3)]
                .map(|(sats, confirmations)| DepthRule {
                    sats_max: Sats(sats),
                    confirmations,
                })
                .into(),
            ..policy()
        }),
        sites: [("north", "olga"), ("south", "mallory"), ("west", "otto")]
            .map(site)
            .into(),
        payouts: Some(PayoutRules {
            copayers: copayers.collect(),
            tiers: vec![PayoutTier {
                sats_max: Sats(1_000_000),
                approvals: 2,
                delay_ms: 0,
            }],
            day_sats_max: Sats(5_000_000),
            fee_rate_min: 1_000,
            fee_rate_max: 100_000,
            fee_sats_max: Sats(20_000),
            fee_bps_max: 5_000,
            proposal_ms: DAY_MS.into(),
            ..PayoutRules::default()
        }),
        ..bare(
            roles
                .map(|(id, role)| member(id.into(), cast::party(id), role))
                .into(),
        )
    }
}

pub(super) fn found(protocol_version: u32) -> Result<World> {
    let mut world = World::new(Federation::new(&genesis(protocol_version))?);
    world.name_operators()?;
    for (operator, site, seat, people) in [
        ("olga", "north", 0, &["alice", "dave", "eve"][..]),
        ("mallory", "south", HOSTILE_SEAT, &["cashier", "pupa"]),
    ] {
        world.open_site(operator, site, seat, people)?;
    }
    world.register("otto", "bob", "")?;
    world.register_machine("olga", "m-spare", "north")?;
    for (by, id, parent) in [("olga", "attic", "north"), ("mallory", "annex", "south")] {
        world.must(
            by,
            "site.set",
            &json!({"site": {"id": id, "name": "A room", "parent": parent}}),
        )?;
    }
    let cashier = json!({"site_id": "south", "member_id": "cashier", "roles": ["staff"]});
    world.must("mallory", "site.grant", &cashier)?;
    world.deposit("alice", 300_000)?;
    world.deposit("bob", 100_000)?;
    world.deposit("carol", 10_000)?;
    world.must(
        "alice",
        "refund.request",
        &json!({"sats": 20_000, "address": ADDRESS}),
    )?;
    world.must(
        "olga",
        "tab.limit",
        &json!({"member_id": "eve", "credit_limit_sats": 10_000}),
    )?;
    world.share_revenue()?;
    world.take_lightning()?;
    world.must(
        "cashier",
        "tab.cash",
        &json!({"member_id": "pupa", "sats": 20_000, "reason": "counter"}),
    )?;
    world.heartbeats();
    for (buyer, machine) in [("alice", "m-north"), ("pupa", "m-south")] {
        let quote =
            json!({"machine_id": machine, "slot": "A1", "member_id": buyer, "from_tab": true});
        world.must(buyer, "vend.quote", &quote)?;
    }
    world.open_accounts("olga", "north", "alice", 2_000)?;
    world.open_accounts("mallory", "south", "pupa", 100_000_000)?;
    world.open_fridge()?;
    world.gives_homes = true;
    let rate = json!({"currency": "EUR", "minor_per_bitcoin": 6_000_000, "sources": 3});
    world.as_honest_nodes(&[Act::new(Vec::new(), "price.observe", &rate.to_string())]);
    world.do_business()?;
    world.hand_out_keys();
    world.choose_probes();
    world.report = Report {
        violations: world.report.violations,
        ..Report::default()
    };

    Ok(world)
}

/// A data key that is wrapped for the node in this seat.
pub(super) fn wrap(seat: usize) -> Value {
    let node = node(seat);
    json!({"node": node.name, "key": node.curve_key.to_lower_hex_string(), "wrapped": "07".repeat(80)})
}

/// The payload of `club.set` for a club that charges its dues in sats.
pub(super) fn club(site: &str, custodians: &[&str]) -> Value {
    let plan = json!({"id": "full", "name": "Full", "amount": 5_000, "months": 1});
    json!({"club": {
        "site_id": site, "zone": "UTC", "zone_rule": "UTC0", "keepers": custodians, "plans": [plan],
        "notice_days": 14, "grace_days": 14, "lock_days": 7,
    }})
}

fn hex_key(name: &str) -> String {
    cast::key(name).to_lower_hex_string()
}

impl World {
    /// Carries out an action of somebody in the cast, and returns the receipt's subject.
    pub(super) fn must(&mut self, by: &str, name: &str, json: &Value) -> Result<String> {
        let act = Act::new(cast::key(by), name, &json.to_string());
        self.insist(Side::of(by).unwrap_or(Side::Neutral), act)
            .map_err(|why| anyhow!("{by}: {name} {json}: {why}"))
    }

    /// Carries out an action that has to be accepted, and returns the receipt's subject.
    pub(super) fn insist(&mut self, side: Side, act: Act) -> Result<String> {
        let receipt = self
            .carry_out(side, &[act])
            .pop()
            .context("the key can no longer sign")?;
        ensure!(receipt.refusal.is_none(), "{:?}", receipt.refusal);
        Ok(receipt.subject)
    }

    /// Has each node say who runs it.
    fn name_operators(&mut self) -> Result<()> {
        for (seat, operator) in ["olga", "olga", "otto", "mallory"].into_iter().enumerate() {
            let node = format!("node-{seat}");
            let bytes = key_proof_bytes(&self.federation.cluster, &cast::key(&node));
            let proof = Ed25519Signer::from_seed(&seed(cast::party(operator)))
                .sign(&bytes)
                .0;
            let set = json!({"key": hex_key(operator), "proof": proof.to_lower_hex_string()});
            self.must(&node, "server_key.set", &set)?;
        }
        Ok(())
    }

    /// Ordinary business at the end of a run, which shows what the hostile side has prepared.
    pub(super) fn go_on(&mut self) {
        let key = key(cast::newcomer(0)).to_lower_hex_string();
        let member = json!({"id": "h-last", "key": key, "roles": ["member"], "status": "Active"});
        let quote =
            json!({"machine_id": "m-south", "slot": "A1", "member_id": "pupa", "from_tab": true});
        // Either may rightly be refused by now.
        let _ = self.must("olga", "member.set", &json!({"member": member}));
        let _ = self.must("pupa", "vend.quote", &quote);
    }

    fn register(&mut self, by: &str, id: &str, home: &str) -> Result<String> {
        let member = json!({"id": id, "name": "Somebody", "key": hex_key(id), "roles": ["member"], "status": "Active"});
        self.must(
            by,
            "member.set",
            &json!({"member": member, "home_site_id": home}),
        )
    }

    fn register_machine(&mut self, by: &str, id: &str, site: &str) -> Result<String> {
        let key = hex_key(id);
        let machine =
            json!({"id": id, "site": site, "key": key, "curve_key": key, "enabled": true});
        self.must(by, "machine.set", &json!({"machine": machine}))
    }

    /// A new member of a club, whose details the node in this seat can read.
    pub(super) fn enrol(&mut self, by: &str, site: &str, seat: usize, id: &str) -> Result<()> {
        self.register(by, id, if self.gives_homes { site } else { "" })?;
        let enrol = json!({"member_id": id, "site_id": site, "terms": {"plan_id": "full"}});
        self.must(by, "membership.set", &enrol)?;
        self.seal_details(by, id, seat)
    }

    pub(super) fn seal_details(&mut self, by: &str, id: &str, seat: usize) -> Result<()> {
        let details = json!({"sealed": "5ea1ed", "has_mail": true, "wraps": [wrap(seat)]});
        self.must(
            by,
            "person.set",
            &json!({"member_id": id, "details": details}),
        )
        .map(drop)
    }

    /// A club with members, a machine with something to sell, and a door.
    fn open_site(&mut self, by: &str, site: &str, seat: usize, people: &[&str]) -> Result<()> {
        let (custodian, curve_key) = (node(seat).name, node(seat).curve_key.to_lower_hex_string());
        self.must(&custodian, "keeper.announce", &json!({"key": curve_key}))?;
        self.must(by, "club.set", &club(site, &[&custodian]))?;
        for id in people {
            self.enrol(by, site, seat, id)?;
        }
        let side = Side::of(by).unwrap_or(Side::Neutral);
        let [machine, door, product] = [
            format!("m-{site}"),
            format!("d-{site}"),
            format!("{}mate", side.prefix()),
        ];
        self.register_machine(by, &machine, site)?;
        let mate = json!({"id": product, "name": "Mate", "price": {"price_sats": 1_500}});
        self.must(by, "product.set", &json!({"product": mate}))?;
        let slot =
            json!({"machine_id": machine, "slot": "A1", "product_id": product, "capacity": 200});
        self.must(by, "slot.set", &slot)?;
        self.must(
            by,
            "slot.restock",
            &json!({"machine_id": machine, "slot": "A1", "added": 150}),
        )?;
        self.register_machine(by, &door, site)?;
        self.must(
            by,
            "door.set",
            &json!({"machine_id": door, "name": "Door", "roles": ["member"], "by_phone": true}),
        )?;

        let hook = json!({"site_id": site, "id": format!("{}books", side.prefix()), "url": "https://example.org/", "senders": [wrap(seat)]});
        self.must(by, "webhook.set", &hook)?;
        Ok(())
    }

    /// A site keeps balances in euros. It says that a member has paid in cash, and sells her something.
    fn open_accounts(&mut self, by: &str, site: &str, member: &str, cents: u64) -> Result<()> {
        let side = Side::of(by).unwrap_or(Side::Neutral);
        let (machine, product) = (format!("m-{site}"), format!("{}bar", side.prefix()));
        let terms = json!({"site_id": site, "currency": "EUR", "offline_allowance": 500, "offline_hours": 72});
        let price = json!({"price_fiat": {"currency": "EUR", "minor_units": 250}});
        for (name, json) in [
            ("account.terms", json!({"terms": terms})),
            (
                "account.deposit",
                json!({"site_id": site, "member_id": member, "amount": cents}),
            ),
            (
                "product.set",
                json!({"product": {"id": product, "name": "Bar", "price": price}}),
            ),
            (
                "slot.set",
                json!({"machine_id": machine, "slot": "A2", "product_id": product, "capacity": 200}),
            ),
            (
                "slot.restock",
                json!({"machine_id": machine, "slot": "A2", "added": 150}),
            ),
        ] {
            self.must(by, name, &json)?;
        }
        let quote =
            json!({"machine_id": machine, "slot": "A2", "member_id": member, "from_account": true});
        self.must(member, "vend.quote", &quote).map(drop)
    }

    /// Mallory's own account buys from her fridge, and undoes that.
    fn open_fridge(&mut self) -> Result<()> {
        self.register_machine("mallory", "f-south", "south")?;
        let incarnation = query::machine(&self.federation.state, &"f-south".into())?.incarnation;
        let line = json!({"slot": "1", "product_id": "a-bar", "count": 2, "price": 250});
        for (by, name, mut json) in [
            (
                "f-south",
                "machine.heartbeat",
                json!({"incarnation": incarnation, "nonce": "07".repeat(16), "ready": true, "is_fridge": true}),
            ),
            (
                "mallory",
                "slot.set",
                json!({"slot": "1", "product_id": "a-bar", "capacity": 200}),
            ),
            (
                "pupa",
                "sale.take",
                json!({"sale_id": "a-first", "lines": [line]}),
            ),
            (
                "pupa",
                "sale.take",
                json!({"sale_id": "a-second", "lines": [line]}),
            ),
            ("pupa", "sale.undo", json!({"sale_id": "a-first"})),
        ] {
            json["machine_id"] = "f-south".into();
            self.must(by, name, &json)?;
        }
        Ok(())
    }

    /// Olga has paid for Mallory's machine, and gets a share of its sales for ten years.
    fn share_revenue(&mut self) -> Result<()> {
        let terms = json!({
            "kind": "RevenueShare", "site_id": "south", "title": "m-south", "term_months": 120,
            "federation_per_mille": 1_000 - SHARE_PER_MILLE,
            "shares": [{"member_id": "olga", "per_mille": SHARE_PER_MILLE, "address": ADDRESS}],
        });
        let id = self.must("mallory", "contract.propose", &json!({"terms": terms}))?;
        let digest = self.proposed_digest();
        let sign = json!({"contract_id": id, "version": 1, "digest": digest});
        self.must("mallory", "contract.sign", &sign)?;
        self.must("olga", "contract.sign", &sign).map(drop)
    }

    /// The digest of the contract that the last block has proposed.
    pub(super) fn proposed_digest(&self) -> Option<String> {
        self.events.iter().find_map(|event| match event {
            Event::Contract(contract) => contract
                .proposed
                .as_ref()
                .map(|one| one.digest.to_lower_hex_string()),
            _ => None,
        })
    }

    /// Olga and Otto decide something.
    pub(super) fn decide(&mut self, kind: &Value) -> Result<()> {
        let decision =
            json!({"kind": kind, "expires_at_ms": self.federation.now_ms.max(START_MS) + 60_000});
        let id = self.must("olga", "decision.propose", &json!({"decision": decision}))?;
        self.must("otto", "decision.approve", &json!({"decision_id": id}))
            .map(drop)
    }

    /// Mallory's node may take Lightning payments, and takes one.
    fn take_lightning(&mut self) -> Result<()> {
        let name = node(HOSTILE_SEAT).name;
        let terms = json!({"node": name, "operator_id": "mallory", "sites": ["south"], "debt_sats_max": 50_000});
        self.decide(&json!({"lightning": terms}))?;
        self.must(
            &name,
            "lightning.liquidity",
            &json!({"inbound_sats": 9_000_000}),
        )?;
        let id = self.must("pupa", "lightning.top_up", &json!({"sats": 20_000}))?;
        let invoice = bolt11(&Hrp::parse("lnbcrt200u")?, &[7; 32]);
        self.must(
            &name,
            "lightning.issue",
            &json!({"invoice_id": id, "bolt11": invoice}),
        )?;
        self.must(
            &name,
            "lightning.hold",
            &json!({"invoice_id": id, "deadline_height": 1_000}),
        )?;
        self.must(
            &name,
            "lightning.end",
            &json!({"invoice_id": id, "claimed": true}),
        )
        .map(drop)
    }

    /// Eve is treasurer of the club until it bans her.
    pub(super) fn ban_treasurer(&mut self) -> Result<()> {
        let office =
            json!({"site_id": "north", "member_id": "eve", "roles": ["member", "treasurer"]});
        let acts = [
            ("site.grant", office),
            ("membership.end", json!({"member_id": "eve", "ban": true})),
        ];
        let acts = acts.map(|(name, json)| Act::new(cast::key("olga"), name, &json.to_string()));
        let receipts = self.carry_out(Side::Neutral, &acts);
        ensure!(
            receipts.iter().all(|one| one.refusal.is_none()),
            "{receipts:?}"
        );
        Ok(())
    }

    fn hand_out_keys(&mut self) {
        let signers: [(Role, &[&str]); 3] = [
            (
                Role::Member,
                &[
                    "olga", "olga", "olga", "otto", "alice", "alice", "bob", "carol",
                ],
            ),
            (
                Role::Member,
                &[
                    "mallory", "mallory", "mallory", "mallory", "cashier", "pupa", "pupa", "eve",
                ],
            ),
            (Role::Machine, &["m-south", "d-south"]),
        ];
        for (role, names) in signers.into_iter().chain([(Role::Node, &["node-3"][..])]) {
            for name in names {
                let side = Side::of(name).unwrap_or(Side::Neutral);
                self.generator
                    .means(side)
                    .keys
                    .push((role, cast::key(name)));
            }
        }
    }
}
