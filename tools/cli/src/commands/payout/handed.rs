//! A payout's PSBT as it is handed to signers: what the federation has ordered,
//! with the wallet's extended keys and the transactions that made its inputs.
//!
//! Those come from any node, or with the certified payout from a file. Nobody is
//! trusted with them: they must hash to what the payout spends.

use std::{collections::BTreeSet, time::Duration};

use bitcoin::{Psbt, consensus};
use dctrl_proto::v1::{GetPayoutRequest, PayoutInputs};
use dctrl_wallet::{PSBT_BYTES_MAX, Wallet, add_previous};

use super::dossier::Dossier;
use crate::{context::Context, failure::Failure};

/// How long a node may take to ask its bitcoin backend for all of them.
const LOOK_UP_TIMEOUT: Duration = Duration::from_secs(30);

/// The PSBT with all that signers want. If nobody has the transactions, it goes
/// without them, and standard error says who refuses it then.
///
/// # Errors
/// UNVERIFIED: an input is not worth what the payout says.
pub(super) async fn complete(
    context: &Context,
    wallet: &Wallet,
    ordered: &Psbt,
    dossier: &Dossier,
) -> Result<Psbt, Failure> {
    let mut psbt = wallet.for_signers(ordered);
    let lacks = match &dossier.inputs {
        Some(kept) => add(&mut psbt, kept)?,
        None => look_up(context, &dossier.payout.id, &mut psbt).await?,
    };
    if let Some(why) = lacks {
        eprintln!(
            "without the transactions that made its inputs ({why}): Ledger, Trezor, KeepKey and \
             BitBox02 refuse it then"
        );
    }
    Ok(psbt)
}

/// Adds them; or why they are left out.
fn add(psbt: &mut Psbt, inputs: &PayoutInputs) -> Result<Option<String>, Failure> {
    let missing =
        add_previous(psbt, &inputs.transactions).map_err(|wrong| Failure::Unverified {
            rule: "payout.inputs",
            message: wrong.to_string(),
        })?;
    if let Some(txid) = missing.first() {
        return Ok(Some(format!("{txid} is not among them")));
    }
    let length = psbt.serialize().len();
    if length <= PSBT_BYTES_MAX {
        return Ok(None);
    }
    for input in &mut psbt.inputs {
        input.non_witness_utxo = None;
    }
    let most = PSBT_BYTES_MAX;
    Ok(Some(format!(
        "with them it has {length} bytes, more than {most}"
    )))
}

/// Adds them from the first node that really has them; or why none has.
async fn look_up(context: &Context, id: &str, psbt: &mut Psbt) -> Result<Option<String>, Failure> {
    let mut last = "there is no node".to_owned();
    for (url, mut client) in context.nodes.iter() {
        let request = GetPayoutRequest { id: id.to_owned() };
        let asked = client.get_payout_inputs(request);
        let why = match tokio::time::timeout(LOOK_UP_TIMEOUT, asked).await {
            Ok(Ok(answer)) => match add(psbt, answer.get_ref())? {
                Some(why) => why,
                None => return Ok(None),
            },
            Ok(Err(status)) => Failure::from(status).to_string(),
            Err(_) => format!("no answer in {LOOK_UP_TIMEOUT:?}"),
        };
        last = format!("{url}: {why}");
    }
    Ok(Some(last))
}

/// The transactions that are in it, each once, to be kept with the payout.
pub(super) fn inputs(psbt: &Psbt) -> PayoutInputs {
    let made = psbt.inputs.iter();
    let made = made.filter_map(|input| input.non_witness_utxo.as_ref());
    let transactions: BTreeSet<Vec<u8>> = made.map(consensus::serialize).collect();
    PayoutInputs {
        height: 0,
        transactions: transactions.into_iter().collect(),
    }
}
