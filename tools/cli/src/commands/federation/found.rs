//! The genesis that follows from cards, wallet and rules, and from nothing else:
//! no clock, no order of files, no name of a file.

use dctrl_proto::protocol_version::NEWEST;
use dctrl_proto::v1::{
    Copayer, Genesis, Machine, Member, MemberStatus, Node, PayoutRules, SiteId, SiteOwner, Slot,
};
use dctrl_wallet::{Chain, Wallet};

use super::{card, card::Content, network::Network, rules::Rules};

/// Makes it. Rows are in the order of their names.
pub(super) fn genesis(
    cards: &[&Content],
    network: Network,
    wallet: Option<&Wallet>,
    rules: Rules,
) -> Genesis {
    let mut nodes: Vec<Node> = cards
        .iter()
        .filter_map(|one| one.node.as_ref())
        .map(node)
        .collect();
    nodes.sort_by(|one, other| one.name.cmp(&other.name));
    let mut members: Vec<Member> = cards.iter().map(|one| member(one)).collect();
    members.sort_by(|one, other| one.id.cmp(&other.id));
    let mut machines: Vec<Machine> = cards.iter().flat_map(|one| machines(one)).collect();
    machines.sort_by(|one, other| one.id.cmp(&other.id));
    let mut copayers: Vec<Copayer> = cards.iter().filter_map(|one| copayer(one)).collect();
    copayers.sort_by(|one, other| one.member_id.cmp(&other.member_id));
    let mut sites: Vec<SiteOwner> = cards.iter().filter_map(|one| site(one)).collect();
    sites.sort_by(|one, other| one.site_id.cmp(&other.site_id));
    let Rules {
        mut products,
        mut slots,
        ..
    } = rules;
    products.sort_by(|one, other| one.id.cmp(&other.id));
    slots.sort_by(|one, other| {
        let sort_key = |slot: &Slot| (slot.machine_id.clone(), slot.slot.clone());
        sort_key(one).cmp(&sort_key(other))
    });
    Genesis {
        name: rules.name,
        network: wallet
            .map(|_| network.name().to_owned())
            .unwrap_or_default(),
        chain_genesis_hash: wallet
            .map(|_| network.chain_genesis_hash().to_vec())
            .unwrap_or_default(),
        descriptor: wallet
            .and_then(|it| it.descriptor(Chain::Payments))
            .unwrap_or_default(),
        nodes,
        members,
        machines,
        products,
        slots,
        policy: Some(rules.policy),
        // The last card completes the federation.
        created_at_ms: cards.iter().map(|one| one.signed_at_ms).max().unwrap_or(0),
        consensus: rules.consensus,
        payouts: wallet.map(|_| PayoutRules {
            copayers,
            ..rules.payouts
        }),
        rules: NEWEST,
        sites,
        ..Default::default()
    }
}

fn node(node: &card::Node) -> Node {
    Node {
        name: node.name.clone(),
        key: node.key.0.to_vec(),
        curve_key: node.curve_key.0.to_vec(),
        gossip_endpoint: node.gossip.clone(),
        bus_endpoint: node.bus.clone(),
        door_endpoint: node.door.clone(),
    }
}

/// Who has a node is an operator.
fn member(card: &Content) -> Member {
    let person = &card.member;
    let first = if card.node.is_some() {
        "operator"
    } else {
        "member"
    };
    let copayer = person.copayer.map(|_| "copayer");
    Member {
        id: person.id.as_str().into(),
        name: person.name.clone(),
        key: person.key.0.to_vec(),
        roles: [first]
            .into_iter()
            .chain(copayer)
            .map(str::to_owned)
            .collect(),
        status: MemberStatus::Active.into(),
        keys: Vec::new(),
    }
}

/// Who has a node runs the site of that name.
fn site(card: &Content) -> Option<SiteOwner> {
    Some(SiteOwner {
        site_id: card.node.as_ref()?.name.as_str().into(),
        operator_id: card.member.id.as_str().into(),
        machine_ids: Vec::new(),
    })
}

/// A machine stands at the site of its node.
fn machines(card: &Content) -> Vec<Machine> {
    let site = card
        .node
        .as_ref()
        .map(|node| SiteId::from(node.name.as_str()));
    let machine = |machine: &card::Machine| Machine {
        id: machine.id.as_str().into(),
        site: site.clone().unwrap_or_default(),
        key: machine.key.0.to_vec(),
        curve_key: machine.curve_key.0.to_vec(),
        enabled: true,
        ..Machine::default()
    };
    card.machines.iter().map(machine).collect()
}

fn copayer(card: &Content) -> Option<Copayer> {
    Some(Copayer {
        member_id: card.member.id.as_str().into(),
        fingerprint: card.member.copayer?.0.to_vec(),
    })
}
