//! Who may do and see what, asked of one running federation.

mod cast;
pub(crate) mod expected;
mod matrix;
mod proxy;
mod rsa;
mod stolen;
mod streams;
mod traps;
mod vault;

use anyhow::{Context, Result};
use dctrl_testnet::Options;

use crate::stage::Stage;
use cast::Cast;

#[tokio::test(flavor = "multi_thread")]
#[ignore = "starts processes; run by cargo xtask test"]
async fn everybody_can_do_and_see_what_they_may_and_nothing_else() -> Result<()> {
    let mut stage = Stage::init(Options::default()).await?;
    let listeners = stage.with_frames(0)?;
    stage.start().await?;
    let cast = Cast::gather(&stage, listeners).await?;
    matrix::actions(&cast).await.context("actions")?;
    matrix::queries(&cast).await.context("queries")?;
    traps::all(&stage, &cast).await.context("traps")?;
    rsa::all(&stage, &cast).await.context("RSA")?;
    proxy::to_a_node(&stage)
        .await
        .context("a proxy to a node")?;
    proxy::between_programs(&stage)
        .await
        .context("two proxies")?;
    stolen::disk(&stage, &cast).await.context("a stolen disk")?;
    traps::without_a_quorum(&mut stage, &cast)
        .await
        .context("no quorum")?;
    vault::all(&mut stage).await.context("the vault")?;
    stage.end().await
}
