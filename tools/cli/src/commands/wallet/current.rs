//! Finds out which wallet the federation has now.

use std::time::Duration;

use dctrl_proto::v1::{Genesis, WalletHistory};
use dctrl_proto::wallet::HISTORY_KEY;
use prost::Message;

use crate::{commands::prove, context::Context, failure::Failure};

const TIMEOUT: Duration = Duration::from_secs(5);

/// The genesis with the wallet that the federation has now. A change counts only with a proof that a
/// quorum has signed. Without one, such as on a computer that is kept offline, the genesis stays.
pub(crate) async fn with_current_wallet(context: &Context) -> Result<Genesis, Failure> {
    let mut genesis = context.genesis()?.clone();
    match tokio::time::timeout(TIMEOUT, prove::newest(context, HISTORY_KEY)).await {
        Ok(Ok((_, proof, _))) if proof.present => {
            let wallets: WalletHistory =
                Message::decode(&*proof.value).map_err(anyhow::Error::from)?;
            (genesis.network, genesis.descriptor) = (wallets.network, wallets.descriptor);
        }
        Ok(Ok(_)) => {}
        _ => eprintln!(
            "This is the wallet of the genesis: no node has proven whether it was replaced."
        ),
    }
    Ok(genesis)
}
