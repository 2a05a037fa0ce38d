//! `dctrl side-chains`

use clap::{Args, Subcommand};
use dctrl_consensus::{BlockHeader, Digest, merkle};
use dctrl_proto::{
    genesis::cluster_id,
    side::{self, anchor_key},
    v1::{
        Anchor, ChainsCreate, GetReadingsRequest, MachineId, ReadingProof, Readings, SideChain,
        SiteId, bus_body::Event,
    },
};
use dctrl_ui::table::Table;
use dctrl_ui::terminal::{safe::printable, text::time};
use prost::Message;
use serde_json::json;

use super::{prove, records};
use crate::{
    context::Context,
    failure::Failure,
    history,
    submit::{SubmitArgs, submit_and_show},
};

/// Side chains, which keep the readings of a site's machines.
#[derive(Debug, Subcommand)]
pub enum ChainsCommand {
    /// List the side chains that you can see, with their latest anchors
    List,
    /// Create a side chain. Its nodes start it automatically
    Create(CreateArgs),
    /// List a machine's readings, newest first
    Readings(ReadingsArgs),
}

/// A new chain.
#[derive(Args, Debug)]
pub struct CreateArgs {
    /// The side chain's name, used as `chain` in the machines' settings
    name: String,
    /// Store readings from the machines at this site and the sites below it
    #[arg(long)]
    site: SiteId,
    /// Run the side chain only on these nodes
    #[arg(long, value_name = "NODE", value_delimiter = ',')]
    nodes: Vec<String>,
    /// Each node listens on its gossip port plus this offset
    #[arg(long, default_value_t = 6)]
    port_offset: u32,
    /// How often new blocks are anchored in the main chain
    #[arg(long, value_name = "TIME", default_value = "60s")]
    anchor_every: humantime::Duration,
    #[command(flatten)]
    submit: SubmitArgs,
}

/// Which readings.
#[derive(Args, Debug)]
pub struct ReadingsArgs {
    /// The side chain
    name: String,
    /// The machine
    machine: MachineId,
    /// Show only readings before this time, such as 2027-01-31T18:00:00Z
    #[arg(long, value_name = "TIME")]
    before: Option<humantime::Timestamp>,
    /// The number of readings to show
    #[arg(long, default_value_t = 20, value_parser = clap::value_parser!(u32).range(1..=1000))]
    limit: u32,
    /// Prove the newest anchored reading in the list. The others come unverified from one node
    #[arg(long)]
    prove: bool,
}

fn folded(id: &str) -> String {
    id.trim().to_lowercase()
}

/// Runs `dctrl side-chains …`.
///
/// # Errors
/// A refusal, a proof that does not hold, or no answer from any node.
pub async fn run(context: &mut Context, command: ChainsCommand) -> Result<(), Failure> {
    match command {
        ChainsCommand::List => {
            let own = |event| {
                if let Event::SideChain(it) = event {
                    Some(it)
                } else {
                    None
                }
            };
            let all: Vec<_> = records::all(context, &["chains"])
                .await?
                .into_iter()
                .filter_map(own)
                .collect();
            context.out.show(&json!({"chains": all}), |_| list(&all))
        }
        ChainsCommand::Create(args) => {
            let create = ChainsCreate {
                name: folded(&args.name),
                site_id: folded(&args.site).into(),
                nodes: args
                    .nodes
                    .iter()
                    .map(|name| name.trim().to_owned())
                    .collect(),
                port_offset: args.port_offset,
                anchor_s: args
                    .anchor_every
                    .as_secs()
                    .max(1)
                    .try_into()
                    .unwrap_or(u32::MAX),
            };
            submit_and_show(context, &args.submit, &create).await
        }
        ChainsCommand::Readings(args) => readings(context, args).await,
    }
}

fn list(all: &[SideChain]) -> String {
    let mut table = Table::new(&["chain", "site", "nodes", ">port", "anchored"]);
    for it in all {
        let anchored = it.anchor.as_ref().map_or("nothing yet".to_owned(), |last| {
            format!("block {} at {}", last.height, time(last.time_ms))
        });
        let port = if it.closed {
            "closed".to_owned()
        } else {
            format!("+{}", it.port_offset)
        };
        table.row([
            it.name.clone(),
            it.site_id.to_string(),
            it.names().join(","),
            port,
            anchored,
        ]);
    }
    if all.is_empty() {
        "no further chains\n".to_owned()
    } else {
        table.to_string()
    }
}

