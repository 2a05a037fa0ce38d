//! `dctrl decisions`: what operators decide together.
//!
//! An approval signs the id of the decision as it is shown. That id is computed here, and never
//! taken from a node.

mod wallet;
mod words;

use std::path::PathBuf;

use clap::{Args, Subcommand, ValueEnum};
use dctrl_proto::v1::{DebtLimit, MemberRelease};
use dctrl_proto::{
    genesis::cluster_id,
    proposal::decision_id,
    v1::{
        Decision, DecisionApprove, DecisionPropose, FederationPart, FederationPause,
        FederationResume, FederationRules, KeyRecovery, LightningTerms, MachineId, MemberChange,
        MemberId, OpenDecision, Sats, SiteId, SiteOwner, bus_body::Event, decision::Kind,
    },
};
use dctrl_ui::features::decisions::present;
use serde::Serialize;

pub(crate) use self::words::event;

use crate::{
    commands::{
        federation::rules::change,
        key::KeyArg,
        members::{Role, StatusArg},
        products::ProductArgs,
    },
    console::confirm_approval,
    context::Context,
    failure::Failure,
    submit::{SubmitArgs, submit_and_show},
};

/// A day in milliseconds.
pub(super) const DAY_MS: u64 = 24 * 60 * 60 * 1000;

/// What operators decide together.
#[derive(Debug, Subcommand)]
pub enum DecisionsCommand {
    /// List open proposals, what is paused, and the decisions since the federation was founded
    List,
    /// Propose a policy change from a file. Settings that the file omits keep their values
    ProposePolicy {
        /// A file with the settings to change, under `[policy]` and `[payouts]`
        file: PathBuf,
        /// How to propose.
        #[command(flatten)]
        propose: ProposeArgs,
    },
    /// Propose a change to a member, such as making them an operator or copayer, or replacing their
    /// keys
    ProposeMember {
        /// The member's id
        id: MemberId,
        /// The display name
        #[arg(long)]
        name: Option<String>,
        /// A key that replaces all of the member's keys
        #[arg(long, value_name = "HEX|KEYFILE")]
        public_key: Option<KeyArg>,
        /// A role; repeat it for every role that the member should have
        #[arg(long, value_enum)]
        role: Vec<Role>,
        /// Whether the member may act
        #[arg(long, value_enum)]
        status: Option<StatusArg>,
        /// How to propose.
        #[command(flatten)]
        propose: ProposeArgs,
    },
    /// Propose a new key for a member who has lost all their keys. Two operators can approve it,
    /// and the member has a day to object
    ProposeRecovery {
        /// The member's id
        id: MemberId,
        /// The new key
        #[arg(long, value_name = "HEX|KEYFILE")]
        public_key: KeyArg,
        /// How to propose.
        #[command(flatten)]
        propose: ProposeArgs,
    },
    /// Propose an operator for a site that has none of its own, or whose operator has left
    ProposeSite {
        /// The site's id
        site: SiteId,
        /// The member who becomes the site's only operator
        #[arg(long, value_name = "ID")]
        operator: MemberId,
        /// A machine to move to the site; may be repeated
        #[arg(long, value_name = "ID")]
        machine: Vec<MachineId>,
        /// How to propose.
        #[command(flatten)]
        propose: ProposeArgs,
    },
    /// Propose the name or price of a product that several operators sell
    ProposeProduct {
        /// What changes.
        #[command(flatten)]
        product: ProductArgs,
        /// How to propose.
        #[command(flatten)]
        propose: ProposeArgs,
    },
    /// Propose that a node accepts Lightning payments, and how much its operator may owe for them
    ProposeLightning {
        /// The node's name
        #[arg(value_name = "NODE")]
        name: String,
        /// The operator who owes the federation what the node receives
        #[arg(long, value_name = "ID")]
        operator: MemberId,
        /// A site whose machines the node accepts payments for; may be repeated
        #[arg(long, value_name = "ID")]
        site: Vec<SiteId>,
        /// The most that the operator may owe; 0 switches off the node's Lightning payments
        #[arg(long, value_name = "SATS", value_parser = dctrl_ui::parse::sats)]
        limit: Sats,
        /// How to propose.
        #[command(flatten)]
        propose: ProposeArgs,
    },
    /// Propose how much an operator may owe for cash, Lightning and credit together
    ProposeLimit {
        /// The operator [default: the federation's staff, who share one limit]
        operator: Option<MemberId>,
        /// The most that they may owe
        #[arg(long, value_name = "SATS", value_parser = dctrl_ui::parse::sats)]
        limit: Sats,
        /// How to propose.
        #[command(flatten)]
        propose: ProposeArgs,
    },
    /// Propose releasing a member from a site. This ends their roles, suspension and membership
    /// there, and waives their open invoices
    ProposeRelease {
        /// The member's id
        id: MemberId,
        /// The site that they are released from
        #[arg(long, value_name = "SITE")]
        from: SiteId,
        /// The member's new home site
        #[arg(long, value_name = "SITE")]
        home: Option<SiteId>,
        /// How to propose.
        #[command(flatten)]
        propose: ProposeArgs,
    },
    /// Propose a first wallet, or one that replaces the current one
    ProposeWallet(wallet::WalletArgs),
    /// Propose resuming paused sales, payouts or sign-ins
    ProposeResume {
        /// What to resume
        #[arg(value_enum)]
        part: Part,
        /// How to propose.
        #[command(flatten)]
        propose: ProposeArgs,
    },
    /// Approve a proposal. It takes effect as soon as it has enough approvals
    Approve(IdArgs),
    /// Pause all sales, payouts or sign-ins immediately. One operator can pause, but resuming needs
    /// a decision
    Pause {
        /// What to pause
        #[arg(value_enum)]
        part: Part,
        /// The reason, shown to everyone
        #[arg(long)]
        reason: String,
        /// How to submit.
        #[command(flatten)]
        submit: SubmitArgs,
    },
}

