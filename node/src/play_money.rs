//! Pays on a simulated chain, for whoever tries the pages.

use std::{sync::Arc, time::Duration};

use dctrl_proto::v1::{
    Sats, SimMineRequest, SimPayRequest, simulated_chain_client::SimulatedChainClient,
};
use dctrl_web::PlayMoney;

/// A block follows so long after a payment: people see both steps.
const BLOCK_AFTER: Duration = Duration::from_secs(2);

/// Pays from nothing, and finds the next block.
pub(crate) fn payer(url: String) -> PlayMoney {
    Arc::new(move |address, amount_sats| {
        let url = url.clone();
        Box::pin(async move {
            let silent = |error| format!("The simulated chain does not answer: {error}.");
            let mut chain = SimulatedChainClient::connect(url).await.map_err(silent)?;
            let payment = SimPayRequest {
                address,
                amount_sats: Sats(amount_sats),
            };
            let paid = chain.pay(payment).await;
            paid.map_err(|status| status.message().to_owned())?;
            tokio::spawn(async move {
                tokio::time::sleep(BLOCK_AFTER).await;
                if let Err(status) = chain.mine(SimMineRequest { blocks: 1 }).await {
                    tracing::warn!(%status, "no block follows a payment with play money");
                }
            });
            Ok(())
        })
    })
}
