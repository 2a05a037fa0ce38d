//! What a genesis says, in words: who is in, by which rules, and the digest to
//! compare.

use dctrl_consensus::{PublicKey, Roster, RosterMember};
use dctrl_proto::{
    genesis::cluster_id,
    v1::{Genesis, PayoutRules, Policy, Sats},
};
use dctrl_ui::table::Table;
use dctrl_ui::terminal::{
    safe::printable,
    text::{price, sats, time},
};
use dctrl_wallet::{Chain, Wallet};

use super::digest::{BITS, GROUPS, Spoken};

/// How many nodes must agree, and how many may fail.
pub(super) fn agreement(genesis: &Genesis) -> (usize, usize) {
    let members = genesis.nodes.iter().map(|node| {
        let key = node.key.as_slice().try_into().unwrap_or_default();
        RosterMember::new(node.name.clone(), PublicKey(key))
    });
    let roster = Roster::new(0, members.collect());
    let quorum = roster.map_or(genesis.nodes.len(), |roster| roster.quorum());
    (quorum, genesis.nodes.len().saturating_sub(quorum))
}

/// The whole genesis for people.
pub(super) fn genesis(genesis: &Genesis, wallet: Option<&Wallet>) -> String {
    let (quorum, may_fail) = agreement(genesis);
    let mut text = format!(
        "{}: {} nodes{}. {quorum} must agree, {may_fail} may fail.\n\n",
        printable(&genesis.name),
        genesis.nodes.len(),
        wallet
            .map(|_| format!(" on {}", genesis.network))
            .unwrap_or_default()
    );
    text += &people(genesis);
    text += &wallet.map_or_else(
        || "\nThere is no bitcoin wallet. A decision can add one later.\n".to_owned(),
        |wallet| {
            format!(
                "\nWallet: {} of {} copayers sign. Its first address is {}\n",
                wallet.threshold(),
                wallet.keys().len(),
                wallet.address(Chain::Payments, 0)
            )
        },
    );
    text += &genesis.payouts.as_ref().map(payouts).unwrap_or_default();
    text += &genesis.policy.as_ref().map(policy).unwrap_or_default();
    for product in &genesis.products {
        let (name, price) = (printable(&product.name), price(product.price.as_ref()));
        text += &format!("Product: {name} for {price}\n");
    }
    text += &format!(
        "Founded {} by the clock of the last card.\n\n",
        time(genesis.created_at_ms)
    );
    text + &compare(&cluster_id(genesis))
        + "Then set up your server: dctrl-node setup --founded . --email ADDRESS --smtp HOST\n"
}

/// The digest with what to do with it.
pub(super) fn compare(cluster: &[u8; 32]) -> String {
    format!(
        "Digest: {}\nRead it to the other operators on the telephone: all {GROUPS} groups must be \
         the same ({BITS} bits).\n",
        Spoken::of(cluster)
    )
}

fn people(genesis: &Genesis) -> String {
    let mut table = Table::new(&["WHO", "NAME", "ROLES", "NODE AT", "MACHINES"]);
    for member in &genesis.members {
        // On a card, the node has the name of its operator.
        let node = genesis.nodes.iter().find(|node| member.id == *node.name);
        let machines = genesis.machines.iter();
        let machines = machines.filter(|one| node.is_some() && one.site == *member.id);
        let machines: Vec<&str> = machines.map(|one| one.id.as_str()).collect();
        let at = node.map_or("-", |node| node.gossip_endpoint.as_str());
        table.row([
            member.id.to_string(),
            printable(&member.name),
            member.roles.join(", "),
            at.to_owned(),
            if machines.is_empty() {
                "-".to_owned()
            } else {
                machines.join(", ")
            },
        ]);
    }
    table.to_string()
}

fn payouts(rules: &PayoutRules) -> String {
    let mut text = String::new();
    for tier in &rules.tiers {
        text += &format!(
            "Payouts up to {}: {} must approve, besides whoever proposes.\n",
            sats(tier.sats_max),
            tier.approvals
        );
    }
    let list = if rules.allow_list {
        ", to listed addresses only"
    } else {
        ""
    };
    text + &format!(
        "All payouts of a day: {}{list}.\n",
        sats(rules.day_sats_max)
    )
}

fn policy(rules: &Policy) -> String {
    let mut text = match rules.zero_conf_sats_max {
        Sats::ZERO => "Unconfirmed payments do not count.\n".to_owned(),
        most => format!("Unconfirmed payments count up to {}.\n", sats(most)),
    };
    let depth = |rule: &dctrl_proto::v1::DepthRule| match rule.sats_max {
        Sats::MAX => format!("more {}", rule.confirmations),
        most => format!("up to {} {}", sats(most), rule.confirmations),
    };
    let depths: Vec<String> = rules.depths.iter().map(depth).collect();
    text += &format!(
        "Confirmations that a payment needs: {}.\n",
        depths.join(", ")
    );
    text
}
