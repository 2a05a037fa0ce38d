//! `dctrl nodes upgrade`: an operator approves a newer protocol version before their node does.
//!
//! The operator's own node is asked, because it must be able to execute that version.

use std::time::Duration;

use dctrl_auth::Identity;
use dctrl_host::clock::now_ms;
use dctrl_proto::{
    action::Payload,
    genesis::cluster_id,
    protocol_version::approval,
    v1::{GetStatusRequest, NodeList, NodeUpgrade, RosterNode, Stage, Status, SubmitRequest},
};
use prost::Message;
use serde::Serialize;

use super::{ask, change::row, show};
use crate::{
    context::Context,
    failure::Failure,
    nodes::{Client, QUERY_TIMEOUT},
    output::Answered,
    submit::TRANSIT,
};

/// How long an approval may wait to be ordered. From then on it counts for ever.
const VALID_MS: u64 = 10 * 60 * 1000;
/// How long the node may take until the approval is ordered, milliseconds.
const TIMEOUT_MS: u32 = 20_000;

/// How the approvals stand.
#[derive(Debug, Serialize)]
pub(super) struct Approved {
    /// The protocol version that was approved.
    rules: u32,
    /// Whether the federation uses it now.
    taken_up: bool,
    /// Names of the nodes that have approved, while it does not.
    approved_by: Vec<String>,
    /// How many more have to.
    missing: u32,
}

/// Approves protocol version `rules`, or the newest that the own node knows.
pub(super) async fn run(context: &mut Context, rules: Option<u32>) -> Result<(), Failure> {
    let identity = context.identity()?;
    let listed = ask(context).await?;
    let key = identity.public_key();
    let own = nodes(&listed.reply).find(|node| row(node).key == key);
    let name = row(own.ok_or_else(|| {
        let message = "no present node has this key: name your node's key file with --key";
        Failure::usage("node.key", message)
    })?)
    .name;
    let (url, client, status) = own_node(context, &name).await?;
    let rules = rules.unwrap_or(status.rules_newest);
    if rules > status.rules_newest {
        let newest = status.rules_newest;
        let message = format!(
            "{name} runs a program that knows protocol versions up to {newest}: install a newer one first"
        );
        return Err(Failure::usage("node.rules", message));
    }
    if rules > status.rules {
        approve(context, client, &identity, rules).await?;
    }
    let listed = ask(context).await?.reply;
    let answer = Answered {
        reply: approvals_of(&listed, rules),
        answered_by: url,
    };
    context.out.answer(&answer, words)
}

fn nodes(list: &NodeList) -> impl Iterator<Item = &RosterNode> {
    list.roster.iter().flat_map(|roster| &roster.nodes)
}

/// The node with this name among those of the settings, and how it is.
async fn own_node(context: &Context, name: &str) -> Result<(String, Client, Status), Failure> {
    for (url, mut client) in context.nodes.iter() {
        let asked = client.get_status(GetStatusRequest {});
        if let Ok(Ok(answer)) = tokio::time::timeout(QUERY_TIMEOUT, asked).await {
            let status = answer.into_inner();
            if status.node == name {
                return Ok((url.to_owned(), client, status));
            }
        }
    }
    let message = format!(
        "your own node, {name}, must say which protocol versions it knows: name it with --node"
    );
    Err(Failure::usage("node.own", message))
}

async fn approve(
    context: &Context,
    mut client: Client,
    identity: &Identity,
    rules: u32,
) -> Result<(), Failure> {
    let action = identity.sign_encoded(
        &cluster_id(context.genesis()?),
        approval(rules),
        now_ms() + VALID_MS,
        NodeUpgrade::ACTION,
        NodeUpgrade { rules }.encode_to_vec(),
    );
    let request = SubmitRequest {
        action: Some(action),
        wait_for: Stage::Final.into(),
        timeout_ms: TIMEOUT_MS,
        ..SubmitRequest::default()
    };
    let timeout = Duration::from_millis(TIMEOUT_MS.into()) + TRANSIT;
    let answered = tokio::time::timeout(timeout, client.submit(request)).await;
    let failure = match answered {
        Err(_) => Failure::Unreachable(format!("no answer in {timeout:?}")),
        Ok(Err(status)) => Failure::from(status),
        Ok(Ok(reply)) => match reply.into_inner().receipt.and_then(|one| one.refusal) {
            None => return Ok(()),
            Some(refusal) => Failure::Refused(refusal),
        },
    };
    match failure {
        // It was approved before, perhaps by the node itself.
        Failure::Refused(refusal) if refusal.rule == "action.request_id" => Ok(()),
        failure => Err(failure),
    }
}

fn approvals_of(list: &NodeList, rules: u32) -> Approved {
    let upgrade = list.upgrades.iter().find(|one| one.rules == rules);
    let seats = upgrade.map_or(&[][..], |one| &one.approved_by);
    let by = nodes(list).filter(|node| seats.contains(&node.seat));
    let approved_by: Vec<String> = by.map(|node| row(node).name).collect();
    let taken_up = list.rules >= rules;
    let approvals = u32::try_from(approved_by.len()).unwrap_or(u32::MAX);
    Approved {
        rules,
        taken_up,
        approved_by,
        missing: if taken_up {
            0
        } else {
            list.quorum.saturating_sub(approvals)
        },
    }
}

fn words(approved: &Approved) -> String {
    let Approved {
        rules,
        taken_up,
        approved_by,
        missing,
    } = approved;
    if *taken_up {
        return format!("the federation uses protocol version {rules}\n");
    }
    let names = show::printable_names(approved_by);
    format!("protocol version {rules} is approved by {names}; {missing} more have to approve\n")
}

#[cfg(test)]
mod tests {
    use dctrl_proto::v1::{Node, NodeRoster, RulesApproved};

    use super::*;

    #[test]
    fn it_says_who_has_approved_and_how_many_more_have_to() {
        let node = |name: &str, seat| RosterNode {
            node: Some(Node {
                name: name.into(),
                ..Node::default()
            }),
            seat,
            ..RosterNode::default()
        };
        let nodes = vec![node("alpha", 0), node("bravo", 1), node("echo", 7)];
        let mut list = NodeList {
            roster: Some(NodeRoster {
                nodes,
                ..NodeRoster::default()
            }),
            quorum: 3,
            upgrades: vec![RulesApproved {
                rules: 1,
                approved_by: vec![0, 7],
            }],
            ..NodeList::default()
        };
        let said = words(&approvals_of(&list, 1));
        assert!(said.contains("alpha, echo; 1 more have to"), "{said}");
        (list.rules, list.upgrades) = (1, Vec::new());
        assert_eq!(
            words(&approvals_of(&list, 1)),
            "the federation uses protocol version 1\n"
        );
    }
}
