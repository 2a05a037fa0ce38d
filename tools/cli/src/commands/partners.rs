//! `dctrl partners`

use std::{ops::ControlFlow, path::PathBuf};

use clap::{Args, Subcommand};
use dctrl_host::clock::now_ms;
use dctrl_ledger::replay;
use dctrl_proto::{
    genesis::cluster_id,
    v1::{
        ListNodesRequest, Partner, PartnerAgree, PartnerAsk, PartnerCard, PartnerTerms, Sats,
        bus_body::Event, decision::Kind,
    },
};
use dctrl_ui::{
    features::partner,
    parse,
    terminal::{safe::printable, text::sats},
};
use serde_json::json;

use super::{
    decisions::{ProposeArgs, propose},
    records,
};
use crate::{
    context::Context,
    failure::Failure,
    follow::{Wanted, follow},
    submit::{SubmitArgs, submit},
};

/// Other federations, whose members are guests here while ours are guests there.
#[derive(Debug, Subcommand)]
pub enum PartnersCommand {
    /// List partner contracts with their terms, guests and amounts due
    List,
    /// Write this federation's card, a file with the details that a partner needs
    Card(CardArgs),
    /// Propose your side of a contract, or a change to its terms
    Propose(AgreeArgs),
    /// Ask a partner for the figures in its books, and wait for the answer or the deadline
    Ask(Which),
}

/// One partner.
#[derive(Args, Debug)]
pub struct Which {
    /// The partner's id in your federation
    #[arg(value_parser = id)]
    partner: String,
    #[command(flatten)]
    submit: SubmitArgs,
}

/// The own card.
#[derive(Args, Debug)]
pub struct CardArgs {
    /// The file to write
    file: PathBuf,
    /// The address at which partners reach a node's `partners.listen`; list all nodes that have one
    #[arg(long, value_name = "HOST:PORT", value_delimiter = ',', required = true)]
    endpoint: Vec<String>,
    /// URL of the web pages for guests (default: the first URL in the `pages` setting)
    #[arg(long, value_name = "URL")]
    pages: Option<String>,
}

/// This side's half.
#[derive(Args, Debug)]
pub struct AgreeArgs {
    /// The id to give the partner in your federation, such as north
    #[arg(value_parser = id)]
    partner: String,
    /// The partner's card file
    card: PathBuf,
    /// The most that the partner may owe, in sats
    #[arg(long, value_name = "SATS", value_parser = parse::sats)]
    credit: Sats,
    /// How long to wait for the partner's answers
    #[arg(long, value_name = "TIME", default_value = "120s")]
    deadline: humantime::Duration,
    /// How long the partner's members keep access when nothing is heard from the partner
    #[arg(long, value_name = "TIME", default_value = "60s")]
    silence: humantime::Duration,
    #[command(flatten)]
    propose: ProposeArgs,
}

pub(super) fn id(text: &str) -> Result<String, std::convert::Infallible> {
    Ok(text.trim().to_lowercase())
}

/// Runs `dctrl partners …`.
///
/// # Errors
/// A refusal, a deadline, or no answer from any node.
pub async fn run(context: &mut Context, command: PartnersCommand) -> Result<(), Failure> {
    match command {
        PartnersCommand::List => {
            let all = all(context).await?;
            context.out.show(&json!({"partners": all}), |_| {
                if all.is_empty() {
                    "no partners\n".to_owned()
                } else {
                    all.iter().map(human).collect()
                }
            })
        }
        PartnersCommand::Card(args) => card(context, args).await,
        PartnersCommand::Propose(args) => agree(context, args).await,
        PartnersCommand::Ask(it) => ask(context, it).await,
    }
}

pub(super) async fn all(context: &Context) -> Result<Vec<Partner>, Failure> {
    let own = |event| {
        if let Event::Partner(it) = event {
            Some(it)
        } else {
            None
        }
    };
    Ok(records::all(context, &["partner"])
        .await?
        .into_iter()
        .filter_map(own)
        .collect())
}

fn human(it: &Partner) -> String {
    let needs = partner::needs(it, now_ms())
        .into_iter()
        .map(|words| ("Needs you".to_owned(), words));
    let rows = partner::rows(it)
        .into_iter()
        .chain(needs)
        .map(|(name, words)| format!("  {:9}  {}\n", name.to_lowercase(), printable(&words)));
    format!(
        "{} {}\n{}",
        printable(&it.id),
        printable(it.name()),
        rows.collect::<String>()
    )
}

