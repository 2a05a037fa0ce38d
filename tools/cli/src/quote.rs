//! A quote that may be paid: its address is shown only when a quorum has
//! signed it and it really belongs to the federation's wallet.

use std::{ops::ControlFlow, str::FromStr, time::Duration};

use bitcoin::Network;
use dctrl_proto::v1::{Genesis, MachineId, Stage, Vend, VendState, bus_body::Event};
use dctrl_ui::format::money;
use miniscript::{Descriptor, DescriptorPublicKey};
use serde::Serialize;

use crate::{
    context::Context,
    failure::Failure,
    follow::{Wanted, follow},
    output::Answered,
    submit::Outcome,
    verify::{Signatures, Verified},
};

/// How long the certified frame of a final quote may take to arrive.
pub(crate) const FRAME_TIMEOUT: Duration = Duration::from_secs(10);

/// A certified quote.
#[derive(Debug, Serialize)]
pub struct Quote {
    /// The vend as the federation signed it.
    pub vend: Vend,
    /// BIP-21, with the Lightning invoice if there is one.
    pub uri: String,
    /// Who signed.
    #[serde(rename = "final")]
    pub signatures: Signatures,
    /// The action's id in hexadecimal.
    pub action_id: String,
    /// The request id in hexadecimal, for `--request-id`.
    pub request_id: String,
    /// The secret with which a guest spends their credit. Nobody else knows it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub claim_code: Option<String>,
}

/// The vend that a frame is about.
pub(crate) fn vend_of(verified: &Verified) -> Option<&Vend> {
    match &verified.body.event {
        Some(Event::Vend(changed)) => changed.vend.as_ref(),
        _ => None,
    }
}

/// Fetches the certified frame behind a final quote and checks its address.
/// None if the caller did not wait until the quote was final.
///
/// # Errors
/// If no node brings the frame, or the address is not the federation's.
pub async fn certified(
    context: &mut Context,
    machine: &MachineId,
    outcome: &Answered<Outcome>,
) -> Result<Option<Answered<Quote>>, Failure> {
    let reply = &outcome.reply.reply;
    let Some(receipt) = reply
        .receipt
        .as_ref()
        .filter(|_| reply.stage() == Stage::Final)
    else {
        return Ok(None);
    };
    let wanted = Wanted {
        after_height: receipt.height.saturating_sub(1),
        topics: vec![format!("vend.{machine}")],
        vend_id: receipt.subject.clone(),
        patient: false,
        decrypted: false,
    };
    let mut found = None;
    let search = follow(context, &wanted, |_, verified| {
        // Only from Reserved on is a unit held for whoever pays.
        let reserved =
            |vend: &&Vend| vend.id == receipt.subject && vend.state() != VendState::Quoted;
        match vend_of(verified).filter(reserved) {
            Some(vend) => {
                found = Some((vend.clone(), verified.signatures));
                Ok(if vend.awaits_invoice() {
                    ControlFlow::Continue(())
                } else {
                    ControlFlow::Break(())
                })
            }
            None => Ok(ControlFlow::Continue(())),
        }
    });
    let searched = tokio::time::timeout(FRAME_TIMEOUT, search).await;
    // Without its invoice, a quote can still be paid.
    if found.is_none() {
        searched
            .map_err(|_| Failure::Deadline("no node sent the certified quote".to_owned()))??;
    }
    let Some((vend, signatures)) = found else {
        return Err(Failure::Unreachable(
            "no node sent the certified quote".to_owned(),
        ));
    };
    check_issued(context, vend.address_index, &vend.address).await?;
    Ok(Some(Answered {
        reply: Quote {
            uri: money::unified(&vend.address, vend.price_sats, vend.bolt11()),
            vend,
            signatures,
            action_id: hex::encode(&reply.action_id),
            request_id: outcome.reply.request_id.clone(),
            claim_code: None,
        },
        answered_by: outcome.answered_by.clone(),
    }))
}

/// An address that a quorum has just signed must be of the genesis's wallet, or of the one that has
/// been decided on since.
pub(crate) async fn check_issued(
    context: &Context,
    index: u32,
    given: &str,
) -> Result<(), Failure> {
    if check_address(context.genesis()?, index, given).is_ok() {
        return Ok(());
    }
    check_address(
        &crate::commands::wallet::with_current_wallet(context).await?,
        index,
        given,
    )
}

/// The address must be the wallet's own at its index.
fn check_address(genesis: &Genesis, index: u32, given: &str) -> Result<(), Failure> {
    let wrong = |message: String| Failure::Unverified {
        rule: "quote.address",
        message,
    };
    let derived = address(genesis, index).map_err(|error| wrong(format!("{error:#}")))?;
    if derived == given {
        Ok(())
    } else {
        Err(wrong(format!(
            "{given} is not the federation's address {index}"
        )))
    }
}

fn address(genesis: &Genesis, index: u32) -> anyhow::Result<String> {
    let network = Network::from_str(&genesis.network)?;
    let descriptor = Descriptor::<DescriptorPublicKey>::from_str(&genesis.descriptor)?;
    Ok(descriptor
        .at_derivation_index(index)?
        .address(network)?
        .to_string())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testnet::wallet::Wallet;

    #[test]
    fn an_address_outside_the_wallet_is_refused() {
        let wallet = Wallet::from_seeds(&[[1; 32], [2; 32], [3; 32]]).unwrap();
        let genesis = Genesis {
            network: "regtest".into(),
            descriptor: wallet.descriptor,
            ..Genesis::default()
        };
        let own = address(&genesis, 7).unwrap();
        assert!(own.starts_with("bcrt1q"));
        check_address(&genesis, 7, &own).unwrap();
        assert!(matches!(
            check_address(&genesis, 8, &own),
            Err(Failure::Unverified {
                rule: "quote.address",
                ..
            })
        ));
    }
}
