//! `dctrl nodes`: who the nodes are, and how that changes.
//!
//! A change is proposed with the key of a node or of an operator and approved with the keys of
//! nodes, so that these commands take `--key` with a node's key file. An approval signs the digest
//! of the change as it is shown: it is computed here, never taken from the node that was asked.

mod change;
mod show;
mod upgrade;

use clap::{Args, Subcommand};
use dctrl_proto::{
    proposal::proposal_digest,
    v1::{
        ListNodesRequest, NodeApprove, NodeChange, NodeLeave, NodeList, NodeProposal, NodePropose,
        NodeRoster, NodeWithdraw, RosterNode,
    },
};

pub(crate) use self::show::{proposal_event, roster_event, todos};

use self::change::{EndpointArgs, IdentityArgs, UpdateArgs};
use crate::{
    commands::key::KeyArg,
    console::confirm_approval,
    context::Context,
    failure::Failure,
    output::Answered,
    pages::PageArgs,
    submit::{SubmitArgs, submit_and_show},
};

/// A day in milliseconds.
const DAY_MS: u64 = 24 * 60 * 60 * 1000;

/// Who the nodes are, and how that changes.
#[derive(Debug, Subcommand)]
pub enum NodesCommand {
    /// List the current nodes and proposed changes to them
    List,
    /// List every set of nodes so far, and who approved it
    History(PageArgs),
    /// Propose adding a node as a standby; it gets a vote once four nodes can vote
    ProposeAdd {
        /// The new node's name
        name: String,
        /// Its keys.
        #[command(flatten)]
        identity: IdentityArgs,
        /// Where it is reached.
        #[command(flatten)]
        endpoints: EndpointArgs,
        /// How to propose.
        #[command(flatten)]
        propose: ProposeArgs,
    },
    /// Propose removing a node
    ProposeRemove {
        /// The node's name, or its public key in hexadecimal
        #[arg(value_name = "NODE")]
        target: String,
        /// The digest of the proof that the node forked; bans its key permanently
        #[arg(long, value_name = "HEX", value_parser = change::parse_digest)]
        evidence: Option<[u8; 32]>,
        /// How to propose.
        #[command(flatten)]
        propose: ProposeArgs,
    },
    /// Propose replacing a node with another
    ProposeReplace {
        /// The old node's name, or its public key in hexadecimal
        #[arg(value_name = "NODE")]
        target: String,
        /// The new node's name, if it differs from the old one
        #[arg(long)]
        name: Option<String>,
        /// Its keys.
        #[command(flatten)]
        identity: IdentityArgs,
        /// Where it is reached.
        #[command(flatten)]
        endpoints: EndpointArgs,
        /// The digest of the proof that the old node forked; bans its key permanently
        #[arg(long, value_name = "HEX", value_parser = change::parse_digest)]
        evidence: Option<[u8; 32]>,
        /// How to propose.
        #[command(flatten)]
        propose: ProposeArgs,
    },
    /// Propose changing a node's addresses or CURVE key; anything left out is kept
    ProposeUpdate {
        /// The node's name, or its public key in hexadecimal
        #[arg(value_name = "NODE")]
        target: String,
        /// What changes.
        #[command(flatten)]
        update: UpdateArgs,
        /// How to propose.
        #[command(flatten)]
        propose: ProposeArgs,
    },
    /// Propose letting a node that lost its log start afresh
    ProposeReincarnate {
        /// The node's name, or its public key in hexadecimal
        #[arg(value_name = "NODE")]
        target: String,
        /// The node's new public key, if it also lost its key. A key file supplies the CURVE key
        /// too
        #[arg(long, value_name = "HEX|KEYFILE")]
        public_key: Option<KeyArg>,
        /// If the node still has its key, the instance number of its new disk, which it prints at
        /// start-up
        #[arg(
            long,
            value_name = "NUMBER",
            required_unless_present = "public_key",
            conflicts_with = "public_key"
        )]
        instance: Option<u64>,
        /// The node's new CURVE key, if you give the public key in hexadecimal
        #[arg(long, value_name = "HEX|KEYFILE")]
        curve_key: Option<KeyArg>,
        /// How to propose.
        #[command(flatten)]
        propose: ProposeArgs,
    },
    /// Propose that one of up to three nodes votes alone, with the others as standbys
    ProposeSoleVoter {
        /// The node's name, or its public key in hexadecimal
        #[arg(value_name = "NODE")]
        target: String,
        /// How to propose.
        #[command(flatten)]
        propose: ProposeArgs,
    },
    /// Approve a proposal with a node's key; it takes effect once a quorum approves
    Approve {
        /// Which.
        #[command(flatten)]
        args: ProposalArgs,
        /// Approve without asking at a terminal; the proposal is still shown
        #[arg(long)]
        yes: bool,
    },
    /// Withdraw your proposal, or your approval of someone else's
    Withdraw(ProposalArgs),
    /// Switch to a newer protocol version early, by approving it with your node's key
    ///
    /// The nodes switch by themselves when all run the new release, or a quorum has for a week.
    /// With this command, they switch as soon as a quorum has approved. A node that does not
    /// support the protocol version can then no longer take part.
    Upgrade {
        /// The protocol version [default: the newest that your node supports]
        #[arg(value_name = "VERSION")]
        rules: Option<u32>,
    },
    /// Remove your own node from the federation; this needs no approval
    Leave {
        /// Your node's name, as a check against removing another node by using the wrong key
        name: String,
        /// The reason for leaving
        #[arg(long, default_value = "", hide_default_value = true)]
        reason: String,
        /// Leave even if too few other nodes are known to be working, or a club's personal data
        /// would be lost with this node
        #[arg(long)]
        force: bool,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
}

