//! What goes wrong with a payment by Lightning, and costs the buyer nothing.

use anyhow::{Context, Result, ensure};
use dctrl_proto::v1::{InvoiceState, Sats, Vend, VendState};

use crate::{
    federation::{Federation, MACHINE, SLOT_SATS},
    journey::{browser::Browser, kiosk::slot},
    lightning::{LIMIT, Lightning, SITE, ended},
    wait::until,
};

/// Settings of the agent.
pub(super) const JAM: (&str, &str) = ("DCTRL_AGENT__ACTUATOR__PHYSICS", "jam");
pub(super) const SENSOR: (&str, &str) = ("DCTRL_AGENT__ACTUATOR__FAKE_SENSOR", "true");

async fn doctor_says(federation: &Federation, words: &str) -> Result<()> {
    until(
        LIMIT,
        format!("`dctrl doctor` to say {words:?}"),
        async || {
            let said = federation.cli().line("doctor").await?.to_string();
            ensure!(said.contains(words), "{said}");
            Ok(Some(()))
        },
    )
    .await
}

/// A quote has its address only, and the operator is told why.
pub(super) async fn no_invoice(federation: &Federation, why: &str) -> Result<()> {
    let vend = federation.quote(SLOT_SATS).await?;
    ensure!(
        vend.bolt11().is_none() && !vend.address.is_empty(),
        "{vend:?}"
    );
    doctor_says(federation, why).await
}

/// Starts the agent anew, and waits for its heartbeat.
pub(super) async fn restart_agent(
    federation: &mut Federation,
    settings: &[(&str, &str)],
) -> Result<()> {
    federation.kill_agent();
    let client = federation.client()?;
    let heard = async || {
        anyhow::Ok(
            client
                .machine(MACHINE)
                .await?
                .machine
                .unwrap_or_default()
                .heartbeat_at_ms,
        )
    };
    let before = heard().await?;
    federation.start_agent(settings)?;
    until(LIMIT, "the agent's heartbeat", async || {
        Ok((heard().await? > before).then_some(()))
    })
    .await
}

/// Pays, and sees to it that the wallet has as much as before.
async fn comes_back(lightning: &Lightning, invoice: &str) -> Result<()> {
    let has = async || {
        anyhow::Ok(lightning.wallet.status().await?["channels"][0]["outbound_sats"].take())
    };
    let before = has().await?;
    let said = lightning
        .wallet
        .run(&["pay", invoice])
        .await
        .err()
        .context("the money was taken")?;
    ensure!(
        format!("{said:#}").contains("the money is back"),
        "{said:#}"
    );
    until(LIMIT, "the wallet to be as before", async || {
        Ok((has().await? == before).then_some(()))
    })
    .await
}

/// How much has gone back. Before that, the machine is silent.
pub(super) async fn jam(
    federation: &mut Federation,
    lightning: &Lightning,
    screen: &Browser<'_>,
) -> Result<u64> {
    federation.kill_agent();
    no_invoice(federation, "Machine m1 did not answer").await?;

    restart_agent(federation, &[JAM, SENSOR]).await?;
    screen.open(&federation.screen_url()).await?;
    screen.touch(&slot()).await?;
    screen.read("svg.qr").await?;
    comes_back(lightning, &screen.scan().await?).await?;
    screen.shows("go back to your wallet").await?;
    screen.check_page("lightning-jam").await?;
    let newest = federation
        .client()?
        .vends(MACHINE)
        .await?
        .into_iter()
        .next();
    let vend = ended(federation, &newest.context("no vend")?.id).await?;
    let invoice = vend.lightning.unwrap_or_default();
    let is_back = invoice.state() == InvoiceState::Returned && vend.credited_sats == Sats::ZERO;
    ensure!(is_back && invoice.preimage.is_empty(), "{invoice:?}");
    // Slow enough for a node to die meanwhile.
    restart_agent(federation, &[("DCTRL_AGENT__ACTUATOR__PULSE_MS", "2000")]).await?;
    Ok(vend.returned_sats.0)
}

async fn bill(federation: &Federation) -> Result<(String, String)> {
    let vend = federation.quote(SLOT_SATS).await?;
    let invoice = vend
        .bolt11()
        .with_context(|| format!("no invoice: {:?}", vend.lightning))?;
    Ok((vend.id.clone(), invoice.to_owned()))
}

pub(super) async fn cancelled(federation: &Federation, lightning: &Lightning) -> Result<()> {
    let (id, invoice) = bill(federation).await?;
    federation
        .cli()
        .line(&format!(r#"submit vend.cancel {{"vend_id":"{id}"}}"#))
        .await?;
    ended(federation, &id).await?;
    comes_back(lightning, &invoice).await
}

/// Between held and claimed; `for_long`, until the payment's deadline.
pub(super) async fn node_dies(
    federation: &mut Federation,
    lightning: &Lightning,
    for_long: bool,
) -> Result<()> {
    let ((id, invoice), witness) = (bill(federation).await?, federation.client_of(1));
    let reaches = async |what, is: fn(&Vend) -> bool| {
        until(LIMIT, what, async || {
            Ok(Some(witness.vend(&id).await?).filter(is))
        })
        .await
    };
    lightning.wallet.send(&invoice).await?;
    reaches("the order", |vend| vend.sequence > 0).await?;
    federation.kill_node(SITE);
    let vend = reaches("the can", |vend| vend.state() == VendState::Dispensed).await?;
    ensure!(
        lightning.wallet.has_paid(&invoice).await?.is_none(),
        "the payment is not held"
    );
    if for_long {
        let (chain, held) = (federation.chain()?, vend.lightning.unwrap_or_default());
        chain
            .mine(held.deadline_height - chain.height().await?)
            .await?;
    }
    federation.start_node(SITE)?;
    let has_paid = until(LIMIT, "the payment to end", async || {
        lightning.wallet.has_paid(&invoice).await
    })
    .await?;
    let end = ended(federation, &id).await?.lightning.unwrap_or_default();
    ensure!(
        has_paid != for_long && has_paid == (end.state() == InvoiceState::Claimed),
        "paid: {has_paid}, {end:?}"
    );
    if for_long {
        doctor_says(federation, &format!("lightning dismiss {id}")).await?;
    }
    until(LIMIT, "the channel to work", async || {
        Ok(lightning.works(federation).await?.then_some(()))
    })
    .await
}