/// What can be paused.
#[derive(Clone, Copy, Debug, ValueEnum)]
#[expect(missing_docs, reason = "the names are those of the ledger")]
pub enum Part {
    Sales,
    Payouts,
    SignIns,
}

impl From<Part> for FederationPart {
    fn from(part: Part) -> Self {
        match part {
            Part::Sales => Self::Sales,
            Part::Payouts => Self::Payouts,
            Part::SignIns => Self::SignIns,
        }
    }
}

/// How something is proposed.
#[derive(Args, Clone, Debug)]
pub struct ProposeArgs {
    /// The reason, shown to the other operators
    #[arg(long, default_value = "", hide_default_value = true)]
    reason: String,
    /// How many days the proposal stays open for approval
    #[arg(long, value_name = "DAYS", default_value = "7",
          value_parser = clap::value_parser!(u64).range(1..=29))]
    valid: u64,
    /// How to submit.
    #[command(flatten)]
    submit: SubmitArgs,
}

/// Which proposal.
#[derive(Args, Clone, Debug)]
pub struct IdArgs {
    /// The proposal's id: 64 hexadecimal digits
    #[arg(value_name = "PROPOSAL")]
    id: String,
    /// Approve without asking at a terminal; the proposal is still shown
    #[arg(long)]
    yes: bool,
    /// How to submit.
    #[command(flatten)]
    submit: SubmitArgs,
}

/// What nodes know of decisions.
#[derive(Clone, Debug, Default, Serialize)]
pub(crate) struct Known {
    pub(crate) open: Vec<OpenDecision>,
    /// Decided since the genesis.
    pub(crate) rules: FederationRules,
}

/// Runs `dctrl decisions …`.
///
/// # Errors
/// If the request is refused, or no node answers.
pub async fn run(context: &mut Context, command: DecisionsCommand) -> Result<(), Failure> {
    match command {
        DecisionsCommand::List => {
            let known = known(context).await?;
            let genesis = context.genesis()?.clone();
            context
                .out
                .show(&known, |known| words::list(known, &genesis))
        }
        DecisionsCommand::ProposePolicy { file, propose } => {
            propose_rules(context, &file, propose).await
        }
        DecisionsCommand::ProposeProduct {
            product,
            propose: args,
        } => {
            let change = product.change(context).await?;
            propose(context, Kind::Product(change), 0, args).await
        }
        DecisionsCommand::ProposeLimit {
            operator,
            limit,
            propose: args,
        } => {
            let limit = DebtLimit {
                operator_id: operator.unwrap_or_default(),
                sats_max: limit,
            };
            propose(context, Kind::DebtLimit(limit), 0, args).await
        }
        DecisionsCommand::ProposeRelease {
            id,
            from,
            home,
            propose: args,
        } => {
            let release = MemberRelease {
                member_id: id,
                site_id: from,
                home_site_id: home.unwrap_or_default(),
            };
            propose(context, Kind::Release(release), 0, args).await
        }
        DecisionsCommand::ProposeWallet(args) => wallet::propose(context, args).await,
        DecisionsCommand::Approve(args) => approve(context, args).await,
        DecisionsCommand::Pause {
            part,
            reason,
            submit,
        } => {
            let part = FederationPart::from(part).into();
            submit_and_show(context, &submit, &FederationPause { part, reason }).await
        }
        other => {
            let Some((kind, args)) = proposed(other) else {
                return Ok(());
            };
            propose(context, kind, 0, args).await
        }
    }
}

