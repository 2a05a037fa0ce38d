//! The genesis of a testnet: one machine, two members, three slots.

use bitcoin::{Network, constants::genesis_block, hashes::Hash};
use dctrl_auth::Identity;
use dctrl_proto::{
    genesis::simulated_chain_genesis,
    protocol_version::NEWEST,
    v1::{
        Copayer, FiatPrice, Genesis, Machine, Member, MemberId, MemberStatus, MoneyPolicy, Node,
        PayoutRules, Policy, Product, Sats, Slot, product::Price,
    },
};

use super::{ChainKind, files::Keys, plan::Plan};

/// The one machine.
pub const MACHINE: &str = "m1";

/// The genesis for these keys.
#[must_use]
pub fn genesis(plan: &Plan, keys: &Keys, created_at_ms: u64) -> Genesis {
    let mut genesis = with_bitcoin(plan, keys, created_at_ms);
    if !plan.args.no_site {
        genesis.sites.push(dctrl_proto::v1::SiteOwner {
            site_id: genesis.machines[0].site.clone(),
            operator_id: "operator".into(),
            machine_ids: Vec::new(),
        });
    }
    if plan.args.no_bitcoin {
        genesis.members.retain(|member| member.roles != ["copayer"]);
        for (product, cents) in genesis.products.iter_mut().zip([150, 80, 1200]) {
            product.price = Some(Price::PriceFiat(FiatPrice::of("EUR", cents)));
        }
        genesis = Genesis {
            network: String::new(),
            chain_genesis_hash: Vec::new(),
            descriptor: String::new(),
            payouts: None,
            ..genesis
        };
    }
    genesis
}

fn with_bitcoin(plan: &Plan, keys: &Keys, created_at_ms: u64) -> Genesis {
    Genesis {
        pinned_headers: Vec::new(),
        name: "testnet".to_owned(),
        network: "regtest".to_owned(),
        chain_genesis_hash: chain_genesis_hash(plan.args.chain).to_vec(),
        descriptor: keys.wallet.descriptor.clone(),
        nodes: plan
            .nodes
            .iter()
            .zip(&keys.nodes)
            .map(|(node, key)| Node {
                name: node.name.to_owned(),
                key: key.public_key().to_vec(),
                curve_key: key.curve_public().to_vec(),
                gossip_endpoint: node.gossip(),
                bus_endpoint: node.bus(),
                door_endpoint: node.door(),
            })
            .collect(),
        members: members(keys),
        machines: vec![Machine {
            id: MACHINE.into(),
            site: plan
                .nodes
                .first()
                .map(|node| node.name.into())
                .unwrap_or_default(),
            key: keys.machine.public_key().to_vec(),
            curve_key: keys.machine.curve_public().to_vec(),
            enabled: true,
            ..Machine::default()
        }],
        products: products(),
        slots: vec![
            slot("A1", "club-mate", 20, 20),
            slot("A2", "soldering-kit", 10, 10),
            slot("A3", "cookies", 15, 0),
        ],
        policy: Some(policy(
            plan.args.zero_conf_sats_max,
            plan.args.zero_conf_wait_ms,
        )),
        created_at_ms,
        consensus: None,
        payouts: Some(payout_rules(keys)),
        rules: NEWEST,
        sites: Vec::new(),
    }
}

/// The member id of the copayer with this number, from 1.
#[must_use]
pub fn copayer_id(number: usize) -> MemberId {
    format!("copayer-{number}").into()
}

fn members(keys: &Keys) -> Vec<Member> {
    let mut members = vec![
        member("alice", "Alice", "member", &keys.alice),
        member("operator", "Operator", "operator", &keys.operator),
    ];
    for (key, number) in keys.copayers.iter().zip(1..) {
        let name = format!("Copayer {number}");
        members.push(member(&copayer_id(number), &name, "copayer", key));
    }
    members
}

/// Two of three sign.
fn payout_rules(keys: &Keys) -> PayoutRules {
    let copayers = keys.wallet.copayers.iter().zip(1..);
    let copayer = |(copayer, number): (&super::wallet::Copayer, usize)| Copayer {
        member_id: copayer_id(number),
        fingerprint: copayer.fingerprint.to_bytes().to_vec(),
    };
    dctrl_ui::features::wallet::standard_rules(copayers.map(copayer).collect())
}

/// In display order, so that a node on another chain refuses to start.
fn chain_genesis_hash(chain: ChainKind) -> [u8; 32] {
    match chain {
        ChainKind::Simulated => simulated_chain_genesis(),
        ChainKind::Bitcoind => {
            let mut hash = genesis_block(Network::Regtest).block_hash().to_byte_array();
            hash.reverse();
            hash
        }
    }
}

fn member(id: &str, name: &str, role: &str, key: &Identity) -> Member {
    Member {
        id: id.into(),
        name: name.to_owned(),
        key: key.public_key().to_vec(),
        roles: vec![role.to_owned()],
        status: MemberStatus::Active.into(),
        keys: Vec::new(),
    }
}

fn products() -> Vec<Product> {
    let product = |id: &str, name: &str, price| Product {
        id: id.to_owned(),
        name: name.to_owned(),
        price: Some(price),
        version: 1,
        ..Default::default()
    };
    let euros = FiatPrice {
        currency: "EUR".to_owned(),
        minor_units: 250,
        decimals: None,
    };
    vec![
        product("club-mate", "Club-Mate", Price::PriceSats(1500)),
        product("cookies", "Cookies", Price::PriceSats(900)),
        product("soldering-kit", "Soldering kit", Price::PriceFiat(euros)),
    ]
}

fn slot(slot: &str, product: &str, capacity: u32, stock: u32) -> Slot {
    Slot {
        machine_id: MACHINE.into(),
        slot: slot.to_owned(),
        product_id: product.to_owned(),
        capacity,
        stock,
        received: stock.into(),
        ..Slot::default()
    }
}

fn policy(zero_conf_sats_max: Sats, zero_conf_wait_ms: Option<u32>) -> Policy {
    Policy {
        zero_conf_sats_max,
        money: Some(MoneyPolicy {
            zero_conf_wait_ms,
            ..MoneyPolicy::default()
        }),
        ..dctrl_proto::genesis::standard_policy()
    }
}