async fn card(context: &mut Context, args: CardArgs) -> Result<(), Failure> {
    let listed = context
        .nodes
        .query(async |mut client| client.list_nodes(ListNodesRequest {}).await);
    let (listed, genesis) = (listed.await?.reply, context.genesis()?);
    let nodes = listed.roster.unwrap_or_default();
    let verifier = context.verifier()?;
    let roster = match replay::roster(nodes.number, &nodes.nodes) {
        Some(roster) if verifier.knows(&context.nodes, &roster).await => roster,
        _ => {
            return Err(Failure::Unverified {
                rule: "partner.roster",
                message: "the nodes that are listed do not follow from the genesis".to_owned(),
            });
        }
    };
    let pages = args
        .pages
        .or_else(|| context.config.pages.first().cloned())
        .unwrap_or_default();
    let card = PartnerCard {
        name: genesis.name.clone(),
        cluster: cluster_id(genesis).to_vec(),
        network: genesis.network.clone(),
        roster: roster.encode(),
        endpoints: args
            .endpoint
            .iter()
            .map(|one| one.trim().trim_start_matches("tcp://").to_owned())
            .collect(),
        pages_url: pages.trim().trim_end_matches('/').to_owned(),
    };
    let written = std::fs::write(&args.file, format!("{:#}\n", json!(card)));
    written.map_err(|error| {
        Failure::usage("partner.card", format!("{}: {error}", args.file.display()))
    })?;
    context
        .out
        .show(&json!({"fingerprint": card.fingerprint()}), |_| {
            format!(
                "Send {} to the other federation, and read this to them by another way:\n{}\n",
                args.file.display(),
                card.fingerprint()
            )
        })
}

async fn agree(context: &mut Context, args: AgreeArgs) -> Result<(), Failure> {
    let unfit = |why: String| {
        Failure::usage(
            "partner.card",
            format!(
                "{} is no card, as `dctrl partners card` writes it: {why}",
                args.card.display()
            ),
        )
    };
    let text = dctrl_import::text(&crate::local::read(&args.card, 1 << 20)?)
        .map_err(|why| unfit(why.to_string()))?
        .to_string();
    let card: PartnerCard = serde_json::from_str(&text).map_err(|why| unfit(why.to_string()))?;
    if card.roster.is_empty() {
        return Err(unfit("it names no nodes".to_owned()));
    }
    let seconds = |time: humantime::Duration| time.as_secs().max(1).try_into().unwrap_or(u32::MAX);
    let terms = PartnerTerms {
        credit_sats_max: args.credit,
        deadline_s: seconds(args.deadline),
        silence_s: seconds(args.silence),
    };
    let agree = PartnerAgree {
        id: args.partner,
        card: Some(card),
        terms: Some(terms),
    };
    eprintln!("{}", printable(&partner::agree(&agree).join("; ")));
    propose(context, Kind::Partner(agree), 0, args.propose).await
}

async fn ask(context: &mut Context, which: Which) -> Result<(), Failure> {
    let partner_id = which.partner;
    let asked = submit(
        context,
        &which.submit,
        &PartnerAsk {
            partner_id: partner_id.clone(),
        },
    )
    .await?;
    let receipt = asked.reply.reply.receipt.unwrap_or_default();
    let wanted = Wanted {
        after_height: receipt.height,
        topics: vec!["call".to_owned()],
        patient: true,
        ..Wanted::default()
    };
    follow(context, &wanted, |out, frame| {
        let call = match &frame.body.event {
            Some(Event::Call(it)) if it.partner_id == partner_id && it.number.to_string() == receipt.subject => it,
            _ => return Ok(ControlFlow::Continue(())),
        };
        let waited_ms = frame.body.time_ms - call.asked_ms;
        let answer = call.answer.ok_or_else(|| Failure::Deadline(format!("{partner_id} has not answered in {} s", waited_ms / 1000)))?;
        out.show(call, |_| {
            let contract = if answer.in_force { "in force" } else { "not in force" };
            format!("{partner_id} answers after {waited_ms} ms: the contract is {contract}; it has sent {} and received {}\n", sats(answer.sent_sats), sats(answer.received_sats))
        })?;
        Ok(ControlFlow::Break(()))
    })
    .await
}