/// The readings that the proof shows to lead to an anchor, and that anchor.
async fn proven(
    context: &Context,
    asked: &GetReadingsRequest,
    proof: ReadingProof,
) -> Result<(Readings, Anchor), Failure> {
    let wrong = || Failure::Unverified {
        rule: "chain.proof",
        message: "the readings do not lead to an anchor of the main chain".to_owned(),
    };
    let term = side::term_name(&asked.chain, proof.term_ms);
    let headers: Result<Vec<_>, _> = proof
        .headers
        .iter()
        .map(|bytes| BlockHeader::decode(bytes))
        .collect();
    let (headers, row, path) = (
        headers.map_err(|_| wrong())?,
        proof.anchor.unwrap_or_default(),
        proof.path.unwrap_or_default(),
    );
    let (first, last) = headers.first().zip(headers.last()).ok_or_else(wrong)?;
    let verifier = context.verifier()?.refreshed(&context.nodes).await;
    prove::check(context, &verifier, &anchor_key(&term, last.index), &row).await?;
    let anchor = Anchor::decode(row.value.as_slice()).map_err(|_| wrong())?;
    let said = Readings::decode(proof.output.as_slice()).map_err(|_| wrong())?;
    let digests: Result<Vec<_>, _> = path
        .path
        .iter()
        .map(|one| one.as_slice().try_into().map(Digest))
        .collect();
    let holds = anchor.header == last.hash().0
        && first.cluster.0.0 == side::id(&cluster_id(context.genesis()?), &term)
        && headers
            .windows(2)
            .all(|pair| pair[1].previous == pair[0].hash())
        && merkle::verify(
            &first.outputs_root,
            &proof.output,
            proof.sub_index as usize,
            path.leaf_count as usize,
            &digests.map_err(|_| wrong())?,
        )
        && said.machine_id == asked.machine_id;
    if holds {
        Ok((said, anchor))
    } else {
        Err(wrong())
    }
}

async fn readings(context: &mut Context, args: ReadingsArgs) -> Result<(), Failure> {
    let since_1970 = args
        .before
        .and_then(|it| it.duration_since(std::time::UNIX_EPOCH).ok());
    let asked = GetReadingsRequest {
        chain: folded(&args.name),
        machine_id: folded(&args.machine).into(),
        before_ms: since_1970.map_or(0, |it| it.as_millis().try_into().unwrap_or(u64::MAX)),
        limit: args.limit,
        prove: args.prove,
    };
    let (list, _) =
        history::any(context, async |node| node.get_readings(asked.clone()).await).await?;
    let list = list.into_inner();
    let proven = match list.proof {
        Some(proof) => Some(proven(context, &asked, proof).await?),
        None if args.prove => {
            return Err(Failure::not_found(
                "chain.anchor",
                "None of these readings is anchored yet.",
            ));
        }
        None => None,
    };
    let shown = proven
        .as_ref()
        .map(|(said, anchor)| json!({"readings": said.readings, "anchor": anchor}));
    context
        .out
        .show(&json!({"readings": list.readings, "proven": shown, "missing_before_ms": list.missing_before_ms}), |_| {
            let mut table = Table::new(&["time", "sensor", ">value", "words"]);
            for one in list.readings.iter().filter_map(|one| one.reading.clone()) {
                table.row([
                    time(one.time_ms),
                    one.sensor,
                    one.value.to_string(),
                    one.words,
                ]);
            }
            let lines = proven.iter().flat_map(|(said, anchor)| {
                said.readings.iter().map(|one| {
                    format!(
                        "proven: {} was {} at {}, anchored at {}\n",
                        printable(&one.sensor),
                        one.value,
                        time(one.time_ms),
                        time(anchor.time_ms)
                    )
                })
            });
            let missing = (list.missing_before_ms > 0).then(|| {
                let since = time(list.missing_before_ms);
                format!("This node lacks some readings from before {since}. Ask another one for those.\n")
            });
            table.to_string() + &lines.chain(missing).collect::<String>()
        })
}
