//! Exports one version of a contract as a file that can be verified on its own.
//!
//! The parties' signatures prove the text. A frame that a quorum of nodes has signed proves whose
//! keys they were.

use std::ops::ControlFlow;
use std::path::Path;
use std::time::Duration;

use dctrl_proto::genesis::cluster_id;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{BusBody, BusFrame, ContractTerms, ContractVersion};
use prost::Message;
use serde::{Deserialize, Serialize};

use crate::context::{Context, genesis_of, settings, verifier_of};
use crate::failure::Failure;
use crate::follow::{Wanted, follow};
use crate::options::Global;
use crate::output::Output;
use crate::sheets;
use crate::verify::Signatures;

/// For the frame, which is stored and needs no waiting.
const FRAME_LIMIT: Duration = Duration::from_secs(10);

#[derive(Deserialize, Serialize)]
struct Copy {
    /// In hexadecimal.
    cluster: String,
    contract_id: String,
    version: ContractVersion,
    /// Missing if no node keeps that block any more.
    frame: Option<BusFrame>,
}

#[derive(Serialize)]
struct Checked {
    contract_id: String,
    version: ContractVersion,
    /// Missing if nothing says whose the keys are.
    attested: Option<Signatures>,
}

fn wrong(message: impl Into<String>) -> Failure {
    Failure::Unverified {
        rule: "contract.copy",
        message: message.into(),
    }
}

pub(super) fn check(cluster: &[u8], id: &str, version: &ContractVersion) -> Result<(), Failure> {
    dctrl_ledger::verify_contract(cluster, id, version).map_err(|refusal| wrong(refusal.message))
}

/// Whether an event says that exactly this version was agreed.
fn attests(body: &BusBody, id: &str, version: &ContractVersion) -> bool {
    let certified = ContractVersion {
        document: Vec::new(),
        salts: Vec::new(),
        // The event has the texts as they were signed.
        terms: ContractTerms::decode(version.document.as_slice()).ok(),
        ..version.clone()
    };
    matches!(&body.event, Some(Event::Contract(it)) if it.id == id && it.agreed().any(|one| *one == certified))
}

pub(super) async fn export(
    context: &mut Context,
    id: &str,
    number: Option<u32>,
    file: &Path,
) -> Result<(), Failure> {
    let contract = super::checked(context, id, 0)
        .await?
        .reply
        .contract
        .unwrap_or_default();
    let number = number
        .or_else(|| contract.agreed().next_back().map(|one| one.number))
        .unwrap_or_default();
    let versions = super::checked(context, id, number).await?.reply.versions;
    let version = versions
        .into_iter()
        .find(|one| one.number == number && one.agreed_height > 0);
    let version = version
        .ok_or_else(|| Failure::not_found("contract.version", "no such version is agreed"))?;
    super::require_readable(&version)?;
    let wanted = Wanted {
        after_height: version.agreed_height - 1,
        topics: vec!["contract".to_owned()],
        ..Wanted::default()
    };
    let mut frame = None;
    let found = follow(context, &wanted, |_, certified| {
        frame = attests(&certified.body, id, &version).then(|| certified.frame.clone());
        Ok(
            if frame.is_some() || certified.body.height > version.agreed_height {
                ControlFlow::Break(())
            } else {
                ControlFlow::Continue(())
            },
        )
    });
    if !matches!(tokio::time::timeout(FRAME_LIMIT, found).await, Ok(Ok(()))) || frame.is_none() {
        eprintln!(
            "warning: no node gave the block in which it was agreed: the file proves the signatures, but not whose the keys are"
        );
    }
    let copy = Copy {
        cluster: hex::encode(cluster_id(context.genesis()?)),
        contract_id: id.to_owned(),
        version,
        frame,
    };
    let text = serde_json::to_string_pretty(&copy).map_err(anyhow::Error::from)? + "\n";
    std::fs::write(file, text)
        .map_err(|error| Failure::usage("output.file", format!("{}: {error}", file.display())))?;
    let said =
        serde_json::json!({"file": file, "version": number, "attested": copy.frame.is_some()});
    context.out.show(&said, |_| {
        format!(
            "version {number} is in {}; `dctrl contracts verify` checks it\n",
            file.display()
        )
    })
}

pub(super) fn verify(global: &Global, file: &Path) -> Result<(), Failure> {
    let unfit = |why: &dyn std::fmt::Display| {
        Failure::usage(
            "input.file",
            format!("{} is no exported contract: {why}", file.display()),
        )
    };
    let copy: Copy = serde_json::from_str(&sheets::read(file, dctrl_import::text)?)
        .map_err(|error| unfit(&error))?;
    let cluster = hex::decode(&copy.cluster).map_err(|error| unfit(&error))?;
    check(&cluster, &copy.contract_id, &copy.version)?;
    let (config, mut attested) = (settings(global)?, None);
    let genesis = genesis_of(&config)?;
    if genesis
        .iter()
        .any(|genesis| cluster_id(genesis)[..] != cluster)
    {
        return Err(wrong("it is of another federation than your genesis file"));
    }
    if let Some((genesis, frame)) = genesis.zip(copy.frame) {
        let certified = verifier_of(&config, &genesis)?.frame(&frame)?;
        if !attests(&certified.body, &copy.contract_id, &copy.version) {
            return Err(wrong(
                "the federation has told of another version, or of other signers",
            ));
        }
        attested = Some(certified.signatures);
    } else if copy.version.signatures.is_empty() {
        return Err(wrong(
            "nobody has signed it, and without the federation's block and its genesis file nothing else speaks for it",
        ));
    }
    Output::stdout(global.json).show(&Checked { contract_id: copy.contract_id, version: copy.version, attested }, |it| {
        let key = |one: &dctrl_proto::v1::ContractSignature| format!("signed with the key {}\n", hex::encode(one.key.clone().unwrap_or_default().key));
        let whose = it.attested.map_or_else(
            || "NOT CHECKED: whose the keys are, and that all parties have signed; that takes the federation's block and genesis file".to_owned(),
            |signatures| format!("whose the keys are, and that it was agreed: {signatures}"),
        );
        format!("the text and all signatures hold\n{}{}{whose}\n", super::version(&it.version), it.version.signatures.iter().map(key).collect::<String>())
    })
}