/// What the commands propose that are about people, sites and pauses.
fn proposed(command: DecisionsCommand) -> Option<(Kind, ProposeArgs)> {
    Some(match command {
        DecisionsCommand::ProposeMember {
            id,
            name,
            public_key,
            role,
            status,
            propose,
        } => {
            let mut change = MemberChange {
                member_id: id,
                name: name.unwrap_or_default(),
                key: public_key.map_or_else(Vec::new, |key| key.public.to_vec()),
                roles: role.iter().map(|one| one.id()).collect(),
                ..MemberChange::default()
            };
            if let Some(status) = status {
                change.set_status(status.into());
            }
            (Kind::Member(change), propose)
        }
        DecisionsCommand::ProposeRecovery {
            id,
            public_key,
            propose,
        } => {
            let recovery = KeyRecovery {
                member_id: id,
                key: public_key.public.to_vec(),
            };
            (Kind::Recovery(recovery), propose)
        }
        DecisionsCommand::ProposeSite {
            site,
            operator,
            machine,
            propose,
        } => {
            let owner = SiteOwner {
                site_id: site,
                operator_id: operator,
                machine_ids: machine,
            };
            (Kind::Site(owner), propose)
        }
        DecisionsCommand::ProposeLightning {
            name,
            operator,
            site,
            limit,
            propose,
        } => {
            let terms = LightningTerms {
                node: name,
                operator_id: operator,
                sites: site,
                debt_sats_max: limit,
            };
            (Kind::Lightning(terms), propose)
        }
        DecisionsCommand::ProposeResume { part, propose } => {
            let part = FederationPart::from(part).into();
            (Kind::Resume(FederationResume { part }), propose)
        }
        _ => return None,
    })
}

async fn approve(context: &mut Context, args: IdArgs) -> Result<(), Failure> {
    let known = known(context).await?;
    let open = known.open.iter().find(|one| one.id == args.id);
    let open = open.ok_or_else(|| {
        let message = format!("no proposal {} is open", args.id);
        Failure::not_found("decision.id", message)
    })?;
    let genesis = context.genesis()?;
    let decision = open.decision.clone().unwrap_or_default();
    if decision_id(&cluster_id(genesis), &decision) != args.id {
        return Err(Failure::Unverified {
            rule: "decision.id",
            message: "the node shows other words than this id is of".to_owned(),
        });
    }
    eprint!("{}", words::open(open, &known.rules, genesis));
    confirm_approval(&context.out, args.yes, "decision.approve", "Approve this?")?;
    let decision_id = args.id;
    submit_and_show(context, &args.submit, &DecisionApprove { decision_id }).await
}

/// One proposal for the policy and one for payouts, if the file changes both.
async fn propose_rules(
    context: &mut Context,
    file: &std::path::Path,
    args: ProposeArgs,
) -> Result<(), Failure> {
    let known = known(context).await?;
    let genesis = context.genesis()?;
    let (policy, payouts) = present(&known.rules, genesis);
    let (policy, payouts) = change(file, &policy, &payouts).map_err(|faults| {
        let message = format!("{} {}", file.display(), faults.join("; "));
        Failure::usage("decision.rules", message)
    })?;
    let rules = &known.rules;
    let policy = policy.map(|it| (Kind::Policy(it), rules.policy_since_height));
    let payouts = payouts.map(|it| (Kind::Payouts(it), rules.payouts_since_height));
    let mut proposals = policy.into_iter().chain(payouts).peekable();
    if proposals.peek().is_none() {
        let message = format!("{} names nothing that is not so already", file.display());
        return Err(Failure::usage("decision.rules", message));
    }
    for (kind, since) in proposals {
        propose(context, kind, since, args.clone()).await?;
    }
    Ok(())
}

pub(super) async fn propose(
    context: &mut Context,
    kind: Kind,
    rules_since_height: u64,
    args: ProposeArgs,
) -> Result<(), Failure> {
    if let Kind::Member(change) = &kind {
        let rules = known(context).await?.rules;
        if let Some(warning) =
            dctrl_ui::features::wallet::shortage(&rules, context.genesis()?, Some(change))
        {
            eprintln!("{warning}");
        }
    }
    let (submit, made_at_ms) = args.submit.pinned();
    let decision = Decision {
        kind: Some(kind),
        reason: args.reason,
        // Counted from the request id, so that a repeated request is the same.
        expires_at_ms: made_at_ms + args.valid * DAY_MS,
        rules_since_height,
    };
    let id = decision_id(&cluster_id(context.genesis()?), &decision);
    eprintln!("proposal {id}");
    let decision = Some(decision);
    submit_and_show(context, &submit, &DecisionPropose { decision }).await
}

/// Asks for all pages of them.
pub(crate) async fn known(context: &Context) -> Result<Known, Failure> {
    let mut known = Known::default();
    for event in super::records::all(context, &["decision", "rules"]).await? {
        match event {
            Event::Decision(one) => known.open.extend(one.decision),
            Event::Rules(one) => known.rules = one.rules.unwrap_or_default(),
            _ => {}
        }
    }
    Ok(known)
}
