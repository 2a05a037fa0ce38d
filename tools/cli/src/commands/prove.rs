//! `dctrl prove`: proves a record, or its absence, with a quorum's signatures.

use clap::{Args, ValueEnum};
use dctrl_consensus::BlockHeader;
use dctrl_proto::v1::{
    Account, GetProofRequest, Member, Payout, Product, RowProof, SignedSats, Vend,
};
use dctrl_ui::terminal::{
    safe::printable,
    text::{signed_sats, time},
};
use prost::Message;
use serde::Serialize;
use serde_json::{Value, json};

use crate::{
    context::Context,
    failure::Failure,
    nodes::QUERY_TIMEOUT,
    verify::{Signatures, Verifier},
};

/// Which record.
#[derive(Args, Debug)]
pub struct ProveArgs {
    /// The kind of record
    #[arg(value_enum, ignore_case = true)]
    kind: Kind,
    /// The record's id. For a tab, give the member's id, and for an account, its name
    id: String,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum Kind {
    Tab,
    Member,
    #[value(name = "sale")]
    Vend,
    Payout,
    Product,
    Account,
}

#[derive(Serialize)]
struct Proven {
    key: String,
    present: bool,
    record: Value,
    height: u64,
    time_ms: u64,
    #[serde(rename = "final")]
    signatures: Signatures,
}

/// The block behind which the row with this key was as the proof says, and who signed it.
pub(crate) async fn check(
    context: &Context,
    verifier: &Verifier,
    key: &str,
    proof: &RowProof,
) -> Result<(BlockHeader, Signatures), Failure> {
    verifier.prepare(&context.nodes, &proof.certificate).await;
    let (header, signatures) = verifier.certificate(&proof.certificate)?;
    if proof.key != key || proof.state_digest() != Some(header.state_digest.0) {
        return Err(Failure::Unverified {
            rule: "row.proof",
            message: format!("what is said of {key} is not in the state that was signed"),
        });
    }
    Ok((header, signatures))
}

fn record(kind: Kind, value: &[u8]) -> Result<Value, prost::DecodeError> {
    Ok(match kind {
        Kind::Tab => json!({"balance_sats": -Account::decode(value)?.balance_sats}),
        Kind::Account => json!(Account::decode(value)?),
        Kind::Member => json!(Member::decode(value)?),
        Kind::Vend => json!(Vend::decode(value)?),
        Kind::Payout => json!(Payout::decode(value)?),
        Kind::Product => json!(Product::decode(value)?),
    })
}

/// A proof with the block that it is for, and why other nodes gave none.
type Newest = ((BlockHeader, Signatures), RowProof, Vec<(String, Failure)>);

/// The newest proof of a row. All nodes are asked, since one alone could show a state of the past.
pub(crate) async fn newest(context: &Context, key: &str) -> Result<Newest, Failure> {
    let verifier = context.verifier()?.refreshed(&context.nodes).await;
    let (mut all, mut failures) = (Vec::new(), Vec::new());
    for (url, mut client) in context.nodes.iter() {
        let proven = async {
            let asked = tokio::time::timeout(
                QUERY_TIMEOUT,
                client.get_proof(GetProofRequest {
                    key: key.to_owned(),
                }),
            )
            .await;
            let proof = asked
                .map_err(|_| Failure::Unreachable("no answer in time".to_owned()))??
                .into_inner();
            Ok((check(context, &verifier, key, &proof).await?, proof))
        };
        match proven.await {
            Ok(proven) => all.push(proven),
            Err(failure) => failures.push((url.to_string(), failure)),
        }
    }
    failures.sort_by_key(|(_, failure): &(_, Failure)| failure.is_unavailable());
    let Some(((header, signatures), proof)) =
        all.into_iter().max_by_key(|((header, _), _)| header.index)
    else {
        return Err(failures.into_iter().next().map_or_else(
            || Failure::Unreachable("no node is named".to_owned()),
            |(_, failure)| failure,
        ));
    };
    Ok(((header, signatures), proof, failures))
}

/// Runs `dctrl prove`.
///
/// # Errors
/// If no node gives a valid proof.
pub async fn run(context: &mut Context, args: ProveArgs) -> Result<(), Failure> {
    let table = [
        "account/liability:tab:",
        "member/",
        "vend/",
        "payout/",
        "product/",
        "account/",
    ][args.kind as usize];
    let key = format!("{table}{}", args.id.trim().to_lowercase());
    let ((header, signatures), proof, failures) = newest(context, &key).await?;
    for (url, failure) in failures {
        eprintln!("{url}: {failure}");
    }
    let is_shown = proof.present || matches!(args.kind, Kind::Tab);
    let record = if is_shown {
        record(args.kind, &proof.value).map_err(anyhow::Error::from)?
    } else {
        Value::Null
    };
    let proven = Proven {
        key,
        present: proof.present,
        record,
        height: header.index,
        time_ms: header.time.as_millis(),
        signatures,
    };
    context.out.show(&proven, |it| human(args.kind, it))
}

fn human(kind: Kind, it: &Proven) -> String {
    let what = match kind {
        Kind::Tab => format!(
            "the tab has {}",
            signed_sats(SignedSats(
                it.record["balance_sats"].as_i64().unwrap_or_default()
            ))
        ),
        _ if it.present => format!("{:#}", it.record)
            .lines()
            .map(printable)
            .collect::<Vec<_>>()
            .join("\n"),
        _ => format!("there is no {}", printable(&it.key)),
    };
    format!(
        "{what}\nbehind block {} of {}, {}\n",
        it.height,
        time(it.time_ms),
        it.signatures
    )
}
