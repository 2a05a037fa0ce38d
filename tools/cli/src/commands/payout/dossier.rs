//! A payout as a quorum of nodes has signed it: from the nodes, or from a file
//! for a machine without network.

use std::{fs, ops::ControlFlow, path::Path, time::Duration};

use dctrl_proto::v1::{BusFrame, Payout, PayoutInputs, bus_body::Event};
use serde::{Deserialize, Serialize};

use super::{
    WhichArgs, ask,
    review::{AsOf, newest},
};
use crate::{
    context::Context,
    failure::Failure,
    follow::{Wanted, follow},
    verify::Verified,
};

/// What `kind` of the file says.
const KIND: &str = "dctrl-payout/1";
/// Longest file that is read, bytes: what signers want takes twice its own.
const FILE_BYTES_MAX: u64 = 8 << 20;
/// How long the certified frame may take to arrive.
const FRAME_TIMEOUT: Duration = Duration::from_secs(10);

/// A certified payout.
#[derive(Debug)]
pub(super) struct Dossier {
    /// As it was certified.
    pub(super) payout: Payout,
    /// In which block, and who signed.
    pub(super) as_of: AsOf,
    /// What they signed.
    frame: BusFrame,
    /// What a file has of the transactions that made its inputs; none if nodes
    /// can be asked.
    pub(super) inputs: Option<PayoutInputs>,
    /// One node's warnings about the money behind it. They are not certified, and a file has none.
    pub(super) doubts: Vec<String>,
}

/// The file.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Stored {
    kind: String,
    frame: Framed,
}

/// A frame, and in the same object what made the payout's inputs: programs of before
/// that refuse other fields of the file, but leave this one aside, and a machine
/// without network is the last one to get a new program.
#[derive(Serialize, Deserialize)]
struct Framed {
    #[serde(flatten)]
    frame: BusFrame,
    /// Missing if no node had them, and in files of those programs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    inputs: Option<PayoutInputs>,
}

/// The payout, from where the arguments say.
///
/// # Errors
/// Nobody has it, or it is not certified.
pub(super) async fn open(context: &mut Context, which: &WhichArgs) -> Result<Dossier, Failure> {
    match (&which.file, &which.id) {
        (Some(file), id) => {
            let dossier = read(context, file)?;
            if id.as_ref().is_some_and(|id| *id != dossier.payout.id) {
                let message = format!("{} is of payout {}", file.display(), dossier.payout.id);
                return Err(Failure::usage("payout.file", message));
            }
            Ok(dossier)
        }
        (None, Some(id)) => fetch(context, id).await,
        (None, None) => Err(Failure::usage("payout.id", "name a payout")),
    }
}

async fn fetch(context: &mut Context, id: &str) -> Result<Dossier, Failure> {
    let (shown, doubts) = ask(context, id).await?;
    let txid = newest(&shown)?.txid.clone();
    let steps = shown.history.len();
    let height = shown.history.last().map_or(0, |step| step.height);
    let wanted = Wanted {
        after_height: height.saturating_sub(1),
        topics: vec!["payout".to_owned()],
        ..Wanted::default()
    };
    let mut found = None;
    let search = follow(context, &wanted, |_, verified| {
        let Some(payout) = payout_of(verified) else {
            return Ok(ControlFlow::Continue(()));
        };
        let same = payout.id == id && payout.history.len() >= steps;
        if same && newest(payout).is_ok_and(|version| version.txid == txid) {
            found = Some(Dossier {
                payout: payout.clone(),
                as_of: AsOf::of(verified),
                frame: verified.frame.clone(),
                inputs: None,
                doubts: doubts.clone(),
            });
            return Ok(ControlFlow::Break(()));
        }
        Ok(ControlFlow::Continue(()))
    });
    tokio::time::timeout(FRAME_TIMEOUT, search)
        .await
        .map_err(|_| Failure::Deadline("no node sent the certified payout".to_owned()))??;
    found.ok_or_else(|| Failure::Unreachable("no node sent the certified payout".to_owned()))
}

fn payout_of(verified: &Verified) -> Option<&Payout> {
    match &verified.body.event {
        Some(Event::Payout(changed)) => changed.payout.as_ref(),
        _ => None,
    }
}

fn read(context: &Context, file: &Path) -> Result<Dossier, Failure> {
    let wrong =
        |message: String| Failure::usage("payout.file", format!("{}: {message}", file.display()));
    let length = fs::metadata(file).map_err(|error| wrong(error.to_string()))?;
    if length.len() > FILE_BYTES_MAX {
        return Err(wrong(format!("more than {FILE_BYTES_MAX} bytes")));
    }
    let bytes = fs::read(file).map_err(|error| wrong(error.to_string()))?;
    let stored: Stored =
        serde_json::from_slice(&bytes).map_err(|error| wrong(error.to_string()))?;
    if stored.kind != KIND {
        return Err(wrong(format!("kind {:?}, not {KIND:?}", stored.kind)));
    }
    let Framed { frame, inputs } = stored.frame;
    let verified = context.verifier()?.frame(&frame)?;
    let payout = payout_of(&verified).cloned();
    Ok(Dossier {
        payout: payout.ok_or_else(|| wrong("the frame is of no payout".to_owned()))?,
        as_of: AsOf::of(&verified),
        frame,
        inputs: Some(inputs.unwrap_or_default()),
        doubts: Vec::new(),
    })
}

impl Dossier {
    /// Writes the file that [`open`] reads, with what made the inputs.
    pub(super) fn to_json(&self, inputs: PayoutInputs) -> Result<String, Failure> {
        let stored = Stored::of(self.frame.clone(), inputs);
        Ok(serde_json::to_string_pretty(&stored).map_err(anyhow::Error::from)? + "\n")
    }
}

impl Stored {
    fn of(frame: BusFrame, inputs: PayoutInputs) -> Self {
        let inputs = Some(inputs).filter(|inputs| !inputs.transactions.is_empty());
        Self {
            kind: KIND.to_owned(),
            frame: Framed { frame, inputs },
        }
    }
}

#[cfg(test)]
mod tests {
    use dctrl_proto::v1::MerkleProof;

    use super::*;

    /// The file as programs know it that know nothing of inputs.
    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    #[serde(deny_unknown_fields)]
    struct Before {
        kind: String,
        frame: BusFrame,
    }

    #[test]
    fn programs_of_before_and_of_today_read_each_others_files() {
        let before = Before {
            kind: KIND.to_owned(),
            frame: BusFrame {
                body: vec![1, 2],
                proof: Some(MerkleProof {
                    leaf_count: 2,
                    path: vec![vec![3; 32]],
                }),
                certificate: vec![4],
            },
        };
        let inputs = PayoutInputs {
            height: 0,
            transactions: vec![vec![5, 6]],
        };
        let today = Stored::of(before.frame.clone(), inputs.clone());
        let text = serde_json::to_string(&today).unwrap();
        assert_eq!(serde_json::from_str::<Before>(&text).unwrap(), before);
        let read = |text: &str| serde_json::from_str::<Stored>(text).unwrap().frame;
        assert_eq!(read(&text).inputs, Some(inputs));
        let text = serde_json::to_string(&before).unwrap();
        assert_eq!(read(&text).frame, before.frame);
        assert_eq!(read(&text).inputs, None);
    }
}