/// How a change is proposed.
#[derive(Args, Clone, Debug)]
pub struct ProposeArgs {
    /// The reason for the proposal
    #[arg(long, default_value = "", hide_default_value = true)]
    reason: String,
    /// How many days the proposal stays open for approval
    #[arg(long, value_name = "DAYS", default_value = "7",
          value_parser = clap::value_parser!(u64).range(1..=29))]
    valid: u64,
    /// Propose even if too few of the resulting nodes are known to be working, so that one faulty
    /// node could stop them all, or if a club's personal data would be lost with the node
    #[arg(long)]
    force: bool,
    /// How to submit.
    #[command(flatten)]
    submit: SubmitArgs,
}

/// Which proposal.
#[derive(Args, Clone, Debug)]
pub struct ProposalArgs {
    /// The proposal's digest: 64 hexadecimal digits
    #[arg(value_name = "PROPOSAL", value_parser = change::parse_digest)]
    digest: [u8; 32],
    /// How to submit.
    #[command(flatten)]
    submit: SubmitArgs,
}

/// Runs `dctrl nodes …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, command: NodesCommand) -> Result<(), Failure> {
    match command {
        NodesCommand::List => {
            let answer = ask(context).await?;
            context.out.answer(&answer, show::list)
        }
        NodesCommand::History(page) => {
            let answer = context
                .nodes
                .query(async |mut client| client.list_rosters(page.request()).await)
                .await?;
            context.out.answer(&answer, show::history)
        }
        NodesCommand::Approve { args, yes } => {
            let (proposal, roster) = known(context, &args.digest).await?;
            eprint!("{}", show::words(&proposal, &roster));
            confirm_approval(&context.out, yes, "node.approve", "Approve this?")?;
            let approve = NodeApprove {
                proposal: proposal.digest,
            };
            submit_and_show(context, &args.submit, &approve).await
        }
        NodesCommand::Withdraw(args) => {
            let withdraw = NodeWithdraw {
                proposal: args.digest.to_vec(),
            };
            submit_and_show(context, &args.submit, &withdraw).await
        }
        NodesCommand::Upgrade { rules } => upgrade::run(context, rules).await,
        NodesCommand::Leave {
            name,
            reason,
            force,
            submit,
        } => {
            let leave = NodeLeave {
                name,
                reason,
                force,
            };
            submit_and_show(context, &submit, &leave).await
        }
        proposed => propose(context, proposed).await,
    }
}

/// The commands that propose.
async fn propose(context: &mut Context, command: NodesCommand) -> Result<(), Failure> {
    let (kind, args) = match command {
        NodesCommand::ProposeAdd {
            name,
            identity,
            endpoints,
            propose,
        } => (change::add(identity.node(name, endpoints)?), propose),
        NodesCommand::ProposeRemove {
            target,
            evidence,
            propose,
        } => {
            let old = find(context, &target).await?;
            (change::remove(&old, evidence), propose)
        }
        NodesCommand::ProposeReplace {
            target,
            name,
            identity,
            endpoints,
            evidence,
            propose,
        } => {
            let old = find(context, &target).await?;
            let name = name.unwrap_or_else(|| change::row(&old).name);
            let new = identity.node(name, endpoints)?;
            (change::replace(&old, new, evidence), propose)
        }
        NodesCommand::ProposeUpdate {
            target,
            update,
            propose,
        } => {
            let old = find(context, &target).await?;
            (change::update(&old, update), propose)
        }
        NodesCommand::ProposeReincarnate {
            target,
            public_key,
            instance,
            curve_key,
            propose,
        } => {
            let old = find(context, &target).await?;
            let kind = change::reincarnate(&old, public_key, instance, curve_key);
            (kind, propose)
        }
        NodesCommand::ProposeSoleVoter { target, propose } => {
            (change::sole_voter(&find(context, &target).await?), propose)
        }
        _ => return Ok(()),
    };
    let (submit, made_at_ms) = args.submit.pinned();
    let change = NodeChange {
        kind: Some(kind),
        reason: args.reason,
        // Counted from the request id, so that a repeated request is the same.
        expires_at_ms: made_at_ms + args.valid * DAY_MS,
        force: args.force,
    };
    let digest = proposal_digest(&cluster(context)?, &change);
    eprintln!("proposal {}", hex::encode(digest));
    let propose = NodePropose {
        change: Some(change),
    };
    submit_and_show(context, &submit, &propose).await
}

pub(super) async fn ask(context: &Context) -> Result<Answered<NodeList>, Failure> {
    context
        .nodes
        .query(async |mut client| client.list_nodes(ListNodesRequest {}).await)
        .await
}

fn cluster(context: &Context) -> Result<[u8; 32], Failure> {
    Ok(dctrl_proto::genesis::cluster_id(context.genesis()?))
}

/// The present node of this name or key.
async fn find(context: &Context, wanted: &str) -> Result<RosterNode, Failure> {
    let roster = ask(context).await?.reply.roster.unwrap_or_default();
    let is = |one: &RosterNode| {
        let node = change::row(one);
        node.name == wanted || hex::encode(&node.key) == wanted
    };
    roster.all().find(|one| is(one)).cloned().ok_or_else(|| {
        Failure::not_found("node.name", format!("no present node is called {wanted}"))
    })
}

/// The open proposal with this digest, which is that of its words, and the present nodes.
async fn known(
    context: &Context,
    digest: &[u8; 32],
) -> Result<(NodeProposal, NodeRoster), Failure> {
    let cluster = cluster(context)?;
    let list = ask(context).await?.reply;
    let proposal = list
        .proposals
        .into_iter()
        .filter_map(|view| view.proposal)
        .find(|proposal| proposal.digest == digest)
        .ok_or_else(|| {
            let message = format!("no proposal {} is open", hex::encode(digest));
            Failure::not_found("node.proposal", message)
        })?;
    let change = proposal.change.clone().unwrap_or_default();
    if proposal_digest(&cluster, &change) != *digest {
        return Err(Failure::Unverified {
            rule: "proposal.digest",
            message: "the node shows another change than this digest is of".to_owned(),
        });
    }
    Ok((proposal, list.roster.unwrap_or_default()))
}
